using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Opens the Answer of a sweep with the levels that meet the limits. A threshold is the last level that does,
/// and its drawbacks are listed too.</summary>
internal static class SweepOpening
{
    /// <summary>Null unless the sweep has limits.</summary>
    public static AnswerContent? Describe(ScenarioResult result)
    {
        if (result.Curve is { SeeksThresholds: true } curve) return new ThresholdTopic(result, curve).Describe();
        return new LimitRange(result) is { Applies: true } range ? new() { Verdict = [range.Text()] } : null;
    }

    /// <summary>The drawbacks of the thresholds, as a reader takes those values for permitted.</summary>
    public static AnswerContent? DescribeCosts(ScenarioResult result) =>
        new LimitRange(result).Applies ? new() { Evidence = [new DrawbackSummary(result).AtThresholds()] } : null;

    /// <summary>Warns that the leading value of a swept parameter is the lowest or the highest tried; otherwise
    /// null.</summary>
    public static string? WarnOfRangeEnd(ScenarioResult result, Decision decision)
    {
        if (result.Sweep is not { } sweep) return null;
        string[] best = Leaders(decision);
        bool isLowest = best.Contains(sweep.Sets[0]), isHighest = best.Contains(sweep.Sets[^1]);
        // If both ends are best, the values between them tie as well.
        if (isLowest == isHighest) return null;
        (string set, string side) = isLowest ? (sweep.Sets[0], "lower") : (sweep.Sets[^1], "higher");
        string value = new DisplayNames(result, marksNotInFlowGo: false).Set(set);
        return $"The leading value, {value}, is at the end of the range: no {side} one was tried.";
    }

    private static string[] Leaders(Decision decision) => decision.Outcome switch
    {
        DecisionOutcome.Winner or DecisionOutcome.Leads => [.. decision.Frontrunners.Except(decision.NotRuledOut)],
        DecisionOutcome.Inconclusive when decision.Standing.Candidate is { } candidate => [candidate],
        _ => [],
    };
}
