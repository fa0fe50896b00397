using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Prose;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Says how little the leading sets differ, and which of their values set them apart from the baseline.
/// </summary>
internal static class CloseLeadersText
{
    /// <summary>A longer value, such as a list of images, is left to the table of the sets' values.</summary>
    private const int LongestValue = 30;

    /// <summary>One claim; none if no set is close to the first. With two sets, the conclusion says it.</summary>
    public static IEnumerable<Prose> Of(ScenarioResult result)
    {
        if (result.Sets.Count <= 2 || CloseLeaders.Of(result) is not { } close) yield break;
        Prose?[] sentences = [Gap(result, close), Values(result, close)];
        yield return Prose.Join(" ", sentences.OfType<Prose>());
    }

    private static Prose? Gap(ScenarioResult result, CloseLeaders close)
    {
        Contrast[] largest = [.. close.Gaps.Where(gap => Size(gap) > 0)
            .GroupBy(gap => gap.Metric).Select(same => same.MaxBy(Size)!)];
        if (largest is []) return null;
        IEnumerable<Prose> amounts =
            largest.Select(gap => Say($"{new Digits(gap).Step(Size(gap))} in {ContrastText.Called(gap)}"));
        string why = close.AreWithinMargins ? $"within the equivalence margin{(largest.Length > 1 ? "s" : "")}"
            : $"small beside their gain over {result.Sets[0]}";
        return $"{Capped(close.Others, "and")} {(close.Others.Count == 1 ? "is" : "are")} close to {close.First}: the "
            + $"estimated paired difference is at most {Joined(amounts, "and")}, which is {why}.";

        static double Size(Contrast gap) => Math.Abs(gap.Difference?.Value ?? 0);
    }

    /// <summary>Names the values that the sets share and the baseline lacks, and the keys in which they differ.
    /// </summary>
    private static string? Values(ScenarioResult result, CloseLeaders close)
    {
        if (result.SetValues is not { } values || !close.Sets.Append(result.Sets[0]).All(values.ContainsKey))
            return null;
        IReadOnlyDictionary<string, string> first = values[close.First], baseline = values[result.Sets[0]];
        ILookup<bool, string> isShared =
            first.Keys.ToLookup(key => close.Others.All(set => values[set][key] == first[key]));
        string[] shared = [.. isShared[true].Where(key => first[key] != baseline[key])
            .Select(key => first[key].Length <= LongestValue ? $"{key} {first[key]}" : $"their {key}")];
        if (shared is []) return null;
        string rest = isShared[false].Any() ? $", and differ only in {Capped([.. isShared[false]], "and")}" : "";
        return $"The {(close.Others.Count == 1 ? "two " : "")}leading sets share {Capped(shared, "and")}{rest}.";
    }
}
