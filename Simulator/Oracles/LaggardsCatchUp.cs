using FlowSim.Faults;
using FlowSim.HotStuff;
using FlowSim.Network;
using FlowSim.Specs;
using FlowSim.Sync;

namespace FlowSim.Oracles;

/// <summary>
/// Checks, every few heights, that healthy and lagging nodes finalize a block by a deadline. A node that missed no
/// message is allowed one maximum view duration. A lagging node is allowed the time that sync may need for its missing
/// blocks. It may stay behind by the sync tolerance, as a follower does not request a smaller gap, and a participant
/// abandons requests by ID after some attempts. Finalization at an ejected node sets no deadline: it collects votes,
/// but its proposals are rejected, so the others may lack the QC. A node is checked only for blocks whose epoch it knew
/// when they were finalized.
/// </summary>
internal sealed class LaggardsCatchUp(Cast cast, Calm calm) : Oracle(
    "Once the network is stable, every healthy node soon finalizes what one node has finalized.", cast)
{
    private const ulong HeightsBetween = 16;

    private readonly Block[] finalized = Repeated(cast.Root, cast.Nodes);
    private readonly SimTime[] joined = new SimTime[cast.Nodes];
    private readonly Queue<(Block Block, SimTime Made, SimTime By)> promises = new();
    private readonly Queue<(Block Block, SimTime Made, SimTime By)> latePromises = new();
    private readonly ulong tolerance = (ulong)(cast.Spec.Sync?.Tolerance ?? 0);
    private ulong promised;
    private SimTime owedFrom;

    public override IReadOnlyList<Type> Hears { get; } = [typeof(Notice.Finalized), typeof(Notice.Bootstrapped)];

    /// <summary>How often a lagging node was checked against a deadline.</summary>
    internal int JudgedAfterAbsence { get; private set; }

    public override void On(in TraceEvent entry)
    {
        if (entry.Notice is Notice.Bootstrapped { Head: var head })
        {
            finalized[entry.Node.Index] = head;
            joined[entry.Node.Index] = entry.At;
            return;
        }

        Block block = ((Notice.Finalized)entry.Notice).Block;
        bool isLater = calm.OwedFrom > owedFrom;
        owedFrom = calm.OwedFrom;
        if (!calm.IsLivenessOwed || isLater)
        {
            finalized[entry.Node.Index] = block;
            promises.Clear();
            latePromises.Clear();
            return;
        }

        Judge(entry.At);
        finalized[entry.Node.Index] = block;
        if (block.Height.Value < promised + HeightsBetween || !IsHeard(entry.Node)) return;
        promised = block.Height.Value;
        SimTime from = SimTime.Max(entry.At, calm.OwedFrom);
        promises.Enqueue((block, entry.At, from + calm.LongestView));
        if (calm.CatchUp is { } catchUp)
            latePromises.Enqueue((block, entry.At, from + catchUp.Longest(block.Height.Value - LeastOfAway())));
    }

    public override void End(SimTime at) => Judge(at);

    private void Judge(SimTime at)
    {
        while (promises.TryPeek(out var promise) && promise.By < at)
        {
            (Block block, SimTime made, _) = promises.Dequeue();
            for (int node = 0; node < finalized.Length; node++)
            {
                if (calm.WasThere(new NodeId(node)) && Cast.KnownSince(new NodeId(node), block.View) <= made
                    && finalized[node].View < block.View) throw Behind(at, node, block);
            }
        }

        while (latePromises.TryPeek(out var promise) && promise.By < at)
        {
            (Block block, SimTime made, _) = latePromises.Dequeue();
            for (int node = 0; node < finalized.Length; node++)
            {
                if (!calm.WasAway(new NodeId(node)) || joined[node] > made
                    || Cast.KnownSince(new NodeId(node), block.View) > made) continue;
                JudgedAfterAbsence++;
                if (finalized[node].Height.Value + tolerance < block.Height.Value) throw Behind(at, node, block);
            }
        }
    }

    private bool IsHeard(NodeId node) => calm.WasThere(node) || calm.WasAway(node);

    /// <summary>
    /// The lowest finalized height among lagging nodes, capped at the latest height that has a deadline.
    /// </summary>
    private ulong LeastOfAway()
    {
        ulong least = promised;
        for (int node = 0; node < finalized.Length; node++)
        {
            if (calm.WasAway(new NodeId(node))) least = ulong.Min(least, finalized[node].Height.Value);
        }

        return least;
    }

    private InvariantViolation Behind(SimTime at, int node, Block block) => Broken(at, Cast.NameOf(new NodeId(node)),
        block.View, "another node finalized it", $"this node's finalized view is {finalized[node].View}");

    private static Block[] Repeated(Block block, int count)
    {
        var blocks = new Block[count];
        Array.Fill(blocks, block);
        return blocks;
    }
}

/// <summary>An upper bound, from sync's limits, on a lagging node's catch-up time once the network is stable.</summary>
/// <remarks>
/// <para>The sum of: the longest view, until a peer announces the head; one poll per request attempt, in case the
/// polled peers lag too; the attempts of one request, each of which may hit such peers; twice the time to fetch the
/// missed heights at the maximum rate and validate them one by one while the chain grows; and, if the quorum was ever
/// lost, a scan and a round trip per unfinalized block, which only requests by id fetch.</para>
/// <para>The chain grows by at most one height per shortest view. Unfinalized blocks have no two consecutive certified
/// views, so each such height costs a failed view of at least one timeout.</para>
/// <para>There is no bound if validation takes as long as the shortest view, or if responses fill the uplinks for half
/// a scan. Nor is there one if the quorum was lost, voters crashed permanently and the faults outlast the retries of a
/// request by id: no node then requests the awaited block again, and flow-go stalls.</para>
/// </remarks>
/// <param name="Fixed">The time that is independent of the gap.</param>
/// <param name="PerHeight">The time per missed height.</param>
/// <param name="MostHeights">The largest possible gap when the network becomes stable.</param>
internal sealed record CatchUp(SimDuration Fixed, SimDuration PerHeight, ulong MostHeights)
{
    /// <summary>The time bound for catching up this many heights.</summary>
    public SimDuration Longest(ulong heights) =>
        Bounded(Fixed.Nanoseconds + (Int128)heights * PerHeight.Nanoseconds);

    /// <summary>Computes a run's catch-up time bound; null if there is none.</summary>
    /// <param name="calmFrom">When the last fault has ended.</param>
    /// <param name="view">The maximum view duration in a stable network.</param>
    /// <param name="delay">The maximum message delay in a stable network.</param>
    /// <param name="isQuorumThere">Whether the chain stays live without the lagging nodes.</param>
    public static CatchUp? Of(
        RunSpec spec, SimTime calmFrom, SimDuration view, SimDuration delay, bool isQuorumThere)
    {
        if (spec.Sync is not { } sync) return null;
        Int128 shortest = ShortestView(spec.Parameters.CruiseControl);
        Int128 perBlock = spec.AllProcessing.Max(work => PerBlock(sync, work));
        if (perBlock >= shortest || 2 * Answers(spec, sync) > sync.ScanInterval.Nanoseconds) return null;

        Int128 trouble = (calmFrom - FirstFault(spec, calmFrom)).Nanoseconds;
        Int128 lastAttempt = (((Int128)1 << sync.MaxAttempts) - 2) * sync.RetryInterval.Nanoseconds;
        if (!isQuorumThere && trouble >= lastAttempt && LosesVoters(spec)) return null;
        Int128 attempts = (Int128)sync.MaxAttempts * sync.PollInterval.Nanoseconds
            + ((Int128)2 << sync.MaxAttempts) * sync.RetryInterval.Nanoseconds;
        Int128 byIdentity = isQuorumThere ? 0 : (trouble / spec.Parameters.Pacemaker.MinTimeout.Nanoseconds + 2)
            * (sync.ScanInterval + delay + delay).Nanoseconds;
        return new CatchUp(Bounded(view.Nanoseconds + attempts + byIdentity + Skew(spec)),
            Bounded(2 * perBlock * shortest / (shortest - perBlock)), (ulong)(trouble / shortest));
    }

    private static SimDuration Bounded(Int128 nanoseconds) =>
        new((long)Int128.Min(nanoseconds, long.MaxValue / 16));

    private static Int128 ShortestView(CruiseControlConfig config) => config.Enabled
        ? config.MinViewDuration.Nanoseconds
        : long.Min(config.MinViewDuration.Nanoseconds, config.FallbackProposalDelay.Nanoseconds);

    /// <summary>Time per block: fetching at the maximum rate, plus mean validation.</summary>
    private static Int128 PerBlock(SyncConfig sync, ProcessingSpec work)
    {
        int perScan = int.Min(sync.MaxRequests * sync.MaxSize, sync.QueueCeiling / sync.ScansPerPoll);
        Int128 check = 0;
        for (int i = 0; i < Quantiles.Bins; i++)
            check += work.ValidateProposal.Body[i] + 4 * work.CheckSignature.Body[i];
        return sync.ScanInterval.Nanoseconds / int.Max(1, perScan) + check / Quantiles.Bins;
    }

    /// <summary>
    /// A serving node's uplink time for the sync responses of one scan: twice its average share of all nodes' requests,
    /// plus all requests of one node.
    /// </summary>
    private static Int128 Answers(RunSpec spec, SyncConfig sync)
    {
        if (spec.Network.UplinkBitsPerSecond == 0) return 0;
        int peers = 0;
        foreach (NodeSpec node in spec.Nodes)
        {
            if (node.Role == Chain.Role.Consensus && node.Weight > 0) peers++;
        }

        Int128 full = (Int128)sync.MaxRequests * sync.MaxSize * spec.Network.Sizes.Proposal * 8
            * SimDuration.NanosecondsPerSecond / spec.Network.UplinkBitsPerSecond;
        return full + 2 * full * spec.Nodes.Count * sync.RequestNodes / int.Max(1, peers - 1);
    }

    private static SimTime FirstFault(RunSpec spec, SimTime calmFrom)
    {
        SimTime first = calmFrom;
        foreach (LinkFault fault in spec.LinkFaults) first = Earlier(first, fault.During.From);
        foreach (NodeFault fault in spec.NodeFaults) first = Earlier(first, fault.During.From);
        return first;
    }

    /// <summary>Whether a node crashes permanently after it may have voted.</summary>
    private static bool LosesVoters(RunSpec spec)
    {
        foreach (NodeFault fault in spec.NodeFaults)
        {
            if (fault is { Effect.IsDown: true, Nodes.Members.Length: > 0, During: var during }
                && during.From > SimTime.Zero && during.Until == SimTime.Never) return true;
        }

        return false;
    }

    private static SimTime Earlier(SimTime a, SimTime b) => a < b ? a : b;

    /// <summary>
    /// The largest clock offset of any fault: a backward clock jump delays a node's requests by that much.
    /// </summary>
    private static Int128 Skew(RunSpec spec)
    {
        Int128 worst = 0;
        foreach (NodeFault fault in spec.NodeFaults)
        {
            worst = Int128.Max(worst, Int128.Abs(fault.Effect.ClockOffset.Nanoseconds));
        }

        return worst;
    }
}
