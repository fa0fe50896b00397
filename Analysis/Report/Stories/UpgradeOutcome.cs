using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Timeline;
using FlowSim.Specs;

namespace FlowSim.Analysis.Report;

/// <summary>Says what a run's upgrade achieved.</summary>
internal static class UpgradeOutcome
{
    /// <summary>A sentence; null if the run neither upgraded every node nor passed its activations.</summary>
    public static string? Of(RunSpec spec, Measurement run, RunCourse log)
    {
        List<string> facts = [];
        if (UpgradedNodes(log) == spec.Nodes.Count) facts.Add("every node upgraded");
        if (IsActivated(spec, run)) facts.Add("the new rules activated");
        if (facts is []) return null;

        if (log.Events.Exists(one => one.Kind is LandmarkKind.Switchover)) facts.Add("the next epoch started");
        return $"{Digits.Capitalized(Strings.Joined(facts, "and"))}.";
    }

    private static int UpgradedNodes(RunCourse log) => log.Events.Where(one => one.Kind is LandmarkKind.Runs)
        .GroupBy(one => one.Node, one => one.Value).Count(images => images.Last() > images.First());

    private static bool IsActivated(RunSpec spec, Measurement run) => spec.Upgrade is { HasNetworkReference: false }
        && run.Upgrade?.Changes is [_, ..] changes && changes.All(change => change.PassedAt is not null);
}
