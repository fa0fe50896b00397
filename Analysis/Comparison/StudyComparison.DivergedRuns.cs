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
    internal ComparedMetric DivergedRuns(IReadOnlyDictionary<RunKey, RateCount> counts, string[] strategies)
    {
        MetricDefinition share = RateMetrics.DivergedRun;
        if (Deciding.FirstOrDefault(compared => compared.Metric == share) is { } primary) return primary;

        SetSample[] sets = [.. Groups.Select(set => new SetSample(set.Name, [.. set.Runs.Select(Counted)]))];
        MetricComparison metric = new(share, [.. sets.Select(set => SetEstimate.Of(set, share))]);
        Differences[][] differences = Between(sets, metric, Criteria, Math.Max(1, sets.Length - 1));
        HypothesisFamily all = Joined([differences], decisive: 1);
        Dictionary<string, HypothesisFamily> within = strategies.Distinct()
            .ToDictionary(strategy => strategy, FamilyWithin);
        return Reserved([Judge(metric, differences, FamilyOf, Criteria)], Study, Groups, Criteria)[0];

        Measurement Counted(Measurement run) => run.Values.Count > 0 && counts.TryGetValue(run.Key, out RateCount count)
            ? RatioOfSums.Only(run, share, count)
            : run with { Values = [] };

        bool Has(int set, string strategy) => strategies[set] == strategy;

        HypothesisFamily FamilyOf(int set, int other) => Has(other, strategies[set]) ? within[strategies[set]] : all;

        HypothesisFamily FamilyWithin(string strategy)
        {
            // Row i of the differences pairs set i with the sets from i + 1 on.
            IEnumerable<Differences> pairs = differences.SelectMany((others, set) =>
                others.Where((_, k) => Has(set, strategy) && Has(set + 1 + k, strategy)));
            return new HypothesisFamily([[.. pairs]], decisive: 1);
        }
    }
}
