using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Text.RichText;
using static FlowSim.Analysis.Text.SensitivityText;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Words the answer of <c>flowsim sensitivity</c>: how far each model assumption moves a result, and whether
/// any reverses the verdict.</summary>
internal static class SensitivityTopic
{
    /// <param name="markedResult">The same result, with "(not in flow-go)" in the sets' names where that
    /// applies.</param>
    public static AnswerContent Describe(ScenarioResult result, ScenarioResult markedResult)
    {
        SensitivityResult sensitivity = result.Sensitivity!.WithoutUnchanged(result.Unchanged);
        SensitivityAnswer[] answers = InOrder(sensitivity);
        int testedVariants = answers[0].Variants.Count(effect => !effect.IsUntested);
        bool opensAnswer = !InputTopic.EstimatesGiveVerdict(result);
        AnswerContent content = new()
        {
            Size = $"{NetworkText.Size(result)}, {Count(result.Sets.Count, "set")} x "
                + $"{Count(testedVariants + 1, "model variant")} x {Count(result.Seeds, "seed")}",
        };
        if (result.Unchanged.NoSetCanDiffer) return content;

        content = content with
        {
            Details = ListNotVaried(sensitivity.NotVaried, sensitivity.UnfitVariants),
            Notes =
            [
                (result.IsArmStudy ? "Shift: the mean of the per-seed changes from the assumed model."
                    : "Shift: the median of the per-seed changes from the assumed model, which need not equal the "
                        + "change of the medians.")
                    + " Only the base case is run; 'flowsim robustness' adds the conditions.",
                .. sensitivity.Combined.Select(variant =>
                    $"{MetricFormatter.Capitalized(VariedAnswer.AllTogether)}, {variant.Name}: "
                    + $"{string.Join(", ", variant.Variants)}."),
            ],
        };
        if (result.HasUntestedSet) return content;

        // The first answer is the verdict. An answer with a reference is on the difference between two sets.
        SensitivityAnswer main = answers[0];
        RichText verdict =
            UnchangedText.SayNothingTested(result)
                ?? Answer(InOrder(markedResult.Sensitivity!.WithoutUnchanged(result.Unchanged))[0]);
        string betterSet = main.Assumed.Verdict is VerdictKind.Worse ? main.Reference! : main.Set;
        return content with
        {
            Verdict = [(opensAnswer ? "" : "Among the simulated variants: ") + verdict],
            Recommended = main.Reference is null ? [] : [betterSet],
            Evidence =
            [
                opensAnswer ? Values(main) : null, .. DescribeConclusiveness(main),
                .. result.Unchanged.NoVariantDiffers ? [] : answers.Skip(1).Select(Answer),
                .. DescribeOtherWinners(result, sensitivity),
            ],
            Details = [opensAnswer ? null : Values(main), .. answers.Select(DescribeSpread)],
        };
    }

    /// <summary>The per-metric results in report order: reversed verdicts first.</summary>
    public static SensitivityAnswer[] InOrder(SensitivityResult sensitivity) => [.. sensitivity.Answers
        .OrderByDescending(answer => answer.Variants.Any(variant => variant.Reverses))
        .ThenByDescending(answer => answer.Variants.Any(variant => variant.MayReverse))
        .ThenByDescending(
            answer => answer.Assumed.Verdict is VerdictKind.Better or VerdictKind.Worse or VerdictKind.Differs)];

    public static IEnumerable<RichText> ListNotVaried(IEnumerable<string> all, IEnumerable<string> unfit) =>
        from names in all.GroupBy(name => unfit.Contains(name))
        let why = names.Key ? "they do not fit this network" : "the scenario sets or does not use them"
        select (RichText)$"Not varied, because {why}: {string.Join(", ", names)}.";

    /// <summary>How the model's assumptions affect one metric of one set.</summary>
    public static RichText Answer(SensitivityAnswer answer)
    {
        string metric = LabelOf(answer);
        if (answer.Assumed.Estimate is null) return $"No run measured {metric}; name another metric under 'decides'.";
        string influence = DescribeInfluence(answer);
        if (answer.Reference is null) return $"{MetricFormatter.Capitalized(metric)} {influence}.";

        bool isTypical = answer.Assumed is { Verdict: VerdictKind.Better or VerdictKind.Worse }
            && answer.Variants.Append(answer.Assumed).Any(effect => effect.HoldsForMostRuns);
        string claim =
            $"{answer.Set} is {(isTypical ? "typically " : "")}{Relation(answer.Assumed)} {answer.Reference}";
        claim += $" in {metric}";
        if (answer.Variants.FirstOrDefault(effect => effect.Reverses) is { } reversed)
        {
            return $"The verdict depends on {NameAssumption(reversed)}: {claim} as assumed, but {Verdict(reversed)} "
                + $"with {reversed.Name}.";
        }

        if (answer.Variants.FirstOrDefault(effect => effect.MayReverse) is { } mayReverse)
            return $"The verdict may depend on {NameAssumption(mayReverse)}: {claim} as assumed, "
                + $"but {mayReverse.Name} may reverse that.";
        string influenceSentence = $". The difference {influence}.";
        if (!answer.Assumed.IsDecided)
            return $"{answer.Set} vs {answer.Reference} is {Verdict(answer.Assumed)} in {metric}{influenceSentence}";
        if (answer.Variants.All(effect => effect.IsDecided))
            return $"{claim} under every tested model variant{influenceSentence}";
        if (answer.Variants.FirstOrDefault(effect => effect.IsUntested) is { } untested)
            return $"{claim} as assumed; {untested.Name} is {ContrastText.NotTested}{influenceSentence}";
        return $"{claim}; no model variant is shown to reverse that{influenceSentence}";
    }

    /// <summary>What shifts a result most. A variant whose shift is unknown, as after a halt, may shift it
    /// more.</summary>
    private static string DescribeInfluence(SensitivityAnswer answer)
    {
        VariantEffect[] unknown = [.. answer.Variants.Where(effect =>
            !effect.IsUntested && effect.Shift is null or { Censoring: CensoringKind.InPart } or { IsEndless: true })];
        string known = answer.MostInfluential is { } mostInfluential ? $"is most sensitive to {mostInfluential}"
            : "is not shown to shift beyond the margin with any tested assumption";
        if (unknown is []) return known;
        string unjudged = $"could not be judged with {JoinFirstFew(unknown, effect => effect.Name).Text}";
        return unknown.Length == answer.Variants.Count ? unjudged : $"{unjudged}; apart from that, it {known}";
    }

    /// <summary>The value as assumed, and its range; null if it was not measured.</summary>
    public static RichText? Values(SensitivityAnswer answer)
    {
        if (answer.Assumed.Estimate is not { } assumed) return null;
        MetricFormatter format = FormatterOf(answer);
        string noun = answer.Reference is null ? "value" : "difference";
        return Say($"The {noun} is {format.Text(assumed)} as assumed")
            + (format.Interval(assumed) is { } interval ? Say($" ({interval})") : "")
            + Say($" and ranges from {Range(answer, assumption: null)} over the tested variants.");
    }

    /// <summary>The range of a single set's value with the assumption that moves it most; null for none.</summary>
    private static RichText? DescribeSpread(SensitivityAnswer answer) =>
        answer is { Reference: null, Assumed.Estimate: not null, MostInfluential: { } mostInfluential }
            ? Say($"With {mostInfluential}, {LabelOf(answer)} ranges from {Range(answer, mostInfluential)}.")
            : null;

    private static IEnumerable<RichText> DescribeConclusiveness(SensitivityAnswer answer)
    {
        if (answer.Reference is null || answer.Assumed.Estimate is null) yield break;
        // Variants that are conclusive where the scenario's own model is not, or vice versa.
        VariantEffect[] others = [.. answer.Variants.Where(effect =>
            effect.IsDecided != answer.Assumed.IsDecided && !effect.MayReverse && !effect.IsUntested)];
        if (others.Length == 0) yield break;
        yield return answer.Assumed.IsDecided
            ? Say($"It is inconclusive with {JoinFirstFew(others, effect => effect.Name)}.")
            : Say($"{answer.Set} is {JoinFirstFew(others, effect => $"{Verdict(effect)} with {effect.Name}")}.");
    }

    private static IEnumerable<RichText> DescribeOtherWinners(ScenarioResult result, SensitivityResult sensitivity)
    {
        Decision? decision = result.Decision;
        VariantDecision[] others = [.. sensitivity.Decisions.Where(variantDecision => variantDecision.Winners.Count > 0
            && !variantDecision.Winners.Intersect(decision?.Frontrunners ?? []).Any())];
        if (decision is not { HasFrontrunner: true } || others.Length == 0) yield break;
        RichText instead = JoinFirstFew(others, entry => $"{Joined(entry.Winners, "and")} with {entry.Variant}");
        yield return $"Leading as assumed: {Joined(decision.Frontrunners, "and")}. Leading instead: {instead}.";
    }

    private static string NameAssumption(VariantEffect variant) =>
        variant.Assumption is VariedAnswer.AllTogether ? "several assumptions together" : variant.Assumption;

    /// <summary>The range of estimates over one assumption's variants; over all variants if it is null.</summary>
    public static RichText Range(SensitivityAnswer answer, string? assumption)
    {
        IntervalEstimate[] values = [.. answer.Variants.Where(effect =>
                assumption is null || effect.Assumption == assumption)
            .Append(answer.Assumed).Select(effect => effect.Estimate).OfType<IntervalEstimate>()
            .OrderBy(estimate => estimate.Value)];
        return $"{FormatterOf(answer).Text(values[0])} to {FormatterOf(answer).Text(values[^1])}";
    }
}
