using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Text;

/// <summary>Words the warning that a set's own value overrides a condition or assumption, which so is not tested for
/// that set.</summary>
internal static class OverrideText
{
    public const string Code = "override-cancelled";

    public const int MaxNamed = 4;

    /// <summary>One sentence for the conditions that the same sets override with the same keys, and then the
    /// remedy.</summary>
    public static RichText Say(IEnumerable<CancelledOverride> all)
    {
        IEnumerable<string> sentences =
            from cancelled in all
            group cancelled.Set by (cancelled.Variant, cancelled.Keys) into sets
            group $"'{sets.Key.Variant}'" by (Sets: JoinAtMostFour(sets), sets.Key.Keys) into variants
            let verb = variants.Count() == 1 ? "is" : "are"
            select $"{JoinAtMostFour(variants)} {verb} {ContrastText.NotTested} for "
                + $"{variants.Key.Sets}, whose own {variants.Key.Keys} takes precedence. ";
        return string.Concat(sentences)
            + "Write 'overrides-sets: true' in the condition or assumption, or remove the key from the set.";
    }

    public static string JoinAtMostFour(IEnumerable<string> names) => JoinAtMostFour(names, name => name);

    /// <summary>For instance <c>a, b, c and 5 others</c>.</summary>
    /// <param name="nameOf">It is called once for each name that is printed.</param>
    public static string JoinAtMostFour<T>(IEnumerable<T> items, Func<T, string> nameOf)
    {
        T[] all = [.. items];
        if (all.Length <= MaxNamed) return Joined(all.Select(nameOf), "and");
        return Joined([.. all[..(MaxNamed - 1)].Select(nameOf), Count(all.Length - MaxNamed + 1, "other")], "and");
    }
}
