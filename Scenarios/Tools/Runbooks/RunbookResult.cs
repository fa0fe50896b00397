using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The runs of one runbook scenario, with the counts and times that the runbook reports. A run is stuck if it
/// ends forked or halted. A node's start is manifest if the node then computed an incorrect result.</summary>
internal sealed record RunbookResult(RunbookScenario Scenario, IReadOnlyList<Measurement> Runs)
{
    /// <summary>The number of runs in which finalization halted or the chain forked.</summary>
    public int FinalizationHaltCount => Runs.Count(EndsWithoutFinalization);

    /// <summary>The number of runs that ended with finalization live but sealing halted.</summary>
    public int SealingHaltCount => Runs.Count(run => IsStuck(run) && !EndsWithoutFinalization(run));

    /// <summary>The number of runs that did not recover.</summary>
    public int StuckRunCount => FinalizationHaltCount + SealingHaltCount;

    /// <summary>The symptoms that <see cref="StuckRunCount"/> does not count, without mere consequences.</summary>
    internal IEnumerable<SharedSymptom> OtherSymptoms => Symptoms.Detect(Runs)
        .Select(shared => shared with { ByRun = [.. shared.ByRun.Where(symptom => !IsCountedAsStuck(symptom))] })
        .Where(shared => shared.ByRun.Count > 0 && !shared.IsImplied);

    /// <summary>The rate of runs that did not recover.</summary>
    internal Frequency StuckRate => Frequency.OfRuns(Runs.Select(IsStuck));

    /// <summary>The seconds of finalization's longest stall, in each run where it stalled and did not halt.</summary>
    public IReadOnlyList<double> FinalizationStallSeconds =>
        [.. Runs.Where(run => !EndsWithoutFinalization(run)).Select(FinalizationStallOf).OfType<double>()];

    /// <summary>The execution node processes whose state diverged.</summary>
    public IReadOnlyList<ProcessStart> DivergedExecutors => [.. Runs.SelectMany(DivergedExecutorsIn)];

    /// <summary>The number of runs in which a verification node reached an incorrect verdict.</summary>
    public int RunsWithWrongVerifier => Runs.Count(run => run.Starts.Any(start =>
        start is { HasDiverged: true, Role: Role.Verification }));

    /// <summary>A metric's median over runs; null if no run has the metric.</summary>
    public Estimate? MedianOf(MetricDefinition metric) => Median.Compute(ValuesOf(metric), metric.Unit);

    /// <summary>A metric's 90th percentile over runs, as text; its maximum if there are fewer than ten runs.</summary>
    public string TailText(MetricDefinition metric) =>
        RunQuantile.Of(ValuesOf(metric), 0.9) is { } tail ? Words.Pause(tail.Value, tail.Censoring) : "";

    /// <summary>A metric's median over runs, as text.</summary>
    public string MedianText(MetricDefinition metric) =>
        MedianOf(metric) is { } median ? Words.Pause(median.Value, median.Censoring) : "";

    /// <summary>The number of runs in which operators stopped the rollout after a failed check.</summary>
    internal int StoppedRolloutCount => Runs.Count(WasRolloutStopped);

    /// <summary>The median time until the network is back to normal. The metric leaves out collection, so a longer
    /// stall of collection replaces it.</summary>
    internal Estimate? MedianTimeToNormal =>
        Median.Compute([.. Runs.Select(TimeToNormalOf).OfType<CensoredValue>()], "s");

    /// <summary>The longest time that the rollouts took in a run that neither halted nor stopped them; null without
    /// such a run.</summary>
    internal CensoredValue? LongestRollout => Runs.Where(run => !HasHalted(run) && !WasRolloutStopped(run))
        .Select(RolloutLengthOf)
        .MaxBy(length => length?.Value);

    /// <summary>The number of runs in which new rules took effect.</summary>
    internal int ActivatedRunCount => Runs.Count(run => run[DivergenceMetrics.Upgrades.Name] > 0);

    /// <summary>The number of runs that end with a diverged execution node.</summary>
    internal int RunsEndingDiverged => Runs.Count(run => DivergedExecutorsIn(run).GroupBy(start => start.Node)
        .Any(node => double.IsNaN(node.Last().RepairedAtSeconds)));

    /// <summary>The longest stall of sealing in any run, in real time.</summary>
    internal string LongestSealingStall => LongestStall(Runs, StalledStage.Sealing) is { } longest
        ? Words.Pause(longest.Length.Seconds.Value, longest.Length.Seconds.Censoring)
        : "none";

    /// <summary>The diverged execution node processes of one run.</summary>
    public static IEnumerable<ProcessStart> DivergedExecutorsIn(Measurement run) =>
        run.Starts.Where(start => start is { HasDiverged: true, Role: Role.Execution });

    /// <summary>Whether a run ended forked, or with finalization or sealing halted.</summary>
    public static bool IsStuck(Measurement run) =>
        run.ForkedSince is not null || Harm.EndsHalted(run);

    /// <summary>Whether a run is stuck, or had a halt that operators repaired.</summary>
    internal static bool HasHalted(Measurement run) => IsStuck(run) || RunStalls.HasHalt(run);

    /// <summary>Whether a run sealed a block without approvals.</summary>
    internal static bool HasUnverifiedSeal(Measurement run) => HealthIndicators.HealthOf(run).UnverifiedSeals > 0;

    private static bool WasRolloutStopped(Measurement run) =>
        RecordedTimeline.Of(run.PackedTimeline)?.Events
            .Exists(entry => entry.Kind is TimelineEventKind.WaveReviewed) is true;

    private static CensoredValue? TimeToNormalOf(Measurement run) => RunStalls.CollectionOutages(run)
        .Select(CensoredValue? (stall) => stall.Length.Seconds)
        .Prepend(run.Find(DivergenceMetrics.NetworkRecoveryTime.Name))
        .MaxBy(length => length?.Value);

    private CensoredValue? RolloutLengthOf(Measurement run)
    {
        if (run.Divergence?.Waves is not [_, ..] waves) return null;
        SimTime end = waves.Max(wave => wave.Until ?? SimTime.Zero + Scenario.Length);
        return new CensoredValue((end - waves.Min(wave => wave.From)).TotalSeconds,
            waves.Any(wave => wave.Until is null) ? CensoringKind.AtLeast : CensoringKind.None);
    }

    private static bool EndsWithoutFinalization(Measurement run) => run.ForkedSince is not null
        || run.Halted is not null;

    /// <summary>The seconds of a run's longest stall of finalization; null without one.</summary>
    /// <remarks>A measurement from a user's program has no stalls, only the metric of lost time, which leaves out a
    /// tolerance of 10 s.</remarks>
    private static double? FinalizationStallOf(Measurement run)
    {
        if (LongestStall([run], StalledStage.Finalization) is { } stall) return stall.Length.Seconds.Value;
        double? lostSeconds = run[DivergenceMetrics.FinalityDowntime.Name];
        return lostSeconds > 0 ? lostSeconds + StageGaps.Tolerance.TotalSeconds : null;
    }

    private static RunStall? LongestStall(IEnumerable<Measurement> runs, StalledStage stage) =>
        runs.SelectMany(RunStalls.FindAll).Where(stall => stall.Stage == stage)
            .MaxBy(stall => stall.Length.Seconds.Value);

    private static bool IsCountedAsStuck(RunSymptom symptom) =>
        symptom.Kind is SymptomKind.Fork or SymptomKind.Halt && IsStuck(symptom.Run);

    private CensoredValue[] ValuesOf(MetricDefinition metric) =>
        [.. Runs.Select(run => run.Find(metric.Name)).OfType<CensoredValue>()];
}
