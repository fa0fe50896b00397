using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Comparison;

/// <content>The verdicts on the share of runs with a divergence. The comparison's main part is in
/// StudyComparison.cs.</content>
internal sealed partial record StudyComparison
{
    /// <summary>Compares all pairs of sets in the share of runs with a divergence. Unless that is a primary metric, it
    /// gets hypothesis families of its own, and so changes no other p-value.</summary>
    /// <remarks>The pairs of one strategy are adjusted for multiple testing among themselves, so that another strategy
    /// moves none of their verdicts. The other pairs are adjusted among all.</remarks>
    /// <param name="counts">Whether each counted run diverged.</param>
    /// <param name="strategies">Each set's strategy.</param>
    internal ComparedMetric CompareDivergedRuns(IReadOnlyDictionary<RunKey, RateCount> counts, string[] strategies)
    {
        MetricDefinition share = RateMetrics.DivergedRun;
        if (RankingMetrics.FirstOrDefault(compared => compared.Metric == share) is { } primary) return primary;

        SetSample[] sets = [.. Samples.Select(set => new SetSample(set.Name, [.. set.Runs.Select(WithOnlyShare)]))];
        MetricComparison metric = new(share, [.. sets.Select(set => SetEstimate.Of(set, share))]);
        Differences[][] differences = PairDifferences(sets, metric, Criteria, Math.Max(1, sets.Length - 1));
        HypothesisFamily familyOfAll = FamilyOver([differences], decisive: 1);
        Dictionary<string, HypothesisFamily> familyByStrategy = strategies.Distinct()
            .ToDictionary(strategy => strategy, FamilyWithin);
        return WithReservations([Judge(metric, differences, FamilyOf, Criteria)], Study, Samples, Criteria)[0];

        Measurement WithOnlyShare(Measurement run) => run.Values.Count > 0
            && counts.TryGetValue(run.Key, out RateCount count)
            ? RatioOfSums.WithOnlyRate(run, share, count)
            : run with { Values = [] };

        bool UsesStrategy(int set, string strategy) => strategies[set] == strategy;

        HypothesisFamily FamilyOf(int set, int other) =>
            UsesStrategy(other, strategies[set]) ? familyByStrategy[strategies[set]] : familyOfAll;

        HypothesisFamily FamilyWithin(string strategy)
        {
            // Row i of the differences pairs set i with the sets from i + 1 on.
            IEnumerable<Differences> pairs = differences.SelectMany((others, set) =>
                others.Where((_, offset) => UsesStrategy(set, strategy) && UsesStrategy(set + 1 + offset, strategy)));
            return new HypothesisFamily([[.. pairs]], primaryCount: 1);
        }
    }
}
