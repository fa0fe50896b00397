using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Prose;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Builds the sentence for all occurrences of one kind of finding.</summary>
/// <param name="all">The occurrences; at least one.</param>
/// <param name="isShort">Whether only the first few are named.</param>
internal sealed class FindingText(ScenarioResult result, IReadOnlyList<Occurrence> all, bool isShort)
{
    public const int MostNamed = 3;

    public IReadOnlyList<Occurrence> All => all;

    public ScenarioResult Result => result;

    /// <summary>Whether one arm has the finding about equally often under each of several conditions.</summary>
    private bool IsOfOneSetThroughout => result is { Arms.Count: > 0, Conditions.Count: > 1, RareCause: null }
        && all.Count == result.Conditions.Count && all.All(one => Same(one.Scope.Set, all[0].Scope.Set))
        && all.Max(one => one.Evidence.Runs) - all.Min(one => one.Evidence.Runs) <= 1;

    public FindingText Of(IEnumerable<Occurrence> some) => new(result, [.. some], isShort);

    /// <summary>
    /// A full sentence: <c>Sealing stopped in 2 of 3 runs of a and in 1 of 3 runs of b, at 99 to 108 s.</c>
    /// </summary>
    public Prose InRuns(Prose lead, string? advice = null) =>
        Say($"{lead} {Places()}") + (advice is null ? "." : $"; {advice}.");

    /// <summary>Where and when the finding occurred. A detail that all occurrences share is given once.</summary>
    public Prose Places()
    {
        bool isShared = all.Select(one => one.Detail).Distinct().Count() == 1;
        bool isFew = all.Count < MostNamed && !(isShared && IsOfOneSetThroughout);
        if (!isShort || isFew || all.DistinctBy(one => one.Scope).Count() < all.Count)
        {
            Occurrence[] named = [.. all.Take(isShort ? MostNamed : all.Count)];
            return Joined(named.Select(one => Runs(result, one) + (isShared ? "" : Parenthesized(one.Detail)))
                .Concat(named.Length < all.Count ? [Count(all.Count - named.Length, "more time")] : []), "and")
                + When() + (isShared ? Parenthesized(all[0].Detail) : "");
        }

        Occurrence worst = all.MaxBy(one =>
            ((double?)one.Evidence.Runs / one.Evidence.OfRuns, Math.Abs(one.Evidence.Value ?? 0)))!;
        // Strata have different weights, so their runs cannot be pooled.
        if (result.RareCause is not null)
        {
            return Runs(result, worst) + Parenthesized(worst.Detail)
                + Invariant($" and in {all.Count - 1} more sets or strata") + When();
        }

        // A number of nodes or blocks holds for each occurrence, and not for their sum.
        if (isShared && worst.Detail?.Text is [>= '0' and <= '9', ..]) return Pooled() + When();
        return Pooled() + When() + Parenthesized(isShared || worst.Detail is null ? worst.Detail
            : Say($"{(NameOf(result, worst) + Where(result, worst.Scope)).TrimStart()}: {worst.Detail}"));
    }

    /// <summary>Joins occurrences whose details are full sentences.</summary>
    /// <param name="all">Whether to list all even in a short report.</param>
    public Prose Each(bool all = false)
    {
        Prose[] sentences = [.. All.Select(one => one.Detail!).Distinct()];
        return all || !isShort || sentences.Length < MostNamed ? Prose.Join(" ", sentences)
            : Say($"{sentences[0]} The report has {sentences.Length - 1} more like this.");
    }

    /// <summary>The affected runs, as in <c>in 2 of 3 runs of longer under condition 'slow'</c>.</summary>
    public static string Runs(ScenarioResult result, Occurrence one) =>
        Invariant($"in {one.Evidence.Runs} of {Count(one.Evidence.OfRuns ?? 0, "run")}")
        + (NameOf(result, one) is { } set ? $" of {set}" : "") + Where(result, one.Scope);

    /// <summary>The occurrence's set name; null if the result has only one set.</summary>
    public static string? NameOf(ScenarioResult result, Occurrence one) =>
        result.Sets.Count > 1 && ((result.Arms.Count == 0 ? one.Name : null) ?? one.Scope.Set) is { } set
            ? SweepLabels.InFull(result, set)
            : null;

    /// <summary>The phrase that names a finding's condition and stratum.</summary>
    public static string Where(ScenarioResult result, FindingScope scope) =>
        Digits.Under(result.AsSampled(scope).Condition ?? result.Conditions[0], result) + result.RareCause switch
        {
            null => "",
            var cause when scope.LostNodes is null => $" {RareCauseText.Where(cause, scope.Stratum)}",
            { Screening.Strata.Count: > 1 } => $" predicted to lose {scope.LostNodes} execution nodes",
            _ => "",
        };

    /// <summary>Joins distinct details; null if there are none.</summary>
    public static Prose? Details(params IEnumerable<Prose?> details) =>
        Prose.Join("; ", details.OfType<Prose>().Distinct()) is { Text.Length: > 0 } text ? text : null;

    /// <summary>The runs of many occurrences together: <c>in 9 of 30 runs with timeout=4s under condition 'a'</c>.
    /// </summary>
    private string Pooled()
    {
        HashSet<string?> sets = [.. all.Select(one => one.Scope.Set)];
        HashSet<string?> conditions = [.. all.Select(one => result.AsSampled(one.Scope).Condition)];
        // Sets that are too many to name are counted, and then the runs of the unaffected ones count too.
        string? who = Who(sets);
        int runs = Math.Max(all.Sum(one => one.Evidence.OfRuns ?? 0), result.Samples
            .Where(one => (who is null || sets.Contains(one.Scope.Set)) && conditions.Contains(one.Scope.Condition))
            .Sum(one => one.Runs.Count));
        who ??= result.Samples.Count == 0 ? $" of {Count(sets.Count, "set")}"
            : Invariant($", in {sets.Count} of {result.Sets.Count} sets");
        return Invariant($"in {all.Sum(one => one.Evidence.Runs)} of {Count(runs, "run")}") + who + conditions switch
        {
            { Count: 1 } => Where(result, all[0].Scope),
            _ when conditions.Count == result.Conditions.Count && result.Sensitivity is null => "",
            { Count: > MostNamed } => Invariant($" under {conditions.Count} conditions or variants"),
            _ => " under " + Joined(all.Select(one => one.Scope.Condition is { } name ? $"'{name}'" : "the base case")
                .Distinct(StringComparer.Ordinal), "and"),
        };
    }

    /// <summary>Names some sets, by the level of a swept factor if exactly they have it; null for too many.</summary>
    private string? Who(HashSet<string?> sets)
    {
        if (sets.Contains(null)) return "";
        if (sets.Count == result.Sets.Count) return sets.Count > 1 ? " of all sets" : "";
        if (sets.Count > 1 && result.Levels.GroupBy(one => one.Level, one => one.Set)
            .FirstOrDefault(level => sets.SetEquals(level)) is { Key: var shared })
            return $" with {shared.Factor}={shared.Text}";
        return sets.Count > MostNamed ? null
            : $" of {Joined(all.Select(one => NameOf(result, one)!).Distinct(StringComparer.Ordinal), "and")}";
    }

    private static Prose Parenthesized(Prose? detail) => detail is null ? "" : Say($" ({detail})");

    private Prose When() =>
        (all.Min(one => one.Evidence.FirstSeconds), all.Max(one => one.Evidence.LastSeconds)) switch
        {
            (_, 0) => ", from the start",
            ({ } first, { } last) => Say($", at {Notation.ForTime(last).Range(first, last)}"),
            _ => "",
        };
}
