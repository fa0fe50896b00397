using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Report;

/// <summary>What a run's upgrade achieved.</summary>
/// <param name="SharedImage">The image to which every node switched in the end; null if there is none.</param>
/// <param name="HasSwitchover">Whether an epoch started after the first node upgraded.</param>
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
        return $"{MetricFormatter.Capitalized(Strings.Joined(facts, "and"))}.";
    }

    /// <summary>Null without an upgrade.</summary>
    public static UpgradeOutcome? Of(RunSpec spec, Measurement run, RecordedTimeline log)
    {
        if (spec.Upgrade is not { } upgrade) return null;
        var startsByNode = log.Events.Where(one => one.Kind is LandmarkKind.Runs).ToLookup(one => one.Node);
        long[] images = [.. startsByNode
            .Where(starts => starts.Last().Value != starts.First().Value).Select(starts => starts.Last().Value)];
        SimTime? firstUpgrade = startsByNode
            .SelectMany(starts => starts.Where(one => one.Value != starts.First().Value)).Min(one => (SimTime?)one.At);
        bool isShared = images.Length == spec.Nodes.Count && images.All(image => image == images[0]);
        bool isActivated = !upgrade.HasNetworkReference
            && run.Upgrade?.Changes is [_, ..] changes && changes.All(change => change.PassedAt is not null);
        return new(isShared ? upgrade.Images[(int)images[0]].Name : null, isActivated,
            log.Events.Exists(one => one.Kind is LandmarkKind.Switchover && one.At >= firstUpgrade));
    }
}
