using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>Counts each node's exits on an error, by cause.</summary>
/// <remarks>Stops that the scenario orders and exits for a newer version do not count. Exits over conflicting seals or
/// a full seal pool do not count in a run that halts or stalls, as answers report the halt or stall instead.</remarks>
internal sealed class CrashWatch(RunSpec spec)
{
    /// <summary>The cause to which each node's next exit would be attributed. Null stands for conflicting seals or a
    /// full seal pool.</summary>
    private readonly CrashCause?[] pendingCauses = new CrashCause?[spec.Nodes.Count];

    private readonly SortedDictionary<(int Node, CrashCause? Cause), int> exitCounts = [];

    /// <param name="hasStalls">Whether the run's health has a stall or a repair.</param>
    public IEnumerable<NodeCrashes> Summarize(Measurement run, bool hasStalls)
    {
        bool hasChainStopped = hasStalls || run.Halted is not null || run.UnsealedSince is not null
            || run.Disruptions!
                .Any(disruption => disruption.Obstacle.Cause is StallCause.ExecutionFork or StallCause.LostQuorum);
        return exitCounts.Where(count => count.Key.Cause is not null || !hasChainStopped)
            .GroupBy(count => (count.Key.Node, Cause: count.Key.Cause ?? CrashCause.OtherError), count => count.Value)
            .Select(exits => new NodeCrashes(spec.Nodes[exits.Key.Node].Name, exits.Key.Cause, exits.Sum()));
    }

    public void On(int node, Notice notice)
    {
        // Only a run with an upgrade reports why a process ends, but a node without a beacon key exits in any run.
        if (notice is Notice.BeaconKeyMissing) Count(node, CrashCause.NoBeaconKey);
        if (notice is Notice.Ending { Cause: StopCause.Failure } && pendingCauses[node] is not CrashCause.NoBeaconKey)
            Count(node, pendingCauses[node]);
        pendingCauses[node] = notice switch
        {
            Notice.Started => CrashCause.OtherError,
            Notice.ChunkCrashed => CrashCause.Bug,
            Notice.BeaconKeyMissing => CrashCause.NoBeaconKey,
            Notice.NotInSnapshot => CrashCause.NotInSnapshot,
            Notice.Diverged or Notice.StateMismatch => CrashCause.DivergedState,
            Notice.ExecutionFork or Notice.SealPoolOverflow => null,
            _ => pendingCauses[node],
        };
    }

    private void Count(int node, CrashCause? cause) =>
        exitCounts[(node, cause)] = exitCounts.GetValueOrDefault((node, cause)) + 1;
}
