using System.Threading;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Replaying;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Regression;

/// <summary>Tells the story of the worst run that fails a check: its key events in words, as <c>explain</c>
/// does.</summary>
internal static class CheckStory
{
    /// <summary>Returns the check with the story; unchanged if no failing run has a symptom or divergence, or if time
    /// runs out.</summary>
    /// <param name="current">The runs with the file's seeds; null if they are being accepted.</param>
    public static Check AddTo(Check check, CurrentResults? current, NewSeeds newSeeds, RunOptions options,
        TextWriter error, CancellationToken cancel)
    {
        var records = RecordStore.In(options.Out, line => error.Write(line + "\n"));
        PlannedRun[] failing = [.. newSeeds.Planned.Where(run => check.NewSeedFailures.Any(note => note.Run == run.Key))
            .Concat(FileSeedRunsWhere(run => run.NewFailures.Any())).Where(HasSymptomOrDivergence)];
        if (failing.Length == 0)
            failing = [.. FileSeedRunsWhere(run => run.HasOtherTrace).Where(HasSymptomOrDivergence)];
        if (failing.Length == 0) return check;
        PlannedRun worst = WorstRun.Among(failing, records.Find).Run;
        try
        {
            RunStory story =
                RunExplainer.Story(new OneRun(worst, options.Out), RunCompletion.CompleteAlone, error, cancel);
            string replay = CommandHint.CommandForRun("replay", options, worst.Key);
            return check with
            {
                Story = (worst.Key, columns => RunExplainer.FormatStory(story, worst.Name, replay, columns)),
            };
        }
        catch (OperationCanceledException)
        {
            return check;
        }

        IEnumerable<PlannedRun> FileSeedRunsWhere(Func<ComparedRun, bool> predicate) =>
            current is null ? [] : check.Runs.Where(predicate).Select(run => current.FindPlanned(run.Key));

        bool HasSymptomOrDivergence(PlannedRun run) => records.Find(run) is { } record
            && RunCompletion.CompleteAlone(run, record).Measurement is var measured
            && (Symptoms.Detect(measured).Count > 0 || measured.Divergence?.DivergedNodes > 0);
    }
}
