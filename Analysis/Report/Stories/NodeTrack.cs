using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Report;

/// <summary>What holds for a node at a moment. The report's script knows the same bits.</summary>
[Flags]
internal enum NodeFlags
{
    None = 0, Offline = 1, CatchingUp = 2, Diverged = 4, NotYetMember = 8, NoLongerMember = 16, Paused = 32,
}

/// <summary>A node's state from a time in milliseconds on.</summary>
/// <param name="Image">The index of its current or last image among those that ran.</param>
internal readonly record struct NodeMoment(long At, NodeFlags Flags, int Image);

/// <summary>A node's states during a run, from time 0 on.</summary>
internal sealed record NodeTrack(string Name, Role Role, IReadOnlyList<NodeMoment> States)
{
    private const NodeFlags NotMember = NodeFlags.NotYetMember | NodeFlags.NoLongerMember;

    /// <summary>The tracks of all nodes. Without a recorded timeline, only processes and divergences are
    /// known.</summary>
    public static NodeTrack[] List(Measurement run, RunSpec? spec, RecordedTimeline? timeline, string[] images)
    {
        IEnumerable<(string Name, Role Role)> nodes = timeline is null
            ? run.Starts.Select(start => (start.Node, start.Role)).Distinct()
            : spec!.Nodes.Select(node => (node.Name, node.Role));
        IEnumerable<Change> events = timeline is null ? ChangesFromProcessStarts(run, images)
            : ChangesFromTimeline(run, spec!, timeline, images);
        ILookup<string, Change> changes = events.Concat(ChangesFromDivergences(run)).ToLookup(change => change.Node);
        return [.. nodes.Select(node => new NodeTrack(node.Name, node.Role, ApplyChanges(changes[node.Name])))];
    }

    public NodeMoment At(SimTime at) => States.Last(moment => moment.At <= StepSeries.ToMilliseconds(at));

    /// <summary>The periods in which a flag holds.</summary>
    public IReadOnlyList<Outage> PeriodsWith(NodeFlags flag)
    {
        SimTime[] times = [.. States.Select(moment => StepSeries.FromMilliseconds(moment.At))];
        return Outage.Union(Enumerable.Range(0, times.Length).Where(i => States[i].Flags.HasFlag(flag))
            .Select(i => new Outage(times[i], i + 1 < times.Length ? times[i + 1] : null)));
    }

    private static List<NodeMoment> ApplyChanges(IEnumerable<Change> changes)
    {
        (NodeFlags flags, int image) = (NodeFlags.Offline, 0);
        List<NodeMoment> states = [new(0, flags, image)];
        foreach (Change change in changes.OrderBy(entry => entry.At))
        {
            (flags, image) = ((flags & ~change.Clears) | change.Sets, change.Image ?? image);
            // Only a running member is expected to keep up.
            NodeFlags hidden = NodeFlags.None;
            if ((flags & (NotMember | NodeFlags.Paused)) is not NodeFlags.None) hidden = NodeFlags.CatchingUp;
            if (flags.HasFlag(NodeFlags.Offline)) hidden = NodeFlags.CatchingUp | NodeFlags.Paused;
            NodeMoment next = new(StepSeries.ToMilliseconds(change.At), flags & ~hidden, image);

            // Keep one state per millisecond, and only if it differs from the one before.
            if (states[^1].At == next.At) states.RemoveAt(states.Count - 1);
            if (states is not [.., var last] || last with { At = next.At } != next) states.Add(next);
        }

        return states;
    }

    private static IEnumerable<Change> ChangesFromTimeline(Measurement run, RunSpec spec, RecordedTimeline timeline,
        string[] images)
    {
        IEnumerable<(string, Outage)> pauses = DrainPauses(spec, timeline).Concat(InjectedPauses(spec, timeline));
        return timeline.Events.Select(ChangeOf).OfType<Change>().Concat(ChangesForPeriods(NodeFlags.Paused, pauses));

        Change? ChangeOf(TimelineEvent entry)
        {
            Change change = new(spec.Nodes[entry.Node].Name, entry.At);
            return entry.Kind switch
            {
                TimelineEventKind.Started => change with { Clears = NodeFlags.Offline },
                TimelineEventKind.Stopped => change with { Sets = NodeFlags.Offline },
                TimelineEventKind.Runs =>
                    change with { Image = Array.IndexOf(images, spec.Upgrade!.Images[(int)entry.Value].Name) },
                TimelineEventKind.FellBehind => change with { Sets = NodeFlags.CatchingUp },
                TimelineEventKind.CaughtUp => change with { Clears = NodeFlags.CatchingUp },
                TimelineEventKind.NotYetMember => change with { Sets = NodeFlags.NotYetMember },
                TimelineEventKind.NoLongerMember => change with { Sets = NodeFlags.NoLongerMember },
                TimelineEventKind.Member => change with { Clears = NotMember },
                TimelineEventKind.Diverged when run.Upgrade is null => change with { Sets = NodeFlags.Diverged },
                _ => null,
            };
        }
    }

    private static IEnumerable<(string, Outage)> InjectedPauses(RunSpec spec, RecordedTimeline timeline) =>
        from fault in spec.NodeFaults
        where fault.Effect.IsFrozen && fault.During.From <= timeline.EndedAt
        let during = new Outage(fault.During.From, fault.During.Until <= timeline.EndedAt ? fault.During.Until : null)
        from node in fault.Nodes.Members.ToArray()
        select (spec.Nodes[node].Name, during);

    /// <summary>The times for which execution nodes wait at a manual stop, or with execution paused.</summary>
    private static IEnumerable<(string, Outage)> DrainPauses(RunSpec spec, RecordedTimeline timeline) =>
        from stop in timeline.Events
        where stop.Kind is TimelineEventKind.Draining && (DrainStep)stop.Value is DrainStep.Stopped or DrainStep.Paused
        select (spec.Nodes[stop.Node].Name, new Outage(stop.At, timeline.Events
            .Where(entry => entry.Kind is TimelineEventKind.Stopped && entry.Node == stop.Node && entry.At > stop.At)
            .Min(entry => (SimTime?)entry.At)));

    private static IEnumerable<Change> ChangesFromProcessStarts(Measurement run, string[] images)
    {
        foreach (ProcessStart start in run.Starts)
        {
            yield return new Change(start.Node, Time(start.StartedAtSeconds), Clears: NodeFlags.Offline,
                Image: Array.IndexOf(images, start.Image));
            if (!double.IsNaN(start.EndedAtSeconds))
                yield return new Change(start.Node, Time(start.EndedAtSeconds), NodeFlags.Offline);
        }

        static SimTime Time(double seconds) => new((long)Math.Round(seconds * 1e9));
    }

    private static IEnumerable<Change> ChangesFromDivergences(Measurement run) => ChangesForPeriods(NodeFlags.Diverged,
        from nodeCase in run.Divergence?.Cases ?? []
        where nodeCase.Divergence is not null
        select (nodeCase.Node, new Outage(nodeCase.Divergence!.At, nodeCase.Divergence.RepairedAt)));

    private static IEnumerable<Change> ChangesForPeriods(NodeFlags flag,
        IEnumerable<(string Node, Outage During)> periods)
    {
        foreach (var node in periods.GroupBy(period => period.Node, period => period.During))
        {
            foreach (Outage period in Outage.Union(node))
            {
                yield return new Change(node.Key, period.From, flag);
                if (period.Until is { } until) yield return new Change(node.Key, until, Clears: flag);
            }
        }
    }

    private sealed record Change(
        string Node, SimTime At, NodeFlags Sets = NodeFlags.None, NodeFlags Clears = NodeFlags.None, int? Image = null);
}
