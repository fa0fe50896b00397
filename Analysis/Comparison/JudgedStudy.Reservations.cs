using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

internal sealed partial record JudgedStudy
{
    /// <summary>Withholds the verdicts that would mislead, and marks the pairs that no test can rank.</summary>
    private static JudgedMetric[] Reserved(JudgedMetric[] judged, Study study, SetOfRuns[] sets, Criteria criteria)
    {
        MetricComparison waits = study.Metrics.Single(metric => metric.Metric == Standstill.Tells);
        int[][] longer = [.. Between(sets, waits, criteria, judged.Max(metric => metric.Against.Count))
            .Select(against => against.Select(Standstill.Longer).ToArray())];
        bool[] isCut = [.. sets.Select(set => CutRollouts.AreIn(set, criteria))];
        bool[] isStuck = [.. sets.Select(set => CutRollouts.AreStuckIn(set, criteria))];
        return Array.ConvertAll(judged, metric => metric with
        {
            Against = [.. metric.Against.Select((others, first) =>
                others.Select((pair, k) => ReserveBoth(pair, metric, first, first + 1 + k)).ToArray())],
        });

        bool LacksRestarts(int set, int other) => isCut[set] || (isStuck[set] && !isStuck[other]);

        // A direction is a verdict with a margin of 0, so the same rules withhold it.
        Judged ReserveBoth(Judged pair, JudgedMetric metric, int first, int later)
        {
            Judged reserved = Reserve(pair, metric, first, later);
            if (pair.Direction is not { } direction) return reserved;
            if (pair.Claim == direction.AsVerdict()) return reserved with { Direction = reserved.Claim.AsDirection() };
            Judged anySize = Reserve(
                pair with { Claim = direction.AsVerdict() }, metric with { Margin = 0 }, first, later);
            return reserved with { Direction = anySize.Claim.AsDirection() };
        }

        Judged Reserve(Judged pair, JudgedMetric metric, int first, int later)
        {
            (SetOfRuns reference, SetOfRuns set) = (sets[first], sets[later]);
            Claim leaning = Leaning(pair, metric.Metric);
            pair = Marked(pair, metric.Metric, set, reference, criteria) with
            {
                Claim = WithoutHiddenHarm(ShortPeriods.Reserved(pair, metric, set, reference)),
                HidesHarm = WithoutHiddenHarm(leaning) != leaning,
            };
            return SlowerNetworks.Reserved(pair, metric.Metric, set, reference, criteria);

            Claim WithoutHiddenHarm(Claim claim)
            {
                MetricDefinition withStalls = PeriodChoice.WithStalls(metric.Metric, reference, set);
                claim = Standstill.Reserved(claim, withStalls, longer[first][later - first - 1]);
                return CutRollouts.Reserved(
                    claim, metric.Metric, LacksRestarts(later, first), LacksRestarts(first, later));
            }
        }
    }

    /// <summary>The verdict in the direction of the typical difference.</summary>
    private static Claim Leaning(Judged pair, MetricDefinition metric)
    {
        if (pair.Difference is null || metric.Criterion.IsHigherGood is not { } isHigherGood) return Claim.Undecided;
        return pair.Difference.Value > 0 == isHigherGood ? Claim.Better : Claim.Worse;
    }

    private static Judged Marked(
        Judged pair, MetricDefinition metric, SetOfRuns set, SetOfRuns reference, Criteria criteria)
    {
        bool areTwins = FirstTwinOf(reference) == FirstTwinOf(set);
        bool cannotDiffer = areTwins || (reference.RulesOut(metric) && set.RulesOut(metric));
        return pair with
        {
            IsCostOfChange = !criteria.IsPrimary(metric.Name) && PeriodChoice.IsCostOfChange(metric, reference, set),
            IsDiluted = UnequalDisturbances.Dilute(metric, set, reference),
            IsUntested = reference.Escapes(metric) || set.Escapes(metric),
            IsUnpaired = pair.IsUnpaired || AreUnranked(reference, set, metric),
            AreTwins = areTwins,
            CannotDiffer = cannotDiffer,
            SeedsNeeded = cannotDiffer ? null : pair.SeedsNeeded,
        };
    }

    private static string FirstTwinOf(SetOfRuns set) => set.Runs.First().Twin ?? set.Name;
}
