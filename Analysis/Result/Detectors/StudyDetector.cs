using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using MathNet.Numerics.Distributions;

namespace FlowSim.Analysis.Result;

/// <summary>Detects what weakens a study's conclusion: broken limits, rare outages, contradicted estimates, and users'
/// rules whose results were clamped.</summary>
internal static class StudyDetector
{
    /// <summary>The fewest seeds with a random outage that count as sufficient evidence.</summary>
    private const int MinOutages = 5;

    /// <summary>The rate of false alarms about the halt risks of a whole study.</summary>
    private const double Alpha = 0.01;

    /// <summary>Each limit that an endorsed set breaks in some runs, under its worst condition, and those that a
    /// scenario's only set may break. The verdict may omit such a limit, because the median meets it or the scenario
    /// asks about something else.</summary>
    public static IEnumerable<BoundResult> FindBrokenLimits(ScenarioResult result) =>
        result.JudgedBounds.Breaches is [] ? [] : ListEndorsedSets(result).SelectMany(result.JudgedBounds.BreachesOf)
            .Where(limit => limit.RareBreach is not null || result.Sets.Count == 1)
            .OrderByDescending(limit => limit.Verdict)
            .ThenByDescending(limit => limit.RareBreach?.Share)
            .DistinctBy(limit => (limit.Set, limit.PlainText));

    /// <summary>A limit that runs break or may break. Only the worst run is selected, as an example.</summary>
    public static Finding OfLimit(ScenarioResult result, BoundResult limit)
    {
        FindingScope scope = new(limit.Set, limit.Condition == result.Conditions[0] ? null : limit.Condition);
        RareBreach? rare = limit.RareBreach;
        FindingEvidence counts = rare is null ? new() : new(rare.Runs, rare.Total);
        double? worst = rare?.Worst.Value ?? limit.UnmetEstimate?.Value;
        FindingEvidence evidence =
            counts with { Metric = limit.Metric, Value = worst, Cause = JsonName.Of(limit.State) };
        return new Finding(scope, evidence).WithRuns(result, run => rare is not null && run[limit.Metric] == worst);
    }

    /// <summary>The waits without an end on which a limit's metric falls in the worst run; null for none.</summary>
    public static EndlessWaits? FindEndlessWaits(ScenarioResult result, BoundResult limit) =>
        result.RunsOf(limit.Set, limit.Condition).Select(run => EndlessQuantiles.InRun(run, limit.Metric))
            .MaxBy(waits => waits?.Share);

    public static Finding OfOperators(ScenarioResult result, LargeOperators operators)
    {
        string set = result.Arms.FirstOrDefault(arm => arm.Set == operators.Set)?.Label ?? operators.Set;
        FindingEvidence evidence =
            new(operators.Runs, operators.OfRuns) { Value = operators.Chance, Cause = operators.All[0].Name };
        return new Finding(new FindingScope(set, operators.Condition), evidence)
            .WithRuns(result, run => run.Key == operators.Example);
    }

    public static IEnumerable<Finding> DetectFewOutages(ScenarioResult result) =>
        result is { SeedsWithOutage: < MinOutages and { } seeds, Runs: > 0 } && seeds < result.Seeds
            ? [new(new FindingScope(), new FindingEvidence(seeds, result.Seeds))]
            : [];

    /// <summary>The arms whose halts are improbable at either end of the estimated risk's confidence interval.
    /// </summary>
    public static IEnumerable<ArmHaltRisk> FindContradictedRisks(ScenarioResult result) =>
        from arm in result.HaltRisk?.Estimated ?? []
        where arm.Condition is not ArmHaltRisk.ByChance
        let risk = arm.AsWritten!.Risk
        let halts = arm.Halts
        let chanceOfSoFew = Binomial.CDF(risk.Low!.Value, halts.Total, halts.Events)
        let chanceOfSoMany = Binomial.CDF(1 - risk.High!.Value, halts.Total, halts.Total - halts.Events)
        where Math.Min(chanceOfSoFew, chanceOfSoMany) < Alpha / (2 * result.HaltRisk!.Arms.Count)
        select arm;

    public static IEnumerable<Finding> DetectClamping(ScenarioResult result) =>
    [
        .. DetectClamping(result, "controller", clamps => clamps.Controller),
        .. DetectClamping(result, "timeout", clamps => clamps.Timeouts),
    ];

    /// <summary>The sets that the verdict endorses, or else those that no limit rules out.</summary>
    private static IEnumerable<string> ListEndorsedSets(ScenarioResult result) => result switch
    {
        { Tune: { } tune } => tune.Chosen.Select(proposedSet => proposedSet.Set).DefaultIfEmpty(tune.Today),
        { Sets.Count: 1 } => result.Sets,
        { Committees: { } sizes } =>
            sizes.Where(committee => committee.MeetsLimits is true).Select(committee => committee.Set),
        { Decision: { } decision } when RankingLeaders.Recommended(result, decision) is [_, ..] best =>
            best.Union(decision.Ranking.Where(set => set.IsEligible && result.HasDefaultMetric).Select(set => set.Set)),
        _ => result.Sets.Except(result.JudgedBounds.RuledOutSets),
    };

    private static IEnumerable<Finding> DetectClamping(
        ScenarioResult result, string ruleName, Func<RuleClamps, ClampCount> countOf) =>
        from sample in result.Samples
        let runs = sample.Runs.Where(run => run.Clamps is not null)
            .Select(run => (run.Key, Count: countOf(run.Clamps!))).ToArray()
        let affected = runs.Where(run => run.Count.Raised + run.Count.Lowered > 0).Select(run => run.Key).ToArray()
        where affected.Length > 0
        let calls = (double)runs.Sum(run => run.Count.Calls)
        let raised = runs.Sum(run => run.Count.Raised) / calls
        let lowered = runs.Sum(run => run.Count.Lowered) / calls
        select new Finding(sample.Scope,
            new FindingEvidence(affected.Length, sample.Runs.Count) { Cause = ruleName, Value = raised + lowered })
        {
            AffectedKeys = affected,
            ClampedShares = (raised, lowered),
        };
}
