namespace FlowSim.Oracles;

/// <summary>
/// Checks that messages justify their view v: by the QC of v − 1 and no TC, or by the TC of v − 1 with an earlier QC at
/// least as new as the TC's newest. A vote carries no certificate, but must be for a block that some node built or
/// incorporated. An honest node must not reject an honest message, except messages of an unknown epoch, and blocks
/// whose protocol state its software does not support (the node exits). A leader rule adds two exceptions: two forks
/// may have two honest leaders in one view, and images with different rules reject each other's leaders.
/// </summary>
internal sealed class ViewsHaveEvidence(CheckedNodes checkedNodes, KnownBlocks blocks) : Oracle(
    "Every message carries a QC or TC that justifies its view, and honest nodes reject no honest message.",
    checkedNodes)
{
    private readonly bool leaderRulesDiffer = checkedNodes.Spec.MayDisputeLeaders;
    private readonly bool[] hasOutdatedSoftware = new bool[checkedNodes.NodeCount];
    private View finalized;

    public override IReadOnlyList<Type> ObservedNotices { get; } =
    [
        typeof(Notice.Published), typeof(Notice.Voted), typeof(Notice.TimedOut), typeof(Notice.Rejected),
        typeof(Notice.Finalized), typeof(Notice.UnsupportedVersion), typeof(Notice.Started),
    ];

    public override bool ObservesRepeats => false;

    public override void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Voted { Vote: var vote }:
                Judge(entry, vote);
                break;
            case Notice.Published { Proposal: var proposal }:
                Judge(entry, "proposes", proposal.Block.View, proposal.Block.Qc, proposal.LastViewTc);
                break;
            case Notice.TimedOut { Timeout: var timeout }:
                Judge(entry, "times out", timeout.View, timeout.NewestQc, timeout.LastViewTc);
                break;
            case Notice.UnsupportedVersion:
                hasOutdatedSoftware[entry.Node.Index] = true;
                break;
            case Notice.Started:
                hasOutdatedSoftware[entry.Node.Index] = false;
                break;
            case Notice.Rejected { Reason: RejectReason.VoteForEquivocatedView } when CheckedNodes.Leaders is not null:
            case Notice.Rejected { Reason: RejectReason.WrongLeader } when leaderRulesDiffer:
                break;
            case Notice.Rejected rejected:
                if (!hasOutdatedSoftware[entry.Node.Index] && (uint)rejected.From.Index < (uint)CheckedNodes.NodeCount
                    && CheckedNodes.IsHonest(rejected.From) && CheckedNodes.Knows(entry.Node, rejected.View))
                    throw Violation(entry, rejected.View, $"rejects a message: {rejected.Reason}",
                        $"the sender, {CheckedNodes.NameOf(rejected.From)}, is honest");
                break;
            case Notice.Finalized { Block: var block }:
                finalized = View.Max(finalized, block.View);
                break;
        }
    }

    private void Judge(in TraceEvent entry, Message.Vote vote)
    {
        if (vote.View < finalized) return;
        if (blocks.Find(vote.BlockId) is not { } block || block.View != vote.View)
            throw Violation(entry, vote.View, $"votes for {vote.BlockId.Value:x16}",
                "no node has such a block for this view");
    }

    private void Judge(
        in TraceEvent entry, string what, View view, QuorumCertificate qc, TimeoutCertificate? tc)
    {
        if (FaultOf(view, qc, tc) is { } fault)
            throw Violation(entry, view, $"{what} with the QC of view {qc.View}", $"it {fault}");
    }

    /// <summary>Why a message's certificates do not justify its view, as a phrase after "it"; null if they
    /// do.</summary>
    private static string? FaultOf(View view, QuorumCertificate qc, TimeoutCertificate? tc)
    {
        if (view.Follows(qc.View)) return tc is null ? null : "includes a TC although its QC suffices";
        if (tc is null) return "has neither the QC nor the TC of the previous view";
        if (!view.Follows(tc.View)) return $"includes the TC of view {tc.View}";
        if (qc.View >= view) return "includes a QC that is not older than its view";
        return qc.View < tc.NewestQc.View ? $"includes a TC whose newest QC is for view {tc.NewestQc.View}" : null;
    }
}
