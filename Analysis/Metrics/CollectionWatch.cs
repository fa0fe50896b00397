using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using FlowSim.Clusters;
using static FlowSim.Analysis.Measures.Criterion;

namespace FlowSim.Analysis.Metrics;

/// <summary>Detects collection outages: transactions wait, and their cluster finalizes no collection.</summary>
/// <remarks>Empty blocks are still finalized and sealed meanwhile, so no measure of blocks shows such an outage.
/// </remarks>
/// <param name="clusters">Clusters per epoch.</param>
/// <param name="maxReferenceAge">The age in blocks at which clusters reject a transaction's reference block.</param>
internal sealed class CollectionWatch(int clusters, ulong maxReferenceAge)
{
    public static readonly MetricDefinition LongestOutage = new("collection-outage", "s",
        "Longest period of a minute or more in which transactions waited, also for an access node, and their cluster "
        + "finalized no collection, or no block included one; 0 without such a period. Outages of finalization are "
        + "left out, so a 0 is censored if finalization ends halted.",
        Absolute(PreferredDirection.Lower, 10, MarginReasons.TenViews), CensoringPolicy.UpToTheEnd, 0)
    { IsHiddenIfUnmeasured = true, IsTrouble = true, Label = "longest collection outage" };

    public static readonly MetricDefinition FirstOutageStart = new("collection-outage-start", "s",
        "When the first collection outage began. Not measured without one.",
        Absolute(PreferredDirection.Neither, 10, MarginReasons.TenViews), CensoringPolicy.UpToTheEnd, 0)
    { IsHiddenIfUnmeasured = true, Label = "start of collection outage" };

    /// <summary>A healthy cluster collects a transaction well within this time.</summary>
    private static readonly SimDuration StallThreshold = SimDuration.FromSeconds(10);

    /// <summary>For each queue, when its oldest waiting item arrived, and the first arrival at least
    /// <see cref="StallThreshold"/> later. Each cluster's transactions form a queue, and so do the guarantees that wait
    /// for a block.</summary>
    private readonly (SimTime? Oldest, SimTime? Later)[] waitingSince = new (SimTime?, SimTime?)[clusters + 1];

    /// <summary>Each cluster's newest guarantee: its height in the cluster's chain, and the highest reference
    /// block.</summary>
    private readonly Dictionary<ClusterId, (Height Own, Height Reference)> newestGuarantees = [];
    private readonly List<Stall> stalls = [];
    private Height finalizedHeight;
    private SimTime finalizedAt;
    private SampleLog? outageSamples;

    /// <summary>The waits of 10 s or more.</summary>
    public IReadOnlyList<Stall> Stalls => stalls;

    /// <summary>The index of the guarantees' queue, which comes after one queue per cluster.</summary>
    private int GuaranteeQueue => clusters;

    public void SampleInto(PeriodSamples samples) => outageSamples = samples.Open(LongestOutage, (log, period) =>
    {
        IReadOnlyList<TimedSample> parts = log.PartsIn(period);
        return new CensoredValue(parts.Select(part => part.Length.TotalSeconds).DefaultIfEmpty().Max(),
            parts.Any(part => part.State is SampleState.Open) ? CensoringKind.AtLeast : CensoringKind.None);
    });

    /// <summary>Handles a transaction whose client waits for an access node.</summary>
    public void OnUnanswered(TransactionId transaction, SimTime at)
    {
        if (clusters > 0) BeginWait(ClusterPlan.PositionOf(transaction, clusters), at);
    }

    /// <summary>Handles a new transaction. After a long stall of sealing, its reference block is too old already, so it
    /// waits for no cluster.</summary>
    public void OnSubmitted(Transaction transaction, SimTime at)
    {
        if (clusters == 0 || transaction.ReferenceHeight.Value + maxReferenceAge <= finalizedHeight.Value) return;
        BeginWait(ClusterPlan.PositionOf(transaction.Id, clusters), at);
    }

    /// <summary>Handles a guarantee. Every member sends it, and one that catches up repeats old ones.</summary>
    public void OnGuaranteed(Guarantee guarantee, SimTime at)
    {
        (Height height, Height reference) = newestGuarantees.GetValueOrDefault(guarantee.Cluster);
        // A cluster that lost all its disks repeats the heights, but with later reference blocks.
        bool refersToLater = guarantee.ReferenceHeight > reference;
        if (guarantee.ClusterHeight <= height && !refersToLater) return;
        newestGuarantees[guarantee.Cluster] =
            (guarantee.ClusterHeight, refersToLater ? guarantee.ReferenceHeight : reference);
        EndWait(ClusterPlan.PositionOf(guarantee.Collection.Transactions[0].Id, clusters), at, isOpen: false);
        BeginWait(GuaranteeQueue, at);
    }

    /// <summary>Handles a newly finalized block of the main chain.</summary>
    public void OnFinalized(Height height, bool hasGuarantees, SimTime at)
    {
        // A stall of finalization is no collection outage, so waits count only up to the last finalized block.
        if (IsFinalizationStalled(at)) EndAllWaits(at, isOpen: false);
        if (hasGuarantees || at - finalizedAt >= StallThreshold) EndWait(GuaranteeQueue, finalizedAt, isOpen: false);
        (finalizedHeight, finalizedAt) = (height, at);
    }

    public void Report(MetricSheet sheet, SimTime end)
    {
        EndAllWaits(end, isOpen: true);
        List<Stall> outages = stalls.FindAll(stall => stall.Length >= EndedOutages.Shortest);
        foreach (Stall outage in outages)
        {
            outageSamples?.Add(new TimedSample(outage.From!.Value, outage.From.Value + outage.Length,
                State: outage.IsOpen ? SampleState.Open : SampleState.Final));
        }

        sheet.Put(LongestOutage,
            new CensoredValue(outages.Select(stall => stall.Length.TotalSeconds).DefaultIfEmpty().Max(),
            outages.Exists(stall => stall.IsOpen) ? CensoringKind.AtLeast : CensoringKind.None));
        sheet.Put(FirstOutageStart, outages.Min(stall => stall.From)?.TotalSeconds);
    }

    private void BeginWait(int queue, SimTime at)
    {
        ref (SimTime? Oldest, SimTime? Later) wait = ref waitingSince[queue];
        wait.Oldest ??= at;
        if (at - wait.Oldest.Value >= StallThreshold) wait.Later ??= at;
    }

    private bool IsFinalizationStalled(SimTime at) => at - finalizedAt >= EndedOutages.Shortest;

    private void EndAllWaits(SimTime at, bool isOpen)
    {
        for (int cluster = 0; cluster < clusters; cluster++) EndWait(cluster, at, isOpen);
        EndWait(GuaranteeQueue, finalizedAt, isOpen);
    }

    /// <summary>Ends a queue's wait, and records it if it was a stall.</summary>
    private void EndWait(int queue, SimTime at, bool isOpen)
    {
        (SimTime? oldest, SimTime? later) = waitingSince[queue];
        waitingSince[queue] = default;
        SimTime until = IsFinalizationStalled(at) ? finalizedAt : at;
        if (oldest is not { } since || until < since + StallThreshold) return;

        // One transaction shows no outage: its access node may have lost it, at a load so low that no other follows.
        bool isOutageLength = until >= since + EndedOutages.Shortest;
        bool hasAnotherWaited = later + StallThreshold <= until;
        if (isOutageLength && !hasAnotherWaited) return;
        stalls.Add(new Stall(StalledStage.Collection, since, until - since, isOpen)
        { Cluster = queue == GuaranteeQueue ? null : queue });
    }
}
