using FlowSim.Analysis.Measures;
using FlowSim.Contracts;
using FlowSim.HotStuff;
using FlowSim.ProtocolState;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Records the periods in epoch fallback mode, each with its cause: an invalid service event, a failing system
/// transaction, a failed DKG, a missing root QC, or another reason why the next epoch was not committed in time.
/// </summary>
internal sealed class EpochBlockers(RunSpec spec, NodeConditions nodes, List<Disruption> disruptions)
{
    /// <summary>The nodes that got a share in an epoch's DKG.</summary>
    private readonly HashSet<(int Node, ulong Epoch)> keyHolders = [];

    /// <summary>The newest epoch whose DKG has ended at any node.</summary>
    private ulong lastDkgEpoch;

    /// <summary>The last epoch whose first DKG phase passed while a failing system transaction held up the setup.
    /// </summary>
    private ulong? epochWithDelayedSetup;

    private KeyValueSnapshot? lastState;
    private Disruption? ongoingFallback;

    public void On(int node, Notice notice)
    {
        if (notice is not Notice.DkgEnded ended) return;
        lastDkgEpoch = Math.Max(lastDkgEpoch, ended.Epoch);
        if (ended.HasShare) keyHolders.Add((node, ended.Epoch));
    }

    public void OnFinalized(Block block, SimTime at)
    {
        if (block.State is not KeyValueSnapshot after) return;
        if (HasSystemTransactionFailed(block) && after.Epochs.Phase is EpochPhase.Staking
            && block.View > after.Epochs.Current.Setup.Views.Phase1Final) epochWithDelayedSetup = after.EpochCounter;
        if (lastState is { Epochs.IsFallback: false } && after.Epochs.IsFallback)
            ongoingFallback = new(StalledStage.Epochs, new Outage(at, null), block.View.Value,
                CreateBlocker(block, lastState, at), default);
        else if (!after.Epochs.IsFallback) EndFallback(at, at);
        lastState = after;
    }

    public void End(SimTime at) => EndFallback(at, until: null);

    private void EndFallback(SimTime at, SimTime? until)
    {
        if (ongoingFallback is not { During.From: var from }) return;
        disruptions.Add(ongoingFallback with { During = new Outage(from, until), Held = at - from });
        ongoingFallback = null;
    }

    private Blocker CreateBlocker(Block block, KeyValueSnapshot before, SimTime at)
    {
        bool missedCommitDeadline = before.Epochs.Phase is not EpochPhase.Committed
            && block.View.Value + before.FinalizationSafetyThreshold >= before.Epochs.Current.FinalView.Value;
        Blocker blocker = new(StallCause.InvalidEpochEvent, block.Height.Value, [])
        {
            Index = (int)before.Epochs.Current.Counter + 1,
        };
        if (!missedCommitDeadline) return blocker;
        if (HasSystemTransactionFailed(block) || epochWithDelayedSetup == before.EpochCounter)
            return blocker with { Cause = StallCause.InvalidVersionBeacon };
        if (before.Epochs.Next is not { } next) return blocker with { Cause = StallCause.EpochFallback };
        InvolvedNode[] keyless = [.. KeylessParticipants(next)];
        return blocker with
        {
            Cause = keyless is [] ? FindMissingPart(block) : StallCause.FailedDkg,
            Nodes = [.. keyless, .. MissingRootQcVoters(next, at), .. BlockingAccessNodes(before, at)],
        };
    }

    /// <summary>What the sealed contracts lack to commit the next epoch, if they show that. They may also just have had
    /// too little time.</summary>
    private static StallCause FindMissingPart(Block block) => SealedContracts(block) switch
    {
        { Dkg: { GroupKey: 0 } dkg } when dkg.Results.Count == dkg.Members.Count => StallCause.FailedDkg,
        { Dkg.GroupKey: not 0, Clusters.IsComplete: false } => StallCause.MissingRootQc,
        _ => StallCause.EpochFallback,
    };

    private static SystemContracts? SealedContracts(Block block) =>
        (block.Payload as Payload.Main)?.LastSeal.Result.Contracts as SystemContracts;

    /// <summary>Whether the system transaction failed in the last block that is sealed as of a block.</summary>
    private static bool HasSystemTransactionFailed(Block block) =>
        SealedContracts(block) is { HasSystemTransactionFailed: true };

    /// <summary>The participants that the DKG left without a key, if the others are too few.</summary>
    private IEnumerable<InvolvedNode> KeylessParticipants(EpochEntry next)
    {
        IReadOnlyList<NodeId> participants = next.Active(Role.Consensus);
        NodeId[] keyless = [.. participants.Where(node => !keyHolders.Contains((node.Index, next.Counter)))];
        long agreementPerMillion = Math.Max(500_000, spec.Protocol!.DkgAgreementPerMillion);
        bool hasDkgEnded = lastDkgEpoch >= next.Counter;
        bool areEnoughLeft =
            (participants.Count - keyless.Length) * 1_000_000L > agreementPerMillion * participants.Count;
        if (!hasDkgEnded || areEnoughLeft) return [];
        return keyless.Select(node => nodes.Describe(node.Index, NodeStallState.NoBeaconKey));
    }

    /// <summary>The access nodes that block contract calls: all if none is available, otherwise the paused ones.
    /// </summary>
    private IEnumerable<InvolvedNode> BlockingAccessNodes(KeyValueSnapshot before, SimTime at)
    {
        IReadOnlyList<NodeId> callers = before.Active(Role.Consensus);
        (int Node, NodeStallState? Why)[] accessNodes =
            [.. before.Active(Role.Access).Select(node => (node.Index, nodes.Absence(node.Index, at, callers)))];
        bool isAnyAvailable = accessNodes.Any(entry => entry.Why is null);
        return accessNodes.Where(entry => !isAnyAvailable || entry.Why is NodeStallState.Paused)
            .Select(entry => nodes.Describe(entry.Node, entry.Why!.Value));
    }

    /// <summary>The unavailable members of the next epoch's clusters that have no quorum for a root QC.</summary>
    private IEnumerable<InvolvedNode> MissingRootQcVoters(EpochEntry next, SimTime at) =>
        from members in next.Setup.Clusters
        let cluster = Committee.OfCluster(spec.Nodes, members)
        let missing = nodes.MissingMembers(cluster, at, node => nodes.Absence(node, at))
        where !NodeConditions.HasQuorum(cluster, missing.Keys)
        from node in nodes.Describe(missing)
        select node;
}
