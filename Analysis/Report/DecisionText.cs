using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;
using static FlowSim.Analysis.Report.ContrastText;
using static FlowSim.Analysis.Report.DivergenceText;

namespace FlowSim.Analysis.Report;

/// <summary>The statement of a comparison of parameter sets.</summary>
internal static class DecisionText
{
    public static Statement Of(ScenarioResult result, bool isShort)
    {
        Decision? decision = result.Decision;
        Contrast? basis = decision?.Gains is [var first, ..] ? first : null;
        return new Statement(decision is null ? Undecided(result) : Answer(result, decision))
        {
            Details = [.. decision is null ? [] : Details(result, decision, isShort), .. SingleSetText.Tally(result)],
            Tables = ResultTables.Of(result, isShort),
            Drawbacks =
            [
                .. LimitText.RareBreaches(result, decision?.Winners ?? []),
                .. DrawbackText.Lines(result, result.Drawbacks, isShort),
            ],
            Notes = [.. NoDrawback(result), .. Unrated(result), Evidence(basis, result.Seeds), .. Model(result)],
        };
    }

    /// <summary>The decision in at most 25 words.</summary>
    public static string Answer(ScenarioResult result, Decision decision) => decision.Outcome switch
    {
        DecisionOutcome.Winner => decision.Winners.Count > 1 ? Tie(result, decision) : Winner(result, decision),
        DecisionOutcome.TradeOff => TradeOff(result, decision),
        DecisionOutcome.Equivalent => Equivalent(result, decision),
        DecisionOutcome.Inconclusive => $"Inconclusive: {WhyInconclusive(result, decision)}.",
        DecisionOutcome.NoneEligible => decision.At(SetPlace.Halts).Count == 0 ? "No set meets the limits."
            : decision.At(SetPlace.BreaksLimit).Count == 0 ? AllHalt(result)
            : "No set meets the limits without a halt.",
        DecisionOutcome.Unranked => Unranked(result, decision),
        var outcome => throw new InvalidOperationException($"{outcome} has no text"),
    };

    public static string NotMeasured(string metric) =>
        $"no run measured {metric}; lengthen the runs, or remove it from 'decides'";

    private static string AllHalt(ScenarioResult result)
    {
        ResultProblem[] halts = [.. result.Problems.Where(problem => problem.IsHalt)];
        string start = "No winner: every set " + (halts.Length > 0 && halts.All(one => one.Kind is ProblemKind.Fork)
            ? "forks"
            : "halts") + " in some runs";
        if (halts.Select(one => one.Condition).Distinct(StringComparer.Ordinal).ToArray() is not [var condition])
            return $"{start}.";
        start += Digits.Under(condition, result);
        string counts = string.Join(", ", halts.DistinctBy(one => one.Set, StringComparer.Ordinal)
            .Select(one => Invariant($"{one.Set} in {one.Runs} of {one.OfRuns}")));
        return halts.Length == result.Sets.Count ? Statement.Fitting($"{start} ({counts}).", $"{start}.") : $"{start}.";
    }

    private static string Undecided(ScenarioResult result)
    {
        string[] differing = [.. result.Estimates.Where(one => one.VersusBaseline is { IsSignificant: true })
            .Select(one => one.Metric).Distinct(StringComparer.Ordinal)];
        return (differing.Length == 0
            ? $"With {Count(result.Seeds, "seed")}, no headline metric differs significantly."
            : $"The sets differ in {Count(differing.Length, "metric")}, most in "
                + $"{MetricCatalogue.Named(differing[0]).Called}.") + " For a winner, list metrics under 'decides'.";
    }

    /// <summary>Whether the answer gives the winner's value in the base case, and no comparison.</summary>
    public static bool GivesValue(Decision decision) => decision.Winners.Count == 1
        && (Rivals(decision).Length > 0 || decision.At(SetPlace.Beaten).Count == 0 || decision.Gains.Count == 0);

    /// <summary>Sets that beat the winner, but may break a limit.</summary>
    private static string[] Rivals(Decision decision) =>
        [.. decision.At(SetPlace.LimitUnconfirmed).Where(set => decision.Beats(set, decision.Winners[0]))];

    private static string Winner(ScenarioResult result, Decision decision)
    {
        string winner = decision.Winners[0];
        string value = ValueOf(result, winner);
        string[] rivals = Rivals(decision);
        if (rivals.Length > 0)
        {
            string start = $"{winner} is the best set that meets the limits";
            return Statement.Fitting($"{start}{value}; {Joined(rivals, "and")} is better but may break one.",
                $"{start}; {Count(rivals.Length, "better set")} may break one.");
        }

        bool anyHalts = decision.At(SetPlace.Halts).Count > 0;
        bool hasLimits = decision.Ranking.Any(set => set.Place is SetPlace.BreaksLimit or SetPlace.LimitUnconfirmed);
        if (GivesValue(decision))
        {
            string only = decision.At(SetPlace.Beaten).Count > 0 ? $"No set beats {winner}"
                : !hasLimits ? $"Only {winner} avoids a halt"
                : $"Only {winner} is shown to meet the limits{(anyHalts ? " without a halt" : "")}";
            return Statement.Fitting($"{only}{value}.", $"{only}.");
        }

        Contrast gain = decision.Gains[0];
        string where = Digits.Under(gain.Condition, result);
        // Of two sets the sentence describes the change from the baseline, as the table does.
        bool isKept = result.Sets is [var baseline, _] && baseline.Equals(winner, StringComparison.Ordinal);
        if (isKept) gain = gain.Reversed;
        (string head, string than) = result.Sets.Count == 2
            ? ($"{gain.Set} is {(isKept ? "worse" : "better")} than {gain.Reference}", "")
            : ($"{winner} is best{(hasLimits ? " within the limits" : "")}", $" vs {gain.Reference}");
        return Statement.Fitting($"{head}: it {Effect(gain)}{than}{where}, {InPairs(gain)}.",
            $"{head}: it {Effect(gain)}{than}{where}.", $"{head}: it {Effect(gain, hasAmount: false)}.");
    }

    /// <summary>For instance <c> (median finality latency 1.97 s)</c>.</summary>
    private static string ValueOf(ScenarioResult result, string set) =>
        result.PrimaryMetrics is [var metric] && result.Find(metric, set)?.Estimate is { } estimate
            && new Digits(metric, [estimate.Value]) is var amounts
            ? $" ({amounts.Called} {amounts.Text(estimate)})"
            : "";

    private static string Tie(ScenarioResult result, Decision decision)
    {
        string head = $"{Joined(decision.Winners, "and")} tie for best";
        string effect = decision.Gains is [var gain, ..]
            ? $"; {gain.Set} {Effect(gain)} vs {gain.Reference}{Digits.Under(gain.Condition, result)}"
            : "";
        return Statement.Fitting($"{head}{effect}.", $"{head}.",
            Invariant($"{decision.Winners.Count} sets tie for best."));
    }

    private static string TradeOff(ScenarioResult result, Decision decision)
    {
        Contrast gain = decision.Gains.FirstOrDefault(one => !one.IsMixed, decision.Gains[0]);
        Contrast cost = decision.Costs.FirstOrDefault(one => !one.IsMixed, decision.Costs[0]);
        string head = $"Trade-off: vs {gain.Reference}, {gain.Set}";
        if ((cost.IsMixed ? cost : gain.IsMixed ? gain : null) is { } mixed)
        {
            double mean = mixed.MeanDifference!.Value;
            string average = $"{(mean > 0 ? "raises" : "lowers")} its mean by "
                + new Digits(mixed.Metric, [], mean).Step(mean);
            string start = $"{head} {Effect(mixed, hasAmount: false)}";
            return Statement.Fitting($"{start} {InPairs(mixed)}{Under(mixed)}, but {average}.",
                $"{start} in most runs, but {average}.");
        }

        return Statement.Fitting($"{head} {Effect(gain)}{Under(gain)} but {Effect(cost)}{Under(cost)}.",
            $"{head} {Effect(gain, false)}{Under(gain)} but {Effect(cost, false)}{Under(cost)}.",
            $"{head} {Effect(gain, false)} but {Effect(cost, false)}.");

        string Under(Contrast contrast) => Digits.Under(contrast.Condition, result);
    }

    private static string Equivalent(ScenarioResult result, Decision decision)
    {
        IReadOnlyList<string> sets = [.. result.Sets.Intersect(decision.At(SetPlace.Unbeaten), StringComparer.Ordinal)];
        bool isIdentical = sets.Count == result.Sets.Count && result.Estimates.All(one =>
            !result.PrimaryMetrics.Contains(one.Metric, StringComparer.Ordinal)
            || one.VersusBaseline is null or { Verdict: Claim.Identical or Claim.NotMeasured });
        string what = isIdentical ? Invariant($"identical in all {result.Seeds} paired runs") : "equivalent";
        string metrics =
            result.PrimaryMetrics is [var only] ? MetricCatalogue.Named(only).Called : "all primary metrics";
        return Statement.Fitting($"{Joined(sets, "and")} are {what}, in {metrics}.",
            Invariant($"{sets.Count} sets are {what}, in {metrics}."));
    }

    private static string Unranked(ScenarioResult result, Decision decision)
    {
        Contrast change = decision.Open.FirstOrDefault(one => one.IsSignificant, decision.Open[0]);
        string start = $"{change.Set} {Effect(change)} vs {change.Reference}";
        return Statement.Fitting(
            $"{start}{Digits.Under(change.Condition, result)}; this metric has no preferred direction.", $"{start}.");
    }

    private static string WhyInconclusive(ScenarioResult result, Decision decision)
    {
        if (decision.At(SetPlace.MissingRuns) is [var partial, ..])
            return $"{partial} lacks some of the runs that other sets have";
        if (decision.Unmeasured is [var unmeasured, ..]) return NotMeasured(unmeasured);
        if (decision.Leader is null) return $"no set is shown to meet the limits; {LimitText.Advice(result)}";
        if (decision.Open is not [var largest, ..])
        {
            return decision.Gains.Count > 0 ? "each set is beaten by another"
                : "no run measured the primary metrics; name others under 'decides'";
        }

        if (decision.Gains is [var gain, ..])
        {
            return $"{gain.Set} {Effect(gain, hasAmount: false)} vs {gain.Reference} but may be worse in "
                + $"{Called(decision.Open.FirstOrDefault(one => one.IsSuspect, largest))}; add seeds";
        }

        if (decision.Open.FirstOrDefault(one => one.Verdict is Claim.Incomplete) is { } censored)
            return $"{new Digits(censored).Subject} censored, because runs halted or ended before it was measured";
        if (result.Seeds < decision.FewestSeeds)
        {
            return $"{Count(result.Seeds, "seed")} cannot show a difference; use at least "
                + Invariant($"{decision.FewestSeeds}, or {SequentialTest.FewestForMean} to show equivalence");
        }

        if (decision.Open.FirstOrDefault(one => one is { IsSignificant: true, IsHigherBetter: not null })
            is { } unrated)
        {
            return $"{(unrated.MedianGain > 0 ? unrated.Set : unrated.Reference)} has better {Called(unrated)}, "
                + "but stalls for longer";
        }

        int? needed = decision.Open.Min(one => one.SeedsNeeded);
        return $"{largest.Set} and {largest.Reference} do not differ significantly in {Called(largest)}; "
            + (needed is { } all ? Invariant($"about {Math.Max(all, result.Seeds + 1)} seeds in all should decide")
                : Invariant($"even {SeedsNeeded.Most} seeds may not decide"));
    }

    private static IEnumerable<string> Details(ScenarioResult result, Decision decision, bool isShort)
    {
        if (result.HasDefaultMetric)
            yield return $"Ranked by {result.PrimaryMetrics[0]}, because the scenario has no 'decides'.";
        if (decision.Winners.Count > 1)
        {
            yield return $"{Joined(decision.Winners, "and")} "
                + (decision.AreEquivalent ? "are equivalent."
                    : "do not differ significantly; more seeds may rank them.");
        }
        else if (decision.At(SetPlace.Unbeaten) is { Count: > 1 } front && result.Sets.Count > 2)
        {
            yield return $"No eligible set beats {Joined(front, "or")}.";
        }

        if (decision.Outcome is DecisionOutcome.TradeOff)
        {
            foreach ((string what, IReadOnlyList<Contrast> all) in
                ((string, IReadOnlyList<Contrast>)[])[("gains", decision.Gains), ("pays", decision.Costs)])
            {
                string[] changes = [.. all.Where(one => !one.IsMixed).Select(one =>
                    $"{Called(one)} {Change(one)}{Digits.Under(one.Condition, result)}")];
                if (changes.Length > 0) yield return $"{decision.Leader} {what}: {string.Join("; ", changes)}.";
            }
        }

        foreach (string line in LimitText.Exclusions(result, decision, isShort)) yield return line;
    }

    private static IEnumerable<string> NoDrawback(ScenarioResult result) =>
        from set in result.Decision?.Winners ?? []
        where !result.Drawbacks.Any(one => one.Contrast.Set.Equals(set, StringComparison.Ordinal))
        let other = set.Equals(result.Sets[0], StringComparison.Ordinal) ? result.Decision!.Reference : set
        let metrics = result.Estimates.Where(one => one.Set.Equals(other, StringComparison.Ordinal)
            && one.VersusBaseline is { IsHigherBetter: not null }).ToLookup(one => one.Metric, StringComparer.Ordinal)
        let open = metrics.Count(metric => metric.Any(one => one.VersusBaseline!.Verdict is Claim.Undecided
            or Claim.Incomplete))
        select $"No drawback of {set} was detected in {Count(metrics.Count, "metric")}"
            + (open > 0 ? Invariant($" ({open} inconclusive).") : ".");

    private static IEnumerable<string> Unrated(ScenarioResult result) => result.Estimates
        .Any(one => one.VersusBaseline is { Verdict: Claim.Differs, IsHigherBetter: not null, IsMixed: false })
        ? ["A set that stalls more (latencies over 10 s) gets no 'better' in per-view or per-block metrics."]
        : [];

    /// <summary>Whether the model's assumptions were tested.</summary>
    public static IEnumerable<string> Model(ScenarioResult result) =>
        result.Challenges.Count > 0 && result.Problems.All(problem => problem.Kind != ProblemKind.VerdictReversed)
            ? [$"No verdict was reversed with {Joined(result.Challenges, "or")}."]
        : result is { Assumptions.Count: > 0, Challenges.Count: 0, Decision.Outcome: DecisionOutcome.Winner }
            ? [$"'flowsim robustness' varies the {Count(result.Assumptions.Count, "model assumption")} behind this."]
        : [];
}
