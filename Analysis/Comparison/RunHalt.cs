using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Comparison;

/// <summary>What halted in a run, and whether it resumed.</summary>
internal enum HaltKind : byte
{
    /// <summary>Finalization halted, because consensus nodes found two conflicting sealable results.</summary>
    ExecutionFork,

    /// <summary>
    /// Finalization halted permanently, for a reason other than an execution fork or a seal pool overflow.
    /// </summary>
    Finalization,

    /// <summary>Finalization stalled, but may resume after a timeout or a restart.</summary>
    FinalizationMayResume,

    /// <summary>Sealing halted while blocks were still finalized.</summary>
    Sealing,

    /// <summary>
    /// Finalization halted after a sealing stall filled the consensus nodes' pools of candidate seals.
    /// </summary>
    SealPoolOverflow,

    /// <summary>Finalization or sealing was halted until operators repaired it.</summary>
    Recovered,
}

/// <summary>An upgrade run's halt, as the rates count it.</summary>
internal sealed record RunHalt(ulong Seed, HaltKind Kind, SimTime Since)
{
    /// <summary>The halt's entry in the run's list of stalls.</summary>
    internal RunStall? Stall { get; private init; }

    /// <summary>Whether it began before the observation window closed, or left the window's last block unsealed. Only
    /// such halts count, so that a longer run does not raise the rate.</summary>
    public bool IsInWindow { get; private init; }

    /// <summary>Whether the halt censors the observation window. A halt that operators repaired does not.</summary>
    internal bool CutsWindowShort => IsInWindow && Kind is not HaltKind.Recovered;

    /// <summary>
    /// Messages that nodes dropped because they could not decode the format. Reported as 0 after an execution fork,
    /// which already explains the halt.
    /// </summary>
    public long UnreadableMessages { get; private init; }

    /// <summary>The messages that nodes dropped in a run because they could not decode the format.</summary>
    public static long UnreadableIn(Measurement run) => (long)(run[UnreadableMessage.Kind.Name] ?? 0);

    /// <summary>Two halts are equal if their public values are, whichever copy of a run they were found in.</summary>
    public bool Equals(RunHalt? other) => other is not null && (Seed, Kind, Since, IsInWindow, UnreadableMessages)
        == (other.Seed, other.Kind, other.Since, other.IsInWindow, other.UnreadableMessages);

    public override int GetHashCode() => (Seed, Kind, Since).GetHashCode();

    /// <summary>The run's halt; null for none.</summary>
    internal static RunHalt? Of(Measurement run, DivergenceWindow window)
    {
        if (RunStalls.HaltOf(run) is not { } halt) return null;
        bool isInWindow = RunStalls.FindAll(run).Any(stall => stall.IsHalt && BeganIn(window, stall));
        return Of(halt, halt.IsOpen ? KindAtEnd(halt) : HaltKind.Recovered, isInWindow);
    }

    /// <summary>The start of a long stall of finalization or execution that is ongoing at a given time; null without
    /// one. It hides whether nodes would have diverged.</summary>
    internal static SimTime? ObservationCutSince(Measurement run, SimTime at) => RunStalls.FindAll(run)
        .Where(stall => stall.Stage is StalledStage.Finalization or StalledStage.Execution)
        .Select(stall => stall.Simulated.During)
        .Where(during => during?.From + HaltWatch.ShortestHalt < at && !(during!.Value.Until <= at))
        .Min(during => during?.From);

    /// <summary>What a halt stopped, and whether that may resume.</summary>
    internal static HaltKind KindOf(RunStall halt)
    {
        if (!halt.IsOpen) return HaltKind.Recovered;
        if (halt.Stage is StalledStage.Sealing) return HaltKind.Sealing;
        bool awaitsNoTimeout = halt.Run.Halted is { Timeout: null };
        return awaitsNoTimeout ? HaltKind.Finalization : HaltKind.FinalizationMayResume;
    }

    private static RunHalt Of(RunStall stall, HaltKind kind, bool isInWindow) =>
        new(stall.Run.Key.Seed, kind, stall.Simulated.From!.Value)
        {
            Stall = stall,
            IsInWindow = isInWindow,
            UnreadableMessages = kind is HaltKind.ExecutionFork ? 0 : UnreadableIn(stall.Run),
        };

    /// <summary>The kind of a halt that ended the run. An execution fork and a full seal pool are kinds of their
    /// own.</summary>
    private static HaltKind KindAtEnd(RunStall halt)
    {
        if (halt.Stage is not StalledStage.Finalization) return KindOf(halt);
        double earliestDetection = halt.Simulated.From!.Value.TotalSeconds - StageGaps.Tolerance.TotalSeconds;
        // The suppressor is the part of a consensus node that detects two conflicting seals.
        bool hasFork = halt.Run.Starts.SelectMany(start => start.Detections)
            .Any(found => found.By == Detector.Suppressor && found.AtSeconds >= earliestDetection);
        if (hasFork) return HaltKind.ExecutionFork;
        return halt.Run[PipelineMetrics.SealPoolCrashes.Name] > 0 ? HaltKind.SealPoolOverflow : KindOf(halt);
    }

    private static bool BeganIn(DivergenceWindow window, RunStall halt)
    {
        // After a repair, the heights at the end no longer show which blocks the halt held up.
        if (!halt.IsOpen || halt.Run.Health?.Repairs.Any(repair => halt.Simulated.Overlaps(repair)) is true)
            return halt.Simulated.From <= window.ObservedUntil;
        return window.LastHeight is { } lastHeight && halt.Run.Divergence!.Heights is { } heights
            ? heights.Sealed < lastHeight
            : halt.Simulated.From <= window.Until;
    }
}
