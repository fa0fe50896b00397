using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Metric history across regression checks, one chart at a time.</summary>
internal sealed record History(IReadOnlyList<MetricHistory> Charts) : Chart;

/// <summary>One metric's history across regression checks, by set.</summary>
/// <param name="Title">The scenario and the metric.</param>
/// <param name="Axis">The label of the vertical axis.</param>
/// <param name="Centre">The plotted statistic: median or mean.</param>
/// <param name="Nights">The checks, in date order.</param>
internal sealed record MetricHistory(
    string Title, string Axis, string Centre, IReadOnlyList<string> Sets, IReadOnlyList<HistoryPoint> Nights)
{
    public static MetricHistory Of(
        string scenario, MetricDefinition metric, IReadOnlyList<string> sets, IReadOnlyList<HistoryPoint> checks) =>
        new($"{scenario}: {metric.DisplayName}", new MetricFormatter(metric.Name, []).Axis,
            CentreOf(metric), sets, checks);

    /// <summary>The statistic to plot. Failure counts use the mean, since their median is usually 0.</summary>
    internal static string CentreOf(MetricDefinition metric) =>
        metric.IsWindowMetric || metric.CountsFailures ? "mean" : "median";
}

/// <summary>One regression check in a history chart.</summary>
/// <param name="Change">What changed since the previous check, such as the scenario; null for nothing.</param>
internal sealed record HistoryPoint(DateOnly Date, string? Change, IReadOnlyList<HistoryMark> Marks);

/// <summary>A set's value in one regression check, from the scenario file's seeds or from fresh ones.</summary>
/// <param name="Set">The index of the set.</param>
/// <param name="Value">The median or mean, in the unit of the axis.</param>
/// <param name="Range">The minimum and maximum over new seeds; null for the file's seeds.</param>
/// <param name="IsCensored">Whether the value is only a bound.</param>
/// <param name="HasFinding">Whether a run halted, diverged or missed an expectation.</param>
/// <param name="Story">The mark's description.</param>
internal sealed record HistoryMark(
    int Set, double Value, IReadOnlyList<double>? Range, bool IsCensored, bool HasFinding, string Story)
{
    /// <summary>Builds a set's mark for one check.</summary>
    /// <param name="set">The index of the set.</param>
    /// <param name="centre">The median or mean.</param>
    /// <param name="runs">The values with new seeds; none for the file's seeds.</param>
    /// <param name="findings">The failures in these runs; empty for none.</param>
    public static HistoryMark Of(
        MetricDefinition metric, int set, CensoredValue centre, IReadOnlyList<CensoredValue> runs, string findings)
    {
        CensoredValue[] range = runs.Count == 0 ? [] : [runs.MinBy(run => run.Value), runs.MaxBy(run => run.Value)];
        string seeds = runs.Count switch
        {
            0 => "the file's seeds",
            1 => "1 new seed",
            _ => FormattableString.Invariant($"{runs.Count} new seeds, range {Text(range[0])} to {Text(range[1])}"),
        };
        string story = $"{MetricHistory.CentreOf(metric)} {Text(centre)} with {seeds}";
        double scale = new MetricFormatter(metric.Name, []).Scale;
        bool hasFinding = findings.Length > 0;
        return new HistoryMark(set, centre.Value * scale,
            Range: range.Length == 0 ? null : [.. range.Select(end => end.Value * scale)],
            IsCensored: centre.Censoring is not CensoringKind.None, hasFinding,
            Story: hasFinding ? $"{story}; {findings}" : story);

        string Text(CensoredValue value) =>
            CensoredValue.Sign(value.Censoring)
                + new MetricFormatter(metric.Name, [value.Value]).Text(value.Value).Text;
    }
}

/// <summary>A regression check's fresh seeds, and their results pooled across checks.</summary>
/// <param name="Seeds">The seeds of this check in words; empty for none.</param>
/// <param name="Findings">The new-seed runs with a finding.</param>
/// <param name="Pools">Each scenario's results, accumulated over all checks.</param>
/// <param name="Notes">Notes on data missing from the pooled results.</param>
internal sealed record SeedPools(
    string Seeds, IReadOnlyList<SeedFinding> Findings, IReadOnlyList<SeedPool> Pools, IReadOnlyList<string> Notes)
    : Chart;

/// <summary>A run's failure, and the command that replays it.</summary>
internal sealed record SeedFinding(string Text, string Command);

/// <summary>One scenario's results pooled across regression checks: a heading, and a line per set and rate.</summary>
internal sealed record SeedPool(string Heading, IReadOnlyList<string> Rates);
