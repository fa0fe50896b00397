using FlowSim.Analysis.Result;
using static System.FormattableString;
using static FlowSim.Analysis.Report.RichText;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Builds the sentence for all occurrences of one kind of finding.</summary>
/// <param name="all">The occurrences; at least one.</param>
/// <param name="isShort">Whether only the first few are named.</param>
internal sealed class FindingText(ScenarioResult result, IReadOnlyList<Occurrence> all, bool isShort)
{
    public IReadOnlyList<Occurrence> All => all;

    public ScenarioResult Result => result;

    public FindingText For(IEnumerable<Occurrence> occurrences) => new(result, [.. occurrences], isShort);

    /// <summary>
    /// A full sentence: <c>Sealing stopped in 2 of 3 runs of a and in 1 of 3 runs of b, at 99 to 108 s.</c>
    /// </summary>
    public RichText InRuns(RichText lead, string? advice = null) =>
        Say($"{lead} {ListPlaces()}") + (advice is null ? "." : $"; {advice}.");

    /// <summary>Where and when the finding occurred. A detail that all occurrences share is given once.</summary>
    public RichText ListPlaces()
    {
        bool isShared = all.Select(occurrence => occurrence.Detail).Distinct().Count() == 1;
        Occurrence[] named = [.. all.Take(isShort ? Strings.MaxNamedSets : all.Count)];
        List<RichText> places = [.. named.Select(
            occurrence => Runs(result, occurrence) + (isShared ? "" : Parenthesized(occurrence.Detail)))];
        if (named.Length < all.Count) places.Add($"in {Count(all.Count - named.Length, "more case")}");
        return Joined(places, "and") + When() + (isShared ? Parenthesized(all[0].Detail) : "");
    }

    /// <summary>Joins occurrences whose details are full sentences.</summary>
    public RichText Each() => RichText.Join(" ", all.Select(occurrence => occurrence.Detail!).Distinct());

    /// <summary>The affected runs, as in <c>in 2 of 3 runs of longer under condition 'slow'</c>.</summary>
    public static string Runs(ScenarioResult result, Occurrence occurrence) =>
        Invariant($"in {occurrence.Evidence.Runs} of {Count(occurrence.Evidence.OfRuns ?? 0, "run")}")
        + (NameOf(result, occurrence) is { } set ? $" of {set}" : "") + Places.Under(result, occurrence.Scope);

    /// <summary>The occurrence's set name; null if the result has only one set.</summary>
    public static string? NameOf(ScenarioResult result, Occurrence occurrence)
    {
        if (result.Sets.Count <= 1) return null;
        // In an upgrade study, the scope has the arm's label already.
        string? set = (result.IsArmStudy ? null : occurrence.Name) ?? occurrence.Scope.Set;
        return set is null ? null : SweepLabels.InFull(result, set);
    }

    /// <summary>Joins distinct details; null if there are none.</summary>
    public static RichText? Details(params IEnumerable<RichText?> details) =>
        RichText.Join("; ", details.OfType<RichText>().Distinct()) is { Text.Length: > 0 } text ? text : null;

    private static RichText Parenthesized(RichText? detail) => detail is null ? "" : Say($" ({detail})");

    private RichText When()
    {
        double? earliest = all.Min(occurrence => occurrence.Evidence.FirstSeconds);
        double? latest = all.Max(occurrence => occurrence.Evidence.LastSeconds);
        if (latest is 0) return ", from the start";
        if (earliest is not { } first || latest is not { } last) return "";
        return Say($", at {Notation.ForTime(last).Range(first, last)}");
    }
}
