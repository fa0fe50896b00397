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
/// study does not need lies after the window. The window of a short study ends after the last of these steps, that of a
/// longer one half a rollout after activation, or once all backups are newer than the activation.
/// </remarks>
internal sealed class StudySchedule
{
    /// <summary>Views before an epoch's end by which the next must be committed.</summary>
    public const long SafetyThreshold = 20;

    private static readonly SimDuration Longest = SimDuration.FromSeconds(360 * 86_400);

    /// <summary>The view time for which the lengths below are chosen; they grow with a longer one.</summary>
    private static readonly SimDuration UsualView = SimDuration.FromMilliseconds(800);

    private readonly SimDuration view;
    private readonly WrittenStudy study;
    private readonly StudyWorld world;
    private readonly StudyClock clock;

    /// <summary>Until a transaction or a service event is sealed, with a margin.</summary>
    private readonly SimDuration seal;

    /// <summary>From the setup phase of an epoch until its end, at least.</summary>
    private readonly SimDuration transition;

    /// <exception cref="ScenarioException">The study would last longer than a run can.</exception>
    public StudySchedule(WrittenStudy study, StudyWorld world, StudyClock clock)
    {
        StudyWaves waves = new(study, world);
        (this.study, this.world, this.clock, view) = (study, world, clock, world.TargetView);
        seal = Scaled(20);
        // The first phase also has to cover the seal of the setup event and the joiners' bootstrap.
        DkgPhaseViews = ViewsIn(SimDuration.Max(Scaled(32), clock.Simulated(clock.DkgPhase(world.DkgPhase))));
        transition = TimeOf(3 * DkgPhaseViews) + seal + seal + TimeOf(SafetyThreshold);
        SimDuration? rollout = clock.CompressibleRollout;
        (SimDuration firstSetup, FirstEpochViews, SimDuration wavesFrom) =
            rollout is null ? ShortestLead(waves) : ProportionalLead(rollout.Value);
        FirstStakingViews = FirstEpochViews > 0 ? ViewsIn(firstSetup) : 0;
        WavesFrom = StudyClock.Milliseconds(wavesFrom);
        SimDuration planned = wavesFrom + (rollout is null ? waves.Length + clock.Simulated(seal)
            : clock.Exact(rollout.Value + seal));
        Activation = ViewsIn(planned);

        SimDuration? stagedAt = study.Rollout.Staged is not { } staged ? null
            : rollout is null ? Seconds(ActivationTime - staged)
            : planned - clock.Exact(clock.Staged);
        StagedAt = stagedAt is null ? null : StudyClock.Milliseconds(stagedAt.Value);
        WindowFrom = SimDuration.Min(stagedAt ?? wavesFrom, world.Joiners.Count > 0
            ? firstSetup - (rollout is null ? Scaled(2) : clock.Exact(Scaled(2)))
            : wavesFrom - (rollout is null ? Seconds(clock.Simulated(Scaled(10))) : clock.Exact(Scaled(10))));

        // By then the nodes that stop at activation are back. Under hcu there are two swaps in a row: verification
        // nodes reach the height only once the execution nodes are back. Catching up adds a quarter.
        SimDuration swap = world.SwapDelay + world.LoadState;
        SimDuration activated = ActivationTime + HeightLag();
        SimDuration settled = activated + swap.Times(5, 4) + seal + world.SwapDelay + seal;
        SimDuration last = study.Change.Costs == ReleaseCosts.None ? settled : settled + ImpactPeriods.Settling;
        if (study.Restores is not null)
            last = SimDuration.Max(
                last, activated + world.Downtime + world.LoadState + clock.Simulated(clock.RestoreTail));
        if (rollout is not null)
            WindowUntil = planned + clock.Exact(SimDuration.Max(rollout.Value.Times(1, 2), clock.RestoreTail));

        bool hasLateJoiners = world.Joiners.Count > 1;
        SimDuration secondSetup = hasLateJoiners
            ? SimDuration.Max(settled, planned + clock.Exact(rollout ?? SimDuration.Zero).Times(1, 5))
            : SimDuration.Max(last, WindowUntil) + DivergenceWindow.FollowUp + seal + seal;
        if (SimDuration.Max(secondSetup + transition + swap, WindowUntil) > clock.Simulated(Longest))
            throw study.At.Error("this study would last longer than a year; write shorter times");
        StakingViews = ViewsIn(secondSetup - TimeOf(FirstEpochViews));
        EpochViews = Whole(StakingViews + ViewsIn(transition));
        // Late joiners on the old image are swapped; under hcu a verification node only once it is assigned a chunk.
        if (hasLateJoiners && rollout is null)
            last = SimDuration.Max(last, seal + SimDuration.Max(
                settled + swap, TimeOf(FirstEpochViews + EpochViews) + world.SwapDelay));
        if (rollout is null) WindowUntil = Seconds(last);
        End = Seconds(SimDuration.Max(last, WindowUntil) + DivergenceWindow.FollowUp);
    }

    /// <summary>The network, in simulated time.</summary>
    public StudyWorld World => world;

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

    /// <summary>When a run ends at the earliest. It goes on while the blocks of the window are being executed.
    /// </summary>
    public SimDuration End { get; }

    /// <summary>The window of a period, with the last block that is planned in it.</summary>
    public DivergenceWindow WindowOf(SimDuration from, SimDuration until) =>
        new(SimTime.Zero + from, SimTime.Zero + until)
        {
            LastHeight = (ulong)long.Max(1, until.Nanoseconds / view.Nanoseconds),
        };

    public SimDuration TimeOf(long views) => view.Times(views);

    /// <summary>Rounded up to whole seconds.</summary>
    public static SimDuration Seconds(SimDuration time) => SimDuration.FromSeconds(
        (time.Nanoseconds + SimDuration.NanosecondsPerSecond - 1) / SimDuration.NanosecondsPerSecond);

    /// <summary>What precedes the waves of a short study: no more than the protocol needs.</summary>
    private (SimDuration FirstSetup, long FirstEpochViews, SimDuration WavesFrom) ShortestLead(StudyWaves waves)
    {
        SimDuration dkg = TimeOf(3 * DkgPhaseViews);
        SimDuration history = Seconds(
            SimDuration.Max(SimDuration.Zero, (study.Rollout.Staged ?? SimDuration.Zero) - waves.Length));
        SimDuration setup = SimDuration.Max(Scaled(12), history - Seconds(dkg));
        if (!HasSwitchover) return (setup, 0, Seconds(SimDuration.Max(history, seal + seal + TimeOf(SafetyThreshold))));
        SimDuration half = waves.Length.Times(1, 2);
        long views = Whole(ViewsIn(study.Rollout.CrossesSwitchover
            ? SimDuration.Max(setup + transition, setup + dkg + seal + half)
            : setup + transition));
        return (setup, views, Seconds(study.Rollout.CrossesSwitchover ? TimeOf(views) - half : TimeOf(views) + seal));
    }

    /// <summary>The same in shares of the rollout, which leave the protocol enough time at every allowed factor.
    /// </summary>
    /// <param name="rollout">Its real length.</param>
    private (SimDuration FirstSetup, long FirstEpochViews, SimDuration WavesFrom) ProportionalLead(SimDuration rollout)
    {
        // The first node to get the new image must be able to restore a backup of full age.
        SimDuration history = (clock.HasRealDurations ? clock.RestoreTail : SimDuration.Zero)
            + SimDuration.Max(SimDuration.Zero, clock.Staged - rollout);
        SimDuration lead = clock.Exact(SimDuration.Max(history, rollout.Times(1, HasSwitchover ? 3 : 10)));
        if (!HasSwitchover) return (lead, 0, SimDuration.Max(lead, seal + seal + TimeOf(SafetyThreshold)));
        SimDuration setup = SimDuration.Max(Scaled(12), lead - clock.Exact(rollout.Times(3, 10)));
        bool crosses = study.Rollout.CrossesSwitchover;
        lead = SimDuration.Max(lead, setup + seal + (crosses ? TimeOf(3 * DkgPhaseViews) : transition));
        SimDuration switchover = crosses ? lead + clock.Exact(rollout.Times(1, 2)) : lead - seal;
        return (setup, Whole(ViewsIn(SimDuration.Max(setup + transition, switchover))), lead);
    }

    private bool HasSwitchover => study.Rollout.CrossesSwitchover || world.Joiners.Count > 0;

    /// <summary>How much later than a view the same height is expected. An offline leader costs two blocks and
    /// misses more while it catches up; each consensus node is offline for its wave and whenever it restarts.
    /// </summary>
    private SimDuration HeightLag()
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
