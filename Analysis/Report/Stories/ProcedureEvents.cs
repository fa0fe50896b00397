using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Timeline;
using FlowSim.Specs;

namespace FlowSim.Analysis.Report;

/// <summary>The events of a run's story on the course of users' procedures, and on their own notes.</summary>
internal static class ProcedureEvents
{
    /// <summary>Later notes are the first to be left out of a short story.</summary>
    private const int MostProminent = 6;

    public static IEnumerable<StoryEvent> Describe(RunSpec spec, RecordedTimeline timeline)
    {
        int notes = 0;
        foreach (TimelineEvent entry in timeline.Events)
        {
            (StoryEventKind Kind, Notice Notice)? told = entry.Kind switch
            {
                TimelineEventKind.ProcedureReached => (
                    (ProcedureStage)entry.Value is ProcedureStage.Overran
                        ? StoryEventKind.Trouble : StoryEventKind.Plan,
                    new Notice.ProcedureReached((int)entry.Block, (ProcedureStage)entry.Value)),
                TimelineEventKind.ProcedureNote =>
                    (++notes > MostProminent ? StoryEventKind.Detail : StoryEventKind.Plan,
                        new Notice.ProcedureNote((int)entry.Block, timeline.Texts[(int)entry.Value])),
                TimelineEventKind.PausePlanned => (StoryEventKind.Plan, RecordedTimeline.PauseOf(entry)),
                _ => null,
            };
            if (told is not var (kind, notice)) continue;
            string series = entry.Kind is TimelineEventKind.ProcedureNote ? "notes" : "steps";
            yield return new StoryEvent(entry.At, kind, Sentence(ProcedureText.Describe(notice, spec)))
            {
                Series = kind is StoryEventKind.Trouble
                    ? EventSeries.Unique : new EventSeries($"{series} of procedures"),
            };
        }
    }

    /// <summary>How many prominent notes precede a time. They divide a procedure's restarts into events.</summary>
    public static int PartAt(RecordedTimeline timeline, SimTime at) =>
        timeline.Events.Where(entry => entry.Kind is TimelineEventKind.ProcedureNote).Take(MostProminent)
            .Count(entry => entry.At < at);

    private static string Sentence(string clause) =>
        MetricFormatter.Capitalized(clause) + (clause[^1] is '.' or '!' or '?' ? "" : ".");
}
