namespace FlowSim.Upgrades;

/// <summary>Tracks which rollouts replace which: a later rollout with another image ends an earlier one on the nodes
/// that they share. Rollouts are identified by their index.</summary>
/// <remarks>It schedules no events, so it cannot affect a run in which no rollouts overlap.</remarks>
internal sealed class RolloutSuccession(IReadOnlyList<Rollout> all)
{
    /// <summary>When each rollout's first wave begins; null while that is not known.</summary>
    private readonly SimTime?[] begins = new SimTime?[all.Count];

    /// <summary>The nodes that rollouts have restarted.</summary>
    private readonly List<(int Rollout, int Node, SimTime At)> restarts = [];

    public void Begins(int rollout, SimTime at) => begins[rollout] = at;

    public void Restarted(int rollout, int node, SimTime at) => restarts.Add((rollout, node, at));

    /// <summary>Whether a later rollout has taken a node over.</summary>
    public bool HasEnded(int rollout, int node, SimTime now) => Enumerable.Range(0, all.Count)
        .Any(later => begins[later] <= now && Replaces(later, rollout) && all[later].Nodes.Contains(node));

    /// <summary>The nodes of a rollout that a replaced rollout has restarted and this one has not, each with its latest
    /// restart.</summary>
    public IEnumerable<(int Node, SimTime At)> InheritedBy(int rollout) =>
        from restart in restarts
        where Replaces(rollout, restart.Rollout) && all[rollout].Nodes.Contains(restart.Node)
        where !restarts.Exists(entry => entry.Rollout == rollout && entry.Node == restart.Node)
        group restart.At by restart.Node into same
        select (same.Key, same.Max());

    private bool Replaces(int later, int earlier) =>
        all[later].From > all[earlier].From && all[later].Image != all[earlier].Image;
}
