using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>The tables of an upgrade study's sweep. Each level of its first factor is a column. Each row is a line: the
/// sets that differ only in that factor.</summary>
internal sealed class SweepTable(ScenarioResult result)
{
    private readonly ResultCells cells = new(result);

    private readonly string[] requestedMetrics = [.. ReportedMetrics.OfCurve(result)];

    private readonly StudyArm[][] lines =
        [.. StudyArm.GroupIntoSweepLines(result.Arms.Where(arm => result.Sets.Contains(arm.Set)))
        .GroupBy(line => line[0].Series).SelectMany(same => same)];

    private string[] Levels => field ??=
        [.. lines.SelectMany(line => line).Select(arm => arm.Factors[0].Text).Distinct()];

    /// <summary>Whether any cell of the tables is marked as a lower bound.</summary>
    public bool HasLowerBounds => ListMetrics(result).Any(metricName =>
        MetricCatalogue.Named(metricName).IsWindowMetric
            && AnyEstimate(result, metricName, estimate => estimate.Censoring is CensoringKind.AtLeast));

    /// <summary>The metrics that a sweep's tables and plots show: the primary one, exposure and risk beside a
    /// divergence, and halts if there are any.</summary>
    public static string[] ListMetrics(ScenarioResult result) =>
    [
        .. MainAndExposure(result).Union(
            AnyEstimate(result, WindowMetrics.Halted.Name, estimate => estimate.Value > 0) ? [WindowMetrics.Halted.Name]
                : []),
    ];

    /// <summary>The primary metric. If it counts diverged execution nodes, their exposure and risk follow, unless
    /// those have no values or are zero by construction.</summary>
    private static string[] MainAndExposure(ScenarioResult result)
    {
        string main = ExposureValues.ForDisplay(result, ReportedMetrics.MainMetric(result));
        MetricDefinition definition = MetricCatalogue.Named(main);
        if (definition != WindowMetrics.DivergedExecutionShare && !ExposureMetrics.All.Contains(definition))
            return [main];
        IEnumerable<string> parts = ExposureMetrics.All.Select(part => part.Name)
            .Where(part => AnyEstimate(result, part, estimate => estimate.High > 0));
        return [.. parts.Prepend(main).Distinct()];
    }

    private static bool AnyEstimate(ScenarioResult result, string metric, Func<IntervalEstimate, bool> matches) =>
        result.Conditions.Any(condition => result.Sets.Any(set =>
            result.Find(metric, set, condition)?.Estimate is { } estimate && matches(estimate)));

    /// <summary>The detailed tables: one for each metric and condition that has values.</summary>
    public IEnumerable<SummaryTable> BuildAll() =>
        from metricName in ListMetrics(result)
            .Union(SweepCurve.MetricsByPeriod(result, requestedMetrics).Select(ForDisplay))
        from condition in result.Conditions
        where result.Sets.Any(set => result.Find(metricName, set, condition)?.Estimate is not null)
        select BuildTable([metricName], [condition]).Ungrouped();

    /// <summary>The table for Results: the deciding metrics and what explains them, under all conditions. Null if the
    /// usual Results fit better: the main metric is weighted over the conditions, a latency needs its periods and
    /// causes beside it, or the metrics mix means and medians.</summary>
    public SummaryTable? BuildKeyTable()
    {
        if (requestedMetrics is []) return null;
        if (result.Conditions.Count > 1
            && MetricFormatter.IsWeightedOverConditions(result, ReportedMetrics.MainMetric(result)))
            return null;
        bool hasCurveOrCauses = result.Curve is not null || result.LatencyCauses is not [];
        if (hasCurveOrCauses && LatencySubject.IsAboutLatency(result)) return null;
        if (requestedMetrics.DistinctBy(metric => MetricCatalogue.Named(metric).IsWindowMetric).Count() > 1)
            return null;
        IEnumerable<string> exposureMetrics = ReportedMetrics.OfUpgrade(result)
            .Where(metric => ExposureMetrics.All.Contains(MetricCatalogue.Named(metric)));
        return BuildTable([.. requestedMetrics.Concat(exposureMetrics).Select(ForDisplay).Distinct()],
            result.Conditions);
    }

    private string ForDisplay(string metric) => ExposureValues.ForDisplay(result, metric);

    /// <summary>A row per line, under a heading for each metric and condition.</summary>
    private SummaryTable BuildTable(string[] metrics, IReadOnlyList<string> conditions)
    {
        var rows = (from condition in conditions
                    from metric in metrics
                    from line in lines
                    from row in Rows(line, metric, condition)
                    where row.Label == Label(metrics[0]) || IsWorthShowing(metric, row.Cells)
                    let heading = row.Label + (conditions.Count > 1 ? MetricFormatter.Under(condition, result) : "")
                    select (Heading: heading, Arm: line[0], row.Cells))
            .GroupBy(row => row.Heading).SelectMany(same => same).ToArray();
        RichText[][] printed = [.. rows.Select(row => PrintRow(row.Arm, row.Cells))];
        bool hasZero = rows.SelectMany(row => row.Cells).Any(cell => cell is { IsZeroByConstruction: true });
        SummaryTable table = new(Title(metrics[0], conditions), ["", .. Levels.Select(LevelHeading)], printed,
            hasZero ? [DivergenceRows.ZeroNote] : [])
        { Keys = [.. rows.Select(row => KeysOf(row.Cells))] };
        if (rows.All(row => row.Heading == rows[0].Heading)) return table;
        return table with { Groups = [.. rows.Select(row => MetricFormatter.Capitalized(row.Heading))] };
    }

    private string LevelHeading(string level)
    {
        StudyArm arm = result.Arms.First(studyArm => studyArm.Factors is [var first, ..] && first.Text == level);
        return SweepLabels.ForAllSets(result, result.LevelsOf(arm.Set).FirstOrDefault(arm.Factors[0])).Text;
    }

    private static RichText[] PrintRow(StudyArm first, KeyCell?[] row)
    {
        RichText name = ArmLabels.WithFlowGoMark(first.Series, first.IsInFlowGo);
        if (first.Panel is not "") name += PlainTable.GroupMark + first.Panel;
        return [name, .. row.Select(cell => cell?.Content ?? "-")];
    }

    /// <summary>The estimate behind each cell of a row. The first cell is the label, which has none.</summary>
    private static EstimateKey?[] KeysOf(KeyCell?[] row) => [null, .. row.Select(cell => cell?.Key)];

    /// <summary>Whether a row has a value. For harms such as halts, and for exposed starts, it must be above
    /// 0.</summary>
    private static bool IsWorthShowing(string metric, KeyCell?[] row)
    {
        bool keepsZeros = CountedRate.Of(metric)?.Code is null && metric != ExposureMetrics.ExposedStarts.Name;
        return row.Any(cell => cell is not null && (keepsZeros || cell.Value?.Value > 0));
    }

    private string Title(string metric, IReadOnlyList<string> conditions)
    {
        MetricDefinition definition = MetricCatalogue.Named(metric);
        string scope =
            conditions is [var only] ? MetricFormatter.Under(only, result, metric) : PeriodText.Over(result, metric);
        string name = result.LabelledMetric(metric).DisplayName + CompressionText.SimulatedSuffix(result, metric);
        if (definition == WindowMetrics.Halted) name += " in the window";
        string level = definition.IsWindowMetric ? "95" : "90";
        return $"{MetricFormatter.Capitalized(name)} by {result.Arms[0].Factors[0].Factor}{scope} ({level}% CI)";
    }

    /// <summary>A metric's row and, for a rate per case, a row with its calculated risk.</summary>
    private IEnumerable<(string Label, KeyCell?[] Cells)> Rows(StudyArm[] line, string metric, string condition)
    {
        yield return (Label(metric), Row(Estimate));
        if (RateMetrics.Find(metric) is { } rate)
            yield return ($"calculated risk {rate.Heading}", Row(set => cells.CalculatedRisk(rate, set, condition)));

        KeyCell? Estimate(string set) =>
            cells.Format(metric, set, condition) is { } cell ? cell with { Key = new(metric, set, condition) } : null;

        KeyCell?[] Row(Func<string, KeyCell?> cell) =>
        [
            .. Levels.Select(level => Array.Find(line, arm => arm.Factors[0].Text == level)?.Set switch
            {
                null => null,
                var set when result.OverridesCondition(set, condition) => new KeyCell(ContrastText.NotTested),
                var set => cell(set),
            }),
        ];
    }

    /// <summary>Names a metric in few words.</summary>
    private string Label(string metric) => MetricCatalogue.Named(metric) switch
    {
        var definition when definition == ExposureMetrics.DivergedPerUpgrade => "diverged execution nodes",
        var definition when definition == ExposureMetrics.ExposedStarts => "exposed starts",
        var definition when definition == WindowMetrics.DivergedExecutionShare => "diverged share of all nodes",
        var definition when metric != requestedMetrics.FirstOrDefault()
            && RateMetrics.Find(metric) is { DependsOnWindow: true } =>
            definition.DisplayName + PeriodText.Over(result, metric),
        var definition => definition.DisplayName + CompressionText.SimulatedSuffix(result, metric),
    };
}
