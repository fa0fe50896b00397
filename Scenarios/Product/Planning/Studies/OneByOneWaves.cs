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
    private readonly RoleWaves role;
    private readonly StudyRollout rollout;

    /// <summary>Divides the execution nodes into waves.</summary>
    /// <exception cref="ScenarioException">More nodes are to go together than the rollout has.</exception>
    public OneByOneWaves(RoleWaves role, StudyRollout rollout)
    {
        (this.role, this.rollout) = (role, rollout);
        int[] first = [.. (rollout.Together?.Sizes ?? []).Select(size => (int)size)];
        if (first.Sum() > role.Count)
            throw rollout.Together!.Value.At.Error($"'together' takes {Words.Count(first.Sum(), "execution node")}, "
                + FormattableString.Invariant($"but the rollout upgrades {role.Count}; write fewer"));
        Sizes = [.. first, .. Enumerable.Repeat(1, role.Count - first.Sum())];
    }

    /// <summary>How many nodes each wave has.</summary>
    public IReadOnlyList<int> Sizes { get; }

    /// <summary>The time allowed for one wave: its restart, its soak time, and any wait to compare its result with the
    /// seal.</summary>
    public SimDuration WaveLength => role.Turn + rollout.Soak + role.Comparison;

    /// <summary>The time allowed for all waves.</summary>
    public SimDuration Length => WaveLength.Times(Sizes.Count);

    public PlannedRollout Rollout(YamlMapping mapping, SimDuration from)
    {
        // Late operators leave their waves and return together, so only an offline limit keeps them apart.
        long? limit = rollout.Late is null ? null : role.LimitFor(Sizes.Max());
        // Under an offline limit, the soak time waits for a node to catch up only if there is a gate. Without one, each
        // wave lasts the full time allowed for a restart.
        bool isTimed = limit is not null && role.WaitsForCatchUp && rollout.Gate is null && Sizes.Count > 1;
        return new PlannedRollout("new", mapping, from, SimDuration.Zero, limit,
            rollout.Never, isTimed ? role.Turn : null)
        {
            Waves = [.. Sizes.Select(size => new Wave.Canaries(size, rollout.Soak))],
            Gate = role.Gate,
            WaitsForCatchUp = role.WaitsForCatchUp,
        };
    }
}
