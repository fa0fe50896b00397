using System.Text.RegularExpressions;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Scenarios.Regression;

/// <summary>The counts behind a run's rate in a baseline or history: <c>2/5</c>, or <c>2/5+1?</c> if one more of the
/// five cases may still have diverged.</summary>
internal static class CountToken
{
    /// <summary>The counts of the rate <c>X</c> are stored under the name <c>X-counts</c>.</summary>
    public const string Suffix = "-counts";

    private static readonly Regex CountsPattern =
        new(@"^(?<events>[0-9]{1,6})/(?<total>[0-9]{1,6})(?:\+(?<censored>[0-9]{1,6})\?)?$");

    /// <summary>The rate whose counts have this name; null for any other name.</summary>
    public static string? RateOf(string name) =>
        name.EndsWith(Suffix, StringComparison.Ordinal) && RateMetrics.IsRate(name[..^Suffix.Length])
            ? name[..^Suffix.Length]
            : null;

    public static string Format(RateCount? count) => count switch
    {
        null => MetricToken.None,
        { Censored: 0 } exact => FormattableString.Invariant($"{exact.Events}/{exact.Total}"),
        { } censored => FormattableString.Invariant($"{censored.Events}/{censored.Total}+{censored.Censored}?"),
    };

    /// <summary>Parses counts; null if they were not measured.</summary>
    /// <exception cref="FormatException">The text is no count, or has more events than cases.</exception>
    public static RateCount? Parse(string token)
    {
        if (token is MetricToken.None) return null;
        Match match = CountsPattern.Match(token);
        RateCount count = new(Number("events"), Number("total"), Number("censored"));
        return match.Success && count.AtWorst.Events <= count.Total ? count : throw new FormatException();

        int Number(string group) =>
            match.Groups[group].Success ? int.Parse(match.Groups[group].ValueSpan, CultureInfo.InvariantCulture) : 0;
    }
}
