using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static System.FormattableString;
using static FlowSim.Analysis.Report.Prose;

namespace FlowSim.Analysis.Report;

/// <summary>The drawbacks of the sets that the report's conclusion recommends, or else of any, in one line.</summary>
internal static class DrawbackSummary
{
    private const double LargeShare = 0.5;

    /// <summary>As many drawbacks as fit a line (at least one), and a count of the rest; null for none. It leaves out
    /// small, inconclusive losses. Failures and rare harms always count.</summary>
    public static Prose? Of(ScenarioResult result)
    {
        result = result with { Drawbacks = [.. result.Drawbacks.Where(IsShown).Distinct()] };
        if (result.Decision is not { } decision) return null;
        string[] sets = DecisionText.Recommended(result, decision) is [_, ..] recommended ? recommended
            : [.. result.Drawbacks.Select(one => one.Contrast.Set).Distinct(StringComparer.Ordinal)];
        // List every set's worst drawback before any set's second.
        var ranked = sets.SelectMany(set => Phrases(result, set).Select((text, i) => (i, set, text)))
            .OrderBy(one => one.i);
        (string Set, Prose Text)[] all = [.. ranked.GroupBy(one => one.text, one => one.set)
            .Select(same => (Strings.Capped(same.Distinct(StringComparer.Ordinal), "and"), same.Key))];
        if (all.Length == 0) return null;
        int width = StatementWriter.WidthFor(null);
        Prose[] lines = [.. Enumerable.Range(1, Math.Min(all.Length, width)).Select(count =>
            $"Drawback{(all.Length > 1 ? "s" : "")} "
            + Prose.Join("; ", all.Take(count).GroupBy(one => one.Set, one => one.Text, StringComparer.Ordinal)
                .Select(set => $"of {set.Key}: " + Prose.Join("; ", set)))
            + (count < all.Length ? Invariant($"; {all.Length - count} more") : ""))];
        return lines.LastOrDefault(line => line.Text.Length <= width, lines[0]);
    }

    private static bool IsShown(Drawback one) =>
        one.IsSerious || one.Kind is DrawbackKind.RareHarm or DrawbackKind.Worse or DrawbackKind.MoreBlocks
        || MetricCatalogue.Named(one.Contrast.Metric).IsTrouble
        || Math.Abs(one.Contrast.Difference?.Value ?? 0) > LargeShare * Math.Abs(one.Contrast.ReferenceValue ?? 0);

    private static IEnumerable<Prose> Phrases(ScenarioResult result, string set) =>
        result.Drawbacks.Where(one => one.Kind is not DrawbackKind.LargeChange && ArmText.IsTold(one)
                && one.Contrast.Set.Equals(set, StringComparison.Ordinal))
            .OrderBy(one => one.Kind).ThenByDescending(one => one.IsOffSchedule)
            .ThenByDescending(one => one.IsSerious).Select(one => Phrase(result, one));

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
