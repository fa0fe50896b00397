using FlowSim.Analysis.Causes;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>Follows the nodes that a scenario singles out, until they have caught up.</summary>
internal sealed class FateObserver : IMeter
{
    public static readonly MetricDefinition CatchUpTime = new("catch-up-time", "s",
        "Longest time that a [node which the scenario singles out](../read-results.md#fates-of-nodes) took from its "
        + "return, or its snapshot, to within five blocks of the finalized height. An execution node must have "
        + "executed those blocks. It is a lower bound if such a node diverged, or had yet to catch up.",
        Criterion.Relative(PreferredDirection.Lower, 0.1, MarginReasons.Chosen), CensoringPolicy.Overdue, 1)
    { IsHiddenIfUnmeasured = true, Label = "time to catch up" };

    public static readonly MeterKind Kind = new([CatchUpTime], (spec, _) => new FateObserver(spec))
    {
        Needs = SingledOutNodes.Any,
        Frequent = [typeof(Notice.Finalized)],
    };

    private readonly RunSpec spec;
    private readonly SingledOutNodes selection;
    private readonly Queue<(SimTime At, int Node, FateKind Kind)> planned;
    private readonly Queue<(SimTime At, int Node)> resumptions;
    private readonly Watch[] nodes;
    private TimelineRecorder course = null!;
    private DivergenceObserver? divergence;
    private long highest;

    private FateObserver(RunSpec spec)
    {
        (this.spec, selection) = (spec, new SingledOutNodes(spec));
        (planned, resumptions) = (new(selection.Planned()), new(selection.Resumptions()));
        nodes = [.. spec.Nodes.Select(node => new Watch(spec.Pipeline is not null && node.Role is Role.Execution))];
    }

    /// <summary>Connects the run's other meters.</summary>
    public void Use(TimelineRecorder recorder, DivergenceObserver? cases) => (course, divergence) = (recorder, cases);

    public void On(in TraceEvent entry)
    {
        FollowPlan(entry.At);
        Watch watch = nodes[entry.Node.Index];
        switch (entry.Notice)
        {
            case Notice.Finalized { Block.Height.Value: var height }:
                watch.Finalized = (long)height;
                highest = Math.Max(highest, watch.Finalized);
                watch.Progress(highest, entry.At, hasWorked: !watch.Executes);
                break;
            case Notice.Executed { Result.Height.Value: var height }:
                watch.Executed = (long)height;
                watch.Progress(highest, entry.At, hasWorked: true);
                break;
            default:
                OnRare(entry.Node.Index, entry.Notice, entry.At);
                break;
        }
    }

    public void End(SimTime at) => FollowPlan(at);

    public void Report(MetricSheet sheet, SimTime end, RunResult? result)
    {
        (int Node, NodeFate Fate)[] returns = [.. Returns(end)];
        if (returns.Max(entry => entry.Fate.CatchUp ?? end - entry.Fate.BackAt) is not { } longest) return;

        // A node that a fault holds offline is not due, and so hides no longer time.
        bool isOpen = returns.Any(entry => entry.Fate.CatchUp is null
            && (entry.Fate.BackAt is not null || !selection.IsHeldOffline(entry.Node, end)));
        sheet.Put(CatchUpTime,
            new CensoredValue(longest.TotalSeconds, isOpen ? CensoringKind.AtLeast : CensoringKind.None));
    }

    /// <summary>The fates of a finished run, by node.</summary>
    /// <param name="stuck">The nodes that stopped working for good.</param>
    public NodeFate[] Conclude(SimTime end, IReadOnlyCollection<string> stuck)
    {
        ILookup<int, NodeFate> returns = Returns(end).ToLookup(entry => entry.Node, entry => entry.Fate);
        List<NodeFate> all = [];
        for (int node = 0; node < nodes.Length; node++)
        {
            NodeFate[] fates = [.. returns[node]];
            if (fates is [.., { Ending: < FateEnding.Stuck } last] && stuck.Contains(last.Node))
                fates[^1] = last with { Ending = FateEnding.Stuck, EndedAt = null };
            all.AddRange(fates.Where(fate => !fate.IsRandom));
            all.AddRange(fates.Where(fate => fate.IsRandom)
                .GroupBy(fate => fate.Kind, (_, same) => same.MaxBy(fate => (fate.Ending, fate.CatchUp))!));
            if (Departure(node) is { } departure) all.Add(departure);
        }

        return [.. all];
    }

    private void FollowPlan(SimTime now)
    {
        while (planned.TryPeek(out var due) && due.At <= now)
        {
            (Watch watch, bool isCut) = (nodes[planned.Dequeue().Node], due.Kind is FateKind.CutOff);
            if (isCut && (!watch.IsUp || highest - watch.Height < TimelineRecorder.Far)) continue;

            // A node that restarts while it is cut off is back only when the cut ends.
            if (isCut && watch.Open is { } open && !(open.BackAt is { } back && selection.IsCutOff(due.Node, back)))
                continue;
            watch.Begin(due.Kind, due.At, isRandom: false);
            watch.AwaitsOperator |= due.Kind is FateKind.Late;
            watch.AwaitsSnapshot |= due.Kind is FateKind.Joining && spec.Protocol is not null;
            if (isCut) Return(due.Node, due.At);
        }

        while (resumptions.TryPeek(out var due) && due.At <= now) Return(resumptions.Dequeue().Node, due.At);
    }

    private void OnRare(int node, Notice notice, SimTime at)
    {
        Watch watch = nodes[node];
        switch (notice)
        {
            case Notice.Started:
                watch.IsUp = true;
                Return(node, at);
                break;
            case Notice.Stopped:
                watch.IsUp = false;
                break;
            case Notice.Bootstrapped { Head.Height.Value: var head }:
                (watch.Finalized, watch.Executed, watch.AwaitsSnapshot) = ((long)head, (long)head, false);
                Return(node, at);
                break;
            case Notice.OperatorReturned:
                watch.AwaitsOperator = false;
                break;
            case Notice.Diverged:
                watch.FoundDivergedAt ??= at;
                break;
            case Notice.Ending or Notice.Restored or Notice.Cloned:
                if (selection.Find(node, notice, at) is var (kind, isRandom)) watch.Begin(kind, at, isRandom);
                break;
        }
    }

    private void Return(int node, SimTime at)
    {
        if (nodes[node] is { IsUp: true, AwaitsOperator: false, AwaitsSnapshot: false, Open: { BackAt: null } open }
            && !selection.IsHeldOffline(node, at)) open.BackAt = at;
    }

    private IEnumerable<(int Node, NodeFate Fate)> Returns(SimTime end)
    {
        ILookup<string, NodeDivergence> diverged = (divergence?.Log.Cases ?? [])
            .Where(found => found.Divergence is not null).ToLookup(found => found.Node, found => found.Divergence!);
        (int Node, NodeFate Fate)[] all =
        [
            .. from node in Enumerable.Range(0, nodes.Length)
               let divergences = diverged[spec.Nodes[node].Name]
               from episode in nodes[node].Episodes
               let fate = Judge(node, episode, divergences, end)
               where fate is not null
               select (node, fate),
        ];

        // Some random event is under way whenever a run ends. That says something only if it is overdue.
        SimDuration usual = all.Select(entry => entry.Fate.CatchUp).Append(LagWatch.Period).Max()!.Value;
        return all.Where(entry => !entry.Fate.IsRandom
            || entry.Fate.Ending is < FateEnding.Pending or > FateEnding.Behind || end - entry.Fate.BackAt > usual);
    }

    /// <summary>Null if the event came to nothing, or the node's departure says all.</summary>
    private NodeFate? Judge(int node, Episode episode, IEnumerable<NodeDivergence> divergences, SimTime end)
    {
        Watch watch = nodes[node];
        NodeFate fate = new(spec.Nodes[node].Name, spec.Nodes[node].Role, episode.Kind, FateEnding.CaughtUp)
        {
            BackAt = episode.BackAt,
            SwitchedAt = episode.Kind is FateKind.Joining ? course.FindFirst(TimelineEventKind.Member, node) : null,
            IsRandom = episode.IsRandom,
        };

        // Without an upgrade, only the node's own check tells of a divergence.
        if (divergence is null && watch.FoundDivergedAt is { } found) divergences = [new NodeDivergence(found, 0)];
        if (divergences.LastOrDefault(wrong => wrong.At < episode.Next && !(wrong.RepairedAt <= episode.From))
            is { } last)
        {
            FateEnding ending = last.RepairedAt is null ? FateEnding.Diverged : FateEnding.Repaired;
            return fate with { Ending = ending, EndedAt = last.At };
        }

        if (episode.CaughtUpAt is { } at) return fate with { EndedAt = at };
        if (course.FindFirst(TimelineEventKind.NoLongerMember, node) is { } left
            && (episode.From >= left || episode.BackAt is not null)) return null;
        if (!watch.IsUp || selection.IsHeldOffline(node, end)) return fate with { Ending = FateEnding.Offline };
        if (watch.AwaitsOperator || watch.AwaitsSnapshot) return fate with { Ending = FateEnding.Pending };
        if (episode.BackAt is null) return null;
        bool isBehind = episode.WasBehind || highest - watch.Height > TimelineRecorder.Close;
        return fate with { Ending = isBehind ? FateEnding.Behind : FateEnding.Idle };
    }

    private NodeFate? Departure(int node)
    {
        NodeSpec ownNode = spec.Nodes[node];
        SimTime? left = course.FindFirst(TimelineEventKind.NoLongerMember, node);
        if (ownNode.TwinOf is not null || (left is null && ownNode.LastEpoch is int.MaxValue)) return null;
        FateKind kind = left is { } at && !course.HasSwitchover(at) ? FateKind.Ejected : FateKind.Leaving;
        return new NodeFate(ownNode.Name, ownNode.Role, kind, left is null ? FateEnding.Pending : FateEnding.Left)
        { SwitchedAt = left };
    }

    /// <summary>The time from an event until the node has caught up.</summary>
    private sealed record Episode(SimTime From, bool IsRandom)
    {
        public FateKind Kind { get; set; }

        public SimTime? BackAt { get; set; }

        public SimTime? CaughtUpAt { get; set; }

        /// <summary>When the node's next episode begins.</summary>
        public SimTime Next { get; set; } = SimTime.Never;

        /// <summary>Whether it has processed a block since its return. Until then, its heights may be stale.</summary>
        public bool HasWorked { get; set; }

        public bool WasBehind { get; set; }
    }

    private sealed class Watch(bool executes)
    {
        public bool Executes => executes;

        public long Finalized { get; set; }

        public long Executed { get; set; }

        public long Height => executes ? Math.Min(Finalized, Executed) : Finalized;

        public bool IsUp { get; set; }

        public bool AwaitsOperator { get; set; }

        public bool AwaitsSnapshot { get; set; }

        public SimTime? FoundDivergedAt { get; set; }

        public List<Episode> Episodes { get; } = [];

        /// <summary>Null once it has caught up.</summary>
        public Episode? Open { get; private set; }

        /// <summary>An event that strikes before the node has caught up prolongs the earlier one.</summary>
        public void Begin(FateKind kind, SimTime at, bool isRandom)
        {
            if (Open is null)
            {
                Episodes.LastOrDefault()?.Next = at;
                Episodes.Add(Open = new Episode(at, isRandom));
            }

            // A late node may exit several times on its way, and the first return counts.
            if (kind is not FateKind.Late) (Open.BackAt, Open.HasWorked) = (null, false);
            if (kind > Open.Kind) Open.Kind = kind;
        }

        public void Progress(long highest, SimTime at, bool hasWorked)
        {
            if (Open is not { BackAt: { } back } open) return;
            bool isBehind = highest - Height > TimelineRecorder.Close;
            open.HasWorked |= hasWorked;
            open.WasBehind |= isBehind;
            if (isBehind || !open.HasWorked) return;

            // A node that missed nothing has only waited for the chain.
            (open.CaughtUpAt, Open) = (open.WasBehind ? at : back, null);
        }
    }
}
