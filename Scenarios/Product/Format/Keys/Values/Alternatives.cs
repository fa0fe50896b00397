namespace FlowSim.Scenarios.Format;

/// <summary>Words the values that one key has in several sets, for a sentence.</summary>
internal static class Alternatives
{
    private const int MaxListed = 3;

    /// <summary>"1 or 2 or 3", or "1 to 9" for more than three numbers.</summary>
    public static string Format(IEnumerable<long> values, Func<long, string> text)
    {
        long[] all = [.. values.Distinct()];
        return all.Length > MaxListed ? $"{text(all.Min())} to {text(all.Max())}" : Format(all.Select(text));
    }

    /// <summary>"a or b or c", or "a or 4 other choices" for more than three values.</summary>
    public static string Format(IEnumerable<string> values)
    {
        string[] all = [.. values.Distinct()];
        return all.Length > MaxListed ? FormattableString.Invariant($"{all[0]} or {all.Length - 1} other choices")
            : string.Join(" or ", all);
    }
}
