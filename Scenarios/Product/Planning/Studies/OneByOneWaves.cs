using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>The waves of execution nodes under <c>waves: one-by-one</c>.</summary>
/// <remarks>Each wave has one node, except that <c>together</c> may put several into the first ones. A wave restarts
/// its nodes and then pauses for the soak time. The next one begins as soon as that is over, so the lengths here are
/// upper bounds.</remarks>
internal sealed class OneByOneWaves
{
    private readonly RoleWaves executionWaves;
    private readonly StudyRollout rollout;

    /// <summary>Divides the execution nodes into waves.</summary>
    /// <exception cref="ScenarioException">More nodes are to go together than the rollout has.</exception>
    public OneByOneWaves(RoleWaves executionWaves, StudyRollout rollout)
    {
        (this.executionWaves, this.rollout) = (executionWaves, rollout);
        int[] groupSizes = [.. (rollout.FirstWaveSizes?.Sizes ?? []).Select(size => (int)size)];
        if (groupSizes.Sum() > executionWaves.Count)
            throw rollout.FirstWaveSizes!.Value.At
                .Error($"'together' takes {Words.Count(groupSizes.Sum(), "execution node")}, "
                + FormattableString.Invariant($"but the rollout upgrades {executionWaves.Count}; write fewer"));
        Sizes = [.. groupSizes, .. Enumerable.Repeat(1, executionWaves.Count - groupSizes.Sum())];
    }

    /// <summary>How many nodes each wave has.</summary>
    public IReadOnlyList<int> Sizes { get; }

    /// <summary>The time allowed for one wave: its restart, its soak time, and any wait to compare its result with the
    /// seal.</summary>
    public SimDuration WaveLength => executionWaves.BatchTime + rollout.Soak + executionWaves.ComparisonWait;

    /// <summary>The time allowed for all waves.</summary>
    public SimDuration Length => WaveLength.Times(Sizes.Count);

    public PlannedRollout PlanRollout(YamlMapping nodeSelector, SimDuration start)
    {
        // Late operators leave their waves and return together, so only an offline limit keeps them apart.
        long? maxOffline = rollout.Late is null ? null : executionWaves.MaxOfflineFor(Sizes.Max());
        // Under an offline limit, the soak time waits for a node to catch up only if there is a gate. Without one, each
        // wave lasts the full time allowed for a restart.
        bool hasFixedWaveTime =
            maxOffline is not null && executionWaves.WaitsForCatchUp && rollout.Gate is null && Sizes.Count > 1;
        return new PlannedRollout("new", nodeSelector, start, SimDuration.Zero, maxOffline,
            rollout.MissedWaveChance, hasFixedWaveTime ? executionWaves.BatchTime : null)
        {
            Waves = [.. Sizes.Select(size => new Wave.Canaries(size, rollout.Soak))],
            Gate = executionWaves.Gate,
            WaitsForCatchUp = executionWaves.WaitsForCatchUp,
        };
    }
}
