using FlowSim.Access;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Clusters;
using FlowSim.Faults;
using FlowSim.HotStuff;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Records the periods in which transactions cannot reach blocks: access nodes are unavailable, every
/// transaction is refused, or a cluster lacks its quorum or is cut off. Availability is sampled whenever it may have
/// changed, so the times are exact.</summary>
internal sealed class CollectionBlockers(
    RunSpec spec, NodeConditions nodes, FinalityBlockers mainChain, List<Disruption> disruptions)
{
    /// <summary>Keys of <see cref="ongoing"/>, for all or some access nodes being unavailable.</summary>
    private const int AllClients = -1, SomeClients = -2;

    /// <summary>The disruptions that have not ended, by a cluster's index or by one of those keys.</summary>
    private readonly SortedDictionary<int, Disruption> ongoing = [];

    /// <summary>The period since which nodes have refused every transaction; null for none.</summary>
    private Disruption? refusalPeriod;

    private SimTime lastRefusal;
    private ulong epoch;

    /// <summary>When a node's availability may change next.</summary>
    public SimTime Due { get; private set; } = spec.Pipeline is null ? SimTime.Never : SimTime.Zero;

    public ClusterPlan Plan => field ??= spec.PlanClusters();

    private NodeId[] ConsensusNodes => field ??= [.. FirstEpochNodes(Role.Consensus)];

    private NodeId[] Collectors => field ??= [.. FirstEpochNodes(Role.Collection)];

    /// <summary>The access nodes that clients call.</summary>
    private NodeId[] CalledNodes => field ??= [.. FirstEpochNodes(Role.Access)];

    /// <summary>The periods in which clients call.</summary>
    private Window[] CallPeriods => field ??=
        [.. spec.Pipeline!.Workload.Periods().Where(step => step.CallsPerThousandSeconds > 0)
            .Select(step => step.During)];

    /// <summary>Whether one of the epoch's clusters has too many absent members, or is cut off.</summary>
    public bool IsClusterBlocked(int cluster) => ongoing.ContainsKey(cluster);

    public void On(int node, Notice notice, SimTime at)
    {
        if (notice is Notice.Started or Notice.Stopped && spec.Pipeline is not null
            && spec.Nodes[node].Role is Role.Collection or Role.Access) Due = at;
    }

    public void OnSubmitted(Transaction transaction, SimTime at)
    {
        if (RefusalOf(transaction) is not { } refusal)
        {
            if (refusalPeriod is not null) EndRefusals(at, at);
            return;
        }

        lastRefusal = at;
        refusalPeriod ??= BeginDisruption(StalledStage.Collection, at, CreateBlocker(refusal, []));
    }

    public void OnFinalized(Block block, SimTime at)
    {
        if (spec.Pipeline is null) return;
        ulong blockEpoch = block.State?.EpochCounter ?? (ulong)Plan.EpochOf(block);
        if (blockEpoch != epoch) (epoch, Due) = (blockEpoch, at);
    }

    public void Sample(SimTime at)
    {
        List<NodeId> reachable = [];
        foreach ((int index, IReadOnlyList<NodeId> members) in
            (mainChain.FinalBlock.State?.Clusters ?? Plan.Table[Plan.EpochOf(mainChain.FinalBlock)].Clusters).Index())
        {
            Blocker? blocker = FindClusterBlocker(members, at);
            if (blocker is null) reachable.AddRange(members);
            UpdateDisruption(index, StalledStage.Collection, at, blocker is null ? null
                : blocker with { Index = index });
        }

        var absent = Absent(CallPeriods.Any(during => during.Contains(at)) ? CalledNodes : [], reachable, at);
        Blocker? access = absent.Count > 0 ? CreateBlocker(StallCause.UnavailableAccessNodes, absent) : null;
        UpdateDisruption(AllClients, StalledStage.Collection, at, absent.Count == CalledNodes.Length ? access : null);
        UpdateDisruption(SomeClients, StalledStage.Clients, at, absent.Count < CalledNodes.Length ? access : null);
        // Sample again at the next start or end of a fault, or of a period of calls.
        Due = spec.LinkFaults.Select(fault => fault.During).Concat(spec.NodeFaults.Select(fault => fault.During))
            .Concat(CallPeriods).Select(during => during.From > at ? during.From : during.Until)
            .Where(edge => edge > at)
            .Append(SimTime.Never).Min();
    }

    public void End(SimTime at)
    {
        foreach (Disruption disruption in ongoing.Values) RecordIfLongEnough(disruption, at, until: null);
        if (refusalPeriod is not null) EndRefusals(at, until: null);
    }

    /// <summary>Why access nodes, or else collection nodes, refuse a transaction; null if they accept it.</summary>
    private StallCause? RefusalOf(Transaction transaction) => (
        spec.Pipeline!.Access.RefusalOf(transaction, mainChain.FinalBlock.Height), IngestRefusalOf(transaction)) switch
    {
        (null, null) => null,
        (AccessRefusal.Size, _) => StallCause.AccessSizeLimit,
        (AccessRefusal.Gas, _) => StallCause.AccessGasLimit,
        (null, IngestRefusal.Size) => StallCause.TransactionSizeLimit,
        (null, IngestRefusal.Gas) => StallCause.TransactionGasLimit,
        _ => StallCause.ExpiredTransactions,
    };

    /// <summary>Why collection nodes refuse a transaction; null if any accepts it.</summary>
    private IngestRefusal? IngestRefusalOf(Transaction transaction)
    {
        if (spec.Pipeline!.OfNodes.Count == 0)
            return IngestRules.RefusalOf(spec.Pipeline.Clusters, transaction, mainChain.FinalBlock.Height);
        IngestRefusal? refusal = null;
        foreach (NodeId node in Collectors)
        {
            refusal = IngestRules.RefusalOf(nodes.PipelineSpecOf(node.Index).Clusters, transaction,
                mainChain.FinalBlock.Height);
            if (refusal is null) break;
        }

        return refusal;
    }

    private IEnumerable<NodeId> FirstEpochNodes(Role role) => spec.Nodes.Index()
        .Where(node => node.Item.Role == role && node.Item.FirstEpoch == 0).Select(node => new NodeId(node.Index));

    private Blocker? FindClusterBlocker(IReadOnlyList<NodeId> members, SimTime at)
    {
        var cluster = Committee.OfCluster(spec.Nodes, members);
        var missing = nodes.MissingMembers(cluster, at, node => nodes.Absence(node, at));
        if (!NodeConditions.HasQuorum(cluster, missing.Keys))
            return CreateBlocker(StallCause.LostClusterQuorum, missing);
        missing = Absent(members, ConsensusNodes, at);
        return missing.Count == members.Count ? CreateBlocker(StallCause.UnreachableCluster, missing) : null;
    }

    private SortedDictionary<int, NodeStallState> Absent(
        IEnumerable<NodeId> selectedNodes, IReadOnlyList<NodeId> peers, SimTime at)
        => NodeConditions.Involved(selectedNodes.Select(node => node.Index), node => nodes.Absence(node, at, peers));

    private Blocker CreateBlocker(StallCause cause, SortedDictionary<int, NodeStallState> involved) =>
        new(cause, mainChain.FinalBlock.Height.Next.Value, nodes.Describe(involved));

    private Disruption BeginDisruption(StalledStage stage, SimTime at, Blocker blocker) =>
        new(stage, new Outage(at, null), mainChain.View.Value, blocker, default);

    /// <summary>Ends or begins a disruption. One continues while its cause is the same and, if only some access nodes
    /// are unavailable, while one of those still is.</summary>
    private void UpdateDisruption(int key, StalledStage stage, SimTime at, Blocker? blocker)
    {
        if (ongoing.TryGetValue(key, out Disruption? before) && (before.Obstacle.Cause != blocker?.Cause
            || (key is SomeClients && !blocker.Nodes.Intersect(before.Obstacle.Nodes).Any())))
        {
            ongoing.Remove(key);
            RecordIfLongEnough(before, at, at);
        }

        if (blocker is not null) ongoing.TryAdd(key, BeginDisruption(stage, at, blocker));
    }

    /// <summary>Ends the period of refusals. It is recorded only if the refusals span some time: one before a long gap
    /// in the load shows nothing.</summary>
    private void EndRefusals(SimTime at, SimTime? until)
    {
        if (lastRefusal - refusalPeriod!.During.From > StageGaps.Tolerance)
            RecordIfLongEnough(refusalPeriod, at, until);
        refusalPeriod = null;
    }

    private void RecordIfLongEnough(Disruption disruption, SimTime at, SimTime? until)
    {
        SimDuration length = at - disruption.During.From;
        // Under time compression, an access node's downtime of a few seconds can stand for a long one.
        bool isOfAccessNodes = disruption.Obstacle.Cause is StallCause.UnavailableAccessNodes;
        SimDuration minLength = isOfAccessNodes ? StallTracker.Onset : StageGaps.Tolerance;
        if (length > minLength)
            disruptions.Add(disruption with { During = disruption.During with { Until = until }, Held = length });
    }
}
