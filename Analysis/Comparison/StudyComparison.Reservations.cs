using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <content>The reservations: rules that withhold a statistically significant verdict because it would mislead. The
/// better-looking set may have stalled longer, ended before its restarts, had a shorter period, or be the slower
/// network. The comparison's main part is in StudyComparison.cs.</content>
internal sealed partial record StudyComparison
{
    /// <summary>Withholds the verdicts that would mislead, and marks the pairs that no test can rank.</summary>
    private static ComparedMetric[] Reserved(ComparedMetric[] metrics, Study study, SetSample[] sets, Criteria criteria)
    {
        MetricComparison waits = study.Metrics.Single(metric => metric.Metric == StallGuard.Metric);
        // Like the verdicts, row i pairs set i with the sets from i + 1 on.
        int[][] longer = [.. Between(sets, waits, criteria, metrics.Max(metric => metric.Against.Count))
            .Select(against => against.Select(StallGuard.Longer).ToArray())];
        bool[] isCut = [.. sets.Select(set => CutRollouts.AreIn(set, criteria))];
        bool[] isStuck = [.. sets.Select(set => CutRollouts.AreStuckIn(set, criteria))];
        return Array.ConvertAll(metrics, metric => metric with
        {
            Against = [.. metric.Against.Select((others, first) =>
                others.Select((pair, k) => ReserveBoth(pair, metric, first, first + 1 + k)).ToArray())],
        });

        bool LacksRestarts(int set, int other) => isCut[set] || (isStuck[set] && !isStuck[other]);

        // A direction is a verdict with a margin of 0, so the same rules withhold it.
        PairedVerdict ReserveBoth(PairedVerdict pair, ComparedMetric metric, int first, int later)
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
            pair = Marked(pair, metric.Metric, set, reference, criteria) with
            {
                Verdict = WithoutHiddenHarm(ShortPeriods.Reserved(pair, metric, set, reference)),
                HidesHarm = WithoutHiddenHarm(leaning) != leaning,
            };
            return SlowerNetworks.Reserved(pair, metric.Metric, set, reference, criteria);

            VerdictKind WithoutHiddenHarm(VerdictKind verdict)
            {
                MetricDefinition withStalls = PeriodChoice.WithStalls(metric.Metric, reference, set);
                verdict = StallGuard.Reserved(verdict, withStalls, longer[first][later - first - 1]);
                return CutRollouts.Reserved(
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
    private static PairedVerdict Marked(
        PairedVerdict pair, MetricDefinition metric, SetSample set, SetSample reference, Criteria criteria)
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

    /// <summary>Whether a set overrides what a condition or variant behind the primary metrics changes.</summary>
    internal bool IsUntested(string set)
    {
        int index = IndexOf(set);
        return index >= 0 && Deciding.Any(metric => Groups[index].Escapes(metric.Metric));
    }

    /// <summary>Whether a set cannot be compared in a metric, because its nodes return at another time than the rules
    /// change.</summary>
    internal bool IsUnranked(string set, ComparedMetric metric)
    {
        int index = IndexOf(set);
        return index >= 0 && TimedRejoins.IsUnranked(Groups[index], metric.Metric);
    }

    private static bool AreComparable(SetSample set, SetSample other, MetricDefinition metric, Criteria criteria) =>
        criteria.ArePaired(set.Name, other.Name) && !set.Escapes(metric) && !other.Escapes(metric)
        && !AreUnranked(set, other, metric) && !UnequalDisturbances.Dilute(metric, set, other);

    private static bool AreUnranked(SetSample set, SetSample other, MetricDefinition metric) =>
        TimedRejoins.IsUnranked(set, metric) || TimedRejoins.IsUnranked(other, metric);

    private static string FirstTwinOf(SetSample set) => set.Runs.First().Twin ?? set.Name;
}
