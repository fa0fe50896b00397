namespace FlowSim.Scenarios.Planning;

/// <summary>The candidate nodes of one node selector.</summary>
/// <param name="Ranked">The candidates, in the order of their draws.</param>
/// <param name="Count">The number of nodes to select.</param>
internal sealed record Pick(IReadOnlyList<int> Ranked, int Count)
{
    /// <summary>Whether all candidates are selected, so that nothing is random.</summary>
    public bool IsFixed => Count >= Ranked.Count;
}

/// <summary>Assigns random nodes to plan entries without collisions.</summary>
/// <remarks>
/// Each entry gets its first candidates that are usable and not taken; if none is free, an earlier entry is reassigned.
/// Among mutually exclusive entries this is bipartite matching by augmenting paths, so success does not depend on the
/// draws.
/// </remarks>
/// <param name="picks">The candidates of each plan entry, such as a crash or a rollout. Entries are known by their
/// index.</param>
/// <param name="excludes">Whether two entries must not share a node.</param>
internal sealed class RandomPicks(IReadOnlyList<Pick> picks, Func<int, int, bool> excludes)
{
    private readonly HashSet<int>[] nodesByEntry =
        [.. picks.Select(pick => pick.IsFixed ? pick.Ranked.ToHashSet() : [])];
    private readonly IReadOnlyList<int>[] candidatesByEntry = [.. picks.Select(pick => pick.Ranked)];

    /// <summary>Whether two plan entries should share a node only as a last resort.</summary>
    public Func<int, int, bool> Avoids { get; init; } = (_, _) => false;

    /// <summary>Whether the given nodes are unusable for an entry.</summary>
    public Func<int, IReadOnlyList<int>, bool> IsUnfit { get; init; } = (_, _) => false;

    /// <summary>Selects the nodes of each plan entry.</summary>
    /// <param name="tooFewError">The error for an entry for which too few nodes are left.</param>
    public IReadOnlyList<IReadOnlySet<int>> Assign(Func<int, ScenarioException> tooFewError)
    {
        foreach (int entry in Enumerable.Range(0, picks.Count).Where(entry => !picks[entry].IsFixed))
        {
            int[] firstChoice = [.. candidatesByEntry[entry].Take(picks[entry].Count)];
            bool isFirstChoiceBlocked = IsUnfit(entry, firstChoice)
                || firstChoice.Any(node => ConflictingHolders(entry, node, excludes).Length > 0 || IsAvoided(node));
            if (!isFirstChoiceBlocked) nodesByEntry[entry].UnionWith(firstChoice);
            // Otherwise try the unfit and the avoided nodes last.
            else candidatesByEntry[entry] =
                [.. candidatesByEntry[entry].OrderBy(node => IsUnfit(entry, [node])).ThenBy(IsAvoided)];
            while (nodesByEntry[entry].Count < picks[entry].Count)
            {
                if (!TryAdd(entry, [])) throw tooFewError(entry);
            }

            bool IsAvoided(int node) => ConflictingHolders(entry, node, Avoids).Length > 0;
        }

        return nodesByEntry;
    }

    /// <summary>Gives an entry one more node: a free one, or else one of another entry that can get a
    /// replacement.</summary>
    private bool TryAdd(int entry, HashSet<int> visited)
    {
        foreach (int node in candidatesByEntry[entry])
        {
            if (!nodesByEntry[entry].Contains(node)
                && ConflictingHolders(entry, node, excludes).Length == 0) return nodesByEntry[entry].Add(node);
        }

        foreach (int node in candidatesByEntry[entry])
        {
            if (ConflictingHolders(entry, node, excludes) is not [var other] || picks[other].IsFixed
                || !visited.Add(node))
                continue;
            nodesByEntry[other].Remove(node);
            nodesByEntry[entry].Add(node);
            if (TryAdd(other, visited)) return true;
            nodesByEntry[entry].Remove(node);
            nodesByEntry[other].Add(node);
        }

        return false;
    }

    /// <summary>The other entries that have a node, and conflict with this entry.</summary>
    private int[] ConflictingHolders(int entry, int node,
        Func<int, int, bool> conflicts) => [.. Enumerable.Range(0, picks.Count)
        .Where(other => other != entry && nodesByEntry[other].Contains(node) && conflicts(entry, other))];
}
