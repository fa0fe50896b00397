using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Tells how far a swept parameter can go within the limits, and whether its best value ends the sweep.
/// </summary>
internal sealed class ThresholdText(ScenarioResult result, ParameterSweep sweep, Decision decision)
{
    /// <summary>The range that meets the limits, and the costs at its ends; null if no value breaks one.</summary>
    public Prose? Opening()
    {
        if (sweep.Range is []) return null;
        List<Prose?> lines = [$"{sweep.Key} meets {Limits()} {Span()}, but not at {Values(sweep.Beyond, "or")}."];
        string[] apart = [.. sweep.Sets.Except(sweep.Range).Where(set => decision.PlaceOf(set).IsEligible)];
        if (apart is not []) lines.Add($"It also meets {Limits()} at {Values(apart, "and")}.");
        lines.AddRange(sweep.Thresholds.Select(Costs));
        return Prose.Join("\n", lines.OfType<Prose>());
    }

    /// <summary>Null unless a leading value is the lowest or the highest.</summary>
    public string? RangeEnd()
    {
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
        return $"The leading value, {Value(set)}, is at the end of the range: no {side} one was tried.";
    }

    private string Limits()
    {
        bool isOne = result.Bounds.Where(one => one.Key is BoundKey.Limits).DistinctBy(one => one.Metric).Count() < 2;
        bool isRarelyBroken = sweep.Range.Any(set => LimitText.RarelyBroken(result, set).Any());
        return (isOne ? "the limit" : "the limits") + (isRarelyBroken ? " in typical runs" : "");
    }

    private string Span()
    {
        (string first, string last) = (sweep.Range[0], sweep.Range[^1]);
        if (first == last) return $"at {Value(first)}";
        bool isRising = sweep.Sets.First(set => set == first || set == last) == first;
        return $"from {Value(first)} {(isRising ? "up" : "down")} to {Value(last)}";
    }

    private Prose? Costs(string threshold)
    {
        if (sweep.ReferenceFor(threshold, result) is not { } reference) return null;
        return new DrawbackSummary(result).AtThreshold(threshold)
            ?? $"The runs show no significant cost of {Value(threshold)}, compared with {Value(reference)}.";
    }

    private string Values(IEnumerable<string> sets, string word) => Capped(sets.Select(Value), word);

    /// <summary>A set that is listed beside the sweep has only its name.</summary>
    private string Value(string set) => result.LevelsOf(set).Select(SweepLabels.Brief).FirstOrDefault(set);
}
