using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Report;

/// <summary>What a run's upgrade achieved.</summary>
/// <param name="SharedImage">The image to which every node switched in the end; null if there is none.</param>
internal sealed record UpgradeOutcome(string? SharedImage, bool IsActivated, bool HasSwitchover)
{
    /// <summary>Null if the nodes did not all switch, and nothing activated.</summary>
    public string? Sentence()
    {
        List<string> facts = [];
        if (SharedImage is not null) facts.Add($"every node switched to image {SharedImage}");
        if (IsActivated) facts.Add("the upgrade activated");
        if (facts is []) return null;

        if (HasSwitchover) facts.Add("the next epoch started");
        return $"{Digits.Capitalized(Strings.Joined(facts, "and"))}.";
    }

    /// <summary>Null without an upgrade.</summary>
    public static UpgradeOutcome? Of(RunSpec spec, Measurement run, RunCourse log)
    {
        if (spec.Upgrade is not { } upgrade) return null;
        long[] images = [.. log.Events.Where(one => one.Kind is LandmarkKind.Runs)
            .GroupBy(one => one.Node, one => one.Value)
            .Where(starts => starts.Last() != starts.First()).Select(starts => starts.Last())];
        bool isShared = images.Length == spec.Nodes.Count && images.All(image => image == images[0]);
        bool isActivated = !upgrade.HasNetworkReference
            && run.Upgrade?.Changes is [_, ..] changes && changes.All(change => change.PassedAt is not null);
        return new(isShared ? upgrade.Images[(int)images[0]].Name : null, isActivated,
            log.Events.Exists(one => one.Kind is LandmarkKind.Switchover));
    }
}
