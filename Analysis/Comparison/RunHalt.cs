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

    /// <summary>Finalization or sealing was halted when the observation window closed, and resumed later.</summary>
    Resumed,

    /// <summary>
    /// Finalization halted after a sealing stall filled the consensus nodes' pools of candidate seals.
    /// </summary>
    SealPoolOverflow,

    /// <summary>Finalization or sealing was halted until operators repaired it.</summary>
    Recovered,
}

/// <summary>
/// A run's halt of finalization or sealing. It was ongoing when the run ended or the observation window closed, or
/// operators repaired it.
/// </summary>
internal sealed record RunHalt(ulong Seed, HaltKind Kind, SimTime Since)
{
    /// <summary>The halt's entry in the run's list of stalls.</summary>
    internal RunStall? Stall { get; private init; }

    /// <summary>
    /// Whether the network was already halted when the observation window closed, or the halt left the window's last
    /// block unsealed. Only such halts count, so the halt rate is independent of the run's duration.
    /// </summary>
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

    /// <summary>The stall that the metric <c>halted</c> counts, or else a halt after the window; null for neither.
    /// </summary>
    internal static RunHalt? Of(Measurement run, DivergenceWindow window)
    {
        // Three stalls matter, and may be the same one: the run's reported halt, that halt if it lasted until the run
        // ended, and the stall at the close of the observation window. The last decides whether a halt counts.
        RunStall? halt = RunStalls.HaltOf(run);
        RunStall? atEnd = halt is not null && RunStalls.EndsRun(halt) ? halt : null;
        // A repaired halt counts although it ended, whether the runbook or a script repaired it.
        bool hasRepair = run[RecoveryMetrics.Outages.Name] > 0
            || RunStalls.FindAll(run)
                .Any(stall => stall is { Stage: StalledStage.Sealing, Ending: StallEnding.Repaired });
        if (halt is not null && hasRepair)
            return Of(halt, atEnd is null ? HaltKind.Recovered : KindAtEnd(atEnd), IsRepairInWindow(run, window));

        RunStall? atClose = StallAtWindowClose(run, window, atEnd);
        if (atEnd is not null) return Of(atEnd, KindAtEnd(atEnd), isInWindow: atClose is not null);
        if (atClose is null) return null;
        HaltKind kind = StallOngoingAt(run, run.Upgrade!.End) is null ? HaltKind.Resumed : HaltKind.Sealing;
        return Of(halt ?? atClose, kind, isInWindow: true);
    }

    /// <summary>
    /// The start of the finalization or execution halt that is ongoing at a given time; null without one. Such a halt
    /// hides whether nodes would have diverged.
    /// </summary>
    internal static SimTime? ObservationCutSince(UpgradeTimeline timeline, SimTime at) =>
        OngoingStalls(timeline, "finality", at).Concat(OngoingStalls(timeline, "execution", at))
            .Min(stall => (SimTime?)stall.From);

    /// <summary>What a halt stopped, and whether that may resume.</summary>
    internal static HaltKind KindOf(RunStall halt)
    {
        if (!halt.IsOpen) return HaltKind.Resumed;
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
        double earliestDetection = halt.Simulated.From!.Value.TotalSeconds - StageProgress.Tolerance.TotalSeconds;
        // The suppressor is the part of a consensus node that detects two conflicting seals.
        bool hasFork = halt.Run.Starts.SelectMany(start => start.Detections)
            .Any(found => found.By == Detector.Suppressor && found.AtSeconds >= earliestDetection);
        if (hasFork) return HaltKind.ExecutionFork;
        return halt.Run[PipelineMetrics.SealPoolCrashes.Name] > 0 ? HaltKind.SealPoolOverflow : KindOf(halt);
    }

    private static bool IsRepairInWindow(Measurement run, DivergenceWindow window) =>
        RunStalls.FindAll(run).Any(stall =>
            stall is { Stage: StalledStage.Sealing, Ending: not StallEnding.Resumed }
            && stall.Simulated.From <= window.ObservedUntil);

    /// <summary>The stall that was ongoing when the window closed, or that left its last block unsealed.</summary>
    private static RunStall? StallAtWindowClose(Measurement run, DivergenceWindow window, RunStall? atEnd)
    {
        SimTime end = run.Upgrade!.End;
        if (window.LastHeight is not { } lastHeight || run.Divergence!.Heights is not { } heights)
            return end < window.Until ? atEnd : StallOngoingAt(run, window.Until);
        if (heights.Sealed >= lastHeight) return null;
        return atEnd ?? StallOngoingAt(run, end);
    }

    /// <summary>The stall of finalization or sealing that is ongoing at a time, and old enough to be a halt. A younger
    /// one counts if execution has stalled for that long, which stops sealing a little later.</summary>
    private static RunStall? StallOngoingAt(Measurement run, SimTime at)
    {
        // The enum has finalization before sealing, which cannot advance without it.
        RunStall[] ongoing = [.. RunStalls.FindAll(run)
            .Where(stall => stall.CanHalt && IsOngoingAndOlder(stall.Simulated.During, at, age: default))
            .OrderBy(stall => stall.Stage)];
        if (Array.Find(ongoing,
            stall => IsOngoingAndOlder(stall.Simulated.During, at, RunStalls.ShortestHalt)) is { } oldEnough)
            return oldEnough;
        if (OngoingStalls(run.Upgrade!, "execution", at) is not [var unexecuted]) return null;
        return ongoing.FirstOrDefault() ?? MergedStalls.ToRunStall(run, StalledStage.Execution, unexecuted);
    }

    private static Outage[] OngoingStalls(UpgradeTimeline timeline, string stage, SimTime at) =>
        [.. timeline.Stages.Where(layer => layer.Name == stage)
            .SelectMany(layer => layer.Stalls).Where(stall => IsOngoingAndOlder(stall, at, RunStalls.ShortestHalt))];

    /// <summary>Whether a stall is ongoing at a time, and older than an age.</summary>
    private static bool IsOngoingAndOlder(Outage? stall, SimTime at, SimDuration age) =>
        stall is { } during && during.From + age < at && (during.Until is null || during.Until > at);
}

/// <summary>Stalls longer than <see cref="StageProgress.Tolerance"/> of finalization, execution or sealing.</summary>
/// <param name="Name">The stage: finality, execution or sealing.</param>
/// <param name="LongestResumed">The longest stall of each run whose stalls all ended; adjacent stalls are
/// merged.</param>
/// <param name="Unresolved">Runs that ended during a stall.</param>
internal sealed record LayerStalls(string Name, IReadOnlyList<SimDuration> LongestResumed, int Unresolved)
{
    internal static LayerStalls Of(string name, IEnumerable<StageTimeline> runs, DivergenceWindow window)
    {
        Outage[][] stallsByRun = [.. runs.Select(run => StallsInWindow(run, window)).Where(run => run.Length > 0)];
        return new LayerStalls(name, [.. stallsByRun.Where(run => run[^1].Until is not null)
                .Select(run => run.Max(stall => stall.Until!.Value - stall.From))],
            stallsByRun.Count(run => run[^1].Until is null));
    }

    internal static Outage[] StallsInWindow(StageTimeline run, DivergenceWindow window) => [.. Outage.Union(run.Stalls)
        .Where(stall => stall.From + StageProgress.Tolerance < window.Until)
        .Where(stall => stall.Until is null || stall.Until >= window.From)];
}
