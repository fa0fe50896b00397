using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Scenarios.Inputs;

/// <summary>The names of inputs, and what layers do to faults, outages and the network.</summary>
public sealed class OverrideLayerTests
{
    private const string Outages = "{ of: { role: consensus }, every: 5m, for: 20s }";

    private const string TwoCrashes = "faults: [{ crash: { count: 1 }, during: 9s..12s }, "
        + "{ crash: { count: 1 }, during: 20s..25s }]";

    [TestCase("KI: 0.06, target-view-time: 700ms", "constants: { KI: 0.06 }, epoch: { target-view-time: 700ms }")]
    [TestCase("parameters: { KI: 0.06 }, constants.KP: 1", "constants: { KI: 0.06, KP: 1 }")]
    [TestCase("nodes: { consensus: 7 }", "consensus-nodes: 7")]
    [TestCase("penalty: 50, leaders: reputation", "rules: { leaders: { name: reputation, penalty: 50 } }")]
    [TestCase("crash.count: 2", "faults: [{ crash: { role: consensus, count: 2 }, during: 0s.. }]")]
    [TestCase("faults.crash.share: 0%", "faults: []")]
    [TestCase("faults.crash.count: 0", "faults: none")]
    public void Two_spellings_of_a_set_have_one_run(string text, string other)
    {
        string[] ids =
            Ids($"faults: [{Crash}]", $"sets: [{{ name: a }}, {{ name: b, {text} }}, {{ name: c, {other} }}]");
        Assert.That(ids[1], Is.EqualTo(ids[2]).And.Not.EqualTo(ids[0]));
    }

    [Test]
    public void A_list_of_a_set_replaces_and_that_of_a_condition_adds() => Assert.That(
        Runs($"faults: [{Crash}]", $"sets: [{{ name: a }}, {{ name: b, faults: [{SlowLink}] }}]",
                "conditions: [{ name: c, faults: [{ loss: 1%, during: 0s.. }] }]")
            .Select(run => string.Join(' ', run.EffectiveScenario.Faults.Select(fault => fault.Kind))),
        Is.EqualTo(["crash", "slow-link", "crash loss", "slow-link loss"]));

    [Test]
    public void A_number_picks_one_of_several_faults() => Assert.That(
        Runs(TwoCrashes, "sweep: { faults.crash.2.count: [3] }")[0].Spec.NodeFaults
            .Select(fault => fault.Nodes.Members.Length), Is.EqualTo([1, 3]));

    [Test]
    public void A_condition_adds_outages_and_a_set_changes_or_removes_them()
    {
        Assert.That(Runs($"conditions: [{{ name: bad-week, outages: {Outages} }}]")
            .Select(run => run.Spec.Outages is not null), Is.EqualTo([false, true]));
        Assert.That(Runs("outages: ordinary", "sets: [{ name: a, outages.for: 7s }, { name: b, outages: none }]")
            .Select(run => run.EffectiveScenario.Outages?.Lasting.TotalSeconds), Is.EqualTo((double?[])[7, null]));
    }

    [TestCase("KI: 0.1", "KI: 0.2")]
    [TestCase("uplink: 1Mbps", "uplink: 2Mbps")]
    [TestCase("crash.count: 2", "crash.share: 60%")]
    [TestCase($"faults: [{Crash}]", "crash.share: 60%")]
    public void A_set_cancels_a_condition_unless_that_overrides_sets(string own, string other)
    {
        string[] keys = [$"faults: [{Crash}]", $"sets: [{{ name: a }}, {{ name: b, {own} }}]"];
        PlannedRun[] runs = Runs([.. keys, $"conditions: [{{ name: c, {other} }}]"]);
        Assert.That(runs[3].Id, Is.EqualTo(runs[1].Id));
        Assert.That(runs[0].Scenario.CancelledOverrides.Select(cancelled => cancelled.Set), Is.EqualTo(["b"]));
        Assert.That(Ids([.. keys, $"conditions: [{{ name: c, {other}, overrides-sets: true }}]"])[3],
            Is.EqualTo(runs[2].Id));
    }

    [TestCase("sweep: { uplink: [1Mbps, 1Gbps] }", "a+1Gbps a+1Mbps b+1Gbps b+1Mbps")]
    [TestCase("sweep: { processing.persist: [2ms, 9ms] }", "a b 2ms 9ms")]
    [TestCase("sweep: { persist: [2ms, 9ms] }, sweep-each-set: true", "a+2ms a+9ms b+2ms b+9ms")]
    public void Sets_run_at_each_level_unless_a_release_listed_them_beside_it(string sweep, string names) =>
        Assert.That(Runs("sets: [{ name: a }, { name: b, KI: 0.1 }]", sweep).Select(run => run.Set.Name),
            Is.EqualTo(names.Split(' ')));

    [TestCase("KI", "0.1")]
    [TestCase("nodes.consensus", "7")]
    [TestCase("network.extra-rtt.eu-central-1", "90ms")]
    [TestCase("faults.crash.share", "40%")]
    public void A_map_and_a_variant_take_the_names_of_a_sweep(string name, string value)
    {
        string[] expected = Ids($"faults: [{Crash}]", $"sweep: {{ {name}: [{value}] }}");
        Assert.That(Ids($"faults: [{Crash}]", $"map: {{ x: {{ name: x, input: {name}, values: [{value}] }}, "
            + "y: { name: y, sets: [base] }, outcome: { metric: lost-views, max: 0 } }"), Is.EqualTo(expected));
        ScenarioFile file = Load($"faults: [{Crash}]");
        Assert.That(Plan.Of(file.With(file.Scenarios[0], [$"{name}={value}"]))[^1].Id, Is.EqualTo(expected[0]));
    }

    [TestCase("chunk-request-interval", "100ms..1s", "100ms", true)]
    [TestCase("constants.KI", "0.1..1", "0.1", false)]
    [TestCase("target-view-time", "600ms..900ms", "600ms", false)]
    [TestCase("uplink", "100Mbps..1Gbps", "100Mbps", false)]
    public void A_search_takes_any_numeric_input(string name, string range, string least, bool isFlag)
    {
        ScenarioFile file = Load(AllRoles, $"tune: {{ runs: 3000, ranges: {{ {name}: {range} }} }}");
        TunedScenario tuned = new(file, file.Scenarios[0]);
        Assert.That(Plan.Of(tuned.WithCandidates([new Point([0])], [1])).Select(run => run.Id),
            Is.EqualTo(Ids(AllRoles, $"sets: [{{ name: a }}, {{ name: b, {name}: {least} }}]")));
        Assert.That(tuned.FlagIndexes.Any(), Is.EqualTo(isFlag));
    }

    [TestCase($"faults: [{SlowLink}]")]
    [TestCase("network: { uplink: 50Mbps }")]
    [TestCase("liars: [{ vote-withholder: { count: 1 } }]")]
    [TestCase($"outages: {Outages}")]
    public void The_set_of_a_study_has_its_own_surroundings(string keys)
    {
        const string Study = "upgrade-study: { strategies: [hcu], rollout: { over: 2h } }";
        string[] ids = Ids(AllRoles, Study, $"sets: [{{ name: a }}, {{ name: b, {keys} }}]");
        Assert.That(ids[1], Is.EqualTo(Ids(AllRoles, Study, keys)[0]).And.Not.EqualTo(ids[0]));
    }

    [TestCase("")]
    [TestCase($"{AllRoles}, upgrade-study: {{ strategies: [hcu] }}")]
    public void Shrinking_begins_with_the_same_run(string study)
    {
        ScenarioFile file = Load(study, $"faults: [{SlowLink}]", "sweep: { slow-link.extra: [9ms] }",
            $"sets: [{{ name: a, uplink: 9Mbps, KI: 0.2 }}, {{ name: b, outages: {Outages} }}]",
            $"conditions: [{{ name: c, KP: 1, faults: [{SlowLink}] }}, {{ name: d, slow-link.factor: 2, KI: 0.1, "
            + "overrides-sets: true }]");
        foreach (PlannedRun run in Plan.Of(file))
        {
            string alone = LoneScenario.TextOf(ShrinkInput.Build(file.Files.Root, run, "Why?"));
            Assert.That(Plan.Of(ScenarioFile.Of("a.yaml", alone)).Single().Id, Is.EqualTo(run.Id), alone);
        }
    }

    [TestCase("delay", "faults: [{ slow-link: { extra: 90ms }, during: 0s.. }]")]
    [TestCase("network.extra-rtt.us-east-1", "network: { extra-rtt: { us-east-1: 90ms } }")]
    [TestCase("c@processing.persist", "conditions: [{ name: c, persist: 90ms }]")]
    [TestCase("cruise-ctl-min-view-duration", "sets: [{ name: a }, { name: b, cruise-ctl-min-view-duration: 90ms }]")]
    public void A_slider_edits_its_input_at_every_level(string id, string edited)
    {
        string[] keys = [$"faults: [{SlowLink}]", "network: { extra-rtt: { us-east-1: 9ms } }",
            "conditions: [{ name: c, persist: 9ms }]", "sweep: { uplink: [9Mbps, 1Gbps] }"];
        ScenarioFile file = Load(keys);
        LiveScenario live = new(file, file.Scenarios[0], Plan.Of(file));
        LiveControl control = live.Controls.Single(liveControl => liveControl.Id == id);
        Assert.That(live.Draft(new LiveEdits().With(control, "90ms")).Plan.Select(run => run.Id),
            Is.EqualTo(Ids([.. keys, edited])));
    }

    [TestCase($"{TwoCrashes}, sweep: {{ faults.crash.share: [20%] }}", "or 'faults.crash.2.share' for line ")]
    [TestCase("sweep: { faults.crash.share: [20%] }", "add one, as in 'faults: [ { crash: { role: consensus")]
    [TestCase($"faults: [{Crash}], sweep: {{ crash.share: [20%], crash.count: [1] }}", "both parameters set")]
    [TestCase("sets: [{ name: a, KI: 1, constants: { KI: 2 } }]", "'KI' already has a value")]
    [TestCase("sets: [{ name: a, duration: 9s }]", "most metrics depend on the length of a run")]
    [TestCase("conditions: [{ name: a, seeds: [2] }]", "compared seed by seed")]
    [TestCase("sweep: { timeout: [1s] }", "'hotstuff-min-timeout'")]
    [TestCase("sets: [{ name: a, uplink: 1Gbps }], sweep: { uplink: [1Mbps] }", "set 'a' fixes 'uplink'")]
    [TestCase($"{AllRoles}, upgrade-study: {{}}, sweep: {{ nodes.consensus: [7] }}", "a scenario for each size")]
    [TestCase($"{AllRoles}, upgrade-study: {{}}, sets: [{{ name: a, target-view-time: 1s }}]", "one activation")]
    public void A_refusal_has_its_reason_or_remedy(string keys, string words) =>
        Assert.That(() => Load(keys), Throws.TypeOf<ScenarioException>().With.Message.Contains(words));
}
