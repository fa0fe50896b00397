using FlowSim.Analysis.Result;
using static System.FormattableString;
using static FlowSim.Analysis.Text.RichText;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Builds the sentence for all occurrences of one kind of finding.</summary>
/// <param name="occurrences">The occurrences; at least one.</param>
/// <param name="isShort">Whether only the first few are named.</param>
internal sealed class FindingText(ScenarioResult result, IReadOnlyList<Occurrence> occurrences, bool isShort)
{
    public IReadOnlyList<Occurrence> Occurrences => occurrences;

    public ScenarioResult Result => result;

    public FindingText ForOnly(IEnumerable<Occurrence> subset) => new(result, [.. subset], isShort);

    /// <summary>
    /// A full sentence: <c>Sealing stopped in 2 of 3 runs of a and in 1 of 3 runs of b, at 99 to 108 s.</c>
    /// </summary>
    public RichText SentenceWithRuns(RichText lead, string? advice = null) =>
        Say($"{lead} {ListPlaces()}") + (advice is null ? "." : $"; {advice}.");

    /// <summary>Where and when the finding occurred. A detail that all occurrences share is given once.</summary>
    public RichText ListPlaces()
    {
        bool isDetailShared = occurrences.Select(occurrence => occurrence.Detail).Distinct().Count() == 1;
        Occurrence[] named = [.. occurrences.Take(isShort ? Strings.MaxNamedSets : occurrences.Count)];
        List<RichText> places = [.. named.Select(
            occurrence => DescribeRuns(result, occurrence) + (isDetailShared ? "" : Parenthesized(occurrence.Detail)))];
        if (named.Length < occurrences.Count) places.Add($"in {Count(occurrences.Count - named.Length, "more case")}");
        return Joined(places, "and") + DescribeOnset() + (isDetailShared ? Parenthesized(occurrences[0].Detail) : "");
    }

    /// <summary>Joins occurrences whose details are full sentences.</summary>
    public RichText JoinDetailSentences() =>
        RichText.Join(" ", occurrences.Select(occurrence => occurrence.Detail!).Distinct());

    /// <summary>The affected runs, as in <c>in 2 of 3 runs of longer under condition 'slow'</c>.</summary>
    public static string DescribeRuns(ScenarioResult result, Finding occurrence) =>
        Invariant($"in {occurrence.Evidence.Runs} of {Count(occurrence.Evidence.OfRuns ?? 0, "run")}")
        + (SetNameOf(result, occurrence) is { } set ? $" of {set}" : "")
        + Places.NameCondition(result, occurrence.Scope);

    /// <summary>The occurrence's set name; null if the result has only one set.</summary>
    public static string? SetNameOf(ScenarioResult result, Finding occurrence)
    {
        if (result.Sets.Count <= 1) return null;
        // In an upgrade study, the scope has the arm's label already.
        string? set = (result.IsArmStudy ? null : occurrence.SetName) ?? occurrence.Scope.Set;
        return set is null ? null : SweepLabels.InFull(result, set);
    }

    /// <summary>Joins distinct details; null if there are none.</summary>
    public static RichText? JoinDetails(params IEnumerable<RichText?> details) =>
        RichText.Join("; ", details.OfType<RichText>().Distinct()) is { Text.Length: > 0 } text ? text : null;

    private static RichText Parenthesized(RichText? detail) => detail is null ? "" : Say($" ({detail})");

    private RichText DescribeOnset()
    {
        double? earliest = occurrences.Min(occurrence => occurrence.Evidence.FirstSeconds);
        double? latest = occurrences.Max(occurrence => occurrence.Evidence.LastSeconds);
        if (latest is 0) return ", from the start";
        if (earliest is not { } first || latest is not { } last) return "";
        return Say($", at {Notation.ForTime(last).Range(first, last)}");
    }
}
