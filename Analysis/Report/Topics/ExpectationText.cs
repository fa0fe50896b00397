using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The Answer's sentence on a scenario's <c>expect</c> entries. The section Bounds lists each one's verdict
/// and value.</summary>
internal static class ExpectationText
{
    /// <summary>The sentence is the verdict, unless the scenario passes and a metric has a verdict of its own.
    /// </summary>
    public static AnswerContent Describe(ScenarioResult result) =>
        result.JudgesMetrics && !Misses(result).Any() && DescribeFailure(result) is null
            ? new() { Evidence = [Sentence(result)] }
            : new() { Verdict = [Sentence(result)] };

    /// <summary>Null without expectations.</summary>
    private static RichText? Sentence(ScenarioResult result)
    {
        if (Misses(result).ToArray() is [_, ..] misses) return DescribeMisses(result, misses);
        if (result.Expectations is []) return null;

        // None was missed, so every expectation with runs is met.
        int met = result.Expectations.Count(expectation => expectation.Runs > 0),
            skipped = result.Expectations.Count - met;
        if (met == 0) return "No expectation applies to the runs that were asked for.";
        if (DescribeFailure(result) is { } failure)
            return $"The scenario fails, as {failure}, although its expectation{(met == 1 ? " is" : "s are")} met.";
        if (skipped == 0) return met == 1 ? "The expectation is met." : Invariant($"All {met} expectations are met.");
        return Invariant($"{Count(met, "expectation")} {(met == 1 ? "is" : "are")} met, and {skipped} ")
            + $"{(skipped == 1 ? "was" : "were")} skipped.";
    }

    /// <summary>What broke the chain in a way that the scenario does not allow; null for nothing.</summary>
    private static string? DescribeFailure(ScenarioResult result) => result.Problems
        .Where(problem => problem is { Status: ResultStatus.CheckFailed, IsOutsideSelection: false })
        .Select(problem => problem.Kind switch
        {
            ProblemKind.ProtocolViolation => "an invariant was violated",
            ProblemKind.Fork => "the chain forked",
            ProblemKind.IncorrectSeal => "an incorrect result was sealed",
            ProblemKind.Halt or ProblemKind.Stall => "finalization halted",
            ProblemKind.SealingStall => "sealing halted",
            _ => null,
        }).FirstOrDefault(failure => failure is not null);

    private static IEnumerable<ResultProblem> Misses(ScenarioResult result) =>
        ProblemFindings.ProblemsOfKind(result, ProblemKind.ExpectationMissed);

    /// <summary>Names the first bound that is missed, or else one that could not be judged, and counts the others.
    /// </summary>
    private static string DescribeMisses(ScenarioResult result, ResultProblem[] misses)
    {
        IGrouping<(string Bound, bool IsUnknown), ResultProblem>[] bounds = [.. misses
            .GroupBy(problem =>
                (ProblemFindings.BoundTextOf(problem), IsUnknown: problem.Bound?.Verdict is BoundVerdict.Unknown))
            .OrderBy(same => same.Key.IsUnknown)];
        string where = new Places(result, new DisplayNames(result, marksNotInFlowGo: false))
            .Locate([.. bounds[0].Select(problem => new FindingScope(problem.Set, problem.Condition))]);
        int unknown = bounds.Skip(1).Count(same => same.Key.IsUnknown), missed = bounds.Length - 1 - unknown;
        string othersNote = "";
        if (missed > 0) othersNote += Invariant($", and {missed} more did not hold");
        if (unknown > 0) othersNote += Invariant($", and {unknown} more could not be judged");
        return bounds[0].Key.IsUnknown
            ? $"Not confirmed: the expectation {bounds[0].Key.Bound} could not be judged{where}{othersNote}."
            : $"Not as expected: {bounds[0].Key.Bound} was missed{where}{othersNote}.";
    }
}
