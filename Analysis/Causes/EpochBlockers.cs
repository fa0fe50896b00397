using FlowSim.Analysis.Measures;
using FlowSim.Contracts;
using FlowSim.HotStuff;
using FlowSim.ProtocolState;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Records the periods in epoch fallback mode, each with its cause: an invalid service event, a failing system
/// transaction, or a next epoch that was not committed in time.</summary>
internal sealed class EpochBlockers(RunSpec spec, NodeConditions nodes, List<Disruption> found)
{
    /// <summary>The nodes that got a share in an epoch's DKG.</summary>
    private readonly HashSet<(int Node, ulong Epoch)> shares = [];

    /// <summary>The newest epoch whose DKG has ended at any node.</summary>
    private ulong lastDkg;

    /// <summary>The last epoch whose first DKG phase passed while a failing system transaction held up the setup.
    /// </summary>
    private ulong? heldUp;

    private KeyValueSnapshot? state;
    private Disruption? fallback;

    public void On(int node, Notice notice)
    {
        if (notice is not Notice.DkgEnded ended) return;
        lastDkg = Math.Max(lastDkg, ended.Epoch);
        if (ended.HasShare) shares.Add((node, ended.Epoch));
    }

    public void Finalized(Block block, SimTime at)
    {
        if (block.State is not KeyValueSnapshot after) return;
        if (HasSystemTransactionFailed(block) && after.Epochs.Phase is EpochPhase.Staking
            && block.View > after.Epochs.Current.Setup.Views.Phase1Final) heldUp = after.EpochCounter;
        if (state is { Epochs.IsFallback: false } && after.Epochs.IsFallback)
            fallback = new(StalledStage.Epochs, new Outage(at, null), block.View.Value,
                CreateBlocker(block, state, at), default);
        else if (!after.Epochs.IsFallback) Close(at, at);
        state = after;
    }

    public void End(SimTime at) => Close(at, until: null);

    private void Close(SimTime at, SimTime? until)
    {
        if (fallback is not { During.From: var from }) return;
        found.Add(fallback with { During = new Outage(from, until), Held = at - from });
        fallback = null;
    }

    private Blocker CreateBlocker(Block block, KeyValueSnapshot before, SimTime at)
    {
        bool isLate = before.Epochs.Phase is not EpochPhase.Committed
            && block.View.Value + before.FinalizationSafetyThreshold >= before.Epochs.Current.FinalView.Value;
        Blocker blocker = new(StallCause.InvalidEpochEvent, block.Height.Value, [])
        {
            Index = (int)before.Epochs.Current.Counter + 1,
        };
        if (!isLate) return blocker;
        if (HasSystemTransactionFailed(block) || heldUp == before.EpochCounter)
            return blocker with { Cause = StallCause.InvalidVersionBeacon };
        return blocker with
        {
            Cause = StallCause.EpochFallback,
            Nodes = before.Epochs.Next is { } next
                ? [.. Keyless(next), .. Voteless(next, at), .. Blocking(before, at)]
                : [],
        };
    }

    /// <summary>Whether the system transaction failed in the last block that is sealed as of a block.</summary>
    private static bool HasSystemTransactionFailed(Block block) => block.Payload
        is Payload.Main { LastSeal.Result.Contracts: SystemContracts { HasSystemTransactionFailed: true } };

    /// <summary>The participants that the DKG left without a key, if the others are too few.</summary>
    private IEnumerable<InvolvedNode> Keyless(EpochEntry next)
    {
        IReadOnlyList<NodeId> all = next.Active(Role.Consensus);
        NodeId[] keyless = [.. all.Where(node => !shares.Contains((node.Index, next.Counter)))];
        long needed = Math.Max(500_000, spec.Protocol!.DkgAgreementPerMillion);
        bool hasDkgEnded = lastDkg >= next.Counter;
        bool areEnoughLeft = (all.Count - keyless.Length) * 1_000_000L > needed * all.Count;
        if (!hasDkgEnded || areEnoughLeft) return [];
        return keyless.Select(node => nodes.Named(node.Index, NodeStallState.NoBeaconKey));
    }

    /// <summary>The access nodes that block contract calls: all if none is available, otherwise the paused ones.
    /// </summary>
    private IEnumerable<InvolvedNode> Blocking(KeyValueSnapshot before, SimTime at)
    {
        IReadOnlyList<NodeId> callers = before.Active(Role.Consensus);
        (int Node, NodeStallState? Why)[] all =
            [.. before.Active(Role.Access).Select(node => (node.Index, nodes.Absence(node.Index, at, callers)))];
        bool isAnyLeft = all.Any(entry => entry.Why is null);
        return all.Where(entry => !isAnyLeft || entry.Why is NodeStallState.Paused)
            .Select(entry => nodes.Named(entry.Node, entry.Why!.Value));
    }

    /// <summary>The unavailable members of the next epoch's clusters that have no quorum for a root QC.</summary>
    private IEnumerable<InvolvedNode> Voteless(EpochEntry next, SimTime at) =>
        from members in next.Setup.Clusters
        let cluster = Committee.OfCluster(spec.Nodes, members)
        let missing = nodes.Missing(cluster, at, node => nodes.Absence(node, at))
        where !NodeConditions.HasQuorum(cluster, missing.Keys)
        from node in nodes.Named(missing)
        select node;
}
