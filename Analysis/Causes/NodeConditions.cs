using FlowSim.Analysis.Measures;
using FlowSim.Faults;
using FlowSim.HotStuff;
using FlowSim.ProtocolState;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Tracks which nodes are unavailable, and why: offline, exited, paused or cut off by a partition. The classes
/// that find the causes of stalls ask it about nodes by their index.</summary>
internal sealed class NodeConditions(RunSpec spec)
{
    private readonly SimTime[] startTimes = new SimTime[spec.Nodes.Count];
    private readonly bool[] isUp = new bool[spec.Nodes.Count];
    private readonly NodeFault[] pauses = [.. spec.NodeFaults.Where(fault => fault.Effect.IsFrozen)];
    private readonly string?[] images = new string?[spec.Nodes.Count];

    /// <summary>The image that each node last failed to start.</summary>
    private readonly string?[] brokenImages = new string?[spec.Nodes.Count];

    /// <summary>Why each node's latest process stopped working, if it said so.</summary>
    private readonly NodeStallState?[] exitReasons = new NodeStallState?[spec.Nodes.Count];

    public RunSpec Spec => spec;

    /// <summary>Tracks which nodes cannot read each other's message formats.</summary>
    public UnreadableMessages Formats => field ??= new UnreadableMessages(spec, this);

    public void On(int node, Notice notice, SimTime at)
    {
        Formats.On(node, notice, at);
        switch (notice)
        {
            case Notice.Started:
                (isUp[node], startTimes[node]) = (true, at);
                // A node that exited on an early epoch recovery keeps that block on disk, so each later process exits
                // too, without a notice.
                if (exitReasons[node] is not NodeStallState.SawEarlyRecovery) exitReasons[node] = null;
                break;
            case Notice.Sporked:
                // Nodes exited with these reasons on blocks of the old chain, which the new chain lacks.
                exitReasons.AsSpan().Replace(NodeStallState.SawEarlyRecovery, null, comparer: null);
                exitReasons.AsSpan().Replace(NodeStallState.LacksVerifiers, null, comparer: null);
                break;
            case Notice.Stopped:
                isUp[node] = false;
                break;
            case Notice.RefusedToStart { IsBroken: true, Image: var image }:
                exitReasons[node] = NodeStallState.BrokenImage;
                brokenImages[node] = spec.Upgrade!.Images[image].Name;
                break;
            case Notice.Runs runs:
                images[node] = spec.Upgrade?.Images[runs.Image].Name;
                break;
            default:
                exitReasons[node] ??= ExitReasonIn(notice);
                break;
        }
    }

    /// <summary>Why a node's process does no work; null if it runs.</summary>
    public NodeStallState? Absence(int node, SimTime at)
    {
        if (!isUp[node]) return exitReasons[node] ?? NodeStallState.Offline;
        foreach (NodeFault pause in pauses)
            if (pause.During.Contains(at) && pause.Nodes.Contains(node)) return NodeStallState.Paused;
        return null;
    }

    /// <summary>Why a node is absent, or cannot exchange messages with most of its peers; null if neither.</summary>
    public NodeStallState? Absence(int node, SimTime at, IReadOnlyList<NodeId> peers) => Absence(node, at)
        ?? (CutsAt(at) is [_, ..] cuts && 2 * peers.Count(peer => AreCut(cuts, node, peer.Index)) > peers.Count
            ? NodeStallState.CutOff
            : null);

    /// <summary>The members that are absent, or cut off from the committee's heaviest connected group, with the
    /// reasons.</summary>
    /// <param name="absence">Why a member does not vote; null if it does.</param>
    public SortedDictionary<int, NodeStallState> MissingMembers(Committee committee,
        SimTime at, Func<int, NodeStallState?> absence)
    {
        SortedDictionary<int, NodeStallState> missing = [];
        List<int> present = [];
        foreach (NodeId member in committee.Members)
        {
            if (absence(member.Index) is { } why) missing.Add(member.Index, why);
            else present.Add(member.Index);
        }

        if (present.Count == 0 || CutsAt(at) is not [_, ..] cuts) return missing;
        int bestConnected =
            present.MinBy(node => WeightOf(committee, present.Where(other => AreCut(cuts, node, other))));
        foreach (int node in present.Where(other => AreCut(cuts, bestConnected, other)))
            missing.Add(node, NodeStallState.CutOff);
        return missing;
    }

    /// <summary>The nodes for which a function gives a state, with that state.</summary>
    public static SortedDictionary<int, NodeStallState> Involved(
        IEnumerable<int> candidates, Func<int, NodeStallState?> stateOf)
    {
        SortedDictionary<int, NodeStallState> involved = [];
        foreach (int node in candidates)
        {
            if (stateOf(node) is { } state) involved[node] = state;
        }

        return involved;
    }

    /// <summary>When a node's latest process started.</summary>
    public SimTime StartOf(int node) => startTimes[node];

    public bool AreCut(int node, int other, SimTime at) => AreCut(CutsAt(at), node, other);

    /// <summary>Whether a node that an earlier blocker named as absent has returned.</summary>
    public bool IsBack(InvolvedNode involved, SimTime at)
    {
        int node = spec.Nodes.Index().First(entry => entry.Item.Name == involved.Name).Index;
        return involved.How switch
        {
            NodeStallState.CutOff => !CutsAt(at).Any(cut => cut.Senders.Contains(node) || cut.Receivers.Contains(node)),
            NodeStallState.Outdated => images[node] != involved.Image,
            NodeStallState.Offline or NodeStallState.Paused or NodeStallState.BrokenImage => Absence(node, at) is null,
            _ => involved.IsRestarting && Absence(node, at) is null,
        };
    }

    public static bool HasQuorum(Committee committee, IEnumerable<int> absentMembers) =>
        committee.TotalWeight - WeightOf(committee, absentMembers) >= committee.WeightToCertify;

    public InvolvedNode Describe(int node, NodeStallState state) =>
        new(spec.Nodes[node].Name, state, state is NodeStallState.BrokenImage ? brokenImages[node] : images[node]);

    /// <summary>The name of the image that a node last ran; null without an upgrade.</summary>
    public string? ImageOf(int node) => images[node];

    /// <summary>The pipeline settings of a node's latest process.</summary>
    public PipelineSpec PipelineSpecOf(int node) => spec.Pipeline!.ForNode(node, images[node]);

    public InvolvedNode[] Describe(SortedDictionary<int, NodeStallState> involved) =>
        [.. involved.Select(pair => Describe(pair.Key, pair.Value))];

    private static NodeStallState? ExitReasonIn(Notice notice) => notice switch
    {
        Notice.ExecutionFork => NodeStallState.SawFork,
        Notice.SealPoolOverflow => NodeStallState.SealPoolFull,
        Notice.TooFewVerifiers => NodeStallState.LacksVerifiers,
        Notice.StateChanged { Before: KeyValueSnapshot before, After: KeyValueSnapshot after }
            when EpochChanges.Between(before.Epochs, after.Epochs).Contains(EpochChange.CommittedWithoutSetup) =>
            NodeStallState.SawEarlyRecovery,
        Notice.BeaconKeyMissing => NodeStallState.NoBeaconKey,
        Notice.ChunkCrashed => NodeStallState.CrashedOnChunk,
        Notice.Diverged => NodeStallState.Diverged,
        Notice.UnsupportedVersion or Notice.Ending { Cause: StopCause.Outdated } => NodeStallState.Outdated,
        Notice.Ending { Cause: StopCause.Plan } => NodeStallState.StoppedByOperator,
        _ => null,
    };

    private static ulong WeightOf(Committee committee, IEnumerable<int> members) =>
        members.Aggregate(0UL, (sum, node) => sum + committee.WeightOf(committee.IndexOf(new NodeId(node))));

    private static bool AreCut(LinkFault[] cuts, int node, int other)
    {
        foreach (LinkFault cut in cuts)
        {
            if ((cut.Senders.Contains(node) && cut.Receivers.Contains(other))
                || (cut.Senders.Contains(other) && cut.Receivers.Contains(node))) return node != other;
        }

        return false;
    }

    private LinkFault[] CutsAt(SimTime at) => spec.LinkFaults.Count == 0
        ? []
        : [.. spec.LinkFaults.Where(fault => fault.LosesAll && fault.During.Contains(at))];
}
