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
        YamlMapping written = SweepLines.SpeltOut(LoneVariant.Build(file, scenario), scenario);
        if (arm is not null) written = ExtractArm(written, arm);
        YamlMapping source = arm is null ? LoneScenario.Read(file, scenario) : written;
        // An extracted arm has only one set. The run's set also gets the overrides of its variant, and its edited
        // lists.
        WrittenSet ownSet = ScenarioFormat.Section.Read(source).Sets
            .First(candidate => arm is not null || candidate.Name == run.Set.Name);
        WrittenSet set = Overrides.Under(ownSet, scenario.VariantLayers.Above).Overridden(run.Set.EditedLists!);
        foreach (string key in ComparisonKeys) written = written.With(key, null);
        // Move the set's faults and network to the scenario, where the reductions look for them.
        written = run.Set.InjectedFaults?.Into(written) ?? written;
        if (set.Environment.Find("network") is { } network)
            written = written.With("network",
                Layers.Merged(NetworkFormat.Section, written.At, written.Find("network"), network));
        return WithSharedWindow(written, run)
            .With("question", question)
            .With("nodes", Nodes(run.EffectiveScenario, written.Find("nodes")))
            .With("epoch", Epoch(run.Set.Epoch, set.Epoch, written.Find("epoch")))
            .With("seeds", Yaml.List(run.Spec.Seed))
            .With("warmup-views", scenario.WarmupViews)
            .With("sets",
                Yaml.List(Set(set with { SetConfig = null, Environment = Yaml.Mapping() }, written.Find("sets"))))
            .With(SetConfigFormat.Name, run.Set.LiveChanges.Select(change => change.Source))
            .With("expect", Expectations(written.Find("expect"), set.Name).Where(mapping => CanMeasure(run, mapping)));
    }

    /// <summary>Adds the scenario's divergence window explicitly, if an expectation needs it and the run alone would
    /// derive another one.</summary>
    private static YamlMapping WithSharedWindow(YamlMapping written, PlannedRun run)
    {
        Scenario scenario = run.Scenario;
        if (run.Spec.Upgrade is null || scenario.DivergenceWindow is not null) return written;
        if (!scenario.Expectations.Any(expectation => expectation.Limit.Metric.IsWindowMetric)) return written;
        DivergenceWindow shared = EvaluationPlan.For(scenario).Window;
        // The file gets a written duration, and so no longer has the window of a script's default length.
        bool derivesSameAlone =
            shared == PlannedWindow.Compute([run with { Scenario = scenario with { ScriptWindow = null } }]);
        return derivesSameAlone ? written
            : written.With(DivergenceWindowFormat.Key.Key, DivergenceWindowFormat.Written(shared));
    }

    /// <summary>Whether the run has an expectation's metric. If not, the expectation is meant for other sets, and would
    /// make the standalone scenario invalid.</summary>
    private static bool CanMeasure(PlannedRun run, YamlMapping expectation) =>
        MetricCatalogue.Lacking(ExpectationFormat.Section.Read(expectation).Limit.Metric, run.Spec) is null;

    /// <summary>
    /// Converts one arm (compared alternative) of an upgrade study to a plain scenario, in which a halt is a failure.
    /// </summary>
    /// <remarks>
    /// If the expanded study has a grid, the arm is one of its strategies; otherwise it is a parameter set.
    /// </remarks>
    private static YamlMapping ExtractArm(YamlMapping expanded, StudyArm arm)
    {
        YamlNode? grid = (expanded.Find("grid") as YamlMapping)?.Find("strategies"), sets = expanded.Find("sets");
        YamlMapping mapping = (grid ?? sets)!.Each.OfType<YamlMapping>().First(candidate =>
            Scalars.SetName.Read(candidate.Find("name")!) == (grid is null ? arm.Set : arm.Strategy));
        YamlMapping set = grid is null ? mapping.With("protocol", null).With("upgrade", null)
            : sets?.Each.OfType<YamlMapping>().First() ?? Yaml.Mapping();
        return ComparisonKeys.Aggregate(expanded, (all, key) => all.With(key, null))
            .With("grid", null).With("may-halt", null)
            .With("protocol", Layers.Merged(ProtocolFormat.Section, expanded.At,
                expanded.Find("protocol"), set.Find("protocol"), mapping.Find("protocol")))
            .With("upgrade", Layers.Merged(UpgradeFormat.Section, expanded.At,
                expanded.Find("upgrade"), mapping.Find("upgrade")))
            .With("sets", Yaml.List(set.With("protocol", null).With("name", arm.Strategy)))
            .With("expect", Expectations(expanded.Find("expect"), arm.Set, arm.Label));
    }

    /// <summary>The resolved number of nodes per role.</summary>
    public static YamlMapping Counts(Scenario scenario) => Yaml.Mapping([.. Roles.Select(role =>
        (NodesFormat.NameOf(role), (object?)scenario.Nodes.Count(node => node.Role == role)))]);

    /// <summary>The <c>nodes</c> section with explicit counts. A node-list file is kept, as are weights.</summary>
    private static YamlNode Nodes(Scenario scenario, YamlNode? written) => written is YamlScalar list ? list
        : Counts(scenario).With("weight", (written as YamlMapping)?.Find("weight"));

    /// <summary>The <c>epoch</c> section with the parameter set's resolved lengths.</summary>
    private static YamlMapping Epoch(EpochPlan epoch, params IEnumerable<YamlNode?> written)
    {
        decimal view = epoch.TargetViewTime * SimDuration.NanosecondsPerSecond;
        return Yaml.Mapping(("views", epoch.Views),
            decimal.IsInteger(view) ? ("target-view-time", GoDuration.FormatFlag(epoch.TargetView))
                : ("target-duration", FormattableString.Invariant($"{epoch.TargetSeconds}s")),
            ("behind-schedule",
                epoch.BehindSeconds == 0 ? null : FormattableString.Invariant($"{epoch.BehindSeconds}s")),
            ("leaders", written.OfType<YamlMapping>().Select(mapping => mapping.Find("leaders")).OfType<YamlNode>()
                .FirstOrDefault()));
    }

    /// <summary>The run's parameter set as YAML. A set from a sweep is renamed, as its name may be invalid.</summary>
    private static YamlMapping Set(WrittenSet set, YamlNode? written)
    {
        bool isListedInFile =
            written?.Each.OfType<YamlMapping>().Any(listed => listed.Find("name")?.At == set.NameAt.At) == true;
        string name = isListedInFile || set.Name == SetFormat.DefaultName ? set.Name : "swept";
        return Yaml.Mapping(("name", name)).With((set with { Epoch = null, Counts = Yaml.Mapping() }).Sections)
            .With(set.Parameters);
    }

    /// <summary>The expectations on single runs of the parameter set, under any of its names.</summary>
    private static IEnumerable<YamlMapping> Expectations(YamlNode? written, params string[] names) =>
        (written?.Each ?? []).OfType<YamlMapping>().Where(mapping => mapping.Find("than") is null)
            .Where(mapping => mapping.Find("set") is not { } only
                || names.Any(name => Scalars.SetName.Read(only) == name))
            .Select(mapping => mapping.With("set", null));
}
