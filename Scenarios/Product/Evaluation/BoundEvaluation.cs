using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>Judges a scenario's bounds: its expectations (<c>expect</c>), which can fail the command, and its
/// <c>limits</c>, which exclude sets from the ranking.</summary>
/// <remarks>The result shows the verdicts over all cached runs. But only the runs that the command selected, as with
/// <c>--seed</c>, can fail it. A bound with <c>than</c> applies to the difference from a reference set, paired by
/// seed.</remarks>
internal sealed class BoundEvaluation(ScenarioRuns scenarioRuns)
{
    public JudgedBounds All =>
        new([.. WrittenExpectations, .. ExpectationsOverAllRuns, .. JudgeInEachCondition(JudgeLimits)], rankedSets: []);

    /// <summary>The messages on the expectations that the command's own runs do not meet.</summary>
    public IReadOnlyList<string> FailureMessages
    {
        get
        {
            if (StatusOfMiss is ResultStatus.Ok) return [];
            return [.. ExpectationsOverSelectedRuns
                .SelectMany(bound => Expected.DescribeMiss(scenarioRuns.Scenario, bound))
                .Select(line => line.Text)];
        }
    }

    /// <summary>Each expectation without any run, so that one that applies to no run is still counted.</summary>
    private IEnumerable<BoundResult> WrittenExpectations => scenarioRuns.Scenario.Expectations.Select((bound, entry) =>
        new BoundResult(BoundKey.Expect, entry) { Check = new(bound, Set: "", Condition: "", []), IsListed = false });

    /// <summary>The status that a missed expectation causes. A grid exists to show which cells fail, so a miss there
    /// does not fail the command, unless the grid comes from an upgrade study.</summary>
    private ResultStatus StatusOfMiss =>
        scenarioRuns.Scenario.Grid is null || scenarioRuns.IsStudy ? ResultStatus.CheckFailed : ResultStatus.Ok;

    private BoundResult[] ExpectationsOverAllRuns =>
        field ??= [.. JudgeInEachCondition(JudgeExpectations).OrderBy(bound => bound.Entry)];

    private BoundResult[] ExpectationsOverSelectedRuns =>
        field ??= [.. JudgeInEachCondition(variant => JudgeExpectations(variant.OnlyRequested))
            .OrderBy(bound => bound.Entry)];

    /// <summary>Judges a scenario's expectations in some of its runs.</summary>
    /// <param name="runsWithReference">Given a reference set, returns the runs including that set's; null to use
    /// <paramref name="variant"/> as it is.</param>
    public static IEnumerable<BoundResult> JudgeExpectations(
        Scenario scenario, VariantRuns variant, Func<string, VariantRuns>? runsWithReference = null) =>
        from entry in scenario.Expectations.Index()
        let bound = entry.Item
        from set in SetsJudgedBy(bound, variant)
        let runs = bound.ReferenceOf(set) is { } reference && runsWithReference is not null
            ? runsWithReference(reference) : variant
        let check = Expected.JudgeOf(scenario, set).Judge(bound, set, runs)
        select new BoundResult(BoundKey.Expect, entry.Index) { Check = check };

    /// <summary>A problem for each expectation, set and condition that is not met.</summary>
    public IEnumerable<ResultProblem> FindProblems()
    {
        var failingInSelection =
            ExpectationsOverSelectedRuns.Where(bound => bound.Verdict is not BoundVerdict.Met).ToDictionary(KeyOf);
        foreach (BoundResult overAllRuns in ExpectationsOverAllRuns)
        {
            // A few selected pairs can miss a bound that the median of all pairs meets.
            BoundResult? unmet = overAllRuns.Verdict is BoundVerdict.Met
                ? failingInSelection.GetValueOrDefault(KeyOf(overAllRuns)) : overAllRuns;
            if (unmet is null) continue;
            yield return ProblemOf(unmet) with
            {
                IsOutsideSelection = !failingInSelection.ContainsKey(KeyOf(overAllRuns))
            };
        }

        static (int, string, string) KeyOf(BoundResult bound) => (bound.Entry, bound.Set, bound.Condition);
    }

    private static IEnumerable<string> SetsJudgedBy(Bound bound, VariantRuns variant) => variant.Runs
        .Select(run => run.Key).Concat(variant.Violations).Select(run => run.Set).Distinct()
        .Where(set => bound.Judges(set, variant.Condition));

    private IEnumerable<BoundResult> JudgeInEachCondition(Func<ScenarioRuns, IEnumerable<BoundResult>> judge) =>
        scenarioRuns.SelectVariants(scenarioRuns.Scenario.Conditions).Prepend(scenarioRuns)
            .SelectMany(judge, WithRequirement);

    /// <summary>Adds what a run would need in order to measure a bound's metric, if it could not.</summary>
    private static BoundResult WithRequirement(ScenarioRuns variant, BoundResult bound)
    {
        if (bound.Cause is not UnknownCause.NotMeasured) return bound;
        Requirement? lacking = variant.Completed.Where(completed => completed.Run.Set.Name == bound.Set)
            .Select(completed => MetricCatalogue.UnmetRequirement(bound.Check.Bound.Limit.Metric, completed.Run.Spec))
            .FirstOrDefault();
        return bound with { MissingRequirement = lacking?.Text };
    }

    private IEnumerable<BoundResult> JudgeExpectations(ScenarioRuns variant) =>
        JudgeExpectations(variant.Scenario, variant.ToVariantRuns(variant.Measured), reference =>
            variant.WithReference(reference).AsComparableRuns);

    private IEnumerable<BoundResult> JudgeLimits(ScenarioRuns variant)
    {
        if (scenarioRuns.Scenario.Limits.Count == 0) return [];
        VariantRuns runs = variant.AsComparableRuns;
        VariantRuns baseCase = scenarioRuns.AsComparableRuns;
        // A set of the base case that has no runs under this condition is not shown to meet its limits.
        return from entry in scenarioRuns.WrittenLimits.Index()
               let withRuns = SetsJudgedBy(entry.Item, runs).ToArray()
               from set in withRuns.Union(SetsJudgedBy(entry.Item, baseCase with { Condition = runs.Condition }))
               let check = BoundJudge.ForLimits.Judge(entry.Item, set, runs)
               select new BoundResult(BoundKey.Limits, entry.Index)
               { Check = check, IsListed = withRuns.Contains(set) };
    }

    private ResultProblem ProblemOf(BoundResult bound)
    {
        RunKey[] runs = [.. bound.Check.FailingRuns.Select(run => run.Key)];
        bool isBaseCase = bound.Condition == scenarioRuns.Scenario.Condition;
        return new ResultProblem(ProblemKind.ExpectationMissed, runs.Length, bound.Runs)
        {
            Set = bound.Set,
            Condition = isBaseCase ? null : bound.Condition,
            Status = StatusOfMiss,
            Example = runs is [var first, ..] ? first : null,
            AffectedRuns = runs,
            Metric = bound.Metric,
            Min = bound.Min,
            Max = bound.Max,
            Value = bound.Value,
            Bound = bound,
            Detail = Path.GetFileName(scenarioRuns.Scenario.Expectations[bound.Entry].At.ToString()),
        };
    }
}
