using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>How a stall ended. result.json has the names.</summary>
internal enum StallEnding : byte
{
    /// <summary>It ended without a repair.</summary>
    Resumed,

    /// <summary>It ended after operators took the steps of the runbook, or those under <c>recovery</c>.</summary>
    Repaired,

    /// <summary>The run ended first.</summary>
    Open,
}

/// <summary>One stall of a run, in real time, with its cause and its classification.</summary>
/// <remarks>A stall is a halt if it needed a repair or ended the run. It is an outage if its unplanned part lasts a
/// minute, alone or with its neighbours. Otherwise it is a planned pause or a short stall. <see cref="RunStalls"/>
/// lists and classifies them.</remarks>
/// <param name="Simulated">The period as it was recorded.</param>
internal sealed record RunStall(Measurement Run, Stall Simulated, StallEnding Ending)
{
    public StalledStage Stage => Simulated.Stage;

    /// <summary>When it began; null if only its length is stored.</summary>
    public SimTime? Start => Simulated.From is { } from ? RunClock.RealTime(Run, from) : null;

    /// <summary>The length that reports give. For a permanent stall, it is all the real time until the run's
    /// end.</summary>
    public RealLength Length => IsPermanent ? RealLengthToEnd() : LengthByWaits;

    /// <summary>The simulated length, with the operators' waits in it stretched to real time. Thresholds and metrics
    /// use this one.</summary>
    public RealLength LengthByWaits { get; } = RealLengths.Compute(Run, Simulated);

    /// <summary>Whether it is, or follows, a halt that outlasted all that operators did until the run ended.</summary>
    public bool IsPermanent { get; init; }

    /// <summary>What held it up for longest: in its own stage, or else in a neighbouring one.</summary>
    public Disruption? Disruption { get; init; }

    /// <summary>The stall's cause; null if none was identified or stored.</summary>
    public Blocker? Cause => (OwnExecutionDisruption ?? Disruption)?.Obstacle;

    /// <summary>For a stall of execution, the disruption with its own cause: execution may stop for one reason while
    /// sealing waits for an earlier block for another.</summary>
    private Disruption? OwnExecutionDisruption =>
        Stage is StalledStage.Execution ? Disruption?.OfExecution?.FirstOrDefault(CoversMiddle) : null;

    private SimTime? Middle => Simulated.From + Simulated.Length.Times(1, 2);

    /// <summary>Its disruption, unless that belongs to another stage.</summary>
    public Disruption? OwnDisruption => Disruption?.Stage == Stage ? Disruption : null;

    public bool IsHalt { get; init; }

    /// <summary>The more severe symptom that explains it; null for none.</summary>
    public SymptomKind? ExplainedBy { get; init; }

    /// <summary>The real seconds of it that the plan intends.</summary>
    public double PlannedSeconds =>
        Math.Clamp(RealLengths.PlannedSecondsOf(Run, Simulated), 0, LengthByWaits.Seconds.Value);

    public double UnplannedSeconds => LengthByWaits.Seconds.Value - PlannedSeconds;

    /// <summary>For one of several short stalls that make an outage together, their seconds within the worst two
    /// minutes; otherwise null.</summary>
    public double? RecurringSeconds { get; init; }

    public bool IsOpen => Ending is StallEnding.Open;

    /// <summary>Whether its stage is one of the two that can halt.</summary>
    public bool CanHalt => Stage is StalledStage.Finalization or StalledStage.Sealing;

    /// <summary>Whether it is a halt at the end of the run. The run's metrics then cover only the time before.
    /// </summary>
    public bool EndsRun => IsHalt && IsOpen;

    public bool IsOutage => UnplannedSeconds >= Stall.OutageSeconds || RecurringSeconds is not null;

    /// <summary>Whether it is the symptom of its stage. A halt is a symptom of its own.</summary>
    public bool IsSymptom => IsOutage && !IsHalt;

    /// <summary>Whether it waits for execution nodes that have stopped at a version boundary.</summary>
    public bool IsAtBoundary => Cause is { Cause: StallCause.TooFewExecutionNodes or StallCause.MissingChunkData } cause
        && (cause.Nodes.Any(node => node.How is NodeStallState.Outdated)
            || Simulated.Planned?.Kind is WaitKind.SwapDelay);

    /// <summary>Whether it is a pause that the plan has, and ended as soon as the nodes had caught up.</summary>
    public bool IsPlanned => Simulated.Planned is not null && Ending is StallEnding.Resumed
        && Disruption is not { WasDiagnosed: true } && UnplannedSeconds <= Stall.Aftermath.TotalSeconds;

    /// <summary>The symptom that an outage of its stage is.</summary>
    public SymptomKind SymptomKindOfStage => Stage switch
    {
        StalledStage.Finalization => SymptomKind.FinalizationStall,
        StalledStage.Execution => SymptomKind.ExecutionStall,
        StalledStage.Sealing => SymptomKind.SealingStall,
        _ => SymptomKind.CollectionStall,
    };

    public bool Overlaps(RunStall other) => Simulated.Overlaps(other.Simulated.During);

    private bool CoversMiddle(Disruption disruption) =>
        disruption.During.From <= Middle && !(disruption.During.Until < Middle);

    private RealLength RealLengthToEnd()
    {
        if (Run.Clock is null || Simulated.From is not { } from) return LengthByWaits;
        double seconds = (RunClock.RealTime(Run, from + Simulated.Length) - Start!.Value).TotalSeconds;
        return LengthByWaits with
        { Seconds = new CensoredValue(Math.Max(seconds, LengthByWaits.Seconds.Value), CensoringKind.AtLeast) };
    }
}
