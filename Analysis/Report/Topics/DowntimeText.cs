using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static System.FormattableString;
using static FlowSim.Analysis.Text.RichText;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Sentences on expected downtime: the best arm on unmodified flow-go, what changing flow-go would save, and
/// the break-even probabilities.</summary>
internal sealed class DowntimeText(ScenarioResult result)
{
    private static readonly string DowntimeMetric = WindowMetrics.Downtime.Name;

    private Decision DecisionInFlowGo => result.BestInFlowGo ?? result.Decision!;

    private string BestSet => DecisionInFlowGo.Ranking[0].Set;

    /// <summary>The expected-downtime sentence of a single-arm study; null without condition probabilities.</summary>
    public RichText? DescribeOnlyArm() => result.Downtime is null ? null
        : Say($"The expected downtime is {Value(result.Sets[0])} per upgrade.");

    /// <summary>Whether downtime is the only primary metric, and only some arms need changes to flow-go.</summary>
    public bool AsksAboutTodaysFlowGo => result.PrimaryMetrics is [var only] && only == DowntimeMetric
        && result.IsInFlowGo(BestSet) && !result.Sets.All(result.IsInFlowGo);

    /// <summary>Compares the best change to flow-go with the best arm without one; null if there is none.</summary>
    public RichText? BestChange()
    {
        string? bestChangedSet = result.Decision!.Ranking.Where(set => set.IsEligible)
            .Select(placedSet => placedSet.Set)
            .FirstOrDefault(set => !result.IsInFlowGo(set) && !FailsMore(result.Decision, set));
        Contrast? change = result.RankingContrasts.FirstOrDefault(contrast => contrast.Metric == DowntimeMetric
            && (contrast.Set, contrast.Reference, contrast.Condition) == (BestSet, bestChangedSet,
                result.Conditions[0]))
            ?.Reversed;
        if (change is null) return null;
        if (change.MeanGain <= 0) return "No simulated change to flow-go has less downtime.";
        return Say($"The change to flow-go with the lowest estimate is {bestChangedSet}, with {Value(bestChangedSet!)}")
            + $"{SymptomText.Caveat(result, bestChangedSet!)}. That is {(change.IsGain ? "" : "not ")}significantly "
            + $"less than with {BestSet}.";
    }

    /// <summary>Names the conditions that the expected downtime omits for lack of a probability.</summary>
    public IEnumerable<string> LeftOut()
    {
        if (result.Downtime is not { } downtime) yield break;
        string[] names = [.. result.Conditions
            .Except(downtime.Chances.Select(chance => chance.Condition)).Select(name => $"'{name}'")];
        if (names.Length > 0)
            yield return $"The expected downtime leaves out {Joined(names, "and")}; write a 'chance' to include it.";
    }

    /// <summary>
    /// Names the arms that cannot win because they cancel the upgrade or seal an incorrect result more often than
    /// another arm.
    /// </summary>
    public IEnumerable<string> Failures() =>
        from failure in result.Decision!.SetsThatFailMore
            .Where(entry => result.Decision.PlaceOf(entry.Set).Place is not SetPlace.SealsIncorrectly)
            .GroupBy(entry => entry.Harm, entry => entry.Set)
        // A set that does not fail more than the others in flow-go can still lead among those.
        let mayLeadInFlowGo = result.BestInFlowGo is { } inFlowGo
            && failure.Any(set => result.IsInFlowGo(set) && !inFlowGo.SetsThatFailMore.Contains((set, failure.Key)))
        let scope = mayLeadInFlowGo ? " over a change to flow-go" : ""
        let harm = failure.Key == Harm.CalledOff ? "was called off" : "sealed an incorrect result"
        select $"{Joined(failure, "and")} cannot lead{scope}: the upgrade {harm} more often.";

    /// <summary>For each condition, the probability at which another arm becomes best, if any.</summary>
    public IEnumerable<RichText> BreakEvens()
    {
        if (result.Downtime is not { } downtime || !downtime.Rankings.Any(ranking => ranking.Arms.Count > 1))
            yield break;
        foreach (BreakEven breakEven in downtime.BreakEvens
            .DistinctBy(even => (even.Condition, even.Below, even.Above)))
        {
            bool isAbove =
                breakEven.Chance > downtime.Chances.First(chance => chance.Condition == breakEven.Condition).Chance;
            (string side, string winner, string loser) =
                isAbove ? ("above", breakEven.Above, breakEven.Below) : ("below", breakEven.Below, breakEven.Above);
            RichText when =
                $"if the chance of '{breakEven.Condition}' is {side} {Notation.Rate.Text(breakEven.Chance)}";
            yield return DescribeBreakEven(when, winner, loser, breakEven.IsAmongFlowGo, breakEven.IsConfirmed);
        }

        // The first chance is the base case's, which is skipped.
        string[] conditionsWithoutBreakEven = [.. downtime.Chances.Skip(1).Select(chance => chance.Condition)
            .Except(downtime.BreakEvens.Select(breakEven => breakEven.Condition)).Select(name => $"'{name}'")];
        if (conditionsWithoutBreakEven.Length > 0)
        {
            yield return $"Whatever the chance of {Joined(conditionsWithoutBreakEven, "or")}, "
                + $"no other set's mean leads by more than "
                + Invariant($"{BreakEvenSearch.Margin} s.");
        }
    }

    /// <summary>For instance <c>Break-even: above 1% of chunks, spork overtakes hcu.</c></summary>
    public static RichText DescribeBreakEven(
        RichText when, string winner, string loser, bool isAmongFlowGo, bool isConfirmed, string condition = "") =>
        $"Break-even{(isAmongFlowGo ? " on today's flow-go" : "")}{condition}: {when}, {winner} overtakes {loser}"
        + $"{(isConfirmed ? "" : " in the means; the intervals do not confirm that")}.";

    /// <summary>What the expected downtime and its intervals assume.</summary>
    public IEnumerable<RichText> Notes()
    {
        if (result.Downtime is { } downtime)
        {
            IEnumerable<RichText> chances = downtime.Chances.Skip(1)
                .Select(entry => Say($"{Notation.Written.Text(entry.Chance)} for '{entry.Condition}'"));
            yield return $"Assumed chances, by which the expected downtime is weighted: {Joined(chances, "and")}. "
                + $"Changing them needs no new runs.";
        }
        else if (result.Decision is null || ReportedMetrics.MainMetric(result) != DowntimeMetric) yield break;

        // The note below is on counted outages, so it does not apply if every arm's risk is estimated from chunks.
        if (result.HaltRisk?.Arms.All(arm => arm.DirectBecause is null) == true) yield break;
        (double seconds, bool wasSeen) = result.AssumedOutage;
        yield return "The intervals of expected downtime allow for an outage that no run showed. It is assumed to last "
            + Say($"{FormattedValue.Duration(seconds)} (")
            + (wasSeen ? "the mean of those seen" : "a recovery's expected length")
            + "), or as long as the set's worst run. A rare outage that is much longer is not covered.";
    }

    private static bool FailsMore(Decision decision, string set) =>
        decision.SetsThatFailMore.Any(entry => entry.Set == set);

    private RichText Value(string set) => new ResultCells(result).Words(DowntimeMetric, set);
}
