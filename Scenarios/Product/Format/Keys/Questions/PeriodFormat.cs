using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>Parses the period in a metric's name, as in <c>wait-to-finality-p99:after</c>.</summary>
internal static class PeriodFormat
{
    private static readonly string WholeRun = PeriodMetrics.WholeRun.TrimStart(':');

    private static readonly string[] Periods = [.. Enum.GetValues<Period>().Select(PeriodMetrics.NameOf), WholeRun];

    /// <summary>Every latency and share with each of its periods.</summary>
    public static IReadOnlyList<string> Names { get; } =
    [
        .. PeriodMetrics.Latencies.Concat(PeriodMetrics.Shares)
            .SelectMany(metric => PeriodsOf(metric.Name), (metric, period) => $"{metric.Name}:{period}"),
    ];

    /// <summary>The canonical spelling of a metric's name, with its period if it has one.</summary>
    /// <exception cref="FormatException">There is no such metric.</exception>
    public static string Parse(string text, Func<string, string> parsePlain)
    {
        if (text.Split(RunPeriods.Separator, 2, StringSplitOptions.TrimEntries) is not [var name, var written])
        {
            // Without a colon, the name may still end in a period, after another separator.
            bool hasPeriod =
                Array.Exists(Periods, candidate => text.EndsWith(candidate, StringComparison.OrdinalIgnoreCase));
            return (hasPeriod ? Suggestions.Same(text, Names) : null) ?? parsePlain(text);
        }

        // For compatibility, a colon may also stand for a hyphen in a metric's own name.
        if (Suggestions.Same(text, [.. MetricCatalogue.Known.Select(metric => metric.Name)]) is { } whole) return whole;
        string latency = parsePlain(name);
        if (!PeriodMetrics.HasPeriods(latency))
        {
            throw new FormatException($"{latency} has no periods; remove ':{written}', or name a latency quantile "
                + $"such as {PeriodMetrics.In(ArrivalObserver.FinalP99.Name, Period.After).Name}");
        }

        string[] own = PeriodsOf(latency);
        return Suggestions.Same(written, own) is { } period ? $"{latency}:{period}"
            : throw new FormatException($"'{written}' is not a period of {latency}; write one of "
                + string.Join(", ", own));
    }

    /// <summary>The periods of a metric: a latency has all of them, and a share only some.</summary>
    private static string[] PeriodsOf(string metric) =>
        PeriodMetrics.IsLatency(metric) ? Periods : [.. PeriodMetrics.OfBounds.Select(PeriodMetrics.NameOf), WholeRun];
}
