using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Scenarios.Evaluation;

/// <content>The comparisons of the parameter sets. ScenarioRuns.cs loads and selects the runs. A condition is a variant
/// in which the sets are also ranked, and a challenge is one in which the verdict must hold. The primary metrics are
/// those under <c>decides</c>; <c>Criteria.Deciding</c> supplies median finality if there are none.</content>
internal sealed partial record ScenarioRuns
{
    /// <summary>The verdicts in the variants under <c>challenge</c>.</summary>
    /// <param name="adjust">Is applied to each run of those variants first.</param>
    internal IReadOnlyList<VariedAnswer> JudgeChallenges(Func<Measurement, Measurement> adjust) =>
        Scenario.Challenge.Count == 0 ? [] : SensitivityStudy.Of(Comparable,
            [.. SelectVariants(Scenario.Challenge).Select(variant =>
                new OtherRuns(variant.Scenario.Variant!, "", [.. variant.Comparable.Select(adjust)]))],
            Scenario.Criteria).Answers;

    /// <summary>The verdicts on the sets, and whether they hold in the variants listed under <c>challenge</c>.
    /// </summary>
    public StudyComparison Comparison => CompareWith([]);

    /// <summary>As <see cref="Comparison"/>, but the given metrics are also judged in each period of a
    /// disturbance.</summary>
    internal StudyComparison CompareWith(IEnumerable<string> metrics) =>
        CompareSets(Scenario.Criteria with
        {
            OtherNamedMetrics = [.. metrics, .. Scenario.NamedMetrics.Select(metric => metric.Name)],
        });

    private StudyComparison CompareSets(Criteria criteria) => StudyComparison.Of(Comparable, criteria) with
    {
        Condition = ConditionName,
        SetsWithViolation = SetsWithViolation,
        Challenged = JudgeChallenges(run => run),
        AssumptionNames = [.. Scenario.Assumed.Select(assumption => assumption.Name.Text)],
        Conditions =
        [
            .. from variant in SelectVariants(Scenario.Conditions)
               where variant.Completed.Count > 0
               select new VariantComparison(variant.Scenario.Variant!,
                   StudyComparison.Of(variant.ConditionRuns,
                       criteria.WithDefaultPrimary) with { SetsWithViolation = variant.SetsWithViolation }),
        ],
        Shortlist = Shortlist,
    };

    /// <summary>How each scenario condition changes each primary metric; empty without conditions and limits.</summary>
    public IReadOnlyList<CostStudy> Costs => RunsByCondition.Count == 0 && ApplicableLimits.Count == 0
        ? []
        : CostsOf([.. PrimaryMetrics, .. PrimaryMetrics.SelectMany(RankingPeriods)]);

    private IEnumerable<MetricDefinition> PrimaryMetrics =>
        Scenario.Criteria.WithDefaultPrimary.Decides.Select(MetricCatalogue.Named);

    /// <summary>The periods of a primary latency by which sets are ranked: after the recovery and during the
    /// disturbance, each only if some run has it.</summary>
    private IEnumerable<MetricDefinition> RankingPeriods(MetricDefinition metric)
    {
        Measurement[] runs = [.. Variants.Prepend(this).SelectMany(variant => variant.Measured)];
        if (!Scenario.Criteria.WithDefaultPrimary.RanksByPeriod(metric.Name)) yield break;
        if (runs.Any(run => run.IsDisturbed)) yield return PeriodMetrics.In(metric.Name, Period.After);
        bool hasTemporaryDisturbance = runs.Any(run => run.Periods?.HasTemporaryDisturbance is true);
        if (hasTemporaryDisturbance) yield return PeriodMetrics.In(metric.Name, Period.During);
    }

    /// <summary>How each scenario condition changes the given metrics.</summary>
    public IReadOnlyList<CostStudy> CostsOf(IReadOnlyList<MetricDefinition> metrics) =>
    [
        // Expected downtime is weighted over all conditions, so it has no value for a single one. Show halts instead,
        // which a median downtime would hide.
        .. metrics
            .Select(metric => Scenario.IsWeighted && metric == WindowMetrics.Downtime ? WindowMetrics.Halted : metric)
            .Distinct()
            .Select(metric => CostStudy.Of(new VariantRuns(ConditionName, Comparable), RunsByCondition, metric)),
    ];

    /// <summary>The comparison of sets in the base case and every simulated model variant. It ranks by the first
    /// primary metric, in its first ranking period if it has any.</summary>
    public RobustnessStudy Robustness => RobustnessStudy.Of(
        RankingPeriods(PrimaryMetrics.First()).FirstOrDefault(PrimaryMetrics.First()),
        [
            .. from variant in Variants.Prepend(this)
               where variant.Completed.Count > 0 && variant.VariantCriteria.Decides.Count > 0
               orderby Scenario.Conditions.ToList().IndexOf(variant.ConditionName)
               select variant.SetComparison,
        ]);

    /// <summary>
    /// The criteria for comparing parameter sets within this model variant. Downtime is not a primary metric if the
    /// variant's condition has a probability (<c>chance</c>).
    /// </summary>
    private Criteria VariantCriteria => Scenario.HasChance
        ? Scenario.Criteria with { Decides = [.. Scenario.Criteria.Decides.Except([WindowMetrics.Downtime.Name])] }
        : Scenario.Criteria.WithDefaultPrimary;

    /// <summary>The comparison of sets in this model variant alone.</summary>
    private VariantComparison SetComparison
    {
        get
        {
            VariantRuns runs = ToVariantRuns(ConditionRuns);
            return new VariantComparison(ConditionName,
                StudyComparison.Of(runs.Runs, VariantCriteria) with { SetsWithViolation = SetsWithViolation })
            {
                ModelVariant = string.Join(", ", Scenario.Origin.Alternatives),
                SetsBreakingLimit = [.. Scenario.Sets.Select(set => set.Name).Where(BreaksLimit)],
            };

            bool BreaksLimit(string set) =>
                ApplicableLimits.Any(limit => limit.Judges(set, ConditionName)
                    && BoundJudge.ForLimits.Judge(limit, set, runs).Verdict is BoundVerdict.Missed);
        }
    }

    /// <summary>The sets that satisfy the scenario's limits; null without limits.</summary>
    private Shortlist? Shortlist =>
        ApplicableLimits.Count == 0 ? null : Shortlist.Of(ApplicableLimits, [AsComparableRuns, .. RunsByCondition]);

    private string ConditionName => Scenario.Condition;

    /// <summary>The scenario's <c>limits</c> that apply to this model variant or to a simulated condition.</summary>
    private IReadOnlyList<Bound> ApplicableLimits => [.. WrittenLimits
        .Where(limit => limit.AppliesUnder(ConditionName)
            || RunsByCondition.Any(runs => limit.AppliesUnder(runs.Condition)))];

    /// <summary>All of the scenario's <c>limits</c>. A limit on downtime is not checked in conditions that have a
    /// probability, as the base case's expected downtime includes those.</summary>
    internal IEnumerable<Bound> WrittenLimits => Scenario.Limits
        .Select(limit => limit.Limit.Metric != WindowMetrics.Downtime ? limit
            : limit with { ExcludedConditions = [.. Scenario.Chances.All.Select(chance => chance.Condition)] });

    private IReadOnlyList<VariantRuns> RunsByCondition =>
        [.. SelectVariants(Scenario.Conditions).Select(variant => variant.AsComparableRuns)];
}
