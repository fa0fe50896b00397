using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.RichText;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>The sentences on the deciding metrics that Results gives as counts of runs or starts.</summary>
internal sealed class RankingCounts(ScenarioResult result, DisplayNames names)
{
    private DivergenceResult Rates => result.Divergence!;

    public bool HasDivergence => Rates.Arms.Any(arm => arm.RunsWithDivergence.Events > 0);

    /// <summary>The codes of the findings whose counts the sentences give in full.</summary>
    public string[] CountedProblems => [.. result.RankingMetricsAsWritten.Select(RateOf).OfType<CountedRate>()
        .Where(rate => TextOf(rate).IsComplete && !IsZero(rate)).Select(rate => rate.Code).OfType<string>()];

    /// <summary>Null unless the table has the metric as a count.</summary>
    public CountedRate? RateOf(string metric) => result.Divergence is null ? null : CountedRate.Of(metric);

    /// <summary>Says how often something happened with the only set. Null for a problem, such as halts, under too many
    /// conditions: its finding then gives the counts.</summary>
    public RichText? Describe(CountedRate rate)
    {
        // A rate without a finding's code is a rate of divergence. The others count a problem, such as halts.
        if (rate.Code is null) return TextOf(rate with { Event = WindowPrefix(rate) + rate.Event }).Sentences();
        if (!IsZero(rate)) return TextOf(rate).IsComplete ? TextOf(rate).Sentences() : null;
        return $"{MetricFormatter.Capitalized(rate.Event)} in no run"
            + (result.Sets.SelectMany(result.SymptomsOf).Any() ? " within the observed period." : ".");
    }

    /// <summary>The calculated risks of the deciding metrics or, without any, that of an exposed start.</summary>
    public IEnumerable<RichText?> DescribeCalculatedRisks() => result.Divergence is null ? []
        : result.RankingMetricsAsWritten.DefaultIfEmpty(ExposureMetrics.DivergedPerUpgrade.Name)
            .Select(DescribeCalculatedRisk);

    /// <summary>The calculated risks that the table has beside a deciding metric; null for none.</summary>
    public RichText? DescribeCalculatedRisk(string metric)
    {
        if (FindAccompanyingRate(metric) is not { } rate) return null;
        ResultCells cells = new(result);
        var risks = (from condition in result.Conditions
                     from set in result.Sets
                     let cell = cells.CalculatedRisk(rate, set, condition)
                     where cell is not null
                     orderby cell.Value!.Value
                     select (Set: set, Condition: condition, cell.Words)).ToArray();
        if (risks is []) return null;
        string start = $"The calculated risk {rate.Heading}";
        if (risks.Length > 1 && risks[0].Words.Equals(risks[^1].Words))
            return $"{start} is {risks[0].Words} with {names.Sets(risks.Select(risk => risk.Set))}.";
        RichText[] extremes = [.. risks.Take(1).Union(risks.TakeLast(1)).Select(entry => entry.Words
            + (result.Sets.Count > 1 ? $" with {names.Set(entry.Set)}" : "")
            + MetricFormatter.Under(entry.Condition, result))];
        return risks.Length > 2 ? Say($"{start} ranges from {extremes[0]} to {extremes[1]}.")
            : Say($"{start} is {Joined(extremes, "and")}.");
    }

    /// <summary>The rate whose calculated risk accompanies a metric: the metric itself if it is a rate. If no primary
    /// metric is, the first one gets the rate per exposed start.</summary>
    private RatePerCase? FindAccompanyingRate(string metric)
    {
        if (!RankingLeaders.OpensWithDivergedRuns(result)) return null;
        if (result.RankingMetricsAsWritten.Append(metric).Any(name => RateMetrics.Find(name) is not null))
            return RateMetrics.Find(metric);
        bool hasStarts = ReportedMetrics.OfUpgrade(result).Select(RateMetrics.Find).Contains(RateMetrics.ExposedStart);
        bool isFirst = result.RankingMetricsAsWritten.Take(1).All(first => first == metric);
        return hasStarts && isFirst ? RateMetrics.ExposedStart : null;
    }

    /// <summary>Names the window if starts recur at random, as a longer one adds harmless starts to the total.
    /// </summary>
    private string WindowPrefix(CountedRate rate) => rate.Rate is { DependsOnWindow: true }
        && Rates.Arms.Any(arm => arm.TimedReturns is null && rate.CountIn(arm) is not null)
            ? $"within {PeriodText.Length(Rates)}, "
            : "";

    private bool IsZero(CountedRate rate) =>
        Rates.Arms.All(arm => rate.CountIn(arm) is null or { Events: 0, Censored: 0 });

    private FrequencyText TextOf(CountedRate rate) => new(Rates, rate);
}
