using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>The recommended rolling upgrade: one execution node restarts, catches up and soaks, and its own result must
/// match the seal before the next one follows.</summary>
/// <remarks>Library/Studies/rolling-plan.yaml tests it. <c>RollingPlanTests</c> checks that this study, the template
/// <c>bugs</c>, the manual and the runbook agree with this definition.</remarks>
/// <param name="Soak">How long a node runs after it has caught up.</param>
internal sealed record RollingPlan(SimDuration Soak)
{
    /// <summary>How many chunks a bug should affect during a soak, on average. It then affects at least one with a
    /// probability of 98%.</summary>
    public const int AffectedChunksPerSoak = 4;

    /// <summary>The plan that the study tests, with a soak of 5 min. No shorter soak is recommended, as some bugs
    /// appear only in a process that has run for a while.</summary>
    public static readonly RollingPlan Tested = new(SimDuration.FromSeconds(300));

    private static readonly RolloutGate Gate = RolloutGate.OwnResult;

    /// <summary>The plan as a study's <c>rollout</c>.</summary>
    public YamlMapping StudyRolloutKeys => Yaml.Mapping(("roles", Yaml.List("execution")), ("waves", "one-by-one"),
        ("wait-for", RolloutFormat.CaughtUp), ("soak", Soak), ("gate", Gate.Word));

    /// <summary>The plan that finds a bug in a share of chunks, with a soak of whole minutes.</summary>
    public static RollingPlan ToDetect(double affectedShare, double chunksPerSecond)
    {
        long minutes = (long)Math.Ceiling(Math.Round(AffectedChunksPerSoak / affectedShare / chunksPerSecond) / 60);
        return new RollingPlan(SimDuration.Max(Tested.Soak, SimDuration.FromSeconds(60 * minutes)));
    }

    /// <summary>The smallest share of chunks in which the soak finds a bug.</summary>
    public double SmallestDetectedShare(double chunksPerSecond) =>
        AffectedChunksPerSoak / (Soak.TotalSeconds * chunksPerSecond);

    /// <summary>Applies the plan to the scripted rollout of one execution node.</summary>
    public PlannedRollout ApplyTo(PlannedRollout nodeRollout) =>
        nodeRollout with { Waves = [new Wave.Rest(Soak)], Gate = Gate, WaitsForCatchUp = true };
}
