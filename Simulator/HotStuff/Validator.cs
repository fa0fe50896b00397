using System.Diagnostics;

namespace FlowSim.HotStuff;

/// <summary>Whether a peer's message is well-formed (flow-go validator/validator.go).</summary>
/// <remarks>
/// Each check returns null for a valid message, and uses the static committee of the view's epoch. A certificate
/// carries its precomputed weight, so checking it is cheap however many nodes receive it.
/// </remarks>
internal sealed class Validator(KnownEpochs epochs)
{
    /// <summary>
    /// This node's leader selection; null in runs without a leader rule. With a rule, nodes may disagree, so each
    /// checks a proposal's leader itself.
    /// </summary>
    internal LeaderChoice? Leaders { get; init; }

    /// <summary>A proposal must come from the view's leader and justify entering the view.</summary>
    public RejectReason? Check(Message.Proposal proposal)
    {
        Block block = proposal.Block;
        if (epochs.Find(block.View) is not { } epoch) return RejectReason.UnknownEpoch;
        if (Leaders is not null && Leaders.FindProposer(block) != block.Proposer) return RejectReason.WrongLeader;
        if (ReferenceEquals(proposal.ValidatedInEpoch, epoch)) return null;
        if (Leaders is null && epoch.Leader(block.View) != block.Proposer) return RejectReason.WrongLeader;
        return CheckEvidence(proposal, epoch, block.View, block.Qc, proposal.LastViewTc);
    }

    /// <summary>Creates a proposal's rejection notice. With a custom leader selection rule, a <c>WrongLeader</c> notice
    /// names the proposer instead of the sender.</summary>
    internal Notice.Rejected Rejection(NodeId from, Block block, RejectReason reason) =>
        new(Leaders is not null && reason == RejectReason.WrongLeader ? block.Proposer : from, block.View, reason);

    /// <summary>A timeout object must come from a member and justify entering the view.</summary>
    public RejectReason? Check(Message.Timeout timeout)
    {
        if (epochs.Find(timeout.View) is not { } epoch) return RejectReason.UnknownEpoch;
        if (ReferenceEquals(timeout.ValidatedInEpoch, epoch)) return null;
        if (epoch.Committee.IndexOf(timeout.Signer) < 0) return RejectReason.NotAMember;
        return CheckEvidence(timeout, epoch, timeout.View, timeout.NewestQc, timeout.LastViewTc);
    }

    /// <summary>
    /// Validates a message's certificates. If they are valid and all from the message's epoch, the result is cached in
    /// the message, as it holds for every node that knows that epoch.
    /// </summary>
    private RejectReason? CheckEvidence(
        Message message, CommittedEpoch epoch, View view, QuorumCertificate qc, TimeoutCertificate? tc)
    {
        if (CheckEvidence(view, qc, tc) is { } reason) return reason;
        if (epoch.Contains(qc.View) && (tc is null || epoch.Contains(tc.NewestQc.View)))
            message.ValidatedInEpoch = epoch;
        return null;
    }

    private RejectReason? CheckEvidence(View view, QuorumCertificate qc, TimeoutCertificate? tc)
    {
        if (Check(qc) is { } qcFault) return qcFault;
        if (tc is not null && Check(tc) is { } tcFault) return tcFault;
        return ViewEvidence.Check(view, qc, tc, SafetyConstants.FlowGo) switch
        {
            EvidenceFault.None => null,
            EvidenceFault.SuperfluousTc => RejectReason.SuperfluousTc,
            EvidenceFault.MissingTc => RejectReason.MissingTc,
            EvidenceFault.TcForOtherView or EvidenceFault.QcOlderThanTc => RejectReason.InvalidTc,
            EvidenceFault.MissingQc or EvidenceFault.QcNotBelowView => RejectReason.InvalidQc,
            _ => throw new UnreachableException(),
        };
    }

    internal RejectReason? Check(QuorumCertificate qc)
    {
        if (epochs.CommitteeAt(qc.View) is not { } committee) return RejectReason.UnknownEpoch;
        bool hasQuorum = qc.Weight >= committee.WeightToCertify && qc.BeaconShares >= committee.BeaconSharesNeeded;
        return hasQuorum ? null : RejectReason.InvalidQc;
    }

    private RejectReason? Check(TimeoutCertificate tc)
    {
        if (epochs.CommitteeAt(tc.View) is not { } committee) return RejectReason.UnknownEpoch;
        // A TC's QC must not be from a later view, nor older than the newest QC that one of its signers reported.
        if (tc.Weight < committee.WeightToCertify || tc.View < tc.NewestQc.View || tc.NewestQc.View < tc.NewestQcView)
            return RejectReason.InvalidTc;
        RejectReason? reason = Check(tc.NewestQc);
        return reason == RejectReason.InvalidQc ? RejectReason.InvalidTc : reason;
    }
}
