using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Sentences on conditions and assumptions that do not reach every set.</summary>
internal static class OverrideText
{
    public const string Code = "override-cancelled", NotTested = ContrastText.NotTested;

    public const int MostNamed = 4;

    public static IEnumerable<Occurrence> Findings(ScenarioResult result) => result.OverriddenConditions.Select(one =>
        new Occurrence(new FindingScope(one.Set, one.Variant), new FindingEvidence { Cause = one.Keys }));

    public static Prose Say(FindingText text) =>
        Say(text.All.Select(one => new CancelledOverride(one.Scope.Condition!, one.Scope.Set!, one.Evidence.Cause!)));

    public static Prose Say(IEnumerable<CancelledOverride> all) => string.Concat(
        from one in all
        group one.Set by (one.Variant, one.Keys) into sets
        group $"'{sets.Key.Variant}'" by (Sets: Named(sets), sets.Key.Keys) into variants
        select $"{Named(variants)} {(variants.Count() == 1 ? "is" : "are")} {NotTested} for {variants.Key.Sets}, "
            + $"whose own {variants.Key.Keys} takes precedence. ")
        + "Write 'overrides-sets: true' in the condition or assumption, or remove the key from the set.";

    private static string Answer(ScenarioResult result)
    {
        IGrouping<string, string> sets = result.OverriddenConditions.Where(one => one.IsRanked)
            .GroupBy(one => one.Variant, one => one.Set).First();
        return $"No verdict: '{sets.Key}' does not reach {Named(sets)}.";
    }

    /// <summary>Why no set wins, and the verdicts among those that can be ranked; null if all can.</summary>
    public static Claims? Of(ScenarioResult result) => !result.HasUntestedSet ? null
        : new Claims(Topic.Overrides)
        {
            Conclusion = Answer(result),
            Details =
            [
                .. result.Decision!.Ranking.Where(set => set is { IsEligible: true, Beats.Count: > 0 }).Take(1)
                    .Select(set => $"Among the other sets, {set.Set} beats {Named(set.Beats)}."),
                .. new DowntimeText(result).BreakEvens(),
            ],
        };

    public static string Named(IEnumerable<string> names) => Named(names, name => name);

    /// <param name="nameOf">It is called once for each name that is printed.</param>
    public static string Named<T>(IEnumerable<T> items, Func<T, string> nameOf)
    {
        T[] all = [.. items];
        if (all.Length <= MostNamed) return Joined(all.Select(nameOf), "and");
        return Joined([.. all[..(MostNamed - 1)].Select(nameOf), Count(all.Length - MostNamed + 1, "other")], "and");
    }
}
