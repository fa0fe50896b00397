using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Faults;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>Parses the period in a metric's name, as in <c>wait-to-finality-p99:after</c> or
/// <c>block-rate:5m..</c>.</summary>
internal static class PeriodFormat
{
    private static readonly string WholeRun = PeriodMetrics.WholeRunSuffix.TrimStart(':');

    private static readonly string[] Periods = [.. Enum.GetValues<Period>().Select(PeriodMetrics.NameOf), WholeRun];

    /// <summary>The latest time in a written period: the longest <c>duration</c>.</summary>
    private static readonly SimTime Latest = SimTime.FromSeconds(366 * 86_400);

    /// <summary>Every metric that has periods, with each of its named ones.</summary>
    public static IReadOnlyList<string> Names { get; } =
        [.. RequestedPeriods.Metrics.SelectMany(PeriodsOf, (metric, period) => $"{metric.Name}:{period}")];

    /// <summary>The schema's pattern for a metric with written times.</summary>
    public static string WrittenPattern => Spellings.Words(RequestedPeriods.Metrics.Select(metric => metric.Name))
        + $": *{Spellings.PeriodStart}{Spellings.Duration}?";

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
        if (RequestedPeriods.WholeRunOf(metricName) is not { } metric)
        {
            throw new FormatException($"{metricName} has no periods; remove ':{writtenPeriod}', or name a latency, a "
                + "rate, a gap, a lag, a count of transactions or 'symptoms'");
        }

        string[] namedPeriods = PeriodsOf(metric);
        string? period = Suggestions.FindSame(writtenPeriod, namedPeriods) ?? ParseTimes(writtenPeriod);
        return period is not null ? $"{metricName}:{period}"
            : throw new FormatException($"'{writtenPeriod}' is not a period of {metricName}; write times such as 5m.. "
                + $"or 5m..8m, or one of {string.Join(", ", namedPeriods)}");
    }

    /// <summary>The canonical spelling of written times; null if the text is no range.</summary>
    private static string? ParseTimes(string text)
    {
        if (WindowFormat.EndsOf(text) is null) return null;
        Window times = WindowFormat.Shape.Parse(text);
        foreach (SimTime time in (SimTime[])[times.From, times.Until])
        {
            if (time == SimTime.Never) continue;
            if (time > Latest) throw new FormatException($"the period {text} is beyond the longest run, of 366 days");
            if (time.Nanoseconds % SimDuration.NanosecondsPerSecond != 0)
                throw new FormatException($"the period {text} has a fraction of a second; write whole seconds");
        }

        return ((MetricPeriod)times).Name;
    }

    private static string[] PeriodsOf(MetricDefinition metric) =>
        [.. RequestedPeriods.ListNamed(metric).Select(PeriodMetrics.NameOf), WholeRun];
}
