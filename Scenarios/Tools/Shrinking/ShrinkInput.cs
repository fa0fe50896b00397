using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Shrinking;

/// <summary>The shrinker's starting point: one run as a standalone scenario with explicit sizes.</summary>
internal static class ShrinkInput
{
    /// <summary>Scenario keys that add or compare runs; removed because the shrinker needs only one run.</summary>
    private static readonly string[] ComparisonKeys =
    [
        "tags", "decides", "limits", "margins", "conditions", "challenge", "assumed", "sweep", "sweep-each-set",
        "expanded",
    ];

    private static readonly Role[] Roles =
        [Role.Consensus, Role.Collection, Role.Execution, Role.Verification, Role.Access];

    /// <summary>Builds a standalone scenario that reproduces a run with an identical trace.</summary>
    /// <param name="question">The question of its report.</param>
    /// <exception cref="ScenarioException">The run is a cell of a map or a grid.</exception>
    public static YamlMapping Build(InputFile file, PlannedRun run, string question)
    {
        Scenario scenario = run.Scenario;
        // An upgrade study may expand to a grid too, but its arms can be extracted.
        bool isMapOrGrid = scenario.Map is not null || scenario.Grid is not null;
        if (isMapOrGrid && scenario.Arms.Count == 0)
            throw new ScenarioException($"{scenario.Name} is a map or a grid; copy the failing cell into a scenario of "
                + "its own and shrink that");
        StudyArm? arm = scenario.Arms.FirstOrDefault(studyArm => studyArm.Set == run.Set.Name);
        YamlMapping yaml = SweepLines.ExpandBoundsPerSet(LoneVariant.Build(file, scenario), scenario);
        if (arm is not null) yaml = ExtractArm(yaml, arm);
        YamlMapping source = arm is null ? LoneScenario.Read(file, scenario) : yaml;
        // An extracted arm has only one set. The run's set also gets the overrides of its variant, and its edited
        // lists.
        WrittenSet ownSet = ScenarioFormat.Section.Read(source).Sets
            .First(candidate => arm is not null || candidate.Name == run.Set.Name);
        WrittenSet set = Overrides.OverriddenByVariants(ownSet, LoneVariant.LayersOf(scenario).Above)
            .OverriddenBy(run.Set.EditedLists!);
        foreach (string key in ComparisonKeys) yaml = yaml.With(key, null);
        // Move the set's faults and network to the scenario, where the reductions look for them.
        yaml = run.Set.InjectedFaults?.WriteIntoScenario(yaml) ?? yaml;
        if (set.Environment.Find("network") is { } network)
            yaml = yaml.With("network",
                Layers.Merge(NetworkFormat.Section, yaml.At, yaml.Find("network"), network));
        return WithSharedWindow(yaml, run)
            .With("question", question)
            .With("nodes", NodesSection(run.EffectiveScenario, yaml.Find("nodes")))
            .With("epoch", EpochSection(run.Set.Epoch, set.Epoch, yaml.Find("epoch")))
            .With("seeds", Yaml.List(run.Spec.Seed))
            .With("warmup-views", scenario.WarmupViews)
            .With("sets",
                Yaml.List(SetSection(set with { SetConfig = null, Environment = Yaml.Mapping() }, yaml.Find("sets"))))
            .With(SetConfigFormat.Name, run.Set.LiveChanges.Select(change => change.Source))
            .With("expect", ExpectationsOn(yaml.Find("expect"), set.Name).Where(mapping => CanMeasure(run, mapping)));
    }

    /// <summary>Adds the scenario's divergence window explicitly, if an expectation needs it and the run alone would
    /// derive another one.</summary>
    private static YamlMapping WithSharedWindow(YamlMapping yaml, PlannedRun run)
    {
        Scenario scenario = run.Scenario;
        if (run.Spec.Upgrade is null || scenario.DivergenceWindow is not null) return yaml;
        if (!scenario.Expectations.Any(expectation => expectation.Limit.Metric.IsWindowMetric)) return yaml;
        DivergenceWindow shared = EvaluationPlan.For(scenario).Window;
        if (shared.ClosesWithRun) return yaml;
        // The file gets a written duration, and so no longer has the window of a script's default length.
        bool derivesSameAlone =
            shared == PlannedWindow.Compute([run with { Scenario = scenario with { ScriptWindow = null } }]);
        return derivesSameAlone ? yaml
            : yaml.With(DivergenceWindowFormat.Key.Key, DivergenceWindowFormat.ToYaml(shared));
    }

    /// <summary>Whether the run has an expectation's metric. If not, the expectation is meant for other sets, and would
    /// make the standalone scenario invalid.</summary>
    private static bool CanMeasure(PlannedRun run, YamlMapping expectation) =>
        MetricCatalogue.UnmetRequirement(LimitFormat.Expectation.Read(expectation).Limit.Metric, run.Spec) is null;

    /// <summary>
    /// Converts one arm (compared alternative) of an upgrade study to a plain scenario, in which a halt is a failure.
    /// </summary>
    /// <remarks>
    /// If the expanded study has a grid, the arm is one of its strategies; otherwise it is a parameter set.
    /// </remarks>
    private static YamlMapping ExtractArm(YamlMapping expanded, StudyArm arm)
    {
        YamlNode? grid = (expanded.Find("grid") as YamlMapping)?.Find("strategies"), sets = expanded.Find("sets");
        YamlMapping armYaml = (grid ?? sets)!.ItemsOrSelf.OfType<YamlMapping>().First(candidate =>
            Scalars.SetName.Read(candidate.Find("name")!) == (grid is null ? arm.Set : arm.Strategy));
        YamlMapping set = grid is null ? armYaml.With("protocol", null).With("upgrade", null)
            : sets?.ItemsOrSelf.OfType<YamlMapping>().First() ?? Yaml.Mapping();
        return ComparisonKeys.Aggregate(expanded, (result, key) => result.With(key, null))
            .With("grid", null).With("may-halt", null)
            .With("protocol", Layers.Merge(ProtocolFormat.Section, expanded.At,
                expanded.Find("protocol"), set.Find("protocol"), armYaml.Find("protocol")))
            .With("upgrade", Layers.Merge(UpgradeFormat.Section, expanded.At,
                expanded.Find("upgrade"), armYaml.Find("upgrade")))
            .With("sets", Yaml.List(set.With("protocol", null).With("name", arm.Strategy)))
            .With("expect", ExpectationsOn(expanded.Find("expect"), arm.Set, arm.Label));
    }

    /// <summary>The resolved number of nodes per role.</summary>
    public static YamlMapping NodeCounts(Scenario scenario) => Yaml.Mapping([.. Roles.Select(role =>
        (NodesFormat.NameOf(role), (object?)scenario.Nodes.Count(node => node.Role == role)))]);

    /// <summary>The <c>nodes</c> section with explicit counts. A node-list file is kept, as are weights.</summary>
    private static YamlNode NodesSection(Scenario scenario, YamlNode? yaml) => yaml is YamlScalar nodeListFile
        ? nodeListFile
        : NodeCounts(scenario).With("weight", (yaml as YamlMapping)?.Find("weight"));

    /// <summary>The <c>epoch</c> section with the parameter set's resolved lengths.</summary>
    private static YamlMapping EpochSection(EpochPlan epoch, params IEnumerable<YamlNode?> yaml)
    {
        decimal viewNanoseconds = epoch.TargetViewTime * SimDuration.NanosecondsPerSecond;
        return Yaml.Mapping(("views", epoch.Views),
            decimal.IsInteger(viewNanoseconds) ? ("target-view-time", GoDuration.FormatFlag(epoch.TargetView))
                : ("target-duration", FormattableString.Invariant($"{epoch.TargetSeconds}s")),
            ("behind-schedule",
                epoch.BehindSeconds == 0 ? null : FormattableString.Invariant($"{epoch.BehindSeconds}s")),
            ("leaders", yaml.OfType<YamlMapping>().Select(mapping => mapping.Find("leaders")).OfType<YamlNode>()
                .FirstOrDefault()));
    }

    /// <summary>The run's parameter set as YAML. A set from a sweep is renamed, as its name may be invalid.</summary>
    private static YamlMapping SetSection(WrittenSet set, YamlNode? yaml)
    {
        bool isListedInFile =
            yaml?.ItemsOrSelf.OfType<YamlMapping>()
                .Any(listed => listed.Find("name")?.At == set.WrittenName.At) == true;
        string name = isListedInFile || set.Name == SetFormat.DefaultName ? set.Name : "swept";
        return Yaml.Mapping(("name", name)).With((set with { Epoch = null, NodeCounts = Yaml.Mapping() }).Sections)
            .With(set.Parameters);
    }

    /// <summary>The expectations on single runs of the parameter set, under any of its names.</summary>
    private static IEnumerable<YamlMapping> ExpectationsOn(YamlNode? yaml, params string[] names) =>
        (yaml?.ItemsOrSelf ?? []).OfType<YamlMapping>().Where(mapping => mapping.Find("than") is null)
            .Where(mapping => mapping.Find("set") is not { } namedSet
                || names.Any(name => Scalars.SetName.Read(namedSet) == name))
            .Select(mapping => mapping.With("set", null));
}
