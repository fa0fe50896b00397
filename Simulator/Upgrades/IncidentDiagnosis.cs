namespace FlowSim.Upgrades;

/// <summary>What operators can read from an execution node's database.</summary>
internal interface IExecutionDatabase
{
    /// <summary>The highest finalized block that has a result.</summary>
    Height LastExecuted { get; }

    /// <summary>The last height at which the node's result matches the seal.</summary>
    Height LastMatching { get; }

    /// <summary>Whether one of the node's results differs from the block's seal.</summary>
    bool ContradictsSeal { get; }
}

/// <summary>Finds the cause of an incident from the chain, the logs and the nodes' databases.</summary>
/// <param name="databaseOf">An execution node's database; null until it has one.</param>
internal sealed class IncidentDiagnosis(
    OperatorContext context, VersionPlan plan, NodeLogs logs, Func<int, IExecutionDatabase?> databaseOf)
{
    /// <summary>Operators resort to a spork after <c>FruitlessRepairs</c> repairs without a new seal, or after
    /// <c>MostRepairs</c> repairs of outages in total.</summary>
    private const int FruitlessRepairs = 2, MaxRepairs = 6;

    private readonly RollBackDiagnosis rollBack = new(context, logs);
    private Height stalledAt;
    private int fruitless;
    private int repairs;
    private bool maySpork = context.Spec.Strategy.Spork is null;

    /// <summary>The nodes whose logs are read and that can be repaired: all but those of late operators.</summary>
    private IEnumerable<int> All =>
        Enumerable.Range(0, context.Nodes.Count).Where(number => !context.Late.IsAbsent(number));

    public bool HasFailedNodes => All.Any(HasFailed);

    /// <summary>Whether a consensus node has found an execution fork, which takes the network down.</summary>
    public bool HasFork => All.Any(node => logs[node].HasForkEvidence);

    /// <summary>Whether the last diagnosis of an outage had no spork to fall back on.</summary>
    public bool IsOutOfRemedies { get; private set; }

    /// <summary>Whether the previous version is known to be faulty too, and gets a fix.</summary>
    public bool IsPreviousFaulty => logs.IsPreviousUnstable && context.Spec.Runbook!.PreviousFix is not null;

    /// <summary>Whether a node has exited for a reason that alerts its operator.</summary>
    public bool HasFailed(int node) => logs[node].HasFailed;

    public IEnumerable<int> NodesOf(Role role) => All.Where(node => context.Nodes[node].Role == role);

    /// <summary>Diagnoses an incident's cause; null if nothing is left to repair.</summary>
    public IncidentCause? Find(SimTime now, bool isDown)
    {
        if (!isDown && !HasFailedNodes) return null;
        IncidentCause cause = Examine(isDown);
        IsOutOfRemedies = isDown;
        // A spork would help neither a faulty release, which needs its fix, nor nodes that cannot start.
        if (!isDown || cause is IncidentCause.FaultyRelease
            || (cause is IncidentCause.OfflineNodes && Offline().Any(node => !context.CanStart(node, now))))
            return cause;
        IsOutOfRemedies = !maySpork;
        (fruitless, stalledAt) = (context.Chain.Sealed == stalledAt ? fruitless + 1 : 1, context.Chain.Sealed);
        if (!maySpork || (fruitless <= FruitlessRepairs && ++repairs <= MaxRepairs)) return cause;
        maySpork = false;
        return IncidentCause.RepairFailed;
    }

    /// <inheritdoc cref="RollBackDiagnosis.IsNeeded"/>
    public bool NeedsRollBack(int node) => rollBack.IsNeeded(node);

    /// <summary>Whether an execution node needs a rollback, or executed unsealed blocks with a version that operators
    /// have given up.</summary>
    public bool IsSuspect(int node) => rollBack.IsNeededWithout(node, image => plan.KindOf(image) switch
    {
        ImageKind.Release => plan.IsWithdrawn,
        ImageKind.Previous => RunsFaultyPrevious(node) || plan is { IsForced: true, IsCalledOff: false },
        _ => false,
    });

    /// <summary>Whether an execution node's results agree with the seals.</summary>
    public bool Matches(int node) => !logs[node].HasDiverged && databaseOf(node) is { ContradictsSeal: false };

    /// <summary>The first block that an execution node executes after a rollback.</summary>
    public Height AfterRollBack(int node) => databaseOf(node)!.LastMatching.Next;

    /// <summary>The height that an execution or verification node processes next.</summary>
    public Height NextOf(int node) => (databaseOf(node)?.LastExecuted ?? context.Chain.Sealed).Next;

    /// <summary>The execution node whose state matches the most seals; null if all contradict one.</summary>
    public int? BestMatch(int except) => NodesOf(Role.Execution).Where(node => node != except && Matches(node))
        .OrderByDescending(AfterRollBack).Select(node => (int?)node).FirstOrDefault();

    /// <summary>The nodes that are down, or that stopped as outdated and now idle on the same version.</summary>
    public IEnumerable<int> Offline() => Enumerable.Range(0, context.Nodes.Count)
        .Where(node => context.Chain.HasRoot(node) && !context.Restarts.IsUp(node)).Union(Outdated());

    /// <summary>The nodes that stopped as outdated and do not run the release yet.</summary>
    public IEnumerable<int> Outdated() => All.Where(node =>
        logs[node].IsOutdated && plan.KindOf(context.Installations.Running(node)) < ImageKind.Release);

    private bool RunsFaultyPrevious(int node) => IsPreviousFaulty && context.Installations.Running(node) == 0;

    private IncidentCause Examine(bool isDown)
    {
        bool isRefused = logs.LastFault > context.Chain.Sealed;
        if (IsReleaseFaulty(isRefused)) return IncidentCause.FaultyRelease;
        if (!isDown) return IncidentCause.DivergedNode;
        if (HasFork || NodesOf(Role.Execution).Any(IsSuspect)) return IncidentCause.WrongVersion;
        return isRefused ? IncidentCause.RefusingVerifiers
            : Offline().Any() ? IncidentCause.OfflineNodes
            : IncidentCause.Unknown;
    }

    /// <summary>Whether the release is diagnosed as faulty. A rolling upgrade that changes results cannot be reverted
    /// if no node on the previous version matches the seals; operators then complete it instead.</summary>
    private bool IsReleaseFaulty(bool isRefused)
    {
        if (NodesOf(Role.Execution).Concat(NodesOf(Role.Verification)).Any(RunsFaultyPrevious)) return true;
        if (!plan.IsRolling && context.Spec.Runbook!.Fix is null) return false;
        if (plan.IsWithdrawn)
            return All.Any(node => context.Nodes[node].Role is Role.Execution or Role.Verification
                && plan.KindOf(context.Installations.Running(node)) == ImageKind.Release);
        if (logs.IsReleaseUnstable || !plan.IsRolling) return logs.IsReleaseUnstable || logs.DoesReleaseDiffer;
        if (plan.IsForced || !(HasFailedNodes || isRefused)) return false;
        plan.IsForced = !NodesOf(Role.Execution).Any(node => Matches(node) && NextOf(node) > context.Chain.Sealed
            && plan.KindOf(context.Installations.Running(node)) == ImageKind.Previous);
        return !plan.IsForced;
    }
}
