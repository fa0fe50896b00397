using FlowSim.Analysis.Measures;
using FlowSim.Pipeline;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Finds why the lowest unsealed block is not sealed.</summary>
/// <remarks>An execution fork or an overdue drain explains everything. Otherwise the block's results are followed as
/// far as they got: execution, the receipts' inclusion in a block, the approval of each chunk, and the seal. In a
/// drain, execution nodes wait at an upgrade's height while the verification nodes upgrade.</remarks>
internal sealed class SealingBlockers(
    RunSpec spec, NodeConditions nodes, UnsealedWork work, WorkerConditions workers, FinalityBlockers chain)
{
    /// <summary>The consensus nodes that hold evidence of an execution fork.</summary>
    private readonly HashSet<int> witnesses = [];

    /// <summary>The verifiers for whose restart a drain waits.</summary>
    private readonly SortedDictionary<int, NodeStallState> awaited = [];

    private readonly ExecutionBlockers execution = new(spec, nodes, work, workers, chain);
    private readonly ApprovalNeeds needs = new(spec);
    private SimTime windowEnd;
    private Blocker? fork;

    /// <summary>The execution fork of which a consensus node holds evidence; null for none.</summary>
    public Blocker? Fork => witnesses.Count > 0 ? fork : null;

    private int RequiredExecutors => spec.Pipeline!.Sealing.RequiredExecutors;

    private ChunkAssignments Assignments =>
        field ??= new ChunkAssignments(workers.Roster, spec.Pipeline!.Verification.PerChunk);

    public void Finalized(Block block, SimTime at)
    {
        if (block.Payload is not Payload.Main payload) return;
        needs.Finalized(block.Height, at);
        work.Finalized(block, payload.LastSeal);
    }

    public void Worked(int node, BlockId block, Notice notice, SimTime at)
    {
        if (work.TryAdd(node, block, notice, at)) workers.Worked(node);
    }

    public void On(int node, Notice notice, SimTime at)
    {
        needs.On(node, notice, at);
        work.On(node, notice, at);
        workers.On(node, notice);
        switch (notice)
        {
            case Notice.ChunkFault fault:
                Worked(node, fault.BlockId, fault, at);
                break;
            case Notice.Installed:
                awaited.Remove(node);
                break;
            case Notice.Draining { Step: DrainStep.Sealed or DrainStep.SealOverdue }:
                AwaitVerifiers(spec.Upgrade!, at);
                break;
            case Notice.Draining { Step: DrainStep.VerifiersDown or DrainStep.VerifierOverdue }:
                awaited.Clear();
                break;
            case Notice.ExecutionFork found:
                if (witnesses.Count == 0) fork = ForkBetween(found.Seal.Result, found.Other.Result);
                witnesses.Add(node);
                break;
            case Notice.Mended { What: Remedy.ClearForkEvidence } or Notice.Restored:
                witnesses.Remove(node);
                break;
            case Notice.Sporked:
                witnesses.Clear();
                break;
        }
    }

    /// <summary>What keeps the lowest unsealed block from its seal at a time.</summary>
    /// <param name="backlog">The blocker of execution, if it is too slow.</param>
    public Blocker At(SimTime at, Blocker? backlog)
    {
        if (Fork is { } known) return known;
        if (work.Lowest is not { } block) return Waiting(StallCause.NotExecuted, []);
        if (OverdueDrain(block, at) is { } overdue) return overdue;

        Blocker found = AtFurthestStage(block, at);
        return found.Cause is StallCause.NotExecuted && backlog is not null ? Waiting(backlog.Cause, []) : found;
    }

    /// <summary>Why no node executes the block after a height; null if none is finalized.</summary>
    public Blocker? OfExecution(SimTime at, Height executed) =>
        work.FirstAbove(executed) is { } block ? OverdueDrain(block, at) ?? execution.At(at, block, []) : null;

    /// <summary>Whether a blocker is a drain's stop of execution, within its planned window.</summary>
    public bool IsPlanned(Blocker found, SimTime at) =>
        found.Cause is StallCause.TooFewExecutionNodes && awaited.Count > 0 && at <= windowEnd;

    private Blocker? OverdueDrain(Block block, SimTime at) =>
        awaited.Count > 0 && at > windowEnd && block.Height >= workers.DrainsAt
            ? new Blocker(StallCause.LateVerifiers, block.Height.Value, nodes.Named(awaited))
            : null;

    private Blocker AtFurthestStage(Block block, SimTime at)
    {
        (ExecutionResult Result, int[] Executors)[] results =
            [.. Candidates(block, at).OrderByDescending(entry => entry.Executors.Length)];
        Blocker[] executed = [.. results.Where(result => result.Executors.Length >= RequiredExecutors)
            .Select(entry => AfterExecution(entry.Result, entry.Executors, at))];
        if (executed is []) return execution.At(at, block, results is [var best, ..] ? best.Executors : []);
        // One result suffices, so prefer one that only waits for working nodes (a residual cause).
        return Array.Find(executed, blocker => blocker.Cause.Has(CauseTrait.Residual)) ?? executed[0];
    }

    /// <summary>The results that a node still has and that can be sealed, with the nodes whose receipts
    /// count.</summary>
    /// <remarks>A receipt in a block counts permanently. Any other needs a node that can send it again.</remarks>
    private IEnumerable<(ExecutionResult Result, int[] Executors)> Candidates(Block block, SimTime at) =>
        from node in workers.Roster.NodesOf(Role.Execution, block.State)
        let ownResult = workers.ResultOf(node.Index, block.Id)
        where ownResult is not null && work.ExtendsSealed(ownResult)
        group (Node: node.Index, Result: ownResult!) by ownResult!.Id into same
        let result = same.First().Result
        let available = same.Select(entry => entry.Node).Where(node => workers.Absence(node, at) is null)
        let included = work.Executors(result).Where(node => work.Including(result, node) is not null)
        select (result, available.Union(included).ToArray());

    /// <summary>What keeps a result with enough executors from its seal: its receipts, its approvals, or the
    /// leaders.</summary>
    private Blocker AfterExecution(ExecutionResult result, int[] executors, SimTime at)
    {
        Blocker? receipts = MissingReceipts(result, executors, at);
        if (work.Including(result) is not { } including) return receipts!;
        if (!Assignments.ArePossible(result)) return Waiting(StallCause.NotVerified, []);

        // Whose requirements count: the recent leaders that sealed nothing, or else the last leader.
        int[] idle = work.IdleLeaders();
        int[] leaders = idle is [] ? [chain.Final.Proposer.Index] : idle;
        ApprovalBlockers approvals =
            new(spec, nodes, work, workers, result, executors, leaders, needs.Min(idle, including), at);
        // If chunks have different causes, the first in the order of StallCause is reported: a refusal before an
        // absence, and any known reason before "not verified".
        Blocker? unverified = Assignments.Verifiers(including.Id, result)
            .Select((verifiers, chunk) => approvals.Unverified(chunk, verifiers, including.Height))
            .OfType<Blocker>().MinBy(found => found.Cause);
        if (unverified is { Cause: not StallCause.NotVerified }) return unverified;
        if ((DroppedApprovals(including, idle) ?? receipts ?? unverified) is { } earlier) return earlier;
        if (approvals.Lost() is { } lost)
            return nodes.Formats.Explain(lost, at, leaders, Role.Verification) with { Faults = FaultKinds.None };
        Blocker unsealed = Waiting(StallCause.SealNotIncluded, []);
        return nodes.Formats.Explain(unsealed, at, leaders, Role.Verification, Role.Consensus);
    }

    /// <summary>Why finalized blocks hold too few receipts for a result; null if they hold enough.</summary>
    private Blocker? MissingReceipts(ExecutionResult result, int[] executors, SimTime at)
    {
        int[] unheard = Array.FindAll(executors, node => work.Including(result, node) is null);
        int spare = executors.Length - RequiredExecutors;
        if (unheard.Length <= spare) return null;
        var silent = NodeConditions.Involved(unheard, workers.Silence);
        if (silent.Count > spare) return Waiting(StallCause.TooFewExecutionNodes, nodes.Named(silent));
        return nodes.Formats.Explain(Waiting(StallCause.ReceiptsNotIncluded, []), at, unheard, Role.Consensus);
    }

    /// <summary>The blocker if a live change made all these leaders drop approvals that the result needs; otherwise
    /// null.</summary>
    private Blocker? DroppedApprovals(Block including, int[] leaders)
    {
        if (spec.LiveChanges.Count == 0 || leaders is []) return null;
        var dropping = NodeConditions.Involved(workers.Roster.NodesOf(Role.Consensus).Select(node => node.Index),
            node => needs.HasDropped(node, including) ? NodeStallState.DropsApprovals : null);
        return leaders.All(dropping.ContainsKey) ? Waiting(StallCause.DroppedApprovals, nodes.Named(dropping)) : null;
    }

    private void AwaitVerifiers(Upgrades.UpgradeSpec upgrade, SimTime at)
    {
        windowEnd = at + upgrade.Drain!.Window;
        string[] old = [.. upgrade.Images.Where(image => !image.Meets(upgrade.Drain.Boundary.Version))
            .Select(image => image.Name)];
        foreach (NodeId node in workers.Roster.NodesOf(Role.Verification))
        {
            if (old.Contains(nodes.ImageOf(node.Index)))
                awaited[node.Index] = NodeStallState.Outdated;
        }
    }

    private Blocker ForkBetween(ExecutionResult result, ExecutionResult other) =>
        new(StallCause.ExecutionFork, result.Height.Value,
        [
            .. work.Named(work.Executors(result), result.BlockId, NodeStallState.Result, result),
            .. work.Named(work.Executors(other), other.BlockId, NodeStallState.OtherResult, other),
        ]);

    private Blocker Waiting(StallCause cause, InvolvedNode[] involved) => new(cause, work.Sealed.Next.Value, involved);
}
