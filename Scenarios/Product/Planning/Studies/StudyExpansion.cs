using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Expands an <c>upgrade-study</c> into the keys of an ordinary scenario with a grid.</summary>
internal sealed class StudyExpansion
{
    private const string OldVersion = "0.41.0";
    private const string NewVersion = "0.42.0";

    private readonly StudyClock clock;

    /// <summary>In simulated time, like the next four.</summary>
    private readonly WrittenStudy study;
    private readonly StudyWorld world;
    private readonly StudyWaves waves;
    private readonly StudySchedule schedule;
    private readonly StudyPeriod period;

    private StudyExpansion(WrittenScenario text, StudyClock clock, Profile profile, Closure files)
    {
        this.clock = clock;
        study = clock.Compressed();
        world = new StudyWorld(text, study, profile, files);
        waves = new StudyWaves(study, world);
        schedule = new StudySchedule(study, world, waves, clock);
        period = new StudyPeriod(text, study.At, schedule, clock);
    }

    /// <summary>The scenario that a study stands for.</summary>
    /// <exception cref="ScenarioException">The study contradicts itself or the scenario's other keys.</exception>
    public static WrittenScenario Of(WrittenScenario text, WrittenStudy study, Profile profile, Closure files)
    {
        StudyWorld world = new(text, study, profile, files);
        StudyWaves waves = new(study, world);
        StudyClock clock = new(text, study, world, waves);
        StudyExpansion expansion = new(text, clock, profile, files);
        RealStudy real = new(study, world, waves, expansion.schedule, clock, expansion.period);
        YamlMapping expanded = StudyNetwork.WithGossip(expansion.Over(text), profile, study.At);
        return ScenarioFormat.Section.Read(expanded) with
        {
            Expanded = new ExpandedStudy(expanded, StudyText.Assumptions(real),
                [
                    .. clock.Notes, .. world.Notes, .. waves.Notes, .. expansion.period.Notes,
                    .. StudyNotes.OldBackups(real), .. StudyNotes.FewAffectedChunks(real),
                    .. StudyNotes.IdleStop(study),
                ],
                SimTime.Zero + expansion.schedule.ActivationTime),
        };
    }

    /// <summary>Generated YAML as if all of it were written at one place of the user's file.</summary>
    public static YamlNode Parse(Place at, string yaml) =>
        MovedTo(at, YamlText.Parse(new InputFile(at.File, [], yaml)));

    private static YamlNode MovedTo(Place at, YamlNode node) => node switch
    {
        YamlScalar scalar => new YamlScalar(at, scalar.Text, scalar.IsQuoted),
        YamlList list => new YamlList(at, [.. list.Items.Select(item => MovedTo(at, item))]),
        YamlMapping mapping => new YamlMapping(at, [.. mapping.Entries.Select(entry =>
            new YamlEntry((YamlScalar)MovedTo(at, entry.Key), MovedTo(at, entry.Value)))]),
        _ => throw new ArgumentOutOfRangeException(nameof(node)),
    };

    private YamlNode Parse(FormattableString yaml) => Parse(study.At, FormattableString.Invariant(yaml));

    private YamlMapping Over(WrittenScenario text)
    {
        YamlMapping written = text.Source!;
        if (clock.Compression is { } compression)
            written = written.With(CompressionFormat.Key.Key, Parse(study.At, CompressionFormat.TextOf(compression)));
        Place windowAt = written.Find(DivergenceWindowFormat.Key.Key)?.At ?? study.At;
        return written.With(StudyFormat.Key.Key, null)
            .With(WorldFormat.Pipeline.Key, world.Pipeline)
            .With(WorldFormat.Epoch.Key, Epoch() with { At = written.Find(WorldFormat.Epoch.Key)?.At ?? study.At })
            .With("state", schedule.FirstEpochViews == 0 ? null : FirstEpoch())
            .With(WorldFormat.Protocol.Key,
                Layers.Merged(ProtocolFormat.Section, study.At, Protocol(), written.Find(WorldFormat.Protocol.Key)))
            .With("upgrade", Upgrade())
            .With("grid", Parse($"{{ strategies: [ {string.Join(", ", study.Strategies.Select(Strategy))} ] }}"))
            .With(DivergenceWindowFormat.Key.Key, Parse(windowAt, DivergenceWindowFormat.TextOf(period.Window)))
            .With("duration", period.Duration)
            .With("may-halt", written.Find("may-halt") ?? Parse($"true"));
    }

    private YamlNode FirstEpoch() => Parse(
        $"{{ view: 0, final-view: {schedule.FirstEpochViews - 1}, staking-ends: {schedule.FirstStakingViews - 1} }}");

    private YamlNode Epoch()
    {
        SimDuration length = schedule.TimeOf(schedule.EpochViews);
        return length == StudySchedule.Seconds(length)
            ? Parse($"{{ views: {schedule.EpochViews}, target-view-time: {GoDuration.FormatFlag(world.TargetView)} }}")
            : Parse($"{{ views: {schedule.EpochViews}, target-duration: {Math.Round(length.TotalSeconds)}s }}");
    }

    private YamlNode Protocol()
    {
        string joiners = StudyText.Names(world.Joiners);
        string members = world.Joiners.Count switch
        {
            0 => "",
            1 => $"{{ of: {{ nodes: {joiners} }}, joins: 1 }}",
            var count => FormattableString.Invariant($"{{ of: {{ nodes: {joiners}, count: {(count + 1) / 2} }}, ")
                + $"joins: 1 }}, {{ of: {{ nodes: {joiners} }}, joins: 2 }}",
        };
        // flow-go's joiners poll once a minute, which is longer than a DKG phase here.
        string joining = members.Length > 0 ? $", join-poll-interval: 2s, members: [ {members} ]" : "";
        string phases = FormattableString.Invariant(
            $"staking-views: {schedule.StakingViews}, dkg-phase-views: {schedule.DkgPhaseViews}");
        return Parse(
            $"{{ {phases}, safety-threshold: {StudySchedule.SafetyThreshold}, extension-views: 100{joining} }}");
    }

    /// <summary>What all strategies share, so that they meet the same random events.</summary>
    private YamlMapping Upgrade()
    {
        YamlMapping operators = study.Operators;
        if (study.RestartsEvery is { } every)
        {
            foreach ((string role, _) in NodesFormat.Roles)
                operators = operators.With($"{role}-crash-every", Parse($"{StudyText.Of(every)}"));
        }

        if (study is not { RestartsEvery: null, Restores: null })
            operators = operators.With("quiet-dkg", Parse($"true"));

        long onNew = world.Joiners.Count > 0 ? StudyFormat.Everything - study.Joiners!.OnOldImage : 0;
        string joiners = StudyText.Names(world.Joiners);
        return new YamlMapping(study.At, [])
            .With("initial", onNew == 0 ? null
                : Parse($"[ {{ image: new, of: {{ nodes: {joiners} }}, chance: {Scalars.Percent.TextOf(onNew)} }} ]"))
            .With("operators", operators.With("restores", study.Restores))
            .With("affected-chunks", Parse($"by-height"));
    }

    private string Strategy(StrategySetup setup)
    {
        PlannedChange change = new(NewVersion, schedule.Activation, study.Change.ChunksAffected / 1e6)
        {
            Time = StudySchedule.Seconds(schedule.ActivationTime),
            Difference = study.Change.Difference,
        };
        string bugs = study.Change.Bug is { } bug
            ? FormattableString.Invariant(
                $", bugs: [ {{ name: bug, chance: {bug.ChunksAffected / 1e6:0.######}, effect: {bug.Effect}")
                + DifferenceFormat.Yaml(bug.Difference)
                + FormattableString.Invariant($", below-height: {period.LastBugHeight + 1} }} ]")
            : "";
        IEnumerable<string> rollouts = NodesFormat.Roles.Select(role => role.Role).Except(setup.StopsAtActivation)
            .Select(role => waves.RolloutOf(role, schedule.WavesFrom));
        if (schedule.StagedAt is { } staged)
            rollouts = rollouts.Concat(NodesFormat.Roles.Select(role => waves.StagingOf(role.Role, staged)));
        string governance = setup.Governance(change);
        return $"{{ name: {setup.Name}, "
            + (governance.Length > 0 ? $"protocol: {{ governance: [ {governance} ] }}, " : "")
            + $"upgrade: {{ strategy: {{ name: {setup.Name}{setup.Options} }}, "
            + $"images: [ {{ name: old, version: {OldVersion}{(study.StopsLate ? "" : setup.OldSupport)} }}, "
            + $"{{ name: new, version: {NewVersion}{setup.NewImage(change)}{bugs}{study.Change.Costs.OfImage} }} ], "
            + (governance.Length > 0 ? "releases: [ { image: new, at: 0s } ], " : "")
            + (setup.HasActivation ? "" : "reference: network, ")
            + $"rollouts: [ {string.Join(", ", rollouts)} ] }} }}";
    }
}
