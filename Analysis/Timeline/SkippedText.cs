namespace FlowSim.Analysis.Timeline;

/// <summary>Describes a skipped operator action.</summary>
internal static class SkippedText
{
    /// <summary>Formats the notice as a sentence without its subject, the node.</summary>
    public static string Describe(Notice.Skipped skipped) =>
        $"skips an operator action: {Describe(skipped.Action)}, because {Describe(skipped.Reason)}";

    private static string Describe(OperatorAction action) => FormattableString.Invariant(action.Kind switch
    {
        ActionKind.Act => (FormattableString)$"entry {action.Entry + 1} of 'mistakes'",
        ActionKind.RolloutStep => $"its step in wave {action.Step + 1} of rollout {action.Entry + 1}",
        ActionKind.Release => $"the installation of release {action.Entry + 1}",
        ActionKind.Recovery => $"recovery {action.Entry + 1}",
        ActionKind.RecoveryStep => $"step {action.Step + 1} of recovery {action.Entry + 1}",
        ActionKind.Start => $"its restart",
        ActionKind.Spork => $"the spork",
        ActionKind.VersionSwap => $"the swap to an image within the version range",
        _ => throw new ArgumentOutOfRangeException(nameof(action)),
    });

    public static string Describe(SkipReason reason) => reason switch
    {
        SkipReason.RunEnded => "the run ends first",
        SkipReason.NodeDown => "the node is already offline",
        SkipReason.NoData => "the node, or the source of the copy, has no database yet",
        SkipReason.HeldDown => "an injected fault keeps the node offline",
        SkipReason.Superseded => "a later rollout, release, recovery or 'mistakes' entry supersedes it",
        SkipReason.ImageOnDisk => "the installed image is sufficient or newer",
        SkipReason.GateClosed => "the health gate has stopped the rollout",
        SkipReason.OfflineLimit => "restarted nodes are still offline and 'max-offline' is reached",
        SkipReason.NothingToRollBack => "the node has not failed and has no suspect results",
        SkipReason.NoMigration => "no migration followed that the operator could have missed",
        SkipReason.ChainResumed => "the chain resumed before the diagnosis was complete",
        SkipReason.Sporked => "the spork has ended the incident",
        SkipReason.NoSuitableImage => "no release and no image that the node has had is within that range",
        SkipReason.CalledOff => "the upgrade is called off",
        SkipReason.Left => "the procedure ended without the upgrade, or rolled it back",
        _ => throw new ArgumentOutOfRangeException(nameof(reason)),
    };
}
