using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>Takes one plan out of a scenario file: the base case of one set.</summary>
internal static class PlanChoice
{
    /// <summary>Far more than any mishap's run has.</summary>
    private const ulong AddedViews = 100_000;

    /// <summary>The keys that ask a question, or vary the plan.</summary>
    private static readonly string[] OmittedKeys =
    [
        "tags", "sweep", "sweep-each-set", "tune", "decides", "limits", "margins", "map", "grid", "assumed", "expanded",
        "calm-from", "sets",
    ];

    /// <summary>The runs of the selected plan.</summary>
    /// <exception cref="ScenarioException">The selection has no upgrade, several plans, or too short runs.</exception>
    public static IReadOnlyList<PlannedRun> SelectRuns(ScenarioFile file, Selection selection)
    {
        IReadOnlyList<PlannedRun> selected = selection.Filter(Plan.Of(file));
        PlannedRun[] runs = [.. selected.Where(run => run.Spec.Upgrade is not null)];
        if (runs.Length == 0)
        {
            string subject = selection.Scenario is { } name ? $"the scenario {name} has no" : "no scenario has an";
            throw new ScenarioException($"{file.Name}: {subject} 'upgrade' or 'upgrade-study', so there is no plan to "
                + "try; 'flowsim new upgrade' writes an example, and 'flowsim run' simulates other scenarios");
        }

        RequireOne("scenarios with an upgrade", "--scenario", runs.Select(run => run.Scenario.Name));
        RequireOne("sets", "--set", runs.Select(run =>
            run.Scenario.Arms.FirstOrDefault(arm => arm.Set == run.Set.Name)?.Label ?? run.Set.Name));
        if (ScriptLength.DescribeEarlyEnd([runs[0]]) is { } early) throw new ScenarioException($"{file.Name}: {early}");
        return runs;

        void RequireOne(string what, string option, IEnumerable<string> names)
        {
            if (names.Distinct().ToArray() is not [_, _, ..] several) return;
            throw new ScenarioException($"{file.Name}: brief tries one plan, and there are several {what}; choose "
                + $"one with {option}: {string.Join(", ", several)}");
        }
    }

    /// <summary>The plan of a run, with its set's lists in the scenario, where conditions can replace them.</summary>
    /// <exception cref="ScenarioException">Ordinary keys cannot express that set.</exception>
    public static TestedPlan Extract(ScenarioFile source, PlannedRun run, MishapFile target)
    {
        YamlMapping keys = LoneVariant.Build(source.Files.Root, run.Scenario, keepsExpectations: false);
        YamlMapping set = run.Set.Written?.Keys ?? Yaml.Mapping();
        set = run.Set.InjectedFaults?.WriteIntoSet(set) ?? set;
        set = set with { Entries = [.. set.Entries.Except(OverrideLayer.EntryEdits(set).Entries)] };
        YamlMapping[] layers = [keys, set, run.Set.EditedLists ?? Yaml.Mapping(), .. FindGridLayers(keys, run.Set)];
        foreach (Field field in ModelFormat.Assumable.Append(OverrideLayer.Upgrade))
        {
            YamlNode[] values = [.. layers.Select(layer => layer.Find(field.Key)).OfType<YamlNode>()];
            if (values.Length > 0) keys = keys.With(field.Key, Layers.Merge(field.Shape, keys.At, values));
            set = set.With(field.Key, null);
        }

        keys = OmittedKeys.Aggregate(keys, (rest, key) => rest.With(key, null))
            .With("sets", Yaml.List(set.With("name", "base"))).With("seeds", Yaml.List(run.Spec.Seed))
            .With("may-halt", true);
        keys = LoneScenario.WithPathsMoved(keys, source.Files.Pack(), source.Name, target.Location);
        TestedPlan plan = new(keys, target);
        if (HashWithoutLength(plan.Run.Spec) != HashWithoutLength(run.Spec))
            throw new ScenarioException($"{source.Name}: brief cannot separate the set {run.Set.Name} from its "
                + $"{run.Scenario.CellKind} or sweep; write that plan as a scenario of its own");

        // A study that keeps clear of the DKG makes its epoch only as long as its runs, and mishaps last longer.
        if (!run.Scenario.IsStudy || run.Spec.Protocol?.StakingViewsOf(0) is not { } staking
            || plan.TimeOf(staking) < run.End) return plan;
        ulong views = run.Spec.Epochs[0].FinalView.Value + 1;
        return new(keys.Put(Yaml.List(views + AddedViews).Items[0], "epoch", "views")
            .Put(Yaml.List(staking + AddedViews).Items[0], "protocol", "staking-views"), target);
    }

    private static IEnumerable<YamlMapping> FindGridLayers(YamlMapping keys, ParameterSet set) =>
        from axis in ((string[])["strategies", "cases"]).Zip(set.Cell)
        from entry in (keys.Find("grid") as YamlMapping)?.Find(axis.First)?.ItemsOrSelf.OfType<YamlMapping>() ?? []
        where entry.Find("name") is YamlScalar name && name.Text == axis.Second
        select entry;

    private static string HashWithoutLength(RunSpec spec) => RunId.HashInputs(
        spec with { Stop = new StopCondition(default, default), Epochs = [spec.Epochs[0]], RequestedPeriods = [] },
        warmupViews: 0);
}
