using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report.Page;

/// <summary>Metrics over the nights of a check, one chart at a time.</summary>
public sealed record History(IReadOnlyList<MetricHistory> Charts) : Panel;

/// <summary>One metric of some sets over the nights.</summary>
/// <param name="Title">The scenario and the metric.</param>
/// <param name="Axis">The label of the vertical axis.</param>
/// <param name="Centre">What a mark stands for: the median or the mean.</param>
/// <param name="Sets">The sets.</param>
/// <param name="Nights">The nights, by date.</param>
public sealed record MetricHistory(
    string Title, string Axis, string Centre, IReadOnlyList<string> Sets, IReadOnlyList<HistoryNight> Nights)
{
    public static MetricHistory Of(
        string scenario, MetricDefinition metric, IReadOnlyList<string> sets, IReadOnlyList<HistoryNight> nights) =>
        new($"{scenario}: {metric.Called}", new Digits(metric.Name, []).Axis, CentreOf(metric), sets, nights);

    /// <summary>The median of a count of failures is mostly 0.</summary>
    internal static string CentreOf(MetricDefinition metric) =>
        metric.IsOfWindow || metric.CountsCases ? "mean" : "median";
}

/// <summary>A night in such a chart.</summary>
/// <param name="Date">Its date.</param>
/// <param name="Change">What differs from the night before it, such as the scenario; null for nothing.</param>
/// <param name="Marks">Its values.</param>
public sealed record HistoryNight(DateOnly Date, string? Change, IReadOnlyList<HistoryMark> Marks);

/// <summary>A set's value on one night, with the file's seeds or with new ones.</summary>
/// <param name="Set">The index of the set.</param>
/// <param name="Value">The median or mean, in the unit of the axis.</param>
/// <param name="Range">The least and the largest value among new seeds; null for the file's seeds.</param>
/// <param name="IsCensored">Whether the value is only a bound.</param>
/// <param name="HasFinding">Whether a run halted, diverged or missed an expectation.</param>
/// <param name="Story">The same in words.</param>
public sealed record HistoryMark(
    int Set, double Value, IReadOnlyList<double>? Range, bool IsCensored, bool HasFinding, string Story)
{
    /// <param name="metric">The metric.</param>
    /// <param name="set">The index of the set.</param>
    /// <param name="centre">The median or mean.</param>
    /// <param name="runs">The values with new seeds; none for the file's seeds.</param>
    /// <param name="findings">What went wrong with them; empty for nothing.</param>
    public static HistoryMark Of(
        MetricDefinition metric, int set, Bounded centre, IReadOnlyList<Bounded> runs, string findings)
    {
        Bounded[] ends = runs.Count == 0 ? [] : [runs.MinBy(run => run.Value), runs.MaxBy(run => run.Value)];
        string story = $"{MetricHistory.CentreOf(metric)} {Text(centre)} with " + (ends is [var least, var most]
            ? runs.Count == 1 ? "1 new seed"
                : FormattableString.Invariant($"{runs.Count} new seeds, range {Text(least)} to {Text(most)}")
            : "the file's seeds");
        double scale = new Digits(metric.Name, []).Scale;
        return new HistoryMark(set, centre.Value * scale,
            ends.Length == 0 ? null : [.. ends.Select(end => end.Value * scale)], centre.Bound is not Bound.None,
            findings.Length > 0, findings.Length > 0 ? $"{story}; {findings}" : story);

        string Text(Bounded value) =>
            Bounded.Sign(value.Bound) + new Digits(metric.Name, [value.Value]).Text(value.Value);
    }
}

/// <summary>The new seeds of a check, and those pooled over the nights.</summary>
/// <param name="Seeds">The seeds of this check in words; empty for none.</param>
/// <param name="Findings">Their runs in which something went wrong.</param>
/// <param name="Pools">The pool of each scenario.</param>
/// <param name="Notes">What the pools lack.</param>
public sealed record SeedPools(
    string Seeds, IReadOnlyList<SeedFinding> Findings, IReadOnlyList<SeedPool> Pools, IReadOnlyList<string> Notes)
    : Panel;

/// <summary>What went wrong in a run, and the command that replays it.</summary>
public sealed record SeedFinding(string Text, string Command);

/// <summary>Which nights of a scenario are pooled, and a line for each set and rate.</summary>
public sealed record SeedPool(string Heading, IReadOnlyList<string> Rates);
