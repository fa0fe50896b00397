using static FlowSim.Tests.Generated.Choices;

namespace FlowSim.Tests.Generated;

/// <summary>Exits that a scenario orders, and a single crash, are no crash loop.</summary>
[Long]
public sealed class OrderedExitTests
{
    private static IEnumerable<int> Seeds => GeneratedCases.Selected ?? Enumerable.Range(0, Sizes.Of(4, full: 8));

    [TestCaseSource(nameof(Seeds))]
    public void Ordered_exits_are_no_crash_loop(int seed)
    {
        Choices draw = new(seed);
        string role = draw.Pick(GeneratedScenario.Roles), nodes = $"{{ role: {role} }}";
        string often = Map($"of: {nodes}", draw.One("every", "15s", "25s"), draw.One("for", "3s", "8s"));
        int[] times = [.. Enumerable.Range(0, 3).Select(i => 20 + (50 * i) + draw.Below(15))];
        string faults = List([.. times.Select(at => Map($"crash: {nodes}", $"during: {Text(at)}s..{Text(at + 9)}s"))]);
        string rollouts = List([.. times.Select((at, i) =>
            Map($"image: {(i == 1 ? "old" : "new")}", $"of: {nodes}", $"from: {Text(at)}s", "window: 10s"))]);
        Measurement run = (seed % 4) switch
        {
            0 => Run(seed, operators: $"restarts: {often}"),
            1 => Run(seed, key: $"outages: {often}"),
            2 => Run(seed, key: $"faults: {faults}"),
            _ => Run(seed, rollouts: rollouts),
        };
        Assert.That(run.Starts.CountBy(start => start.Node).Max(node => node.Value),
            Is.AtLeast(3), "starts of one node");
        Assert.That(Symptoms.Detect(run).Select(symptom => symptom.Kind), Does.Not.Contain(SymptomKind.CrashLoop));
    }

    [TestCase(130, 3, false)]
    [TestCase(80, 6, true)]
    public void A_crash_loop_begins_with_a_nodes_second_crash(int memory, int crashes, bool isLoop)
    {
        Measurement run =
            Run(1, bug: $"{{ name: leak, chance: 1, effect: crash, when: warm, memory: {Text(memory)} }}");
        Assert.That(run["chunk-crashes"], Is.EqualTo(crashes), "of three execution nodes");
        Assert.That(Symptoms.Detect(run).Any(symptom => symptom.Kind is SymptomKind.CrashLoop), Is.EqualTo(isLoop));
    }

    private static Measurement Run(int seed, string? key = null, string? operators = null, string? bug = null,
        string rollouts = "[{ image: new, of: { role: execution }, from: 10s, window: 15s }]") => Simulate.Yaml($$"""
        format: 2
        scenarios:
          - name: exits
            question: Is it a crash loop?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
            pipeline: { workload: { rate: 0 }, switches: { ledger: service } }
            epoch: { views: 2000, target-view-time: 800ms }
            seeds: [{{Text(seed)}}]
            duration: 190s
            {{key}}
            upgrade:
              images:
                - { name: old, version: 0.42.0 }
                - {{Map("name: new, version: 0.42.1", bug is null ? null : $"bugs: [{bug}]")}}
              operators: {{Map("downtime: 5s", operators)}}
              rollouts: {{rollouts}}
        """).Scenarios[0].Samples[0].Runs.Single();
}
