namespace FlowSim.Analysis.Measures;

/// <summary>How many of a run's nodes missed a live change (a setting changed without a restart), refused one, or lost
/// one in a restart.</summary>
internal sealed record ChangeGaps(int Missed, int Refused, int Undone)
{
    /// <summary>The counts as run records store them.</summary>
    public long[] Numbers => [Missed, Refused, Undone];

    /// <summary>Reads stored counts; null if there are none.</summary>
    public static ChangeGaps? Of(IReadOnlyList<long>? numbers) =>
        numbers is [var missed, var refused, var undone, ..] ? new((int)missed, (int)refused, (int)undone) : null;

    /// <summary>Counts the nodes; null if all got and kept every change.</summary>
    public static ChangeGaps? CountIn(RecordedTimeline timeline)
    {
        ChangeGaps gaps =
            new(CountNodes(ConfigOutcome.Missed), CountNodes(ConfigOutcome.Refused), CountNodes(ConfigOutcome.Undone));
        return gaps is (0, 0, 0) ? null : gaps;

        int CountNodes(ConfigOutcome outcome) => timeline.Events
            .Where(entry => entry.Kind is TimelineEventKind.ConfigSet
                && RecordedTimeline.DecodeConfigChange(entry).Outcome == outcome)
            .DistinctBy(entry => entry.Node).Count();
    }
}
