using FlowSim.Analysis.Result;
using static System.FormattableString;
using static FlowSim.Analysis.Text.RichText;
using static FlowSim.Analysis.Text.RobustnessText;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Words the answer of <c>flowsim robustness</c>: whether the leading set stays unbeaten in every case. A case
/// is one condition combined with one model variant.</summary>
internal static class RobustnessTopic
{
    /// <param name="markedResult">The same result, with "(not in flow-go)" in the sets' names where that
    /// applies.</param>
    public static AnswerContent Describe(ScenarioResult result, ScenarioResult markedResult)
    {
        RobustnessResult robustness = result.Robustness!;
        AnswerContent content = new()
        {
            Size = $"{NetworkText.Size(result)}, {Count(result.Sets.Count, "set")} x "
                + $"{Count(robustness.DistinctCases, "case")} x {Count(result.Seeds, "seed")}",
        };
        if (result.Unchanged.NoSetCanDiffer) return content;

        content = content with
        {
            Drawbacks = DrawbackText.Lines(result, result.Drawbacks),
            Details = SensitivityTopic.ListNotVaried(robustness.NotVaried, robustness.UnfitVariants),
            Notes = ["A case is a condition with one model variant. A set loses a case if another beats it there, or "
                + "it breaks a limit or halts."],
        };
        if (result.HasUntestedSet) return content;
        string[] losers = robustness.Unbeaten.Count == 0 ? [] : [.. robustness.Tested.Except(robustness.Unbeaten)];
        RichText? assumedModelText = result.Decision is not { } decision ? null
            : "With the assumed model: "
                + Join("\n", new RankingWriter(result, decision).Write().Verdict.OfType<RichText>());
        bool isNothingCompared = result.Unchanged.NoSetDiffers && robustness.Unbeaten.Count > 0;
        return content + new AnswerContent
        {
            Verdict = [isNothingCompared ? null
                : UnchangedText.SayNothingTested(result)
                    ?? Answer(markedResult)],
            Recommended = robustness.Robust,
            Notes = [DecisionText.DefaultMetric(result)],
            Evidence =
            [
                result.Drawbacks is [] ? null : new DrawbackSummary(result).Text(),
                .. losers.Select(set => Say($"{set} {DescribeLosses(robustness, set, showsValues: false)}.")),
            ],
            Details = [assumedModelText, .. losers.Select(set => Say($"{set} {DescribeLosses(robustness, set)}."))],
        };
    }

    /// <summary>The report's conclusion.</summary>
    private static RichText Answer(ScenarioResult result)
    {
        (RobustnessResult robustness, Decision? decision, int seeds) =
            (result.Robustness!, result.Decision, result.Seeds);
        string cases = $"{robustness.DistinctCases.ToString(CultureInfo.InvariantCulture)} combinations of condition "
            + "and model variant";
        if (robustness.Unbeaten.Count == 0)
        {
            string set = robustness.Tested.MinBy(robustness.CountCasesLostBy)!;
            (RobustnessCase first, SetLoss loss) = robustness.LossesOf(set).First();
            string opening = Invariant($"Not robust: {set} loses in {robustness.CountCasesLostBy(set)} of ")
                + Count(robustness.DistinctCases, "case");
            return $"{opening}. It {DescribeLoss(loss)} {NameCase(first)}.";
        }

        if (decision is null) return DescribeWorstCase(robustness);
        if (decision.Leader is null) return "No verdict: no set is shown to meet the limits with the assumed model.";
        if (decision.Unmeasured is [var metric, ..])
            return $"No verdict: {DecisionText.ExplainNotMeasured(result, metric)}.";
        if (seeds < decision.FewestSeeds)
        {
            return $"No verdict: {Count(seeds, "seed")} cannot show that one set beats another; use at least "
                + Invariant($"{decision.FewestSeeds}.");
        }

        IReadOnlyList<string> sets = robustness.Unbeaten;
        string names = Capped(sets, "and");
        int untested = robustness.Cases.Count(variant => variant.IsUntested);
        if (untested > 0)
        {
            return Invariant($"No verdict: not every set is tested in {Count(untested, "case")}. ")
                + $"No set beats {sets[0]} in the rest.";
        }

        if (decision.HasFrontrunner)
        {
            string best = sets.All(decision.Winners.Contains) ? "best" : "first";
            if (decision.Gains is [var gain, ..]) best += ContrastText.InTypicalRuns(gain);
            if (sets.Count > 1 && decision.NotRuledOut.Count > 0)
                return $"Robust: no set beats {sets[0]} in any of {cases}. Others are not yet ruled out.";
            string predicate = $"is {best}, and no set beats it";
            if (sets.Count > 1) predicate = $"tie for {best}, and no set beats them";
            else if (decision.NotRuledOut.Count > 0) predicate = "is among the leading sets, and no set beats it";
            return $"Robust: {names} {predicate} in any of {cases}.";
        }

        string unbeaten = $"{(sets.Count == 1 ? "is" : "are")} unbeaten in all {cases}.";
        return $"No winner: {names} {unbeaten}";
    }

    /// <summary>A table with a row per condition and model variant, and a column per metric and set.</summary>
    public static SummaryTable Cases(RobustnessResult robustness)
    {
        IReadOnlyList<MetricEstimate> columns = robustness.Cases[0].Estimates;
        return new SummaryTable("All tested cases: medians unless marked",
            ["condition", "model variant",
                .. columns.Select(estimate => $"{estimate.Set}: {estimate.Metric} [{estimate.Unit}]"), "losers"],
            [
                .. robustness.InformativeCases.Select(entry => (RichText[])
                [
                    MetricFormatter.Heading(entry.Condition), entry.Variant ?? "as assumed",
                    .. columns.Select(column => Cell(column, EstimateIn(entry, column.Metric, column.Set))),
                    string.Join("; ", entry.Losses.Select(loss => $"{loss.Set} {DescribeLoss(loss)}")),
                ]),
            ], []);

        static RichText Cell(MetricEstimate column, IntervalEstimate? estimate) =>
            new MetricFormatter(column.Metric, [column.Estimate?.Value, estimate?.Value]).Cell(estimate);
    }

    private static IntervalEstimate? EstimateIn(RobustnessCase entry, string metric, string set) =>
        entry.Estimates.FirstOrDefault(estimate => (estimate.Metric, estimate.Set) == (metric, set))?.Estimate;

    /// <summary>The sentence on the worst condition and variant, for a scenario with one set.</summary>
    private static RichText DescribeWorstCase(RobustnessResult robustness)
    {
        if (robustness.WorstCases is not [var worst, ..]) return "No primary metric has a worst case.";
        MetricFormatter format = new(worst.Metric, [worst.Estimate?.Value]);
        RichText outcome;
        if (worst.HaltedRuns > 0) outcome = $"the chain halts in {worst.HaltedRuns} of {Count(worst.Runs, "run")}";
        else if (worst.Estimate is { } estimate) outcome = $"{format.DisplayName} is {format.Text(estimate)}";
        else outcome = $"{format.DisplayName} is not measured";
        string where = NameCase(robustness.Cases.First(variant => variant.Name == worst.Case));
        return $"In the worst of {Count(robustness.DistinctCases, "case")}, {outcome}, {where}.";
    }
}
