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
    private readonly HashSet<int> forkWitnesses = [];

    /// <summary>The verifiers for whose restart a drain waits.</summary>
    private readonly SortedDictionary<int, NodeStallState> awaitedVerifiers = [];

    private readonly ExecutionBlockers execution = new(spec, nodes, work, workers, chain);
    private readonly ApprovalNeeds approvalNeeds = new(spec);
    private SimTime drainWindowEnd;
    private Blocker? fork;

    /// <summary>The execution fork of which a consensus node holds evidence; null for none.</summary>
    public Blocker? Fork => forkWitnesses.Count > 0 ? fork : null;

    private int RequiredExecutors => spec.Pipeline!.Sealing.RequiredExecutors;

    private ChunkAssignments Assignments =>
        field ??= new ChunkAssignments(workers.Roster, spec.Pipeline!.Verification.PerChunk);

    public void OnFinalized(Block block, SimTime at)
    {
        if (block.Payload is not Payload.Main payload) return;
        approvalNeeds.OnFinalized(block.Height, at);
        work.OnFinalized(block, payload.LastSeal);
    }

    public void RecordWork(int node, BlockId block, Notice notice, SimTime at)
    {
        if (work.TryAdd(node, block, notice, at)) workers.OnWorked(node);
    }

    public void On(int node, Notice notice, SimTime at)
    {
        approvalNeeds.On(node, notice, at);
        work.On(node, notice, at);
        workers.On(node, notice);
        switch (notice)
        {
            case Notice.ChunkFault fault:
                RecordWork(node, fault.BlockId, fault, at);
                break;
            case Notice.Installed:
                awaitedVerifiers.Remove(node);
                break;
            case Notice.Draining { Step: DrainStep.Sealed or DrainStep.SealOverdue }:
                AwaitVerifiers(spec.Upgrade!, at);
                break;
            case Notice.Draining { Step: DrainStep.VerifiersDown or DrainStep.VerifierOverdue }:
                awaitedVerifiers.Clear();
                break;
            case Notice.ExecutionFork found:
                if (forkWitnesses.Count == 0) fork = ForkBetween(found.Seal.Result, found.Other.Result);
                forkWitnesses.Add(node);
                break;
            case Notice.Mended { What: Remedy.ClearForkEvidence } or Notice.Restored:
                forkWitnesses.Remove(node);
                break;
            case Notice.Sporked:
                forkWitnesses.Clear();
                break;
        }
    }

    /// <summary>What keeps the lowest unsealed block from its seal at a time.</summary>
    /// <param name="backlog">The blocker of execution, if it is too slow.</param>
    public Blocker FindBlocker(SimTime at, Blocker? backlog)
    {
        if (Fork is { } known) return known;
        if (work.NextToSeal is not { } block) return BlockerOfNextSeal(StallCause.NotExecuted, []);
        if (OverdueDrain(block, at) is { } overdue) return overdue;

        Blocker blocker = AtFurthestStage(block, at);
        return blocker.Cause is StallCause.NotExecuted && backlog is not null ? BlockerOfNextSeal(backlog.Cause, [])
            : blocker;
    }

    /// <summary>Why too few nodes execute the block after a height; null if none is finalized.</summary>
    public Blocker? FindExecutionBlocker(SimTime at, Height executed)
    {
        if (work.FirstAbove(executed) is not { } block) return null;
        int[] finished = [.. workers.Roster.NodesOf(Role.Execution, block.State).Select(node => node.Index)
            .Where(node => workers.ResultOf(node, block.Id) is not null).Take(RequiredExecutors - 1)];
        return OverdueDrain(block, at) ?? execution.BlockerAt(at, block, finished);
    }

    /// <summary>Whether a blocker is a drain's stop of execution, within its planned window.</summary>
    public bool IsPlanned(Blocker blocker, SimTime at) =>
        blocker.Cause is StallCause.TooFewExecutionNodes && awaitedVerifiers.Count > 0 && at <= drainWindowEnd;

    private Blocker? OverdueDrain(Block block, SimTime at) =>
        awaitedVerifiers.Count > 0 && at > drainWindowEnd && block.Height >= workers.DrainHeight
            ? new Blocker(StallCause.LateVerifiers, block.Height.Value, nodes.Describe(awaitedVerifiers))
            : null;

    private Blocker AtFurthestStage(Block block, SimTime at)
    {
        (ExecutionResult Result, int[] Executors)[] results =
            [.. SealableResults(block, at).OrderByDescending(entry => entry.Executors.Length)];
        Blocker[] executed = [.. results.Where(result => result.Executors.Length >= RequiredExecutors)
            .Select(entry => AfterExecution(entry.Result, entry.Executors, at))];
        if (executed is []) return execution.BlockerAt(at, block, results is [var best, ..] ? best.Executors : []);
        // One result suffices, so prefer one that only waits for working nodes (a residual cause).
        return Array.Find(executed, blocker => blocker.Cause.HasTrait(CauseTrait.Residual)) ?? executed[0];
    }

    /// <summary>The results that a node still has and that can be sealed, with the nodes whose receipts
    /// count.</summary>
    /// <remarks>A receipt in a block counts permanently. Any other needs a node that can send it again.</remarks>
    private IEnumerable<(ExecutionResult Result, int[] Executors)> SealableResults(Block block, SimTime at) =>
        from node in workers.Roster.NodesOf(Role.Execution, block.State)
        let ownResult = workers.ResultOf(node.Index, block.Id)
        where ownResult is not null && work.ExtendsSealed(ownResult)
        group (Node: node.Index, Result: ownResult!) by ownResult!.Id into sameResult
        let result = sameResult.First().Result
        let available = sameResult.Select(entry => entry.Node).Where(node => workers.WhyAbsent(node, at) is null)
        let included = work.ExecutorsOf(result).Where(node => work.FirstBlockWithReceipt(result, node) is not null)
        select (result, available.Union(included).ToArray());

    /// <summary>What keeps a result with enough executors from its seal: its receipts, its approvals, or the
    /// leaders.</summary>
    private Blocker AfterExecution(ExecutionResult result, int[] executors, SimTime at)
    {
        Blocker? receipts = MissingReceipts(result, executors, at);
        if (work.FirstBlockWithReceipt(result) is not { } includingBlock) return receipts!;
        if (!Assignments.HasEnoughVerifiers(result)) return BlockerOfNextSeal(StallCause.NotVerified, []);

        // Whose requirements count: the recent leaders that sealed nothing, or else the last leader.
        int[] idleLeaders = work.IdleLeaders();
        int[] leaders = idleLeaders is [] ? [chain.FinalBlock.Proposer.Index] : idleLeaders;
        ApprovalBlockers approvals =
            new(spec, nodes, work, workers, result, executors, leaders,
                approvalNeeds.MinRequired(idleLeaders, includingBlock), at);
        // If chunks have different causes, the first in the order of StallCause is reported: a refusal before an
        // absence, and any known reason before "not verified".
        Blocker? unverified = Assignments.Verifiers(includingBlock.Id, result)
            .Select((verifiers, chunk) => approvals.FindUnverified(chunk, verifiers, includingBlock.Height))
            .OfType<Blocker>().MinBy(blocker => blocker.Cause);
        if (unverified is { Cause: StallCause.UnavailableVerifiers })
            return unverified with { Nodes = [.. unverified.Nodes, .. AbsentSealers(includingBlock, at)] };
        if (unverified is { Cause: not StallCause.NotVerified }) return unverified;
        if ((DroppedApprovals(includingBlock, idleLeaders) ?? receipts ?? unverified) is { } earlier) return earlier;
        if (approvals.FindLostApprovals() is { } lost)
            return nodes.Formats.Explain(lost, at, leaders, Role.Verification) with { Faults = FaultKinds.None };
        Blocker unsealed = BlockerOfNextSeal(StallCause.SealNotIncluded, []);
        return nodes.Formats.Explain(unsealed, at, leaders, Role.Verification, Role.Consensus);
    }

    /// <summary>The consensus nodes that require no approvals, if all of them are unavailable.</summary>
    private InvolvedNode[] AbsentSealers(Block includingBlock, SimTime at)
    {
        NodeId[] committee = [.. workers.Roster.NodesOf(Role.Consensus, includingBlock.State)];
        int[] sealers = [.. committee.Select(node => node.Index)
            .Where(node => approvalNeeds.MinRequired([node], includingBlock) == 0)];
        if (sealers.Any(node => nodes.Absence(node, at, committee) is null)) return [];
        return [.. nodes.Describe(NodeConditions.Involved(sealers, _ => NodeStallState.AbsentSealer))];
    }

    /// <summary>Why finalized blocks hold too few receipts for a result; null if they hold enough.</summary>
    private Blocker? MissingReceipts(ExecutionResult result, int[] executors, SimTime at)
    {
        int[] withoutReceipt = Array.FindAll(executors, node => work.FirstBlockWithReceipt(result, node) is null);
        int spareExecutors = executors.Length - RequiredExecutors;
        if (withoutReceipt.Length <= spareExecutors) return null;
        var silent = NodeConditions.Involved(withoutReceipt, workers.WhySilent);
        if (silent.Count > spareExecutors)
            return BlockerOfNextSeal(StallCause.TooFewExecutionNodes, nodes.Describe(silent));
        return nodes.Formats.Explain(BlockerOfNextSeal(StallCause.ReceiptsNotIncluded, []), at, withoutReceipt,
            Role.Consensus);
    }

    /// <summary>The blocker if a live change made all these leaders drop approvals that the result needs; otherwise
    /// null.</summary>
    private Blocker? DroppedApprovals(Block includingBlock, int[] leaders)
    {
        if (spec.LiveChanges.Count == 0 || leaders is []) return null;
        var dropping = NodeConditions.Involved(workers.Roster.NodesOf(Role.Consensus).Select(node => node.Index),
            node => approvalNeeds.HasDroppedApprovals(node, includingBlock) ? NodeStallState.DropsApprovals : null);
        return leaders.All(dropping.ContainsKey)
            ? BlockerOfNextSeal(StallCause.DroppedApprovals, nodes.Describe(dropping)) : null;
    }

    private void AwaitVerifiers(Upgrades.UpgradeSpec upgrade, SimTime at)
    {
        drainWindowEnd = at + upgrade.Drain!.Window;
        string[] oldImages = [.. upgrade.Images.Where(image => !image.Meets(upgrade.Drain.Boundary.Version))
            .Select(image => image.Name)];
        foreach (NodeId node in workers.Roster.NodesOf(Role.Verification))
        {
            if (oldImages.Contains(nodes.ImageOf(node.Index)))
                awaitedVerifiers[node.Index] = NodeStallState.Outdated;
        }
    }

    private Blocker ForkBetween(ExecutionResult result, ExecutionResult other) =>
        new(StallCause.ExecutionFork, result.Height.Value,
        [
            .. work.AsInvolved(work.ExecutorsOf(result), result.BlockId, NodeStallState.Result, result),
            .. work.AsInvolved(work.ExecutorsOf(other), other.BlockId, NodeStallState.OtherResult, other),
        ]);

    private Blocker BlockerOfNextSeal(StallCause cause, InvolvedNode[] involved) =>
        new(cause, work.SealedHeight.Next.Value, involved);
}
