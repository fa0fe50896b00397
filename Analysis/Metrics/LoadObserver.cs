using FlowSim.Access;
using FlowSim.Analysis.Causes;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>Measures a run with load steps: its sealing lag over time, and its recovery.</summary>
/// <remarks>The sealing lag is the finalized height minus the sealed height. The network has a backlog while that lag
/// is above normal, or while blocks or collections are full. A burst is a period of load above the base rate.</remarks>
internal sealed class LoadObserver(RunSpec spec, PipelineSpec pipeline) : IMeter, IStageProbe
{
    public static readonly MetricDefinition RecoveryTime = new("load-recovery", "s",
        "Time from the end of a [burst](../load.md#metrics) until blocks are finalized, the sealing lag is normal "
        + "and every cluster's collections take all waiting transactions. "
        + "With several bursts, it is the longest. Needs `workload.steps`.",
        Criterion.Absolute(PreferredDirection.Lower, 10, MarginReasons.TenViews), CensoringPolicy.UpToTheEnd, 0)
    { IsHiddenIfUnmeasured = true, Headline = "load recovery time" };

    public static readonly MeterKind Kind = new([RecoveryTime], (spec, _) => new LoadObserver(spec, spec.Pipeline!))
    {
        Needs = new("'steps' under 'workload'", spec => spec.Pipeline?.Workload.Steps.Count > 0),
        NeededFrequentNotices = [typeof(Notice.Finalized)],
    };

    /// <summary>The metrics that every answer on load steps shows.</summary>
    public static readonly string[] AlwaysReported =
        [PipelineMetrics.SealingLagMax.Name, RecoveryTime.Name, LossMetrics.Expired.Name];

    private const int MaxPoints = 256;

    /// <summary>A lag is normal up to this many blocks, or up to twice the run's smallest.</summary>
    private const int NormalLagBlocks = 15;

    /// <summary>A lag is also normal up to this many blocks above the largest just before the first burst.</summary>
    private const int LagJitterBlocks = 3;

    /// <summary>How long before the first burst that lag is taken. An earlier stall does not raise it.</summary>
    private static readonly SimDuration LeadIn = SimDuration.FromSeconds(30);

    /// <summary>How long collections or blocks may be full before that counts as a backlog.</summary>
    private static readonly SimDuration ToleratedFullTime = SimDuration.FromSeconds(5);

    private readonly BurstRecovery recovery = new(pipeline.Workload);

    /// <summary>The clusters of two epochs, as no more run at once.</summary>
    private readonly ClusterRoom[] clusters = new ClusterRoom[2 * pipeline.Clusters.Count];

    /// <summary>The largest sealing lag in each interval of the run. The intervals double to stay within
    /// <see cref="MaxPoints"/>.</summary>
    private List<int> lagSeries = [];
    private int secondsPerPoint = 1, currentLag, lagBeforeBurst;
    private int? smallestLag;
    private ulong finalizedHeight;
    private SimTime finalizedAt, lastNormalLagAt;

    /// <summary>When a block last had room for all collections that waited.</summary>
    private SimTime roomAt;

    public void Collected(SimTime at, ClusterId cluster, Block clusterBlock)
    {
        if (clusterBlock.Payload is Payload.OfCluster payload) clusters[cluster.Index % clusters.Length].Add(payload);
    }

    public void On(in TraceEvent entry)
    {
        if (entry.Notice is Notice.Finalized { Block: { Payload: Payload.Main payload, Height.Value: var height } }
            && height > finalizedHeight && spec.Nodes[entry.Node.Index].Role is Role.Consensus)
            OnFinalized(height, payload, entry.At);
    }

    public void Report(MetricSheet sheet, SimTime end, RunResult? result)
    {
        CensoredValue? recoveryTime = recovery.LongestRecovery(end);
        sheet.Put(RecoveryTime, recoveryTime);
        // The lag of a backlog can peak long after its burst, so a run that ends near its maximum has only a lower
        // bound.
        bool hasRecovered = recoveryTime?.Censoring is CensoringKind.None;
        if (!hasRecovered && IsLagging && currentLag + NormalLagBlocks >= lagSeries.Max())
            sheet.MarkAsGrowing([PipelineMetrics.SealingLagMax]);
    }

    public bool EndsWithBacklog(SimTime end) => recovery.LongestRecovery(end)?.Censoring is CensoringKind.AtLeast;

    public LoadTimeline Timeline(SimTime end, long transactions)
    {
        Workload load = pipeline.Workload;
        long peakRate =
            load.Periods().Where(IsReached).Select(step => step.CallsPerThousandSeconds).DefaultIfEmpty().Max();
        Outage[] steps = [.. load.Steps.Where(IsReached).Select(ClipToRun)];
        IReadOnlyList<Outage> peaks = Outage.Union(
            load.Periods().Where(step => IsReached(step) && step.CallsPerThousandSeconds == peakRate)
                .Select(ClipToRun));
        return new LoadTimeline(PeakRate: peakRate / 1e3, transactions, secondsPerPoint, lagSeries, steps)
        {
            PeakSeconds = peaks.Select(outage => (outage.Until!.Value - outage.From).TotalSeconds)
                .DefaultIfEmpty().Max(),
        };

        Outage ClipToRun(LoadStep step) => new(step.During.From, SimTime.Min(step.During.Until, end));

        bool IsReached(LoadStep step) => step.During.From < end;
    }

    private bool IsLagging =>
        currentLag > Math.Max(NormalLagBlocks, 2 * smallestLag ?? 0) && currentLag > lagBeforeBurst + LagJitterBlocks;

    private bool AreBlocksOrCollectionsFull => finalizedAt - roomAt > ToleratedFullTime
        || Array.Exists(clusters, room => finalizedAt - room.RoomAt > ToleratedFullTime);

    private void OnFinalized(ulong height, Payload.Main payload, SimTime at)
    {
        (finalizedHeight, finalizedAt) = (height, at);
        RecordLag((int)(height - payload.LastSeal.Height.Value), at);
        if (payload.Seals.Count > 0) smallestLag = Math.Min(currentLag, smallestLag ?? currentLag);
        if (at <= recovery.Start && recovery.Start - at < LeadIn) lagBeforeBurst = Math.Max(lagBeforeBurst, currentLag);
        foreach (ref ClusterRoom cluster in clusters.AsSpan()) cluster.Sample(at);
        if (payload.Guarantees.Count < pipeline.Sealing.MaxGuarantees) roomAt = at;
        if (!IsLagging) lastNormalLagAt = at;
        // Between two request ticks of the verifiers, the lag rises without any backlog.
        recovery.Sample(at, hasBacklog: at - lastNormalLagAt > pipeline.Verification.RequestInterval
            || AreBlocksOrCollectionsFull);
    }

    private void RecordLag(int blocks, SimTime at)
    {
        while (at.TotalSeconds >= (double)MaxPoints * secondsPerPoint)
        {
            lagSeries = [.. lagSeries.Chunk(2).Select(pair => pair.Max())];
            secondsPerPoint *= 2;
        }

        int point = (int)(at.TotalSeconds / secondsPerPoint);
        while (lagSeries.Count <= point) lagSeries.Add(currentLag);
        currentLag = blocks;
        lagSeries[point] = Math.Max(lagSeries[point], currentLag);
    }

    /// <summary>Tracks whether a cluster's collections are full, and so leave transactions waiting.</summary>
    private struct ClusterRoom
    {
        private CollectionTally proposed;
        private bool isFull;

        /// <summary>When the cluster's collections last had room for all that waited.</summary>
        public SimTime RoomAt { get; private set; }

        public void Add(Payload.OfCluster payload) => proposed.Add(payload);

        /// <summary>Judges the collections proposed since the last sample. Without any, the last verdict
        /// holds.</summary>
        public void Sample(SimTime at)
        {
            if (proposed.Blocks > 0)
            {
                isFull = proposed.LimitingCause is not null;
                proposed = default;
            }

            if (!isFull) RoomAt = at;
        }
    }
}
