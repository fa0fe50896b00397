using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.HaltRiskText;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Charts the estimated halt risk and downtime against the share of chunks that a release changes.</summary>
internal static class HaltRiskOverview
{
    /// <summary>Adds the risk curves beside an overview's first chart, and the downtime in a tab. If the Answer is
    /// about one arm's risk, the curves replace the overview's charts, which move to tabs.</summary>
    public static Overview WithHaltRisk(this Overview overview, ScenarioResult result)
    {
        Curves[] curves = BuildCharts(result);
        if (curves.Length == 0) return overview;
        if (FindOnlyArm(result) is null)
        {
            return overview with
            {
                Charts = [.. overview.Charts.Take(1), curves[0]],
                More = [.. curves.Skip(1), .. overview.Charts.Skip(1), .. overview.More],
            };
        }

        return new Overview([], curves) { More = [.. overview.Charts, .. overview.More] };
    }

    /// <summary>A chart of the halt risk, and another of the downtime if that is estimated; no charts without estimates
    /// from critical chunks.</summary>
    public static Curves[] BuildCharts(ScenarioResult result)
    {
        ScenarioResult labelled = new ArmLabels(result, marksNotInFlowGo: true).Labelled();
        return [.. HaltRiskSweep.List(labelled).GroupBy(point => point.Metric)
            .Select(points => BuildChart(labelled, [.. points]))];
    }

    private static Curves BuildChart(ScenarioResult result, HaltRiskSweep.Point[] points)
    {
        bool isRisk = points[0].Metric == WindowMetrics.HaltRisk;
        string quantity = isRisk ? "halt risk" : "downtime";
        MetricFormatter format = new(points[0].Metric.Name, []);
        Notation notation = isRisk ? Notation.Risk : Notation.Downtime;
        string[] sets = [.. points.Select(point => point.Arm.Set).Distinct()];
        return new Curves($"{MetricFormatter.Capitalized(quantity)} by share", $"Estimated {quantity} (95% CI)",
            HaltRiskSweep.Factor, [.. sets.Select(set => Series.OfSet(result, set, set))],
            [.. points.GroupBy(point => point.Arm.Condition).Select(FacetOf)])
        {
            Levels = [.. points.Select(point =>
                new FactorLevel(HaltRiskSweep.Factor, Notation.Risk.Text(point.Share).Text, point.Share)
                { IsPercent = true })],
        };

        Facet FacetOf(IGrouping<string, HaltRiskSweep.Point> condition)
        {
            IEnumerable<ChartRow> rows = condition.GroupBy(point => point.Share)
                .Select(level => new ChartRow(Notation.Risk.Text(level.Key).Text, "", [.. level.Select(MarkOf)]));
            string title = result.Conditions.Count > 1 ? MetricFormatter.Heading(condition.Key) : "";
            return new Facet(title, format.Axis, [.. rows]);
        }

        Mark MarkOf(HaltRiskSweep.Point point) => Mark.Of(Array.IndexOf(sets, point.Arm.Set), point.Mean, format.Scale,
            $"{point.Arm.Set}, if {Notation.Risk.Text(point.Share)} of chunks change: estimated {quantity} "
            + $"{FormattedValue.Of(point.Mean, notation)} "
            + $"({FormattedValue.Of(point.Mean, notation).Interval(UnitAt.Both)}).");
    }
}
