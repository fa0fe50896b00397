using FlowSim.Faults;
using FlowSim.Specs;

namespace FlowSim;

/// <summary>When the DKGs of a run take place by the epochs' targets.</summary>
/// <remarks>The periods follow from the spec alone, so they are the same whatever happens in a run.</remarks>
internal static class DkgPeriods
{
    /// <summary>Whether one restart in a role can cost a key share or the whole DKG: consensus nodes take part in it,
    /// and access and collection nodes carry their transactions.</summary>
    public static bool DependsOn(Role role) => role is Role.Consensus or Role.Collection or Role.Access;

    /// <summary>Whether an instant is within half a phase of a planned DKG: views deviate from their schedule, and the
    /// result still has to be submitted after the third phase.</summary>
    public static bool Contain(RunSpec spec, SimTime at)
    {
        if (spec.Protocol is not { } protocol) return false;
        for (int epoch = 0; epoch < spec.Epochs.Count; epoch++)
        {
            EpochTiming timing = spec.Epochs[epoch];
            if (timing.DurationRemaining(at) <= SimDuration.Zero) continue;
            if (epoch == 0 && protocol.BeginsCommitted) return false;
            SimTime end = SimTime.FromSeconds(timing.TargetEnd);
            SimDuration length = SimDuration.FromSeconds((long)timing.TargetDurationSeconds);
            (long staking, long phase) = ((long)protocol.StakingViewsOf(epoch), (long)protocol.DkgPhaseViews);
            SimTime begin = end - length;
            return new Window(begin + length.Times(staking - phase / 2, (long)timing.Views),
                begin + length.Times(staking + 7 * phase / 2, (long)timing.Views)).Contains(at);
        }

        return false;
    }
}
