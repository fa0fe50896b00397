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
    public static IEnumerable<Window> Pauses(RunSpec spec, Role role, SimTime by)
    {
        bool operatorsAvoidDkg = spec is { Upgrade.Operators.QuietDkg: true, Protocol: not null };
        return operatorsAvoidDkg && role is Role.Consensus or Role.Collection or Role.Access ? Plan(spec, by) : [];
    }

    /// <summary>The planned DKG periods, padded by half a phase on each side: views deviate from their schedule, and
    /// the result is submitted after the third phase.</summary>
    private static IEnumerable<Window> Plan(RunSpec spec, SimTime by)
    {
        SimTime reached = SimTime.Zero;
        SporkPlan? spork = spec.Upgrade!.Strategy.Spork;
        SimTime cut = spork?.At ?? SimTime.Never;
        int epoch = 0;
        for (; epoch < spec.Epochs.Count && reached <= by && reached < cut; epoch++)
        {
            EpochTiming timing = spec.Epochs[epoch];
            SimTime end = SimTime.FromSeconds(timing.TargetEnd);
            Window dkg = Around(spec.Protocol!, epoch, timing, end, reached);
            bool endedBeforeRun = epoch == 0 && spec.Protocol!.BeginsCommitted;
            if (!endedBeforeRun && dkg.From < cut)
                yield return new Window(dkg.From, SimTime.Min(dkg.Until, cut));
            reached = SimTime.Max(reached, end);
        }

        if (spork is null) yield break;
        // A spork starts a new epoch schedule.
        for (reached = cut + spork.Preparation; epoch < spec.MaxEpochs() && reached <= by; epoch++)
        {
            SimTime end = reached + SimDuration.FromSeconds((long)spec.Epochs[^1].TargetDurationSeconds);
            yield return Around(spec.Protocol!, epoch, spec.Epochs[^1], end, reached);
            reached = end;
        }
    }

    private static Window Around(ProtocolSpec protocol, int epoch, EpochTiming timing, SimTime end, SimTime earliest)
    {
        SimDuration length = SimDuration.FromSeconds((long)timing.TargetDurationSeconds);
        (long staking, long phase) = ((long)protocol.StakingViewsOf(epoch), (long)protocol.DkgPhaseViews);
        SimTime begin = end - length;
        SimTime from = begin + length.Times(staking - phase / 2, (long)timing.Views);
        SimTime threeAndAHalfPhases = begin + length.Times(staking + 7 * phase / 2, (long)timing.Views);
        return new Window(SimTime.Max(earliest, from), SimTime.Min(end, threeAndAHalfPhases));
    }
}
