using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The Answer's first sentence: whether the scenario passes or fails, and why.</summary>
internal static class StatusText
{
    /// <summary>More places than these are counted, unless they have a short phrase, as a range of levels has.
    /// </summary>
    private const int MaxNamedPlaces = 3, MaxPhraseLength = 40;

    /// <summary>Null for a scenario that has no expectation and does not fail.</summary>
    public static string? Describe(ScenarioResult result, IEnumerable<FindingGroup> findings)
    {
        ResultProblem[] misses = [.. ProblemFindings.ProblemsOfKind(result, ProblemKind.ExpectationMissed)];
        bool fails = result.SelectedStatus is not ResultStatus.Ok;
        string? failure = fails ? DescribeFailure(result) ?? NameFailedCheck(findings) : null;
        string scope = BoundText.DescribeScope(result);
        if (misses is not [])
        {
            string missed = DescribeMisses(result, misses) + scope;
            return fails ? $"The scenario fails, as {missed}{(failure is null ? "" : $", and {failure}")}."
                : $"Not as expected: {missed}.";
        }

        // None was missed, so every expectation with runs is met.
        int met = result.JudgedBounds.Expectations.Count(verdicts => verdicts.Any(verdict => verdict.Runs > 0));
        int all = result.JudgedBounds.Expectations.Count();
        if (fails)
        {
            string although = met == 0 ? "" : $", although its expectation{(met == 1 ? " is" : "s are")} met{scope}";
            return $"The scenario fails{(failure is null ? "" : $", as {failure}")}{although}.";
        }

        if (all == 0) return null;
        if (met == 0) return "No expectation applies to the runs that were asked for.";
        if (all == 1) return $"The scenario passes: its expectation is met{scope}.";
        if (met == all)
            return $"The scenario passes: {(met == 2 ? "both" : Invariant($"all {met}"))} expectations are met{scope}.";
        return Invariant($"The scenario passes: {Count(met, "expectation")} {(met == 1 ? "is" : "are")} met, and ")
            + Invariant($"{all - met} {(all - met == 1 ? "was" : "were")} skipped{scope}.");
    }

    /// <summary>The first other finding that affects the exit code; null for none.</summary>
    private static string? NameFailedCheck(IEnumerable<FindingGroup> findings) => findings
        .Where(finding => finding is { FailsCheck: true, Code: not FindingCatalogue.MissedExpectation })
        .Select(finding => finding.Rule.Label switch
        {
            null when finding.Code is "not-robust" => "a model variant reverses or may reverse the verdict",
            null => null,
            var label when label.StartsWith("FlowSim", StringComparison.Ordinal) => label,
            var label => MetricFormatter.InLowerCase(label),
        }).FirstOrDefault(failure => failure is not null);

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

    /// <summary>Names each bound that is missed, and then each that could not be judged.</summary>
    private static string DescribeMisses(ScenarioResult result, ResultProblem[] misses)
    {
        Places places = new(result, new DisplayNames(result, marksNotInFlowGo: false));
        return Listed(
        [
            .. from miss in misses
            group new FindingScope(miss.Set, miss.Condition)
                by (Bound: ProblemFindings.BoundTextOf(miss), IsUnknown: miss.Bound?.Verdict is BoundVerdict.Unknown)
            into same
            orderby same.Key.IsUnknown
            let verdict = same.Key.IsUnknown ? "could not be judged" : "was missed"
            select $"{same.Key.Bound} {verdict}{Locate([.. same.Distinct()])}",
        ]);

        string Locate(FindingScope[] scopes)
        {
            string phrase = places.Locate(scopes);
            return scopes.Length <= MaxNamedPlaces || phrase.Length <= MaxPhraseLength ? phrase
                : Invariant($" in {scopes.Length} of {result.Samples.Count} cases");
        }
    }
}
