using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Page;

/// <summary>Chooses the main picture of a sweep: what its Answer opens with, against the factor.</summary>
internal static class SweepPicture
{
    /// <summary>Null unless some factor is a number, and something that was measured can be drawn.</summary>
    /// <param name="curves">Those of the deciding metrics, and of the others that the report has.</param>
    public static Panel? Choose(ScenarioResult result, JudgedStudy? judged, Curves[] curves)
    {
        if (curves is [] || !result.Levels.Any(one => one.Level.IsNumber)) return null;
        if (new LimitRange(result) is { Applies: true, Binding: var limit })
        {
            // A limit on a difference is no range of the values themselves.
            if (limit.Than is not null && LimitChart.Of(result, judged, result.Sets) is { } differences)
                return differences;
            curves = [.. SweepCurves.Of(result, judged, [limit.Metric]), .. curves];
        }

        return Array.Find(curves, chart => !chart.IsZeroByConstruction);
    }
}
