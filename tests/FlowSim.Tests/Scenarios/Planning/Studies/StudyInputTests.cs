using System.Text.Json;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary><c>sensitivity</c> over the own inputs of an upgrade study.</summary>
public sealed class StudyInputTests
{
    private const string Tiniest = "nodes: { consensus: 4, collection: 1, execution: 5, verification: 3, access: 1 }";
    private const string Direct = "network: { broadcast: direct }";

    private const string Minutes = "change: { chunks-affected: 100% }, rollout: { waves: 1, over: 1m }, "
        + "restores: { every: 5m, backup-age: 2m }";

    private const string Days = "change: { chunks-affected: 0.001% }, rollout: { over: 2d }, restarts: { every: 10d }, "
        + "restores: { every: 30d, backup-age: 1d }, operators: { downtime: 2m, swap-delay: 5m }";

    /// <summary>The estimate ignores halts, so it replaces runs only where verifiers stop at the height.</summary>
    private const string Estimated = $"strategies: [hcu, protocol-version], {SomeStudy.StoppingVerifiers}";

    private const string RestoreRate = "assumed: [ { name: restore-rate, because: no operator publishes it, "
        + "instead: [ { name: rare, upgrade-study: { restores: { every: 30d } } } ] } ]";

    /// <summary>A profile without assumptions, so that only the study's are varied.</summary>
    private const string Plain = "testnet-2024";

    [Test]
    public void Each_variant_is_the_file_with_one_other_value_and_keeps_the_arms()
    {
        const string Study = $"strategies: [hcu, rolling], {Days}, joiners: {{ share: 5% }}";
        const string Seven = "nodes: { consensus: 5, collection: 2, execution: 7, verification: 4, access: 2 }";
        var file = ScenarioFile.Of("s.yaml", SomeStudy.Text(Study, Seven));
        Assert.That(InputSensitivity.Of(file, file.Scenarios[0])!.Result.Simulated, Is.EqualTo((string[])
        [
            "chunks-affected=0.0001%", "chunks-affected=0.01%", "restore-rate=every-300d", "restore-rate=every-3d",
            "backup-age=2.4h", "backup-age=10d", "staging=2d", "restart-rate=every-100d", "restart-rate=every-24h",
            "joiners=none", "joiners=29%", "joiner-image=new", "joiner-image=old", "downtime=40s", "downtime=6m",
            "swap-delay=100s", "swap-delay=15m", "verifier-restarts=100s", "verifier-restarts=15m", "execution-nodes=5",
            "execution-nodes=9",
        ]));
        foreach ((string variant, string written, string edited) in ((string, string, string)[])
        [
            ("chunks-affected=0.01%", "0.001%", "0.01%"), ("backup-age=10d", "age: 1d", "age: 10d"),
            ("execution-nodes=5", "execution: 7", "execution: 5"), ("joiners=none", "share: 5%", "share: 0%"),
        ])
        {
            var runs = Plan.Of(file.With(file.Scenarios[0], [variant])).ToLookup(run => run.Scenario.Variant is null);
            string text = SomeStudy.Text(Study, Seven).Replace(written, edited);
            Assert.That(runs[false].Select(run => run.Id),
                Is.EqualTo(Plan.Of(ScenarioFile.Of("s.yaml", text)).Select(run => run.Id)), variant);
            Assert.That(runs[false].Select(run => run.Set.Name), Is.EqualTo(runs[true].Select(run => run.Set.Name)));
            Assert.That(runs[true].Select(run => run.Id), Is.EqualTo(Plan.Of(file).Select(run => run.Id)));
        }
    }

    [Test, Long]
    public void The_estimate_ranks_the_inputs_and_finds_reversals_without_a_run()
    {
        using Tiny tiny = new(SomeStudy.Text($"{Estimated}, {Days}", Tiniest));
        (int code, string output, string error) = tiny.Call("sensitivity", "--estimate", "--json");
        Assert.That((code, Directory.Exists(tiny.Results)), Is.EqualTo((ExitCode.Ok, false)), error);
        using var json = JsonDocument.Parse(output);
        JsonElement result = json.RootElement.All("scenarios")[0];
        Assert.That(
            result.All("scheduleEstimates").Single().All("inputs").Select(element => element.Text("name")).Take(1),
            Is.EqualTo((string[])["backup-age"]));
        JsonElement inputs = result.GetProperty("sensitivity").GetProperty("inputs");
        Assert.That(inputs.Texts("simulated"), Is.Empty);
        Assert.That(
            inputs.All("reversals").Select(element => (element.Text("variant"), element.Text("verdict"))), Is.EqualTo(
            ((string[])["chunks-affected=0.0001%", "restore-rate=every-300d", "backup-age=2.4h"])
                .Select(variant => (variant, "equivalent"))));
    }

    [Test]
    public void The_estimates_also_show_the_reversal_by_a_listed_variant() => Assert.That(
        InputsOf($"{Estimated}, {Minutes}", RestoreRate).Reversals.Select(reversal => reversal.Variant),
        Does.Contain("restore-rate=rare"));

    [Test, Long]
    public void A_reversal_by_an_input_sets_the_exit_code_only_if_it_is_listed()
    {
        const string Listed = "assumed: [ { name: staging, because: no operator publishes it, instead: "
            + "[ { name: 10s, upgrade-study: { rollout: { staged: 10s } } } ] } ]";
        using Tiny tiny = new();
        foreach ((string key, int expected) in new[] { (Direct, ExitCode.Ok), (Listed, ExitCode.ExpectationMissed) })
        {
            // A downtime of zero has no variants to simulate.
            File.WriteAllText(tiny.Scenario, SomeStudy.Text("strategies: hcu, change: { chunks-affected: 0% }, rollout:"
                    + " { roles: execution-and-verification, over: 10s }, operators: { downtime: 0s, swap-delay: 5s }",
                "nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }", Direct, key,
                "pipeline: { workload: { rate: 0 } }",
                "seeds: 1..8", "decides: [execution-pause]", "margins: { execution-pause: 1s }",
                "sets: [ { name: ours }, { name: fixed, upgrade-study: { operators: { swap-delay: 10s } } } ]")
                .Replace("mainnet-2025", Plain));
            (int code, string output, string error) = tiny.Call("sensitivity", "--workers", "1");
            Assert.That(output, Does.Match(@"but\s+identical\s+with\s+staging=10s"), error);
            Assert.That(output, Does.Match(@"\n +swap-delay=x3 +\+15\.0 s, worse "), "3 x (10 s - 5 s)");
            Assert.That(code, Is.EqualTo(expected), error);
        }
    }

    [TestCase($"strategies: [hcu, rolling], {SomeStudy.StoppingVerifiers}", Direct)]
    [TestCase("strategies: hcu", Direct)]
    [TestCase($"strategies: hcu, {SomeStudy.StoppingVerifiers}", "decides: [halted]")]
    public void What_the_estimate_cannot_decide_is_left_to_runs(string study, string key)
    {
        VariedInputs inputs = InputsOf($"{study}, {Minutes}", key);
        Assert.That(inputs.Estimated, Is.Empty);
        Assert.That(inputs.Simulated, Does.Contain("backup-age=20m"));
    }

    [TestCase("verifiers: by-operator", "verifier-restarts=7s", "verifier-restarts=60s")]
    [TestCase("verifiers: by-operator, verifier-restarts: { before: 0s, after: 9s }",
        "verifier-restarts=3s", "verifier-restarts=27s")]
    [TestCase("verifiers: like-execution")]
    public void The_restarts_of_verifiers_are_varied_where_operators_make_them(string keys, params string[] variants) =>
        Assert.That(InputsOf($"strategies: hcu, {keys}, {Minutes}").Simulated
            .Where(name => name.StartsWith("verifier-restarts", StringComparison.Ordinal)), Is.EqualTo(variants));

    [Test]
    public void A_value_that_cannot_be_planned_is_named()
    {
        VariedInputs inputs = InputsOf("strategies: rolling, recovery: runbook, rollout: { waves: 1, over: 1m }");
        Assert.That(inputs.Skipped.Select(skippedVariant => skippedVariant.Variant),
            Is.EqualTo((string[])["downtime=30s"]));
        Assert.That(inputs.Skipped[0].Reason, Does.StartWith("1m is too short"));
        Assert.That(inputs.Simulated, Is.SupersetOf((string[])["diagnosis=10m", "diagnosis=90m"]));
    }

    [Test]
    public void Without_an_estimate_the_option_is_refused()
    {
        using Tiny tiny = new(SomeStudy.Text("strategies: rolling"));
        (int code, _, string error) = tiny.Call("sensitivity", "--estimate");
        Assert.That((code, error.Split(':')[0]), Is.EqualTo((ExitCode.BadInput, "--estimate")));
    }

    [Test, Long]
    public void A_listed_restore_rate_is_simulated_and_ranked_with_the_other_inputs()
    {
        using Tiny tiny = new(SomeStudy.Text($"{Estimated}, {Minutes}", Tiniest, Direct,
            SomeStudy.QuickRestores, RestoreRate).Replace("mainnet-2025", Plain));
        (int code, string output, string error) = tiny.Call("sensitivity", "--workers", "1");
        Assert.That(code, Is.Not.EqualTo(ExitCode.BadInput), error);
        Assert.That(output, Does.Match(@"(?s)estimates from the schedule.*study: 4 runs to simulate.*runs simulated"));
        JsonElement result = tiny.Result("study");
        Assert.That(
            result.GetProperty("sensitivity").All("answers")[0].All("variants").Select(json => json.Text("name")),
            Is.EqualTo((string[])["restore-rate=rare"]));
        JsonElement[] ranked = result.All("scheduleEstimates")[0].All("inputs");
        Assert.That(ranked.Select(json => json.Text("name")), Is.Unique.And.Contain("backup-age"));
        Assert.That(ranked.Single(json => json.Text("name") is "restore-rate").All("levels").Single()
            .GetProperty("share").GetDouble(), Is.LessThan(0.001));
    }

    /// <summary>Only the other variants decide the exit code.</summary>
    [TestCase(Direct, "backup-age=20m", true)]
    [TestCase("assumed: [ { name: backups, because: nobody knows their age, "
        + "instead: [ { name: old, upgrade-study: { restores: { backup-age: 10m } } } ] } ]", "backups=old", false)]
    public void A_variant_is_of_an_input_unless_it_is_listed(string assumed, string variant, bool isOfInput)
    {
        var file = ScenarioFile.Of("s.yaml", SomeStudy
            .Text($"strategies: hcu, {Minutes}", Tiniest, Direct, assumed, "decides: [halted]")
            .Replace("mainnet-2025", Plain));
        var variants = ModelVariants.Of(file, file.Scenarios[0], InputSensitivity.Of(file, file.Scenarios[0]));
        Assert.That(variants.Names, Does.Contain(variant));
        Assert.That(variants.VariesStudyInput(variant), Is.EqualTo(isOfInput));
    }

    private static VariedInputs InputsOf(string study, string key = Direct)
    {
        var file = ScenarioFile.Of("s.yaml", SomeStudy.Text(study, Tiniest, key, SomeStudy.QuickRestores));
        return InputSensitivity.Of(file, file.Scenarios[0])!.Result;
    }
}
