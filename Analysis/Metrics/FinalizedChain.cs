using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Measures.Criterion;
using static FlowSim.Analysis.Measures.MarginReasons;

namespace FlowSim.Analysis.Metrics;

/// <summary>The finalized chain as a whole: each block counts once, when the first node finalizes it.</summary>
/// <remarks>
/// Nodes finalize in ascending order and agree, so a block is new exactly when its view exceeds all earlier ones. Views
/// above the latest finalized one are undecided. The last ten are ignored, as deciding takes a few views; older ones
/// count as lost, even if they could still be finalized.
/// </remarks>
internal sealed class FinalizedChain(ObservedCommittee committee)
{
    public static readonly MetricDefinition LostViews = new("lost-views", "per 1000",
        "Views without a finalized block, per 1000 views: the leader was offline, or its block was late or orphaned. "
        + "Counts views from the warm-up's end to the latest finalized block, and later views that are still undecided "
        + "after ten more views.",
        Absolute(PreferredDirection.Lower, 1, OneView), CensoringPolicy.CountedAsFailed, 2)
    { Headline = "views without a finalized block" };

    public static readonly MetricDefinition UndecidedViews = new("undecided-views", "views",
        "Views between the latest finalized block and the highest view of any consensus node at the end of the run. "
        + "Two or three are normal; more mean that views advance without finalization. A network that is stuck in one "
        + "view shows in longest-finality-gap instead.",
        Absolute(PreferredDirection.Lower, 1, "one view"), CensoringPolicy.Nothing, 1)
    { Label = "unfinalized views at the end" };

    public static readonly MetricDefinition LongestGap = new("longest-finality-gap", "s",
        "Longest period in which no consensus node finalized a new block, over the whole run.",
        Absolute(PreferredDirection.Lower, 1, "about one timeout"), CensoringPolicy.UpToTheEnd, 3)
    { IsExtreme = true, Headline = "longest finalization stall" };

    private const ulong ViewsToDecide = 10;

    /// <summary>The newest finalized view; initially the root block's view.</summary>
    private ulong newestView = committee.FirstView - Math.Min(committee.FirstView, 1);
    private ulong countedBlocks;
    private long newestFinalizedAt;
    private long longestGapNanoseconds;
    private SampleLog? gapSamples, viewSamples;

    /// <summary>When the network reached each view, from the first on; null unless lost views are sampled.</summary>
    private List<(SimTime At, bool IsFinalized)>? reachedViews;

    /// <summary>Also receives each newly finalized block.</summary>
    internal BlockShares? Shares { get; init; }

    internal bool IsNew(Block block) => block.View.Value > newestView;

    public void SampleInto(PeriodSamples samples)
    {
        gapSamples = samples.Open(LongestGap,
            (log, period) => SampleLog.Greatest(log.PartsIn(period), gap => gap.Length.TotalSeconds));
        viewSamples = samples.Open(LostViews, (log, period) => log.Mean(period));
        if (viewSamples is not null) reachedViews = [(SimTime.Zero, false)];
    }

    public void OnEntered(View view, SimTime at)
    {
        if (reachedViews is null) return;
        while (committee.FirstView + (ulong)reachedViews.Count <= view.Value) reachedViews.Add((at, false));
    }

    public void OnFinalized(Block block, SimTime at)
    {
        if (!IsNew(block)) return;
        ulong view = block.View.Value;
        gapSamples?.Add(new TimedSample(new SimTime(newestFinalizedAt), at));
        if (reachedViews is not null)
        {
            OnEntered(block.View, at);
            int index = (int)(view - committee.FirstView);
            reachedViews[index] = (reachedViews[index].At, IsFinalized: true);
        }

        longestGapNanoseconds = Math.Max(longestGapNanoseconds, at.Nanoseconds - newestFinalizedAt);
        (newestView, newestFinalizedAt) = (view, at.Nanoseconds);
        if (view >= committee.FirstViewAfterWarmup) countedBlocks++;
        Shares?.OnFinalized(block);
    }

    public void Report(MetricSheet sheet, ulong newestEnteredView, SimTime end)
    {
        long openGap = end.Nanoseconds - newestFinalizedAt;
        sheet.Put(LongestGap, openGap > longestGapNanoseconds
            ? new CensoredValue(new SimDuration(openGap).TotalSeconds, CensoringKind.AtLeast)
            : new SimDuration(longestGapNanoseconds).TotalSeconds);

        sheet.Put(UndecidedViews, newestEnteredView - Math.Min(newestView, newestEnteredView));
        ulong decidedView = Math.Max(newestView, newestEnteredView - Math.Min(newestEnteredView, ViewsToDecide));
        gapSamples?.Add(new TimedSample(new SimTime(newestFinalizedAt), end, State: SampleState.Open));
        SampleViews(decidedView);
        if (decidedView < committee.FirstViewAfterWarmup) return;
        ulong views = decidedView - committee.FirstViewAfterWarmup + 1;
        sheet.Put(LostViews, 1000.0 * (views - countedBlocks) / views);
    }

    private void SampleViews(ulong decidedView)
    {
        ulong view = committee.FirstView;
        foreach ((SimTime at, bool isFinalized) in reachedViews ?? [])
        {
            bool counts = view <= decidedView;
            viewSamples!.Add(new TimedSample(at, at, Value: counts && !isFinalized ? 1000 : 0, Weight: counts ? 1 : 0,
                view++ <= newestView ? SampleState.Final : SampleState.MayChange));
        }
    }
}
