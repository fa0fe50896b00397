using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static System.FormattableString;
using static FlowSim.Analysis.Report.RichText;

namespace FlowSim.Analysis.Report;

/// <summary>Detectors of the findings that are also listed under <see cref="ScenarioResult.Problems"/>.</summary>
internal static class ProblemFindings
{
    /// <summary>
    /// The detector for a kind of problem whose detail needs no rewording. Each problem becomes one occurrence.
    /// </summary>
    public static Func<ScenarioResult, IEnumerable<Occurrence>> Detect(ProblemKind kind) =>
        result => ProblemsOfKind(result, kind).Select(Detect);

    public static Occurrence Detect(ResultProblem problem)
    {
        FindingScope scope =
            new(problem.Set, problem.Condition) { Stratum = problem.Stratum, LostNodes = problem.LostNodes };
        FindingEvidence counts = problem.OfRuns == 0 ? new() : new(problem.Runs, problem.OfRuns);
        FindingEvidence evidence = counts with
        {
            Metric = problem.Metric,
            Value = problem.Value,
            FirstSeconds = problem.FirstSeconds,
            LastSeconds = problem.LastSeconds,
        };
        return new(scope, evidence)
        {
            Status = problem.Status,
            AffectsRun = problem.Example is { } example ? run => run.Key == example : null,
            UnmeasuredRun = problem.Kind is ProblemKind.ProtocolViolation ? problem.Example : null,
            AffectedKeys = problem.AffectedRuns,
            Detail = problem.Detail?.TrimEnd('.'),
        };
    }

    /// <summary>
    /// Detects forks in the result's problem list. A standalone divergence result has no such list, so its arms are
    /// searched.
    /// </summary>
    public static IEnumerable<Occurrence> DetectForks(ScenarioResult result) => ProblemsOfKind(result, ProblemKind.Fork)
        .Any()
        ? ProblemsOfKind(result, ProblemKind.Fork).Select(Detect)
        : UpgradeFindings.DetectInArms(result, arm => arm.ForkedRuns, (arm, occurrence) =>
            occurrence with { Evidence = occurrence.Evidence with { OfRuns = arm.Runs + arm.ForkedRuns } });

    /// <summary>Detects all incorrect seals. Those that the scenario does not allow are also problems, and fail the
    /// check.</summary>
    public static IEnumerable<Occurrence> DetectIncorrectSeals(ScenarioResult result)
    {
        ResultProblem[] failing = [.. ProblemsOfKind(result, ProblemKind.IncorrectSeal)];
        Occurrence[] found =
            [.. SymptomFindings.Detect(SymptomKind.IncorrectSeal, UpgradeFindings.IncorrectSeals)(result)];
        if (found is []) return failing.Select(Detect);
        return found.Select(seal =>
            Fails(result.ScopeInSamples(seal.Scope)) ? seal with { Status = ResultStatus.CheckFailed } : seal);

        bool Fails(FindingScope scope) =>
            failing.Any(problem =>
                (problem.Set is null || problem.Set == scope.Set) && problem.Condition == scope.Condition);
    }

    public static IEnumerable<Occurrence> DetectMissedExpectations(ScenarioResult result) =>
        from problem in ProblemsOfKind(result, ProblemKind.ExpectationMissed)
        let label = $"The expectation {BoundTextOf(problem)} "
            + (problem.Bound?.Verdict is BoundVerdict.Unknown ? "could not be judged" : "was missed")
        let occurrence = Detect(problem)
        select occurrence with
        {
            Label = label,
            Detail = $"{label} {FindingText.DescribeRuns(result, occurrence)}"
                + (problem.Bound is { } judged ? $" ({BoundText.Evidence(judged)})." : "."),
        };

    public static string BoundTextOf(ResultProblem miss) =>
        miss.Bound?.Bound ?? new Limit(MetricCatalogue.Named(miss.Metric!), miss.Min, miss.Max).Text;

    public static IEnumerable<Occurrence> DetectReversals(ScenarioResult result) =>
        from problem in ProblemsOfKind(result, ProblemKind.VerdictReversed)
        let occurrence = Detect(problem with { Detail = DescribeReversal(result, problem)?.Text })
        select occurrence with
        {
            Detail = $"The verdict is not robust{(occurrence.Scope.Set is { } set ? $": {set}" : " in")} "
                + $"{occurrence.Detail}.",
        };

    /// <summary>What reverses a verdict, with the labels that the result gives its sets.</summary>
    private static RichText? DescribeReversal(ScenarioResult result, ResultProblem problem)
    {
        if (problem.ReversedVerdict is { } answer) return SensitivityText.DescribeChange(result.Scenario, answer);
        if (problem.Set is not { } set || result.Robustness?.LossesOf(set).Any() is not true) return problem.Detail;
        return RobustnessText.DescribeLosses(result.Robustness, set);
    }

    /// <summary>Detects the overloads that a growing latency shows. A problem with a metric names the stage's load; one
    /// without has its own text.</summary>
    public static IEnumerable<Occurrence> DetectOverloads(ScenarioResult result) =>
        from problem in ProblemsOfKind(result, ProblemKind.Overload)
        let occurrence = Detect(problem)
        let hasDiverged = result.Divergence?.Arms.Any(arm =>
            arm.Set == problem.Set && arm.Impact?.DivergedRuns > 0) is true
        select occurrence with
        {
            AffectsRun = occurrence.AffectsRun ?? (problem.Metric is { } load ? run => run[load] > 1 : null),
            Detail = problem.Metric is null
                ? Say(
                    $"{MetricFormatter.Capitalized(occurrence.Detail!)} {FindingText.DescribeRuns(result, occurrence)}")
                    + (hasDiverged ? "; diverged nodes may be the cause." : ".")
                : $"The {MetricCatalogue.Named(problem.Metric).DisplayName} exceeds capacity "
                    + $"{FindingText.DescribeRuns(result, occurrence)}"
                    + Invariant($" (median {100 * problem.Value:0.#}%), so later stages' latencies grow with the ")
                    + "length of the run and are lower bounds.",
        };

    public static IEnumerable<ResultProblem> ProblemsOfKind(ScenarioResult result, ProblemKind kind) =>
        result.Problems.Where(problem => problem.Kind == kind);
}
