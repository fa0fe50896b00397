using FlowSim.Analysis.Measures;
using FlowSim.HotStuff;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Finds what keeps one cluster from finalizing its next block.</summary>
internal sealed class ClusterBlockers : ConsensusBlockers
{
    private readonly FinalityBlockers main;
    private readonly KnownEpochs chain;
    private readonly Committee committee;
    private readonly int place;

    /// <summary>On the main chain. A member starts its replica only once it has finalized that block.</summary>
    private readonly Height begin;

    private readonly View[] newest;

    /// <summary>The view of the newest block that another block builds on.</summary>
    private View certified;

    /// <summary>The height that each node finalized last. It falls if the node loses its disk.</summary>
    private readonly Height[] heights;

    private Height finalized;

    /// <param name="chain">The cluster's committee and leaders.</param>
    /// <param name="place">Its index among the epoch's clusters.</param>
    public ClusterBlockers(RunSpec spec, NodeConditions nodes, FinalityBlockers main, KnownEpochs chain, int place)
        : base(spec, nodes, ShortTimeouts.OfCluster(spec, chain.Newest.Committee), new View(1),
            spec.Pipeline!.Clusters.Pacemaker.MinTimeout)
    {
        (this.main, this.chain, committee, this.place) = (main, chain, chain.Newest.Committee, place);
        (newest, begin) = (new View[spec.Nodes.Count], main.Final.Height);
        heights = new Height[spec.Nodes.Count];
    }

    protected override Role Members => Role.Collection;

    /// <summary>Handles a notice of a member's replica, and says whether the cluster finalized a new block.</summary>
    public bool Advances(int node, Notice inner, SimTime at)
    {
        switch (inner)
        {
            case Notice.Incorporated { Block: var block }:
                if (block.View > newest[node]) newest[node] = block.View;
                if (block.Qc.View > certified) certified = block.Qc.View;
                // A member rejects blocks only for as long as it has not finalized their reference blocks.
                if (Dissenters.Count > 0 && block.Proposer.Index != node
                    && Dissenters.GetValueOrDefault(node) is NodeStallState.RejectsProposals) Dissenters.Remove(node);
                break;
            case Notice.EnteredView entered:
                Enter(entered, at);
                break;
            case Notice.Finalized { Block.Height: var height }:
                return IsProgress(node, height);
            case Notice.Rejected { Reason: RejectReason.InvalidPayload } rejected when rejected.View > certified:
                Dissenters[node] = NodeStallState.RejectsProposals;
                break;
        }

        return false;
    }

    /// <summary>Handles a notice of a node's process.</summary>
    public void On(int node, Notice notice, SimTime at)
    {
        if (committee.IndexOf(new NodeId(node)) < 0) return;
        switch (notice)
        {
            case Notice.Started started:
                Started(node, started.IsRestart, at);
                break;
            case Notice.Oversized { Kind: MessageKind.ClusterProposal }:
                IsOversized = true;
                break;
        }
    }

    public Blocker At(SimTime at) => OfProposals(committee, at) ?? OfViews(committee, at);

    public override NodeStallState? Absence(int node, SimTime at) => main.Absence(node, at);

    /// <summary>Why a member lacks blocks: it is behind on the main chain, or on the cluster's. It may not fetch a
    /// dropped block for minutes, so this has no time limit.</summary>
    protected override NodeStallState? Lag(int node, SimTime at)
    {
        if (!main.HasFinalized(node, begin)) return NodeStallState.CatchingUp;
        return newest[node] < certified ? NodeStallState.BehindCluster : null;
    }

    protected override NodeId? LeaderOf(View view) => chain.Leader(view);

    protected override bool HasGrown(SimDuration length) => committee.Members.ToArray()
        .All(member => length > Nodes.SwitchesOf(member.Index).Clusters.Pacemaker.MinTimeout);

    protected override Blocker CreateBlocker(StallCause cause, SortedDictionary<int, NodeStallState> involved) =>
        new(cause, main.Final.Height.Next.Value, Nodes.Named(involved)) { Index = place };

    /// <summary>Records a node's finalization, and returns whether the height is new to the cluster.</summary>
    private bool IsProgress(int node, Height height)
    {
        bool hasLostBlocks = height < heights[node];
        heights[node] = height;
        // Once no member has the old blocks, the cluster begins a second chain.
        if (hasLostBlocks) finalized = heights.MaxBy(last => last.Value);
        if (height <= finalized) return false;
        finalized = height;
        Advance();
        return true;
    }
}
