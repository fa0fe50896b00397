using FlowSim.Analysis.Measures;
using FlowSim.Epochs;
using FlowSim.Faults;
using FlowSim.ProtocolState;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Tracks which consensus nodes have their share of an epoch's random beacon key, and records those that lack
/// it. A node lacks it if it missed the DKG, lost its disk, or did not carry its key into a recovery epoch.</summary>
internal sealed class BeaconKeyWatch(RunSpec spec, TimelineRecorder recorder)
{
    private readonly NodeFault[] diskLosses =
        [.. spec.NodeFaults.Where(fault => fault.Effect.Loses is not DiskLoss.Nothing)];

    /// <summary>For each group key that a DKG of the run made, when each node got its share.</summary>
    private readonly Dictionary<ulong, Dictionary<int, SimTime>> shareTimesByGroupKey = [];

    /// <summary>The nodes that did not carry their key into an epoch that was recovered outside epoch fallback mode.
    /// Only leaving that mode, or a restart before the epoch, recovers a key.</summary>
    private readonly HashSet<(int Node, ulong Epoch)> unrecovered = [];

    private readonly HashSet<(int Node, ulong Epoch)> reportedLacks = [];
    private EpochState? epochs;

    /// <summary>When nodes got the keys of the root epoch, which come from no DKG of the run.</summary>
    private SimTime rootKeysAt;

    /// <summary>The nodes without a key, in the epoch in which their share was largest; null if all had one.</summary>
    public KeylessNodes? WorstKeyless { get; private set; }

    /// <summary>The participants of all successful DKGs, and those that had a key at the commit. A share that comes
    /// later is unsafe to use.</summary>
    public (int Participants, int Holders) DkgTotals { get; private set; }

    public void On(int node, Notice notice, SimTime at)
    {
        switch (notice)
        {
            case Notice.DkgEnded { HasShare: true, GroupKey: var key }:
                shareTimesByGroupKey.TryAdd(key, []);
                shareTimesByGroupKey[key][node] = at;
                break;
            case Notice.Sporked:
                shareTimesByGroupKey.Clear();
                (epochs, rootKeysAt) = (null, at);
                break;
            case Notice.Started when epochs is not null:
                if (epochs.Next is { } next) unrecovered.Remove((node, next.Counter));
                if (diskLosses.Any(fault => fault.Nodes.Contains(node))) RecordKeyless(at);
                break;
        }
    }

    /// <summary>Handles the epochs of a newly finalized block.</summary>
    public void OnFinalizedEpochs(EpochState after, SimTime at)
    {
        EpochState? before = epochs;
        if (ReferenceEquals(before, after)) return;
        epochs = after;
        // A commit that reuses the current group key is a recovery, here from the setup phase instead of fallback mode.
        if (before?.Phase is EpochPhase.Setup && after.Next is { Commit: { } commit } next
            && commit.GroupKey == after.Current.Commit!.GroupKey)
            unrecovered.UnionWith(next.Active(Role.Consensus).Select(node => (node.Index, next.Counter)));
        bool endsDkg = before is { IsFallback: false }
            && EpochChanges.Between(before, after).Contains(EpochChange.CommittedPhaseStarted);
        if (endsDkg) CountDkg(after.Next!, at);
        RecordKeyless(at);
    }

    /// <summary>Whether a committee member has the key for a view's epoch.</summary>
    public bool HasKey(int node, View view, SimTime at)
    {
        EpochEntry? epoch = view > epochs?.Current.FinalView ? epochs!.Next : epochs?.Current;
        return epoch?.Commit is null || FindLack(node, epoch, at) is null;
    }

    private KeyLack? FindLack(int node, EpochEntry epoch, SimTime at)
    {
        // A recovery's commit reuses a key, of which a new member has no share.
        bool isNewMember = spec.Nodes[node].HasBeaconKey && !BeaconKeys.IsHolder(epoch.Commit, new NodeId(node));
        if (isNewMember || unrecovered.Contains((node, epoch.Counter))) return KeyLack.NotRecovered;
        SimTime keySince = rootKeysAt;
        bool isFromDkg =
            shareTimesByGroupKey.TryGetValue(epoch.Commit!.GroupKey, out Dictionary<int, SimTime>? holders);
        if (isFromDkg && !holders!.TryGetValue(node, out keySince)) return KeyLack.MissedDkg;

        // A node with an empty disk gets the root epoch's key from its bootstrap files again.
        bool isLost = diskLosses.Any(fault => fault.Nodes.Contains(node) && keySince <= fault.During.From
            && fault.During.From <= at && (isFromDkg || fault.Effect.Loses is DiskLoss.BeaconKeys));
        return isLost ? KeyLack.LostKeys : null;
    }

    private void CountDkg(EpochEntry epoch, SimTime at)
    {
        shareTimesByGroupKey.TryAdd(epoch.Commit!.GroupKey, []);
        int[] members = [.. epoch.Setup.Participants
            .Where(member => member is { Role: Role.Consensus, InitialWeight: > 0 }).Select(member => member.Id.Index)];
        DkgTotals = (DkgTotals.Participants + members.Length,
            DkgTotals.Holders + members.Count(node => FindLack(node, epoch, at) is null));
    }

    private void RecordKeyless(SimTime at)
    {
        RecordKeyless(epochs!.Current, at);
        if (epochs.Next is { Commit: not null } next) RecordKeyless(next, at);
    }

    private void RecordKeyless(EpochEntry epoch, SimTime at)
    {
        IReadOnlyList<NodeId> members = epoch.Active(Role.Consensus);
        List<(string Name, KeyLack Why)> lacking = [];
        foreach (int node in members.Select(member => member.Index).Order())
        {
            if (FindLack(node, epoch, at) is not { } why) continue;
            lacking.Add((spec.Nodes[node].Name, why));
            if (reportedLacks.Add((node, epoch.Counter))) recorder.RecordMissingKey(node, epoch.Counter, why, at);
        }

        KeylessNodes keyless = new(lacking.Count, members.Count) { Members = lacking };
        if (keyless.Share > (WorstKeyless?.Share ?? 0)) WorstKeyless = keyless;
    }
}
