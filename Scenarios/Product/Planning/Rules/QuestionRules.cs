using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static System.StringComparison;

namespace FlowSim.Scenarios.Planning;

/// <summary>The runs of a scenario under all its conditions and model variants. The base case's runs come
/// first.</summary>
internal sealed record RunsOfVariants(PlannedRun[] Runs);

/// <summary>Checks that a scenario's runs can measure what the scenario asks for: its primary metrics (<c>decides</c>),
/// and its bounds, which are limits and expectations.</summary>
/// <remarks>A variant is a copy of the scenario under a condition, or under another model assumption. <c>challenge</c>
/// lists the variants that test whether the verdict holds.</remarks>
internal static class QuestionRules
{
    private const string OtherMetricAdvice = "name another metric";

    /// <summary>A run must have at least one view after the warm-up.</summary>
    public static void RejectTooShortRun((WrittenScenario Text, ParameterSet Set) read)
    {
        (WrittenScenario text, ParameterSet set) = read;
        if (set.Timeline.PlannedViews == 0)
            throw text.At.Error($"the target view time of set {set.Name} is {GoDuration.Format(set.Epoch.TargetView)}, "
                + "longer than the run; write a shorter 'target-view-time' or a longer 'duration'");
        if (text.WarmupViews >= set.Timeline.PlannedViews)
            throw text.WarmupAt.Error(
                FormattableString.Invariant($"the warm-up of {text.WarmupViews} views covers the whole run of ")
                + FormattableString.Invariant($"{set.Timeline.PlannedViews} views; write fewer 'warmup-views'"));
    }

    /// <summary>The rows (<c>cases</c>) of a grid must name existing nodes.</summary>
    public static void ValidateGridCases(Scenario scenario)
    {
        foreach (WrittenSelector selector in (scenario.Grid?.Grid.Cases ?? []).Select(layer => layer.Nodes)
            .OfType<WrittenSelector>())
            // Throws for unknown nodes.
            NodeSelection.NamesOf(selector, scenario);
    }

    /// <summary>
    /// Validates <c>chance</c>, the probability of a condition. It needs a study that measures downtime, and makes
    /// downtime a weighted sum over several runs. Downtime can then have no <c>expect</c> entry, nor a limit restricted
    /// to a condition with a <c>chance</c>.
    /// </summary>
    public static void ValidateChances(Scenario scenario)
    {
        if (scenario.Chances.All is not [var (_, _, at), ..]) return;
        MetricDefinition downtime = WindowMetrics.Downtime;
        if (!scenario.IsArmStudy || !scenario.ComparesSets || !scenario.MeasuresDowntime)
            throw at.Error($"'chance' weights the '{downtime.Name}' of an 'upgrade-study' with 'recovery: runbook' and "
                + "without 'rare-cause'; write such a study, or remove 'chance'");
        if (scenario.Expectations.FirstOrDefault(entry => entry.Limit.Metric == downtime) is { } expected)
            throw expected.At.Error($"with a 'chance', '{downtime.Name}' is a sum over several runs, and 'expect' "
                + "tests single runs; write it under 'limits', or expect 'sealing-lost'");
        foreach (WrittenBound limit in scenario.Limits.Where(entry => entry.Limit.Metric == downtime))
        {
            if (limit.Conditions.Count > 0 && scenario.Chances.All.Any(chance => limit.AppliesUnder(chance.Condition)))
                throw limit.At.Error($"'{downtime.Name}' includes every condition with a 'chance'; remove 'in'");
        }
    }

    /// <summary>Rejects a primary metric that neither the base case nor any condition can measure. Without conditions,
    /// every variant must measure it; with them, the variants of a challenge and its base case must.</summary>
    public static void ValidatePrimaryMetrics(RunsOfVariants allVariants)
    {
        Scenario scenario = allVariants.Runs[0].Scenario;
        foreach (YamlScalar primaryMetric in scenario.Decides)
        {
            MetricDefinition metric = MetricCatalogue.Named(primaryMetric.Text);
            bool isMeasuredSomewhere = allVariants.Runs
                .Any(run => MetricCatalogue.UnmetRequirement(metric, run.Spec) is null
                && IsBaseCaseOrCondition(run.Scenario.Variant));
            foreach (var variant in allVariants.Runs.GroupBy(run => run.Scenario.Variant))
            {
                bool isChallenged = variant.Key is null ? scenario.Challenge.Count > 0
                    : scenario.Challenge.Contains(variant.Key);
                if (!isMeasuredSomewhere || scenario.Conditions.Count == 0)
                    RejectUnmeasured(primaryMetric.At, metric, [.. variant]);
                else if (isChallenged)
                    RejectUnmeasured(primaryMetric.At, metric, [.. variant], AdviseOnBaseCase("'challenge'"));
            }
        }

        bool IsBaseCaseOrCondition(string? variant) => variant is null || scenario.Conditions.Contains(variant);
    }

    /// <summary>Refuses a command that varies only the base case, if that lacks a primary metric.</summary>
    public static void RejectWithoutBaseCase(string command, Scenario scenario)
    {
        if (scenario.Conditions.Count == 0) return;
        PlannedRun[] runs =
            [.. scenario.Sets.SelectMany(
                set => scenario.Seeds.Select(Plan.CreatePlannerForSet(scenario, set, checksInvariants: true)))];
        foreach (YamlScalar primaryMetric in scenario.Decides)
            RejectUnmeasured(primaryMetric.At, MetricCatalogue.Named(primaryMetric.Text), runs,
                AdviseOnBaseCase(command));
    }

    private static string AdviseOnBaseCase(string what) =>
        $"{what} tests only the base case, so move what it requires to the scenario, or use 'flowsim robustness'";

    /// <summary>Rejects a metric that no run can measure, if a limit, an expectation, a map's outcome or a grid's
    /// scoreboard uses it.</summary>
    /// <remarks>All given runs are under the same condition. A bound needs its metric only under the conditions where
    /// it applies.</remarks>
    public static void Metrics(PlannedRun[] runs)
    {
        Scenario scenario = runs[0].Scenario;
        string limitAdvice = scenario.Conditions.Count == 0
            ? OtherMetricAdvice
            : $"list under 'in' only the conditions where it can, or {OtherMetricAdvice}";
        foreach (WrittenBound limit in scenario.Limits.Where(limit => limit.AppliesUnder(scenario.Condition)))
            RejectUnmeasured(limit.At, limit.Limit.Metric, RunsJudgedBy(limit), limitAdvice);
        // An assumption that removes a metric leaves its expectation unknown, and must not stop a sensitivity analysis.
        // Nor does a condition make the file invalid, unless the expectation names it.
        bool variesAssumption = scenario.Origin.Alternatives.Any();
        bool isBaseCase = scenario.Condition is VariantComparison.BaseCase;
        IEnumerable<WrittenBound> expectations = scenario.Expectations.Where(expected => !variesAssumption
            && (expected.HasConditions || isBaseCase) && expected.AppliesUnder(scenario.Condition));
        foreach (WrittenBound expected in expectations)
        {
            RejectUnpaired(expected, scenario);
            // Files of format 1 accepted such expectations, and must still open.
            if (ScenarioMigration.MayExpectUnmeasuredMetrics(scenario)) continue;
            RejectUnmeasured(expected.At, expected.Limit.Metric, RunsJudgedBy(expected));
            if (expected.Than is { } reference) RejectUnmeasured(expected.At, expected.Limit.Metric, RunsOf(reference));
        }

        if (scenario.Map?.Map is { } map) RejectUnmeasured(map.OutcomeAt, map.Outcome.Metric, runs);
        if (scenario.Grid?.Grid is not { } grid) return;
        foreach (WrittenCondition condition in grid.Scoreboard.SelectMany(criterion => criterion.All))
        {
            GridLayer layer = grid.Cases.First(gridLayer =>
                string.Equals(gridLayer.Name.Text, condition.Case.Text, Ordinal));
            string[] cells = [.. grid.Strategies.Select(strategy =>
                ScenarioGrid.CellName(strategy, layer, grid.Sensitivities[0]))];
            RejectUnmeasured(condition.Case.At, condition.Outcome.Metric,
                [.. runs.Where(run => cells.Any(cell => IsInSet(run, cell)))]);
        }

        // A bound has pairs if it names a line of a sweep, which consists of several sets.
        PlannedRun[] RunsJudgedBy(Bound bound) =>
            bound.ReferenceBySet is null ? RunsOf(bound.Set) : [.. runs.Where(run => bound.AppliesTo(run.Set.Name))];

        PlannedRun[] RunsOf(string? set) => [.. runs.Where(run => set is null || IsInSet(run, set))];
    }

    /// <summary>Rejects a <c>than</c> that has no second set to compare, because that expectation would pass without a
    /// test.</summary>
    private static void RejectUnpaired(WrittenBound expected, Scenario scenario)
    {
        if (expected.ThanAt is not { } thanAt) return;
        if (scenario is { Sets.Count: 1, Tune: null })
            throw thanAt.Error("'than' needs a second set to compare; add one under 'sets', or remove 'than'");
        if (!scenario.ComparesSets)
            throw thanAt.Error("'than' needs paired runs, which this kind of study lacks; bound the metric itself");
    }

    private static void RejectUnmeasured(SourcePosition at, MetricDefinition metric,
        PlannedRun[] runs, string remedy = OtherMetricAdvice)
    {
        Requirement?[] unmetRequirements = [.. runs.Select(run => MetricCatalogue.UnmetRequirement(metric, run.Spec))];
        if (unmetRequirements.Length == 0 || unmetRequirements.Any(need => need is null)) return;
        string where = runs[0].Scenario switch
        {
            { Variant: { } variant } => $"under '{variant}'",
            { Conditions.Count: > 0 } => "in the base case ('calm')",
            _ => "here",
        };
        throw at
            .Error($"{metric.Name} cannot be measured {where}, as it requires {unmetRequirements[0]!.Text}; {remedy}");
    }

    private static bool IsInSet(PlannedRun run, string set) => string.Equals(run.Set.Name, set, Ordinal);

    /// <summary>Warns that <c>seeds: 5</c> means one seed, not five. Large numbers are unlikely to be counts.</summary>
    public static IEnumerable<Note> WarnOfSingleSeed(Scenario scenario)
    {
        const ulong LargestLikelyCount = 1_000;
        if (scenario is { HasBareSeed: true, Seeds: [> 1 and <= LargestLikelyCount and var seed] })
            yield return new Note("one seed",
                FormattableString.Invariant($"'seeds: {seed}' means one run per set, with seed number {seed}; ")
                + FormattableString.Invariant($"write 'seeds: 1..{seed}' for {seed} runs, or [{seed}] for one"));
    }

    /// <summary>Warns of each condition or assumption that has no effect on a set, as the set overrides the same
    /// keys.</summary>
    public static IEnumerable<Note> WarnOfCancelledOverrides(Scenario scenario) => scenario.CancelledOverrides
        .Select(cancelled => cancelled with
        {
            Set = scenario.Arms.FirstOrDefault(arm => arm.Set.Equals(cancelled.Set, Ordinal))?.Label ?? cancelled.Set,
        })
        .GroupBy(cancelled => cancelled.Variant)
        .Select(variant => new Note(OverrideText.Code, $"{OverrideText.Say(variant)} [{OverrideText.Code}]"));

    /// <summary>Warns if there are too few seeds to test the limits.</summary>
    public static IEnumerable<Note> WarnOfFewSeeds(Scenario scenario)
    {
        if (scenario.Limits.Any(limit => !limit.ForbidsSymptoms) && scenario.Seeds.Count < Median.MinRuns)
            yield return new Note("few seeds", "too few seeds to test whether a set meets the limits; "
                + FormattableString.Invariant($"use at least {Median.MinRuns}"));
    }
}
