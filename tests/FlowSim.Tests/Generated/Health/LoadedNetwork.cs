namespace FlowSim.Tests.Generated;

/// <summary>A small network for tests of load. Execution takes 0.1 s per block and per transaction.</summary>
internal static class LoadedNetwork
{
    public const string Limiter = "collection-builder-rate-limiter-";

    private static readonly string[] Usual =
    [
        "profile: mainnet-2026", "nodes: { consensus: 4, collection: 1, execution: 2, verification: 5, access: 1 }",
        "processing: { execute-block: 100ms, execute-transaction: 100ms }", Load("rate: 1"),
        "epoch: { views: 10000, target-view-time: 800ms }", "seeds: 1", "duration: 150s", "may-halt: true",
    ];

    public static string Load(string workload, string switches = "") =>
        $"pipeline: {{ clusters: 1, workload: {{ {workload} }}, switches: {{ {switches} }} }}";

    /// <summary>The scenario, with some keys of its own. A key without a value is left out.</summary>
    public static string Text(params string[] keys) => "format: 2\nscenarios:\n  - name: tiny\n    question: Why?\n    "
        + string.Join("\n    ", keys.Concat(Usual).DistinctBy(line => line.Split(':')[0])
            .Where(line => !line.EndsWith(':')));

    public static IReadOnlyList<PlannedRun> Planned(params string[] keys) =>
        Plan.Of(ScenarioFile.Of("s.yaml", Text(keys)));

    public static ScenarioResult Simulated(params string[] keys) => Simulate.Yaml(Text(keys)).Scenarios.Single();

    public static Measurement Measured(params string[] keys) => Simulated(keys).Samples[0].Runs[0];
}
