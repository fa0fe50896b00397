namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>Scenario files with an upgrade study.</summary>
internal static class SomeStudy
{
    public const string Small = "nodes: { consensus: 5, collection: 3, execution: 4, verification: 5, access: 2 }";

    /// <summary>A tenth of the profile's transactions, which take most of a run's CPU time.</summary>
    public const string LightLoad = "pipeline: { workload: { rate: 0.5 } }";

    /// <summary>A restore then takes no longer than a restart, so that restores can be frequent.</summary>
    public const string QuickRestores = "processing: { load-state: 8s }";

    /// <summary>No verifier checks a block under the wrong rules, and time compression also shortens downtimes.
    /// </summary>
    public const string StoppingVerifiers = "verifiers: like-execution";

    /// <summary>A file with the study in line 6 and the other keys from line 7 on.</summary>
    public static string Text(string study, params string[] keys) =>
        "format: 2\nscenarios:\n  - name: study\n    question: Why?\n    profile: mainnet-2025\n"
        + $"    upgrade-study: {{ {study} }}\n    "
        + string.Join("\n    ", keys.Append(Small).Append("seeds: [1]").Append(LightLoad)
            .DistinctBy(key => key.Split(':')[0]).Select(key => Quick(key, study)))
        + "\n";

    /// <summary>Gives a pipeline the light load and a ledger service, unless it has its own.</summary>
    private static string Quick(string key, string study)
    {
        if (!key.StartsWith("pipeline: {", StringComparison.Ordinal)) return key;
        if (study.Contains("orderings") && !study.Contains("orderings: none"))
            return key == LightLoad ? "" : key;
        return Having(Having(key, "workload", "rate", "0.5"), "switches", "ledger", "service");

        static string Having(string pipeline, string section, string name, string value)
        {
            if (pipeline.Contains($" {name}:")) return pipeline;
            string outer = pipeline.Split("node-switches")[0];
            int at = outer.IndexOf($" {section}: {{", StringComparison.Ordinal);
            return at >= 0 ? pipeline.Insert(at + section.Length + 4, $" {name}: {value},")
                : pipeline.Insert("pipeline: {".Length, $" {section}: {{ {name}: {value} }},");
        }
    }

    public static IReadOnlyList<PlannedRun> Runs(string study, params string[] keys) =>
        Plan.Of(ScenarioFile.Of("s.yaml", Text(study, keys)));

    public static string StrategyOf(PlannedRun run) => run.Set.Upgrade!.WrittenStrategy.Name;

    /// <summary>The warnings and notes on a plan, except that flow-go lacks a strategy.</summary>
    public static string[] Warnings(IEnumerable<PlannedRun> runs) =>
    [
        .. IneffectiveKeyText.Sentences(runs.First().Scenario.Notes.IdleKeys!.Value),
        .. PlanNotes.Describe(runs).Where(note => !note.Contains("implemented in flow-go")),
    ];

    /// <summary>The <see cref="Steps"/> without the restarts that the upgrade height triggers.</summary>
    public static IEnumerable<(int Node, int Wave, SimTime Down, SimTime Back)> WaveSteps(RunSpec spec) => Steps(
        spec with { Upgrade = spec.Upgrade! with { Rollouts = [.. spec.Upgrade.Rollouts.Where(IsInWaves)] } });

    /// <summary>When the rollouts take each node down and have it back.</summary>
    public static IEnumerable<(int Node, int Wave, SimTime Down, SimTime Back)> Steps(RunSpec spec)
    {
        foreach (Rollout rollout in spec.Upgrade!.Rollouts)
        {
            RolloutPlan plan = new(rollout, spec.Upgrade, spec.Nodes, new KeyedRandom(spec.Seed));
            SimTime begin = rollout.From;
            for (int wave = 0; wave < plan.WaveCount; wave++)
            {
                foreach (RolloutStep step in plan.StepsOf(wave))
                    yield return (step.Node, wave, begin + step.After, begin + step.BackAfter);
                begin += plan.LengthOf(wave) + plan.SoakOf(wave);
            }
        }
    }

    /// <summary>The first height or view under the new rules; under rolling, about that of the others.</summary>
    public static ulong ActivationOf(PlannedRun run) =>
        run.EffectiveScenario.Protocol!.Governance.Max(act => act.NewSoftwareFrom)
        ?? run.Spec.Upgrade!.Images[1].Behaviours.Max(behaviour => behaviour.FromHeight)?.Value
        ?? PlannedLength.ViewAt(run.Scenario.Study!.Activation, run.Set);

    private static bool IsInWaves(Rollout rollout) => rollout.NotBefore is null;
}
