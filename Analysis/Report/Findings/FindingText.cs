using FlowSim.Analysis.Result;
using static System.FormattableString;
using static FlowSim.Analysis.Report.DivergenceText;

namespace FlowSim.Analysis.Report;

/// <summary>Builds the sentence for all occurrences of one kind of finding.</summary>
/// <param name="all">The occurrences; at least one.</param>
/// <param name="isShort">Whether only the first few are named.</param>
internal sealed class FindingText(ScenarioResult result, IReadOnlyList<Occurrence> all, bool isShort)
{
    private const int MostNamed = 3;

    public IReadOnlyList<Occurrence> All => all;

    public ScenarioResult Result => result;

    /// <summary>Whether a table counts the affected runs, so that <see cref="InRuns"/> leaves them out.</summary>
    public bool IsCounted { get; init; }

    public FindingText Of(IEnumerable<Occurrence> some) => new(result, [.. some], isShort) { IsCounted = IsCounted };

    /// <summary>
    /// A full sentence: <c>Sealing stopped in 2 of 3 runs of a and in 1 of 3 runs of b, at 99 to 108 s.</c>
    /// </summary>
    public string InRuns(string lead, string? advice = null) =>
        (IsCounted ? lead.TrimEnd(',') + Parenthesized(Example()) : $"{lead} {Places()}")
        + (advice is null ? "." : $"; {advice}.");

    /// <summary>The affected runs in a few words: <c>hcu: 4/15 runs, rolling: 2/15 runs, 3 more</c>.</summary>
    public string Shares() => string.Join(", ", all.OrderByDescending(Gravity).Take(MostNamed - 1).Select(one =>
            Invariant($"{Scope(one)}: {one.Evidence.Runs}/{one.Evidence.OfRuns} runs")))
        + (all.Count < MostNamed ? "" : Invariant($", {all.Count - MostNamed + 1} more"));

    /// <summary>The detail that all occurrences share, or else that of the most affected set; null for none.</summary>
    private string? Example() => all.Where(one => one.Detail is not null).MaxBy(Gravity) is not { } worst ? null
        : all.All(one => string.Equals(one.Detail, worst.Detail, StringComparison.Ordinal)) ? worst.Detail
        : $"{Scope(worst)}: {worst.Detail}";

    /// <summary>Where and when the finding occurred. A detail that all occurrences share is given once.</summary>
    public string Places()
    {
        bool isShared = all.Select(one => one.Detail).Distinct(StringComparer.Ordinal).Count() == 1;
        Occurrence[] named = !isShort || all.Count <= MostNamed ? [.. all]
            : [.. all.OrderByDescending(one => (double?)one.Evidence.Runs / one.Evidence.OfRuns).Take(MostNamed - 1)];
        string[] places =
        [
            .. named.Select(one => Runs(result, one) + (isShared ? "" : Parenthesized(one.Detail))),
            .. named.Length == all.Count ? (string[])[]
                : [Invariant($"in {all.Count - named.Length} more {(IsBySet ? "sets" : "sets or conditions")}")],
        ];
        return Joined(places, "and") + When() + (isShared ? Parenthesized(all[0].Detail) : "");
    }

    /// <summary>Joins occurrences whose details are full sentences.</summary>
    /// <param name="all">Whether to list all even in a short report.</param>
    public string Each(bool all = false)
    {
        string[] sentences = [.. All.Select(one => one.Detail!).Distinct(StringComparer.Ordinal)];
        return all || !isShort || sentences.Length < MostNamed ? string.Join(' ', sentences)
            : Invariant($"{sentences[0]} The report has {sentences.Length - 1} more like this.");
    }

    /// <summary>The affected runs, as in <c>in 2 of 3 runs of longer under condition 'slow'</c>.</summary>
    public static string Runs(ScenarioResult result, Occurrence one) =>
        Invariant($"in {one.Evidence.Runs} of {Count(one.Evidence.OfRuns ?? 0, "run")}")
        + (NameOf(result, one) is { } set ? $" of {set}" : "") + Where(result, one.Scope);

    /// <summary>The occurrence's set name; null if the result has only one set.</summary>
    public static string? NameOf(ScenarioResult result, Occurrence one) =>
        result.Sets.Count > 1 ? one.Name ?? one.Scope.Set : null;

    /// <summary>The phrase that names a finding's condition and stratum.</summary>
    public static string Where(ScenarioResult result, FindingScope scope) =>
        Digits.Under(scope.Condition ?? result.Conditions[0], result) + (result.RareCause is not { } cause ? ""
            : scope.LostNodes is not { } lost ? $" {RareCauseText.Where(cause, scope.Stratum)}"
            : cause.Screening!.Strata.Count > 1 ? $" predicted to lose {lost} execution nodes"
            : "");

    /// <summary>Joins distinct details; null if there are none.</summary>
    public static string? Details(params IEnumerable<string?> details) =>
        string.Join("; ", details.OfType<string>().Distinct(StringComparer.Ordinal)) is { Length: > 0 } text
            ? text
            : null;

    private bool IsBySet => all.All(one => one.Scope is { Condition: null, Stratum: null });

    private string Scope(Occurrence one) => (NameOf(result, one) + Where(result, one.Scope)).TrimStart();

    private static (double?, double) Gravity(Occurrence one) =>
        ((double?)one.Evidence.Runs / one.Evidence.OfRuns, Math.Abs(one.Evidence.Value ?? 0));

    private static string Parenthesized(string? detail) => detail is null ? "" : $" ({detail})";

    private string When() =>
        (all.Min(one => one.Evidence.FirstSeconds), all.Max(one => one.Evidence.LastSeconds)) switch
        {
            (_, 0) => ", from the start",
            ({ } first, { } last) => $", at {CompressionText.Range(TimeOf(first), TimeOf(last))}",
            _ => "",
        };

    private static SimTime TimeOf(double seconds) =>
        SimTime.Zero + SimDuration.FromMilliseconds((long)Math.Round(1000 * seconds));
}
