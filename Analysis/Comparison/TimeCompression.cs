namespace FlowSim.Analysis.Comparison;

/// <summary>
/// A part of a divergence result that time compression may bias. Compression shortens operators' schedules but not the
/// protocol's timing. Each listed part depends on protocol time, or varied with the compression factor in
/// Library/Studies/time-compression.yaml.
/// </summary>
public enum TimedFigure : byte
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

    /// <summary>Whether the delay of late operators, or a node's time offline, was simulated shorter than it is.
    /// </summary>
    internal bool ShortensLateness { get; init; }

    /// <summary>Whether the factor exceeds the study's limit for compression, so that any rate may be biased.</summary>
    public bool ExceedsRule { get; init; }

    /// <summary>The parts of the result that reports omit, because they say nothing about real time.</summary>
    public IReadOnlyList<TimedFigure> Withheld => ShortensDowntimes || ShortensLateness ? [TimedFigure.Stalls] : [];

    /// <summary>The parts of the result that reports show as simulated, and mark as possibly biased.</summary>
    public IReadOnlyList<TimedFigure> Marked => [.. Enum.GetValues<TimedFigure>().Except(Withheld)];

    /// <summary>The real time that a simulated one stands for.</summary>
    public SimTime RealTime(SimTime simulated) => SimTime.Zero + (simulated - SimTime.Zero).Times(Factor);

    /// <summary>Converts every point in time in a result from simulated to real time.</summary>
    public DivergenceResult InRealTime(DivergenceResult result) => result with
    {
        Compression = this,
        PlannedActivation = RealTime(result.PlannedActivation),
        Window = result.Window with
        {
            From = Rounded(RealTime(result.Window.From)),
            Until = Rounded(RealTime(result.Window.Until)),
            Factor = Factor,
        },
        Arms =
        [
            .. result.Arms.Select(arm => arm with
            {
                Cases = [.. arm.Cases.Select(InRealTime)],
                Halts = [.. arm.Halts.Select(halt => halt with { Since = RealTime(halt.Since) })],
                EndedEarlyAt = RealTime(arm.EndedEarlyAt),
                Stalls = Withheld.Contains(TimedFigure.Stalls) ? [] : arm.Stalls,
            }),
        ],
    };

    /// <summary>Rounds to milliseconds, to remove the rounding error from dividing a real time by the factor.</summary>
    private static SimTime Rounded(SimTime real) => SimTime.Zero + SimDuration.FromMilliseconds(
        (real.Nanoseconds + SimDuration.NanosecondsPerMillisecond / 2) / SimDuration.NanosecondsPerMillisecond);

    /// <summary>
    /// Converts a divergence case to real time. The detection delay is not scaled, as protocol time is never
    /// compressed.
    /// </summary>
    private WindowedCase InRealTime(WindowedCase one) => one with
    {
        Simulated = one,
        RunEnd = RealTime(one.RunEnd),
        Case = one.Case with
        {
            BeganAt = RealTime(one.Case.BeganAt),
            ObservedAt = RealTime(one.Case.ObservedAt),
            EndedAt = RealTime(one.Case.EndedAt),
            Exposure = one.Case.Exposure is { } exposure
                ? exposure with { From = RealTime(exposure.From), Until = RealTime(exposure.Until) }
                : null,
            Idle = one.Case.Idle is { } idle ? idle with { From = RealTime(idle.From), Until = RealTime(idle.Until) }
                : null,
            Divergence = one.Case.Divergence is not { } divergence ? null : divergence with
            {
                At = RealTime(divergence.At),
                DetectedAt = RealTime(divergence.At) + (divergence.DetectedAt - divergence.At),
                RepairedAt = RealTime(divergence.RepairedAt),
            },
        },
    };

    private SimTime? RealTime(SimTime? simulated) => simulated is { } time ? RealTime(time) : null;
}
