using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static System.FormattableString;
using static FlowSim.Analysis.Report.DivergenceText;

namespace FlowSim.Analysis.Report;

/// <summary>Names the harms of the sets that a conclusion favours, in its first sentence.</summary>
internal static class HarmText
{
    /// <summary>With more sets than this, they are counted.</summary>
    private const int MostNamed = 2;

    /// <summary>Adds the harms of the favoured sets to the first sentence of a text.</summary>
    /// <param name="isTold">Whether the text already reports a harm of some runs; null if it reports none.</param>
    public static string Added(string text, ScenarioResult result, IEnumerable<string> favoured,
        Func<Harm, FindingScope, bool>? isTold = null)
    {
        ScopedRuns[] own = [.. favoured.Distinct(StringComparer.Ordinal).SelectMany(set =>
            result.Samples.Where(sample => set.Equals(sample.Scope.Set, StringComparison.Ordinal)))];
        IEnumerable<(string Subject, string Predicate)> clauses = Harm.All.SelectMany(harm => Clauses(result, harm,
            [.. own.Where(sample => harm.In(sample.Runs).Any() && isTold?.Invoke(harm, sample.Scope) is not true)]));
        return Inserted(text, string.Join("; ", clauses.GroupBy(one => one.Subject, StringComparer.Ordinal).Select(
            (same, i) => (i == 0 && IsSubject(same.Key) ? "" : $"{same.Key} ")
                + Joined(same.Select(one => one.Predicate), "and"))));

        bool IsSubject(string set) => text.StartsWith($"{set} is ", StringComparison.Ordinal) && !IsQualified(text);
    }

    /// <summary>Ends a text's first sentence with an objection, unless that is empty.</summary>
    public static string Inserted(string text, string objection)
    {
        if (objection.Length == 0 || text.Length == 0) return text;
        int end = text.IndexOf(". ", StringComparison.Ordinal) is >= 0 and var stop ? stop : text.TrimEnd('.').Length;
        return text.Insert(end, (IsQualified(text[..end]) ? "; " : ", but ") + objection);
    }

    /// <summary>A harm with its frequency, as in <c>halts in 3 of 4 runs</c>.</summary>
    public static string InRuns(Harm harm, int runs, int ofRuns) =>
        Invariant($"{harm.Verb} in {runs} of {Count(ofRuns, "run")}");

    /// <summary>A label that praises a set, followed by the set's harms: <c>best, but halts</c>.</summary>
    public static string Label(string praise, IEnumerable<Harm> harms) =>
        harms.Select(harm => harm.Noun).ToArray() is [_, ..] nouns ? $"{praise}, but {Joined(nouns, "and")}" : praise;

    /// <summary>Whether a sentence is already negative or compound, so that "but" would not fit.</summary>
    private static bool IsQualified(string sentence) =>
        ((string[])[" but ", "; ", " not ", "No winner", "Inconclusive"])
        .Any(mark => sentence.Contains(mark, StringComparison.Ordinal));

    private static IEnumerable<(string, string)> Clauses(ScenarioResult result, Harm harm, ScopedRuns[] affected)
    {
        if (affected.Length == 0) return [];
        if (result.Sets.Count == 1)
            return [("the network", Counted(affected.MaxBy(sample => harm.ShareOf(sample.Runs))!))];
        ScopedRuns[] worse = [.. affected.Where(sample => Excess(sample) > 0)
            .GroupBy(sample => sample.Scope.Set, StringComparer.Ordinal).Select(set => set.MaxBy(Excess)!)];
        return worse.Length == 0 ? [("every set", harm.Verb + Shared(affected[0]))]
            : worse.Length > MostNamed
                ? [(Invariant($"each of {worse.Length} leading sets"), $"{harm.Verb} in some runs")]
            : worse.Select(sample => (sample.Scope.Set!,
                Counted(sample) + (Least(sample) > 0 ? " (every set does in some)" : "")));

        double Least(ScopedRuns sample) => result.Samples
            .Where(rival => rival.Scope with { Set = null } == sample.Scope with { Set = null })
            .Min(rival => harm.ShareOf(rival.Runs));

        double Excess(ScopedRuns sample) => harm.ShareOf(sample.Runs) - Least(sample);

        string Shared(ScopedRuns sample) =>
            (Least(sample) < 1 ? " in some runs" : "") + FindingText.Where(result, sample.Scope);

        string Counted(ScopedRuns sample) =>
            InRuns(harm, sample.Runs.Count(harm.IsIn), sample.Runs.Count) + FindingText.Where(result, sample.Scope);
    }
}
