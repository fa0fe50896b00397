using System.Runtime.CompilerServices;
using System.Text.Json;
using static System.FormattableString;

namespace FlowSim.Analysis.Text;

/// <summary>Names, counts and lists in words.</summary>
internal static class Strings
{
    /// <summary>The most sets that a sentence names one by one.</summary>
    public const int MaxNamedSets = 3;

    /// <summary>The name of a kind, role or outcome in tables and CSV files: <c>old-version</c>.</summary>
    public static string NameOf<T>(T value)
        where T : struct, Enum => JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());

    public static string NodesOf(Role role) => $"{NameOf(role)} nodes";

    public static string Count(int count, string noun) => Invariant($"{count} {noun}{(count == 1 ? "" : "s")}");

    /// <summary>For instance <c>a, b and c</c>.</summary>
    public static string Joined(IEnumerable<string> names, string conjunction) =>
        Joined(names.Select(name => (RichText)name), conjunction).Text;

    [OverloadResolutionPriority(-1)]
    public static RichText Joined(IEnumerable<RichText> phrases, string conjunction)
    {
        RichText[] all = [.. phrases];
        if (all is [var only]) return only;
        return $"{RichText.Join(", ", all[..^1])} {conjunction} {all[^1]}";
    }

    /// <summary>Joins clauses, with a comma before the last of three or more.</summary>
    public static string Listed(IReadOnlyList<string> clauses) =>
        clauses.Count > 2 ? $"{string.Join(", ", clauses.SkipLast(1))}, and {clauses[^1]}" : Joined(clauses, "and");

    /// <summary>Joins the names of sets. If there are over 30, it names the first ten and counts the rest.</summary>
    public static string Capped(IEnumerable<string> names,
        string conjunction) => names.ToArray() is { Length: > 30 } all
        ? Joined([.. all[..10], Invariant($"{all.Length - 10} more")], conjunction)
        : Joined(names, conjunction);

    /// <summary>Says what happened to transactions, given how many were refused and how many lost.</summary>
    public static string LossVerb(long refused, long lost) => (refused, lost) switch
    {
        (0, _) => "lost",
        (_, 0) => "refused",
        _ => "refused or lost",
    };

    /// <summary>Puts a predicate's leading verb into the singular: <c>catch up</c> becomes <c>catches up</c>.</summary>
    public static string Singular(string predicate)
    {
        string verb = predicate.Split(' ')[0];
        return verb switch
        {
            "cannot" => verb,
            "are" => "is",
            "have" => "has",
            "catch" or "crash" or "go" => verb + "es",
            _ => verb + "s",
        } + predicate[verb.Length..];
    }
}
