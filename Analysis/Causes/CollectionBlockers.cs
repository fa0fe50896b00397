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
    RunSpec spec, NodeConditions nodes, FinalityBlockers chain, List<Disruption> found)
{
    /// <summary>Keys of <see cref="open"/>, for all or some access nodes being unavailable.</summary>
    private const int AllClients = -1, SomeClients = -2;

    /// <summary>The disruptions that have not ended, by a cluster's index or by one of those keys.</summary>
    private readonly SortedDictionary<int, Disruption> open = [];

    /// <summary>The period since which nodes have refused every transaction; null for none.</summary>
    private Disruption? refusals;

    private SimTime lastRefusal;
    private ulong epoch;

    /// <summary>When a node's availability may change next.</summary>
    public SimTime Due { get; private set; } = spec.Pipeline is null ? SimTime.Never : SimTime.Zero;

    public ClusterPlan Plan => field ??= spec.PlanClusters();

    private NodeId[] Consensus => field ??= [.. Founders(Role.Consensus)];

    private NodeId[] Collectors => field ??= [.. Founders(Role.Collection)];

    /// <summary>The access nodes that clients call.</summary>
    private NodeId[] CalledNodes => field ??= [.. Founders(Role.Access)];

    /// <summary>The periods in which clients call.</summary>
    private Window[] Calling => field ??=
        [.. spec.Pipeline!.Workload.Periods().Where(step => step.CallsPerThousandSeconds > 0)
            .Select(step => step.During)];

    /// <summary>Whether one of the epoch's clusters has too many absent members, or is cut off.</summary>
    public bool HoldsUp(int cluster) => open.ContainsKey(cluster);

    public void On(int node, Notice notice, SimTime at)
    {
        if (notice is Notice.Started or Notice.Stopped && spec.Pipeline is not null
            && spec.Nodes[node].Role is Role.Collection or Role.Access) Due = at;
    }

    public void Submitted(Transaction transaction, SimTime at)
    {
        if (RefusalOf(transaction) is not { } refusal)
        {
            if (refusals is not null) EndRefusals(at, at);
            return;
        }

        lastRefusal = at;
        refusals ??= Begun(StalledStage.Collection, at, CreateBlocker(refusal, []));
    }

    public void Finalized(Block block, SimTime at)
    {
        if (spec.Pipeline is null) return;
        ulong now = block.State?.EpochCounter ?? (ulong)Plan.EpochOf(block);
        if (now != epoch) (epoch, Due) = (now, at);
    }

    public void Sample(SimTime at)
    {
        List<NodeId> reachable = [];
        foreach ((int index, IReadOnlyList<NodeId> members) in
            (chain.Final.State?.Clusters ?? Plan.Table[Plan.EpochOf(chain.Final)].Clusters).Index())
        {
            Blocker? blocker = OfCluster(members, at);
            if (blocker is null) reachable.AddRange(members);
            Set(index, StalledStage.Collection, at, blocker is null ? null : blocker with { Index = index });
        }

        var absent = Absent(Calling.Any(during => during.Contains(at)) ? CalledNodes : [], reachable, at);
        Blocker? access = absent.Count > 0 ? CreateBlocker(StallCause.UnavailableAccessNodes, absent) : null;
        Set(AllClients, StalledStage.Collection, at, absent.Count == CalledNodes.Length ? access : null);
        Set(SomeClients, StalledStage.Clients, at, absent.Count < CalledNodes.Length ? access : null);
        // Sample again at the next start or end of a fault, or of a period of calls.
        Due = spec.LinkFaults.Select(fault => fault.During).Concat(spec.NodeFaults.Select(fault => fault.During))
            .Concat(Calling).Select(during => during.From > at ? during.From : during.Until).Where(edge => edge > at)
            .Append(SimTime.Never).Min();
    }

    public void End(SimTime at)
    {
        foreach (Disruption lasting in open.Values) Add(lasting, at, until: null);
        if (refusals is not null) EndRefusals(at, until: null);
    }

    /// <summary>Why access nodes, or else collection nodes, refuse a transaction; null if they accept it.</summary>
    private StallCause? RefusalOf(Transaction transaction) => (
        spec.Pipeline!.Access.RefusalOf(transaction, chain.Final.Height), IngestRefusalOf(transaction)) switch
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
            return IngestRules.RefusalOf(spec.Pipeline.Clusters, transaction, chain.Final.Height);
        IngestRefusal? refusal = null;
        foreach (NodeId node in Collectors)
        {
            refusal = IngestRules.RefusalOf(nodes.SwitchesOf(node.Index).Clusters, transaction, chain.Final.Height);
            if (refusal is null) break;
        }

        return refusal;
    }

    private IEnumerable<NodeId> Founders(Role role) => spec.Nodes.Index()
        .Where(node => node.Item.Role == role && node.Item.FirstEpoch == 0).Select(node => new NodeId(node.Index));

    private Blocker? OfCluster(IReadOnlyList<NodeId> members, SimTime at)
    {
        var cluster = Committee.OfCluster(spec.Nodes, members);
        var missing = nodes.Missing(cluster, at, node => nodes.Absence(node, at));
        if (!NodeConditions.HasQuorum(cluster, missing.Keys))
            return CreateBlocker(StallCause.LostClusterQuorum, missing);
        missing = Absent(members, Consensus, at);
        return missing.Count == members.Count ? CreateBlocker(StallCause.UnreachableCluster, missing) : null;
    }

    private SortedDictionary<int, NodeStallState> Absent(
        IEnumerable<NodeId> selectedNodes, IReadOnlyList<NodeId> peers, SimTime at)
        => NodeConditions.Involved(selectedNodes.Select(node => node.Index), node => nodes.Absence(node, at, peers));

    private Blocker CreateBlocker(StallCause cause, SortedDictionary<int, NodeStallState> involved) =>
        new(cause, chain.Final.Height.Next.Value, nodes.Named(involved));

    private Disruption Begun(StalledStage stage, SimTime at, Blocker blocker) =>
        new(stage, new Outage(at, null), chain.View.Value, blocker, default);

    /// <summary>Ends or begins a disruption. One continues while its cause is the same and, if only some access nodes
    /// are unavailable, while one of those still is.</summary>
    private void Set(int key, StalledStage stage, SimTime at, Blocker? blocker)
    {
        if (open.TryGetValue(key, out Disruption? before) && (before.Obstacle.Cause != blocker?.Cause
            || (key is SomeClients && !blocker.Nodes.Intersect(before.Obstacle.Nodes).Any())))
        {
            open.Remove(key);
            Add(before, at, at);
        }

        if (blocker is not null) open.TryAdd(key, Begun(stage, at, blocker));
    }

    /// <summary>Ends the period of refusals. It is recorded only if the refusals span some time: one before a long gap
    /// in the load shows nothing.</summary>
    private void EndRefusals(SimTime at, SimTime? until)
    {
        if (lastRefusal - refusals!.During.From > StageProgress.Tolerance) Add(refusals, at, until);
        refusals = null;
    }

    private void Add(Disruption disruption, SimTime at, SimTime? until)
    {
        SimDuration held = at - disruption.During.From;
        // Under time compression, an access node's downtime of a few seconds can stand for a long one.
        bool isOfAccessNodes = disruption.Obstacle.Cause is StallCause.UnavailableAccessNodes;
        SimDuration minLength = isOfAccessNodes ? StallTracker.Onset : StageProgress.Tolerance;
        if (held > minLength)
            found.Add(disruption with { During = disruption.During with { Until = until }, Held = held });
    }
}
