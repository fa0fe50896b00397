using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>
/// A cause of a halt or of a diverged node, with its symptom and remedy. To add one, derive a class and list it in
/// <see cref="All"/>.
/// </summary>
/// <remarks>Causes are read from a run's <see cref="ProcessStart"/>s, one for each start of a node. A start
/// <c>IsExposed</c> if the node had the wrong version for a block, and <c>HasDiverged</c> if it misjudged a chunk or
/// had an incorrect state.</remarks>
/// <param name="name">Names the scenario in which its remedy is tried.</param>
internal abstract class Cause(string name)
{
    /// <summary>All causes, most severe first. A run is attributed to the first that matches.</summary>
    public static IReadOnlyList<Cause> All { get; } =
        [new FaultyVersion(), new EarlyExecution(), new RefusingVerifiers(), new OutdatedNodes(),
            DivergedNode.Instance];

    public string Name => name;

    /// <summary>The first cause that matches a run; null if none matches.</summary>
    /// <remarks>It is never <see cref="DivergedNode"/>, as <see cref="EarlyExecution"/> matches all its runs first.
    /// <see cref="FailureCause"/> tests for that cause directly, in runs that did not halt.</remarks>
    public static Cause? Of(Measurement run) => All.FirstOrDefault(cause => cause.FindResponsible(run).Count > 0);

    /// <summary>Whether this cause can occur under the given strategy.</summary>
    public virtual bool Threatens(StrategyRunbook strategy) => true;

    /// <summary>Whether the runbook lists this cause even if no run showed it.</summary>
    public virtual bool IsListedIn(RunbookRequest request) => Threatens(request.Strategy);

    /// <summary>
    /// The node processes that are responsible for this cause in a run; empty if the cause did not occur.
    /// </summary>
    public abstract IReadOnlyList<ProcessStart> FindResponsible(Measurement run);

    /// <summary>The symptom that operators see.</summary>
    public abstract string DescribeSymptom(RunbookRequest request);

    /// <summary>The recovery steps, in order.</summary>
    public abstract string Remedy(RunbookRequest request);

    /// <summary>The simulated operators' diagnosis, which determines their steps.</summary>
    internal virtual IncidentCause Diagnosis => IncidentCause.Unknown;
}

/// <summary>Execution nodes run the new version on blocks before the upgrade height.</summary>
internal sealed class EarlyExecution() : Cause("early-execution")
{
    public override bool Threatens(StrategyRunbook strategy) => strategy is ByHeight;

    public override IReadOnlyList<ProcessStart> FindResponsible(Measurement run) =>
        [.. run.Starts.Where(start => start is { HasDiverged: true, IsExposed: true, Role: Role.Execution })];

    public override string DescribeSymptom(RunbookRequest request) =>
        $"Sealing has stalled, and execution nodes ran {request.Inventory.Target} before the height.";

    internal override IncidentCause Diagnosis => IncidentCause.WrongVersion;

    public override string Remedy(RunbookRequest request) =>
        $"Revert these nodes to {request.Plan.PreviousVersion} for the blocks before the "
        + $"height.{RepairSteps.StepsSentence(Diagnosis)}";
}

/// <summary>A release has a bug: it computes incorrect results for blocks that it should support.</summary>
internal sealed class FaultyVersion() : Cause("faulty-version")
{
    /// <summary>Nodes that computed incorrect results although they always ran the right version for each block.
    /// </summary>
    public override IReadOnlyList<ProcessStart> FindResponsible(Measurement run) =>
    [
        .. run.Starts.GroupBy(start => start.Node)
            .Where(node => node.Any(start => start.HasDiverged) && !node.Any(start => start.IsExposed))
            .Select(node => node.First(start => start.HasDiverged)),
    ];

    public override string DescribeSymptom(RunbookRequest request) =>
        (request.Strategy is ByHeight ? "No execution node upgraded early" : "The nodes run the planned versions")
            + ", but a node prints DIVERGED or DISAGREES, or keeps crashing. Consensus nodes may exit with "
            + $"'{RepairSteps.ForkLogLine}'.";

    internal override IncidentCause Diagnosis => IncidentCause.FaultyRelease;

    public override string Remedy(RunbookRequest request) =>
        $"{request.Suspicion.Faulty} has a bug. {request.Strategy.InsteadOfFaulty(request)} While sealing is live: "
            + $"{RepairSteps.ListStepNamesWhileSealing(Diagnosis)}. After a stall: "
            + $"{RepairSteps.ListStepNames(Diagnosis)}.";
}

/// <summary>All verifiers of a correct chunk reject it: their version is wrong for its height, or has a bug.</summary>
internal sealed class RefusingVerifiers() : Cause("refusing-verifiers")
{
    /// <summary>True for an HCU (<c>ByHeight</c>), and for a rolling or protocol-version upgrade (<c>NodeByNode</c>).
    /// The latter's subclass <c>AfterHeight</c> is excluded: it is the end of an HCU, in which only access nodes
    /// restart.</summary>
    public override bool Threatens(StrategyRunbook strategy) =>
        strategy is ByHeight or (NodeByNode and not AfterHeight);

    /// <summary>Where sealing does not wait for verifiers, their faults near an HCU's height need no repair. In a
    /// rollout they still reveal a bug.</summary>
    public override bool IsListedIn(RunbookRequest request) =>
        request.RequiresApprovals ? Threatens(request.Strategy) : RepairSteps.IsRolling(request);

    /// <summary>
    /// The verifiers to blame: those that rejected the lowest block that has enough rejections to halt sealing. Without
    /// such a block, all verifiers with an incorrect result. None if the run's seals did not wait for them.
    /// </summary>
    public override IReadOnlyList<ProcessStart> FindResponsible(Measurement run)
    {
        if (run.UsualShareWithoutApprovals.Most > 0 || run[MissingApproval.Kind.Name] is not > 0) return [];
        ProcessStart[] diverged =
            [.. run.Starts.Where(start => start is { HasDiverged: true, Role: Role.Verification })];
        ProcessStart[][] rejectersByBlock =
        [
            .. from height in diverged.SelectMany(start => start.IncorrectBlocks).Select(range => range.First)
                .Distinct().Order()
               select diverged
                   .Where(start => start.IncorrectBlocks.Any(range => range.First <= height && height <= range.Last))
                   .ToArray(),
        ];
        return rejectersByBlock.FirstOrDefault(rejecters => rejecters.Length >= Preparations.VerifiersPerChunk)
            ?? diverged;
    }

    public override string DescribeSymptom(RunbookRequest request) => (RepairSteps.IsRolling(request)
        ? "The execution nodes' results agree."
        : "Sealing has stalled, no execution node upgraded early, and their results agree.")
        + $" Verification nodes report a chunk fault: their logs have {NodeScripts.FaultLines}.";

    internal override IncidentCause Diagnosis => IncidentCause.RefusingVerifiers;

    public override string Remedy(RunbookRequest request) =>
        RepairSteps.IsRolling(request) ? RemedyInRollout(request) : RemedyInHcu(request);

    private string RemedyInRollout(RunbookRequest request) =>
        $"Stop the rollout. If only nodes on {request.Suspicion.Faulty} reject chunks, it has a bug: give the "
            + $"verification nodes {request.VersionAfterRepair}. While sealing is live: "
            + $"{RepairSteps.ListStepNamesWhileSealing(Diagnosis)}. "
            + (request.RequiresApprovals ? $"After a stall: {RepairSteps.ListStepNames(Diagnosis)}. " : "")
            + "If other verification nodes reject chunks too, suspect the execution nodes, and repair as after "
            + "DIVERGED.";

    private string RemedyInHcu(RunbookRequest request) => "Do not roll back the upgrade. A block needs "
        + $"{request.Inventory.Target} from the height on, and {request.Plan.PreviousVersion} before it."
        + (!RepairSteps.OffersEmergencySealing(request) ? RepairSteps.StepsSentence(Diagnosis)
            : $" Steps: {RepairSteps.EmergencySealStep}. If that "
            + $"fails, or no block may go unverified: {RepairSteps.ListStepNames(Diagnosis)}.");
}

/// <summary>Too many nodes have stopped because their version is too old.</summary>
internal sealed class OutdatedNodes() : Cause("outdated-nodes")
{
    public override bool Threatens(StrategyRunbook strategy) => strategy is ByHeight or ByProtocolVersion;

    public override IReadOnlyList<ProcessStart> FindResponsible(Measurement run) =>
    [
        .. run.Starts.GroupBy(start => start.Node).Select(node => node.Last())
            .Where(last => last.EndedBy == StopCause.Outdated),
    ];

    public override string DescribeSymptom(RunbookRequest request) =>
        "Nodes that stopped because their version is too old are still offline.";

    internal override IncidentCause Diagnosis => IncidentCause.OfflineNodes;

    public override string Remedy(RunbookRequest request) => (request switch
    {
        { Drains: true } => $"{HeightSteps.LostStopAdvice(request.Plan)} After the signal, start it with "
            + $"{request.Inventory.Target}, without that flag. "
            + $"Start access nodes with {request.Inventory.Target} at once.",
        { Strategy: ByHeight, MayDrain: true } => $"Start them with {request.Inventory.Target}, and also any that stop "
            + "later. If the coordinator has ordered a drain, execution nodes get it only with the signal.",
        _ => $"Start them with {request.Inventory.Target}, and also any that stop later.",
    }) + RepairSteps.StepsSentence(Diagnosis);
}

/// <summary>An execution node ran the wrong version and diverged, while the network stays live.</summary>
internal sealed class DivergedNode() : Cause("diverged-node")
{
    public static readonly DivergedNode Instance = new();

    internal override IncidentCause Diagnosis => IncidentCause.DivergedNode;

    public override bool Threatens(StrategyRunbook strategy) => strategy is ByHeight;

    public override IReadOnlyList<ProcessStart> FindResponsible(Measurement run) =>
        RunbookResult.IsStuck(run) ? [] : [.. RunbookResult.DivergedExecutorsIn(run).Where(start => start.IsExposed)];

    public override string DescribeSymptom(RunbookRequest request) =>
        "Sealing is live, but an execution node that ran the wrong version prints DIVERGED or keeps exiting.";

    public override string Remedy(RunbookRequest request) =>
        $"Leave all other nodes running.{RepairSteps.StepsSentence(Diagnosis)} If "
        + $"that would stop an execution node that sealing needs: {RepairSteps.ListStepNamesWhileSealing(Diagnosis)}.";
}
