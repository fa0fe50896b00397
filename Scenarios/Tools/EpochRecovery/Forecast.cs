using FlowSim.Analysis.Metrics;
using FlowSim.HotStuff;
using FlowSim.Scenarios.Runbooks;

namespace FlowSim.Scenarios.EpochRecovery;

/// <summary>The predicted view rate for two weeks, across a recovery from epoch fallback mode. Times are in seconds on
/// the network's clock.</summary>
/// <param name="PeakRate">Views per second in the fastest minute.</param>
/// <param name="Surge">The start of the surge's first minute and the end of its last; null without a surge.</param>
/// <param name="EndsOnTarget">Whether the rate is on target after two weeks.</param>
/// <param name="LoweringTimes">The times at which the minimum view duration was lowered.</param>
internal sealed record Forecast(
    double PeakRate, (long From, long Until)? Surge, bool EndsOnTarget, IReadOnlyList<long> LoweringTimes)
{
    /// <summary>How long the rate must be on target before the minimum view duration is lowered.</summary>
    public const int SettledMinutes = 10;

    private const double OnTargetTolerance = 0.05;
    private const int SecondsPerMinute = 60;
    private const long HorizonSeconds = 14 * 86_400;

    /// <summary>Computes the forecast with a node's block-time controller.</summary>
    /// <remarks>One controller represents all nodes; each view takes the controller's target plus a fixed
    /// delay.</remarks>
    /// <param name="state">The network's current state.</param>
    /// <param name="recovery">The recovery epoch.</param>
    /// <param name="delay">The time from a block's scheduled publication until the other nodes have it.</param>
    /// <param name="minViewDurations">The initial minimum view duration, then those to apply once the recovery epoch
    /// has begun and the rate is on target.</param>
    /// <param name="isScheduleMoved">Whether the contract's schedule is moved to the recovery's end.</param>
    public static Forecast Of(FallbackState state, RecoveryEpoch recovery, CruiseControlConfig config,
        SimDuration delay, IReadOnlyList<SimDuration> minViewDurations, bool isScheduleMoved)
    {
        double targetRate = 1 / state.Lengths.ViewTime.TotalSeconds;
        // A root snapshot has view 0, which no controller observes.
        ulong view = ulong.Max(state.View, 1);
        var cruise = new CruiseControl(config with { MinViewDuration = minViewDurations[0] }, new View(view - 1),
            TimingOf(state, recovery, epoch: 0, isScheduleMoved), TimingOf(state, recovery, epoch: 1, isScheduleMoved));
        int epoch = 1, minutesOnTarget = 0;
        double peakRate = 0;
        bool endsOnTarget = false;
        (long From, long Until)? surge = null;
        List<long> loweringTimes = [];
        var now = SimTime.FromSeconds(state.Now);
        for (long minute = state.Now; minute < state.Now + HorizonSeconds; minute += SecondsPerMinute)
        {
            (ulong firstView, SimTime begin) = (view, now);
            for (var end = SimTime.FromSeconds(minute + SecondsPerMinute); now < end; view++)
            {
                now += cruise.Observe(new View(view), default, now)!.Value.Target + delay;
                // After a switchover, commit the following epoch at once.
                if (cruise.NextEpoch is null)
                    cruise.EpochCommitted(TimingOf(state, recovery, ++epoch, isScheduleMoved));
            }

            double rate = (view - firstView) / (now - begin).TotalSeconds;
            peakRate = Math.Max(peakRate, rate);
            if (rate > BlockRateSurge.Factor * targetRate)
                surge = (surge?.From ?? minute, minute + SecondsPerMinute);
            bool isOnTarget = Math.Abs(rate / targetRate - 1) < OnTargetTolerance;
            minutesOnTarget = isOnTarget && firstView >= recovery.FirstView ? minutesOnTarget + 1 : 0;
            endsOnTarget = isOnTarget;
            bool hasLowerMinimum = loweringTimes.Count + 1 < minViewDurations.Count;
            if (minutesOnTarget < SettledMinutes || !hasLowerMinimum) continue;
            loweringTimes.Add(minute + SecondsPerMinute);
            cruise.Config = cruise.Config with { MinViewDuration = minViewDurations[loweringTimes.Count] };
            minutesOnTarget = 0;
        }

        return new Forecast(peakRate, surge, endsOnTarget, loweringTimes);
    }

    /// <summary>The timing of the current epoch (0), the recovery epoch (1), or a later one as the contract schedules
    /// it.</summary>
    private static EpochTiming TimingOf(FallbackState state, RecoveryEpoch recovery, int epoch, bool isScheduleMoved)
    {
        EpochLengths lengths = state.Lengths;
        return epoch switch
        {
            0 => BuildTiming(state.FinalView, lengths.Views, (long)lengths.Seconds, state.TargetEnd),
            1 => BuildTiming(recovery.FinalView, recovery.Views, recovery.Seconds, recovery.TargetEnd),
            _ => BuildTiming(recovery.FinalView + (ulong)(epoch - 1) * lengths.Views, lengths.Views,
                (long)lengths.Seconds,
                isScheduleMoved ? recovery.TargetEnd + (epoch - 1) * (long)lengths.Seconds
                    : state.ScheduledEndOf(epoch)),
        };
    }

    /// <summary>
    /// Builds an epoch's timing backwards from its end. The current epoch can be given its unextended length, because
    /// only its target view time matters.
    /// </summary>
    private static EpochTiming BuildTiming(ulong finalView, ulong views, long seconds, long end) =>
        new(new View(finalView + 1 - views), new View(finalView), (ulong)seconds, unchecked((ulong)end));
}
