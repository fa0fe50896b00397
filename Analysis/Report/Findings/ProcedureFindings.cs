using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Detects and words the problems of an upgrade procedure that a user wrote: it took longer than allowed, or
/// left nodes on the old image.</summary>
internal static class ProcedureFindings
{
    public static IEnumerable<Occurrence> DetectOverruns(ScenarioResult result) =>
        from sample in result.Samples
        let overrunSeconds =
            sample.Runs.Where(Overran).Select(run => run[ProcedureObserver.Overrun.Name]!.Value).ToArray()
        where overrunSeconds.Length > 0
        select new Occurrence(sample.Scope,
            new FindingEvidence(overrunSeconds.Length, sample.Runs.Count) { Value = overrunSeconds.Max() })
        {
            Detail = Invariant($"by up to {Math.Ceiling(overrunSeconds.Max()):N0} s"),
            AffectsRun = Overran,
        };

    public static RichText SayOverruns(FindingText text) => text.SentenceWithRuns("The procedure outlasted its time",
        "rates can miss what happened later, so write a longer 'within'");

    /// <summary>The most nodes that a procedure left on the old image in a run; null if other actions were skipped too.
    /// </summary>
    public static int? MostNodesLeftOnOldImage(IReadOnlyList<Measurement> runs) =>
        runs.All(SkippedOnlyUpgrades) ? (int?)runs.Max(run => run[ProcedureObserver.NodesLeftBehind.Name]) : null;

    private static bool SkippedOnlyUpgrades(Measurement run)
    {
        double? leftNodes = run[ProcedureObserver.NodesLeftBehind.Name];
        return leftNodes > 0 && run[SkippedActions.Count.Name] == leftNodes;
    }

    private static bool Overran(Measurement run) => run[ProcedureObserver.Overrun.Name] > 0;
}
