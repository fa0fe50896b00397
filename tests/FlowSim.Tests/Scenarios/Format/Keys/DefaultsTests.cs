namespace FlowSim.Tests.Scenarios;

/// <summary>What holds where a scenario leaves out <c>sets</c>, or a grid its cases or sensitivities.</summary>
public sealed class DefaultsTests
{
    private const string Plain = """
        format: 2
        scenarios:
          - name: tiny
            question: What is left out?
            profile: mainnet-2025
            nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
            pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
            epoch: { views: 1000, target-view-time: 800ms }
            seeds: [1]
            duration: { time: 30s }

        """;

    private const string Metering = "behaviours: [ { name: metering, sensitivity: 0.25 } ]";

    private static string Grid(string first, string second) => Plain + $$"""
            upgrade: { specified: [ { image: new, from-height: 20 } ] }
            grid:
              strategies:
                - name: one
                  upgrade: { images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.42.0, {{first}} } ] }
                - name: two
                  upgrade: { images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.42.0, {{second}} } ] }
        """;

    [TestCase("")]
    [TestCase("    sets: []")]
    [TestCase("    sets:")]
    public void Without_sets_there_is_one_called_base(string sets)
    {
        PlannedRun left = Plan.Of(Written.Load(Plain + sets)).Single();
        PlannedRun written = Plan.Of(Written.Load(Plain + "    sets: [ { name: base } ]")).Single();
        Assert.That((left.Name, left.Id), Is.EqualTo((written.Name, written.Id)));
    }

    [Test]
    public void One_crash_rate_holds_for_every_role_without_its_own()
    {
        string Id(string rates) => Plan.Of(Written.Load(Plain
            + $"    upgrade: {{ images: [ {{ name: old, version: 0.41.0 }} ], operators: {{ {rates} }} }}"))[0].Id;
        Assert.That(Id("crash-every: 30m, execution-crash-every: 5m"), Is.EqualTo(Id("execution-crash-every: 5m, "
            + "consensus-crash-every: 30m, collection-crash-every: 30m, verification-crash-every: 30m, "
            + "access-crash-every: 30m")).And.Not.EqualTo(Id("crash-every: 30m")));
    }

    [Test]
    public void A_sweep_gets_no_base_set() => Assert.That(
        Written.Load(Plain + "    sweep: { target-view-time: [700ms, 900ms] }").Scenarios[0].Sets,
        Has.Count.EqualTo(2));

    [Test]
    public void Tune_and_shrink_start_from_the_default_set()
    {
        ScenarioFile file = Written.Load(Plain
            + "    decides: [finality-p50]\n    tune: { runs: 3000, ranges: { KI: 0.1..0.6 } }");
        FlowSim.Scenarios.Tuning.TunedScenario tuned = new(file, file.Scenarios[0]);
        Assert.That(tuned.WithCandidates([tuned.Space.Reference], [1]).Scenarios[0].Sets.Select(set => set.Name),
            Is.EqualTo(new[] { "base", "tried-1" }));
        file = Written.Load(Plain);
        Assert.That(FlowSim.Scenarios.Shrinking.ShrinkInput.Build(file.Files.Root, Plan.Of(file)[0], "Why?")
            .Find("sets")!.InOneLine, Is.EqualTo("[{ name: base }]"));
    }

    [TestCase(Metering, Metering, "0.25", 250_000_000, 250_000_000)]
    [TestCase(Metering, "schema: 0", "0.25", 250_000_000, 0)]
    [TestCase("schema: 0", "schema: 0", "0", 0, 0)]
    [TestCase(Metering, "behaviours: [ { name: fees, sensitivity: 1 } ]", "as-written", 250_000_000, 1_000_000_000)]
    [TestCase(Metering, "behaviours: [ { name: fees, sensitivity: 0 } ]", "as-written", 250_000_000, 0)]
    public void Without_sensitivities_each_behaviour_keeps_its_own(
        string first, string second, string label, long number, long two) => Assert.That(
        Plan.Of(Written.Load(Grid(first, second))).Select(run =>
            (run.Set.Name, run.Spec.Upgrade!.Images[1].ForEveryBlock.SensitivityPerBillion)),
        Is.EqualTo(new[] { ($"one+all+{label}", number), ($"two+all+{label}", two) }));

    [TestCase(Metering, "if the new rules change 25% of chunks", "0.25")]
    [TestCase("behaviours: [ { name: fees, sensitivity: 1 } ]", "with each behaviour's own sensitivity", "")]
    public void Reports_give_a_sensitivity_only_if_all_behaviours_have_it(string second, string label, string column)
    {
        using Tiny tiny = new(Grid(Metering, second));
        (int code, _, string error) = tiny.Call("run", "--workers", "1");
        Assert.That(code, Is.EqualTo(ExitCode.Ok), error);
        Assert.That(File.ReadAllText(Path.Combine(tiny.Derived, "grid.md")),
            Does.Contain(label).And.Not.Contain("NaN"));
        Assert.That(File.ReadLines(Path.Combine(tiny.Derived, "grid.csv")).Skip(1)
            .Select(row => string.Join(',', row.Split(',')[1..6])),
            Is.EqualTo(new[] { $"one,all,,{column},1", $"two,all,,{column},1" }));
    }
}
