using FlowSim.Scenarios.Format;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The nodes of one role, restarted in batches whose size the <see cref="RestartRule"/> limits. A batch begins
/// only once the one before has caught up.</summary>
internal sealed record RestartBatches(IReadOnlyList<NodeSpec> Nodes, int MaxBatchSize)
{
    /// <summary>The least time allowed for catching up, since syncing takes a few rounds however short the downtime.
    /// </summary>
    private static readonly SimDuration MinCatchUp = SimDuration.FromSeconds(20);

    public Role Role => Nodes[0].Role;

    public int BatchCount => (Nodes.Count + MaxBatchSize - 1) / MaxBatchSize;

    /// <summary>The batches of each role among some nodes.</summary>
    public static RestartBatches[] ByRole(IEnumerable<NodeSpec> nodes, RestartRule rule) =>
    [
        .. nodes.Where(RestartRule.HasWeight).GroupBy(node => node.Role)
            .Select(role => new RestartBatches([.. role], rule.MaxTogether(role.Key))),
    ];

    /// <summary>The time allowed for all batches. Each waits for its slowest node, and a quarter more for catching up.
    /// </summary>
    public SimDuration LengthWith(SimDuration medianDowntime)
    {
        SimDuration slowestRestart =
            RestartTimes.LongestDowntimeOf(Math.Min(MaxBatchSize, Nodes.Count), medianDowntime);
        return (slowestRestart + SimDuration.Max(slowestRestart.Times(1, 4), MinCatchUp)).Times(BatchCount);
    }

    /// <summary>Gives a rollout a wave per batch, with pauses that spread the waves over its window.</summary>
    public PlannedRollout ApplyTo(PlannedRollout rollout, SimDuration medianDowntime)
    {
        SimDuration slack = SimDuration.Max(SimDuration.Zero, rollout.Window!.Value - LengthWith(medianDowntime));
        var pause = SimDuration.FromSeconds((long)slack.TotalSeconds / BatchCount);
        // A Canaries wave has a fixed size, and a Rest wave takes all remaining nodes. Fixed waves before a Rest wave
        // would be reported as canaries, so only a single batch is a Rest wave.
        Wave lastWave =
            BatchCount == 1 ? new Wave.Rest(SimDuration.Zero) : new Wave.Canaries(MaxBatchSize, SimDuration.Zero);
        return rollout with
        {
            Window = SimDuration.Zero,
            Waves = [.. Enumerable.Repeat(new Wave.Canaries(MaxBatchSize, pause), BatchCount - 1), lastWave],
            WaitsForCatchUp = true,
        };
    }
}
