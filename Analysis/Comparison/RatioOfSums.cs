using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>Estimates the <see cref="RateMetrics"/>, such as divergences per restart: all runs' events divided by all
/// their cases.</summary>
internal static class RatioOfSums
{
    /// <summary>Whether a run's own rate is only a lower bound.</summary>
    public static bool IsCensored(Measurement run, string metric) =>
        run.Counts?.GetValueOrDefault(metric).Censored > 0 && !IsZeroByConstruction(run, metric);

    /// <summary>The rate of some runs, as the tables of divergence rates give it; null without a case.</summary>
    public static Estimate? Compute(IReadOnlyList<Measurement> runs, string metric)
    {
        (Measurement Run, RateCount Count)[] counted =
            [.. RunsWithCounts(runs, metric).Select(run => (run, run.Counts![metric]))];
        Frequency rate = Frequency.Of([.. counted.Select(entry => (entry.Count.Events, entry.Count.Total))])
            .WithWorstCase([.. counted.Select(entry => (entry.Count.AtWorst.Events, entry.Count.Total))]);
        int censoredCases = counted.Sum(entry => entry.Count.Censored);
        bool isZeroByConstruction = counted.All(entry => IsZeroByConstruction(entry.Run, metric));
        if (Compute(rate, censoredCases, isZeroByConstruction) is not { } estimate) return null;
        int censoredRuns = estimate.PossibleMeans is null ? 0 : counted.Count(entry => entry.Count.Censored > 0);
        return estimate with { CensoredRuns = censoredRuns };
    }

    /// <summary>The printed rate of an arm's cases as an estimate; null without a case.</summary>
    public static Estimate? Compute(KindRate? rate) =>
        rate is null ? null : Compute(rate.Diverged, rate.Censored, rate.ByConstruction is not null);

    /// <summary>The printed share of an arm's runs or nodes as an estimate; null without any.</summary>
    public static Estimate? Compute(Frequency rate, bool isZeroByConstruction) =>
        Compute(rate, rate.Censored, isZeroByConstruction);

    /// <summary>The runs that have the counts behind a rate.</summary>
    public static Measurement[] RunsWithCounts(IEnumerable<Measurement> runs, string metric) =>
        [.. runs.Where(run => run.Counts?.ContainsKey(metric) is true && run[metric] is not null)];

    /// <summary>A run with one rate as its only value.</summary>
    public static Measurement WithOnlyRate(Measurement run, MetricDefinition rate, RateCount count) => run with
    {
        Values = [new MetricValue(rate.Name, (double)count.Events / count.Total)],
        Counts = new Dictionary<string, RateCount>() { [rate.Name] = count },
    };

    public static bool HasCase(Measurement run, string metric) => run.Counts?.GetValueOrDefault(metric).Total > 0;

    /// <summary>Whether a run's rate is zero by construction.</summary>
    public static bool IsZeroByConstruction(Measurement run, string metric) =>
        run.ZeroByConstruction?.Contains(metric) is true;

    private static Estimate? Compute(Frequency rate, int censored, bool isZeroByConstruction)
    {
        if (rate.ForDisplay is not { } shown) return null;
        if (isZeroByConstruction) return shown with { High = 0, IsAsymmetric = true };
        return shown with
        {
            IsAsymmetric = true,
            // The range of the rate itself, from none to all of the censored cases having the event.
            PossibleMeans = censored == 0 ? null : (shown.Value, (double)(rate.Events + censored) / rate.Total),
        };
    }
}
