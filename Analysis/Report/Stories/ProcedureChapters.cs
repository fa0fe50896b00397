using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Timeline;
using FlowSim.Specs;

namespace FlowSim.Analysis.Report;

/// <summary>The chapters of a run's story on the course of users' procedures, and on their own notes.</summary>
internal static class ProcedureChapters
{
    /// <summary>Later notes are the first to be left out of a short story.</summary>
    private const int MostProminent = 6;

    public static IEnumerable<Chapter> Of(RunSpec spec, RecordedTimeline timeline)
    {
        int notes = 0;
        foreach (TimelineEvent entry in timeline.Events)
        {
            (ChapterKind Kind, Notice Notice)? told = entry.Kind switch
            {
                LandmarkKind.ProcedureReached => (
                    (ProcedureStage)entry.Value is ProcedureStage.Overran ? ChapterKind.Trouble : ChapterKind.Plan,
                    new Notice.ProcedureReached((int)entry.Block, (ProcedureStage)entry.Value)),
                LandmarkKind.ProcedureNote => (++notes > MostProminent ? ChapterKind.Detail : ChapterKind.Plan,
                    new Notice.ProcedureNote((int)entry.Block, timeline.Texts[(int)entry.Value])),
                LandmarkKind.PausePlanned => (ChapterKind.Plan, RecordedTimeline.PauseOf(entry)),
                _ => null,
            };
            if (told is not var (kind, notice)) continue;
            string series = entry.Kind is LandmarkKind.ProcedureNote ? "notes" : "steps";
            yield return new Chapter(entry.At, kind, Sentence(ProcedureText.Of(notice, spec)))
            {
                Series = kind is ChapterKind.Trouble ? EventSeries.Unique : new EventSeries($"{series} of procedures"),
            };
        }
    }

    /// <summary>How many prominent notes precede a time. They divide a procedure's restarts into chapters.</summary>
    public static int PartAt(RecordedTimeline timeline, SimTime at) =>
        timeline.Events.Where(one => one.Kind is LandmarkKind.ProcedureNote).Take(MostProminent)
            .Count(one => one.At < at);

    private static string Sentence(string clause) =>
        MetricFormatter.Capitalized(clause) + (clause[^1] is '.' or '!' or '?' ? "" : ".");
}
