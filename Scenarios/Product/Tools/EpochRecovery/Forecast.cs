using FlowSim.HotStuff;
using FlowSim.Scenarios.Runbooks;

namespace FlowSim.Scenarios.EpochRecovery;

/// <summary>The view rate over the next two weeks.</summary>
/// <param name="Fastest">Views per second in the fastest minute.</param>
/// <param name="RunsAway">The start of the surge's first minute and the end of its last; null without a surge.</param>
/// <param name="IsOver">Whether the rate is on target after two weeks.</param>
/// <param name="Lowered">The times at which the minimum view duration was lowered.</param>
internal sealed record Forecast(
    double Fastest, (long From, long Until)? RunsAway, bool IsOver, IReadOnlyList<long> Lowered)
{
    /// <summary>A surge is a view rate above this multiple of the target.</summary>
    public const double TooFast = 1.5;

    /// <summary>How long the rate must be on target before the minimum view duration is lowered.</summary>
    public const int SettledMinutes = 10;

    private const double Tolerance = 0.05;
    private const int Minute = 60;
    private const long Horizon = 14 * 86_400;

    /// <summary>Computes the forecast with a node's block-time controller.</summary>
    /// <remarks>One controller represents all nodes; each view takes the controller's target plus a fixed
    /// delay.</remarks>
    /// <param name="at">The network's current state.</param>
    /// <param name="recovery">The recovery epoch.</param>
    /// <param name="delay">The time from a block's scheduled publication until the other nodes have it.</param>
    /// <param name="shortest">The initial minimum view duration, then those to apply once the recovery epoch has begun
    /// and the rate is on target.</param>
    /// <param name="isMoved">Whether the contract's schedule is moved to the recovery's end.</param>
    public static Forecast Of(FallbackState at, RecoveryEpoch recovery, CruiseControlConfig config, SimDuration delay,
        IReadOnlyList<SimDuration> shortest, bool isMoved)
    {
        double planned = 1 / at.Lengths.ViewTime.TotalSeconds;
        // A root snapshot has view 0, which no controller observes.
        ulong view = ulong.Max(at.View, 1);
        var cruise = new CruiseControl(config with { MinViewDuration = shortest[0] }, new View(view - 1),
            TimingOf(at, recovery, 0, isMoved), TimingOf(at, recovery, 1, isMoved));
        int epoch = 1, settled = 0;
        double fastest = 0;
        bool isOver = false;
        (long From, long Until)? away = null;
        List<long> lowered = [];
        var now = SimTime.FromSeconds(at.Now);
        for (long minute = at.Now; minute < at.Now + Horizon; minute += Minute)
        {
            (ulong before, SimTime begin) = (view, now);
            for (var end = SimTime.FromSeconds(minute + Minute); now < end; view++)
            {
                now += cruise.Observe(new View(view), default, now)!.Value.Target + delay;
                if (cruise.NextEpoch is null) cruise.EpochCommitted(TimingOf(at, recovery, ++epoch, isMoved));
            }

            double rate = (view - before) / (now - begin).TotalSeconds;
            fastest = Math.Max(fastest, rate);
            if (rate > TooFast * planned) away = (away?.From ?? minute, minute + Minute);
            bool isSettled = Math.Abs(rate / planned - 1) < Tolerance;
            settled = isSettled && before >= recovery.FirstView ? settled + 1 : 0;
            isOver = isSettled;
            if (settled < SettledMinutes || lowered.Count + 1 >= shortest.Count) continue;
            lowered.Add(minute + Minute);
            cruise.Config = cruise.Config with { MinViewDuration = shortest[lowered.Count] };
            settled = 0;
        }

        return new Forecast(fastest, away, isOver, lowered);
    }

    /// <summary>The timing of the current epoch (0), the recovery epoch (1), or a later one as the contract schedules
    /// it.</summary>
    private static EpochTiming TimingOf(FallbackState at, RecoveryEpoch recovery, int epoch, bool isMoved)
    {
        EpochLengths usual = at.Lengths;
        return epoch switch
        {
            0 => Ending(at.FinalView, usual.Views, (long)usual.Seconds, at.TargetEnd),
            1 => Ending(recovery.FinalView, recovery.Views, recovery.Seconds, recovery.TargetEnd),
            _ => Ending(recovery.FinalView + (ulong)(epoch - 1) * usual.Views, usual.Views, (long)usual.Seconds,
                isMoved ? recovery.TargetEnd + (epoch - 1) * (long)usual.Seconds : at.Scheduled(epoch)),
        };
    }

    /// <summary>
    /// Builds an epoch's timing backwards from its end. The current epoch can be given its unextended length, because
    /// only its target view time matters.
    /// </summary>
    private static EpochTiming Ending(ulong final, ulong views, long seconds, long end) =>
        new(new View(final + 1 - views), new View(final), (ulong)seconds, unchecked((ulong)end));
}
