using FlowSim.Analysis.Measures;
using FlowSim.HotStuff;
using FlowSim.Oracles;
using FlowSim.ProtocolState;

namespace FlowSim.Analysis.Causes;

/// <summary>Finds what keeps the consensus committee from finalizing its next block.</summary>
internal sealed class FinalityBlockers(
    NodeDirectory directory, NodeConditions nodes, BeaconKeyWatch beaconKeys, TimelineRecorder recorder)
    : ConsensusBlockers(directory.Spec, nodes, ShortTimeouts.OfMainChain(directory.Spec), directory.FirstView,
        directory.Spec.Parameters.Pacemaker.MinTimeout)
{
    /// <summary>The network's finalized height at each node's last restart.</summary>
    private readonly Dictionary<int, Height> heightAtRestart = [];

    /// <summary>The highest block that any node finalized.</summary>
    public Block FinalBlock { get; private set; } = directory.Root;

    protected override Role Members => Role.Consensus;

    public void OnFinalized(Block block)
    {
        FinalBlock = block;
        ClearEvidence();
    }

    public void On(int node, Notice notice, SimTime at)
    {
        switch (notice)
        {
            case Notice.StateMismatch:
            case Notice.Rejected { Reason: RejectReason.WrongLeader or RejectReason.InvalidPayload }:
                Dissenters[node] = NodeStallState.RejectsProposals;
                break;
            case Notice.Started started:
                if (started.IsRestart) heightAtRestart[node] = FinalBlock.Height;
                OnStarted(node, started.IsRestart, at);
                break;
            case Notice.Oversized { Kind: MessageKind.Proposal }:
                IsOversized = true;
                break;
        }
    }

    /// <summary>What keeps the committee from finalizing. It tries a missing epoch, an execution fork, the quorum, the
    /// random beacon, and last the views themselves.</summary>
    /// <param name="fork">The unresolved execution fork; null for none.</param>
    public Blocker BlockerAt(SimTime at, Blocker? fork)
    {
        if (directory.CommitteeAt(View) is not { } committee) return CreateBlocker(StallCause.NoCommittedEpoch, []);
        if (fork is not null && IsStoppedByFork(committee, at)) return fork;
        return FindProposalBlocker(committee, at) ?? FindBeaconBlocker(committee, at) ?? FindViewBlocker(committee, at);
    }

    public override NodeStallState? Absence(int node, SimTime at) =>
        FinalBlock.State is KeyValueSnapshot state && state.Epochs.Current.HasEjected(new NodeId(node))
            ? NodeStallState.Ejected
            : Nodes.Absence(node, at);

    public bool HasFinalized(int node, Height height) => recorder.HasFinalized(node, height);

    /// <summary>Whether a restarted node is still catching up. It can neither propose nor vote until it has fetched the
    /// blocks that it missed.</summary>
    protected override NodeStallState? Lag(int node, SimTime at) =>
        heightAtRestart.TryGetValue(node, out Height missedHeight) && !HasFinalized(node, missedHeight)
            ? NodeStallState.CatchingUp : null;

    protected override NodeId? LeaderOf(View view) => directory.LeaderOf(view);

    protected override bool HasGrown(SimDuration length) => directory.Spec.ImageParameters
        .Concat(directory.Spec.AgreedParameters).Append(directory.Spec.Parameters)
        .All(parameters => length > parameters.Pacemaker.MinTimeout);

    protected override Blocker CreateBlocker(StallCause cause, SortedDictionary<int, NodeStallState> involved) =>
        new(cause, FinalBlock.Height.Next.Value, Nodes.Describe(involved));

    /// <summary>Whether members exited on an execution fork, and the committee would have its quorum with them. A fork
    /// stops finalization before the quorum is lost, because each leader exits instead of proposing.</summary>
    private bool IsStoppedByFork(Committee committee, SimTime at)
    {
        var missing = Nodes.MissingMembers(committee, at, node => Absence(node, at));
        return missing.ContainsValue(NodeStallState.SawFork) && NodeConditions.HasQuorum(committee,
            missing.Where(pair => pair.Value is not NodeStallState.SawFork).Select(pair => pair.Key));
    }

    private Blocker? FindBeaconBlocker(Committee committee, SimTime at)
    {
        var keyless = Nodes.MissingMembers(committee, at,
            node => Absence(node, at) ?? (HasBeaconKey(committee, node, at) ? null : NodeStallState.NoBeaconKey));
        return committee.Size - keyless.Count < committee.BeaconSharesNeeded
            ? CreateBlocker(StallCause.MissingBeaconKeys, keyless)
            : null;
    }

    private bool HasBeaconKey(Committee committee, int node, SimTime at) =>
        committee.HasBeaconKey(committee.IndexOf(new NodeId(node))) && beaconKeys.HasKey(node, View, at);
}
