using FlowSim.Faults;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim;

/// <summary>The scheduled DKG periods of a run, from the epochs' target times.</summary>
/// <remarks>The periods follow from the spec alone, so they are the same whatever happens in a run.</remarks>
internal static class DkgPeriods
{
    /// <summary>The non-overlapping DKG periods in which a role has no random crashes or restores. Covers the epochs
    /// that begin by the given time.</summary>
    /// <remarks>One restart can lose a key share or make the DKG fail: consensus nodes take part in it, and access and
    /// collection nodes carry their transactions.</remarks>
    public static IEnumerable<Window> QuietPeriods(RunSpec spec, Role role, SimTime until)
    {
        bool operatorsAvoidDkg = spec is { Upgrade.Operators.QuietDkg: true, Protocol: not null };
        return operatorsAvoidDkg && role is Role.Consensus or Role.Collection or Role.Access
            ? PlannedPeriods(spec, until) : [];
    }

    /// <summary>The planned DKG periods, padded by half a phase on each side: views deviate from their schedule, and
    /// the result is submitted after the third phase.</summary>
    private static IEnumerable<Window> PlannedPeriods(RunSpec spec, SimTime until)
    {
        SimTime epochStart = SimTime.Zero;
        SporkPlan? spork = spec.Upgrade!.Strategy.Spork;
        SimTime sporkAt = spork?.At ?? SimTime.Never;
        int epoch = 0;
        for (; epoch < spec.Epochs.Count && epochStart <= until && epochStart < sporkAt; epoch++)
        {
            EpochTiming timing = spec.Epochs[epoch];
            SimTime end = SimTime.FromSeconds(timing.TargetEnd);
            Window dkg = PaddedPeriod(spec.Protocol!, epoch, timing, end, epochStart);
            bool endedBeforeRun = epoch == 0 && spec.Protocol!.BeginsCommitted;
            if (!endedBeforeRun && dkg.From < sporkAt)
                yield return new Window(dkg.From, SimTime.Min(dkg.Until, sporkAt));
            epochStart = SimTime.Max(epochStart, end);
        }

        if (spork is null) yield break;
        // A spork starts a new epoch schedule.
        for (epochStart = sporkAt + spork.Preparation; epoch < spec.MaxEpochs() && epochStart <= until; epoch++)
        {
            SimTime end = epochStart + SimDuration.FromSeconds((long)spec.Epochs[^1].TargetDurationSeconds);
            yield return PaddedPeriod(spec.Protocol!, epoch, spec.Epochs[^1], end, epochStart);
            epochStart = end;
        }
    }

    private static Window PaddedPeriod(ProtocolSpec protocol, int epoch, EpochTiming timing, SimTime end,
        SimTime earliest)
    {
        SimDuration length = SimDuration.FromSeconds((long)timing.TargetDurationSeconds);
        (long stakingViews, long phaseViews) = ((long)protocol.StakingViewsOf(epoch), (long)protocol.DkgPhaseViews);
        SimTime begin = end - length;
        SimTime from = begin + length.Times(stakingViews - phaseViews / 2, (long)timing.Views);
        SimTime threeAndAHalfPhases = begin + length.Times(stakingViews + 7 * phaseViews / 2, (long)timing.Views);
        return new Window(SimTime.Max(earliest, from), SimTime.Min(end, threeAndAHalfPhases));
    }
}
