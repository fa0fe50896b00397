namespace FlowSim.Analysis.Comparison;

/// <summary>
/// A part of a divergence result that time compression may bias. Compression shortens operators' schedules but not the
/// protocol's timing. Each listed part depends on protocol time, or varied with the compression factor in
/// Library/Studies/time-compression.yaml.
/// </summary>
public enum TimedEstimate : byte
{
    /// <summary>The time to detection, and how many divergences went undetected.</summary>
    Detection,

    /// <summary>The number and the length of stalls.</summary>
    Stalls,

    /// <summary>Runs that entered epoch fallback mode.</summary>
    EpochFallback,

    /// <summary>Runs that sealed an incorrect result.</summary>
    IncorrectSeals,

    /// <summary>The divergence rate of restored verification nodes. Compressed runs attribute more divergences to
    /// restores.</summary>
    VerifierRestores,
}

/// <summary>How a scenario's simulated time maps to a longer real time.</summary>
/// <param name="Factor">Real seconds of operator time per simulated second; more than 1.</param>
public sealed record TimeCompression(int Factor)
{
    /// <summary>Whether downtimes or swap delays were simulated shorter than they are.</summary>
    public bool ShortensDowntimes { get; init; }

    /// <summary>Whether the delay of late operators, a node's time offline or a spork's preparation was simulated
    /// shorter than it is.</summary>
    internal bool ShortensLateness { get; init; }

    /// <summary>The real median downtime, if only downtimes were shortened; null if it is not declared.</summary>
    internal SimDuration? RealDowntime { get; init; }

    /// <summary>Whether the factor exceeds the study's limit for compression, so that any rate may be biased.</summary>
    public bool ExceedsRule { get; init; }

    /// <summary>Whether any wait for operators was simulated shorter than it is.</summary>
    internal bool ShortensWaits => ShortensDowntimes || ShortensLateness;

    /// <summary>Whether biased values are kept, as for stored runs whose original reports showed them.</summary>
    internal bool KeepsBiasedValues { get; init; }

    /// <summary>The parts of the result that reports omit, because they say nothing about real time.</summary>
    public IReadOnlyList<TimedEstimate> Withheld => ShortensWaits ? [TimedEstimate.Stalls] : [];

    /// <summary>The parts of the result that reports show as they were observed, although they may be biased.</summary>
    /// <remarks>In the order of <see cref="TimedEstimate"/>.</remarks>
    public IReadOnlyList<TimedEstimate> Marked => [.. Enum.GetValues<TimedEstimate>().Except(Withheld)];

    /// <summary>The real time that a simulated one stands for on the operators' schedule.</summary>
    internal SimTime RealTime(SimTime simulated) => RunClock.OnSchedule(simulated, Factor);

    /// <summary>Converts every point in time in a result from simulated to real time.</summary>
    internal DivergenceResult InRealTime(DivergenceResult result) => result with
    {
        Compression = this,
        PlannedActivation = RealTime(result.PlannedActivation),
        Window = result.Window with
        {
            From = RoundToMilliseconds(RealTime(result.Window.From)),
            Until = RoundToMilliseconds(RealTime(result.Window.Until)),
            Pause = result.Window.Pause.Times(Factor),
            CompressionFactor = Factor,
        },
        Arms = [.. result.Arms.Select(InRealTime)],
    };

    /// <summary>Rounds to milliseconds, to remove the rounding error from dividing a real time by the factor.</summary>
    private static SimTime RoundToMilliseconds(SimTime real) => SimTime.Zero + SimDuration.FromMilliseconds(
        (real.Nanoseconds + SimDuration.NanosecondsPerMillisecond / 2) / SimDuration.NanosecondsPerMillisecond);

    /// <summary>Converts the events of each run by its own clock.</summary>
    private DivergenceArm InRealTime(DivergenceArm arm)
    {
        ILookup<ulong, RunClock?> clocks = arm.CountedRuns.ToLookup(run => run.Key.Seed, run => run.Clock);
        return arm with
        {
            Cases = [.. arm.Cases.Select(windowed => windowed.InRealTime(ClockOf(windowed.Run.Seed)))],
            Halts = [.. arm.Halts.Select(halt => halt with { Since = ClockOf(halt.Seed).Real(halt.Since) })],
            LastEnd = RealTime(arm.LastEnd),
            EndedEarlyAt = RealTime(arm.EndedEarlyAt),
            Stalls = ShortensWaits ? [] : arm.Stalls,
            Impact = KeepsBiasedValues ? arm.Impact : arm.Impact?.WithoutPeaks(),
        };

        RunClock ClockOf(ulong seed) => clocks[seed].FirstOrDefault() ?? new RunClock(Factor, periods: []);
    }

    private SimTime? RealTime(SimTime? simulated) => simulated is { } time ? RealTime(time) : null;
}
