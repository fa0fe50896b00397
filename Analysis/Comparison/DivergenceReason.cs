using FlowSim.Analysis.Measures;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Comparison;

/// <summary>Why an execution or verification node diverged.</summary>
internal enum DivergenceReason : byte
{
    /// <summary>Its image was newer than the rules of the block.</summary>
    NewImageOldRules,

    /// <summary>Its image was older than the rules of the block.</summary>
    OldImageNewRules,

    /// <summary>Its image was older than all whose rules applied in the run.</summary>
    OutdatedImage,

    /// <summary>No height was agreed, and the network sealed the result of another image.</summary>
    ImagesDisagree,

    Bug,

    /// <summary>It started from the database of a diverged node.</summary>
    CopiedState,
}

/// <summary>Reads the cause of a divergence from the record of its run.</summary>
internal static class DivergenceReasons
{
    /// <summary>Whether any image plans to change the result of a chunk.</summary>
    public static bool ChangesResults(UpgradeSpec upgrade) =>
        upgrade.Images.Any(image => image.Behaviours.Any(entry => entry.Behaviour.ChangesChunks));

    /// <summary>Why a case's node diverged; null without a divergence, and if the record fits several causes or
    /// none.</summary>
    /// <param name="nodeCase">In simulated time.</param>
    public static DivergenceReason? Identify(DivergenceCase nodeCase, Measurement run, UpgradeSpec? upgrade)
    {
        if (nodeCase is not { Divergence: { } divergence, Role: Role.Execution or Role.Verification }) return null;
        if (divergence.Trigger is not null) return DivergenceReason.Bug;
        if (upgrade is null || ProcessAt(run, nodeCase.Node, divergence.At) is not { } process) return null;
        if (process.Class is RejoinClass.ClonedDiverged) return DivergenceReason.CopiedState;

        bool hasBug = ImageNamed(upgrade, process.Image).Bugs.Any(bug => bug.Conditions is null);
        if (!ChangesResults(upgrade)) return hasBug ? DivergenceReason.Bug : null;

        // If a node has a bug and may have had the wrong rules, either can have changed its result.
        if (upgrade.HasNetworkReference) return process.IsExposed && !hasBug ? DivergenceReason.ImagesDisagree : null;

        IReadOnlyList<RuleChange> changes = run.Upgrade!.Changes;
        // The images whose rules had applied by the diverged block, oldest first. The last one's rules apply to it.
        string[] imagesInForce = [upgrade.Images[0].Name,
            .. changes.Where(change => change.Height <= divergence.Height).Select(change => change.Image)];

        // The node had the right rules, so only a bug remains. Under a protocol version, a newer image has them too.
        if (process.Image == imagesInForce[^1] || !process.IsExposed) return hasBug ? DivergenceReason.Bug : null;
        if (hasBug) return null;
        if (imagesInForce.Contains(process.Image)) return DivergenceReason.OldImageNewRules;
        if (changes.Any(change => change.Image == process.Image)) return DivergenceReason.NewImageOldRules;
        return ByVersion(ImageNamed(upgrade, process.Image), ImageNamed(upgrade, imagesInForce[^1]));
    }

    /// <summary>The cause for an image whose rules never applied; null if its version does not order it.</summary>
    private static DivergenceReason? ByVersion(Image image, Image required)
    {
        if (required.Version is null) return null;
        return image.Version?.CompareTo(required.Version) switch
        {
            < 0 => DivergenceReason.OutdatedImage,
            > 0 => DivergenceReason.NewImageOldRules,
            _ => null,
        };
    }

    private static ProcessStart? ProcessAt(Measurement run, string node, SimTime at) =>
        run.Starts.LastOrDefault(start => start.Node == node && start.StartedAtSeconds <= at.TotalSeconds);

    private static Image ImageNamed(UpgradeSpec upgrade, string image) =>
        upgrade.Images.First(candidate => candidate.Name == image);
}
