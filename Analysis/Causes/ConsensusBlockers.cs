using FlowSim.Analysis.Measures;
using FlowSim.HotStuff;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Finds what keeps a committee from finalizing its next block, on the main chain or in a cluster.</summary>
/// <remarks>It collects evidence since the last finalization. A subclass first asks whether a quorum receives and
/// accepts proposals (<see cref="FindProposalBlocker"/>), and then why views fail all the same
/// (<see cref="FindViewBlocker"/>).</remarks>
/// <param name="timeout">The current view's timeout; initially that of the first view.</param>
internal abstract class ConsensusBlockers(
    RunSpec spec, NodeConditions nodes, ShortTimeouts shortTimeouts, View firstView, SimDuration timeout)
{
    private readonly SortedDictionary<int, NodeStallState> failedLeaders = [];
    private SimTime enteredAt;

    /// <summary>The longest backed-off timeout with which a view has waited for an unavailable leader.</summary>
    private SimDuration grownTimeout;

    /// <summary>Whether a view has ended by a TC since the last finalization.</summary>
    private bool hasTimedOut;

    /// <summary>The last view that was seen to wait for an unavailable leader.</summary>
    private View? leaderlessView;

    /// <summary>The newest view that any node entered.</summary>
    public View View { get; private set; } = firstView;

    protected NodeConditions Nodes => nodes;

    /// <summary>The nodes that have rejected proposals since the last finalization.</summary>
    protected Dictionary<int, NodeStallState> Dissenters { get; } = [];

    /// <summary>Whether a proposal since the last finalization was too large to publish.</summary>
    protected bool IsOversized { get; set; }

    /// <summary>The role of the committee's members.</summary>
    protected abstract Role Members { get; }

    private StallCause LostQuorumCause =>
        Members is Role.Consensus ? StallCause.LostQuorum : StallCause.LostClusterQuorum;

    public void OnEnteredView(Notice.EnteredView entered, SimTime at)
    {
        if (entered.View > View && entered.ByTc)
        {
            hasTimedOut = true;
            shortTimeouts.OnViewTimedOut(View, timeout, at, [ReadyLeaderOf(View, at), ReadyLeaderOf(View.Next, at)]);
        }

        if (entered.View > View) (View, enteredAt, timeout) = (entered.View, at, entered.Timeout);
        else if (entered.Timeout > timeout && entered.View == View) timeout = entered.Timeout;
    }

    /// <summary>Why a node takes no part; null if it does.</summary>
    public abstract NodeStallState? Absence(int node, SimTime at);

    /// <summary>Why a running member lacks the blocks to propose and vote; null if it has them.</summary>
    protected abstract NodeStallState? Lag(int node, SimTime at);

    protected abstract NodeId? LeaderOf(View view);

    /// <summary>Whether a timeout has backed off: it exceeds every minimum that a member may have.</summary>
    protected abstract bool HasGrown(SimDuration length);

    protected abstract Blocker CreateBlocker(StallCause cause, SortedDictionary<int, NodeStallState> involved);

    /// <summary>Forgets the evidence, as a block was finalized.</summary>
    protected void ClearEvidence()
    {
        (IsOversized, hasTimedOut, grownTimeout) = (false, false, SimDuration.Zero);
        Dissenters.Clear();
        failedLeaders.Clear();
        shortTimeouts.Clear();
    }

    protected void OnStarted(int node, bool isRestart, SimTime at)
    {
        if (isRestart) shortTimeouts.OnRestarted(node, at);
        Dissenters.Remove(node);
    }

    /// <summary>Why no quorum receives and accepts proposals; null if one does.</summary>
    protected Blocker? FindProposalBlocker(Committee committee, SimTime at)
    {
        var missing = nodes.MissingMembers(committee, at, node => Absence(node, at));
        if (!NodeConditions.HasQuorum(committee, missing.Keys)) return CreateBlocker(LostQuorumCause, missing);
        if (IsOversized) return CreateBlocker(StallCause.OversizedProposal, []);
        var notVoting = nodes.MissingMembers(committee, at, node => Absence(node, at) ?? DissentOf(node));
        return NodeConditions.HasQuorum(committee, notVoting.Keys) ? null
            : BlameMembers(LostQuorumCause, notVoting, at);
    }

    /// <summary>Why views fail although a quorum receives and accepts proposals.</summary>
    protected Blocker FindViewBlocker(Committee committee, SimTime at)
    {
        var unready = nodes.MissingMembers(committee, at, node => WhyUnready(node, at));
        if (!NodeConditions.HasQuorum(committee, unready.Keys)) return BlameMembers(LostQuorumCause, unready, at);

        int[] members = [.. committee.Members.ToArray().Select(member => member.Index)];
        // On a bad network, even the timeout objects may not arrive to form a TC.
        StallCause cause = hasTimedOut || at > enteredAt + timeout ? StallCause.TimedOutViews : StallCause.LongViews;
        // This replaces the cause if members cannot read each other's message format.
        Blocker viewBlocker = nodes.Formats.Explain(CreateBlocker(cause, []), at, members, Members, Role.Consensus);
        if (viewBlocker.Cause == cause && Dissenters.Count == 0 && shortTimeouts.ExplainStall(View, at))
            return CreateBlocker(StallCause.ShortTimeout, []);
        if (spec.Liars.Any(behaviour => members.Any(behaviour.Nodes.Contains)))
            viewBlocker = viewBlocker with { Faults = viewBlocker.Faults | FaultKinds.ByzantineNodes };
        return FindLeaderBlocker(at, unready) ?? viewBlocker;
    }

    /// <summary>A blocker that names some members. If those that lack blocks only cannot read their format, that
    /// becomes the cause. In a cluster, this includes members that reject proposals, as they do not know the reference
    /// blocks.</summary>
    private Blocker BlameMembers(StallCause cause, SortedDictionary<int, NodeStallState> involved, SimTime at)
    {
        int[] lagging = [.. involved.Where(pair => LacksBlocks(pair.Value)).Select(pair => pair.Key)];
        return nodes.Formats.Explain(CreateBlocker(cause, involved), at, lagging, Members, Role.Consensus);

        bool LacksBlocks(NodeStallState state) => state is NodeStallState.CatchingUp or NodeStallState.BehindCluster
            || (state is NodeStallState.RejectsProposals && Members is Role.Collection);
    }

    private NodeStallState? WhyUnready(int node, SimTime at) => Absence(node, at) ?? Lag(node, at);

    private NodeId? ReadyLeaderOf(View view, SimTime at) =>
        LeaderOf(view) is { } leader && WhyUnready(leader.Index, at) is null ? leader : null;

    private NodeStallState? DissentOf(int node)
    {
        if (Dissenters.TryGetValue(node, out NodeStallState state)) return state;
        return spec.Liars.Any(behaviour => behaviour.WithholdsVotes && behaviour.Nodes.Contains(node))
            ? NodeStallState.WithholdsVotes
            : null;
    }

    /// <summary>The blocker if the view waits for an unavailable leader; otherwise null. A view needs its own leader,
    /// who proposes, and the next one, who collects the votes.</summary>
    private Blocker? FindLeaderBlocker(SimTime at, SortedDictionary<int, NodeStallState> missing)
    {
        foreach (View view in (View[])[View, View.Next])
        {
            if (LeaderOf(view) is { } leader && missing.TryGetValue(leader.Index, out NodeStallState why))
                (failedLeaders[leader.Index], leaderlessView) = (why, View);
        }

        // A view that outlasts its timeout waits for something other than a leader.
        if (leaderlessView != View || at > enteredAt + timeout + StallTracker.Onset) return null;
        if (HasGrown(timeout)) grownTimeout = SimDuration.Max(grownTimeout, timeout);
        Blocker blocker = BlameMembers(StallCause.UnavailableLeaders, failedLeaders, at);
        return blocker.Cause is StallCause.UnavailableLeaders ? blocker with { Timeout = grownTimeout } : blocker;
    }
}
