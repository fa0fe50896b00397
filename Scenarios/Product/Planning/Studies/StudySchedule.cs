using System.Numerics;
using FlowSim.Analysis.Comparison;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>When everything in an upgrade study happens, in simulated time at the target view time. It is the same for
/// all strategies, and does not depend on the scenario's <c>duration</c>.</summary>
/// <remarks>
/// In order: the history that backups and staged images need; the setup phase of epoch 0, in which the early joiners
/// arrive; the waves, with the first switchover before or among them; activation; the setup phase of epoch 1, in which
/// the late joiners arrive; the second switchover. No planned restart falls into a DKG. An epoch transition that the
/// study does not need lies after the window.
/// </remarks>
internal sealed class StudySchedule
{
    /// <summary>Views before an epoch's end by which the next must be committed.</summary>
    public const long SafetyThreshold = 20;

    private static readonly SimDuration Longest = SimDuration.FromSeconds(360 * 86_400);

    /// <summary>The view time for which the lengths below are chosen; they grow with a longer one.</summary>
    private static readonly SimDuration UsualView = SimDuration.FromMilliseconds(800);

    private readonly SimDuration view;

    /// <exception cref="ScenarioException">The study would last longer than a run can.</exception>
    public StudySchedule(WrittenStudy study, StudyWorld world, StudyWaves waves, StudyClock clock)
    {
        view = world.TargetView;
        // Until a transaction or a service event is sealed, with a margin.
        SimDuration seal = Scaled(20);
        // The first phase also has to cover the seal of the setup event and the joiners' bootstrap.
        DkgPhaseViews = ViewsIn(SimDuration.Max(Scaled(32), clock.Simulated(clock.DkgPhase(world.DkgPhase))));
        SimDuration dkg = TimeOf(3 * DkgPhaseViews);
        SimDuration transition = dkg + seal + seal + TimeOf(SafetyThreshold);

        // The first node to get the new image must be able to restore a backup of full age.
        SimDuration tail = clock.Simulated(clock.RestoreTail);
        SimDuration staged = study.Rollout.Staged ?? SimDuration.Zero;
        SimDuration history = Seconds((clock.HasRealDurations ? tail : SimDuration.Zero)
            + SimDuration.Max(SimDuration.Zero, staged - waves.Length));
        SimDuration firstSetup = SimDuration.Max(Scaled(12), Seconds(history) - Seconds(dkg));
        SimDuration half = waves.Length.Times(1, 2);
        bool hasSwitchover = study.Rollout.CrossesSwitchover || world.Joiners.Count > 0;
        if (hasSwitchover)
        {
            SimDuration earliest = firstSetup + transition;
            FirstStakingViews = ViewsIn(firstSetup);
            FirstEpochViews = Whole(ViewsIn(study.Rollout.CrossesSwitchover
                ? SimDuration.Max(earliest, firstSetup + dkg + seal + half)
                : earliest));
        }

        SimDuration switchover = TimeOf(FirstEpochViews);
        WavesFrom = Seconds(study.Rollout.CrossesSwitchover ? switchover - half
            : hasSwitchover ? switchover + seal
            : SimDuration.Max(history, seal + seal + TimeOf(SafetyThreshold)));
        Activation = ViewsIn(WavesFrom + waves.Length + clock.Simulated(seal));
        StagedAt = study.Rollout.Staged is null ? null : Seconds(ActivationTime - staged);

        // By then the nodes that stop at activation are back. Under hcu there are two swaps in a row: verification
        // nodes reach the height only once the execution nodes are back. Catching up adds a quarter.
        SimDuration swap = world.SwapDelay + world.LoadState;
        SimDuration activated = ActivationTime + HeightLag(study, world);
        SimDuration settled = activated + swap.Times(5, 4) + seal + world.SwapDelay + seal;
        SimDuration last = study.Change.Costs == ReleaseCosts.None ? settled : settled + ImpactPeriods.Settling;
        if (study.Restores is not null)
            last = SimDuration.Max(last, activated + world.Downtime + world.LoadState + tail);

        bool hasLateJoiners = world.Joiners.Count > 1;
        SimDuration secondSetup = hasLateJoiners ? settled : last + DivergenceWindow.FollowUp + seal + seal;
        if (secondSetup + transition + swap > clock.Simulated(Longest))
            throw study.At.Error("this study would last longer than a year; write shorter times");
        StakingViews = ViewsIn(secondSetup - switchover);
        EpochViews = Whole(StakingViews + ViewsIn(transition));
        // Late joiners on the old image are swapped; under hcu a verification node only once it is assigned a chunk.
        if (hasLateJoiners)
            last = SimDuration.Max(last, seal + SimDuration.Max(
                settled + swap, TimeOf(FirstEpochViews + EpochViews) + world.SwapDelay));
        WindowFrom = SimDuration.Min(StagedAt ?? WavesFrom,
            world.Joiners.Count > 0 ? firstSetup - Scaled(2) : WavesFrom - Seconds(clock.Simulated(Scaled(10))));
        WindowUntil = Seconds(last + DivergenceWindow.FollowUp);
    }

    /// <summary>Views of epoch 0; 0 if it is as long as the others and ends after the window.</summary>
    public long FirstEpochViews { get; }

    public long FirstStakingViews { get; }

    /// <summary>Views of every other epoch.</summary>
    public long EpochViews { get; }

    public long StakingViews { get; }

    public long DkgPhaseViews { get; }

    public SimDuration WavesFrom { get; }

    /// <summary>When the new image is put on all disks; null if it is not.</summary>
    public SimDuration? StagedAt { get; }

    /// <summary>The first height, or view, under the new rules.</summary>
    public long Activation { get; }

    public SimDuration ActivationTime => TimeOf(Activation);

    public SimDuration WindowFrom { get; }

    public SimDuration WindowUntil { get; }

    public SimDuration TimeOf(long views) => view.Times(views);

    /// <summary>Rounded up to whole seconds.</summary>
    public static SimDuration Seconds(SimDuration time) => SimDuration.FromSeconds(
        (time.Nanoseconds + SimDuration.NanosecondsPerSecond - 1) / SimDuration.NanosecondsPerSecond);

    /// <summary>How much later than a view the same height is expected. An offline leader costs two blocks and
    /// misses more while it catches up; each consensus node is offline for its wave and whenever it restarts.
    /// </summary>
    private SimDuration HeightLag(WrittenStudy study, StudyWorld world)
    {
        SimDuration offline = world.Downtime;
        if (study.RestartsEvery is { } every)
            offline += ActivationTime.Times(long.Min(world.Downtime.Nanoseconds, every.Nanoseconds), every.Nanoseconds);
        return offline.Times(3);
    }

    private SimDuration Scaled(long seconds) =>
        Seconds(SimDuration.FromSeconds(seconds).Times(SimDuration.Max(view, UsualView).Nanoseconds,
            UsualView.Nanoseconds));

    private long ViewsIn(SimDuration time) => (time.Nanoseconds + view.Nanoseconds - 1) / view.Nanoseconds;

    /// <summary>An epoch lasts whole seconds: a few more views make it so, unless the view time is odd.</summary>
    private long Whole(long views)
    {
        const long LargestStep = 20;
        long step = SimDuration.NanosecondsPerSecond
            / (long)BigInteger.GreatestCommonDivisor(view.Nanoseconds, SimDuration.NanosecondsPerSecond);
        return step <= LargestStep ? (views + step - 1) / step * step : views;
    }
}
