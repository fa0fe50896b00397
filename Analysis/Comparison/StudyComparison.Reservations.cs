using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <content>The reservations: rules that withhold a statistically significant verdict because it would mislead. The
/// better-looking set may have stalled longer, ended before its restarts, had a shorter period, or be the slower
/// network. The comparison's main part is in StudyComparison.cs.</content>
internal sealed partial record StudyComparison
{
    /// <summary>Withholds the verdicts that would mislead, and marks the pairs that no test can rank.</summary>
    private static ComparedMetric[] WithReservations(ComparedMetric[] metrics, Study study, SetSample[] sets,
        Criteria criteria)
    {
        MetricComparison waits = study.Metrics.Single(metric => metric.Metric == StallGuard.Metric);
        // Like the verdicts, row i pairs set i with the sets from i + 1 on.
        int[][] whichStalledLonger =
            [.. PairDifferences(sets, waits, criteria, metrics.Max(metric => metric.Against.Count))
            .Select(against => against.Select(StallGuard.WhichStalledLonger).ToArray())];
        bool[] hasCutRollout = [.. sets.Select(set => CutRollouts.HasCutRollout(set, criteria))];
        bool[] hasStuckRollout = [.. sets.Select(set => CutRollouts.HasStuckRollout(set, criteria))];
        return Array.ConvertAll(metrics, metric => metric with
        {
            Against = [.. metric.Against.Select((others, first) =>
                others.Select((pair, offset) => ReserveVerdictAndDirection(pair, metric, first, first + 1 + offset))
                    .ToArray())],
        });

        bool LacksRestarts(int set, int other) =>
            hasCutRollout[set] || (hasStuckRollout[set] && !hasStuckRollout[other]);

        // A direction is a verdict with a margin of 0, so the same rules withhold it.
        PairedVerdict ReserveVerdictAndDirection(PairedVerdict pair, ComparedMetric metric, int first, int later)
        {
            PairedVerdict reserved = Reserve(pair, metric, first, later);
            if (pair.Direction is not { } direction) return reserved;
            if (pair.Verdict == direction.AsVerdict())
                return reserved with { Direction = reserved.Verdict.AsDirection() };
            PairedVerdict anySize = Reserve(
                pair with { Verdict = direction.AsVerdict() }, metric with { Margin = 0 }, first, later);
            return reserved with { Direction = anySize.Verdict.AsDirection() };
        }

        PairedVerdict Reserve(PairedVerdict pair, ComparedMetric metric, int first, int later)
        {
            (SetSample reference, SetSample set) = (sets[first], sets[later]);
            VerdictKind leaning = Leaning(pair, metric.Metric);
            pair = WithFlags(pair, metric.Metric, set, reference, criteria) with
            {
                Verdict = WithoutHiddenHarm(ShortPeriods.WithholdIfExplained(pair, metric, set, reference)),
                HidesHarm = WithoutHiddenHarm(leaning) != leaning,
            };
            return SlowerNetworks.WithholdIfFavoursSlower(pair, metric.Metric, set, reference, criteria);

            VerdictKind WithoutHiddenHarm(VerdictKind verdict)
            {
                MetricDefinition withStalls = PeriodChoice.WithStalls(metric.Metric, reference, set);
                verdict = StallGuard.Guarded(verdict, withStalls, whichStalledLonger[first][later - first - 1]);
                return CutRollouts.WithholdIfFavoursCut(
                    verdict, metric.Metric, LacksRestarts(later, first), LacksRestarts(first, later));
            }
        }
    }

    /// <summary>The verdict in the direction of the typical difference.</summary>
    private static VerdictKind Leaning(PairedVerdict pair, MetricDefinition metric)
    {
        if (pair.Difference is null || metric.Criterion.IsHigherGood is not { } isHigherGood)
            return VerdictKind.Undecided;
        return (pair.Difference.Value > 0) == isHigherGood ? VerdictKind.Better : VerdictKind.Worse;
    }

    /// <summary>Sets the flags that say why a pair of sets cannot be ranked in a metric.</summary>
    private static PairedVerdict WithFlags(
        PairedVerdict pair, MetricDefinition metric, SetSample set, SetSample reference, Criteria criteria)
    {
        bool areTwins = FirstIdenticalSetOf(reference) == FirstIdenticalSetOf(set);
        bool cannotDiffer = areTwins || (reference.RulesOut(metric) && set.RulesOut(metric));
        return pair with
        {
            IsCostOfChange = !criteria.IsPrimary(metric.Name) && PeriodChoice.IsCostOfChange(metric, reference, set),
            IsDiluted = UnequalDisturbances.AreIncomparable(metric, set, reference),
            IsUntested = reference.OverridesVariantIn(metric) || set.OverridesVariantIn(metric),
            IsUnpaired = pair.IsUnpaired || AreUnranked(reference, set, metric),
            AreIdenticalSets = areTwins,
            CannotDiffer = cannotDiffer,
            SeedsNeeded = cannotDiffer ? null : pair.SeedsNeeded,
        };
    }

    /// <summary>Whether a set overrides what a condition or variant behind the primary metrics changes.</summary>
    internal bool IsUntested(string set)
    {
        int index = IndexOf(set);
        return index >= 0 && RankingMetrics.Any(metric => Samples[index].OverridesVariantIn(metric.Metric));
    }

    /// <summary>Whether a set cannot be compared in a metric, because its nodes return at another time than the rules
    /// change.</summary>
    internal bool IsUnranked(string set, ComparedMetric metric)
    {
        int index = IndexOf(set);
        return index >= 0 && TimedRejoins.IsUnranked(Samples[index], metric.Metric);
    }

    private static bool AreComparable(SetSample set, SetSample other, MetricDefinition metric, Criteria criteria) =>
        criteria.ArePaired(set.Name, other.Name) && !set.OverridesVariantIn(metric) && !other.OverridesVariantIn(metric)
        && !AreUnranked(set, other, metric) && !UnequalDisturbances.AreIncomparable(metric, set, other);

    private static bool AreUnranked(SetSample set, SetSample other, MetricDefinition metric) =>
        TimedRejoins.IsUnranked(set, metric) || TimedRejoins.IsUnranked(other, metric);

    private static string FirstIdenticalSetOf(SetSample set) => set.Runs.First().IdenticalSet ?? set.Name;
}
