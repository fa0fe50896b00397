using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Report;

/// <summary>The wording of the causes of stalls. A <see cref="Blocker"/> is a diagnosed cause with its block and nodes,
/// and its <c>Row</c> has the texts for that cause.</summary>
internal static class CauseText
{
    /// <summary>The cause as a noun phrase, for counts.</summary>
    public static string Name(StallCause cause) => cause.Row().Name;

    /// <summary>The end of a sentence about the effect: <c>, because verifiers refused chunk 0 of block 9</c>.
    /// </summary>
    public static string Because(Blocker blocker) =>
        blocker.Row() is { Reason: { } reason } ? $", because {reason}" : $": {Name(blocker.Cause)}";

    /// <summary>Like <see cref="Because"/>, without a run's block, chunk or timeout; null if no cause is
    /// known.</summary>
    public static string? BecauseInGeneral(Blocker? blocker) =>
        blocker?.Row(omitsDetails: true).Reason is { } reason ? $", because {reason}" : null;

    /// <summary>A sentence on what each node did, after a space; empty without nodes.</summary>
    public static string DescribeNodes(Blocker blocker, StoryWords words)
    {
        if (blocker.Nodes.Count == 0) return "";
        IEnumerable<string> clauses =
            from node in blocker.Nodes
            group node.Name by (node.How, Image: DependsOnImage(node.How) ? node.Image : null) into same
            let imageNote = same.Key.Image is { } image ? $" (image {image})" : ""
            select words.Clause([.. same], Predicate(same.Key.How) + imageNote);
        return " " + StoryWords.Sentence(TimePrefix(blocker) + string.Join("; ", clauses));
    }

    public static string WhyKeyless(KeyLack lack) => lack switch
    {
        KeyLack.MissedDkg => "after missing the DKG",
        KeyLack.LostKeys => "after a loss of keys",
        _ => "after an epoch recovery",
    };

    /// <summary>Leaders fail one after the other, so their states are not those at the stall's start.</summary>
    private static string TimePrefix(Blocker blocker) =>
        blocker.Cause is StallCause.UnavailableLeaders or StallCause.TimeoutBackOff ? "When due to lead, " : "";

    private static bool DependsOnImage(NodeStallState state) =>
        state is NodeStallState.Outdated or NodeStallState.CrashedOnChunk or NodeStallState.BrokenImage
            or NodeStallState.CannotDecode or NodeStallState.RejectsProposals or NodeStallState.RefusedChunk
            or NodeStallState.Result or NodeStallState.OtherResult or NodeStallState.OwnResult;

    private static string Predicate(NodeStallState state) => state switch
    {
        NodeStallState.Offline => "are offline",
        NodeStallState.StoppedByOperator => "are stopped by operators",
        NodeStallState.Outdated => "lack the required version",
        NodeStallState.BrokenImage => "fail to start",
        NodeStallState.Paused => "are paused",
        NodeStallState.CutOff => "are cut off",
        NodeStallState.Ejected => "are ejected",
        NodeStallState.CatchingUp => "have not caught up with the main chain",
        NodeStallState.BehindCluster => "have not caught up with the cluster",
        NodeStallState.CrashedOnChunk => "crash on a chunk",
        NodeStallState.SealPoolFull => "have exited with too many candidate seals",
        NodeStallState.LacksVerifiers => "have exited with chunks that cannot be assigned",
        NodeStallState.SawEarlyRecovery => "have exited on an epoch that was committed without a setup phase",
        NodeStallState.SawFork => "have exited on conflicting seals",
        NodeStallState.NoBeaconKey => "have no beacon key",
        NodeStallState.DropsApprovals => "have dropped approvals",
        NodeStallState.CannotDecode => "cannot decode the message format",
        NodeStallState.RejectsProposals => "reject proposals",
        NodeStallState.WithholdsVotes => "withhold votes",
        NodeStallState.RefusedChunk => "report a chunk fault",
        NodeStallState.Diverged => "have exited with a diverged state",
        NodeStallState.Result => "have one result",
        NodeStallState.OtherResult => "have a different result",
        NodeStallState.OwnResult => "have a result that no other node has",
        NodeStallState.Departed => "are no longer in the identity table",
        NodeStallState.Leaving => "are no longer members, and lack a collection",
        NodeStallState.LoadingState => "are loading the execution state",
        NodeStallState.AwaitsCollection => "wait for a collection",
        NodeStallState.NoFreeWorker => "have no free chunk worker",
        NodeStallState.AwaitsChunkData => "wait for the chunk data",
        NodeStallState.VerifiesChunk => "are still verifying",
        NodeStallState.WithholdsApproval => "withhold the approval until the previous result is trusted",
        NodeStallState.AbsentSealer => "require no approvals, but are unavailable",
        NodeStallState.LacksApprovals => "have to request them again after a restart or partition",
        _ => throw new ArgumentOutOfRangeException(nameof(state)),
    };
}
