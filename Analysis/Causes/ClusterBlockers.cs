using FlowSim.Analysis.Measures;
using FlowSim.HotStuff;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Finds what keeps one cluster from finalizing its next block.</summary>
internal sealed class ClusterBlockers : ConsensusBlockers
{
    private readonly FinalityBlockers mainChain;
    private readonly KnownEpochs clusterEpochs;
    private readonly Committee committee;
    private readonly int clusterIndex;

    /// <summary>On the main chain. A member starts its replica only once it has finalized that block.</summary>
    private readonly Height epochFirstHeight;

    private readonly View[] newestViewByNode;

    /// <summary>The view of the newest block that another block builds on.</summary>
    private View certifiedView;

    /// <summary>The height that each node finalized last. It falls if the node loses its disk.</summary>
    private readonly Height[] finalizedHeightByNode;

    private Height finalizedHeight;

    /// <param name="clusterEpochs">The cluster's committee and leaders.</param>
    /// <param name="clusterIndex">Its index among the epoch's clusters.</param>
    public ClusterBlockers(RunSpec spec, NodeConditions nodes, FinalityBlockers mainChain, KnownEpochs clusterEpochs,
        int clusterIndex)
        : base(spec, nodes, ShortTimeouts.OfCluster(spec, clusterEpochs.Newest.Committee), new View(1),
            spec.Pipeline!.Clusters.Pacemaker.MinTimeout)
    {
        (this.mainChain, this.clusterEpochs, committee, this.clusterIndex) =
            (mainChain, clusterEpochs, clusterEpochs.Newest.Committee, clusterIndex);
        (newestViewByNode, epochFirstHeight) = (new View[spec.Nodes.Count], mainChain.FinalBlock.Height);
        finalizedHeightByNode = new Height[spec.Nodes.Count];
    }

    protected override Role Members => Role.Collection;

    /// <summary>Handles a notice of a member's replica, and says whether the cluster finalized a new block.</summary>
    public bool Advances(int node, Notice notice, SimTime at)
    {
        switch (notice)
        {
            case Notice.Incorporated { Block: var block }:
                if (block.View > newestViewByNode[node]) newestViewByNode[node] = block.View;
                if (block.Qc.View > certifiedView) certifiedView = block.Qc.View;
                // A member rejects blocks only for as long as it has not finalized their reference blocks.
                if (Dissenters.Count > 0 && block.Proposer.Index != node
                    && Dissenters.GetValueOrDefault(node) is NodeStallState.RejectsProposals) Dissenters.Remove(node);
                break;
            case Notice.EnteredView entered:
                OnEnteredView(entered, at);
                break;
            case Notice.Finalized { Block.Height: var height }:
                return RecordFinalized(node, height);
            case Notice.Rejected { Reason: RejectReason.InvalidPayload } rejected when rejected.View > certifiedView:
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
                OnStarted(node, started.IsRestart, at);
                break;
            case Notice.Oversized { Kind: MessageKind.ClusterProposal }:
                IsOversized = true;
                break;
        }
    }

    public Blocker BlockerAt(SimTime at) => FindProposalBlocker(committee, at) ?? FindViewBlocker(committee, at);

    public override NodeStallState? Absence(int node, SimTime at) => mainChain.Absence(node, at);

    /// <summary>Why a member lacks blocks: it is behind on the main chain, or on the cluster's. It may not fetch a
    /// dropped block for minutes, so this has no time limit.</summary>
    protected override NodeStallState? Lag(int node, SimTime at)
    {
        if (!mainChain.HasFinalized(node, epochFirstHeight)) return NodeStallState.CatchingUp;
        return newestViewByNode[node] < certifiedView ? NodeStallState.BehindCluster : null;
    }

    protected override NodeId? LeaderOf(View view) => clusterEpochs.Leader(view);

    protected override bool HasGrown(SimDuration length) => committee.Members.ToArray()
        .All(member => length > Nodes.PipelineSpecOf(member.Index).Clusters.Pacemaker.MinTimeout);

    protected override Blocker CreateBlocker(StallCause cause, SortedDictionary<int, NodeStallState> involved) =>
        new(cause, mainChain.FinalBlock.Height.Next.Value, Nodes.Describe(involved)) { Index = clusterIndex };

    /// <summary>Records a node's finalization, and returns whether the height is new to the cluster.</summary>
    private bool RecordFinalized(int node, Height height)
    {
        bool hasLostBlocks = height < finalizedHeightByNode[node];
        finalizedHeightByNode[node] = height;
        // Once no member has the old blocks, the cluster begins a second chain.
        if (hasLostBlocks) finalizedHeight = finalizedHeightByNode.MaxBy(last => last.Value);
        if (height <= finalizedHeight) return false;
        finalizedHeight = height;
        ClearEvidence();
        return true;
    }
}
