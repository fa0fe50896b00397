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

    /// <summary>Null without a divergence, and if the record fits several causes or none.</summary>
    /// <param name="one">In simulated time.</param>
    public static DivergenceReason? Identify(DivergenceCase one, Measurement run, UpgradeSpec? upgrade)
    {
        if (one is not { Divergence: { } divergence, Role: Role.Execution or Role.Verification }) return null;
        if (divergence.Trigger is not null) return DivergenceReason.Bug;
        if (upgrade is null || ProcessAt(run, one.Node, divergence.At) is not { } process) return null;
        if (process.Class is RejoinClass.ClonedDiverged) return DivergenceReason.CopiedState;

        int own = IndexOf(upgrade, process.Image);
        bool hasBug = upgrade.Images[own].Bugs.Any(bug => bug.Conditions is null);
        if (!ChangesResults(upgrade)) return hasBug ? DivergenceReason.Bug : null;

        // If a node has a bug and may have had the wrong rules, either can have changed its result.
        if (upgrade.HasNetworkReference) return process.IsExposed && !hasBug ? DivergenceReason.ImagesDisagree : null;

        int due = ImageDueAt(divergence.Height, run, upgrade);
        if (own == due) return hasBug ? DivergenceReason.Bug : null;
        if (hasBug || !process.IsExposed) return null;
        return own > due ? DivergenceReason.NewImageOldRules : DivergenceReason.OldImageNewRules;
    }

    private static ProcessStart? ProcessAt(Measurement run, string node, SimTime at) =>
        run.Starts.LastOrDefault(start => start.Node == node && start.StartedAtSeconds <= at.TotalSeconds);

    /// <summary>The index of the image whose rules apply at a height.</summary>
    private static int ImageDueAt(ulong height, Measurement run, UpgradeSpec upgrade) =>
        run.Upgrade!.Changes.LastOrDefault(change => change.Height <= height) is { } last
            ? IndexOf(upgrade, last.Image)
            : 0;

    private static int IndexOf(UpgradeSpec upgrade, string image) =>
        upgrade.Images.TakeWhile(one => one.Name != image).Count();
}
