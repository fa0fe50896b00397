using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Comparison;

/// <summary>What halted in a run, and whether it resumed.</summary>
public enum HaltKind : byte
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

    /// <summary>Finalization or sealing was halted until operators repaired it by the runbook.</summary>
    Recovered,
}

/// <summary>
/// A run's halt of finalization or sealing. It was ongoing when the run ended or the observation window closed, or
/// operators repaired it.
/// </summary>
public sealed record RunHalt(ulong Seed, HaltKind Kind, SimTime Since)
{
    /// <summary>
    /// The shortest stall that counts as a halt: half of <c>DivergenceWindow.FollowUp</c>. Shorter stalls are common
    /// after a few timeouts.
    /// </summary>
    private static readonly SimDuration Shortest = DivergenceWindow.FollowUp.Times(1, 2);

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

    internal static RunHalt? Of(Measurement run, DivergenceWindow window) => InWindow(run, window) is { } halt
        ? halt with { UnreadableMessages = halt.Kind is HaltKind.ExecutionFork ? 0 : UnreadableIn(run) }
        : null;

    private static RunHalt? InWindow(Measurement run, DivergenceWindow window)
    {
        UpgradeCourse course = run.Upgrade!;
        RunHalt? atEnd = AtEnd(run);
        if (run[RecoveryMetrics.Outages.Name] is > 0 and { } outages)
        {
            // The run record has only the outages' count and total length. To find when they began, take the sealing
            // stalls whose length is closest to the mean outage.
            double mean = run[RecoveryMetrics.OutageTime.Name]!.Value / outages;
            SimTime began = course.Layers.Single(layer => layer.Name is "sealing").Standstills
                .OrderBy(stall => Math.Abs(((stall.Until ?? course.End) - stall.From).TotalSeconds - mean))
                .Take((int)outages).Min(stall => stall.From);
            return (atEnd ?? new RunHalt(run.Key.Seed, HaltKind.Recovered, began)) with
            {
                IsInWindow = began <= window.ObservedUntil,
            };
        }

        SimTime? atClose = window.LastHeight is { } last && run.Divergence!.Heights is { } heights
            ? heights.Sealed < last ? atEnd?.Since ?? HaltedSince(course, course.End) : null
            : course.End < window.Until ? atEnd?.Since : HaltedSince(course, window.Until);
        if (atClose is not { } since) return atEnd;
        HaltKind kind = HaltedSince(course, course.End) is null ? HaltKind.Resumed : HaltKind.Sealing;
        return (atEnd ?? new RunHalt(run.Key.Seed, kind, since)) with { IsInWindow = true };
    }

    /// <summary>
    /// The start of the finalization or execution halt that is ongoing at a given time; null without one. Such a halt
    /// hides whether nodes would have diverged.
    /// </summary>
    internal static SimTime? CutSince(UpgradeCourse course, SimTime at) =>
        StalledSince(course, at, "finality", "execution");

    private static SimTime? HaltedSince(UpgradeCourse course, SimTime at) =>
        CutSince(course, at) ?? StalledSince(course, at, "sealing");

    /// <summary>The halt at the end of a run; null for none.</summary>
    /// <remarks>
    /// <see cref="Measurement.Halted"/> alone would miss a late stall during a rollout, as it gives the network time to
    /// resume after each planned restart.
    /// </remarks>
    internal static RunHalt? AtEnd(Measurement run)
    {
        if ((run.Halted?.Since ?? StalledSince(run.Upgrade!, run.Upgrade!.End, "finality")) is not { } since)
            return run.UnsealedSince is { } unsealed ? new RunHalt(run.Key.Seed, HaltKind.Sealing, unsealed) : null;
        bool hasFork = run.Starts.Any(start => start.Detections.Any(found => found.By == Detector.Suppressor
            && found.AtSeconds + Layer.Tolerance.TotalSeconds >= since.TotalSeconds));
        return new RunHalt(run.Key.Seed, hasFork ? HaltKind.ExecutionFork
            : run[PipelineMetrics.SealPoolCrashes.Name] > 0 ? HaltKind.SealPoolOverflow
            : run.Halted is { Timeout: null } ? HaltKind.Finalization
            : HaltKind.FinalizationMayResume, since);
    }

    private static SimTime? StalledSince(UpgradeCourse course, SimTime at, params string[] layers) =>
        course.Layers.Where(layer => layers.Contains(layer.Name, StringComparer.Ordinal))
            .SelectMany(layer => layer.Standstills).Where(stall => stall.From + Shortest < at && !(stall.Until <= at))
            .Min(stall => (SimTime?)stall.From);
}

/// <summary>Stalls longer than <see cref="Layer.Tolerance"/> of finalization, execution or sealing.</summary>
/// <param name="Name">The layer: finality, execution or sealing.</param>
/// <param name="Resumed">The longest stall of each run whose stalls all ended; adjacent stalls are merged.</param>
/// <param name="Unresolved">Runs that ended during a stall.</param>
public sealed record LayerStalls(string Name, IReadOnlyList<SimDuration> Resumed, int Unresolved)
{
    internal static LayerStalls Of(string name, IEnumerable<LayerCourse> runs, DivergenceWindow window)
    {
        Outage[][] stalled = [.. runs.Select(run => In(run, window)).Where(run => run.Length > 0)];
        return new LayerStalls(name, [.. stalled.Where(run => run[^1].Until is not null)
                .Select(run => run.Max(stall => stall.Until!.Value - stall.From))],
            stalled.Count(run => run[^1].Until is null));
    }

    internal static Outage[] In(LayerCourse run, DivergenceWindow window) => [.. Outage.Union(run.Standstills)
        .Where(stall => stall.From + Layer.Tolerance < window.Until && !(stall.Until < window.From))];
}
