using System.Text.Json;
using System.Text.RegularExpressions;
using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>A run that ends before a node is back, or before an action has taken effect, says so.</summary>
public sealed class UnfinishedObservationTests
{
    private const string Nodes = "nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }";
    private const string One = "{ role: execution, count: 1 }";
    private const string Staged = $"strategies: hcu, {StoppingVerifiers}, change: {{ chunks-affected: 100% }}, "
        + "rollout: { roles: execution-and-verification, over: 1m, staged: 20s }";

    private const string Crash = $"faults: [ {{ crash: {One}, during: 30s..420s }} ]";
    private const string Outage = $"outages: {{ of: {One}, every: 30s, for: 7m }}";
    private const string Share = "diverged-execution-share";

    private const string Epochs = "epoch: { views: 600, target-view-time: 800ms }\n    protocol: { staking-views: 480, "
        + "dkg-phase-views: 25, safety-threshold: 10, extension-views: 50, governance: ";

    private static readonly string[] OfNodes =
        [Share, "diverged-per-upgrade", "exposed-starts", "diverged-per-exposed-start", "diverged-per-rejoin"];

    [Test]
    public void Every_figure_is_a_lower_bound_whether_or_not_the_scenario_names_it([Values] bool isNamed)
    {
        ScenarioResult result = Result(Staged, Crash, isNamed ? $"decides: [{string.Join(", ", OfNodes)}]" : Nodes);
        // No start has been exposed yet, so there is a risk only for a scenario that asks for it.
        foreach (string metric in OfNodes.Append("diverged-run")
            .Where(metric => isNamed || metric is not "diverged-per-exposed-start"))
        {
            IntervalEstimate estimate = result.Find(metric, result.Sets[0])!.Estimate!;
            Assert.That((estimate.Value, estimate.Censoring), Is.EqualTo((0, CensoringKind.AtLeast)), metric);
        }

        Assert.That(result.Divergence!.Arms[0].Find(Role.Execution)!.Nodes.Censored, Is.EqualTo(1));
        Assert.That(result.Find("diverged-verification-share", result.Sets[0])!.Estimate!.Censoring,
            Is.EqualTo(CensoringKind.None));
        Assert.That(result.Claims.Select(claim => claim.Sentence),
            Has.None.Contains("No node diverged").And.None.Contains("No start was exposed"));
    }

    [TestCase(Crash)]
    [TestCase(Outage)]
    [Long]
    public void With_the_named_duration_the_return_counts_as_an_exposed_start(string absence)
    {
        ScenarioResult result = Result(Staged, absence);
        // A node that leaves again before it has caught up needs another round.
        for (int round = 0; round < 4 && Finding(result) is { Message: var advice }; round++)
            result = Result(Staged, absence, Regex.Match(advice, "'(duration: .*?)'").Groups[1].Value);
        Assert.That(Finding(result), Is.Null);
        Assert.That(OfNodes.Select(metric => result.Find(metric, result.Sets[0])!.Estimate!)
            .Select(estimate => (estimate.Value, estimate.Censoring)),
            Is.EqualTo(((double[])[0.25, 1, 1, 1, 1]).Select(value => (value, CensoringKind.None))));
        WindowedCase back = result.Divergence!.Arms[0].Cases.Single(windowed => windowed.DivergedInWindow);
        Assert.That(back.Case.BeganAt, Is.GreaterThan(result.Divergence.Window.Until));
    }

    [Test]
    public void The_files_have_the_censoring_and_the_exit_code_stays()
    {
        string text = WithFixedLength(Staged, Nodes, Crash,
            $"expect: [ {{ metric: {Share}, max: 0 }}, {{ metric: diverged-per-upgrade, max: 0 }} ]");
        using Tiny tiny = new(text.Replace("name: study", "name: tiny"));
        Assert.That(tiny.Run().Code, Is.Zero);
        JsonElement finding = tiny.Result().All("findings").Single(json => json.Text("code") is "early-end");
        Assert.That(finding.GetProperty("evidence").Text("cause"), Is.EqualTo("nodes-due-back"));
        Assert.That(Lines("estimates.csv", Share), Has.All.Contains("lower-bound").And.Not.Empty);
        Assert.That(Lines("all-runs.csv", "hcu"), Has.All.Contains(Share));
        Assert.That(Lines("divergence-cases.csv", "censored"), Has.One.Contains("restart"));

        string[] Lines(string file, string word) => [.. File.ReadLines(Path.Combine(tiny.Results, "s", "tiny", file))
            .Skip(1).Where(line => line.Contains(word))];
    }

    [TestCase(Staged, "faults: [ { crash: { role: consensus, count: 1 }, during: 30s..1h } ]", Description = "role")]
    [TestCase("strategies: hcu, change: { chunks-affected: 0% }, rollout: { waves: 1, over: 1m }", Crash,
        Description = "same rules")]
    [TestCase(Staged, $"faults: [ {{ crash: {One}, during: 200s..420s }} ]", Description = "after the activation")]
    public void A_node_that_cannot_diverge_is_named_and_censors_nothing(string study, string fault)
    {
        ScenarioResult result = Result(study, fault);
        Assert.That(Finding(result)!.Message, Does.Not.Contain("diverge"));
        Assert.That(result.Estimates.Where(estimate => estimate.Metric is Share)
            .Select(metricEstimate => metricEstimate.Estimate!.Censoring),
            Is.EqualTo([CensoringKind.None]));
    }

    [Test]
    public void Background_restarts_after_the_window_and_nodes_that_never_return_do_not_count()
    {
        ScenarioResult result = Result("strategies: hcu, rollout: { waves: 1, over: 1m }, restarts: { every: 40s }",
            $"faults: [ {{ crash: {One}, during: 30s.. }} ]", "seeds: 1..4");
        Assert.That(result.Samples[0].Runs.SelectMany(run => run.Health!.AwaitedNodes), Is.Not.Empty);
        Assert.That(Finding(result), Is.Null);
    }

    [Test, Long]
    public void A_compressed_study_waits_for_its_last_loading()
    {
        const string Study = "strategies: hcu, change: { bug: { chunks-affected: 0.0001% } }, "
            + $"rollout: {{ waves: 1, over: 3h }}, restarts: {{ every: 3h, of: {One} }}, time-compression: 12, "
            + StoppingVerifiers;
        string[] loading = ["pipeline: { workload: { rate: 0 }, switches: { ledger: in-process } }",
            "processing: { load-state: 5m }", "seeds: 1..3"];
        ScenarioResult result = Result(Study, loading);
        Assert.That(result.TimeCompression!.Factor, Is.GreaterThan(10));
        Assert.That(result.Divergence!.Arms[0].Find(Role.Execution)!.Find(CaseKind.Restart), Is.Not.Null);
        Assert.That(Finding(result), Is.Null);
    }

    [Test]
    public void A_fault_after_the_window_is_named_with_the_window_that_counts_it()
    {
        const string Fault = $"faults: [ {{ crash: {One}, during: 290s..295s }} ]";
        string window =
            Regex.Match(Finding(Result(Staged, Fault))!.Message, "'(divergence-window: .*?)'").Groups[1].Value;
        ScenarioResult result = Result(Staged, Fault, window);
        Assert.That(Finding(result), Is.Null);
        Assert.That(result.Divergence!.Arms[0].Find(Role.Execution)!.Find(CaseKind.Restart)!.Diverged.Total,
            Is.EqualTo(1));
    }

    [TestCase($"faults: [ {{ crash: {One}, during: 20s..2m }} ]", 240)]
    [TestCase($"faults: [ {{ pause: {One}, during: 20s..2m }} ]", 240)]
    [TestCase($"outages: {{ of: {One}, every: 5s, for: 1m }}", 240)]
    [TestCase($"faults: [ {{ crash: {One}, during: 20s..25s }} ]\n    processing: {{ reach-ledger: 1m }}", 180)]
    [TestCase(Epochs + "[ { at: 38s, eject: { role: execution, count: 1 } } ] }", 120)]
    public void Without_an_upgrade_the_named_duration_ends_the_finding(string keys, int seconds)
    {
        Assert.That(Finding(Plain(keys, 40))!.Message, Does.Contain($"'duration: {{ time: {seconds / 60}m }}'"));
        Assert.That(Finding(Plain(keys, seconds)), Is.Null);
    }

    [TestCase($"faults: [ {{ crash: {One}, during: 20s..40s }} ]")]
    [TestCase("outages: { of: { role: verification }, every: 5s, for: 10s }")]
    [TestCase(Epochs + "[ { at: 15s, eject: { role: execution, count: 1 } } ] }")]
    public void A_fault_until_the_end_short_outages_and_a_sealed_action_need_no_longer_run(string keys) =>
        Assert.That(Finding(Plain(keys, 40)), Is.Null);

    [Test]
    public void A_scripted_restore_that_outlasts_the_run_is_censored()
    {
        const string Keys = Epochs + """
            [ { at: 1s, freeze-period: 10 }, { at: 5s, version-boundary: { height: 40, version: 0.42.0 } } ] }
                upgrade:
                  images: [ { name: old, version: 0.41.0 },
                    { name: new, version: 0.42.0, behaviours: [ { name: fees, sensitivity: 1 } ] } ]
                  strategy: { name: hcu, verifiers: like-execution }
                  releases: [ { image: new, at: 0s } ]
                  operators: { swap-delay: 5s, downtime: 1m }
                  mistakes: [ { act: restore-backup, of: { nodes: [execution-001] }, at: 70s, backup: 20s } ]
            """;
        ScenarioResult brief = Plain(Keys, 100);
        Assert.That(brief.Divergence!.Arms[0].Find(Role.Execution)!.Nodes.Censored, Is.EqualTo(1));
        Frequency whole =
            Plain(Keys, (int)Finding(brief)!.Evidence.Value!).Divergence!.Arms[0].Find(Role.Execution)!.Nodes;
        Assert.That((whole.Events, whole.Censored), Is.EqualTo((1, 0)));
    }

    [Test]
    public void A_node_that_has_not_yet_reached_the_blocks_of_a_bug_is_censored()
    {
        const string Keys = Epochs + """
            [ { at: 1s, freeze-period: 10 }, { at: 5s, version-boundary: { height: 100, version: 0.42.0 } } ] }
                faults: [ { crash: { nodes: [execution-001] }, during: 5s..140s } ]
                divergence-window: 0s..80s
                upgrade:
                  images: [ { name: old, version: 0.41.0 },
                    { name: new, version: 0.42.0, behaviours: [ { name: fees, sensitivity: 0 } ], bugs: [ { name: slip,
                      chance: 1, from-height: 100, of: { nodes: [execution-001] } } ] } ]
                  strategy: { name: hcu, verifiers: like-execution }
                  releases: [ { image: new, at: 0s } ]
                  rollouts: [ { image: new, of: { role: execution }, from: 30s, restart: false } ]
                  operators: { swap-delay: 5s }
            """;
        // A shorter run ends in a sealing stall, which would censor the node anyway.
        Frequency brief = Plain(Keys, 157).Divergence!.Arms[0].Find(Role.Execution)!.Nodes;
        Frequency whole = Plain(Keys, 240).Divergence!.Arms[0].Find(Role.Execution)!.Nodes;
        Assert.That((brief.Events, brief.Censored, whole.Events), Is.EqualTo((0, 1, 1)));
    }

    private static ResultFinding? Finding(ScenarioResult result) =>
        result.Findings.SingleOrDefault(finding => finding.Code is "early-end");

    private static ScenarioResult Result(string study, params string[] keys) =>
        Simulate.Yaml(WithFixedLength(study, [Nodes, .. keys, LightLoad])).Scenarios.Single();

    /// <summary>A study that has its estimate as its <c>duration</c>, unless it has another.</summary>
    private static string WithFixedLength(string study, params string[] keys)
    {
        if (keys.Any(key => key.StartsWith("duration", StringComparison.Ordinal))) return Text(study, keys);
        Scenario planned = ScenarioFile.Of("s.yaml", Text(study, keys)).Scenarios[0];
        SimDuration estimate = planned.Length.Time!.Value.Times(planned.Compression?.Factor ?? 1);
        return Text(study, [.. keys, $"duration: {GoDuration.Format(estimate)}"]);
    }

    private static ScenarioResult Plain(string keys, int seconds) => Simulate.Yaml(
        "format: 2\nscenarios:\n  - name: plain\n    question: Why?\n    profile: mainnet-2026\n    seeds: [1]\n"
        + $"    {Nodes}\n    duration: {seconds}s\n    {keys}\n").Scenarios.Single();
}
