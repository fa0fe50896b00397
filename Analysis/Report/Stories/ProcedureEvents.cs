using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Timeline;
using FlowSim.Specs;

namespace FlowSim.Analysis.Report;

/// <summary>The events of a run's story on users' own upgrade procedures: the stages that they reach, the pauses that
/// they plan, and their notes.</summary>
internal static class ProcedureEvents
{
    /// <summary>Later notes are the first to be left out of a short story.</summary>
    private const int MaxProminentNotes = 6;

    public static IEnumerable<StoryEvent> Describe(RunSpec spec, RecordedTimeline timeline)
    {
        int noteCount = 0;
        foreach (TimelineEvent entry in timeline.Events)
        {
            // The timeline stores the rollout's index in the entry's block.
            Notice? notice = entry.Kind switch
            {
                TimelineEventKind.ProcedureReached =>
                    new Notice.ProcedureReached((int)entry.Block, (ProcedureStage)entry.Value),
                TimelineEventKind.ProcedureNote =>
                    new Notice.ProcedureNote((int)entry.Block, timeline.Texts[(int)entry.Value]),
                TimelineEventKind.PausePlanned => RecordedTimeline.DecodePause(entry),
                _ => null,
            };
            if (notice is null) continue;
            if (notice is Notice.ProcedureNote) noteCount++;
            StoryEventKind kind = notice switch
            {
                Notice.ProcedureReached(_, ProcedureStage.Overran) => StoryEventKind.Trouble,
                Notice.ProcedureNote when noteCount > MaxProminentNotes => StoryEventKind.Detail,
                _ => StoryEventKind.Plan,
            };
            string series = notice is Notice.ProcedureNote ? "notes" : "steps";
            yield return new StoryEvent(entry.At, kind, Sentence(ProcedureText.Describe(notice, spec)))
            {
                Series = kind is StoryEventKind.Trouble
                    ? EventSeries.Unique : new EventSeries($"{series} of procedures"),
            };
        }
    }

    /// <summary>How many prominent notes precede a time. They divide a procedure's restarts into events.</summary>
    public static int CountNotesBefore(RecordedTimeline timeline, SimTime at) =>
        timeline.Events.Where(entry => entry.Kind is TimelineEventKind.ProcedureNote).Take(MaxProminentNotes)
            .Count(entry => entry.At < at);

    private static string Sentence(string clause) =>
        MetricFormatter.Capitalized(clause) + (clause[^1] is '.' or '!' or '?' ? "" : ".");
}
