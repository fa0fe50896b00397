using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Divergence;

/// <summary>Finds idle nodes, and distinguishes stuck nodes from waiting ones.</summary>
/// <remarks>
/// An execution node makes progress by executing a block, any other node by finalizing one. A node that is offline, or
/// that its operator has stopped, is not stuck. A stuck node exits again after a restart, cannot start, or receives
/// blocks without progressing. It never resumes before the run ends, although the network progresses. Each idle period
/// is written into the node's divergence cases (its upgrades, restarts, ...) that it overlaps.
/// </remarks>
internal sealed class IdleRecorder
{
    /// <summary>
    /// The threshold for being stuck: how long a running node may be idle, and how long the network must progress
    /// without that node.
    /// </summary>
    private static readonly SimDuration StuckThreshold = SimDuration.FromSeconds(30);

    /// <summary>The random draw that gives the 99.99th percentile of the time to load a node's state.</summary>
    private const ulong SlowestLoadDraw = ulong.MaxValue - ulong.MaxValue / 10_000;

    private readonly ObservedState state;
    private readonly IReadOnlyList<NodeCases> casesByNode;
    private readonly NodeIdleState[] idleStates;
    private readonly SimDuration longestLoadTime;
    private readonly List<Period> periods = [];

    /// <summary>When the network reached each new height.</summary>
    private readonly List<SimTime> finalizationTimes = [], executionTimes = [];

    private Height highestFinal;
    private Height highestExecuted;

    public IdleRecorder(ObservedState state, IReadOnlyList<NodeCases> casesByNode)
    {
        (this.state, this.casesByNode) = (state, casesByNode);
        idleStates = [.. casesByNode.Select(_ => new NodeIdleState())];
        longestLoadTime = state.Run.LongestLoadTime(SlowestLoadDraw);
    }

    /// <summary>
    /// Handles a node's notice. Call it after updating the node's cases, and before <see cref="ObservedState"/> records
    /// its new image.
    /// </summary>
    public void On(int node, Notice notice, SimTime at)
    {
        NodeIdleState idleState = idleStates[node];
        switch (notice)
        {
            case Notice.Executed { Result.Height: var height }:
                RecordHeight(ref highestExecuted, height, executionTimes, at);
                RecordProgress(node, at);
                break;
            case Notice.Finalized { Block.Height: var height }:
                RecordHeight(ref highestFinal, height, finalizationTimes, at);
                // An execution node whose last epoch is over has nothing left to execute.
                if (state.RoleOf(node) == Role.Execution && !state.Run.Nodes[node].HasLeft(state.FinalState))
                    RecordBlockWithoutProgress(node, at);
                else RecordProgress(node, at);
                break;
            case Notice.Unreadable:
                RecordBlockWithoutProgress(node, at);
                break;
            case Notice.Ending { Cause: StopCause.Failure or StopCause.Outdated } ending:
                bool isPermanent = ending.Cause == StopCause.Failure
                    && !state.Run.Upgrade!.Operators.RestartsAfterFailure;
                Open(node, at);
                if (idleState.HasExited || isPermanent) idleState.OpenPeriod!.StuckAt ??= at;
                idleState.HasExited = true;
                break;
            case Notice.RefusedToStart or Notice.Skipped { Reason: SkipReason.NoSuitableImage }:
                Open(node, at);
                idleState.OpenPeriod!.StuckAt ??= at;
                break;
            case Notice.Draining { Step: DrainStep.Stopped or DrainStep.Paused }:
                (idleState.IsHeldByOperator, idleState.HasExited) = (true, false);
                idleState.OpenPeriod?.StuckAt = null;
                break;
            case Notice.Started { Reload: StateReload.NewDisk }:
                idleState.ReloadedAt = at + state.Run.LongestLoadTime(SlowestLoadDraw, StateReload.NewDisk);
                break;
            case Notice.Runs { Image: var image }:
                (idleState.ReadyAt, idleState.ReceivesSince, idleState.IsHeldByOperator) =
                    (ReadyAt(node, at), null, false);
                if (image == state.ImageOf(node)) break;
                // The new image may succeed where the previous one failed, so the node no longer counts as stuck.
                (idleState.HasExited, idleState.FirstCaseWithImage) = (false, casesByNode[node].FirstCaseOfProcess);
                idleState.OpenPeriod?.StuckAt = null;
                break;
            case Notice.Bootstrapped:
                (idleState.ReadyAt, idleState.ReceivesSince) = (ReadyAt(node, at), null);
                break;
        }
    }

    /// <summary>Writes the idle periods into the given copy of all divergence cases.</summary>
    public void MarkIdleCases(DivergenceCase[] allCases)
    {
        foreach (Period period in periods)
        {
            NodeCases nodeCases = casesByNode[period.Node];
            List<SimTime> networkProgress =
                state.RoleOf(period.Node) == Role.Execution ? executionTimes : finalizationTimes;
            bool isStuck = period is { Until: null, StuckAt: { } since } && !nodeCases.IsDiverged
                && HasProgressedSince(networkProgress, since);
            int firstCase = period.FirstCase;
            // An outdated node can stop just before the new rules activate. Attribute its idle period to being on the
            // old version, not to its preceding start.
            if (period.HasWorkedInFirst && firstCase + 1 < nodeCases.Indexes.Count
                && allCases[nodeCases.Indexes[firstCase + 1]].Kind == CaseKind.OldVersion) firstCase++;
            for (int i = firstCase; i < nodeCases.Indexes.Count; i++)
            {
                DivergenceCase nodeCase = allCases[nodeCases.Indexes[i]];
                if (nodeCase.BeganAt > period.Until) break;
                allCases[nodeCases.Indexes[i]] = nodeCase with
                {
                    Idle = new Outage(SimTime.Max(period.From, nodeCase.BeganAt), period.Until),
                    IsStuck = isStuck && i >= idleStates[period.Node].FirstCaseWithImage,
                };
            }
        }
    }

    private static void RecordHeight(ref Height highest, Height height, List<SimTime> times, SimTime at)
    {
        if (height <= highest) return;
        highest = height;
        times.Add(at);
    }

    /// <summary>Whether the network's progress since a time spans at least the threshold.</summary>
    private static bool HasProgressedSince(List<SimTime> progress, SimTime since)
    {
        int next = progress.FindIndex(at => at >= since);
        return next >= 0 && progress[^1] >= progress[next] + StuckThreshold;
    }

    /// <summary>When a started node can work at the latest. Only a restarted or joining execution node must load its
    /// state first.</summary>
    private SimTime ReadyAt(int node, SimTime start) => state.RoleOf(node) == Role.Execution && start > SimTime.Zero
        ? SimTime.Max(start + longestLoadTime, idleStates[node].ReloadedAt)
        : start;

    private void RecordProgress(int node, SimTime at)
    {
        NodeIdleState idleState = idleStates[node];
        idleState.OpenPeriod?.Until = at;
        (idleState.OpenPeriod, idleState.ReceivesSince, idleState.HasExited) = (null, null, false);
        idleState.CasesAtProgress = casesByNode[node].Indexes.Count;
    }

    private void RecordBlockWithoutProgress(int node, SimTime at)
    {
        NodeIdleState idleState = idleStates[node];
        bool isExecutionUnsimulated = state.Run.Pipeline is null && state.RoleOf(node) == Role.Execution;
        if (at < idleState.ReadyAt || isExecutionUnsimulated) return;
        if (idleState.ReceivesSince is not { } since)
        {
            (idleState.ReceivesSince, idleState.CasesAtReceiving) = (at, casesByNode[node].Indexes.Count);
        }
        else if (at >= since + StuckThreshold)
        {
            Open(node, since, idleState.CasesAtReceiving);
            if (!idleState.IsHeldByOperator) idleState.OpenPeriod!.StuckAt ??= since;
        }
    }

    /// <summary>Opens an idle period. It is attributed to the node's first case since it last made progress or, without
    /// one, to its latest case.</summary>
    /// <param name="caseCount">How many cases the node had when the period began; null if it begins now.</param>
    private void Open(int node, SimTime from, int? caseCount = null)
    {
        NodeIdleState idleState = idleStates[node];
        if (idleState.OpenPeriod is not null) return;
        bool progressedInLatestCase = idleState.CasesAtProgress > 0
            && idleState.CasesAtProgress == (caseCount ?? casesByNode[node].Indexes.Count);
        int firstCase = progressedInLatestCase ? idleState.CasesAtProgress - 1 : idleState.CasesAtProgress;
        periods.Add(idleState.OpenPeriod = new Period(node, from, firstCase, progressedInLatestCase));
    }

    /// <summary>A node's state since its last progress. Its cases are numbered per node.</summary>
    private sealed class NodeIdleState
    {
        /// <summary>How many cases the node had when it last made progress.</summary>
        public int CasesAtProgress { get; set; }

        /// <summary>The number of the node's first case with its current image.</summary>
        public int FirstCaseWithImage { get; set; }

        /// <summary>When the node's process will have loaded its state.</summary>
        public SimTime ReadyAt { get; set; }

        /// <summary>When its ledger service will have loaded the state of a new disk.</summary>
        public SimTime ReloadedAt { get; set; }

        /// <summary>When the node's process began receiving blocks.</summary>
        public SimTime? ReceivesSince { get; set; }

        /// <summary>How many cases preceded <see cref="ReceivesSince"/>.</summary>
        public int CasesAtReceiving { get; set; }

        /// <summary>Whether the node has exited by itself with its current image.</summary>
        public bool HasExited { get; set; }

        /// <summary>Whether the process waits at its operator's stop, or with execution paused.</summary>
        public bool IsHeldByOperator { get; set; }

        public Period? OpenPeriod { get; set; }
    }

    /// <summary>A period in which a node made no progress.</summary>
    private sealed record Period(int Node, SimTime From, int FirstCase, bool HasWorkedInFirst)
    {
        public SimTime? Until { get; set; }

        /// <summary>When the node first failed to resume with its current image.</summary>
        public SimTime? StuckAt { get; set; }
    }
}
