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
/// large for gossip; or under a user's rule, which may be harmful.</para>
/// <para>With on-chain epochs, liveness is required only while a quorum knows the epoch of the upcoming views, starting
/// one maximum view duration later. Only beacon keys generated in time count. A joining node counts, as lagging, once
/// it has a snapshot; an ejected node does not count.</para>
/// </remarks>
internal sealed class Stabilization
{
    /// <summary>The maximum number of upcoming views whose epoch a quorum must know before liveness is
    /// required.</summary>
    private const ulong MaxReserve = 10;

    private readonly CheckedNodes checkedNodes;
    private readonly Attendance[] attendance;
    private readonly bool isTimely;
    private readonly Attendance[] atBest;
    private readonly bool[] isBorn;
    private readonly ulong reserve;
    private Committee committee;
    private SimTime lastBirth;
    private SimTime notBefore;
    private View horizon;
    private bool wasQuorumThere = true;

    public Stabilization(CheckedNodes checkedNodes)
    {
        this.checkedNodes = checkedNodes;
        attendance = new Attendance[checkedNodes.Nodes];
        isBorn = new bool[checkedNodes.Nodes];
        for (int node = 0; node < isBorn.Length; node++)
            isBorn[node] = checkedNodes.Spec.Protocol is null || checkedNodes.Spec.Nodes[node].FirstEpoch == 0;
        reserve = ulong.Min(MaxReserve, (checkedNodes.Spec.Protocol?.SafetyThreshold ?? 0) / 2);
        for (int node = 0; node < attendance.Length; node++)
            attendance[node] = checkedNodes.IsHonest(new NodeId(node)) ? Attendance.There : Attendance.Lost;
        foreach (LinkFault fault in checkedNodes.Spec.LinkFaults) Note(fault);
        foreach (NodeFault fault in checkedNodes.Spec.NodeFaults) Note(fault);
        foreach (ByzantineBehaviour behaviour in checkedNodes.Spec.Liars)
        {
            if (behaviour is { WithholdsBlocks: true, Nodes.Members.Length: > 0 }) From = SimTime.Never;
        }

        if (checkedNodes.Spec.Network is { Gossip: not null, Sizes: var sizes }
            && long.Max(sizes.Proposal, sizes.Timeout) > GossipSpec.MaxMessageBytes) From = SimTime.Never;
        if (checkedNodes.Spec.Network.Gossip is { } gossip && From > SimTime.Zero && From != SimTime.Never)
            From += gossip.Settling;
        atBest = [.. attendance];
        LongestDelay = Longest(checkedNodes.Spec);
        PacemakerConfig patience = checkedNodes.Spec.Parameters.Pacemaker;
        SimDuration round = patience.MaxTimeout + patience.MaxRebroadcastInterval + LongestDelay + LongestDelay;
        LongestView = round + round;
        SimDuration broadcast = Links.WithoutNodes(checkedNodes.Spec.Network)
            .LongestBroadcast(checkedNodes.Spec.Nodes.Count);
        isTimely = checkedNodes.Spec.HasOneSetting && LongestDelay < patience.MaxTimeout
            && broadcast < checkedNodes.Spec.Parameters.CruiseControl.MinViewDuration
            && checkedNodes.Spec.Parameters.Rules is not { HasUserRule: true };
        committee = checkedNodes.Epochs.All[0].Committee;
        Review(SimTime.Zero);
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
    public SimTime From { get; private set; }

    /// <summary>When lagging nodes must have caught up; never, if not required.</summary>
    public SimTime BackFrom { get; private set; }

    /// <summary>The time from which the healthy nodes must make progress; never, if not required.</summary>
    public SimTime OwedFrom { get; private set; }

    /// <summary>Whether any node has exited or been ejected.</summary>
    public bool HasLost { get; private set; }

    public bool IsLivenessOwed => OwedFrom != SimTime.Never;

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
    internal static SimDuration AmpleTimeout(RunSpec spec) => Longest(spec).Times(4, 1)
        + spec.ImageParameters.Concat(spec.AgreedParameters).Append(spec.Parameters).SelectMany(spec.WithLiveExtremes)
            .Max(parameters => SimDuration.Max(parameters.CruiseControl.MaxViewDuration,
                parameters.CruiseControl.FallbackProposalDelay));

    /// <summary>A timeout that no cluster view with healthy leaders outlasts in a network without faults.</summary>
    internal static SimDuration AmpleClusterTimeout(RunSpec spec) => Longest(spec).Times(4, 1)
        + spec.Pipeline!.OfNodes.Select(switches => switches.Spec).Append(spec.Pipeline)
            .Max(pipeline => pipeline.Clusters.ProposalDelay);

    /// <summary>Whether no fault could have made a node miss a message.</summary>
    public bool WasThere(NodeId node) => Get(node) == Attendance.There;

    /// <summary>Whether a node may lack blocks but can fetch them.</summary>
    public bool WasAway(NodeId node) => Get(node) == Attendance.Away;

    /// <summary>Whether a view's leader is healthy at a given time.</summary>
    public bool IsLedByFit(View view, SimTime at) => checkedNodes.LeaderOf(view) is { } leader
        && (WasThere(leader) || (WasAway(leader) && at >= BackFrom));

    /// <summary>Records a node's exit; liveness checks then ignore the node, even after a restart.</summary>
    internal void Lose(NodeId node)
    {
        HasLost = true;
        Note(node.Index, Attendance.Lost);
        OwedFrom = SimTime.Max(Owed(), notBefore);
    }

    /// <summary>Excludes an ejected node permanently.</summary>
    internal void Expel(NodeId node)
    {
        atBest[node.Index] = Attendance.Lost;
        Lose(node);
    }

    /// <summary>
    /// Handles a spork: all nodes are down, and each is exempt from liveness checks until it bootstraps from the new
    /// root. Earlier exits no longer count.
    /// </summary>
    internal void BeginAnew(SimTime at)
    {
        atBest.CopyTo(attendance, 0);
        Array.Clear(isBorn);
        Review(at);
    }

    /// <summary>Sets the active committee; a change re-evaluates the liveness requirement.</summary>
    internal void Succeed(Committee next, SimTime at)
    {
        if (ReferenceEquals(next, committee)) return;
        committee = next;
        Review(at);
    }

    /// <summary>Records that a node has bootstrapped from a snapshot; it counts as lagging.</summary>
    internal void Join(NodeId node, SimTime at)
    {
        isBorn[node.Index] = true;
        Note(node.Index, Attendance.Away);
        lastBirth = at;
        Review(at);
    }

    /// <summary>Re-evaluates whether liveness is required, after the highest view advances or a node learns an epoch.
    /// Only nodes that know the upcoming views' epoch count towards the quorum.</summary>
    internal void Reach(View highest, SimTime at)
    {
        horizon = new View(highest.Value + reserve);
        SimTime owed = Owed();
        bool willBeRequired = owed != SimTime.Never;
        if (willBeRequired == IsLivenessOwed) return;
        notBefore = at + LongestView;
        OwedFrom = SimTime.Max(owed, notBefore);
    }

    private void Review(SimTime at)
    {
        wasQuorumThere &= HasQuorum(Attendance.There, default);
        if (From != SimTime.Never)
            CatchUp = CatchUp.Of(checkedNodes.Spec, From, LongestView, LongestDelay, wasQuorumThere);
        BackFrom = CatchUp is null ? SimTime.Never
            : SimTime.Max(From, lastBirth) + CatchUp.Longest(CatchUp.MaxHeights);
        SimTime owed = Owed();
        if (owed != OwedFrom) OwedFrom = SimTime.Max(SimTime.Max(owed, at), notBefore);
    }

    private SimTime Owed()
    {
        if (!isTimely) return SimTime.Never;
        if (HasQuorum(Attendance.There, horizon)) return From;
        return HasQuorum(Attendance.Away, horizon) ? BackFrom : SimTime.Never;
    }

    private Attendance Get(NodeId node) => isBorn[node.Index] ? attendance[node.Index] : Attendance.Lost;

    private void Note(LinkFault fault)
    {
        From = SimTime.Max(From, fault.During.Until);
        if (!fault.MayLose) return;
        foreach (int node in fault.Receivers.Members) Note(node, Attendance.Away);

        // With gossip, any node may miss messages that are relayed over the faulty link.
        if (checkedNodes.Spec.Network.Gossip is null) return;
        for (int node = 0; node < attendance.Length; node++) Note(node, Attendance.Away);
    }

    private void Note(NodeFault fault)
    {
        Impairment effect = fault.Effect;
        bool isForever = fault.During.Until == SimTime.Never;
        bool isLate = effect.IsFrozen || effect.CostPerMillion != Impairment.NormalCost;
        From = SimTime.Max(From, effect.IsDown && isForever ? fault.During.From : fault.During.Until);

        // After an outage, the process may take the longest possible time to start up.
        if (effect.IsDown && !isForever && checkedNodes.Spec.Upgrade is { } upgrade)
            From = SimTime.Max(From, fault.During.Until + upgrade.StartUpAt(ulong.MaxValue));
        foreach (int node in fault.Nodes.Members)
        {
            if (effect.IsDown) Note(node, isForever ? Attendance.Lost : Attendance.Away);
            else if (isLate && !checkedNodes.IsParticipant(new NodeId(node))) Note(node, Attendance.Away);
        }
    }

    /// <summary>Lowers a node's attendance; it never improves.</summary>
    private void Note(int node, Attendance noted)
    {
        if (noted > attendance[node]) attendance[node] = noted;
    }

    /// <summary>
    /// Whether the members that know a view's epoch, and whose <see cref="Attendance"/> is no worse than the given one,
    /// form a quorum.
    /// </summary>
    private bool HasQuorum(Attendance atMost, View known)
    {
        ulong weight = 0;
        int keys = 0;
        for (int member = 0; member < committee.Size; member++)
        {
            NodeId node = committee.Members[member];
            if (Get(node) > atMost || !checkedNodes.Knows(node, known)) continue;
            weight += committee.WeightOf(member);
            if (checkedNodes.HoldsKey(committee, member)) keys++;
        }

        return weight >= committee.WeightToCertify && keys >= committee.BeaconSharesNeeded;
    }

    private static SimDuration Longest(RunSpec spec)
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
    private View highest;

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
                highest = View.Max(highest, view);
                if (CheckedNodes.CommitteeAt(view) is { } committee) stabilization.Succeed(committee, entry.At);
                break;
            case Notice.StateChanged { After: KeyValueSnapshot after }:
                foreach (NodeId node in after.Epochs.Current.Ejected) Expel(node);
                break;
            case Notice.Bootstrapped:
                stabilization.Join(entry.Node, entry.At);
                break;
        }

        if (CheckedNodes.Spec.Protocol is not null) stabilization.Reach(highest, entry.At);
    }

    private void Expel(NodeId node)
    {
        if (ejected.Add(node)) stabilization.Expel(node);
    }
}
