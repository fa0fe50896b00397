using FlowSim.Analysis.Measures;
using FlowSim.Faults;
using FlowSim.Specs;

namespace FlowSim.Analysis.Report;

/// <summary>Finds the outages whose times a scenario leaves open. A run's course has no causes of stops, so these are
/// the stops of the planned length that nothing else explains.</summary>
internal static class InjectedOutages
{
    /// <summary>The stops with which they begin, in order.</summary>
    public static TimelineEvent[] FindAll(RunSpec spec, RecordedTimeline timeline,
        NodeSet nodes, SimDuration lasting) =>
    [
        .. timeline.Events.Where(entry => nodes.Contains(entry.Node)).GroupBy(entry => entry.Node)
            .SelectMany(group => Unexplained(group, lasting))
            .Where(stop => !spec.NodeFaults.Any(fault =>
                fault.Effect.IsDown && fault.Nodes.Contains(stop.Node) && fault.During.Contains(stop.At)))
            .OrderBy(stop => stop.At),
    ];

    private static IEnumerable<TimelineEvent> Unexplained(IEnumerable<TimelineEvent> ofNode, SimDuration lasting)
    {
        TimelineEvent? stop = null;
        bool isExplained = false;
        foreach (TimelineEvent entry in ofNode)
        {
            isExplained |= EndsProcess(entry.Kind);
            if (entry.Kind is TimelineEventKind.Stopped && !isExplained) stop = entry;
            if (entry.Kind is TimelineEventKind.Restored && entry.At == stop?.At) stop = null;
            if (entry.Kind is not TimelineEventKind.Started) continue;
            if (stop is { } ended && entry.At + Rounding >= ended.At + lasting) yield return ended;
            (stop, isExplained) = (null, false);
        }

        if (stop is { } open) yield return open;
    }

    private static SimDuration Rounding => SimDuration.FromMilliseconds(1);

    private static bool EndsProcess(TimelineEventKind kind) => kind is TimelineEventKind.Ending
        or TimelineEventKind.StoppedAtBoundary
        or TimelineEventKind.OutsideVersionRange or TimelineEventKind.UnsupportedVersion
        or TimelineEventKind.ChunkCrashed
        or TimelineEventKind.Diverged or TimelineEventKind.ExecutionFork or TimelineEventKind.RefusedToStart
        or TimelineEventKind.NotInSnapshot or TimelineEventKind.BeaconKeyMissing or TimelineEventKind.NoLongerMember;
}
