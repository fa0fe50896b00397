namespace FlowSim.Analysis.Timeline;

/// <summary>A skipped operator action in words.</summary>
internal static class SkippedText
{
    /// <summary>The sentence without its subject, the node.</summary>
    public static string Of(Notice.Skipped skipped) =>
        $"has an operator action skipped: {Of(skipped.Action)}, because {Of(skipped.Reason)}";

    private static string Of(OperatorAction action) => FormattableString.Invariant(action.Kind switch
    {
        ActionKind.Act => (FormattableString)$"entry {action.Entry + 1} of 'mistakes'",
        ActionKind.RolloutStep => $"its step in wave {action.Step + 1} of rollout {action.Entry + 1}",
        ActionKind.Release => $"the installation of release {action.Entry + 1}",
        ActionKind.Recovery => $"recovery {action.Entry + 1}",
        ActionKind.RecoveryStep => $"step {action.Step + 1} of recovery {action.Entry + 1}",
        ActionKind.Start => $"its restart",
        ActionKind.Spork => $"the spork",
        _ => throw new ArgumentOutOfRangeException(nameof(action)),
    });

    private static string Of(SkipReason reason) => reason switch
    {
        SkipReason.RunEnded => "the run ends first",
        SkipReason.NodeDown => "the node is down already",
        SkipReason.NoData => "the node, or the source of the copy, has no database yet",
        SkipReason.HeldDown => "a fault of the scenario keeps the node down",
        SkipReason.Superseded => "its operator follows a later rollout, release, recovery or act",
        SkipReason.ImageOnDisk => "the image on its disk is sufficient or newer",
        SkipReason.GateClosed => "the gate has stopped the rollout",
        SkipReason.OfflineLimit => "nodes that the rollout restarted stay down, and 'max-offline' allows no more",
        SkipReason.NothingToRollBack => "the node has not failed and gets no other image from the recovery",
        SkipReason.NoMigration => "the node had no migration to forget afterwards",
        SkipReason.ChainResumed => "the chain resumed before the diagnosis was complete",
        SkipReason.Sporked => "the spork has ended the incident",
        _ => throw new ArgumentOutOfRangeException(nameof(reason)),
    };
}
