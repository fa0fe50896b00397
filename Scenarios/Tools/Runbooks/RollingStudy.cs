using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static FlowSim.Scenarios.Reading.Yaml;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>A rolling runbook's plan for execution nodes as an upgrade study, for users who want to vary it.</summary>
internal static class RollingStudy
{
    /// <summary>The text of the scenario file. It has the user's execution and verification nodes, and few others.
    /// </summary>
    public static string FileOf(RunbookRequest request, RollingTimes times, string command)
    {
        int CountStaked(Role role) => request.Inventory.NodesOf(role).Count(node => node.Weight > 0);
        // The bug is the rarest one that the plan's soak should find.
        long bugMillionths =
            (long)Math.Ceiling(times.Plan.SmallestDetectedShare(times.ChunksPerSecond) * StudyFormat.OneInMillionths);
        YamlMapping bug = Mapping(("chunks-affected", Scalars.Percent.TextOf(bugMillionths)), ("difference", "events"));
        YamlMapping study = Mapping(("strategies", List(StrategySetup.Rolling.Name)),
            ("change", Mapping(("chunks-affected", "0%"), ("bug", bug))), ("rollout", times.Plan.StudyRolloutKeys),
            ("operators", Mapping(("downtime", RestartTimes.Distribution(RestartTimes.DefaultDowntime)))));
        YamlMapping nodes = Mapping(("consensus", 4), ("collection", request.Clusters),
            ("execution", CountStaked(Role.Execution)), ("verification", CountStaked(Role.Verification)),
            ("access", 1));
        YamlMapping pipeline = Mapping(("clusters", request.Clusters),
            ("workload", Mapping(("rate", request.TransactionRate))), ("switches", request.Switches));
        YamlMapping scenario = Mapping(("name", "one-by-one"),
            ("question", Quoted("Does the plan stop a bug that changes only events?")), ("profile", request.Profile),
            ("nodes", nodes), ("pipeline", pipeline),
            ("processing", request.LoadingKeys),
            ("seeds", FormattableString.Invariant($"1..{request.Seeds}")), ("decides", List("halt-or-incorrect-seal")),
            (StudyFormat.Key.Key, study));
        return BlockText.FormatGeneratedFile(command, RunbookScenario.HeaderAdvice, [scenario], StudyFormat.Key.Key);
    }
}
