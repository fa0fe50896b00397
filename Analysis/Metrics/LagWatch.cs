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
    private const long MinLag = 100;

    /// <summary>A steady lag varies by fewer blocks than this between two samples.</summary>
    private const long Jitter = 10;

    private const double CatchUpSeconds = 300;

    public static readonly SimDuration Interval = SimDuration.FromSeconds(10), Period = SimDuration.FromSeconds(60);

    /// <summary>The samples of the last period, and one before it.</summary>
    public static readonly long KeptSamples = Period.Nanoseconds / Interval.Nanoseconds + 2;

    /// <summary>How long the network must progress without a node before that counts as stuck or behind.</summary>
    private static readonly SimDuration Threshold = SimDuration.FromSeconds(30);

    private readonly NodeFault[] nodeFaults = spec.NodeFaults.Joined();
    private readonly LinkFault[] linkFaults = spec.LinkFaults.Joined();
    private readonly Queue<LagSample> samples = new();

    private TimelineRecorder recorder = null!;
    private SimTime nextSampleAt;

    public void Use(TimelineRecorder heights) => recorder = heights;

    /// <summary>Handles a newly finalized height.</summary>
    public void Sample(SimTime at)
    {
        if (at < nextSampleAt) return;
        nextSampleAt = at + Interval;
        long[] lags = samples.Count >= KeptSamples ? samples.Dequeue().Lags : new long[spec.Nodes.Count];
        for (int node = 0; node < lags.Length; node++) lags[node] = recorder.LagOf(node);
        samples.Enqueue(new LagSample(at, lags));
    }

    /// <summary>The nodes that exited by themselves in a run without operators, which nothing restarts.</summary>
    /// <remarks>In a run with an upgrade, the divergence cases tell which nodes are stuck.</remarks>
    public IEnumerable<string> Stuck(SimTime end, SimTime finalizedAt) =>
        from node in Enumerable.Range(0, spec.Upgrade is null ? spec.Nodes.Count : 0)
        where recorder.IsMember(node) && offline.Open(node) is { } down
            && down.From + Threshold + PlannedOutageOf(node) < finalizedAt && !IsKeptOfflineByFault(node, end)
        select spec.Nodes[node].Name;

    /// <summary>The members whose lag is large, and persists although they could have caught up.</summary>
    public IEnumerable<LaggingNode> Behind(SimTime end)
    {
        int[] executors = [.. Enumerable.Range(0, spec.Nodes.Count)
            .Where(node => spec.Pipeline is not null && spec.Nodes[node].Role is Role.Execution)];
        bool allLag = executors.All(node => recorder.LagOf(node) >= MinLag);
        return
            from node in Enumerable.Range(0, spec.Nodes.Count)
            let lag = recorder.LagOf(node)
            where lag >= MinLag && recorder.IsMember(node)
                && FindEarlierSample(end, WorksSince(node, end)) is { } before
                && Persists(lag, before.Lags[node], end - before.At) && !HasBegunToCatchUp(node, lag, end)
            select new LaggingNode(spec.Nodes[node].Name, lag, IsWithRole: allLag && executors.Contains(node));
    }

    /// <summary>Whether a node's lag, however small, has recently grown although it could have caught up.</summary>
    public bool FallsBehind(int node, SimTime end) =>
        FindEarlierSample(end, WorksSince(node, end)) is { } before && recorder.LagOf(node) > before.Lags[node];

    private SimDuration PlannedOutageOf(int node) =>
        spec.Outages is { } outages && outages.Nodes.Contains(node) ? outages.Lasting : SimDuration.Zero;

    private bool IsKeptOfflineByFault(int node, SimTime end) => nodeFaults.Any(fault => fault.Nodes.Contains(node)
        && fault.Effect.KeepsAway && fault.During.From + Threshold < end && fault.During.LastsUntil(end));

    /// <summary>Whether a node gains fast at the end, as a joiner does once it has its first collections.</summary>
    private bool HasBegunToCatchUp(int node, long lag, SimTime end) =>
        samples.LastOrDefault(sample => sample.At + Interval <= end) is { } recent && recent.Lags[node] - lag >= Jitter
        && !Persists(lag, recent.Lags[node], end - recent.At);

    /// <summary>Whether a gap would not close within five minutes, at the rate at which it has shrunk since an earlier
    /// time.</summary>
    public static bool Persists(double gap, double before, SimDuration ago) =>
        gap > (before - gap) * CatchUpSeconds / ago.TotalSeconds;

    /// <summary>The sample of a period ago, or else the first since a time; null if that is too recent.</summary>
    private LagSample? FindEarlierSample(SimTime end, SimTime since) =>
        samples.LastOrDefault(sample => since <= sample.At && sample.At + Period <= end)
            ?? samples.FirstOrDefault(sample => since <= sample.At && sample.At + Interval <= end
                && since + Threshold <= end);

    /// <summary>Since when a node could have caught up. One that keeps exiting on an error is not excused.</summary>
    private SimTime WorksSince(int node, SimTime end)
    {
        SimTime undisturbed = DisturbedUntil(node, end);
        if (offline.HasFailed(node)) return undisturbed;
        if (offline.Open(node) is not null || offline.StartedAt(node) is not { } start) return SimTime.Never;
        const ulong SlowLoad = ulong.MaxValue / 1_000 * 999; // The 99.9th percentile.
        bool loads = start > SimTime.Zero && spec.Pipeline is not null && spec.Nodes[node].Role is Role.Execution;
        return SimTime.Max(undisturbed, loads ? offline.LoadedAt(node, SlowLoad) : start);
    }

    /// <summary>Until when faults excuse a node's lag: the latest end of a fault that keeps it offline, or of another
    /// one that affected it and is over.</summary>
    /// <remarks>Brief faults are ignored, as they cannot explain a large lag.</remarks>
    private SimTime DisturbedUntil(int node, SimTime end)
    {
        IEnumerable<Window> faults =
        [
            .. nodeFaults.Where(fault => fault.Nodes.Contains(node)
                && (fault.Effect.KeepsAway || fault.During.Until < end)).Select(fault => fault.During),
            .. linkFaults.Where(fault => fault.During.Until < end
                && (fault.LosesAll || fault.Receivers.Contains(node))).Select(fault => fault.During),
        ];
        return faults.Where(during => during.From + Threshold <= SimTime.Min(during.Until, end))
            .Select(during => during.Until).Append(SimTime.Zero).Max();
    }

    private sealed record LagSample(SimTime At, long[] Lags);
}
