using FlowSim.Analysis.Causes;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>Follows the nodes that a scenario singles out, for example by a restart or a late upgrade, until they have
/// caught up. The outcome of each such event is a <see cref="NodeFate"/>.</summary>
/// <remarks>Each event begins an <see cref="Episode"/> of its node. The node is back once it is online and waits for
/// nothing else. It has caught up when <see cref="INodeStatus"/> says so, which counts once it has processed a block.
/// At the end of the run, each episode becomes a fate.</remarks>
internal sealed class FateObserver : IMeter, IStageProbe
{
    public static readonly MetricDefinition CatchUpTime = new("catch-up-time", "s",
        "Longest time that a [node which the scenario singles out](../read-results.md#fates-of-nodes) took from its "
        + "return, or its snapshot, until it could do its role's work. It is a lower bound if such a node diverged, "
        + "was still offline or cut off, or had yet to catch up.",
        Criterion.Relative(PreferredDirection.Lower, 0.1, MarginReasons.Chosen), CensoringPolicy.CountedIfOverdue, 1)
    { IsHiddenIfUnmeasured = true, Label = "time to catch up" };

    public static readonly MeterKind Kind = new([CatchUpTime], (spec, _) => new FateObserver(spec))
    {
        Needs = SingledOutNodes.AnyNode,
        NeededFrequentNotices = [typeof(Notice.Finalized), typeof(Notice.TimedOut)],
    };

    /// <summary>The shortest time between two readings of all returned nodes' status.</summary>
    private static readonly SimDuration PollInterval = SimDuration.FromMilliseconds(100);

    private readonly RunSpec spec;
    private readonly SingledOutNodes singledOut;
    private readonly Queue<(SimTime At, int Node, FateKind Kind)> plannedEvents;

    /// <summary>When nodes resume without a restart, so that no notice tells of their return.</summary>
    private readonly Queue<(SimTime At, int Node)> resumptions;
    private readonly NodeWatch[] watches;
    private TimelineRecorder timeline = null!;
    private DivergenceObserver? divergence;
    private INodeStatus status = null!;
    private SimTime nextPollAt;

    private FateObserver(RunSpec spec)
    {
        (this.spec, singledOut) = (spec, new SingledOutNodes(spec));
        (plannedEvents, resumptions) = (new(singledOut.ListPlannedEvents()), new(singledOut.ListResumptions()));
        watches = [.. spec.Nodes.Select(_ => new NodeWatch())];
    }

    /// <summary>Connects the run's other meters.</summary>
    public void Connect(TimelineRecorder recorder, DivergenceObserver? cases) => (timeline, divergence) =
        (recorder, cases);

    public void Began(INodeStatus nodes) => status = nodes;

    public void On(in TraceEvent entry)
    {
        BeginDueEvents(entry.At);
        int node = entry.Node.Index;
        switch (entry.Notice)
        {
            case Notice.Finalized or Notice.Executed:
                bool executes = spec.Pipeline is not null && spec.Nodes[node].Role is Role.Execution;
                if (watches[node].CurrentEpisode is { BackAt: not null } episode)
                    episode.HasWorked |= !executes || entry.Notice is Notice.Executed;
                ReadStatus(node, entry.At);
                break;
            case Notice.TimedOut or Notice.Approved: // They keep the readings going while the chain stalls.
                break;
            default:
                OnLifecycleNotice(node, entry.Notice, entry.At);
                return;
        }

        if (entry.At >= nextPollAt) ReadAllStatuses(entry.At);
    }

    public void End(SimTime at)
    {
        BeginDueEvents(at);
        ReadAllStatuses(at);
    }

    public void Report(MetricSheet sheet, SimTime end, RunResult? result)
    {
        NodeFate[] fates = [.. ListFates(end).Select(entry => entry.Fate)];
        // Only the end of a cut begins an episode.
        bool isAnyCutOff = Enumerable.Range(0, watches.Length)
            .Any(node => singledOut.IsCutOff(node, end) && timeline.LagOf(node) >= TimelineRecorder.BehindBlocks);
        if (fates is [] && !isAnyCutOff) return;
        SimDuration longest = fates.Max(fate => fate.CatchUp ?? end - fate.BackAt) ?? SimDuration.Zero;
        bool isLowerBound = isAnyCutOff || fates.Any(fate => fate.CatchUp is null);
        sheet.Put(CatchUpTime,
            new CensoredValue(longest.TotalSeconds, isLowerBound ? CensoringKind.AtLeast : CensoringKind.None));
    }

    /// <summary>The fates of a finished run, by node.</summary>
    /// <param name="stuck">The nodes that stopped working for good.</param>
    public NodeFate[] Conclude(SimTime end, IReadOnlyCollection<string> stuck)
    {
        ILookup<int, NodeFate> fatesByNode = ListFates(end).ToLookup(entry => entry.Node, entry => entry.Fate);
        List<NodeFate> allFates = [];
        for (int node = 0; node < watches.Length; node++)
        {
            NodeFate[] fates = [.. fatesByNode[node]];
            if (fates is [.., { Ending: < FateEnding.Stuck } last] && stuck.Contains(last.Node))
                fates[^1] = last with { Ending = FateEnding.Stuck, EndedAt = null };
            allFates.AddRange(fates.Where(fate => !fate.IsRandom));
            // Of random events, keep each kind's most severe ending, and among those the slowest catch-up.
            allFates.AddRange(fates.Where(fate => fate.IsRandom)
                .GroupBy(fate => fate.Kind, (_, sameKind) => sameKind.MaxBy(fate => (fate.Ending, fate.CatchUp))!));
            if (FindDeparture(node) is { } departure) allFates.Add(departure);
        }

        return [.. allFates];
    }

    private void ReadAllStatuses(SimTime at)
    {
        nextPollAt = at + PollInterval;
        for (int node = 0; node < watches.Length; node++) ReadStatus(node, at);
    }

    private void ReadStatus(int node, SimTime at)
    {
        if (watches[node].CurrentEpisode is not { BackAt: { } back } episode || back == at) return;
        episode.ReadySince = status.HasCaughtUp(node) ? episode.ReadySince ?? at : null;
        if (episode is { HasWorked: true, ReadySince: not null }) watches[node].EndEpisode(episode);
    }

    private void BeginDueEvents(SimTime now)
    {
        while (plannedEvents.TryPeek(out var due) && due.At <= now)
        {
            (NodeWatch watch, bool isCutOff) = (watches[plannedEvents.Dequeue().Node], due.Kind is FateKind.CutOff);
            // A cut is due when it ends, and counts only if it left a running node far behind.
            if (isCutOff && (!watch.IsUp || timeline.LagOf(due.Node) < TimelineRecorder.BehindBlocks)) continue;

            // A node that restarts while it is cut off is back only when the cut ends.
            bool returnedDuringCut =
                isCutOff && watch.CurrentEpisode?.BackAt is { } back && singledOut.IsCutOff(due.Node, back);
            if (isCutOff && watch.CurrentEpisode is not null && !returnedDuringCut) continue;
            watch.BeginEpisode(due.Kind, due.At, isRandom: false);
            watch.AwaitsOperator |= due.Kind is FateKind.Late;
            watch.AwaitsSnapshot |= due.Kind is FateKind.Joining && spec.Protocol is not null;
            if (isCutOff) RecordReturn(due.Node, due.At);
        }

        while (resumptions.TryPeek(out var due) && due.At <= now) RecordReturn(resumptions.Dequeue().Node, due.At);
    }

    private void OnLifecycleNotice(int node, Notice notice, SimTime at)
    {
        NodeWatch watch = watches[node];
        switch (notice)
        {
            case Notice.Started:
                watch.IsUp = true;
                RecordReturn(node, at);
                break;
            case Notice.Stopped:
                watch.IsUp = false;
                watch.CurrentEpisode?.OnStopped();
                break;
            case Notice.Bootstrapped:
                watch.AwaitsSnapshot = false;
                RecordReturn(node, at);
                break;
            case Notice.OperatorReturned:
                watch.AwaitsOperator = false;
                break;
            case Notice.Diverged:
                watch.FoundDivergedAt ??= at;
                break;
            case Notice.Ending or Notice.Restored or Notice.Cloned:
                if (singledOut.FindEvent(node, notice, at) is var (kind, isRandom))
                    watch.BeginEpisode(kind, at, isRandom);
                break;
        }
    }

    private void RecordReturn(int node, SimTime at)
    {
        if (watches[node]
            is { IsUp: true, AwaitsOperator: false, AwaitsSnapshot: false, CurrentEpisode: { BackAt: null } episode }
            && !singledOut.IsHeldOffline(node, at)) episode.Return(at);
    }

    private IEnumerable<(int Node, NodeFate Fate)> ListFates(SimTime end)
    {
        ILookup<string, NodeDivergence> diverged = (divergence?.Log.Cases ?? [])
            .Where(nodeCase => nodeCase.Divergence is not null)
            .ToLookup(nodeCase => nodeCase.Node, nodeCase => nodeCase.Divergence!);
        (int Node, NodeFate Fate, SimTime? StartedAt)[] allFates =
        [
            .. from node in Enumerable.Range(0, watches.Length)
               let divergences = diverged[spec.Nodes[node].Name]
               from episode in watches[node].Episodes
               let fate = DetermineFate(node, episode, divergences, end)
               where fate is not null
               select (node, fate, episode.BackAt ?? episode.FirstFailedStart),
        ];

        // With random outages, some node is always catching up when a run ends. So an unfinished random event is listed
        // only if it has taken longer than usual.
        SimDuration usualCatchUp =
            allFates.Select(entry => entry.Fate.CatchUp).Append(LagWatch.TrendPeriod).Max()!.Value;
        return allFates.Where(entry => !entry.Fate.IsRandom || !IsUnfinished(entry.Fate.Ending)
            || end - entry.StartedAt > usualCatchUp).Select(entry => (entry.Node, entry.Fate));

        static bool IsUnfinished(FateEnding ending) => ending is >= FateEnding.Pending and <= FateEnding.Behind;
    }

    /// <summary>How an episode ended; null if it had no effect, or if the node's departure is reported instead.
    /// </summary>
    private NodeFate? DetermineFate(int node, Episode episode, IEnumerable<NodeDivergence> divergences, SimTime end)
    {
        NodeWatch watch = watches[node];
        NodeFate fate = new(spec.Nodes[node].Name, spec.Nodes[node].Role, episode.Kind, FateEnding.CaughtUp)
        {
            BackAt = episode.BackAt,
            SwitchedAt = episode.Kind is FateKind.Joining ? timeline.FindFirst(TimelineEventKind.Member, node) : null,
            IsRandom = episode.IsRandom,
        };

        // Without an upgrade, only the node's own check tells of a divergence.
        if (divergence is null && watch.FoundDivergedAt is { } foundAt)
            divergences = [new NodeDivergence(foundAt, Height: 0)];
        if (divergences.LastOrDefault(episode.Overlaps) is { } last)
        {
            FateEnding ending = last.RepairedAt is null ? FateEnding.Diverged : FateEnding.Repaired;
            return fate with { Ending = ending, EndedAt = last.At };
        }

        if (episode.CaughtUpAt is { } at) return fate with { EndedAt = at };
        if (timeline.FindFirst(TimelineEventKind.NoLongerMember, node) is { } leftAt
            && (episode.From >= leftAt || episode.BackAt is not null)) return null;
        if (!watch.IsUp || singledOut.IsHeldOffline(node, end)) return fate with { Ending = FateEnding.Offline };
        if (watch.AwaitsOperator || watch.AwaitsSnapshot) return fate with { Ending = FateEnding.Pending };
        if (episode.BackAt is null) return null;
        return fate with { Ending = status.HasCaughtUp(node) ? FateEnding.Idle : FateEnding.Behind };
    }

    /// <summary>The fate of a node that left or is planned to leave; null for any other. One that left outside a
    /// switchover was ejected.</summary>
    private NodeFate? FindDeparture(int node)
    {
        NodeSpec nodeSpec = spec.Nodes[node];
        SimTime? leftAt = timeline.FindFirst(TimelineEventKind.NoLongerMember, node);
        // A twin shares another node's identity, so it has no departure of its own.
        if (nodeSpec.TwinOf is not null || (leftAt is null && nodeSpec.LastEpoch is int.MaxValue)) return null;
        FateKind kind = leftAt is { } at && !timeline.HasSwitchover(at) ? FateKind.Ejected : FateKind.Leaving;
        return new NodeFate(nodeSpec.Name, nodeSpec.Role, kind, leftAt is null ? FateEnding.Pending : FateEnding.Left)
        { SwitchedAt = leftAt };
    }

    /// <summary>The time from an event, such as a restart, until the node has caught up.</summary>
    private sealed record Episode(SimTime From, bool IsRandom)
    {
        public FateKind Kind { get; set; }

        public SimTime? BackAt { get; private set; }

        /// <summary>The node's first start that stopped before it had worked.</summary>
        public SimTime? FirstFailedStart { get; private set; }

        /// <summary>Since when every reading has found the node caught up; null if the last one did not.</summary>
        public SimTime? ReadySince { get; set; }

        public SimTime? CaughtUpAt { get; set; }

        /// <summary>When the node's next episode begins.</summary>
        public SimTime NextFrom { get; set; } = SimTime.Never;

        /// <summary>Whether it has processed a block since its return.</summary>
        public bool HasWorked { get; set; }

        public void Return(SimTime at) => BackAt = ReadySince = at;

        public void ForgetReturn() => (BackAt, ReadySince, HasWorked) = (null, null, false);

        /// <summary>A start that exits before it has worked is no return.</summary>
        public void OnStopped()
        {
            if (HasWorked) return;
            FirstFailedStart ??= BackAt;
            ForgetReturn();
        }

        public bool Overlaps(NodeDivergence divergence) =>
            divergence.At < NextFrom && (divergence.RepairedAt is null || divergence.RepairedAt > From);
    }

    private sealed class NodeWatch
    {
        public bool IsUp { get; set; }

        public bool AwaitsOperator { get; set; }

        public bool AwaitsSnapshot { get; set; }

        public SimTime? FoundDivergedAt { get; set; }

        public List<Episode> Episodes { get; } = [];

        /// <summary>The episode in progress; null once the node has caught up.</summary>
        public Episode? CurrentEpisode { get; private set; }

        /// <summary>Starts an episode. If the node has not caught up from the previous one, that is extended instead.
        /// </summary>
        public void BeginEpisode(FateKind kind, SimTime at, bool isRandom)
        {
            if (CurrentEpisode is null)
            {
                Episodes.LastOrDefault()?.NextFrom = at;
                Episodes.Add(CurrentEpisode = new Episode(at, isRandom));
            }

            // A late node may exit several times on its way, and the first return in which it worked counts.
            if (kind is not FateKind.Late) CurrentEpisode.ForgetReturn();
            if (kind > CurrentEpisode.Kind) CurrentEpisode.Kind = kind;
        }

        /// <summary>Ends the episode. A node that was ready before it worked only waited for the next block.</summary>
        public void EndEpisode(Episode episode) => (episode.CaughtUpAt, CurrentEpisode) = (episode.ReadySince, null);
    }
}
