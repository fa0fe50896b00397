namespace FlowSim.Upgrades;

/// <summary>Tracks which rollouts replace which: a later rollout with another image ends an earlier one on the nodes
/// that they share. Rollouts are identified by their index.</summary>
/// <remarks>It schedules no events, so it cannot affect a run in which no rollouts overlap.</remarks>
internal sealed class RolloutSuccession(IReadOnlyList<Rollout> rollouts)
{
    /// <summary>When each rollout's first wave begins; null while that is not known.</summary>
    private readonly SimTime?[] beginTimes = new SimTime?[rollouts.Count];

    /// <summary>The nodes that rollouts have restarted.</summary>
    private readonly List<(int Rollout, int Node, SimTime At)> restarts = [];

    public void RecordBeginning(int rollout, SimTime at) => beginTimes[rollout] = at;

    public void RecordRestart(int rollout, int node, SimTime at) => restarts.Add((rollout, node, at));

    /// <summary>Whether a later rollout has taken a node over.</summary>
    public bool IsSuperseded(int rollout, int node, SimTime now) => Enumerable.Range(0, rollouts.Count)
        .Any(later => beginTimes[later] <= now && Replaces(later, rollout) && rollouts[later].Nodes.Contains(node));

    /// <summary>The nodes of a rollout that a replaced rollout has restarted and this one has not, each with its latest
    /// restart.</summary>
    public IEnumerable<(int Node, SimTime At)> InheritedBy(int rollout) =>
        from restart in restarts
        where Replaces(rollout, restart.Rollout) && rollouts[rollout].Nodes.Contains(restart.Node)
        where !restarts.Exists(entry => entry.Rollout == rollout && entry.Node == restart.Node)
        group restart.At by restart.Node into restartTimes
        select (restartTimes.Key, restartTimes.Max());

    private bool Replaces(int later, int earlier) =>
        rollouts[later].From > rollouts[earlier].From && rollouts[later].Image != rollouts[earlier].Image;
}
