using FlowSim.Byzantine;
using FlowSim.Faults;
using FlowSim.HotStuff;
using FlowSim.Network;
using FlowSim.ProtocolState;
using FlowSim.Specs;

namespace FlowSim.Oracles;

/// <summary>Global stabilization time (GST): when a run's network becomes stable, which nodes must then make progress,
/// and how fast.</summary>
/// <remarks>
/// <para>The network is stable once the last fault has ended; only crashes may be permanent. From then on, an honest
/// node is healthy if no fault could have made it miss a message. A node may lack blocks if it was temporarily down,
/// was on the receiving end of loss or a partition, or is a follower that was slow or paused (its short queue may have
/// overflowed). It is healthy again once sync has had time to fetch them (<see cref="CatchUp"/>), and never without
/// sync. Liveness is required once the healthy nodes are a quorum of the newest view's committee.</para>
/// <para>Liveness is never required with a selective sender, which leaves gaps at honest nodes without any fault; if a
/// message delay may exceed the maximum timeout; if uplinks cannot carry the protocol's traffic; if messages are too
/// large to send; or under a user's rule, which may be harmful.</para>
/// <para>With on-chain epochs, liveness is required only while a quorum knows the epoch of the upcoming views, starting
/// one maximum view duration later. Only random beacon keys generated in time count. A joining node counts, as lagging,
/// once it has a snapshot; an ejected node does not count.</para>
/// </remarks>
internal sealed class Stabilization
{
    /// <summary>The maximum number of upcoming views whose epoch a quorum must know before liveness is
    /// required.</summary>
    private const ulong MaxLookaheadViews = 10;

    private readonly CheckedNodes checkedNodes;
    private readonly Attendance[] attendance;
    private readonly bool allowsLiveness;
    private readonly Attendance[] attendanceWithoutExits;
    private readonly bool[] hasBootstrapped;
    private readonly ulong lookaheadViews;
    private Committee committee;
    private SimTime lastJoinAt;
    private SimTime earliestLiveness;
    private View lookaheadView;
    private bool hasKeptQuorum = true;

    public Stabilization(CheckedNodes checkedNodes)
    {
        this.checkedNodes = checkedNodes;
        attendance = new Attendance[checkedNodes.NodeCount];
        hasBootstrapped = new bool[checkedNodes.NodeCount];
        for (int node = 0; node < hasBootstrapped.Length; node++)
            hasBootstrapped[node] = checkedNodes.Spec.Protocol is null || checkedNodes.Spec.Nodes[node].FirstEpoch == 0;
        lookaheadViews = ulong.Min(MaxLookaheadViews, (checkedNodes.Spec.Protocol?.SafetyThreshold ?? 0) / 2);
        for (int node = 0; node < attendance.Length; node++)
            attendance[node] = checkedNodes.IsHonest(new NodeId(node)) ? Attendance.There : Attendance.Lost;
        foreach (LinkFault fault in checkedNodes.Spec.LinkFaults) Record(fault);
        foreach (NodeFault fault in checkedNodes.Spec.NodeFaults) Record(fault);
        foreach (ByzantineBehaviour behaviour in checkedNodes.Spec.Liars)
        {
            if (behaviour is { WithholdsBlocks: true, Nodes.Members.Length: > 0 }) StableFrom = SimTime.Never;
        }

        if (checkedNodes.Spec.Network is { Gossip: not null, Sizes: var sizes }
            && long.Max(sizes.Proposal, sizes.Timeout) > GossipSpec.MaxMessageBytes) StableFrom = SimTime.Never;
        if (checkedNodes.Spec.Network.Sizes.Vote > Unicast.MaxMessageBytes) StableFrom = SimTime.Never;
        // After the last fault, gossip still needs time to repair its meshes.
        if (checkedNodes.Spec.Network.Gossip is { } gossip && StableFrom > SimTime.Zero && StableFrom != SimTime.Never)
            StableFrom += gossip.Settling;
        attendanceWithoutExits = [.. attendance];
        LongestDelay = LongestDelayOf(checkedNodes.Spec);
        PacemakerConfig pacemaker = checkedNodes.Spec.Parameters.Pacemaker;
        SimDuration round = pacemaker.MaxTimeout + pacemaker.MaxRebroadcastInterval + LongestDelay + LongestDelay;
        LongestView = round + round;
        SimDuration broadcast = Links.WithoutNodes(checkedNodes.Spec.Network)
            .LongestBroadcast(checkedNodes.Spec.Nodes.Count);
        allowsLiveness = checkedNodes.Spec.HasOneSetting && LongestDelay < pacemaker.MaxTimeout
            && broadcast < checkedNodes.Spec.Parameters.CruiseControl.MinViewDuration
            && checkedNodes.Spec.Parameters.Rules is not { HasUserRule: true };
        committee = checkedNodes.Epochs.All[0].Committee;
        Reevaluate(SimTime.Zero);
    }

    /// <summary>How much a node may have missed, from best to worst.</summary>
    private enum Attendance
    {
        /// <summary>No fault could have made the node miss a message.</summary>
        There,

        /// <summary>The node may lack blocks, but is up and reachable once the network is stable.</summary>
        Away,

        /// <summary>The node is Byzantine, permanently down, or has exited.</summary>
        Lost,
    }

    /// <summary>When the network becomes stable; never, if a fault other than a crash does not end.</summary>
    public SimTime StableFrom { get; private set; }

    /// <summary>When lagging nodes must have caught up; never, if not required.</summary>
    public SimTime CaughtUpFrom { get; private set; }

    /// <summary>The time from which the healthy nodes must make progress; never, if not required.</summary>
    public SimTime LivenessRequiredFrom { get; private set; }

    /// <summary>Whether any node has exited or been ejected.</summary>
    public bool HasAnyNodeLeft { get; private set; }

    public bool IsLivenessRequired => LivenessRequiredFrom != SimTime.Never;

    /// <summary>The maximum delay until a message is handled, without faults.</summary>
    public SimDuration LongestDelay { get; }

    /// <summary>The time bound for catching up by sync; null if not required.</summary>
    internal CatchUp? CatchUp { get; private set; }

    /// <summary>The time within which the network's highest view must advance, even at maximum timeouts.</summary>
    /// <remarks>
    /// A node in the highest view times out within one timeout, and broadcasts the certificates that let the others
    /// follow. They time out within another. The bound is doubled to allow for rebroadcasts.
    /// </remarks>
    public SimDuration LongestView { get; }

    /// <summary>A timeout that no view with healthy leaders outlasts in a network without faults.</summary>
    internal static SimDuration AmpleTimeout(RunSpec spec) => LongestDelayOf(spec).Times(4, 1)
        + spec.ImageParameters.Concat(spec.AgreedParameters).Append(spec.Parameters).SelectMany(spec.WithLiveExtremes)
            .Max(parameters => SimDuration.Max(parameters.CruiseControl.MaxViewDuration,
                parameters.CruiseControl.FallbackProposalDelay));

    /// <summary>A timeout that no cluster view with healthy leaders outlasts in a network without faults.</summary>
    internal static SimDuration AmpleClusterTimeout(RunSpec spec) => LongestDelayOf(spec).Times(4, 1)
        + spec.Pipeline!.OfNodes.Select(switches => switches.Spec).Append(spec.Pipeline)
            .Max(pipeline => pipeline.Clusters.ProposalDelay);

    /// <summary>Whether no fault could have made a node miss a message.</summary>
    public bool MissedNothing(NodeId node) => AttendanceOf(node) == Attendance.There;

    /// <summary>Whether a node may lack blocks but can fetch them.</summary>
    public bool MayLag(NodeId node) => AttendanceOf(node) == Attendance.Away;

    /// <summary>Whether a view's leader is healthy at a given time.</summary>
    public bool HasHealthyLeader(View view, SimTime at) => checkedNodes.LeaderOf(view) is { } leader
        && (MissedNothing(leader) || (MayLag(leader) && at >= CaughtUpFrom));

    /// <summary>Records a node's exit; liveness checks then ignore the node, even after a restart.</summary>
    internal void RecordExit(NodeId node)
    {
        HasAnyNodeLeft = true;
        Record(node.Index, Attendance.Lost);
        LivenessRequiredFrom = SimTime.Max(ComputeLivenessStart(), earliestLiveness);
    }

    /// <summary>Excludes an ejected node permanently.</summary>
    internal void RecordEjection(NodeId node)
    {
        attendanceWithoutExits[node.Index] = Attendance.Lost;
        RecordExit(node);
    }

    /// <summary>
    /// Handles a spork: all nodes are down, and each is exempt from liveness checks until it bootstraps from the new
    /// root. Earlier exits no longer count.
    /// </summary>
    internal void RecordSpork(SimTime at)
    {
        attendanceWithoutExits.CopyTo(attendance, 0);
        Array.Clear(hasBootstrapped);
        Reevaluate(at);
    }

    /// <summary>Sets the active committee; a change re-evaluates the liveness requirement.</summary>
    internal void SetCommittee(Committee next, SimTime at)
    {
        if (ReferenceEquals(next, committee)) return;
        committee = next;
        Reevaluate(at);
    }

    /// <summary>Records that a node has bootstrapped from a snapshot; it counts as lagging.</summary>
    internal void RecordJoin(NodeId node, SimTime at)
    {
        hasBootstrapped[node.Index] = true;
        Record(node.Index, Attendance.Away);
        lastJoinAt = at;
        Reevaluate(at);
    }

    /// <summary>Re-evaluates whether liveness is required, after the highest view advances or a node learns an epoch.
    /// Only nodes that know the upcoming views' epoch count towards the quorum.</summary>
    internal void OnHighestView(View highestView, SimTime at)
    {
        lookaheadView = new View(highestView.Value + lookaheadViews);
        SimTime livenessStart = ComputeLivenessStart();
        bool willBeRequired = livenessStart != SimTime.Never;
        if (willBeRequired == IsLivenessRequired) return;
        earliestLiveness = at + LongestView;
        LivenessRequiredFrom = SimTime.Max(livenessStart, earliestLiveness);
    }

    private void Reevaluate(SimTime at)
    {
        hasKeptQuorum &= HasQuorum(Attendance.There, default);
        if (StableFrom != SimTime.Never)
            CatchUp = CatchUp.Of(checkedNodes.Spec, StableFrom, LongestView, LongestDelay, hasKeptQuorum);
        CaughtUpFrom = CatchUp is null ? SimTime.Never
            : SimTime.Max(StableFrom, lastJoinAt) + CatchUp.TimeFor(CatchUp.MaxHeights);
        SimTime livenessStart = ComputeLivenessStart();
        if (livenessStart != LivenessRequiredFrom)
            LivenessRequiredFrom = SimTime.Max(SimTime.Max(livenessStart, at), earliestLiveness);
    }

    private SimTime ComputeLivenessStart()
    {
        if (!allowsLiveness) return SimTime.Never;
        if (HasQuorum(Attendance.There, lookaheadView)) return StableFrom;
        return HasQuorum(Attendance.Away, lookaheadView) ? CaughtUpFrom : SimTime.Never;
    }

    private Attendance AttendanceOf(NodeId node) =>
        hasBootstrapped[node.Index] ? attendance[node.Index] : Attendance.Lost;

    private void Record(LinkFault fault)
    {
        StableFrom = SimTime.Max(StableFrom, fault.During.Until);
        if (!fault.MayLose) return;
        foreach (int node in fault.Receivers.Members) Record(node, Attendance.Away);

        // With gossip, any node may miss messages that are relayed over the faulty link.
        if (checkedNodes.Spec.Network.Gossip is null) return;
        for (int node = 0; node < attendance.Length; node++) Record(node, Attendance.Away);
    }

    private void Record(NodeFault fault)
    {
        Impairment effect = fault.Effect;
        bool isForever = fault.During.Until == SimTime.Never;
        bool isSlowOrPaused = effect.IsFrozen || effect.CostPerMillion != Impairment.NormalCost;
        StableFrom = SimTime.Max(StableFrom, effect.IsDown && isForever ? fault.During.From : fault.During.Until);

        // After an outage, the process may take the longest possible time to start up.
        if (effect.IsDown && !isForever && checkedNodes.Spec.Upgrade is { } upgrade)
            StableFrom = SimTime.Max(StableFrom, fault.During.Until + upgrade.StartUpAt(ulong.MaxValue));
        foreach (int node in fault.Nodes.Members)
        {
            if (effect.IsDown) Record(node, isForever ? Attendance.Lost : Attendance.Away);
            else if (isSlowOrPaused && !checkedNodes.IsParticipant(new NodeId(node))) Record(node, Attendance.Away);
        }
    }

    /// <summary>Lowers a node's attendance; it never improves.</summary>
    private void Record(int node, Attendance noted)
    {
        if (noted > attendance[node]) attendance[node] = noted;
    }

    /// <summary>
    /// Whether the members that know a view's epoch, and whose <see cref="Attendance"/> is no worse than the given one,
    /// form a quorum.
    /// </summary>
    private bool HasQuorum(Attendance worstAttendance, View view)
    {
        ulong weight = 0;
        int keys = 0;
        for (int member = 0; member < committee.Size; member++)
        {
            NodeId node = committee.Members[member];
            // A greater attendance value is a worse one.
            if (AttendanceOf(node) > worstAttendance || !checkedNodes.Knows(node, view)) continue;
            weight += committee.WeightOf(member);
            if (checkedNodes.HoldsKey(committee, member)) keys++;
        }

        return weight >= committee.WeightToCertify && keys >= committee.BeaconSharesNeeded;
    }

    private static SimDuration LongestDelayOf(RunSpec spec)
    {
        long Max(Func<ProcessingSpec, Quantiles> cost) => spec.AllProcessing.Max(work => cost(work).Tail[^1]);
        const int MaxSignaturesPerMessage = 4;
        Int128 signatures = (Int128)MaxSignaturesPerMessage * Max(work => work.CheckSignature);
        Int128 voteOrTimeout = signatures + long.Max(Max(work => work.VerifyVote), Max(work => work.VerifyTimeout));
        Int128 proposal = signatures + Max(work => work.ValidateProposal) + Max(work => work.BuildProposal);
        Int128 processing = spec.Nodes.Count * voteOrTimeout + proposal + 2 * (Int128)Max(work => work.Persist);
        Int128 delay = Links.WithoutNodes(spec.Network).LongestDelivery(spec.Nodes.Count) + processing;
        return new SimDuration((long)Int128.Min(delay, long.MaxValue / 16));
    }
}

/// <summary>Tracks committee changes, joins and ejections, which decide whether healthy nodes form a quorum.</summary>
/// <remarks>This tracker checks nothing and runs before the oracles.</remarks>
internal sealed class CommitteeChanges(CheckedNodes checkedNodes, Stabilization stabilization)
    : NoticeObserver(checkedNodes)
{
    private readonly HashSet<NodeId> ejected = [];
    private View highestView;

    public override IReadOnlyList<Type> ObservedNotices { get; } = checkedNodes.Spec.Protocol is null
        ? [typeof(Notice.EnteredView)]
        :
        [
            typeof(Notice.EnteredView), typeof(Notice.StateChanged), typeof(Notice.Bootstrapped),
            typeof(Notice.Started),
        ];

    public override bool ObservesRepeats => false;

    public override void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.EnteredView { View: var view }:
                highestView = View.Max(highestView, view);
                if (CheckedNodes.CommitteeAt(view) is { } committee) stabilization.SetCommittee(committee, entry.At);
                break;
            case Notice.StateChanged { After: KeyValueSnapshot after }:
                foreach (NodeId node in after.Epochs.Current.Ejected) RecordEjection(node);
                break;
            case Notice.Bootstrapped:
                stabilization.RecordJoin(entry.Node, entry.At);
                break;
        }

        if (CheckedNodes.Spec.Protocol is not null) stabilization.OnHighestView(highestView, entry.At);
    }

    private void RecordEjection(NodeId node)
    {
        if (ejected.Add(node)) stabilization.RecordEjection(node);
    }
}
