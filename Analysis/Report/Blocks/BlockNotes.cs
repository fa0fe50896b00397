using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The notes under one metric's table, for facts that have no column, such as a mean that rare runs
/// skew.</summary>
/// <param name="suffixOf">The words that follow a row's fact, such as <c> with hcu</c>.</param>
internal sealed class BlockNotes(ScenarioResult result, BlockRow[] rows, Func<BlockRow, string> suffixOf)
{
    private readonly ResultCells cells = new(result);

    public string[] ListNotes(bool isDetailed)
    {
        List<string?> notes =
        [
            FormatNote("By kind of start", ValuesByKindOfStart),
            FormatNote("Calculated risk", CalculatedRisk),
            FormatNote("Rare runs skew the mean", SkewedMean),
            FormatNote("Runs with any", RunsWithAny),
            FormatNote("Runs that measured this", MeasuringRuns),
            FormatNote("Runs that never settle, and count their later half", UnsteadyRuns),
            ShortTailText.Note(result, rows, suffixOf),
        ];
        if (isDetailed)
            notes.AddRange([FormatNote("Divergence", FollowUp), FormatNote("Seeds for a verdict", SeedsNeeded)]);
        return [.. notes.OfType<string>()];
    }

    /// <summary>One note: a fact of each row that has a value, or one fact if all rows share it. Null if no row has the
    /// fact. The methods below each give one kind of fact.</summary>
    private string? FormatNote(string label, Func<EstimateKey, string?> factOf)
    {
        var facts = rows.Where(row => row.Bar is not null).Select(row => (Row: row, Text: factOf(row.Key!)))
            .Where(fact => fact.Text is not null).ToArray();
        if (facts is []) return null;
        bool isCommon = facts.Length == rows.Length && facts.All(fact => fact.Text == facts[0].Text);
        if (isCommon) return $"{label}: {facts[0].Text}";
        return $"{label}: {string.Join("; ", facts.Select(fact => fact.Text + suffixOf(fact.Row)))}";
    }

    private MetricEstimate? Find(EstimateKey key) => result.Find(key.Metric, key.Set, key.Condition);

    private string? CalculatedRisk(EstimateKey key) =>
        RateMetrics.Find(key.Metric) is { } rate ? cells.CalculatedRisk(rate, key.Set, key.Condition)?.Text : null;

    /// <summary>A lone arm's value for each kind of exposed start. With several arms, the details have a table of
    /// these.</summary>
    private string? ValuesByKindOfStart(EstimateKey key)
    {
        if (result.Divergence?.Arms is not [var onlyArm] || !ReportedMetrics.CountsExposure(result)) return null;
        string[] kinds = [.. from kind in new ExposureTable(result).RowsByKind(onlyArm)
                             let value = ValueOf(kind, key.Metric)
                             where value is not ""
                             select $"{kind.Label} {value}"];
        return kinds is [] ? null : string.Join(", ", kinds);
    }

    private static string ValueOf(ExposureRow kind, string metric)
    {
        if (ReportedMetrics.IsAboutNodes(metric)) return kind.Diverged.Text;
        if (metric == ExposureMetrics.ExposedStarts.Name) return kind.Starts.Text;
        return metric == ExposureMetrics.Risk.Metric.Name ? kind.Risk.Text : "";
    }

    private string? SkewedMean(EstimateKey key)
    {
        if (cells.Find(key.Metric, key.Set, key.Condition) is not { SkewedMean: { } mean } estimate) return null;
        return new MetricFormatter(key.Metric, [mean]).FormatBounded(mean, estimate.MeanCensoring).Text;
    }

    private string? RunsWithAny(EstimateKey key)
    {
        if (MetricCatalogue.Named(key.Metric).IsWindowMetric) return null;
        if (Find(key)?.RunsWithAny is not { Share: { } share } affected) return null;
        var value = FormattedValue.Of(share, Notation.WholePercent);
        string bound = affected.Censored > 0 ? "≥" : "";
        return Invariant($"{bound}{affected.Events} of {affected.Total} ({value.Interval(UnitAt.Last)})");
    }

    private string? MeasuringRuns(EstimateKey key)
    {
        if (MetricCatalogue.Named(key.Metric).IsWindowMetric) return null;
        if (Find(key)?.Estimate is not { } value || value.Runs == result.Seeds) return null;
        return Invariant($"{value.Runs}");
    }

    private string? UnsteadyRuns(EstimateKey key)
    {
        if (PeriodMetrics.Find(key.Metric)?.Period is not Period.After) return null;
        if (SamplePeriods.Of(result, key.Set, key.Condition) is not { UnsteadyRuns: > 0 } sample) return null;
        return Invariant($"{sample.UnsteadyRuns}");
    }

    /// <summary>For how long divergences that stayed undetected were observed.</summary>
    private string? FollowUp(EstimateKey key)
    {
        if (Find(key) is not { RunsWithAny.Events: > 0, FollowUpSeconds: [var min, var max] }) return null;
        return CountText.NotDetected + CountText.DescribeFollowUp(new FollowUp(min, max));
    }

    /// <summary>The seeds that a verdict would need, for an undecided change whose interval excludes 0.</summary>
    private string? SeedsNeeded(EstimateKey key)
    {
        if (!result.RankingMetrics.Contains(result.RankedAs(key.Metric))) return null;
        if (Find(key)?.VersusBaseline is not { IsPooled: false, IsUndecidedButNonzero: true } change) return null;
        if (change.SeedsToDecide is { } seeds) return Invariant($"about {seeds}");
        return change.IsAboutMargin ? "no forecast near the margin" : Invariant($"over {Statistics.SeedsNeeded.Max}");
    }
}
