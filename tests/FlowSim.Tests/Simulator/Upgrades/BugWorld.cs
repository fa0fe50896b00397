using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Upgrades;

/// <summary>Small scenarios with a bug. Every block has one chunk.</summary>
internal static class BugWorld
{
    public static string Text(int executors, string seeds, params string[] keys) =>
        "format: 2\nscenarios:\n  - name: case\n    question: What happens?\n" + string.Concat(((string[])
        [
            "profile: mainnet-2026", $"seeds: {seeds}", "may-halt: true",
            $"nodes: {{ consensus: 4, collection: 1, execution: {executors}, verification: 4, access: 1 }}",
            "pipeline: { workload: { rate: 0 }, switches: { ledger: service } }", .. keys,
        ]).Select(key => $"    {key}\n"));

    /// <summary>The keys of a run with one image, whose bug has the given keys.</summary>
    /// <param name="restarted">Selects the nodes that restart after 10 s; null for none.</param>
    public static string[] Scripted(string bug, int seconds, string? restarted = null) =>
    [
        $"duration: {{ time: {seconds}s }}",
        $"upgrade: {{ images: [ {{ name: only, version: 0.50.0, bugs: [ {{ name: slip, {bug} }} ] }} ], "
            + "operators: { downtime: 2s }"
            + (restarted is null ? "" : $", mistakes: [ {{ act: crash, of: {{ {restarted} }}, at: 10s }} ]") + " }",
    ];

    public static ScenarioResult Result(string yaml) => Simulate.Yaml(yaml).Scenarios[0];

    public static PlannedRun[] Runs(string yaml)
    {
        using Written files = new Written().With("case.yaml", yaml);
        return [.. Plan.Of(ScenarioFile.Load(files.PathOf("case.yaml")))];
    }

    public static Measurement Measured(PlannedRun run)
    {
        RunObserver observer = new(run.Key, run.Spec, run.Scenario.WarmupViews);
        return RunCompletion.CompleteAlone(run, observer.Measure(Simulation.Run(run.Spec, [observer])));
    }

    public static string Story(string yaml)
    {
        PlannedRun run = Runs(yaml)[0];
        Measurement measured = Measured(run);
        RunStory story = RunStory.Of(run.Spec, measured, RecordedTimeline.Of(measured.PackedTimeline)!);
        return string.Join('\n', story.Events.Select(storyEvent => storyEvent.Text).Prepend(story.Headline));
    }

    public static DivergenceCase[] Diverged(Measurement run, Role role = Role.Execution) =>
        [.. run.Divergence!.Cases.Where(nodeCase => nodeCase.Role == role && nodeCase.Divergence is not null)];
}
