using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>Ranks parameter sets. A set beats another if, across the conditions, it is better in one primary metric and
/// worse in none. A single unbeaten eligible set wins, and several do if each beats the baseline.</summary>
/// <remarks>The constructor sorts the sets by their estimates, and finds which beats which. <see cref="Decide"/> then
/// excludes the ineligible sets, chooses the outcome from the unbeaten ones, and ranks all. DecisionRule.Baseline.cs
/// compares them with the baseline. A halt never helps a set: censored values count at their worst. Nor does a latency
/// that is lower only because the network is slower.</remarks>
internal sealed partial class DecisionRule
{
    private readonly IReadOnlyList<VariantComparison> conditions;
    private readonly Shortlist? limits;
    private readonly HarmComparison harms;

    /// <summary>The sets that their incorrect seals disqualify. They beat no set.</summary>
    private readonly HashSet<string> disqualified;

    /// <summary>The sets whose rollout the run's end cut short beat no set. Those whose rollout a stuck node ended beat
    /// only each other.</summary>
    private readonly string[] withUnfinishedRollout, withStuckRollout;

    /// <summary>All sets, those with the best point estimates first, and then those with the fewest symptoms.</summary>
    private readonly string[] sets;

    private readonly HashSet<(string Set, string Other)> beats = [];

    /// <summary>The pairs in which the first set has a significant gain of any size, and nothing against it.</summary>
    private readonly HashSet<(string Set, string Other)> ahead = [];

    /// <summary>Determines which sets beat which.</summary>
    /// <param name="conditions">The sets in each condition or model variant.</param>
    /// <param name="limits">The results of the limit checks; null without limits.</param>
    /// <param name="competes">Which sets take part; null for all. The verdicts on their pairs stay the same.</param>
    public DecisionRule(IReadOnlyList<VariantComparison> conditions, Shortlist? limits,
        Func<string, bool>? competes = null)
    {
        this.conditions = conditions;
        this.limits = limits;
        Baseline = conditions[0].Judged.Study.Sets[0];
        harms = new HarmComparison(conditions);
        string[] competing = [.. conditions[0].Judged.Study.Sets.Where(competes ?? (_ => true))];
        // No estimate makes up for more failures. A set that lacks an estimate, or gains by a slower network, is scored
        // as a tie (see Score), so it must lose that tie.
        sets = [.. competing.OrderBy(set => competing.Any(other => FailsMore(set, other))).ThenBy(Score)
            .ThenBy(IsUnranked).ThenBy(CountMissingEstimates).ThenBy(CountLeadsBySlowness)
            .ThenBy(CountRunsWithSymptoms)];
        disqualified =
            [.. sets.Where(set => harms.SealsMoreIncorrectly(set,
                [.. sets.Where(other => other != set && !EscapesCondition(other))]))];
        withUnfinishedRollout = SetsWhere(CutRollouts.HasCutRollout);
        // If every set is stuck, that separates none of them.
        withStuckRollout = SetsWhere(CutRollouts.HasStuckRollout);
        if (withStuckRollout.Length == competing.Length) withStuckRollout = [];
        foreach (string set in sets.Except(disqualified).Except(withUnfinishedRollout))
        {
            foreach (string other in withStuckRollout.Contains(set) ? withStuckRollout : sets)
            {
                Contrast[] contrasts = Compare(set, other);
                // A rollout that ended early was spared some restarts, so a withheld verdict may hide a trade-off.
                bool lacksRestarts = withUnfinishedRollout.Contains(other) || withStuckRollout.Contains(other);
                if (lacksRestarts && contrasts.Any(contrast => contrast.Verdict is VerdictKind.Incomplete)) continue;
                bool prevails = contrasts.Any(contrast => contrast.IsBetterObservedOrAtWorst), isAhead =
                    IsAheadWithoutLoss(contrasts);
                if (!(prevails || isAhead) || MayLose(contrasts)) continue;
                if (FailsMore(set, other) || SettlesLater(set, other)) continue;
                if (prevails) beats.Add((set, other));
                if (isAhead) ahead.Add((set, other));
            }
        }

        string[] SetsWhere(Func<SetSample, Criteria, bool> holds) => [.. competing.Intersect(
            conditions.SelectMany(variant => variant.Judged.Samples.Where(set => holds(set, variant.Judged.Criteria)))
                .Select(set => set.Name))];
    }

    /// <summary>The set that several winners must each beat, and with which the decision compares its leader.
    /// </summary>
    private string Baseline { get; }

    public Decision Decide()
    {
        var exclusions = sets.ToDictionary(set => set, ExclusionOf);
        string[] eligible = [.. sets.Where(set => exclusions[set] is null)];
        string[] undominated = [.. eligible.Where(set => !eligible.Any(other => beats.Contains((other, set))))];
        // Verdicts need not be transitive. If every eligible set is beaten, they form a cycle, so keep them all.
        if (undominated.Length == 0) undominated = eligible;
        undominated = OrderByWhoIsAhead(undominated);
        (string Set, string Other, Contrast[] Contrasts)[] pairs = ComparePairs(undominated);
        DecisionOutcome outcome = OutcomeOf([.. exclusions.Values], eligible, undominated,
            [.. pairs.Select(pair => pair.Contrasts)]);
        (string? leader, string? reference) = ChooseReportedPair();
        Contrast[] contrasts =
            reference is null ? []
                : [.. Compare(leader!, reference).OrderByDescending(contrast => contrast.SizeInMargins)];
        // The unbeaten sets keep their positions, but fill them in the order of their directions.
        Queue<string> leading = new(undominated);
        string[] ordered = Array.ConvertAll(sets, set => undominated.Contains(set) ? leading.Dequeue() : set);
        // SetPlace lists the best place first. Of the sets that halt, those with fewer halted runs rank higher.
        PlacedSet[] ranking =
        [
            .. ordered.Select(set => new PlacedSet(set, exclusions[set] ?? PlaceOf(set),
                [.. sets.Where(other => beats.Contains((set, other)))]) { HarmKinds = [.. harms.HarmsOf(set)] })
                .OrderBy(set => PlaceAtWorst(set, eligible))
                .ThenBy(set => set.Place is SetPlace.Halts ? harms.RunsWith(Harm.Halt, set.Set) : 0),
        ];
        bool hasFirstSet = outcome is DecisionOutcome.Winner or DecisionOutcome.Inconclusive;
        string[] unbeaten = hasFirstSet ? [.. ranking.Select(set => set.Set).Intersect(undominated)] : [];
        string[] rivals = RivalsOfFirst(unbeaten);
        BaselineStanding standing = CompareWithIncumbent(ranking, undominated, eligible);
        // The Answer is about the candidate or else the baseline, so more seeds must settle that set's rivals.
        string subject = standing.Candidate ?? Incumbent;
        return new Decision(outcome, ranking)
        {
            Best = outcome is DecisionOutcome.Winner ? [.. unbeaten.Except(rivals)] : [],
            NotRuledOut = [.. rivals.Where(set => !IsUnranked(set))],
            VersusRivals = [.. rivals.Where(set => !IsUnranked(set)).SelectMany(set => Compare(unbeaten[0], set))],
            SeedsNeeded = ForecastForFirst(unbeaten).SeedsAtMost,
            Forecast = ForecastForFirst([.. unbeaten.OrderBy(set => set != subject)]),
            Standing = standing,
            AreEquivalent = pairs.Length > 0 && pairs.All(pair => AreEqual(pair.Contrasts)),
            Contenders = [.. undominated.Where(set => IsContender(Compare(set, undominated[0])))],
            Leader = leader,
            Reference = reference,
            Gains = [.. contrasts.Where(contrast => contrast.IsGain)],
            Costs = [.. contrasts.Where(contrast => contrast.IsCost)],
            Open = [.. contrasts.Where(contrast => contrast is { IsGain: false, IsCost: false, IsEqual: false })],
            SetsWithUnfinishedRollout = withUnfinishedRollout,
            SetsWithStuckRollout = withStuckRollout,
            Unmeasured = [.. FindUnmeasuredMetrics()],
            SetsThatFailMore =
            [
                .. from set in sets
                   from harm in sets.SelectMany(other => harms.FailsMore(set, other)).Distinct()
                   select (set, harm),
            ],
            GainsFromSlowness =
                [.. FindGainsFromSlowness(undominated, eligible).OrderByDescending(contrast => contrast.SizeInMargins)],
            FewestSeeds = conditions[0].Judged.MinSeeds,
            MetricLeads = new(() => [.. FindMetricLeads(ranking)]),
        };

        (string? Leader, string? Reference) ChooseReportedPair()
        {
            if (undominated is []) return (null, null);
            if (undominated is [var only]) return (only, ReferenceOf(only, eligible));
            // Several sets win only if each beats the baseline, so that comparison is the evidence.
            if (outcome is DecisionOutcome.Winner) return (undominated[0], Incumbent);
            return MostInformativePair(pairs);
        }

        SetPlace PlaceOf(string set)
        {
            if (!undominated.Contains(set)) return SetPlace.Beaten;
            return outcome is DecisionOutcome.Winner ? SetPlace.Winner : SetPlace.Unbeaten;
        }

        static bool IsContender(Contrast[] versusBest) =>
            versusBest.Any(contrast => contrast.IsGain) || !versusBest.Any(contrast => contrast.IsSuspectedLoss);
    }

    /// <summary>Compares each pair of sets once. The baseline is always the second of its pair.</summary>
    private (string Set, string Other, Contrast[] Contrasts)[] ComparePairs(string[] among) =>
    [
        .. from first in among.Index()
           from other in among.Skip(first.Index + 1)
           let set = first.Item
           select set == Baseline ? (other, set, Compare(other, set)) : (set, other, Compare(set, other)),
    ];

    /// <summary>The leader of each primary metric and condition. If the limits leave no set, those without a halt are
    /// still compared.</summary>
    private IEnumerable<MetricLead> FindMetricLeads(PlacedSet[] ranking)
    {
        string[] mayLead = [.. ranking.Where(set => set.IsEligible).Select(placedSet => placedSet.Set)
            .Where(set => !sets.Any(other => FailsMore(set, other)))];
        if (mayLead is [])
        {
            mayLead = [.. ranking.Where(set => set.Place is not (SetPlace.Halts or SetPlace.SealsIncorrectly))
                .Select(placedSet => placedSet.Set)];
        }
        string[] ruledOut = [.. sets.Except(mayLead)];
        return from variant in conditions
               from metric in variant.Judged.RankingMetrics
               let ordered = mayLead.OrderBy(set => LacksEstimate(variant, metric, set))
                   .ThenBy(set => Score(variant, metric, set))
                   .ThenBy(set => FasterSetsWithHigherLatency(variant, metric, set).Count())
               select MetricLead.Of([.. ordered], ruledOut, Baseline,
                   (set, other) => Contrast.Between([variant], set, other, _ => [metric]).FirstOrDefault()) into lead
               where lead is not null
               select lead;

        // An estimate from half of the runs or fewer does not describe the set.
        static bool LacksEstimate(VariantComparison variant, ComparedMetric metric, string set) =>
            variant.Judged.FigureOf(metric, set) is not { Estimate: { } known } estimate
                || 2 * known.N <= estimate.Runs;
    }

    private DecisionOutcome OutcomeOf(SetPlace?[] exclusions, string[] eligible, string[] undominated,
        Contrast[][] pairs)
    {
        if (exclusions.Contains(SetPlace.MissingRuns)) return DecisionOutcome.Inconclusive;
        if (eligible.Length == 0)
        {
            return exclusions.Contains(SetPlace.LimitUnconfirmed)
                ? DecisionOutcome.Inconclusive
                : DecisionOutcome.NoneEligible;
        }

        if (FindUnmeasuredMetrics().Any() || undominated.Intersect([.. withUnfinishedRollout, .. withStuckRollout])
            .Any()) return DecisionOutcome.Inconclusive;
        Contrast[] falseGains = [.. FindGainsFromSlowness(undominated, eligible)];
        if (undominated.Length == 1 && falseGains is []) return DecisionOutcome.Winner;
        if (pairs.Any(IsTradeOff)) return DecisionOutcome.TradeOff;
        if (pairs.Any(IsOneSided) || undominated.Any(set => TrailsAtWorst(set, eligible)))
            return DecisionOutcome.Inconclusive;
        if (falseGains is not []) return UnrankedOrInconclusive(falseGains, pairs);
        if (undominated.All(BeatsIncumbent)) return DecisionOutcome.Winner;
        if (undominated.Any(set => conditions.Any(variant => variant.Judged.LacksPeriod(set))))
            return DecisionOutcome.Inconclusive;
        // If only some of the leaders beat the baseline, "equivalent" would hide that a change pays.
        if (pairs.All(AreEqual) && !undominated.Any(BeatsIncumbent)) return DecisionOutcome.Equivalent;
        return UnrankedOrInconclusive(pairs.SelectMany(contrasts => contrasts), pairs);
    }

    private static DecisionOutcome UnrankedOrInconclusive(IEnumerable<Contrast> differences, Contrast[][] pairs) =>
        differences.Any(contrast => contrast is { Verdict: VerdictKind.Differs, HasBetterDirection: false })
        && pairs.All(contrasts => contrasts.All(contrast => contrast.IsEqual || !contrast.HasBetterDirection))
            ? DecisionOutcome.Unranked
            : DecisionOutcome.Inconclusive;

    /// <summary>The latencies that unbeaten sets lower by being slower. Such a set cannot win, as its lead over a third
    /// set may have the same cause.</summary>
    private IEnumerable<Contrast> FindGainsFromSlowness(string[] undominated, string[] eligible) =>
        from set in undominated
        where CountLeadsBySlowness(set) > 0
        from other in eligible
        where !beats.Contains((set, other))
        from contrast in Compare(set, other)
        where contrast is { IsDueToSlowness: true, Difference.Value: < 0 }
        select contrast;

    /// <summary>A set's place, lowered if it would break a limit or be beaten with its censored runs at their
    /// worst.</summary>
    private SetPlace PlaceAtWorst(PlacedSet set, string[] eligible)
    {
        if (set.Place is SetPlace.Winner || set.IsRuledOut) return set.Place;
        bool breaksLimit = limits is not null && limits.Sets.Any(standing =>
            standing.Set == set.Set && standing.Checks.Any(check => check.IsBeyondAtWorst));
        if (breaksLimit) return SetPlace.BreaksLimit;
        return TrailsAtWorst(set.Set, eligible) ? SetPlace.Beaten : set.Place;
    }

    /// <summary>Whether a set has halted runs, and trails another set when those runs get worst-case values.</summary>
    private bool TrailsAtWorst(string set, string[] eligible) => conditions.Any(variant => HasHaltedRun(variant, set))
        && eligible.Any(other => beats.Contains((other, set))
            || (double.IsPositiveInfinity(Score(set)) && double.IsFinite(Score(other)))
            || (Compare(other, set) is var contrasts && contrasts.Any(contrast => contrast.AtWorst.Sign > 0)
                && !MayLose(contrasts)));

    private int CountMissingEstimates(string set) => conditions.Sum(variant =>
        variant.Judged.RankingMetrics.Count(metric => variant.Judged.FigureOf(metric, set)?.Estimate is null));

    private int CountRunsWithSymptoms(string set) => conditions.Sum(variant =>
        HarmComparison.RunsOf(variant, set).Count(run => run[HealthObserver.Symptoms.Name] > 0));

    private bool FailsMore(string set, string other) => !EscapesCondition(other) && harms.FailsMore(set, other).Any();

    /// <summary>Whether a set lacks a period that the other has, such as that after the recovery. It might be worse
    /// there.</summary>
    private bool SettlesLater(string set, string other) =>
        conditions.Any(variant => variant.Judged.LacksPeriod(set) && !variant.Judged.LacksPeriod(other));

    private bool EscapesCondition(string set) => conditions.Any(variant => variant.Judged.IsUntested(set));

    private static bool HasHaltedRun(VariantComparison variant, string set) =>
        HarmComparison.RunsOf(variant, set).Any(CensoredValues.IsHalted);

    /// <summary>The primary metrics that no set measured. A latency is measured if any of its ranking periods
    /// is.</summary>
    private IEnumerable<string> FindUnmeasuredMetrics() =>
        (from variant in conditions
         from metric in variant.Judged.RankingMetrics
         let name = metric.Metric.Name
         select (Asked: variant.Judged.Criteria.IsPrimary(name) ? name
             : PeriodMetrics.WithoutPeriod(name), Metric: metric))
        .GroupBy(entry => entry.Asked, entry => entry.Metric)
        .Where(same => same.All(metric =>
            metric.Baseline.Estimate is null && metric.Others.All(other => other.Figure.Estimate is null)))
        .Select(same => same.First().Metric.Name);

    /// <summary>Whether there is a loss. A suspected one counts, as the adjustment for multiplicity may hide
    /// it.</summary>
    private static bool MayLose(Contrast[] contrasts) =>
        contrasts.Any(contrast => contrast.IsCost || contrast.IsSuspectedLoss);

    private static bool IsTradeOff(Contrast[] contrasts) =>
        contrasts.Any(contrast => contrast.IsGain) && contrasts.Any(contrast => contrast.IsCost);

    /// <summary>Whether one of two unbeaten sets is significantly better in any primary metric.</summary>
    private static bool IsOneSided(Contrast[] contrasts) =>
        contrasts.Any(contrast => contrast.IsGain || contrast.IsCost);

    private static bool AreEqual(Contrast[] contrasts) =>
        contrasts.Length > 0 && contrasts.All(contrast => contrast.IsEqual);

    /// <summary>The pair of unbeaten sets that shows best why there is no winner. In order of preference: a trade-off,
    /// a one-sided pair, a pair that is not equal, and a pair with the baseline.</summary>
    private (string, string) MostInformativePair((string Set, string Other, Contrast[] Contrasts)[] pairs)
    {
        (string set, string other, Contrast[] contrasts) = pairs.OrderByDescending(pair => IsTradeOff(pair.Contrasts))
            .ThenByDescending(pair => IsOneSided(pair.Contrasts)).ThenBy(pair => AreEqual(pair.Contrasts))
            .ThenByDescending(pair => pair.Other == Baseline).First();
        // The first set is named as the leader, so it must not be the one that is worse, or lower by being slower.
        bool isSlower = contrasts.Any(contrast => contrast is { IsDueToSlowness: true, Difference.Value: < 0 });
        if (isSlower && !IsOneSided(contrasts)) return (other, set);
        return !IsTradeOff(contrasts) && contrasts.Any(contrast => contrast.IsCost) ? (other, set) : (set, other);
    }

    /// <summary>The set to compare a leader with: the baseline if the leader beats it, else the best set it
    /// beats.</summary>
    private string? ReferenceOf(string set, string[] eligible) =>
        eligible.Concat(sets).Prepend(Baseline).FirstOrDefault(other => beats.Contains((set, other)))
        ?? sets.Prepend(Baseline).FirstOrDefault(other => other != set);

    private Contrast[] Compare(string set, string other) =>
        EscapesCondition(set) || EscapesCondition(other) ? []
            : [.. Contrast.Between(conditions, set, other, all => all.RankingMetrics)];

    /// <summary>Why a set is not eligible; null if it is.</summary>
    public SetPlace? ExclusionOf(string set)
    {
        if (EscapesCondition(set)) return SetPlace.MissingRuns;
        SetStanding? standing = limits?.Sets.FirstOrDefault(setStanding => setStanding.Set == set);
        // A halt excludes a set even if all sets halt, as its metrics cover only the time before the halt.
        if (conditions.Any(variant => Halts(variant, set))) return SetPlace.Halts;
        if (disqualified.Contains(set)) return SetPlace.SealsIncorrectly;
        if (standing is { IsRuledOut: true } || conditions.Any(variant => variant.SetsBreakingLimit.Contains(set)))
            return SetPlace.BreaksLimit;
        bool lacksRuns = conditions.Select(variant => variant.Judged)
            .Any(judged => (judged.FigureOf(judged.Metrics[0], set)?.Runs ?? 0) < judged.Study.Seeds);
        if (lacksRuns) return SetPlace.MissingRuns;
        return standing is { MeetsAllLimits: false } ? SetPlace.LimitUnconfirmed : null;
    }

    /// <summary>Whether any run of a set halted, forked or violated an invariant. In an upgrade study a halt is a
    /// paired metric instead, and eliminates no set.</summary>
    private static bool Halts(VariantComparison variant, string set)
    {
        if (variant.Judged.SetsWithViolation.Contains(set)) return true;
        int index = variant.Judged.IndexOf(set);
        if (index < 0) return false;
        if (variant.Judged.IsUpgrade) return variant.Judged.Broken[index].Forked > 0;
        return variant.Judged.Broken[index].Total > 0 || variant.Judged.Samples[index].Runs.Any(Harm.EndsHalted);
    }

    /// <summary>Whether no primary metric ranks a set.</summary>
    private bool IsUnranked(string set) =>
        conditions.All(variant => variant.Judged.RankingMetrics.All(metric => variant.Judged.IsUnranked(set, metric)));
}
