using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using FlowSim.Faults;

namespace FlowSim.Network;

/// <summary>When a node is done with a step: checking a message, building a proposal, persisting.</summary>
/// <remarks>
/// Worker counts are flow-go's: one compliance engine, eight vote workers, four timeout workers
/// (engine/consensus/compliance, voteaggregator/vote_aggregator.go, timeoutaggregator/timeout_aggregator.go).
/// </remarks>
public sealed class Processing
{
    private const long Million = 1_000_000;

    /// <summary>Proposals that wait at a consensus node (engine/consensus/compliance/engine.go).</summary>
    private const int ParticipantQueue = 10_000;

    /// <summary>Proposals that wait anywhere else (engine/common/follower/compliance_engine.go).</summary>
    private const int FollowerQueue = 10;

    /// <summary>Votes, and timeout objects, that wait (voteaggregator, timeoutaggregator).</summary>
    internal const int AggregatorQueue = 1_000;

    private const int VoteWorkers = 8;
    private const int TimeoutWorkersAtMost = 4;

    private readonly int cores;
    private readonly Costs[] ofImage;
    private readonly Costs[] ofNode;
    private readonly ulong[] keys;
    private readonly Workers compliance;
    private readonly Workers votes;
    private readonly Workers timeouts;
    private readonly Luck.Purpose[] check;
    private readonly Luck.Purpose[] build;
    private readonly Luck.Purpose[] persist;
    private readonly Luck.Purpose[] persistView;
    private readonly Luck.Purpose[] work;
    private readonly Workers clusterCompliance;

    private readonly int[] proposalQueue;
    private readonly (NodeFault Fault, long CostPerMillion)[] slow;

    public Processing(
        ProcessingSpec spec, IReadOnlyList<NodeFault> faults, IReadOnlyList<NodeSpec> nodes, ulong[] keys, Luck luck)
        : this([spec], faults, nodes, keys, luck)
    {
    }

    /// <summary>With costs for each image, by its number, or one entry for all. Cores are the machine's, and the same
    /// in all entries.</summary>
    internal Processing(IReadOnlyList<ProcessingSpec> specs, IReadOnlyList<NodeFault> faults,
        IReadOnlyList<NodeSpec> nodes, ulong[] keys, Luck luck)
    {
        cores = specs[0].Cores;
        ofImage = [.. specs.Select(spec => new Costs(spec))];
        ofNode = [.. keys.Select(_ => ofImage[0])];
        slow = [.. faults.Select(fault => (fault, fault.Effect.CostPerMillion))
            .Where(fault => fault.CostPerMillion != Impairment.UsualCost)];
        this.keys = keys;
        proposalQueue = [.. nodes.Select(n => n.Role == Role.Consensus ? ParticipantQueue : FollowerQueue)];
        compliance = new Workers(keys.Length, 1);
        votes = new Workers(keys.Length, Math.Min(VoteWorkers, cores));
        timeouts = new Workers(keys.Length, TimeoutWorkers);
        check = PerNode(luck.For("check a message"));
        build = PerNode(luck.For("build a proposal"));
        persist = PerNode(luck.For("persist safety data"));
        persistView = PerNode(luck.For("persist liveness data"));
        work = PerNode(luck.For("do a job"));
        clusterCompliance = new Workers(keys.Length, 1);
        if (slow.All(fault => fault.CostPerMillion >= Million))
            ShortestTimeoutCheck = ofImage.Min(costs => costs.LeastTimeoutCheck);
        LongestTimeoutCheck = slow.Length == 0 && ofImage.All(costs => costs.IsTimeoutCheckConstant)
            ? ofImage.Max(costs => costs.LeastTimeoutCheck)
            : new SimDuration(long.MaxValue / 2);
    }

    /// <summary>A node's new process runs an image, whose costs it has from now on.</summary>
    internal void Runs(int node, int image) => ofNode[node] = ofImage[ofImage.Length == 1 ? 0 : image];

    /// <summary>A message comes to be checked.</summary>
    /// <param name="now">When.</param>
    /// <param name="node">Who has to check it.</param>
    /// <param name="from">Its sender.</param>
    /// <param name="message">What came.</param>
    /// <param name="isAlone">Whether it was sent by itself. What comes in a response no queue bounds: flow-go queues
    /// the response as one entry.</param>
    /// <returns>When it reaches the protocol: now, if there is nothing to check; null, if it waits for a worker; never,
    /// if the queue for its kind is full, as flow-go drops the newest.</returns>
    public SimTime? Checked(SimTime now, int node, int from, Message message, bool isAlone = true)
    {
        if (PoolOf(message) is not { } pool) return now;
        if (message is Message.Timeout && ShortestTimeoutCheck > SimDuration.Zero && timeouts.IsBusy(node))
            return timeouts.TryWait(node, from, message, AggregatorQueue) ? null : SimTime.Never;
        SimDuration cost = CostOf(node, from, message);
        if (cost == SimDuration.Zero) return now;
        if (pool.TryBegin(node, message)) return End(now, node, cost);
        return pool.TryWait(node, from, message, isAlone ? CapacityOf(node, message) : null) ? null : SimTime.Never;
    }

    /// <summary>A proposal comes that needs no check: it waits for its turn, and then takes no time.</summary>
    /// <inheritdoc cref="Checked"/>
    internal SimTime? Unchecked(SimTime now, int node, int from, Message proposal, bool isAlone)
    {
        Workers pool = PoolOf(proposal)!;
        if (pool.TryBegin(node, proposal)) return now;
        return pool.TryWait(node, from, proposal, isAlone ? CapacityOf(node, proposal) : null) ? null : SimTime.Never;
    }

    /// <summary>When a proposal is checked that goes ahead of those that wait; null if the worker is busy.</summary>
    internal SimTime? CheckedFirst(SimTime now, int node, int from, Message proposal)
    {
        Workers pool = PoolOf(proposal)!;
        if (pool.TryBegin(node, proposal)) return CheckEnd(now, node, from, proposal);
        pool.WaitFirst(node, from, proposal);
        return null;
    }

    /// <summary>The worker that is done with a message takes the next one that waits.</summary>
    public bool TryGoOn(int node, Message done, out int from, [NotNullWhen(true)] out Message? next)
    {
        (from, next) = (0, null);
        return PoolOf(done)?.TryGoOn(node, done, out from, out next) == true;
    }

    /// <summary>When a check that a worker begins now is done.</summary>
    public SimTime CheckEnd(SimTime now, int node, int from, Message message) =>
        End(now, node, CostOf(node, from, message));

    /// <summary>When a proposal begun now is built, signed and persisted.</summary>
    public SimTime Built(SimTime now, int node, Message.Proposal proposal) =>
        Persisted(End(now, node, Drawn(SpecOf(node).BuildProposal, build[node], proposal.Occasion)), node, proposal);

    /// <summary>When safety data written now for a message is on disk, so that the message may leave.</summary>
    /// <remarks>Only what a node signs in consensus changes its safety data.</remarks>
    public SimTime Persisted(SimTime now, int node, Message message) =>
        ((message as Message.OfCluster)?.Inner ?? message) is Message.Proposal or Message.Vote or Message.Timeout
            ? End(now, node, Drawn(SpecOf(node).Persist, persist[node], message.Occasion))
            : now;

    /// <summary>When the liveness data of a view, written now, is on disk (pacemaker/view_tracker.go).</summary>
    internal SimTime PersistedView(SimTime now, int node, View view) =>
        End(now, node, Drawn(SpecOf(node).Persist, persistView[node], view.Value));

    /// <summary>When a job begun now is done.</summary>
    public SimTime Done(SimTime now, int node, Job job) => job switch
    {
        Job.Execute execute => End(now, node, Drawn(SpecOf(node).ExecuteBlock, work[node], job.Occasion)
            + Drawn(SpecOf(node).ExecuteTransaction, work[node], ~job.Occasion).Times(execute.Transactions)),
        Job.LoadState => End(now, node, Drawn(SpecOf(node).LoadState, work[node], Mix64.Then(job.Occasion,
            (ulong)now.Nanoseconds))),
        Job.ReachLedger => End(now, node, Drawn(SpecOf(node).ReachLedger, work[node], Mix64.Then(job.Occasion,
            (ulong)now.Nanoseconds))),
        Job.Verify => End(now, node, Drawn(SpecOf(node).VerifyChunk, work[node], job.Occasion)),
        Job.PublishInCluster publish => Persisted(End(now, node,
            Drawn(SpecOf(node).BuildCollection, work[node], job.Occasion)), node, publish.Proposal.Inner),
        Job.Serve => End(now, node, Drawn(SpecOf(node).ServeCall, work[node], job.Occasion)),
        _ => throw new UnreachableException(),
    };

    /// <summary>How many workers of a node check timeout objects.</summary>
    public int TimeoutWorkers => Math.Min(TimeoutWorkersAtMost, cores);

    /// <summary>What it takes a worker at least to check a timeout object, under any image; zero if a fault makes
    /// nodes faster.</summary>
    public SimDuration ShortestTimeoutCheck { get; }

    /// <summary>What it takes a worker at most, under any image; the longest time if it is drawn or a fault changes
    /// it.</summary>
    public SimDuration LongestTimeoutCheck { get; }

    /// <summary>How many timeout objects wait for a worker of a node.</summary>
    public int TimeoutsWaiting(int node) => timeouts.Waiting(node);

    /// <summary>A new process has an idle pool.</summary>
    public void Forget(int node)
    {
        compliance.Forget(node);
        votes.Forget(node);
        timeouts.Forget(node);
        clusterCompliance.Forget(node);
    }

    /// <summary>Who checks a message; null for what takes no time.</summary>
    private Workers? PoolOf(Message message) => message switch
    {
        Message.Timeout => timeouts,
        Message.Proposal => compliance,
        Message.Vote or Message.Certificate => votes,
        Message.OfCluster { Inner: Message.Proposal } => clusterCompliance,
        Message.OfCluster { Inner: var inner } => PoolOf(inner),
        Message.SyncRequest or Message.SyncResponse or Message.RangeRequest or Message.BatchRequest
            or Message.BlockResponse or Message.Pipeline => null,
        _ => throw new UnreachableException(),
    };

    private int CapacityOf(int node, Message message) => message switch
    {
        Message.Proposal => proposalQueue[node],
        Message.OfCluster { Inner: Message.Proposal } => ParticipantQueue,
        _ => AggregatorQueue,
    };

    /// <summary>What it takes a healthy node to check a message.</summary>
    private SimDuration CostOf(int node, int from, Message message)
    {
        Costs own = ofNode[node];
        if (own.IsTimeoutCheckConstant && message is Message.Timeout) return own.LeastTimeoutCheck;
        ProcessingSpec spec = own.Spec;
        Message inner = (message as Message.OfCluster)?.Inner ?? message;
        Quantiles? cost = inner switch
        {
            Message.Proposal => ReferenceEquals(inner, message) ? spec.ValidateProposal : spec.ValidateCollection,
            Message.Vote or Message.Certificate => spec.VerifyVote,
            Message.Timeout => spec.VerifyTimeout,
            _ => null,
        };
        if (cost is null) return SimDuration.Zero;
        long rest = cost.IsConstant ? cost.Least : cost.Value(check[node].About(keys[from]).Draw(message.Occasion));
        Quantiles one = spec.CheckSignature;
        long signature = one.IsConstant
            ? one.Least
            : one.Value(check[node].About(keys[from]).Draw(~message.Occasion));
        return new SimDuration(rest + message.Signatures * signature);
    }

    private static SimDuration Drawn(Quantiles cost, Luck.Purpose purpose, ulong occasion) =>
        new(cost.IsConstant ? cost.Least : cost.Value(purpose.Draw(occasion)));

    /// <summary>When work that a node begins now is done: longer while a fault slows it, and at its usual speed as soon
    /// as the fault is over.</summary>
    private SimTime End(SimTime now, int node, SimDuration work) =>
        slow.Length == 0 ? now + work : SlowedEnd(now, node, work);

    private SimTime SlowedEnd(SimTime now, int node, SimDuration work)
    {
        while (true)
        {
            SimDuration slowed = work;
            SimTime change = SimTime.Never;
            foreach ((NodeFault fault, long costPerMillion) in slow)
            {
                if (now >= fault.During.Until || !fault.Nodes.Contains(node)) continue;
                bool hasBegun = now >= fault.During.From;
                if (hasBegun) slowed = slowed.Times(costPerMillion, Million);
                change = SimTime.Min(change, hasBegun ? fault.During.Until : fault.During.From);
            }

            if (now + slowed <= change) return now + slowed;
            work -= work.Times((change - now).Nanoseconds, slowed.Nanoseconds);
            now = change;
        }
    }

    private Luck.Purpose[] PerNode(Luck.Purpose purpose) => System.Array.ConvertAll(keys, purpose.About);

    private ProcessingSpec SpecOf(int node) => ofNode[node].Spec;

    /// <summary>The costs of one image.</summary>
    private sealed class Costs(ProcessingSpec spec)
    {
        public ProcessingSpec Spec => spec;

        public bool IsTimeoutCheckConstant { get; } = spec.VerifyTimeout.IsConstant && spec.CheckSignature.IsConstant;

        public SimDuration LeastTimeoutCheck { get; } =
            new(spec.VerifyTimeout.Least + Message.Timeout.SignaturesInEach * spec.CheckSignature.Least);
    }
}

/// <summary>Puts arrivals and the end of checks on the agenda.</summary>
internal static class Checks
{
    /// <summary>A message will have been checked and reach the protocol.</summary>
    /// <remarks>
    /// What timeout objects do to different nodes at one instant does not hang together, so their order is the nodes'.
    /// So it does not depend on when each check is put on the agenda (<see cref="TimeoutInboxes"/>).
    /// </remarks>
    public static void PushChecked(this Agenda agenda, SimTime at, int node, int from, Message message)
    {
        if (message is Message.Timeout) agenda.Offer(at, EventClass.Processed, node, from, message, isByNode: true);
        else agenda.Push(at, EventClass.Processed, node, from, message);
    }

    /// <summary>A message will arrive.</summary>
    public static void PushArrival(this Agenda agenda, SimTime at, int node, int from, Message message)
    {
        if (message is Message.Timeout) agenda.Offer(at, EventClass.Arrival, node, from, message, isByNode: false);
        else agenda.Push(at, EventClass.Arrival, node, from, message);
    }
}
