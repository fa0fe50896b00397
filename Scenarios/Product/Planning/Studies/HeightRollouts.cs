using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>The restarts in an <c>hcu</c> study that operators schedule relative to the upgrade height.</summary>
/// <remarks>They are triggered by height, not time, because rollout waves slow the chain down.</remarks>
internal static class HeightRollouts
{
    /// <summary>The rollouts of early upgraders and of verification nodes that do not stop by themselves.</summary>
    public static IEnumerable<PlannedRollout> Of(StudyVariant variant, StudySchedule schedule)
    {
        (_, WrittenStudy study, StudyWorld world) = variant;
        if (world.Early.Count > 0) yield return Rollout(world.Early, variant.EarlyLead, SimDuration.Zero);
        NodeSpec[] verifiers = [.. world.Upgraded(Role.Verification).Except(world.Early)];
        (SimDuration before, SimDuration after) = study.Procedure.Restarts;
        if (study.TimesVerifiers && verifiers.Length > 0) yield return Rollout(verifiers, before, before + after);

        PlannedRollout Rollout(IEnumerable<NodeSpec> nodes, SimDuration lead, SimDuration window) =>
            new("new", UpgradePlan.Named(nodes.Select(node => node.Name)),
                schedule.TimeOf(schedule.HeightBefore(lead)), window)
            {
                NotBefore = schedule.HeightBefore(lead),
            };
    }
}
