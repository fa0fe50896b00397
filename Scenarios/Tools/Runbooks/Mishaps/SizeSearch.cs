namespace FlowSim.Scenarios.Runbooks;

/// <summary>Bisects the sizes of a mishap for the smallest that does harm, and for the smallest that does the gravest
/// harm that any did. It assumes that harm grows with the size, except between the first tries.</summary>
internal static class SizeSearch
{
    /// <summary>The indexes of the sizes to try next; none if the search is over.</summary>
    /// <param name="count">The number of sizes.</param>
    /// <param name="severities">The <see cref="Damage.Severity"/> of each size that was tried.</param>
    public static int[] Next(int count, IEnumerable<int> firstTries, IReadOnlyDictionary<int, int> severities)
    {
        int[] untried = [.. firstTries.Select(size => Math.Clamp(size, 0, count - 1)).Except(severities.Keys)];
        if (untried.Length > 0) return untried;

        int gravest = severities.Values.DefaultIfEmpty().Max();
        if (gravest == 0) return [.. ((int[])[count - 1]).Except(severities.Keys)];
        return [.. Bisect(1).Union(Bisect(gravest))];

        int[] Bisect(int severity)
        {
            int harmful = severities.Where(size => size.Value >= severity).Min(size => size.Key);
            int below = severities.Keys.Where(size => size < harmful).DefaultIfEmpty(-1).Max();
            return harmful - below > 1 ? [(below + harmful) / 2] : [];
        }
    }
}
