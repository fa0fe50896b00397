using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Text.RichText;

namespace FlowSim.Analysis.Report;

/// <summary>Formats the value of each metric, set and condition. The table prints these cells, and the Answer quotes
/// them.</summary>
/// <param name="result">The result, with the labels of its arms.</param>
internal sealed class ResultCells(ScenarioResult result)
{
    private readonly Dictionary<string, double?> smallestGaps = [];

    /// <summary>The metrics under <c>decides</c>, in the written order.</summary>
    public string[] Deciding { get; } = ReportedMetrics.Deciding(result);

    /// <summary>An estimate, of the absolute value where sets are compared by that.</summary>
    public MetricEstimate? Find(string metric, string set, string condition)
    {
        MetricEstimate? estimate = result.Find(metric, set, condition);
        return ResultTables.IsShownAsAbsolute(result, metric) ? ResultTables.AsCompared(estimate) : estimate;
    }

    /// <summary>A value for a sentence.</summary>
    /// <param name="condition">Null for the base case.</param>
    public RichText Words(string metric, string set, string? condition = null) =>
        Format(metric, set, condition ?? result.Conditions[0])?.Words ?? "not measured";

    /// <summary>A value with its interval; null if no run measured it.</summary>
    public KeyCell? Format(string metric, string set, string condition)
    {
        MetricDefinition definition = MetricCatalogue.Named(metric);
        if (definition == ScheduleDrift.Drift) return new(KeyMetricText.DescribeSchedule(result, set, condition));
        if (definition.IsWindowMetric && result.Divergence is not null)
            return FormatUpgradeMetric(definition, set, condition);
        if (Find(metric, set, condition)?.Estimate is not { } value) return null;
        bool isDeciding = Deciding is [] || Deciding.Contains(PeriodMetrics.WithoutPeriod(metric));
        MetricFormatter format = new(metric, [value.Value], isDeciding ? SmallestGap(metric) : null);
        return new KeyCell(format.Format(value));
    }

    public KeyCell? CalculatedRisk(RatePerCase rate, string set, string condition) =>
        CalculatedRisk(rate, PrintedRates.ArmOf(result, set, condition));

    /// <summary>The mean risk that the formula gives an arm's starts; null if that risk is unknown or 0.</summary>
    public static KeyCell? CalculatedRisk(RatePerCase rate, DivergenceArm? arm)
    {
        if (arm?.CalculatedRisk(rate) is not { Value: > 0 } risk) return null;
        return new KeyCell(new FormattedValue(risk.Value, Notation.Computed, risk.Censoring) { IsNarrow = true });
    }

    /// <summary>For instance <c>≥15 of 16 (70-99.8%)</c>; null without cases.</summary>
    public static KeyCell? Format(DivergenceResult rates, Frequency count, bool isZeroByConstruction = false)
    {
        if (FormattedValue.Of(count) is not { } rate) return null;
        FormattedValue share = rate.WithInterval(DivergenceTable.HasRates(rates)) with { IsNarrow = true };
        RichText counts = $"{count.Events} of {count.Total}";
        RichText interval = share.Ends(UnitAt.Last, "-") is { } ends ? Say($" ({ends})") : "";
        RichText words = (count.Censored > 0 ? "at least " : "") + counts;
        if (count is { Events: 0, Censored: > 0 }) words = $"an unknown number of {count.Total}";
        return new KeyCell(isZeroByConstruction ? Say($"{counts} {DivergenceValues.ByDesign}")
            : share.MarkBound(counts) + interval)
        {
            Value = share,
            IsZeroByConstruction = isZeroByConstruction,
            Amount = isZeroByConstruction ? counts : share.MarkBound(counts),
            Words = words,
        };
    }

    private KeyCell? FormatUpgradeMetric(MetricDefinition metric, string set, string condition)
    {
        if (PrintedRates.ArmOf(result, set, condition) is not { } arm) return FormatMean(metric, set, condition);
        if (CountedRate.Of(metric.Name) is { } rate)
        {
            if (rate.CountIn(arm) is not { } count) return null;

            // A rate with a code is one that a finding warns of, such as halts.
            Tone tone = rate.Code is not null && count.Events > 0 ? Tone.Bad : Tone.Plain;
            return Format(result.Divergence!, count, rate.IsZeroByConstruction(arm))! with { Tone = tone };
        }

        bool countsDivergedNodes =
            ExposureValues.ForDisplay(result, metric.Name) == ExposureMetrics.DivergedPerUpgrade.Name;
        KeyCell? cell = countsDivergedNodes && arm.Exposure is not null
            ? new ExposureTable(result).TotalRow(arm).Diverged
            : FormatMean(metric, set, condition);
        bool isUnknown = cell?.Value is { Value: 0, Censoring: CensoringKind.AtLeast };
        return isUnknown ? cell! with { Words = "unknown" } : cell;
    }

    private KeyCell? FormatMean(MetricDefinition metric, string set, string condition)
    {
        if (result.Find(metric.Name, set, condition)?.Estimate is not { } mean) return null;
        FormattedValue value = MetricFormatter.FormatForUpgradeStudy(metric.Name, mean).WithInterval(result.Seeds > 1);
        bool isRate = mean.Statistic is Statistic.Share || ExposureMetrics.IsCount(metric.Name);
        return isRate && mean.High == 0 ? DivergenceRows.ZeroCell(value) : new KeyCell(value);
    }

    /// <summary>The difference that a metric's digits must resolve, so that significantly different sets print
    /// differently.</summary>
    private double? SmallestGap(string metric)
    {
        string metricWithoutPeriod = PeriodMetrics.WithoutPeriod(metric);
        if (smallestGaps.TryGetValue(metricWithoutPeriod, out double? cached)) return cached;
        // The formatter gives a difference two digits, of which one suffices here.
        return smallestGaps[metricWithoutPeriod] = 10 * ResultTables.SmallestGap(
            result.Estimates.Where(estimate => PeriodMetrics.WithoutPeriod(estimate.Metric) == metricWithoutPeriod));
    }
}
