using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.MetricFormatter;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The rows of a result's estimates: those that its file asks for, those that explain them or differ, and the
/// rest for the details.</summary>
/// <param name="result">The result, with the labels of its arms.</param>
internal sealed class MetricRows(ScenarioResult result, ColumnSource[] columns)
{
    /// <summary>Without a test, closer values may differ by chance.</summary>
    private const double MinChange = 0.1;

    private readonly MetricChoice choice = new(result);

    public IEnumerable<Row> List()
    {
        string[] asked = ListAsked();
        IEnumerable<string> related = result.AsksVerdict ? choice.ListRelated() : [];
        if (result.Subject is AnswerSubject.Price) related = related.Union(ReportedMetrics.ForQuestion(result));
        if (result.Divergence is not null)
            related = related.Union([RateMetrics.Rejoin.Metric.Name, RateMetrics.Upgrade.Metric.Name]);

        // A bound's row has its metric's value already.
        string[] candidates = [.. related.Union(result.Drawbacks.Select(drawback => drawback.Contrast.Metric))
            .Except(result.Bounds.Select(bound => bound.Metric))];
        MetricCells cells = new(result, choice);
        foreach (string metric in asked.Concat(candidates).Concat(choice.ListRelated()).Concat(choice.ListOthers())
            .DistinctBy(metric => ExposureValues.ForDisplay(result, metric)))
        {
            Row row = cells.Fill(metric, columns);
            bool isAsked = asked.Contains(metric);
            bool isNamed = isAsked && result.RankingMetrics.Contains(metric);
            if (!isNamed && row.Cells.All(cell => cell == Cell.Empty)) continue;
            RowKind kind = candidates.Contains(metric) && Differs(row) ? RowKind.Differing : RowKind.Detail;
            row = row with { Label = LabelOf(metric), Kind = isAsked ? RowKind.Asked : kind, Range = RangeOf(metric) };
            if (isAsked && !isNamed) row = row with { SidePeriod = FindSidePeriod(metric) };
            foreach (Row next in ListWithSideRows(row)) yield return next;
        }
    }

    /// <summary>Without a verdict, a study of an upgrade's risk still asks how often nodes diverge.</summary>
    private string[] ListAsked()
    {
        if (result.Subject is AnswerSubject.Rules && !result.JudgesMetrics) return [];

        // A file that names only bounds asks for their rows.
        if (result.Bounds.Count > 0 && (result.HasDefaultMetric || !result.NamesMetric)) return [];
        if (result.AsksVerdict) return choice.ListAsked();
        bool isAboutRisk = result is { Subject: AnswerSubject.Risk, IsArmStudy: true, Seeds: > 1 };
        return isAboutRisk ? [CountedRate.DivergedRuns.Metric] : [];
    }

    /// <summary>A release's impact is its latency after the rollout, or during it if all runs end first.</summary>
    private Period? FindSidePeriod(string metric)
    {
        if (result.Subject is not AnswerSubject.Impact || PeriodMetrics.Find(metric)?.Period is not { } period)
            return null;
        bool endsFirst = SamplePeriods.FindAll(result).All(sample => sample.LacksPeriodAfterRecovery);
        return period == (endsFirst ? Period.During : Period.After) ? null : period;
    }

    private string LabelOf(string metric)
    {
        string name = PeriodMetrics.WithoutPeriod(metric);
        string period = result.Conditions.Select(condition => BlockTitle.PeriodSuffix(result, metric, condition))
            .FirstOrDefault(suffix => suffix is not "", "");
        return Capitalized(BlockTitle.Name(result, name) + period + BlockTitle.UnitSuffix(result, name))
            + (IsWeightedOverConditions(result, metric) ? " over all conditions" : "");
    }

    private ValueRange? RangeOf(string metric) => result.Bounds
        .Where(bound => bound.Than is null && PeriodMetrics.NameIn(bound.Metric, bound.Period) == metric)
        .Select(bound => new ValueRange(bound.Min, bound.Max)).FirstOrDefault();

    /// <summary>Whether a test, or else the values and their intervals, tell the columns apart. A lone column differs
    /// from 0, and so does any count of divergences.</summary>
    private bool Differs(Row row)
    {
        if (row.Cells.Any(cell => cell.Verdict <= CellVerdict.LikelyWorse)) return true;
        if (row.Code == ScheduleDrift.Drift.Name) return row.Cells.Any(cell => cell.Text is not KeyMetricText.OnTime);
        FormattedValue[] values = [.. row.Cells.Select(cell => cell.Value).OfType<FormattedValue>()];
        if (values is []) return false;
        (FormattedValue low, FormattedValue high) = (values.MinBy(v => v.Value)!, values.MaxBy(v => v.Value)!);
        if (columns.Length == 1 || CountedRate.Of(row.Code) is not null) return high.Value != 0;
        return (high.Low ?? high.Value) > (low.High ?? low.Value)
            && high.Value - low.Value > MinChange * Math.Abs(low.Value);
    }

    /// <summary>A row, and what its values would hide or lack: their caveats, a calculated risk, a mean that rare
    /// runs skew, and the runs with any failure.</summary>
    private IEnumerable<Row> ListWithSideRows(Row row)
    {
        string metric = row.Code;
        ResultCells values = new(result);
        bool isOfRuns = !MetricCatalogue.Named(metric).IsWindowMetric;
        RowKind besideAsked = row.Kind is RowKind.Asked ? RowKind.Differing : RowKind.Detail;
        bool hasAny = row.Cells.Any(cell => cell.Value?.Value > 0);
        yield return row with
        {
            RemarkLabel = "caveat",
            Cells = [.. row.Cells.Zip(columns,
                (cell, column) => isOfRuns && cell.Value is not null ? cell with { Remark = CaveatOf(column) } : cell)],
        };

        Row?[] sides =
        [
            Side("calculated", "calculated risk", RowKind.Differing, column => RateMetrics.Find(metric) is { } rate
                && values.CalculatedRisk(rate, column.Set, column.Condition)?.Value is { } risk ? Cell.Of(risk) : null),
            Side("mean", "mean, which rare runs skew", besideAsked, column =>
                Find(column) is { SkewedMean: { } mean } own && !column.Column.HasHalt
                    ? Cell.Of(new(mean, new MetricFormatter(metric, [mean]).Notation, own.MeanCensoring)) : null),
            Side("runs-with-any", "runs with any", hasAny ? besideAsked : RowKind.Detail, column =>
                isOfRuns && Find(column)?.RunsWithAny is { } runs && (hasAny || row.Kind is RowKind.Asked)
                    ? HarmRows.ShareOfRuns(runs.Events, runs.Total, isLowerBound: runs.Censored > 0) : null),
        ];
        foreach (Row side in sides.OfType<Row>()) yield return side;

        MetricEstimate? Find(ColumnSource column) =>
            values.Find(choice.Under(metric, column.Condition), column.Set, column.Condition);

        string CaveatOf(ColumnSource column)
        {
            string own = choice.Under(metric, column.Condition);
            var periods = SamplePeriods.Of(result, column.Set, column.Condition);
            if (periods?.FindShortTail(own) is not null) return "runs too short";
            if (periods is { UnsteadyRuns: > 0 } && PeriodMetrics.Find(own)?.Period is Period.After)
                return Invariant($"{periods.UnsteadyRuns} never settle");
            if (Find(column) is { RunsWithAny.Events: > 0, FollowUpSeconds: [var shortest, var longest] })
                return $"followed for {Notation.Seconds.Range(shortest, longest)}";
            return Find(column)?.Estimate?.Runs is { } runs && runs < result.Seeds
                ? $"from {Strings.Count(runs, "run")}" : "";
        }

        Row? Side(string code, string label, RowKind kind, Func<ColumnSource, Cell?> cellOf)
        {
            Cell[] cells = Array.ConvertAll(columns, column => cellOf(column) ?? Cell.Empty);
            return cells.All(cell => cell == Cell.Empty) ? null
                : new Row($"{metric}:{code}", $"{row.Label}: {label}", kind, cells);
        }
    }
}
