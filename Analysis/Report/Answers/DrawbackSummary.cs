using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Prose;

namespace FlowSim.Analysis.Report;

/// <summary>The drawbacks of the sets that the report's conclusion recommends, or else of any.</summary>
internal static class DrawbackSummary
{
    private const double LargeShare = 0.5;

    /// <summary>The sentences, and their place. The Answer leaves inconclusive differences to the details, unless
    /// they are rare harms, which a median hides.</summary>
    public static (Prose? Text, ClaimPlace Place) Of(ScenarioResult result)
    {
        if (result.Decision is not { } decision) return (null, ClaimPlace.Details);
        string[] recommended = DecisionText.Recommended(result, decision);
        Drawback[] all = [.. result.Drawbacks.Distinct().Where(IsShown)
            .Where(one => one.Kind is not DrawbackKind.LargeChange && ArmText.IsTold(one))
            .Where(one => recommended is [] || recommended.Contains(one.Contrast.Set, StringComparer.Ordinal))];
        Drawback[] firm = [.. all.Where(one => one.Kind is not DrawbackKind.NotSignificant)];
        return firm is [] ? (Sentences(result, all), ClaimPlace.Details) : (Sentences(result, firm), ClaimPlace.Answer);
    }

    /// <summary>Beside a verdict by period, those that include the disturbance have a sentence of their own.</summary>
    public static Prose Sentences(ScenarioResult result, Drawback[] all) => Prose.Join(" ",
        all.GroupBy(one => IsPooled(result, one)).OrderBy(same => same.Key)
            .Select(same => Sentences(result, [.. same], same.Key ? " over the whole run" : "")));

    private static bool IsPooled(ScenarioResult result, Drawback one) => result.RankingMetrics.Any(RunPeriods.Has)
        && one.Kind is not DrawbackKind.MoreBlocks && !one.IsOffSchedule
        && !RunPeriods.Has(one.Contrast.Metric) && !Recovery.Has(one.Contrast.Metric)
        && SamplePeriods.Of(result, one.Contrast.Set, one.Contrast.Condition) is { IsDisturbed: true };

    private static Prose Sentences(ScenarioResult result, Drawback[] all, string over) => Prose.Join(" ",
        all.OrderBy(one => (one.Kind, !one.IsOffSchedule, !one.IsSerious))
            .GroupBy(one => Phrase(result, one), one => one.Contrast.Set)
            .GroupBy(same => Strings.Capped(same.Distinct(StringComparer.Ordinal), "and"), same => same.Key,
                StringComparer.Ordinal)
            .Select(sets =>
                Say($"Drawback{(sets.Count() > 1 ? "s" : "")} of {sets.Key}{over}: {Prose.Join("; ", sets)}.")));

    private static bool IsShown(Drawback one) =>
        one.IsSerious || one.Kind is DrawbackKind.RareHarm or DrawbackKind.Worse or DrawbackKind.MoreBlocks
        || MetricCatalogue.Named(one.Contrast.Metric).IsTrouble
        || Math.Abs(one.Contrast.Difference?.Value ?? 0) > LargeShare * Math.Abs(one.Contrast.ReferenceValue ?? 0);

    private static Prose Phrase(ScenarioResult result, Drawback drawback)
    {
        Contrast contrast = drawback.Contrast;
        Digits amounts = new(contrast);
        return drawback switch
        {
            { Kind: DrawbackKind.RareHarm } => $"worse {amounts.Called} in rare runs",
            { Kind: DrawbackKind.MoreBlocks } => DrawbackText.MoreBlocks(contrast)
                + (Strings.Same(contrast.Reference, result.Sets[0]) ? "" : $" than with {contrast.Reference}"),
            { IsOffSchedule: true, Contrast.SetValue: { } error } =>
                Say($"epochs end {new Digits(contrast.Metric, [error]).Step(error)} {(error < 0 ? "early" : "late")}"),
            { Contrast.Compared: ({ } value, { } reference) } =>
                Say($"{amounts.Called} {amounts.Of(value).Marked(amounts.Of(value).Number)} vs ")
                + amounts.Of(reference).Marked(amounts.Text(reference.Value))
                + (result.Sets is [var first, _] && contrast.Reference.Equals(first, StringComparison.Ordinal) ? ""
                    : $" with {contrast.Reference}"),
            _ => $"worse {amounts.Called}",
        } + Digits.Under(contrast, result)
            + (drawback.Kind is DrawbackKind.NotSignificant ? " (inconclusive)" : "");
    }
}
