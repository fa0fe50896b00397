using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>Parses the period in a metric's name, as in <c>wait-to-finality-p99:after</c>.</summary>
internal static class PeriodFormat
{
    private static readonly string WholeRun = PeriodMetrics.WholeRunSuffix.TrimStart(':');

    private static readonly string[] Periods = [.. Enum.GetValues<Period>().Select(PeriodMetrics.NameOf), WholeRun];

    /// <summary>Every latency and share with each of its periods.</summary>
    public static IReadOnlyList<string> Names { get; } =
    [
        .. PeriodMetrics.Latencies.Concat(PeriodMetrics.Shares)
            .SelectMany(metric => PeriodsOf(metric.Name), (metric, period) => $"{metric.Name}:{period}"),
    ];

    /// <summary>The canonical spelling of a metric's name, with its period if it has one.</summary>
    /// <exception cref="FormatException">There is no such metric.</exception>
    public static string Parse(string text, Func<string, string> parseWithoutPeriod)
    {
        if (text.Split(RunPeriods.Separator, 2, StringSplitOptions.TrimEntries) is not [var name, var writtenPeriod])
        {
            // Without a colon, the name may still end in a period, after another separator.
            bool endsWithPeriod =
                Array.Exists(Periods, candidate => text.EndsWith(candidate, StringComparison.OrdinalIgnoreCase));
            return (endsWithPeriod ? Suggestions.FindSame(text, Names) : null) ?? parseWithoutPeriod(text);
        }

        // For compatibility, a colon may also stand for a hyphen in a metric's own name.
        if (Suggestions.FindSame(text,
            [.. MetricCatalogue.Nameable.Select(metric => metric.Name)]) is { } hyphenatedName) return hyphenatedName;
        string metricName = parseWithoutPeriod(name);
        if (!PeriodMetrics.HasPeriods(metricName))
        {
            throw new FormatException(
                $"{metricName} has no periods; remove ':{writtenPeriod}', or name a latency quantile "
                + $"such as {PeriodMetrics.In(ArrivalObserver.FinalP99.Name, Period.After).Name}");
        }

        string[] allowedPeriods = PeriodsOf(metricName);
        return Suggestions.FindSame(writtenPeriod, allowedPeriods) is { } period ? $"{metricName}:{period}"
            : throw new FormatException($"'{writtenPeriod}' is not a period of {metricName}; write one of "
                + string.Join(", ", allowedPeriods));
    }

    /// <summary>The periods of a metric: a latency has all of them, and a share only some.</summary>
    private static string[] PeriodsOf(string metric) =>
        PeriodMetrics.IsLatency(metric) ? Periods
            : [.. PeriodMetrics.PeriodsForBounds.Select(PeriodMetrics.NameOf), WholeRun];
}
