using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Detects and words the problems of an upgrade procedure that a user wrote: it took longer than allowed, or
/// left nodes on the old image.</summary>
internal static class ProcedureFindings
{
    public static IEnumerable<Occurrence> Overruns(ScenarioResult result) =>
        from sample in result.Samples
        let late = sample.Runs.Where(Overran).Select(run => run[ProcedureObserver.Overrun.Name]!.Value).ToArray()
        where late.Length > 0
        select new Occurrence(sample.Scope, new FindingEvidence(late.Length, sample.Runs.Count) { Value = late.Max() })
        {
            Detail = Invariant($"by up to {Math.Ceiling(late.Max()):N0} s"),
            IsIn = Overran,
        };

    public static RichText OverrunText(FindingText text) => text.InRuns("The procedure outlasted its time",
        "rates can miss what happened later, so write a longer 'within'");

    /// <summary>The most nodes that a procedure left on the old image in a run; null if other actions were skipped too.
    /// </summary>
    public static int? MostLeft(IReadOnlyList<Measurement> runs) =>
        runs.All(OnlyLeftNodes) ? (int?)runs.Max(run => run[ProcedureObserver.Left.Name]) : null;

    private static bool OnlyLeftNodes(Measurement run)
    {
        double? leftNodes = run[ProcedureObserver.Left.Name];
        return leftNodes > 0 && run[SkippedActions.Count.Name] == leftNodes;
    }

    private static bool Overran(Measurement run) => run[ProcedureObserver.Overrun.Name] > 0;
}
