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
    public static Check Added(Check check, CurrentResults? current, NewSeeds seeds, RunOptions options,
        TextWriter error, CancellationToken cancel)
    {
        var records = RecordStore.In(options.Out, line => error.Write(line + "\n"));
        PlannedRun[] failing = [.. seeds.Planned.Where(run => check.NewSeedFailures.Any(note => note.Run == run.Key))
            .Concat(Changed(run => run.NewFailures.Any())).Where(IsTroubled)];
        if (failing.Length == 0) failing = [.. Changed(run => run.HasOtherTrace).Where(IsTroubled)];
        if (failing.Length == 0) return check;
        PlannedRun worst = WorstRun.Among(failing, records.Find).Run;
        try
        {
            RunStory story =
                RunExplainer.Story(new OneRun(worst, options.Out), RunCompletion.CompleteAlone, error, cancel);
            string replay = CommandHint.OnRun("replay", options, worst.Key);
            return check with
            {
                Story = (worst.Key, columns => RunExplainer.Lines(story, worst.Name, replay, columns)),
            };
        }
        catch (OperationCanceledException)
        {
            return check;
        }

        IEnumerable<PlannedRun> Changed(Func<ComparedRun, bool> isSo) =>
            current is null ? [] : check.Runs.Where(isSo).Select(run => current.Planned(run.Key));

        bool IsTroubled(PlannedRun run) => records.Find(run) is { } record
            && RunCompletion.CompleteAlone(run, record).Measurement is var measured
            && (Symptoms.Detect(measured).Count > 0 || measured.Divergence?.DivergedNodes > 0);
    }
}
