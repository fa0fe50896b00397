using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Causes;

/// <summary>Samples what blocks a stage while it stalls, and records each stall as a disruption with one
/// cause.</summary>
/// <param name="examine">Finds the blocker at a time; null while another stall accounts for this one.</param>
/// <param name="found">The list to which the stalls are added.</param>
internal sealed class StallTracker(StalledStage stage, Func<SimTime, Blocker?> examine, List<Disruption> found)
{
    /// <summary>The interval between samples is the stall's age divided by this, and at least a second.</summary>
    private const int Resolution = 20;

    /// <summary>How long a stall lasts before its first sample. A healthy run is never examined.</summary>
    public static readonly SimDuration Onset = SimDuration.FromSeconds(5);

    private readonly List<StallSample> samples = [];
    private int repairs;
    private SimTime sampledAt;
    private View view;

    /// <summary>The time of the last progress.</summary>
    public SimTime Since { get; private set; }

    /// <summary>The time of the next sample.</summary>
    public SimTime Due { get; private set; } = SimTime.Zero + Onset;

    /// <summary>The blocker at the last sample; null unless the stage stalls.</summary>
    public Blocker? Latest => samples is [.., var last] ? last.Blocker : null;

    /// <summary>Whether operators diagnosed an outage during the current stall.</summary>
    public bool WasDiagnosed { get; set; }

    /// <summary>Tells whether a blocker is a drain's stop of execution, within its planned window.</summary>
    public Func<Blocker, SimTime, bool> IsPlanned { get; init; } = (_, _) => false;

    /// <summary>Handles progress of the stage, which ends any stall.</summary>
    public void Advance(SimTime at, View newest)
    {
        if (samples.Count > 0 && samples.Total() + (at - sampledAt) > StageProgress.Tolerance)
            Add(at, StallSamples.BehindEndedStall(samples));
        samples.Clear();
        (Since, sampledAt, Due, view) = (at, at, at + Onset, newest);
        (WasDiagnosed, repairs) = (false, 0);
    }

    /// <summary>Notes that an operator takes a step of a repair.</summary>
    public void Repair() => repairs++;

    public void Sample(SimTime at)
    {
        if (examine(at) is { } blocker)
            samples.Add(new StallSample(blocker, at, at - sampledAt, repairs, IsPlanned(blocker, at)));
        (sampledAt, Due) = (at, at + SimDuration.Max(SimDuration.FromSeconds(1), (at - Since).Times(1, Resolution)));
    }

    /// <summary>Records the stall at the end of the run, if there is one.</summary>
    /// <param name="isHalted">Whether the run counts as halted, however short the stall is.</param>
    public void End(SimTime at, bool isHalted, NodeConditions nodes)
    {
        if (!isHalted && at - Since <= StageProgress.Tolerance) return;
        Sample(at);
        if (samples.Count == 0 || (!isHalted && samples.Total() <= StageProgress.Tolerance)) return;
        Add(until: null, StallSamples.BehindOpenStall(samples, nodes, at));
    }

    private static IEnumerable<string> NamesIn(Blocker blocker) => blocker.Nodes.Select(node => node.Name);

    private static int CountRefusals(StallSample sample) =>
        sample.Blocker.Nodes.Count(node => node.How is NodeStallState.RefusedChunk);

    /// <summary>Whether sealing waited longer for one stall of finalization than for all blockers of its own.
    /// </summary>
    private bool FollowsFinalization() => stage is StalledStage.Sealing && found.Exists(disruption =>
        disruption.Stage is StalledStage.Finalization && disruption.During.From >= Since
        && disruption.During.Until - disruption.During.From > SimDuration.Max(StallSamples.Aftermath, samples.Total()));

    /// <param name="samples">The samples of the stall's cause.</param>
    private void Add(SimTime? until, StallSample[] samples)
    {
        StallCause cause = samples[0].Cause;
        // A brief wait for a run's first seal is no stall, as the whole pipeline has to fill.
        if (stage is StalledStage.Sealing && Since == SimTime.Zero && cause.Has(CauseTrait.Residual)
            && sampledAt - Since < StallSamples.Aftermath) return;
        bool isAftermath = (until is not null && cause.Has(CauseTrait.Residual))
            || samples.All(StallSamples.IsCausedByRepair);
        if (isAftermath && FollowsFinalization()) return;
        SimDuration held = samples.Total();
        // Skip the beginning if the nodes that began the stall are not those that sustained it.
        var usual = samples.GroupBy(sample => string.Join(' ', NamesIn(sample.Blocker))).MaxBy(StallSamples.Total)!;
        if (!cause.Has(CauseTrait.Accumulates)
            && NamesIn(samples[0].Blocker).Except(NamesIn(usual.First().Blocker)).Any())
            samples = [.. usual];
        // Failed leaders and refusals accumulate, so they need the last or the fullest sample. For other blockers the
        // maximum is a tie, which gives the first sample, from before any repair.
        Blocker blocker = cause is StallCause.UnavailableLeaders
            ? samples[^1].Blocker
            : samples.MaxBy(CountRefusals).Blocker;
        // A fault may have begun the stall, or have come later and sustained it.
        FaultKinds faults = blocker.Faults | samples.GroupBy(sample => sample.Blocker.Faults)
            .MaxBy(StallSamples.Total)!.Key;
        if (blocker.Timeout > SimDuration.Zero) cause = StallCause.TimeoutBackOff;
        // Each disruption gets its own blocker, by which a symptom's cause leads back to it.
        blocker = blocker with { Cause = cause, Faults = faults };
        found.Add(new Disruption(stage, new Outage(Since, until), view.Value, blocker, held)
        {
            SeenAt = samples[0].At,
            WasDiagnosed = WasDiagnosed,
        });
    }
}
