using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Report;

/// <summary>The wording of the causes of stalls.</summary>
internal static class CauseText
{
    /// <summary>The cause as a noun phrase, for counts.</summary>
    public static string Name(StallCause cause) => cause.Row().Name;

    /// <summary>The end of a sentence about the effect: <c>, because verifiers refused chunk 0 of block 9</c>.
    /// </summary>
    public static string Because(Obstacle obstacle) =>
        obstacle.Row() is { Reason: { } reason } ? $", because {reason}" : $": {Name(obstacle.Cause)}";

    /// <summary>A sentence on what each node did, after a space; empty without nodes.</summary>
    public static string Nodes(Obstacle obstacle, StoryWords words) => obstacle.Nodes.Count == 0 ? "" : " "
        + StoryWords.Sentence(When(obstacle) + string.Join("; ",
            from node in obstacle.Nodes
            group node.Name by (node.How, Image: DependsOnImage(node.How) ? node.Image : null) into same
            select words.Clause([.. same],
                Predicate(same.Key.How) + (same.Key.Image is { } image ? $" (image {image})" : ""))));

    /// <summary>Leaders fail one after the other, so their states are not those at the stall's start.</summary>
    private static string When(Obstacle obstacle) =>
        obstacle.Cause is StallCause.UnavailableLeaders or StallCause.TimeoutBackOff ? "When due to lead, " : "";

    private static bool DependsOnImage(Involvement how) => how is Involvement.Outdated or Involvement.CrashedOnChunk
        or Involvement.CannotDecode or Involvement.RejectsProposals or Involvement.RefusedChunk or Involvement.Result
        or Involvement.OtherResult or Involvement.OwnResult;

    private static string Predicate(Involvement how) => how switch
    {
        Involvement.Offline => "are offline",
        Involvement.StoppedByOperator => "are stopped by operators",
        Involvement.Outdated => "lack the required version",
        Involvement.Paused => "are paused",
        Involvement.CutOff => "are cut off",
        Involvement.Ejected => "are ejected",
        Involvement.CatchingUp => "have not caught up with the main chain",
        Involvement.BehindCluster => "have not caught up with the cluster",
        Involvement.CrashedOnChunk => "crash on a chunk",
        Involvement.SealPoolFull => "have exited with too many candidate seals",
        Involvement.SawFork => "have exited on conflicting seals",
        Involvement.NoBeaconKey => "have no beacon key",
        Involvement.DropsApprovals => "have dropped approvals",
        Involvement.CannotDecode => "cannot decode the message format",
        Involvement.RejectsProposals => "reject proposals",
        Involvement.WithholdsVotes => "withhold votes",
        Involvement.RefusedChunk => "report a chunk fault",
        Involvement.Diverged => "have exited with a diverged state",
        Involvement.Result => "have one result",
        Involvement.OtherResult => "have a different result",
        Involvement.OwnResult => "have a result that no other node has",
        Involvement.Departed => "are no longer in the identity table",
        Involvement.LoadingState => "are loading the execution state",
        Involvement.AwaitsCollection => "wait for a collection",
        Involvement.NoFreeWorker => "have no free chunk worker",
        Involvement.AwaitsChunkData => "wait for the chunk data",
        Involvement.VerifiesChunk => "are still verifying",
        Involvement.WithholdsApproval => "withhold the approval until the previous result is trusted",
        Involvement.LacksApprovals => "have to request them again after a restart or partition",
        _ => throw new ArgumentOutOfRangeException(nameof(how)),
    };
}
