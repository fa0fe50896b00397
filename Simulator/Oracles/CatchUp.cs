using FlowSim.Faults;
using FlowSim.HotStuff;
using FlowSim.Network;
using FlowSim.Specs;
using FlowSim.Sync;

namespace FlowSim.Oracles;

/// <summary>An upper bound, from sync's limits, on a lagging node's catch-up time once the network is stable.</summary>
/// <remarks>
/// <para>The sum of: the longest view, until a peer announces the head; one poll per request attempt, in case the
/// polled peers lag too; the attempts of one request, each of which may hit such peers; twice the time to fetch the
/// missed heights at the maximum rate and validate them one by one while the chain grows; and, if the quorum was ever
/// lost, a scan and a round trip per unfinalized block, which only requests by id fetch.</para>
/// <para>The chain grows by at most one height per shortest view. Unfinalized blocks have no two consecutive certified
/// views, so each such height costs a failed view of at least one timeout.</para>
/// <para>There is no bound if validation takes as long as the shortest view, or if responses are too large to send, or
/// fill the uplinks for half a scan. Nor is there one if the quorum was lost, voters crashed permanently and the faults
/// outlast the retries of a request by id: no node then requests the awaited block again, and flow-go stalls.</para>
/// </remarks>
/// <param name="Fixed">The time that is independent of the gap.</param>
/// <param name="PerHeight">The time per missed height.</param>
/// <param name="MaxHeights">The largest possible gap when the network becomes stable.</param>
internal sealed record CatchUp(SimDuration Fixed, SimDuration PerHeight, ulong MaxHeights)
{
    /// <summary>The time bound for catching up this many heights.</summary>
    public SimDuration TimeFor(ulong heights) =>
        Capped(Fixed.Nanoseconds + (Int128)heights * PerHeight.Nanoseconds);

    /// <summary>Computes a run's catch-up time bound; null if there is none.</summary>
    /// <param name="stableFrom">When the last fault has ended.</param>
    /// <param name="longestView">The maximum view duration in a stable network.</param>
    /// <param name="longestDelay">The maximum message delay in a stable network.</param>
    /// <param name="keepsQuorum">Whether the chain stays live without the lagging nodes.</param>
    public static CatchUp? Of(
        RunSpec spec, SimTime stableFrom, SimDuration longestView, SimDuration longestDelay, bool keepsQuorum)
    {
        if (spec.Sync is not { } sync || Unicast.RefusesRange(sync.MaxSize, spec.Network.Sizes.Proposal)) return null;

        // All times are in nanoseconds. A request's retry interval doubles with each attempt.
        Int128 shortestView = ShortestView(spec.Parameters.CruiseControl);
        Int128 perBlock = spec.AllProcessing.Max(processing => PerBlock(sync, processing));
        if (perBlock >= shortestView || 2 * ResponseUplinkTime(spec, sync) > sync.ScanInterval.Nanoseconds) return null;

        Int128 faultSpan = (stableFrom - FirstFault(spec, stableFrom)).Nanoseconds;
        Int128 untilLastRetry = (((Int128)1 << sync.MaxAttempts) - 2) * sync.RetryInterval.Nanoseconds;
        if (!keepsQuorum && faultSpan >= untilLastRetry && LosesVoters(spec)) return null;
        Int128 retryTime = (Int128)sync.MaxAttempts * sync.PollInterval.Nanoseconds
            + ((Int128)2 << sync.MaxAttempts) * sync.RetryInterval.Nanoseconds;
        Int128 fetchByIdTime = 0;
        if (!keepsQuorum)
        {
            Int128 unfinalizedBlocks = faultSpan / spec.Parameters.Pacemaker.MinTimeout.Nanoseconds + 2;
            fetchByIdTime = unfinalizedBlocks * (sync.ScanInterval + longestDelay + longestDelay).Nanoseconds;
        }

        return new CatchUp(
            Fixed: Capped(longestView.Nanoseconds + retryTime + fetchByIdTime + LargestClockOffset(spec)),
            PerHeight: Capped(2 * perBlock * shortestView / (shortestView - perBlock)),
            MaxHeights: (ulong)(faultSpan / shortestView));
    }

    /// <summary>Caps a duration, so that sums of a few cannot overflow.</summary>
    private static SimDuration Capped(Int128 nanoseconds) =>
        new((long)Int128.Min(nanoseconds, long.MaxValue / 16));

    private static Int128 ShortestView(CruiseControlConfig config) => config.Enabled
        ? config.MinViewDuration.Nanoseconds
        : long.Min(config.MinViewDuration.Nanoseconds, config.FallbackProposalDelay.Nanoseconds);

    /// <summary>Time per block: fetching at the maximum rate, plus mean validation.</summary>
    private static Int128 PerBlock(SyncConfig sync, ProcessingSpec processing)
    {
        const int SignaturesPerProposal = 4;
        int perScan = int.Min(sync.MaxRequests * sync.MaxSize, sync.QueueCeiling / sync.ScansPerPoll);
        Int128 validationSum = 0;
        for (int i = 0; i < Quantiles.Bins; i++)
            validationSum += processing.ValidateProposal.Body[i]
                + SignaturesPerProposal * processing.CheckSignature.Body[i];
        return sync.ScanInterval.Nanoseconds / int.Max(1, perScan) + validationSum / Quantiles.Bins;
    }

    /// <summary>
    /// A serving node's uplink time for the sync responses of one scan: twice its average share of all nodes' requests,
    /// plus all requests of one node.
    /// </summary>
    private static Int128 ResponseUplinkTime(RunSpec spec, SyncConfig sync)
    {
        if (spec.Network.UplinkBitsPerSecond == 0) return 0;
        int peers = 0;
        foreach (NodeSpec node in spec.Nodes)
        {
            if (node.Role == Chain.Role.Consensus && node.Weight > 0) peers++;
        }

        Int128 oneNodesResponses = (Int128)sync.MaxRequests * sync.MaxSize * spec.Network.Sizes.Proposal * 8
            * SimDuration.NanosecondsPerSecond / spec.Network.UplinkBitsPerSecond;
        return oneNodesResponses + 2 * oneNodesResponses * spec.Nodes.Count * sync.RequestNodes / int.Max(1, peers - 1);
    }

    private static SimTime FirstFault(RunSpec spec, SimTime stableFrom)
    {
        SimTime first = stableFrom;
        foreach (LinkFault fault in spec.LinkFaults) first = SimTime.Min(first, fault.During.From);
        foreach (NodeFault fault in spec.NodeFaults) first = SimTime.Min(first, fault.During.From);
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

    /// <summary>
    /// The largest clock offset of any fault: a backward clock jump delays a node's requests by that much.
    /// </summary>
    private static Int128 LargestClockOffset(RunSpec spec)
    {
        Int128 worst = 0;
        foreach (NodeFault fault in spec.NodeFaults)
        {
            worst = Int128.Max(worst, Int128.Abs(fault.Effect.ClockOffset.Nanoseconds));
        }

        return worst;
    }
}
