using FlowSim.Tests.Architecture;
using static FlowSim.Tests.Scenarios.Inputs.KeyConditionTests;

namespace FlowSim.Tests.Scenarios.Inputs;

/// <summary>Which written keys count as without effect, and where that is told.</summary>
public sealed class IneffectiveKeyTests
{
    private const string Nodes = "nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }";
    private const string Crash =
        $"{Nodes}; duration: 15s; faults: [ {{ crash: {{ role: execution }}, during: 5s..6s }} ]";
    private const string Load = "processing: { load-state: 20m }";
    private const string InProcess = "pipeline: { switches: { ledger: in-process } }";
    private const string Off = "parameters: { cruise-ctl-enabled: false, ";
    private const string Guide = $"{Nodes}; upgrade-study: {{ strategies: hcu, rollout: {{ "
        + "roles: execution-and-verification, over: 1m } }";

    private static IEnumerable<string> Shipped => Repository.Files(".yaml").Where(path => path is "scenarios.yaml"
        || ((string[])["Scenarios/Templates/", "Scenarios/Library/", "docs/", "tests/training.yaml"])
            .Any(start => path.StartsWith(start, StringComparison.Ordinal)));

    [TestCaseSource(nameof(Shipped))]
    public void Every_key_of_a_template_library_scenario_or_example_takes_effect(string path) => Assert.That(
        ShippedFile.Load(path).Scenarios.SelectMany(PlanNotes.IneffectiveKeyWarnings), Is.Empty);

    [TestCaseSource(nameof(Shipped))]
    public void None_of_them_has_an_ambiguous_bound(string path) => Assert.That(
        ShippedFile.Load(path).Scenarios.SelectMany(AmbiguousBound.Notes), Is.Empty);

    [TestCase($"{Load}; {Crash}", "processing.load-state")]
    [TestCase($"processing: {{ load-state: 10m }}; {Guide}", "processing.load-state")]
    [TestCase($"processing: {{ load-state: 10m }}; {InProcess}; {Guide}", "")]
    [TestCase($"{Load}; {Crash}; sets: [ {{ name: a }}, {{ name: b, {InProcess} }} ]", "")]
    [TestCase($"{Load}; {Crash}; conditions: [ {{ name: c, {InProcess} }} ]", "")]
    [TestCase($"{Load}; {Crash}; assumed: [ {{ name: l, because: x, instead: [ {{ name: own, {InProcess} }} ] }} ]",
        "")]
    [TestCase($"{Crash}; sets: [ {{ name: a, {Load} }}, {{ name: b, {Load}, {InProcess} }} ]", "")]
    [TestCase($"{Crash}; {Off}constants: {{ KP: 2.0 }} }}", "")]
    [TestCase($"{Crash}; {Off}flags: --cruise-ctl-max-view-duration=2s }}", "parameters.cruise-ctl-max-view-duration")]
    [TestCase($"{Crash}; {Off}cruise-ctl-max-view-duration: 2s, hotstuff-min-timeout: cruise-ctl-max-view-duration }}",
        "")]
    [TestCase($"{Crash}; parameters: {{ flags: --script-execution-mode=failover }}",
        "pipeline.switches.script-execution")]
    [TestCase($"{Crash}; processing: {{ build: 9ms }}; sweep: {{ processing.build: [1ms, 2ms] }}", "processing.build")]
    [TestCase($"{Crash}; processing: {{ build: 2ms }}; sweep: {{ processing.build: [1ms, 2ms] }}", "")]
    [TestCase($"{Crash}; sweep: {{ pipeline.switches.collection-client-timeout: [1s, 1h] }}", "")]
    [TestCase($"{Crash}; pipeline: {{ switches: {{ collection-client-timeout: 1s }} }}; "
        + "sets: [ { name: a }, { name: b, pipeline: { switches: { collection-client-timeout: 1h } } } ]", "")]
    [TestCase($"{Nodes}; upgrade-study: {{ strategies: rolling, drain: {{ absent-for: 1m }} }}", "upgrade-study.drain")]
    [TestCase($"{Nodes}; upgrade-study: {{ strategies: rolling }}; network: {{ extra-rtt: {{ af-south-1: 1s }} }}",
        "network.extra-rtt.af-south-1")]
    [TestCase($"name: never; {Guide}; sweep: {{ never: [0%, 90%] }}", "upgrade-study.rollout.never")]
    [TestCase($"{Crash}; {Off}cruise-ctl-max-view-duration: 2s, "
        + "flags: --hotstuff-min-timeout=cruise-ctl-max-view-duration+135ms }", "")]
    [TestCase($"{Crash}; {Off}}}; decides: [finality-p50]; "
        + "tune: { runs: 900, ranges: { KI: 0.01..1, hotstuff-min-timeout: 1s..2s } }", "parameters.constants.KI")]
    [TestCase($"{Load}; {InProcess}; {Nodes}; duration: 15s; "
        + "faults: [ { crash: { role: execution, count: 1 }, during: 5s.. } ]",
        "processing.load-state pipeline.switches.ledger")]
    [TestCase($"{Nodes}; upgrade-study: {{ strategies: rolling, rollout: {{ roles: [access] }}, "
        + "change: { chunks-affected: 100% } }", "upgrade-study.change.chunks-affected")]
    [TestCase($"{Nodes}; upgrade-study: {{ strategies: hcu, restarts: {{ every: upgrade, for: 20s, "
        + "of: { nodes: [consensus-002] }, returns-with: new-image } }", "upgrade-study.restarts.returns-with")]
    [TestCase(Guide, "")]
    [TestCase($"{Nodes}; upgrade-study: {{ strategies: rolling, operators: {{ swap-delay: 5m }} }}", "")]
    public void A_key_is_judged_over_the_whole_scenario(string keys, string paths) =>
        Assert.That(string.Join(' ', IdleIn(ConditionCases.File(keys)).Select(key => key.Path)), Is.EqualTo(paths));

    [Test]
    public void A_swept_key_that_only_moves_the_shared_schedule_says_so()
    {
        IneffectiveKey key = IdleIn(ConditionCases.File($"{Guide}; sweep: {{ over: [1m, 5m] }}")).Single();

        Assert.That((key.Path, key.MovesOnlySchedule), Is.EqualTo(("upgrade-study.rollout.over", true)));
    }

    [Test]
    public void A_challenge_that_moves_no_node_is_reported() => Assert.That(IdleIn(ConditionCases.File(
            "nodes: nodes.csv; duration: 15s; decides: [lost-views]; challenge: [placement=fifth-in-asia]; "
            + "sets: [ { name: a }, { name: b, hotstuff-min-timeout: 2s } ]")).Single().Variants,
        Is.EqualTo(new[] { "placement=fifth-in-asia" }));

    [TestCase("processing: *shared", 0)]
    [TestCase(Load, 1)]
    public void A_key_counts_as_used_if_a_scenario_that_shares_it_uses_it(string second, int reported) => Assert.That(
        IdleIn(ConditionCases.File($"processing: &shared {{ load-state: 20m }}; {Crash}",
            $"{second}; {InProcess}; {Crash}")), Has.Count.EqualTo(reported));

    [Test]
    public void What_FlowSim_writes_is_not_reported()
    {
        ScenarioFile study = Written.Load(ConditionCases.File($"{Nodes}; upgrade-study: {{ strategies: rolling }}"));
        string expanded = ExpandedFile.TextOf(study, study.Scenarios);
        string idle = ConditionCases.File($"{Load}; {Crash}");

        Assert.That(IdleIn(expanded), Is.Empty);
        Assert.That(IdleIn(expanded[expanded.IndexOf("format: 2", StringComparison.Ordinal)..]), Is.Not.Empty);
        Assert.That(IdleIn($"# Written by: flowsim brief\n# That command overwrites this file.\n{idle}"), Is.Empty);
        Assert.That(IdleIn($"# To reproduce: flowsim run s.yaml\n# Warning: Sealing stopped.\n{idle}"), Is.Empty);
        Assert.That(IdleIn($"# Written by: me\n{idle}"), Is.Not.Empty);
    }

    [Test]
    public void Every_format_has_one_warning_per_cause_whatever_set_is_selected()
    {
        const string Sentence = "'parameters.constants.KP' (9) and 'parameters.constants.KI' in b have no effect, as "
            + "cruise control is disabled; write 'cruise-ctl-enabled: true'.";
        using Tiny tiny = new(ConditionCases.File($"name: tiny; {Off}constants: {{ KP: 9 }} }}; duration: 15s; "
            + "nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }; "
            + "sets: [ { name: a }, { name: b, constants: { KI: 9 } } ]"));
        using StringWriter plan = new();

        Assert.That(CommandLine.Run(["plan", tiny.Scenario, "--set", "a"], plan, plan), Is.Zero);
        Assert.That(plan.ToString(), Does.Contain($"  warning: {Sentence} [no-effect]\n"));
        (int code, string answer, _) = tiny.AsTyped("run", "--workers", "1", "--set", "a");
        Assert.That(code, Is.Zero);
        Assert.That(Wording.Flat(answer).Split($"Warning: {Sentence}"), Has.Length.EqualTo(2));
        Assert.That(tiny.Run("--set", "a").Output, Does.Contain("[no-effect]"));
        Assert.That(tiny.AsTyped("run", "--workers", "1", "--json").Output,
            Does.Contain("\"no-effect\"").And.Contain("parameters.constants.KP, parameters.constants.KI"));
        Assert.That(File.ReadAllText(Path.Combine(tiny.Derived, "summary.md")), Does.Contain(Sentence));
        Assert.That(tiny.Html().GetRawText(), Does.Contain("as cruise control is disabled"));
    }
}
