using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Result;

/// <summary>
/// Whether the best parameter sets stay unbeaten in each case. A case is one condition with one model variant, and has
/// its own ranking.
/// </summary>
/// <param name="Tested">The sets under test: the winners or, without any, the unbeaten sets.</param>
/// <param name="Cases">The cases; the first is the base case with the assumed model.</param>
/// <param name="WorstCases">The worst case of each set in each primary metric with a preferred direction.</param>
public sealed record RobustnessResult(
    IReadOnlyList<string> Tested, IReadOnlyList<RobustnessCase> Cases, IReadOnlyList<WorstCase> WorstCases)
{
    /// <summary>The tested sets that lose under no condition or model variant. None is robust unless each variant takes
    /// effect in every set, some variant changes a run, and the sets can differ.</summary>
    public IReadOnlyList<string> Robust
    {
        get
        {
            if (Cases.Any(variant => variant.IsUntested)) return [];
            bool noVariantChangesRuns = Cases.Count > 1 && DistinctCases == 1;
            return noVariantChangesRuns || Cases.All(variant => variant.SetsCannotDiffer) ? [] : Unbeaten;
        }
    }

    /// <summary>The cases that tested something. It leaves out those that repeat the runs and losers of an earlier
    /// case, and those that some set overrides and that have no loser.</summary>
    internal IReadOnlyList<RobustnessCase> InformativeCases =>
    [
        .. Cases.Where(variant => !variant.IsUntested || variant.Losses.Count > 0)
            .DistinctBy(variant =>
                (variant.Digests ?? variant.Name, string.Join('\n', variant.Losses.Select(loss => loss.Set)))),
    ];

    internal int DistinctCases => InformativeCases.Count;

    /// <summary>The number of <see cref="InformativeCases"/> cases that a set loses.</summary>
    internal int CountCasesLostBy(string set) => (this with { Cases = InformativeCases }).LossesOf(set).Count();

    /// <summary>The tested sets that lose no case.</summary>
    internal IReadOnlyList<string> Unbeaten => [.. Tested.Where(set => !LossesOf(set).Any())];

    /// <summary>Assumptions that were not varied, because the scenario sets their values itself. Also the variants of a
    /// built-in profile that do not fit the network, as <c>ASSUMPTION=ALTERNATIVE</c>.</summary>
    public IReadOnlyList<string> NotVaried { get; init; } = [];

    /// <summary>Those of <see cref="NotVaried"/> that do not fit the network.</summary>
    internal IReadOnlyList<string> UnfitVariants { get; init; } = [];

    /// <summary>The cases that a set loses, those closest to the base case first.</summary>
    internal IEnumerable<(RobustnessCase Case, SetLoss Loss)> LossesOf(string set) =>
        from entry in Cases
        from loss in entry.Losses
        where loss.Set == set
        let departures = (entry.Condition is VariantComparison.BaseCase ? 0 : 1) + (entry.Variant is null ? 0 : 1)
        orderby departures
        select (entry, loss);

    /// <summary>Tests the best sets of a decision.</summary>
    /// <param name="variants">The sets in each case.</param>
    /// <param name="decision">The decision under the assumed model; null for one set.</param>
    internal static RobustnessResult Of(IReadOnlyList<VariantComparison> variants, Decision? decision)
    {
        IReadOnlyList<string> allSets = variants[0].Judged.Study.Sets;
        return Of(variants, decision is null ? allSets : BestSetsOf(decision), allSets);
    }

    private static IReadOnlyList<string> BestSetsOf(Decision decision)
    {
        if (decision.HasFrontrunner) return decision.Frontrunners;
        return decision.SetsAt(SetPlace.Unbeaten) is { Count: > 0 } unbeaten ? unbeaten : [decision.Ranking[0].Set];
    }

    /// <summary>Tests the robustness of the given sets.</summary>
    /// <param name="variants">The sets in each case.</param>
    /// <param name="competingSets">The sets that compete, the tested ones included.</param>
    internal static RobustnessResult Of(
        IReadOnlyList<VariantComparison> variants, IReadOnlyList<string> tested, IReadOnlyList<string> competingSets)
    {
        MetricDefinition[] metrics = StudyComparison.RankingMetricsIn([.. variants.Select(variant => variant.Judged)]);
        return new(tested, [.. variants.Select(variant => RobustnessCase.Of(variant, competingSets, metrics))],
        [
            .. from metric in metrics
               where metric.Criterion.IsHigherGood is not null
               from set in RobustnessStudy.Of(metric, variants).Sets
               where competingSets.Contains(set.Set) && set.ByVariant.Count > 0
               select WorstCase.Of(set, metric),
        ]);
    }
}

/// <summary>The comparison of the sets under one condition with one model variant.</summary>
/// <param name="Name">The case's name in reports.</param>
/// <param name="Condition">The condition; <c>calm</c> is the base case.</param>
/// <param name="Variant">The model variant; null for the assumed model.</param>
/// <param name="Outcome">The decision in this case alone.</param>
/// <param name="Winners">The winners in this case.</param>
/// <param name="Losses">The sets that are beaten, break a limit or halt.</param>
/// <param name="Estimates">The primary metrics of each set.</param>
public sealed record RobustnessCase(string Name, string Condition, string? Variant, DecisionOutcome Outcome,
    IReadOnlyList<string> Winners, IReadOnlyList<SetLoss> Losses, IReadOnlyList<MetricEstimate> Estimates)
{
    /// <summary>Whether some set overrides the condition or variant, so that its runs do not test it.</summary>
    internal bool IsUntested { get; private init; }

    /// <summary>Whether there are several sets, and all have the same runs whatever the seed.</summary>
    internal bool SetsCannotDiffer { get; private init; }

    /// <summary>The digests of all its runs; null if they are unknown.</summary>
    internal string? Digests { get; private init; }

    /// <summary>Decides between the competing sets in one case.</summary>
    /// <param name="rankingMetrics">The metrics that rank the sets in any case. The metrics by period among them are
    /// estimated too, after the primary metrics.</param>
    internal static RobustnessCase Of(VariantComparison variant, IReadOnlyList<string> competingSets,
        MetricDefinition[] rankingMetrics)
    {
        StudyComparison comparison = variant.Judged;
        Decision decision = new DecisionRule([variant], limits: null, competes: competingSets.Contains).Decide();
        SetLoss[] losses =
        [
            .. from set in decision.Ranking
               where set.Place is SetPlace.Beaten || set.IsRuledOut
               select new SetLoss(set.Set, set.Place, set.Place is SetPlace.Beaten ? LargestDefeat(set.Set) : null),
            // A set whose runs all violated an invariant is missing from the ranking.
            .. from set in competingSets
               where comparison.IndexOf(set) < 0 && comparison.SetsWithViolation.Contains(set)
               select new SetLoss(set, SetPlace.Halts, BeatenBy: null),
        ];
        IEnumerable<ComparedMetric> periodMetrics =
            rankingMetrics.Where(metric => RunPeriods.IsMetricByPeriod(metric.Name)).Select(comparison.Find)
                .OfType<ComparedMetric>();
        IEnumerable<MetricEstimate> estimates =
            from metric in comparison.Primary.Union(periodMetrics)
            from set in competingSets
            let estimate = comparison.FigureOf(metric, set)
            where estimate is not null
            select MetricEstimate.Of(estimate, metric.Metric, variant.Condition);
        string? modelVariant = variant.ModelVariant.Length == 0 ? null : variant.ModelVariant;
        return new RobustnessCase(
            variant.Name, variant.Condition, modelVariant, decision.Outcome, decision.Winners, losses, [.. estimates])
        {
            IsUntested = competingSets.Any(comparison.IsUntested),
            SetsCannotDiffer =
                comparison.Metrics[0].Others is [_, ..] others && others.All(set => set.AreIdenticalSets),
            Digests = comparison.Runs.Count == 0 || comparison.Runs.Any(run => run.Digest is null) ? null
                : string.Join(' ', comparison.Runs.Select(run => run.Digest)),
        };

        Contrast LargestDefeat(string set)
        {
            string victor = decision.Ranking.First(other => decision.Beats(other.Set, set)).Set;
            return Contrast.Between([variant], victor, set, study => study.RankingMetrics)
                .Where(contrast => contrast.IsBetterObservedOrAtWorst).MaxBy(contrast => contrast.SizeInMargins)!;
        }
    }
}

/// <summary>Why a set loses under one condition and model variant.</summary>
/// <param name="Place">Whether it is beaten, breaks a limit or halts.</param>
/// <param name="BeatenBy">The best set that beats this one, in the metric where it gains most; null if none
/// does.</param>
public sealed record SetLoss(string Set, SetPlace Place, Contrast? BeatenBy);

/// <summary>The condition and model variant under which a set does worst. A halt is worse than any value.</summary>
/// <param name="Metric">The primary metric.</param>
/// <param name="Case">The name of the case.</param>
/// <param name="Estimate">The value there; null if it was not measured.</param>
/// <param name="HaltedRuns">Runs that forked, halted or stalled there.</param>
/// <param name="Runs">All runs of the set there.</param>
public sealed record WorstCase(
    string Set, string Metric, string Case, IntervalEstimate? Estimate, int HaltedRuns, int Runs)
{
    internal static WorstCase Of(SetAcrossVariants set, MetricDefinition metric)
    {
        VariantSetResult worst = set.Worst;
        return new WorstCase(set.Set, metric.Name, worst.Variant.Name,
            IntervalEstimate.Of(worst.Estimated.Estimate, metric), worst.Broken.Total, worst.Estimated.Runs);
    }
}
