using System.Numerics;
using FlowSim.HotStuff;

namespace FlowSim.Oracles;

/// <summary>
/// Checks each certificate's signers and weight. The QC of the root, or of a node's bootstrap block, is trusted. A TC's
/// newest QC must be at least as new as any signer's, and not newer than the TC's view. Since a signer is one bit, a
/// matching weight also shows that no vote was counted twice.
/// </summary>
internal sealed class CertificatesAddUp(CheckedNodes checkedNodes) : Oracle(
    "The signers of a certificate are members of its view's committee and have the weight of a quorum.", checkedNodes)
{
    private QuorumCertificate? lastValidQc;
    private TimeoutCertificate? lastValidTc;
    private readonly HashSet<BlockId> trustedBlocks = [checkedNodes.Root.Id];

    public override IReadOnlyList<Type> ObservedNotices { get; } =
    [
        typeof(Notice.QcAssembled), typeof(Notice.TcAssembled), typeof(Notice.Incorporated), typeof(Notice.Published),
        typeof(Notice.TimedOut), typeof(Notice.Bootstrapped),
    ];

    public override bool ObservesRepeats => false;

    public override void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Bootstrapped { Head: var head }:
                trustedBlocks.Add(head.Id);
                break;
            case Notice.Incorporated { Block: var block }:
                Judge(entry, block.Qc);
                break;
            case Notice.QcAssembled { Qc: var qc }:
                Judge(entry, qc);
                break;
            case Notice.TcAssembled { Tc: var tc }:
                Judge(entry, tc);
                break;
            case Notice.Published { Proposal: var proposal }:
                Judge(entry, proposal.Block.Qc);
                Judge(entry, proposal.LastViewTc);
                break;
            case Notice.TimedOut { Timeout: var timeout }:
                Judge(entry, timeout.NewestQc);
                Judge(entry, timeout.LastViewTc);
                break;
        }
    }

    private void Judge(in TraceEvent entry, TimeoutCertificate? tc)
    {
        if (tc is null || ReferenceEquals(tc, lastValidTc)) return;
        Committee committee = CommitteeOf(entry, tc.View);
        ulong weight = WeightOf(tc.Signers, committee, out _);
        if (weight < committee.WeightToCertify || weight != tc.Weight)
            throw Violation(entry, tc.View, $"a TC claims weight {tc.Weight}",
                $"its signers have {weight} and {committee.WeightToCertify} is needed");
        if (tc.NewestQc.View < tc.NewestQcView || tc.NewestQc.View > tc.View)
            throw Violation(entry, tc.View, $"a TC carries the QC of view {tc.NewestQc.View}",
                $"a signer knew the QC of view {tc.NewestQcView}");
        Judge(entry, tc.NewestQc);
        lastValidTc = tc;
    }

    private void Judge(in TraceEvent entry, QuorumCertificate qc)
    {
        if (ReferenceEquals(qc, lastValidQc)) return;

        // A root's QC has no signers, and is marked by the maximum weight.
        if (qc.Weight == ulong.MaxValue && trustedBlocks.Contains(qc.BlockId)) return;
        Committee committee = CommitteeOf(entry, qc.View);
        ulong weight = WeightOf(qc.Signers, committee, out int shares);
        if (weight < committee.WeightToCertify || weight != qc.Weight)
            throw Violation(entry, qc.View, $"a QC claims weight {qc.Weight}",
                $"its signers have {weight} and {committee.WeightToCertify} is needed");
        if (qc.BeaconShares < committee.BeaconSharesNeeded || qc.BeaconShares > shares)
            throw Violation(entry, qc.View, $"a QC claims {qc.BeaconShares} beacon shares",
                $"its signers hold {shares} keys and {committee.BeaconSharesNeeded} are needed");
        lastValidQc = qc;
    }

    private Committee CommitteeOf(in TraceEvent entry, View view) => CheckedNodes.CommitteeAt(view)
        ?? throw Violation(entry, view, "there is a certificate", "no committed epoch contains this view");

    /// <summary>The signers' total weight; non-members count as zero.</summary>
    private static ulong WeightOf(SignerSet signers, Committee committee, out int beaconKeys)
    {
        ulong weight = 0;
        beaconKeys = 0;
        ReadOnlySpan<ulong> words = signers.Words;
        for (int word = 0; word < words.Length; word++)
        {
            for (ulong bits = words[word]; bits != 0; bits &= bits - 1)
            {
                int member = 64 * word + BitOperations.TrailingZeroCount(bits);
                if (member >= committee.Size) break;
                weight += committee.WeightOf(member);
                if (committee.HasBeaconKey(member)) beaconKeys++;
            }
        }

        return weight;
    }
}
