namespace FlowSim.Tests;

/// <summary>The cases that FLOWSIM_CASES selects instead of a test's own: <c>7</c>, <c>100..249</c> or <c>all</c>.
/// </summary>
internal static class GeneratedCases
{
    private static readonly string? Selection = Environment.GetEnvironmentVariable("FLOWSIM_CASES");

    /// <summary>Whether to try the whole of a finite list that is too slow even for the full <see cref="Sizes"/>.
    /// </summary>
    public static bool AreAll => Selection is "all";

    /// <summary>The selected numbers, in order; null if the test chooses.</summary>
    public static IEnumerable<int>? Selected
    {
        get
        {
            if (string.IsNullOrEmpty(Selection) || AreAll) return null;
            int[] ends = [.. Selection.Split("..").Select(end => int.Parse(end, CultureInfo.InvariantCulture))];
            return Enumerable.Range(ends[0], ends[^1] - ends[0] + 1);
        }
    }
}
