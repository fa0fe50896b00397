using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Measures;

/// <summary>A run's latency around its upgrade or live change. Its size does not grow with the run's length.</summary>
/// <param name="Steps">When images, rules or settings changed. Steps in quick succession are joined.</param>
/// <param name="Measures">Each measure's values before, during and after the change.</param>
/// <param name="SecondsPerPoint">The time that each point of a curve covers.</param>
internal sealed record LatencyAroundChange(
    IReadOnlyList<RunPeriod> Steps, ChangePhases Phases, IReadOnlyList<PhaseValues> Measures, int SecondsPerPoint,
    IReadOnlyList<MeasureCurve> Curves)
{
    /// <summary>When the parameters of a consensus node last changed; null if never.</summary>
    public double? ParametersChangedAt { get; init; }
}

/// <summary>What is measured around a change, in the order of reports. Records store the numbers.</summary>
internal enum ChangeMeasure
{
    TransactionFinality,

    TransactionSeal,

    BlockFinality,

    SealingLag,

    BlockInterval,

    /// <summary>How far the epoch is behind schedule. It has a curve, but no <see cref="PhaseValues"/>.</summary>
    ScheduleError,
}

/// <summary>A part of a run, in simulated seconds.</summary>
internal sealed record RunPeriod(double From, double Until);

/// <summary>The periods that are compared; null where the run has too little time.</summary>
internal sealed record ChangePhases(RunPeriod? Before, RunPeriod? During, RunPeriod? After);

/// <summary>A measure's mean in each phase; null where it is unmeasured.</summary>
/// <param name="Peak">The highest mean over 30 s, from the first step until the phase after the change begins.</param>
internal sealed record PhaseValues(
    ChangeMeasure Measure, CensoredValue? Before, CensoredValue? During, CensoredValue? Peak, CensoredValue? After);

/// <summary>A measure over time, in thousandths of its unit; null where nothing completed.</summary>
internal sealed record MeasureCurve(ChangeMeasure Measure, IReadOnlyList<int?> Thousandths);
