using FlowSim.Analysis.Measures;
using FlowSim.Faults;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>Lists the disturbances whose times are known before a run: faults, load steps, live changes, and a start
/// off schedule.</summary>
/// <remarks>Byzantine nodes and random outages last for the whole run, so they do not count as disturbances.</remarks>
internal static class PlannedDisturbances
{
    public static Disturbance[] FindAll(RunSpec spec)
    {
        // What begins with the run counts only if it ends within it.
        Disturbance[] timed = [.. Faults(spec).Concat(LoadSteps(spec)).Concat(LiveChanges(spec))
            .Where(disturbance => disturbance.From > SimTime.Zero
                || (disturbance.IsTemporary && disturbance.Until < spec.Stop.Time))];
        if (!Recovery.StartsOffSchedule(spec)) return timed;
        return [.. timed, new(DisturbanceKind.BehindSchedule, SimTime.Zero, SimTime.Zero, AffectsConsensus: true)];
    }

    /// <summary>What a disturbed run needs in order to have a period; null if it only has to be long enough.</summary>
    public static Requirement? RequirementFor(Period? period) => period switch
    {
        Period.Before => new("a run that is undisturbed at its start",
            spec => Array.TrueForAll(FindAll(spec), disturbance => disturbance.From > SimTime.Zero)),
        Period.During => new("a disturbance that ends, and not only an instant change",
            spec => spec.Upgrade is not null || FindAll(spec) is []
                || Array.Exists(FindAll(spec), disturbance => disturbance.IsTemporary)),
        _ => null,
    };

    /// <summary>Whether the run may have further disturbances, whose times are not known in advance.</summary>
    public static bool MayHaveUnplanned(RunSpec spec) => spec.Upgrade is not null || spec.AgreedParameters.Count > 0;

    /// <summary>Whether operators or governance may disturb consensus.</summary>
    public static bool MayChangeConsensus(RunSpec spec)
    {
        if (spec.AgreedParameters.Count > 0) return true;
        if (LiveChanges(spec).Any(disturbance => disturbance.AffectsConsensus && disturbance.Until > SimTime.Zero))
            return true;
        return MayRestartConsensusBesideRollouts(spec)
            || spec.Upgrade?.Rollouts.Any(rollout => HasConsensusNode(spec, rollout.Nodes)) is true;
    }

    /// <summary>Whether a planned step other than a rollout may restart consensus nodes.</summary>
    public static bool MayRestartConsensusBesideRollouts(RunSpec spec)
    {
        if (spec.Upgrade is not { } upgrade) return false;
        if (upgrade.MaySpork || upgrade.Releases.Count + upgrade.Recoveries.Count > 0) return true;
        // Restarts without a mean uptime happen once, and count. With a mean uptime, they recur at random.
        return upgrade.Acts.Any(act => HasConsensusNode(spec, act.Nodes))
            || (upgrade.Operators.Restarts is { MeanUptime: null, Nodes: { } restartedOnce }
                && HasConsensusNode(spec, restartedOnce));
    }

    private static bool HasConsensusNode(RunSpec spec, NodeSet nodes) =>
        nodes.Members.ToArray().Any(node => spec.Nodes[node].IsParticipant);

    private static IEnumerable<Disturbance> Faults(RunSpec spec) => spec.NodeFaults.Select(fault => fault.During)
        .Concat(spec.LinkFaults.Select(fault => fault.During)).Distinct()
        .Select(during => ToDisturbance(DisturbanceKind.Fault, during, affectsConsensus: true));

    private static IEnumerable<Disturbance> LoadSteps(RunSpec spec) =>
        from step in spec.Pipeline?.Workload.Steps ?? []
        where step.CallsPerThousandSeconds != spec.Pipeline!.Workload.CallsPerThousandSeconds
        select ToDisturbance(DisturbanceKind.LoadStep, step.During, affectsConsensus: false);

    private static IEnumerable<Disturbance> LiveChanges(RunSpec spec) => spec.LiveChanges.Select(change =>
        new Disturbance(DisturbanceKind.LiveChange, change.At, change.Until, change.ChangesCruiseControl));

    /// <summary>A period without an end counts as an instant change.</summary>
    private static Disturbance ToDisturbance(DisturbanceKind kind, Window during, bool affectsConsensus) =>
        new(kind, during.From, during.Until == SimTime.Never ? during.From : during.Until, affectsConsensus);
}
