using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static FlowSim.Scenarios.Reading.Yaml;

namespace FlowSim.Scenarios.Planning;

/// <summary>Expands an <c>upgrade-study</c> into the keys of an ordinary scenario with a grid.</summary>
internal static class StudyExpansion
{
    private const string OldVersion = "0.41.0";
    private const string NewVersion = "0.42.0";

    /// <summary>The scenario that a study stands for.</summary>
    /// <exception cref="ScenarioException">The study contradicts itself or the scenario's other keys.</exception>
    public static WrittenScenario Of(WrittenScenario text, WrittenStudy study, Profile profile, Closure files)
    {
        StudyWorld world = new(text, study, profile, files);
        StudyWaves waves = new(study, world);
        StudyClock clock = new(text, study, world, waves);
        WrittenStudy simulated = clock.Compressed();
        StudySchedule schedule = new(simulated, new StudyWorld(text, simulated, profile, files), clock);
        RealStudy real = new(study, world, waves, schedule, clock, new StudyPeriod(text, study.At, schedule, clock));
        YamlMapping expanded = Over(text.Source!, simulated, schedule, real.Period, clock);
        return ScenarioFormat.Section.Read(expanded) with
        {
            Expanded = new ExpandedStudy(expanded, StudyText.Assumptions(real),
                [
                    .. clock.Notes, .. world.Notes, .. waves.Notes, .. real.Period.Notes,
                    .. StudyNotes.OldBackups(real), .. StudyNotes.FewAffectedChunks(real),
                    .. StudyNotes.IdleStop(study),
                ],
                SimTime.Zero + schedule.ActivationTime),
        };
    }

    /// <summary>The scenario's keys with those of its study, which is in simulated time from here on.</summary>
    private static YamlMapping Over(
        YamlMapping written, WrittenStudy study, StudySchedule schedule, StudyPeriod period, StudyClock clock)
    {
        Place PlaceOf(Field field) => written.Find(field.Key)?.At ?? study.At;
        YamlNode Under(Field field, YamlMapping own) =>
            Layers.Merged(field.Shape, study.At, At(study.At, own), written.Find(field.Key));
        static bool NamesBroadcast(YamlMapping world) =>
            (world.Find(WorldFormat.Network.Key) as YamlMapping)?.Find(NetworkFormat.Broadcast.Key) is not null;

        if (clock.Compression is { } compression)
            written = written.With(CompressionFormat.Key.Key, At(study.At, CompressionFormat.Written(compression)));
        YamlMapping expanded = written.With(StudyFormat.Key.Key, null)
            .With(WorldFormat.Pipeline.Key, schedule.World.Pipeline)
            .With(WorldFormat.Epoch.Key, At(study.At, Epoch(schedule))! with { At = PlaceOf(WorldFormat.Epoch) })
            .With("state", schedule.FirstEpochViews == 0 ? null : At(study.At, Mapping(("view", 0),
                ("final-view", schedule.FirstEpochViews - 1), ("staking-ends", schedule.FirstStakingViews - 1))))
            .With(WorldFormat.Protocol.Key, Under(WorldFormat.Protocol, Protocol(schedule)))
            .With("upgrade", Events(study, schedule.World))
            .With("grid", At(study.At, Mapping(("strategies",
                study.Strategies.Select(strategy => Arm(study, strategy, schedule, period.LastBugHeight))))))
            .With(DivergenceWindowFormat.Key.Key,
                At(PlaceOf(DivergenceWindowFormat.Key), DivergenceWindowFormat.Written(period.Window)))
            .With("duration", period.Duration)
            .With("may-halt", written.Find("may-halt") ?? At(study.At, true));
        return NamesBroadcast(written) || NamesBroadcast(schedule.World.Profile.World) ? expanded : expanded.With(
            WorldFormat.Network.Key, Under(WorldFormat.Network, Mapping((NetworkFormat.Broadcast.Key, "gossip"))));
    }

    private static YamlMapping Epoch(StudySchedule schedule)
    {
        SimDuration length = schedule.TimeOf(schedule.EpochViews);
        return Mapping(("views", schedule.EpochViews), length == StudySchedule.Seconds(length)
            ? ("target-view-time", GoDuration.FormatFlag(schedule.World.TargetView))
            : ("target-duration", FormattableString.Invariant($"{Math.Round(length.TotalSeconds)}s")));
    }

    private static YamlMapping Protocol(StudySchedule schedule)
    {
        int count = schedule.World.Joiners.Count;
        YamlMapping joiners = UpgradePlan.Named(schedule.World.Joiners.Select(node => node.Name));
        YamlMapping[] groups = [joiners.With("count", count > 1 ? (count + 1) / 2 : null), joiners];
        return Mapping(("staking-views", schedule.StakingViews), ("dkg-phase-views", schedule.DkgPhaseViews),
            ("safety-threshold", StudySchedule.SafetyThreshold), ("extension-views", 100),
            // flow-go's joiners poll once a minute, which is longer than a DKG phase here.
            ("join-poll-interval", count > 0 ? "2s" : null),
            ("members", groups.Take(count).Select((group, i) => Mapping(("of", group), ("joins", i + 1)))));
    }

    /// <summary>The keys of <c>upgrade</c> that all strategies share, so that they meet the same random events.
    /// </summary>
    private static YamlMapping Events(WrittenStudy study, StudyWorld world)
    {
        YamlMapping operators = NodesFormat.Roles.Aggregate(study.Operators,
            (all, role) => all.With($"{role.Name}-crash-every", At(study.At, study.RestartsEvery)));
        long onNew = world.Joiners.Count > 0 ? StudyFormat.Everything - study.Joiners!.OnOldImage : 0;
        return new YamlMapping(study.At, [])
            .With("initial", onNew == 0 ? null : At(study.At, List(Mapping(("image", "new"),
                ("of", UpgradePlan.Named(world.Joiners.Select(node => node.Name))),
                ("chance", Scalars.Percent.TextOf(onNew))))))
            .With("operators", operators
                .With("quiet-dkg", At(study.At, study is not { RestartsEvery: null, Restores: null }))
                .With("restores", study.Restores))
            .With("affected-chunks", At(study.At, "by-height"));
    }

    /// <summary>The name, <c>protocol</c> and <c>upgrade</c> of one strategy.</summary>
    private static YamlMapping Arm(
        WrittenStudy study, StrategySetup strategy, StudySchedule schedule, ulong lastBugHeight)
    {
        UpgradePlan plan = strategy.PlanFor(new(NewVersion, schedule.Activation, study.Change.ChunksAffected / 1e6,
            StudySchedule.Seconds(schedule.ActivationTime), study.Change.Difference));
        if (study.Change.Bug is { } bug)
            plan = plan.WithBug("bug", bug.ChunksAffected / 1e6, ("effect", bug.Effect),
                DifferenceFormat.Entry(bug.Difference), ("below-height", lastBugHeight + 1));
        plan = plan with
        {
            Old = study.StopsLate ? Mapping() : plan.Old,
            New = plan.New.With(study.Change.Costs.OfImage),
            Rollouts = new StudyWaves(study, schedule.World).Rollouts(strategy, schedule),
        };
        YamlNode[] images = [plan.Image("old", OldVersion, isNew: false), plan.Image("new", NewVersion, isNew: true)];
        return Mapping(("name", strategy.Name),
            ("protocol", plan.Governance.Count > 0 ? Mapping(("governance", plan.Governance)) : null),
            ("upgrade", plan.Written(images, "new", StudyText.Of)));
    }
}
