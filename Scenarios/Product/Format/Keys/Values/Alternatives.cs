namespace FlowSim.Scenarios.Format;

/// <summary>Words the values that one key has in several sets, for a sentence.</summary>
internal static class Alternatives
{
    private const int MaxListed = 3;

    /// <summary>"1 or 2 or 3", or "1 to 9" for more than three numbers.</summary>
    public static string Format(IEnumerable<long> values, Func<long, string> format)
    {
        long[] distinct = [.. values.Distinct()];
        return distinct.Length > MaxListed ? $"{format(distinct.Min())} to {format(distinct.Max())}"
            : Format(distinct.Select(format));
    }

    /// <summary>"a or b or c", or "a or 4 other choices" for more than three values.</summary>
    public static string Format(IEnumerable<string> values)
    {
        string[] distinct = [.. values.Distinct()];
        return distinct.Length > MaxListed
            ? FormattableString.Invariant($"{distinct[0]} or {distinct.Length - 1} other choices")
            : string.Join(" or ", distinct);
    }
}
