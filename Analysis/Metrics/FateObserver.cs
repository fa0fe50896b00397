using FlowSim.Analysis.Causes;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>Follows the nodes that a scenario singles out, for example by a restart or a late upgrade, until they have
/// caught up. The outcome of each such event is a <see cref="NodeFate"/>.</summary>
/// <remarks>Each event begins an <see cref="Episode"/> of its node. The node is back once it is online and waits for
/// nothing else, and has caught up once it has worked within a few blocks of the highest finalized one. At the end of
/// the run, each episode becomes a fate.</remarks>
internal sealed class FateObserver : IMeter
{
    public static readonly MetricDefinition CatchUpTime = new("catch-up-time", "s",
        "Longest time that a [node which the scenario singles out](../read-results.md#fates-of-nodes) took from its "
        + "return, or its snapshot, to within five blocks of the finalized height. An execution node must have "
        + "executed those blocks. It is a lower bound if such a node diverged, or had yet to catch up.",
        Criterion.Relative(PreferredDirection.Lower, 0.1, MarginReasons.Chosen), CensoringPolicy.CountedIfOverdue, 1)
    { IsHiddenIfUnmeasured = true, Label = "time to catch up" };

    public static readonly MeterKind Kind = new([CatchUpTime], (spec, _) => new FateObserver(spec))
    {
        Needs = SingledOutNodes.AnyNode,
        NeededFrequentNotices = [typeof(Notice.Finalized)],
    };

    private readonly RunSpec spec;
    private readonly SingledOutNodes singledOut;
    private readonly Queue<(SimTime At, int Node, FateKind Kind)> plannedEvents;

    /// <summary>When nodes resume without a restart, so that no notice tells of their return.</summary>
    private readonly Queue<(SimTime At, int Node)> resumptions;
    private readonly NodeWatch[] watches;
    private TimelineRecorder timeline = null!;
    private DivergenceObserver? divergence;
    private long highestFinalized;

    private FateObserver(RunSpec spec)
    {
        (this.spec, singledOut) = (spec, new SingledOutNodes(spec));
        (plannedEvents, resumptions) = (new(singledOut.ListPlannedEvents()), new(singledOut.ListResumptions()));
        watches =
            [.. spec.Nodes.Select(node => new NodeWatch(spec.Pipeline is not null && node.Role is Role.Execution))];
    }

    /// <summary>Connects the run's other meters.</summary>
    public void Connect(TimelineRecorder recorder, DivergenceObserver? cases) => (timeline, divergence) =
        (recorder, cases);

    public void On(in TraceEvent entry)
    {
        BeginDueEvents(entry.At);
        NodeWatch watch = watches[entry.Node.Index];
        switch (entry.Notice)
        {
            case Notice.Finalized { Block.Height.Value: var height }:
                watch.FinalizedHeight = (long)height;
                highestFinalized = Math.Max(highestFinalized, watch.FinalizedHeight);
                watch.CheckCaughtUp(highestFinalized, entry.At, hasWorked: !watch.IsExecutionNode);
                break;
            case Notice.Executed { Result.Height.Value: var height }:
                watch.ExecutedHeight = (long)height;
                watch.CheckCaughtUp(highestFinalized, entry.At, hasWorked: true);
                break;
            default:
                OnLifecycleNotice(entry.Node.Index, entry.Notice, entry.At);
                break;
        }
    }

    public void End(SimTime at) => BeginDueEvents(at);

    public void Report(MetricSheet sheet, SimTime end, RunResult? result)
    {
        (int Node, NodeFate Fate)[] fates = [.. ListFates(end)];
        if (fates.Max(entry => entry.Fate.CatchUp ?? end - entry.Fate.BackAt) is not { } longest) return;

        // A node that has not caught up makes the time a lower bound, unless a fault still keeps it offline.
        bool isLowerBound = fates.Any(entry => entry.Fate.CatchUp is null
            && (entry.Fate.BackAt is not null || !singledOut.IsHeldOffline(entry.Node, end)));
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

    private void BeginDueEvents(SimTime now)
    {
        while (plannedEvents.TryPeek(out var due) && due.At <= now)
        {
            (NodeWatch watch, bool isCutOff) = (watches[plannedEvents.Dequeue().Node], due.Kind is FateKind.CutOff);
            // A cut is due when it ends, and counts only if it left a running node far behind.
            if (isCutOff && (!watch.IsUp || highestFinalized - watch.Height < TimelineRecorder.BehindBlocks)) continue;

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
                break;
            case Notice.Bootstrapped { Head.Height.Value: var head }:
                (watch.FinalizedHeight, watch.ExecutedHeight, watch.AwaitsSnapshot) = ((long)head, (long)head, false);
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
            && !singledOut.IsHeldOffline(node, at)) episode.BackAt = at;
    }

    private IEnumerable<(int Node, NodeFate Fate)> ListFates(SimTime end)
    {
        ILookup<string, NodeDivergence> diverged = (divergence?.Log.Cases ?? [])
            .Where(nodeCase => nodeCase.Divergence is not null)
            .ToLookup(nodeCase => nodeCase.Node, nodeCase => nodeCase.Divergence!);
        (int Node, NodeFate Fate)[] allFates =
        [
            .. from node in Enumerable.Range(0, watches.Length)
               let divergences = diverged[spec.Nodes[node].Name]
               from episode in watches[node].Episodes
               let fate = DetermineFate(node, episode, divergences, end)
               where fate is not null
               select (node, fate),
        ];

        // With random outages, some node is always catching up when a run ends. So an unfinished random event is listed
        // only if it has taken longer than usual.
        SimDuration usualCatchUp =
            allFates.Select(entry => entry.Fate.CatchUp).Append(LagWatch.TrendPeriod).Max()!.Value;
        return allFates.Where(entry => !entry.Fate.IsRandom || !IsUnfinished(entry.Fate.Ending)
            || end - entry.Fate.BackAt > usualCatchUp);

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
        bool isBehind = episode.WasBehind || highestFinalized - watch.Height > TimelineRecorder.CaughtUpBlocks;
        return fate with { Ending = isBehind ? FateEnding.Behind : FateEnding.Idle };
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

        public SimTime? BackAt { get; set; }

        public SimTime? CaughtUpAt { get; set; }

        /// <summary>When the node's next episode begins.</summary>
        public SimTime NextFrom { get; set; } = SimTime.Never;

        /// <summary>Whether it has processed a block since its return. Until then, its heights may be stale.</summary>
        public bool HasWorked { get; set; }

        public bool WasBehind { get; set; }

        public bool Overlaps(NodeDivergence divergence) =>
            divergence.At < NextFrom && (divergence.RepairedAt is null || divergence.RepairedAt > From);
    }

    private sealed class NodeWatch(bool isExecutionNode)
    {
        public bool IsExecutionNode => isExecutionNode;

        public long FinalizedHeight { get; set; }

        public long ExecutedHeight { get; set; }

        public long Height => isExecutionNode ? Math.Min(FinalizedHeight, ExecutedHeight) : FinalizedHeight;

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

            // A late node may exit several times on its way, and the first return counts.
            if (kind is not FateKind.Late) (CurrentEpisode.BackAt, CurrentEpisode.HasWorked) = (null, false);
            if (kind > CurrentEpisode.Kind) CurrentEpisode.Kind = kind;
        }

        public void CheckCaughtUp(long highestFinalized, SimTime at, bool hasWorked)
        {
            if (CurrentEpisode is not { BackAt: { } back } episode) return;
            bool isBehind = highestFinalized - Height > TimelineRecorder.CaughtUpBlocks;
            episode.HasWorked |= hasWorked;
            episode.WasBehind |= isBehind;
            if (isBehind || !episode.HasWorked) return;

            // A node that was never behind counts as caught up on its return: it only waited for the next block.
            (episode.CaughtUpAt, CurrentEpisode) = (episode.WasBehind ? at : back, null);
        }
    }
}
