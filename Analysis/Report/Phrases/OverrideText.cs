using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Sentences on conditions and assumptions that do not reach every set.</summary>
internal static class OverrideText
{
    public const string Code = "override-cancelled";

    public const int MaxNamed = 4;

    public static RichText Say(IEnumerable<CancelledOverride> all) => string.Concat(
        from cancelled in all
        group cancelled.Set by (cancelled.Variant, cancelled.Keys) into sets
        group $"'{sets.Key.Variant}'" by (Sets: Named(sets), sets.Key.Keys) into variants
        select $"{Named(variants)} {(variants.Count() == 1 ? "is" : "are")} {ContrastText.NotTested} for "
            + $"{variants.Key.Sets}, whose own {variants.Key.Keys} takes precedence. ")
        + "Write 'overrides-sets: true' in the condition or assumption, or remove the key from the set.";

    public static string Named(IEnumerable<string> names) => Named(names, name => name);

    /// <param name="nameOf">It is called once for each name that is printed.</param>
    public static string Named<T>(IEnumerable<T> items, Func<T, string> nameOf)
    {
        T[] all = [.. items];
        if (all.Length <= MaxNamed) return Joined(all.Select(nameOf), "and");
        return Joined([.. all[..(MaxNamed - 1)].Select(nameOf), Count(all.Length - MaxNamed + 1, "other")], "and");
    }
}
