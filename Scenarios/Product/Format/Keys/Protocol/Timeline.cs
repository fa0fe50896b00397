using FlowSim.HotStuff;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Format;

/// <summary>The epochs of a run and when it ends.</summary>
/// <param name="Epochs">One more epoch than the run finishes, so that every view has a leader.</param>
/// <param name="Stop">When the run ends.</param>
/// <param name="FinishedEpochs">Epochs the run is meant to finish.</param>
/// <param name="PlannedViews">Views the run is meant to pass.</param>
internal sealed record Timeline(
    IReadOnlyList<EpochTiming> Epochs, StopCondition Stop, ulong FinishedEpochs, ulong PlannedViews)
{
    /// <summary>Extra views simulated after the last epoch, so that its last block is finalized.</summary>
    private const ulong ViewsAfterTheEnd = 10;

    /// <summary>
    /// A run of fixed duration gets enough epochs even if views pass this many times as fast as planned.
    /// </summary>
    private const long MinSpeedUp = 4;

    /// <summary>Lower bound on the view duration of a committee spread over regions.</summary>
    private static readonly SimDuration ShortestView = SimDuration.FromMilliseconds(50);

    private const long LongestSeconds = 100L * 366 * 86_400;
    private const long MaxEpochs = 100_000;

    /// <summary>Schedules the epochs of a run, with spare epochs in case a fixed-time run is extended.</summary>
    internal static Timeline Of(
        EpochPlan plan, RunLength length, CruiseControlConfig cruise, SourcePosition position, SimDuration extension)
    {
        ulong viewsPerEpoch = plan.Views;
        if (length.Epochs is { } epochs)
        {
            ulong lastView = plan.FirstViewOf((ulong)epochs) - 1;
            View stop = new(lastView + ViewsAfterTheEnd);
            RejectOverlongRun(position, (Int128)epochs * plan.TargetSeconds);
            return Build(plan, position, epochs, new StopCondition(stop, SimTime.Never), (ulong)epochs, lastView);
        }

        if (length.Views is { } viewCount)
        {
            // N views are complete once view N + 1 is entered.
            long neededEpochs = (long)plan.EpochOf((ulong)viewCount + 1) + 1;
            RejectOverlongRun(position, (Int128)viewCount * plan.TargetSeconds / viewsPerEpoch);
            return Build(plan, position, neededEpochs, new StopCondition(new View((ulong)viewCount + 1), SimTime.Never),
                plan.EpochOf((ulong)viewCount + 1), (ulong)viewCount);
        }

        SimDuration time = length.Time!.Value;
        long wholeSeconds = ((time + extension).Nanoseconds - 1) / SimDuration.NanosecondsPerSecond + 1;
        // Enough epochs for MinSpeedUp times the planned view rate, and for the shortest possible views.
        long epochCount = MinSpeedUp * ((wholeSeconds - 1) / plan.TargetSeconds + 1);
        SimDuration shortestView = SimDuration.Max(ShortestView, ShortestViewOf(cruise));
        long epochsAtFastest = (time + extension).Nanoseconds / shortestView.Nanoseconds / (long)viewsPerEpoch + 1;
        if (epochCount < epochsAtFastest) epochCount = long.Min(epochsAtFastest, MaxEpochs);
        // A run with a 'state' starts partway through its first epoch, so it needs one more epoch.
        if (plan.State is not null) epochCount = long.Min(epochCount + 1, MaxEpochs);
        ulong plannedViews = (ulong)((Int128)time.Nanoseconds * viewsPerEpoch
            / ((Int128)plan.TargetSeconds * SimDuration.NanosecondsPerSecond));
        StopCondition end = new(new View(checked(plan.FirstViewOf((ulong)epochCount) - 1)), SimTime.Zero + time);
        return Build(plan, position, epochCount, end, plan.EpochOf(plannedViews), plannedViews);
    }

    /// <summary>The controller settings with the shortest views that live changes can lead to.</summary>
    internal static CruiseControlConfig FastestCruiseControl(Parameters flags,
        IEnumerable<WrittenLiveChange> changes) =>
        LiveChange.Extremes(flags.CruiseControl, changes.SelectMany(change => change.Values)).MinBy(ShortestViewOf)!;

    private static SimDuration ShortestViewOf(CruiseControlConfig cruise) =>
        cruise.Enabled ? cruise.MinViewDuration : cruise.FallbackProposalDelay;

    private static void RejectOverlongRun(SourcePosition position, Int128 seconds)
    {
        if (seconds > LongestSeconds)
            throw position.Error("the planned run is longer than 100 years; shorten 'duration'");
    }

    private static Timeline Build(
        EpochPlan plan, SourcePosition position, long epochCount, StopCondition stop, ulong finishedEpochs,
        ulong plannedViews)
    {
        if (epochCount > MaxEpochs)
            throw position.Error("this run could need more than 100,000 epochs; shorten 'duration'");
        // The rest of the first epoch keeps the target view time, rounded to whole seconds.
        long firstEpochSeconds = plan.State?.RemainingSeconds(plan) ?? plan.TargetSeconds;
        if (plan.State is { } state && firstEpochSeconds > LongestSeconds)
            throw state.At.Error(
                "at the target view time the current epoch lasts more than 100 years; write an earlier 'final-view'");
        long firstEndSeconds = (plan.State?.EndsInSeconds ?? firstEpochSeconds) - plan.BehindSeconds;
        List<EpochTiming> epochs = [];
        for (ulong i = 0; i <= (ulong)epochCount; i++)
        {
            long targetSeconds = i == 0 ? firstEpochSeconds : plan.TargetSeconds;
            ulong targetEndSeconds = unchecked((ulong)(firstEndSeconds + (long)i * plan.TargetSeconds));
            epochs.Add(new EpochTiming(new View(plan.FirstViewOf(i)), new View(plan.FirstViewOf(i + 1) - 1),
                (ulong)targetSeconds, targetEndSeconds));
        }

        return new Timeline(epochs, stop, finishedEpochs, plannedViews);
    }
}
