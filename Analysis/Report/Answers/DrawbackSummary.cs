using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Prose;

namespace FlowSim.Analysis.Report;

/// <summary>The drawbacks of the sets that the report's conclusion recommends, or else of any.</summary>
internal static class DrawbackSummary
{
    private const double LargeShare = 0.5;

    /// <summary>These describe how the protocol works, and not what it costs clients or operators. With cruise
    /// control, they often move against the latency.</summary>
    private static readonly string[] Mechanisms =
    [
        "finality-p50", "finality-p99", "mean-view-time", "view-time-p99", "protocol-runtime", "publication-delay",
        "publication-delay-p1", "target-view-duration", "at-max-view-duration", "controller-iae",
    ];

    public static bool IsMechanism(string metric) => Mechanisms.Contains(PeriodMetrics.Plain(metric));

    /// <summary>The sentences, and their place. The Answer has the costs, and the details all other drawbacks.
    /// </summary>
    public static (Prose? Text, ClaimPlace Place) Of(ScenarioResult result)
    {
        if (Costs(result) is not [_, ..] costs) return (Sentences(result, All(result)), ClaimPlace.Details);
        Drawback[] valued = HasColumns(result) ? [.. Valued(result, costs)] : [];
        return (Sentences(result, costs, one => Cost(result, one, valued.Contains(one))), ClaimPlace.Answer);
    }

    /// <summary>The metrics of the costs whose values the Answer reads out.</summary>
    public static IEnumerable<string> Metrics(ScenarioResult result)
    {
        if (result.Curve is not null) return [];
        result = result.Lowest?.VersusOwn ?? result;
        return Valued(result, Costs(result)).Concat(InConclusion(result))
            .Select(one => PeriodMetrics.Plain(one.Contrast.Metric))
            .Distinct();
    }

    /// <summary>Some drawbacks, each with its values.</summary>
    public static Prose Sentences(ScenarioResult result, Drawback[] all) =>
        Sentences(result, all, one => Cost(result, one, IsMeasured(result, one)));

    /// <summary>Whether Results has columns for the costs.</summary>
    private static bool HasColumns(ScenarioResult result) =>
        result.Subject is AnswerSubject.Metrics or AnswerSubject.Rollout or AnswerSubject.Tune or AnswerSubject.Risk;

    private static Drawback[] InConclusion(ScenarioResult result) =>
        result.Tune is { } tune && new TuneText(result, tune).Warned is { } told ? [told] : [];

    private static Drawback[] All(ScenarioResult result)
    {
        if (result.Decision is not { } decision) return [];
        string[] leaders = DecisionText.Recommended(result, decision);
        if (leaders is not [])
            leaders = [.. leaders, .. decision.Leads.Value.Where(one => one.IsBest).Select(one => one.Set)];
        return [.. result.Drawbacks.Distinct().Where(IsShown)
            .Where(one => one.Kind is not DrawbackKind.LargeChange && ArmText.IsTold(one))
            .Where(one => leaders is [] || leaders.Contains(one.Contrast.Set))];
    }

    /// <summary>The significant drawbacks that no other sentence tells, and rare harms, which a median hides.</summary>
    private static Drawback[] Costs(ScenarioResult result)
    {
        var quoted = ReadoutValues.Quoted(result).ToHashSet();
        return [.. All(result).Except(InConclusion(result))
            .Where(one => one.Kind is not DrawbackKind.NotSignificant && IsNew(one))
            .GroupBy(one => (one.Kind, one.Contrast.Set, one.Contrast.Metric, one.Contrast.Condition))
            .Select(same => same.FirstOrDefault(one => one.Contrast.Reference == result.Sets[0], same.First()))];

        bool IsNew(Drawback one)
        {
            (string metric, string set, string condition) =
                (one.Contrast.Metric, one.Contrast.Set, one.Contrast.Condition);
            if (!result.Decides.Contains(result.RankedAs(metric)))
                return !IsMechanism(metric);
            if (one.Kind is DrawbackKind.RareHarm) return !one.Contrast.IsMixed;
            return Tally.Of(metric) is null && !quoted.Contains((metric, set, condition));
        }
    }

    /// <summary>Each set's gravest cost, and its further blocks.</summary>
    private static IEnumerable<Drawback> Valued(ScenarioResult result, Drawback[] costs) => costs.OrderBy(Gravity)
        .Where(one => one.Kind is not DrawbackKind.RareHarm && IsMeasured(result, one))
        .DistinctBy(one => (one.Contrast.Set, one.Kind));

    private static bool IsMeasured(ScenarioResult result, Drawback one) =>
        result.Find(one.Contrast.Metric, one.Contrast.Set, one.Contrast.Condition)?.Estimate is not null;

    private static (DrawbackKind, bool, bool) Gravity(Drawback one) => (one.Kind, !one.IsOffSchedule, !one.IsSerious);

    /// <summary>Beside a verdict by period, those that include the disturbance have a sentence of their own.</summary>
    private static Prose Sentences(ScenarioResult result, Drawback[] all, Func<Drawback, Prose> phrase) =>
        Prose.Join(" ", all.GroupBy(one => IsPooled(result, one)).OrderBy(same => same.Key)
            .Select(same => Sentences(result, [.. same], phrase, same.Key ? " over the whole run" : "")));

    private static bool IsPooled(ScenarioResult result, Drawback one) => result.RankingMetrics.Any(RunPeriods.Has)
        && one.Kind is not DrawbackKind.MoreBlocks && !one.IsOffSchedule
        && !RunPeriods.Has(one.Contrast.Metric) && !Recovery.Has(one.Contrast.Metric)
        && SamplePeriods.Of(result, one.Contrast.Set, one.Contrast.Condition) is { IsDisturbed: true };

    private static Prose Sentences(
        ScenarioResult result, Drawback[] all, Func<Drawback, Prose> phrase, string over) => Prose.Join(" ",
        all.OrderBy(Gravity).GroupBy(phrase, one => SweepLabels.InFull(result, one.Contrast.Set))
            .GroupBy(same => Strings.Capped(same.Distinct(), "and"), same => same.Key)
            .Select(sets =>
                Say($"Drawback{(sets.Count() > 1 ? "s" : "")} of {sets.Key}{over}: {Prose.Join("; ", sets)}.")));

    private static bool IsShown(Drawback one) =>
        one.IsSerious || one.Kind is DrawbackKind.RareHarm or DrawbackKind.Worse or DrawbackKind.MoreBlocks
        || MetricCatalogue.Named(one.Contrast.Metric).IsTrouble
        || Math.Abs(one.Contrast.Difference?.Value ?? 0) > LargeShare * Math.Abs(one.Contrast.ReferenceValue ?? 0);

    private static Prose Cost(ScenarioResult result, Drawback drawback, bool hasValues)
    {
        Contrast contrast = drawback.Contrast;
        ResultCells cells = new(result);
        string called = new ReadoutNames(result).Metric(contrast.Metric);
        Prose own = cells.Words(contrast.Metric, contrast.Set, contrast.Condition);
        Prose values = Say($"{own}, vs {cells.Words(contrast.Metric, contrast.Reference, contrast.Condition)}")
            + $" with {SweepLabels.InFull(result, contrast.Reference)}";
        string? change = contrast.Reference != result.Estimates[0].Set ? null
            : cells.Compared(contrast.Metric, contrast.Set, contrast.Condition)?.Change;
        bool isCount = contrast.IsHigherBetter is false && Digits.IsPlural(MetricCatalogue.Named(contrast.Metric));
        string worse = $"{(isCount ? "more" : "worse")} {called}";
        return drawback switch
        {
            { Kind: DrawbackKind.RareHarm } => $"{worse} in rare runs",
            { Kind: DrawbackKind.MoreBlocks } when !HasColumns(result) => "more blocks to execute",
            { Kind: DrawbackKind.MoreBlocks } when change is ['+', .. var more] => $"{more} more blocks to execute",
            { Kind: DrawbackKind.MoreBlocks } => Say($"more blocks to execute ({values})"),
            _ when !hasValues => worse,
            { IsOffSchedule: true } => Say($"epochs end {own} {(contrast.SetValue < 0 ? "early" : "late")}"),
            _ => Say($"{called} {values}"),
        } + Digits.Under(contrast, result)
            + (drawback.Kind is DrawbackKind.NotSignificant ? " (inconclusive)" : "");
    }
}
