using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;
using static FlowSim.Analysis.Report.RichText;

namespace FlowSim.Analysis.Report;

/// <summary>The wording and formatting that all tables and charts of parameter sets share, such as a set's
/// rank.</summary>
internal static class ResultTables
{
    /// <summary>The most metrics that a table shows without the scenario asking for them.</summary>
    public const int MaxExtraMetrics = 9;

    /// <summary>The heading of an effect, which every table gives as the paired difference alone.</summary>
    public const string ChangeHeading = "paired change";

    /// <summary>Explains why a stage's 'time to' and 'latency' metrics differ.</summary>
    public const string TimeVersusLatencyNote =
        "A 'time to' a stage runs from a transaction's submission. A 'latency' is shorter: "
        + "it starts once the transaction's collection is ready for inclusion in a block.";

    public static bool IsAboutTransactions(ScenarioResult result) =>
        result.RankingMetrics.Any(ClientLatencies.IsClientLatency);

    /// <summary>
    /// Replaces a signed estimate with the estimate of its absolute value, if sets are compared by absolute value.
    /// </summary>
    public static MetricEstimate? AsCompared(MetricEstimate? metricEstimate)
    {
        if (metricEstimate is null || metricEstimate.Compared == metricEstimate.Estimate) return metricEstimate;
        return metricEstimate with { Estimate = metricEstimate.Compared, SkewedMean = null };
    }

    /// <summary>A set's rank in words. Only the leader and sets equivalent to it are called best, and only without
    /// symptoms that a rival lacks.</summary>
    public static string PlaceText(ScenarioResult result, string set) => Standing(result, set).Text;

    /// <summary>A set's rank in words, and whether the rank is still undecided.</summary>
    public static (string Text, bool IsOpen) Standing(ScenarioResult result, string set) =>
        result.Decision!.PlaceOf(set) switch
        {
            _ when set == RankingLeaders.RecommendedByTune(result) => ("recommended", false),
            _ when result.Decision.NotRuledOut.Contains(set) => ("not yet ruled out", true),
            _ when result.OverriddenConditions.Any(cancelled => cancelled.AffectsRanking && cancelled.Set == set) =>
                (ContrastText.NotTested, true),
            { Place: <= SetPlace.Unbeaten } when result.Decision.NotRuledOut.Count > 0 => ("not yet ruled out", true),
            var other => (PlaceText(other.Place), other.Place is SetPlace.Unbeaten),
        };

    /// <summary>The emphasis of a set's rank. A search praises only the set that it recommends.</summary>
    public static Tone ToneOf(ScenarioResult result, string set) => result.Decision?.PlaceOf(set) switch
    {
        { Place: >= SetPlace.BreaksLimit } => Tone.Bad,
        null => Tone.Plain,
        _ when result.SymptomsOf(set).Any() => Tone.Plain,
        _ when result.Tune is not null => set == RankingLeaders.RecommendedByTune(result) ? Tone.Good : Tone.Plain,
        _ => result.Decision.Best.Contains(set) ? Tone.Good : Tone.Plain,
    };

    public static string PlaceText(SetPlace place) => place switch
    {
        SetPlace.Winner => "best",
        SetPlace.Leads => "leads",
        SetPlace.Unbeaten => "unbeaten",
        SetPlace.MissingRuns => "lacks runs",
        SetPlace.LimitUnconfirmed => "may break limit",
        SetPlace.Beaten => "beaten",
        SetPlace.BreaksLimit => "breaks limit",
        SetPlace.Halts => "halts",
        SetPlace.SealsIncorrectly => "incorrect seals",
        _ => throw new InvalidOperationException($"{place} has no text"),
    };

    /// <summary>An estimate with its interval. The runs with any failure follow, or else a mean that is far from the
    /// median, and the number of runs if some lack the value.</summary>
    public static RichText Cell(ScenarioResult result, MetricFormatter format, MetricEstimate? metricEstimate)
    {
        if (metricEstimate?.Estimate is not { } estimate) return "-";
        FormattedValue value = format.Format(estimate);
        RichText text = estimate.Low >= 0 ? value.Compact : value.Wide;
        if (metricEstimate.RunsWithAny is { Share: { } share } any)
        {
            return Say($"{text}; {(any.Censored > 0 ? "≥ " : "")}{any.Events}/{any.Total} runs")
                + Say($" ({FormattedValue.Of(share, Notation.WholePercent).Interval(UnitAt.Last)})");
        }

        if (metricEstimate.SkewedMean is { } mean) text += $", mean {format.Number(mean)}";
        return text + (estimate.Runs == result.Seeds ? "" : Invariant($" (n={estimate.Runs})"));
    }

    public static string IntervalSuffix(ScenarioResult result) => result.Seeds < Median.MinRuns ? "" : " (90% CI)";

    /// <summary>Whether a signed metric is shown by absolute value. Errors of opposite signs cancel in a median, so
    /// only a single set's primary metric keeps its sign.</summary>
    public static bool IsShownAsAbsolute(ScenarioResult result, string metric) =>
        result.Sets.Count > 1 || !result.RankingMetrics.Contains(metric);

    /// <summary>The smallest significant difference from the baseline, which the values' digits must show.</summary>
    public static double? SmallestGap(IEnumerable<MetricEstimate> all) => all
        .Where(estimate => estimate.VersusBaseline is { IsSignificant: true })
        .Min(estimate => (double?)Math.Abs(estimate.VersusBaseline!.Difference?.Value ?? 0));
}
