using FlowSim.Analysis.Measures;
using FlowSim.Pipeline;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Finds what the lowest unsealed block lacks: its collections, matching receipts, or approvals.</summary>
internal sealed class SealingObstacles(RunSpec spec, NodeConditions nodes)
{
    private const int RecentBlocks = 10;

    /// <summary>When each node last started, or processed a block that others had processed before.</summary>
    private readonly SimTime[] activeAt = new SimTime[spec.Nodes.Count];

    /// <summary>The finalized blocks without a finalized seal, lowest first.</summary>
    private readonly Queue<Block> unsealed = new();

    /// <summary>The executions, approvals and chunk faults of each unsealed block.</summary>
    private readonly Dictionary<BlockId, List<Work>> work = [];

    /// <summary>The consensus nodes that hold evidence of an execution fork.</summary>
    private readonly HashSet<int> witnesses = [];

    /// <summary>Why a running node may not have reached the lowest unsealed block; null once it has.</summary>
    private readonly Involvement?[] lags = new Involvement?[spec.Nodes.Count];

    /// <summary>The rolled-back nodes that have executed nothing since.</summary>
    private readonly HashSet<int> reloading = [];

    /// <summary>The image with which each node last stopped at a version boundary.</summary>
    private readonly Dictionary<int, string?> outdated = [];

    /// <summary>The height at which each running node has stopped executing for a drain.</summary>
    private readonly Dictionary<int, Height> drained = [];

    /// <summary>The nodes that have dropped their input to sealing, as it was in a format they cannot read.</summary>
    private readonly HashSet<int> unreading = [];

    /// <summary>The verifiers for whose restart a drain waits, and when its window ends.</summary>
    private readonly SortedDictionary<int, Involvement> awaited = [];

    /// <summary>Where a drain is to stop; null once it is cancelled.</summary>
    private Height? drainsAt = spec.Upgrade?.Drain?.Boundary.Height;

    /// <summary>The heights at which nodes have crashed with their current image.</summary>
    private readonly HashSet<(int Node, Height Height)> crashes = [];

    /// <summary>The work on the last sealed block; null for none.</summary>
    private List<Work>? sealedWork;

    private readonly ApprovalNeeds needs = new(spec);
    private SimTime windowEnd;
    private Seal? lastSeal;
    private Obstacle? fork;

    public Height Sealed => lastSeal?.Height ?? default;

    /// <summary>The execution fork of which a consensus node holds evidence; null for none.</summary>
    public Obstacle? Fork => witnesses.Count > 0 ? fork : null;

    private Roster Roster => field ??= new Roster(spec.Nodes, NodeSpec.Keys(spec.Nodes));

    private ChunkAssignments Assignments =>
        field ??= new ChunkAssignments(Roster, spec.Pipeline!.Verification.PerChunk);

    private SimDuration LongestLoad(int node) => reloading.Contains(node)
        ? spec.LongestReload(ulong.MaxValue / 1_000 * 999)
        : new(spec.LoadTimes.Concat(spec.LoadTimesWith(spec.Processing)).Max(time => time.Body[^1]));

    /// <summary>The recent leaders that sealed nothing. A more lenient node does not help until it leads.</summary>
    private IEnumerable<int> IdleLeaders => unsealed.TakeLast(RecentBlocks).Reverse()
        .TakeWhile(block => block.Payload is Payload.Main { Seals.Count: 0 } && !block.IsSporkRoot())
        .Select(block => block.Proposer.Index);

    public void CaughtUpFurther(int node, SimTime at) => activeAt[node] = at;

    public void Finalized(Block block, SimTime at)
    {
        if (block.Payload is not Payload.Main payload) return;
        needs.Finalized(block.Height, at);
        unsealed.Enqueue(block);
        lastSeal = payload.LastSeal;
        while (unsealed.TryPeek(out Block? lowest) && lowest.Height <= Sealed)
            work.Remove(unsealed.Dequeue().Id, out sealedWork);
    }

    /// <summary>Whether an execution node had computed the last sealed result by the time of its seal.</summary>
    public bool HasSealedResult(int node) =>
        sealedWork?.Exists(one => one.Node == node && one.Result?.Id == lastSeal!.Result.Id) is true;

    public void Executed(int node, Notice.Executed executed)
    {
        reloading.Remove(node);
        if (executed.Result.Height <= Sealed) return;
        if (!work.ContainsKey(executed.Result.BlockId)) work.Add(executed.Result.BlockId, []);
        Worked(node, executed.Result.BlockId, executed);
    }

    public void Worked(int node, BlockId block, Notice notice)
    {
        if (!work.TryGetValue(block, out List<Work>? done)) return;
        done.Add(new Work(node, notice, nodes.ImageOf(node)));
        lags[node] = null;
    }

    public void On(int node, Notice notice, SimTime at)
    {
        needs.On(node, notice, at);
        switch (notice)
        {
            case Notice.ChunkFault fault:
                Worked(node, fault.BlockId, fault);
                break;
            case Notice.Started { IsRestart: true } or Notice.Bootstrapped:
                if (spec.Nodes[node].Role is Role.Execution or Role.Verification) lags[node] ??= Involvement.CatchingUp;
                unreading.Remove(node);
                activeAt[node] = at;
                drained.Remove(node);
                break;
            // A node in a crash loop is often running when it is sampled.
            case Notice.ChunkCrashed crash:
                crashes.Add((node, crash.Height));
                lags[node] = Involvement.CrashedOnChunk;
                break;
            case Notice.Installed:
                if (lags[node] is not null) lags[node] = Involvement.CatchingUp;
                awaited.Remove(node);
                crashes.RemoveWhere(one => one.Node == node);
                break;
            case Notice.Draining { Step: DrainStep.Moved or DrainStep.Cancelled } change:
                drainsAt = change.Step is DrainStep.Moved ? change.Boundary : null;
                break;
            case Notice.Draining { Step: DrainStep.Sealed or DrainStep.SealOverdue }:
                AwaitVerifiers(spec.Upgrade!, at);
                break;
            case Notice.Draining { Step: DrainStep.VerifiersDown or DrainStep.VerifierOverdue }:
                awaited.Clear();
                break;
            case Notice.Draining { Step: DrainStep.Stopped or DrainStep.Paused, Boundary: var boundary }:
                drained[node] = boundary;
                break;
            case Notice.StoppedAtBoundary:
                outdated[node] = nodes.ImageOf(node);
                break;
            case Notice.Unreadable { Kind: MessageKind.ChunkDataResponse or MessageKind.CollectionResponse }:
            case Notice.Unreadable { Kind: MessageKind.Approval or MessageKind.ReceiptResponse }:
                unreading.Add(node);
                break;
            case Notice.ExecutionFork found:
                if (witnesses.Count == 0) fork = Of(found);
                witnesses.Add(node);
                break;
            case Notice.Mended { What: Remedy.ClearForkEvidence } or Notice.Restored:
                witnesses.Remove(node);
                break;
            case Notice.Mended { What: Remedy.RollBack }:
                reloading.Add(node);
                break;
            case Notice.Sporked:
                work.Clear();
                witnesses.Clear();
                break;
        }
    }

    /// <param name="backlog">The obstacle of execution, if it is too slow.</param>
    public Obstacle At(SimTime at, Obstacle? backlog)
    {
        if (Fork is { } known) return known;
        Obstacle unknown = new(StallCause.NotIdentified, Sealed.Next.Value, []);
        if (!unsealed.TryPeek(out Block? block) || block.Height != Sealed.Next) return unknown;
        if (awaited.Count > 0 && at > windowEnd && block.Height >= drainsAt)
            return new Obstacle(StallCause.LateVerifiers, block.Height.Value, nodes.Named(awaited));
        return Of(block, at) ?? OfFormats(block, at) ?? unknown with { Cause = backlog?.Cause ?? unknown.Cause };
    }

    private void AwaitVerifiers(Upgrades.UpgradeSpec upgrade, SimTime at)
    {
        windowEnd = at + upgrade.Drain!.Window;
        string[] old = [.. upgrade.Images.Where(one => !one.Meets(upgrade.Drain.Boundary.Version))
            .Select(one => one.Name)];
        foreach (NodeId node in Roster.Of(Role.Verification))
        {
            if (old.Contains(nodes.ImageOf(node.Index)))
                awaited[node.Index] = Involvement.Outdated;
        }
    }

    private Obstacle Of(Notice.ExecutionFork found) => new(StallCause.ExecutionFork, found.Seal.Height.Value,
    [
        .. Named(Executions(found.Seal.Result), Involvement.Result),
        .. Named(Executions(found.Other.Result), Involvement.OtherResult),
    ]);

    private Obstacle? Of(Block block, SimTime at)
    {
        // Only a result that extends the sealed one can be sealed. An unavailable node cannot resend a lost receipt.
        (ExecutionResult Result, Work[] By)[] results = [.. WorkOn(block.Id).Select(one => one.Result)
            .OfType<ExecutionResult>().Where(result => result.PreviousId == lastSeal!.Result.Id)
            .DistinctBy(result => result.Id)
            .Select(result => (Result: result, By: Executions(result)
                .Where(one => Absence(one.Node, at) is null || Including(result, one.Node) is not null).ToArray()))
            .OrderByDescending(one => one.By.Length)];
        Obstacle?[] unapproved = [.. results.Where(one => one.By.Length >= spec.Pipeline!.Sealing.RequiredExecutors)
            .Select(one => OfApprovals(one.Result, one.By, at))];
        if (unapproved.Length > 0) return unapproved.Contains(null) ? null : unapproved[0];
        Obstacle? executors = OfExecutors(block, results is [var best, ..] ? best.By : [], at);
        if (executors is not null && Unmatched(block, executors) is { } unmatched) return unmatched;
        return executors?.Nodes.Any(node => node.How is not (Involvement.CatchingUp or Involvement.Result)) is true
            ? executors
            : OfCollections(block, at) ?? executors;
    }

    private Obstacle? OfFormats(Block block, SimTime at) => Roster.Of(Role.Consensus, block.State)
        .Select(node => node.Index).Where(node => Absence(node, at) is null).ToArray() is [_, ..] sealers
        && unreading.IsSupersetOf(sealers)
            ? new Obstacle(StallCause.MessageFormat, block.Height.Value,
                [.. sealers.Select(node => nodes.Named(node, Involvement.CannotDecode))])
            : null;

    private Obstacle? OfExecutors(Block block, Work[] agreeing, SimTime at)
    {
        IReadOnlyList<NodeId> all = Roster.Of(Role.Execution, block.State);
        InvolvedNode[] lacking =
        [
            .. from node in all.Select(one => one.Index).Except(agreeing.Select(one => one.Node))
               let hasResult = WorkOn(block.Id).Exists(one => one.Node == node)
               let why = Absence(node, at) ?? (hasResult ? Involvement.OtherResult : Lag(node, at))
               where why is not null
               select nodes.Named(node, why.Value),
        ];
        return all.Count - lacking.Length >= spec.Pipeline!.Sealing.RequiredExecutors ? null : new Obstacle(
            StallCause.TooFewExecutionNodes, block.Height.Value, [.. Named(agreeing, Involvement.Result), .. lacking]);
    }

    /// <summary>The obstacle if every result has one executor; null if only two differ and others are missing, as one
    /// of those may match.</summary>
    private Obstacle? Unmatched(Block block, Obstacle executors)
    {
        Work[] alone = [.. WorkOn(block.Id).Where(one => one.Result is not null).Reverse().DistinctBy(one => one.Node)];
        if (alone.Length < 2 || alone.DistinctBy(one => one.Result!.Id).Count() < alone.Length) return null;
        InvolvedNode[] own = [.. Named(alone, Involvement.OwnResult)];
        InvolvedNode[] others = [.. executors.Nodes.ExceptBy(own.Select(node => node.Name), node => node.Name)];
        return own.Length > 2 || others is []
            ? new Obstacle(StallCause.NoMatchingResults, executors.Height, [.. own, .. others])
            : null;
    }

    private Obstacle? OfCollections(Block block, SimTime at) => ((Payload.Main)block.Payload!).Guarantees
        .Select(guarantee => IfAllAbsent(StallCause.MissingCollection, block.Height,
            guarantee.Guarantors.Select(node => node.Index), Roster.Of(Role.Execution), at))
        .FirstOrDefault(found => found is not null);

    private Obstacle? OfApprovals(ExecutionResult result, Work[] executions, SimTime at)
    {
        if (Including(result) is not { } including || !Assignments.ArePossible(result)) return null;
        int required = needs.Fewest(IdleLeaders, including);
        return Assignments.Verifiers(including.Id, result)
            .Select((verifiers, chunk) => OfChunk(result, chunk, verifiers, required, executions, at) is { } found
                ? found with { Index = chunk }
                : null)
            .OfType<Obstacle>().MinBy(found => found.Cause) ?? OfDroppedApprovals(result, including);
    }

    private Obstacle? OfDroppedApprovals(ExecutionResult result, Block including)
    {
        if (spec.LiveChanges.Count == 0) return null;
        int[] dropping = [.. Roster.Of(Role.Consensus).Select(node => node.Index)
            .Where(node => needs.HasDropped(node, including))];
        if (!IdleLeaders.Any() || IdleLeaders.Except(dropping).Any()) return null;
        return new Obstacle(StallCause.DroppedApprovals, result.Height.Value,
            [.. dropping.Select(node => nodes.Named(node, Involvement.DropsApprovals))]);
    }

    private Obstacle? OfChunk(
        ExecutionResult result, int chunk, NodeId[] verifiers, int required, Work[] executions, SimTime at)
    {
        List<Work> done = WorkOn(result.BlockId);
        int[] owing = [.. verifiers.Select(node => node.Index).Order().Except(done.Where(one =>
            one.Notice is Notice.Approved { Approval: var given } && (given.ResultId, given.Chunk) == (result.Id, chunk)
            && Absence(one.Node, at) is not Involvement.CutOff).Select(one => one.Node))];
        int spare = verifiers.Length - required;
        if (owing.Length <= spare) return null;
        Work[] refusals = [.. done.Where(one => owing.Contains(one.Node) && one.Notice is Notice.ChunkFault fault
            && (fault.ResultId, fault.Chunk.Index) == (result.Id, chunk)).DistinctBy(one => one.Node)];
        InvolvedNode[] absent =
        [
            .. from node in owing.Except(refusals.Select(one => one.Node))
               let why = Absence(node, at) ?? Lag(node, at)
               where why is not null
               select nodes.Named(node, why.Value),
        ];
        if (refusals.Length > 0)
        {
            return new Obstacle(StallCause.RefusedChunk, result.Height.Value,
                [.. Named(executions, Involvement.Result), .. Named(refusals, Involvement.RefusedChunk), .. absent]);
        }

        int working = Roster.Of(Role.Execution, result.State)
            .Count(node => (Absence(node.Index, at) ?? Lag(node.Index, at)) is null);
        Obstacle? unserved = IfAllAbsent(working < spec.Pipeline!.Sealing.RequiredExecutors
            ? StallCause.TooFewExecutionNodes
            : StallCause.MissingChunkData, result.Height, executions.Select(one => one.Node), verifiers, at);
        if (absent.Length <= spare) return unserved;
        return unserved is not null && absent.All(one => one.How is Involvement.CatchingUp)
            ? unserved
            : new Obstacle(StallCause.UnavailableVerifiers, result.Height.Value, absent);
    }

    private Obstacle? IfAllAbsent(
        StallCause cause, Height height, IEnumerable<int> servers, IReadOnlyList<NodeId> clients, SimTime at)
    {
        SortedDictionary<int, Involvement> absent = [];
        foreach (int node in servers)
        {
            if ((nodes.Absence(node, at, clients) ?? Pending(node, at)) is not { } why) return null;
            absent[node] = why;
        }

        return new Obstacle(cause, height.Value, nodes.Named(absent));
    }

    private Involvement? Absence(int node, SimTime at) => nodes.Absence(node, at, Roster.Of(Role.Consensus));

    /// <summary>Why a running node does not process the lowest unsealed block; null if no reason is known.</summary>
    private Involvement? Lag(int node, SimTime at)
    {
        if (unreading.Contains(node)) return Involvement.CannotDecode;
        if (crashes.Contains((node, Sealed.Next))) return Involvement.CrashedOnChunk;
        if (drained.TryGetValue(node, out Height stop) && Sealed.Next >= stop)
            return stop == drainsAt ? Involvement.Outdated : Involvement.StoppedByOperator;
        bool isStillOutdated = lags[node] is not null && outdated.TryGetValue(node, out string? image)
            && image == nodes.ImageOf(node);
        return isStillOutdated ? Involvement.Outdated : Pending(node, at);
    }

    private Involvement? Pending(int node, SimTime at) => lags[node] is Involvement.CatchingUp
        && at - activeAt[node] > NodeConditions.StartUp
            + (spec.Nodes[node].Role is Role.Execution ? LongestLoad(node) : SimDuration.Zero)
            ? null
            : lags[node];

    /// <summary>The first finalized block with a receipt for a result, from one executor or from any.</summary>
    private Block? Including(ExecutionResult result, int? executor = null) => unsealed.FirstOrDefault(block =>
        ((Payload.Main)block.Payload!).Receipts.Any(receipt =>
            receipt.Result.Id == result.Id && (executor is null || executor == receipt.Executor.Index)));

    private List<Work> WorkOn(BlockId block) => work.GetValueOrDefault(block) ?? [];

    private IEnumerable<Work> Executions(ExecutionResult result) =>
        WorkOn(result.BlockId).Where(one => one.Result?.Id == result.Id).DistinctBy(one => one.Node);

    private IEnumerable<InvolvedNode> Named(IEnumerable<Work> some, Involvement how) =>
        some.OrderBy(one => one.Node).Select(one => nodes.Named(one.Node, how) with { Image = one.Image });

    /// <summary>A node's execution of a block or verdict on a chunk, with the image that it ran then.</summary>
    private readonly record struct Work(int Node, Notice Notice, string? Image)
    {
        public ExecutionResult? Result => (Notice as Notice.Executed)?.Result;
    }
}
