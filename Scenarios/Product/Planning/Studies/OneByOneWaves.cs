using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>The waves of execution nodes under <c>waves: one-by-one</c>.</summary>
/// <remarks>A wave begins as soon as the one before has had its soak time, so the lengths here are upper bounds.
/// </remarks>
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

    /// <summary>The time allowed for one wave, with its soak time.</summary>
    public SimDuration WaveLength => role.Turn + rollout.Soak + role.Comparison;

    /// <summary>The time allowed for all waves.</summary>
    public SimDuration Length => WaveLength.Times(Sizes.Count);

    /// <param name="mapping">Selects the execution nodes.</param>
    public PlannedRollout Rollout(YamlMapping mapping, SimDuration from)
    {
        // Late operators leave their waves and return together, so only an offline limit keeps them apart.
        long? limit = rollout.Late is null ? null : role.LimitFor(Sizes.Max());
        // Beside a limit, only a gate lets the soak time wait for a node. Without one, each wave takes its allowance.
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
