namespace FlowSim.Scenarios.Format;

/// <summary>The values that one key has in several sets, for a sentence.</summary>
internal static class Alternatives
{
    private const int MaxListed = 3;

    /// <summary>A few numbers, or the range of many.</summary>
    public static string Format(IEnumerable<long> values, Func<long, string> text)
    {
        long[] all = [.. values.Distinct()];
        return all.Length > MaxListed ? $"{text(all.Min())} to {text(all.Max())}" : Format(all.Select(text));
    }

    /// <summary>A few values, or the first and the number of others.</summary>
    public static string Format(IEnumerable<string> values)
    {
        string[] all = [.. values.Distinct()];
        return all.Length > MaxListed ? FormattableString.Invariant($"{all[0]} or {all.Length - 1} other choices")
            : string.Join(" or ", all);
    }
}
