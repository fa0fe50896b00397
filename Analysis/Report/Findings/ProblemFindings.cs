using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Words the findings on missed expectations and reversed verdicts.</summary>
internal static class ProblemFindings
{
    public static IEnumerable<Occurrence> DetectMissedExpectations(ScenarioResult result) =>
        from found in ProblemDetector.Detect(result, ProblemKind.ExpectationMissed)
        let problem = found.Problem!
        let label = $"The expectation {BoundTextOf(problem)} "
            + (problem.Bound?.Verdict is BoundVerdict.Unknown ? "could not be judged" : "was missed")
        select new Occurrence(found)
        {
            Label = label,
            Detail = $"{label} {FindingText.DescribeRuns(result, found)}"
                + (problem.Bound is { } judged ? $" ({BoundText.Evidence(judged)})." : "."),
        };

    public static string BoundTextOf(ResultProblem miss) =>
        miss.Bound?.Bound ?? new Limit(MetricCatalogue.Named(miss.Metric!), miss.Min, miss.Max).Text;

    public static IEnumerable<Occurrence> DetectReversals(ScenarioResult result) =>
        from found in ProblemDetector.Detect(result, ProblemKind.VerdictReversed)
        select new Occurrence(found)
        {
            Detail = $"The verdict is not robust{(found.Scope.Set is { } set ? $": {set}" : " in")} "
                + $"{DescribeReversal(result, found.Problem!)?.Text.TrimEnd('.')}.",
        };

    /// <summary>What reverses a verdict, with the labels that the result gives its sets.</summary>
    private static RichText? DescribeReversal(ScenarioResult result, ResultProblem problem)
    {
        if (problem.ReversedVerdict is { } answer) return SensitivityText.DescribeChange(result.Scenario, answer);
        if (problem.Set is not { } set || result.Robustness?.LossesOf(set).Any() is not true) return problem.Detail;
        return RobustnessText.DescribeLosses(result.Robustness, set);
    }

    public static IEnumerable<ResultProblem> ProblemsOfKind(ScenarioResult result, ProblemKind kind) =>
        result.Problems.Where(problem => problem.Kind == kind);
}
