using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Causes;

/// <summary>Samples what blocks a stage while it stalls, and records each stall as a disruption with one
/// cause.</summary>
/// <param name="findBlocker">Finds the blocker at a time; null while another stall accounts for this one.</param>
/// <param name="disruptions">The list to which the stalls are added.</param>
internal sealed class StallTracker(StalledStage stage, Func<SimTime, Blocker?> findBlocker,
    List<Disruption> disruptions)
{
    /// <summary>The interval between samples is the stall's age divided by this, and at least a second.</summary>
    private const int SamplesPerAge = 20;

    /// <summary>How long a stall lasts before its first sample. A healthy run is never examined.</summary>
    public static readonly SimDuration Onset = StageGaps.Shortest;

    private readonly List<StallSample> samples = [];

    /// <summary>The samples in which this stage only waited for <see cref="Upstream"/>.</summary>
    private readonly List<StallSample> upstreamSamples = [];

    private int repairSteps;
    private SimTime sampledAt;
    private View viewAtLastProgress;

    /// <summary>The time of the last progress.</summary>
    public SimTime LastProgressAt { get; private set; }

    /// <summary>The time of the next sample.</summary>
    public SimTime NextSampleAt { get; private set; } = SimTime.Zero + Onset;

    /// <summary>The blocker at the last sample; null unless the stage stalls.</summary>
    public Blocker? LatestBlocker => samples is [.., var last] ? last.Blocker : null;

    /// <summary>Whether operators diagnosed an outage during the current stall.</summary>
    public bool WasDiagnosed { get; set; }

    /// <summary>Tells whether a blocker is a drain's stop of execution, within its planned window.</summary>
    public Func<Blocker, SimTime, bool> IsPlanned { get; init; } = (_, _) => false;

    /// <summary>The tracker of the stage whose stalls account for this one's; null for none.</summary>
    public StallTracker? Upstream { get; init; }

    /// <summary>Handles progress of the stage, which ends any stall.</summary>
    public void OnProgress(SimTime at, View newest)
    {
        if (samples.Count > 0 && samples.TotalDuration() + (at - sampledAt) > StageGaps.Tolerance)
            AddDisruption(at, StallSamples.CauseOfEndedStall(samples));
        else if (upstreamSamples.Count > 0 && at - LastProgressAt > StageGaps.Tolerance && !IsAccountedFor())
            AddDisruption(at, StallSamples.CauseOfEndedStall(upstreamSamples));
        samples.Clear();
        upstreamSamples.Clear();
        (LastProgressAt, sampledAt, NextSampleAt, viewAtLastProgress) = (at, at, at + Onset, newest);
        (WasDiagnosed, repairSteps) = (false, 0);
    }

    /// <summary>Notes that an operator takes a step of a repair.</summary>
    public void OnRepairStep() => repairSteps++;

    public void Sample(SimTime at)
    {
        if (findBlocker(at) is { } blocker)
            samples.Add(new StallSample(blocker, at, at - sampledAt, repairSteps, IsPlanned(blocker, at)));
        else if (Upstream?.LatestBlocker is { } upstream)
            upstreamSamples.Add(new StallSample(upstream, at, at - sampledAt, repairSteps));
        (sampledAt, NextSampleAt) =
            (at, at + SimDuration.Max(SimDuration.FromSeconds(1), (at - LastProgressAt).Times(1, SamplesPerAge)));
    }

    /// <summary>Records the stall at the end of the run, if there is one.</summary>
    /// <param name="isHalted">Whether the run counts as halted, however short the stall is.</param>
    public void End(SimTime at, bool isHalted, NodeConditions nodes)
    {
        if (!isHalted && at - LastProgressAt <= StageGaps.Tolerance) return;
        Sample(at);
        if (samples.Count == 0 || (!isHalted && samples.TotalDuration() <= StageGaps.Tolerance)) return;
        AddDisruption(until: null, StallSamples.CauseOfOpenStall(samples, nodes, at));
    }

    private static IEnumerable<string> NamesIn(Blocker blocker) => blocker.Nodes.Select(node => node.Name);

    private static int CountRefusals(StallSample sample) =>
        sample.Blocker.Nodes.Count(node => node.How is NodeStallState.RefusedChunk);

    /// <summary>Whether finalization stalled long enough meanwhile to have its cause recorded.</summary>
    private bool IsAccountedFor() => disruptions.Exists(disruption =>
        disruption.Stage is StalledStage.Finalization && disruption.During.Until > LastProgressAt);

    /// <summary>Whether sealing waited longer for one stall of finalization than for all blockers of its own.
    /// </summary>
    private bool FollowsFinalization() => stage is StalledStage.Sealing && disruptions.Exists(disruption =>
        disruption.Stage is StalledStage.Finalization && disruption.During.From >= LastProgressAt
        && disruption.During.Until - disruption.During.From > SimDuration
            .Max(Stall.Aftermath, samples.TotalDuration()));

    /// <param name="causeSamples">The samples of the stall's cause.</param>
    private void AddDisruption(SimTime? until, StallSample[] causeSamples)
    {
        StallCause cause = causeSamples[0].Cause;
        // A brief wait for a run's first seal is no stall, as the whole pipeline has to fill.
        if (stage is StalledStage.Sealing && LastProgressAt == SimTime.Zero && cause.HasTrait(CauseTrait.Residual)
            && sampledAt - LastProgressAt < Stall.Aftermath) return;
        bool isAftermath = (until is not null && cause.HasTrait(CauseTrait.Residual))
            || causeSamples.All(StallSamples.IsCausedByRepair);
        if (isAftermath && FollowsFinalization()) return;
        SimDuration held = causeSamples.TotalDuration();
        // Skip the beginning if the nodes that began the stall are not those that sustained it.
        var commonestNodes = causeSamples.GroupBy(sample => string.Join(' ', NamesIn(sample.Blocker)))
            .MaxBy(StallSamples.TotalDuration)!;
        if (!cause.HasTrait(CauseTrait.Accumulates))
        {
            if (until is null) causeSamples = StallSamples.InLastState(causeSamples);
            else if (NamesIn(causeSamples[0].Blocker).Except(NamesIn(commonestNodes.First().Blocker)).Any())
                causeSamples = [.. commonestNodes];
        }

        // Failed leaders and refusals accumulate, so they need the last or the fullest sample. For other blockers the
        // maximum is a tie, which gives the first sample, from before any repair.
        Blocker blocker = cause is StallCause.UnavailableLeaders
            ? causeSamples[^1].Blocker
            : causeSamples.MaxBy(CountRefusals).Blocker;
        // A fault may have begun the stall, or have come later and sustained it.
        FaultKinds faults = blocker.Faults | causeSamples.GroupBy(sample => sample.Blocker.Faults)
            .MaxBy(StallSamples.TotalDuration)!.Key;
        if (blocker.Timeout > SimDuration.Zero) cause = StallCause.TimeoutBackOff;
        // Each disruption gets its own blocker, by which a symptom's cause leads back to it.
        blocker = blocker with { Cause = cause, Faults = faults };
        disruptions.Add(
            new Disruption(stage, new Outage(LastProgressAt, until), viewAtLastProgress.Value, blocker, held)
            {
                SeenAt = causeSamples[0].At,
                WasDiagnosed = WasDiagnosed,
            });
    }
}
