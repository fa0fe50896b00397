using FlowSim.Analysis.Measures;
using FlowSim.Faults;
using FlowSim.Specs;

namespace FlowSim.Analysis.Report;

/// <summary>Finds the injected outages that have no fixed time in the scenario, such as random ones. A run's timeline
/// does not say why a node stopped, so these are the stops that last at least the planned length, and that no exit,
/// restore or fault explains.</summary>
internal static class InjectedOutages
{
    /// <summary>The stop events with which these outages begin, in order of time.</summary>
    public static TimelineEvent[] FindAll(RunSpec spec, RecordedTimeline timeline,
        NodeSet nodes, SimDuration plannedLength) =>
    [
        .. timeline.Events.Where(entry => nodes.Contains(entry.Node)).GroupBy(entry => entry.Node)
            .SelectMany(group => FindUnexplainedStops(group, plannedLength))
            .Where(stop => !spec.NodeFaults.Any(fault =>
                fault.Effect.IsDown && fault.Nodes.Contains(stop.Node) && fault.During.Contains(stop.At)))
            .OrderBy(stop => stop.At),
    ];

    private static IEnumerable<TimelineEvent> FindUnexplainedStops(IEnumerable<TimelineEvent> eventsOfNode,
        SimDuration plannedLength)
    {
        TimelineEvent? stop = null;
        bool isExplained = false;
        foreach (TimelineEvent entry in eventsOfNode)
        {
            isExplained |= EndsProcess(entry.Kind);
            if (entry.Kind is TimelineEventKind.Stopped && !isExplained) stop = entry;
            if (entry.Kind is TimelineEventKind.Restored && entry.At == stop?.At) stop = null;
            if (entry.Kind is not TimelineEventKind.Started) continue;
            if (stop is { } ended && entry.At + RoundingTolerance >= ended.At + plannedLength) yield return ended;
            (stop, isExplained) = (null, false);
        }

        if (stop is { } stopWithoutRestart) yield return stopWithoutRestart;
    }

    private static SimDuration RoundingTolerance => SimDuration.FromMilliseconds(1);

    private static bool EndsProcess(TimelineEventKind kind) => kind is TimelineEventKind.Ending
        or TimelineEventKind.StoppedAtBoundary
        or TimelineEventKind.OutsideVersionRange or TimelineEventKind.UnsupportedVersion
        or TimelineEventKind.ChunkCrashed
        or TimelineEventKind.Diverged or TimelineEventKind.ExecutionFork or TimelineEventKind.RefusedToStart
        or TimelineEventKind.NotInSnapshot or TimelineEventKind.BeaconKeyMissing or TimelineEventKind.NoLongerMember;
}
