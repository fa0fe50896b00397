using FlowSim.Faults;
using FlowSim.Specs;

namespace FlowSim;

/// <summary>When the DKGs of a run take place by the epochs' targets.</summary>
/// <remarks>The periods follow from the spec alone, so they are the same whatever happens in a run.</remarks>
internal static class DkgPeriods
{
    /// <summary>When a role has no random crashes and restores, in the epochs that begin by a time. The periods do not
    /// overlap.</summary>
    /// <remarks>One restart can cost a key share or the whole DKG: consensus nodes take part in it, and access and
    /// collection nodes carry their transactions.</remarks>
    public static IEnumerable<Window> Pauses(RunSpec spec, Role role, SimTime by) =>
        spec is { Upgrade.Operators.QuietDkg: true, Protocol: not null }
        && role is Role.Consensus or Role.Collection or Role.Access
            ? Of(spec, by)
            : [];

    /// <summary>The planned DKGs with half a phase around each: views deviate from their schedule, and the result still
    /// has to be submitted after the third phase.</summary>
    private static IEnumerable<Window> Of(RunSpec spec, SimTime by)
    {
        SimTime reached = SimTime.Zero;
        for (int epoch = 0; epoch < spec.Epochs.Count && reached <= by; epoch++)
        {
            EpochTiming timing = spec.Epochs[epoch];
            SimTime end = SimTime.FromSeconds(timing.TargetEnd);
            SimDuration length = SimDuration.FromSeconds((long)timing.TargetDurationSeconds);
            long staking = (long)spec.Protocol!.StakingViewsOf(epoch);
            long phase = (long)spec.Protocol.DkgPhaseViews;
            SimTime begin = end - length;
            if (epoch > 0 || !spec.Protocol.BeginsCommitted)
            {
                yield return new Window(
                    SimTime.Max(reached, begin + length.Times(staking - phase / 2, (long)timing.Views)),
                    SimTime.Min(end, begin + length.Times(staking + 7 * phase / 2, (long)timing.Views)));
            }

            reached = SimTime.Max(reached, end);
        }
    }
}
