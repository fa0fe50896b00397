using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Opens the Answer of a sweep by what its file asks, whatever the factor is.</summary>
internal static class SweepOpening
{
    /// <summary>Null unless the sweep has limits.</summary>
    public static Claims? Of(ScenarioResult result)
    {
        LimitRange range = new(result);
        if (!range.Applies) return null;
        IEnumerable<Prose?> costs = (result.Sweep?.Thresholds ?? []).Select(new DrawbackSummary(result).AtThreshold);
        return new Claims { Verdict = [Prose.Join("\n", costs.OfType<Prose>().Prepend(range.Text()))] };
    }

    /// <summary>Null unless a leading value of a parameter is the lowest or the highest.</summary>
    public static string? RangeEnd(ScenarioResult result, Decision decision)
    {
        if (result.Sweep is not { } sweep) return null;
        string[] best = decision.Outcome switch
        {
            DecisionOutcome.Winner => [.. decision.Best],
            DecisionOutcome.Inconclusive when decision.Standing.Candidate is { } candidate => [candidate],
            _ => [],
        };
        bool isLowest = best.Contains(sweep.Sets[0]), isHighest = best.Contains(sweep.Sets[^1]);
        // If both ends are best, the values between them tie as well.
        if (isLowest == isHighest) return null;
        (string set, string side) = isLowest ? (sweep.Sets[0], "lower") : (sweep.Sets[^1], "higher");
        string value = new ReadoutNames(result, isMarked: false).Set(set);
        return $"The leading value, {value}, is at the end of the range: no {side} one was tried.";
    }
}
