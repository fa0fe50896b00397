using FlowSim.Analysis.Causes;
using FlowSim.Analysis.Measures;
using FlowSim.Faults;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>Finds the nodes that are stuck, or that persistently lag behind the chain, when a run ends.</summary>
/// <remarks>A lag persists if, at the rate of the last minute, it would not be made up within five minutes.</remarks>
internal sealed class LagWatch(RunSpec spec, OfflineNodes offline)
{
    /// <summary>The smallest lag that counts, in blocks.</summary>
    private const long MinLagBlocks = 100;

    /// <summary>A steady lag varies by fewer blocks than this between two samples.</summary>
    private const long JitterBlocks = 10;

    private const double CatchUpSeconds = 300;

    public static readonly SimDuration SampleInterval = SimDuration.FromSeconds(10), TrendPeriod =
        SimDuration.FromSeconds(60);

    /// <summary>The samples of the last period, and one before it.</summary>
    public static readonly long KeptSamples = TrendPeriod.Nanoseconds / SampleInterval.Nanoseconds + 2;

    /// <summary>How long the network must progress without a node before that counts as stuck or behind.</summary>
    private static readonly SimDuration Threshold = SimDuration.FromSeconds(30);

    private readonly NodeFault[] nodeFaults = spec.NodeFaults.Merged();
    private readonly LinkFault[] linkFaults = spec.LinkFaults.Merged();
    private readonly Queue<LagSample> samples = new();

    /// <summary>By node, the first of the samples in a row in which its lag counts; null if it does not now.</summary>
    private readonly SimTime?[] behindSince = new SimTime?[spec.Nodes.Count];

    private TimelineRecorder recorder = null!;
    private SimTime nextSampleAt;

    public void Connect(TimelineRecorder timeline) => recorder = timeline;

    /// <summary>Handles a newly finalized height.</summary>
    public void Sample(SimTime at)
    {
        if (at < nextSampleAt) return;
        nextSampleAt = at + SampleInterval;
        long[] lags = samples.Count >= KeptSamples ? samples.Dequeue().Lags : new long[spec.Nodes.Count];
        for (int node = 0; node < lags.Length; node++)
        {
            lags[node] = recorder.LagOf(node);
            behindSince[node] = lags[node] >= MinLagBlocks ? behindSince[node] ?? at : null;
        }

        samples.Enqueue(new LagSample(at, lags));
    }

    /// <summary>The nodes that exited by themselves in a run without operators, which nothing restarts.</summary>
    /// <remarks>In a run with an upgrade, the divergence cases tell which nodes are stuck.</remarks>
    public IEnumerable<(string Name, SimTime Since)> FindStuck(SimTime end, SimTime finalizedAt) =>
        from node in Enumerable.Range(0, spec.Upgrade is null ? spec.Nodes.Count : 0)
        where recorder.IsMember(node) && offline.CurrentPeriod(node) is { } down
            && down.From + Threshold + PlannedOutageOf(node) < finalizedAt && !IsKeptOfflineByFault(node, end)
        select (spec.Nodes[node].Name, offline.CurrentPeriod(node)!.From);

    /// <summary>When the first of some lagging nodes fell behind; null without any.</summary>
    public SimTime? FirstBehindAt(IReadOnlyList<LaggingNode> lagging, SimTime end) =>
        Enumerable.Range(0, spec.Nodes.Count).Where(node => lagging.Any(late => late.Name == spec.Nodes[node].Name))
            .Min(node => (SimTime?)(behindSince[node] ?? end));

    /// <summary>The members whose lag is large, and persists although they could have caught up.</summary>
    public IEnumerable<LaggingNode> FindLagging(SimTime end)
    {
        int[] executors = [.. Enumerable.Range(0, spec.Nodes.Count)
            .Where(node => spec.Pipeline is not null && spec.Nodes[node].Role is Role.Execution)];
        bool allLag = executors.All(node => recorder.LagOf(node) >= MinLagBlocks);
        return
            from node in Enumerable.Range(0, spec.Nodes.Count)
            let lag = recorder.LagOf(node)
            where lag >= MinLagBlocks && recorder.IsMember(node)
                && FindEarlierSample(end, WorksSince(node, end)) is { } earlierSample
                && Persists(lag, earlierSample.Lags[node], end - earlierSample.At) && !HasBegunToCatchUp(node, lag, end)
            select new LaggingNode(spec.Nodes[node].Name, lag, IsWholeRoleBehind: allLag && executors.Contains(node));
    }

    /// <summary>Whether a node's lag, however small, has recently grown although it could have caught up.</summary>
    public bool FallsBehind(int node, SimTime end) =>
        FindEarlierSample(end, WorksSince(node, end)) is { } earlierSample
            && recorder.LagOf(node) > earlierSample.Lags[node];

    private SimDuration PlannedOutageOf(int node) =>
        spec.Outages is { } outages && outages.Nodes.Contains(node) ? outages.Lasting : SimDuration.Zero;

    private bool IsKeptOfflineByFault(int node, SimTime end) => nodeFaults.Any(fault => fault.Nodes.Contains(node)
        && fault.Effect.IsOffline && fault.During.From + Threshold < end && fault.During.LastsUntil(end));

    /// <summary>Whether a node gains fast at the end, as a joiner does once it has its first collections.</summary>
    private bool HasBegunToCatchUp(int node, long lag, SimTime end) =>
        samples.LastOrDefault(sample => sample.At + SampleInterval <= end) is { } recent
            && recent.Lags[node] - lag >= JitterBlocks
        && !Persists(lag, recent.Lags[node], end - recent.At);

    /// <summary>Whether a gap would not close within five minutes, at the rate at which it has shrunk since an earlier
    /// time.</summary>
    public static bool Persists(double gap, double earlierGap, SimDuration ago) =>
        gap > (earlierGap - gap) * CatchUpSeconds / ago.TotalSeconds;

    /// <summary>The sample of a period ago, or else the first since a time; null if that is too recent.</summary>
    private LagSample? FindEarlierSample(SimTime end, SimTime since) =>
        samples.LastOrDefault(sample => since <= sample.At && sample.At + TrendPeriod <= end)
            ?? samples.FirstOrDefault(sample => since <= sample.At && sample.At + SampleInterval <= end
                && since + Threshold <= end);

    /// <summary>Since when a node could have caught up. One that keeps exiting on an error is not excused.</summary>
    private SimTime WorksSince(int node, SimTime end)
    {
        SimTime undisturbed = DisturbedUntil(node, end);
        if (offline.HasFailed(node)) return undisturbed;
        if (offline.CurrentPeriod(node) is not null || offline.StartedAt(node) is not { } start) return SimTime.Never;
        const ulong SlowLoadDraw = ulong.MaxValue / 1_000 * 999; // The 99.9th percentile.
        bool loadsState = start > SimTime.Zero && spec.Pipeline is not null && spec.Nodes[node].Role is Role.Execution;
        return SimTime.Max(undisturbed, loadsState ? offline.LoadedAt(node, SlowLoadDraw) : start);
    }

    /// <summary>Until when faults excuse a node's lag: the latest end of a fault that keeps it offline, or of another
    /// one that affected it and is over.</summary>
    /// <remarks>Brief faults are ignored, as they cannot explain a large lag.</remarks>
    private SimTime DisturbedUntil(int node, SimTime end)
    {
        IEnumerable<Window> faults =
        [
            .. nodeFaults.Where(fault => fault.Nodes.Contains(node)
                && (fault.Effect.IsOffline || fault.During.Until < end)).Select(fault => fault.During),
            .. linkFaults.Where(fault => fault.During.Until < end
                && (fault.LosesAll || fault.Receivers.Contains(node))).Select(fault => fault.During),
        ];
        return faults.Where(during => during.From + Threshold <= SimTime.Min(during.Until, end))
            .Select(during => during.Until).Append(SimTime.Zero).Max();
    }

    private sealed record LagSample(SimTime At, long[] Lags);
}
