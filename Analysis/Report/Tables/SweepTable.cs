using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The tables of an upgrade study's sweep, with a column for each level of its first factor.</summary>
/// <param name="asked">The metrics that the Answer tells.</param>
internal sealed class SweepTable(ScenarioResult result, StudyArm[][] lines, string[] asked)
{
    private readonly ResultCells cells = new(result);

    private readonly string[] levels =
        [.. lines.SelectMany(line => line).Select(arm => arm.Factors[0].Text).Distinct()];

    /// <summary>A table per metric and condition.</summary>
    public IEnumerable<SummaryTable> All() =>
        from shown in SweepText.Metrics(result)
        from condition in result.Conditions
        where result.Sets.Any(set => result.Find(shown, set, condition)?.Estimate is not null)
        select Table([shown], [condition]);

    /// <summary>The deciding metrics and what explains them, under all conditions; null if the main one is weighted by
    /// their chances, or a latency needs its periods and causes beside it.</summary>
    public SummaryTable? Key()
    {
        if (result.Conditions.Count > 1 && Digits.IsWeighted(result, ArmText.MainMetric(result))) return null;
        if (result is not { Curve: null, Causes: [] } && LatencySubject.IsOf(result)) return null;
        if (asked.DistinctBy(metric => MetricCatalogue.Named(metric).IsOfWindow).Count() > 1) return null;
        IEnumerable<string> causes = UpgradeColumns.Metrics(result)
            .Where(metric => ExposureMetrics.All.Contains(MetricCatalogue.Named(metric)));
        return Table([.. asked.Concat(causes).Select(metric => ExposureFigures.Shown(result, metric))
            .Distinct()], result.Conditions);
    }

    /// <summary>A row per series, condition and metric.</summary>
    private SummaryTable Table(string[] metrics, IReadOnlyList<string> conditions)
    {
        var rows = (from line in lines.GroupBy(one => one[0].Series).SelectMany(same => same)
                    from condition in conditions
                    from metric in metrics
                    from row in Rows(line, metric, condition)
                    where row.Label == Label(metrics[0]) || row.Cells.Any(one => one?.Figure?.Value > 0)
                        || (ReadoutLeads.IsOfDivergence(metric) && metric != ExposureMetrics.Starts.Name
                            && row.Cells.Any(one => one is not null))
                    select (First: line[0], Condition: condition, row.Label, row.Cells)).ToArray();
        bool hasLabels = rows.Any(row => row.Label != rows[0].Label);
        Prose[][] printed = [.. rows.Select(row => (Prose[])
        [
            row.First.Series + (row.First.IsInFlowGo ? "" : ArmLabels.NotInFlowGo)
                + (row.First.Panel is "" ? "" : PlainTable.GroupMark + row.First.Panel),
            .. Labels(Digits.Heading(row.Condition), row.Label), .. row.Cells.Select(cell => cell?.Content ?? "-"),
        ])];
        bool hasZero = printed.SelectMany(row => row).Any(cell => cell.Text.EndsWith('†'));
        return new SummaryTable(Title(metrics[0], conditions), ["", .. Labels("", ""), .. levels], printed,
            hasZero ? [DivergenceRows.ZeroNote] : [])
        { LabelColumns = 1 + Labels("", "").Length };

        string[] Labels(string condition, string metric) =>
            [.. conditions.Count > 1 ? [condition] : (string[])[], .. hasLabels ? [metric] : (string[])[]];
    }

    private string Title(string metric, IReadOnlyList<string> conditions)
    {
        MetricDefinition known = MetricCatalogue.Named(metric);
        string scope = conditions is [var only] ? Digits.Under(only, result, metric) : PeriodText.Over(result, metric);
        return Digits.Capitalized(known.Called) + CompressionText.ClockOf(result, metric)
            + (known == WindowMetrics.Halted ? " in the window" : "")
            + $" by {result.Arms[0].Factors[0].Factor}{scope} ({(known.IsOfWindow ? "95" : "90")}% CI)";
    }

    /// <summary>A metric's row, and that of its calculated risk.</summary>
    private IEnumerable<(string Label, KeyCell?[] Cells)> Rows(StudyArm[] line, string metric, string condition)
    {
        yield return (Label(metric), Row(set => cells.Of(metric, set, condition)));
        if (RateMetrics.Find(metric) is { } rate)
            yield return ($"calculated risk {rate.Heading}", Row(set => cells.CalculatedRisk(rate, set, condition)));

        KeyCell?[] Row(Func<string, KeyCell?> cell) =>
        [
            .. levels.Select(level => Array.Find(line, arm => arm.Factors[0].Text == level)?.Set switch
            {
                null => null,
                var set when result.IsCancelled(set, condition) => new KeyCell(OverrideText.NotTested),
                var set => cell(set),
            }),
        ];
    }

    /// <summary>Names a metric in few words.</summary>
    private string Label(string metric) => MetricCatalogue.Named(metric) switch
    {
        var known when known == ExposureMetrics.Diverged => "diverged nodes",
        var known when known == ExposureMetrics.Starts => "exposed starts",
        var known when known == WindowMetrics.Diverged => "of all nodes",
        var known when metric != asked[0] && RateMetrics.Find(metric) is { DependsOnWindow: true } =>
            known.Called + PeriodText.Over(result, metric),
        var known => known.Called + CompressionText.ClockOf(result, metric),
    };
}
