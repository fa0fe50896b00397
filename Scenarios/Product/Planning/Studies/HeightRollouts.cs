using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>The restarts of an <c>hcu</c> study that operators time by the upgrade height.</summary>
/// <remarks>They wait for a height, because the waves delay the chain against the clock.</remarks>
internal static class HeightRollouts
{
    /// <summary>The rollout of the early nodes, and that of the verification nodes which do not stop.</summary>
    public static IEnumerable<PlannedRollout> Of(StudyVariant variant, StudySchedule schedule)
    {
        (_, WrittenStudy study, StudyWorld world) = variant;
        if (world.Early.Count > 0) yield return Rollout(world.Early, variant.EarlyLead, SimDuration.Zero);
        NodeSpec[] verifiers = [.. world.Upgraded(Role.Verification).Except(world.Early)];
        (SimDuration before, SimDuration after) = study.Procedure.Restarts;
        if (study.SwapsVerifiers && verifiers.Length > 0) yield return Rollout(verifiers, before, before + after);

        PlannedRollout Rollout(IEnumerable<NodeSpec> nodes, SimDuration lead, SimDuration window) =>
            new("new", UpgradePlan.Named(nodes.Select(node => node.Name)),
                schedule.TimeOf(schedule.HeightBefore(lead)), window)
            {
                NotBefore = schedule.HeightBefore(lead),
            };
    }
}
