using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;
using static FlowSim.Tests.Scenarios.Scripts.SomeScript;

namespace FlowSim.Tests.Scenarios.Scripts;

/// <summary>One rule addresses an entry of any list.</summary>
public sealed class EntryPathTests
{
    private const string Change = "{ at: 9s, of: { share: 60% }, values: { cruise-ctl-enabled: false } }";

    private const string Third = ", { image: v2, from: 31s, of: { role: access, count: 1 }, wrong: { share: 7%, "
        + "image: v1 } }";

    private static readonly string Script = Upgrade($"rollouts: [{{ image: v2, from: 10s, of: {Canaries} }}, "
            + $"{{ image: v1, from: 25s, of: {Canaries} }}{Third}], "
            + "mistakes: [{ act: crash, at: 17s, of: { role: access } }, { act: stage, image: v2, at: 18s, "
            + "of: { role: verification } }]")
        + $", set-config: [{Change}], warmup-views: 2, "
        + $"faults: [{SlowLink}, {{ partition: [rest, {{ count: 4 }}], during: 2s..4s }}]";

    [TestCase("upgrade.images.v2.bugs.chance", "0.5", "0.01")]
    [TestCase("images.2.bugs.metering.chance", "0.5", "0.01")]
    [TestCase("upgrade.images.v2.1.version", "0.43.0", "0.42.1")]
    [TestCase("upgrade.rollouts.2.from", "29s", "25s")]
    [TestCase("rollouts.v1.from", "29s", "25s")]
    [TestCase("rollouts.v2.2.from", "35s", "31s")]
    [TestCase("rollouts.3.wrong.share", "0%", "7%")]
    [TestCase("rollouts.1.of.count", "3", "count: 2", "count: 3")]
    [TestCase("rollouts.3.of.count", "0", Third, "")]
    [TestCase("upgrade.mistakes.stage.at", "19s", "18s")]
    [TestCase("set-config.of.share", "20%", "60%")]
    [TestCase("set-config.of.share", "0%", Change, "")]
    [TestCase("faults.2.during", "3s..7s", "2s..4s")]
    [TestCase("faults.partition.1.2.count", "3", "count: 4", "count: 3")]
    public void A_path_gives_the_run_of_the_edited_file(string path, string value, string old, string? edited = null)
    {
        string expected = Ids(Script.Replace(old, edited ?? value))[0];
        Assert.That(expected, Is.Not.EqualTo(Ids(Script)[0]));
        string[] layers = [$"sweep: {{ {path}: [{value}] }}", $"conditions: [{{ name: c, {path}: {value} }}]"];
        foreach (string layer in layers)
        {
            Assert.That(Ids(Script, layer)[^1], Is.EqualTo(expected), layer);
            AssertStandAlone(Load(Script, layer));
        }
    }

    [TestCase("rollouts.2.from: 27s")]
    [TestCase($"upgrade: {{ {Rollback} }}")]
    public void A_set_cancels_a_condition_unless_that_overrides_sets(string own)
    {
        PlannedRun Under(string more) => Runs(Script, $"sets: [{{ name: a, {own} }}]",
            $"conditions: [{{ name: c, rollouts.2.from: 29s{more} }}]")[^1];
        Assert.That(Under("").Scenario.CancelledOverrides.Select(cancelled => cancelled.Set), Is.EqualTo(["a"]));
        Assert.That(Under("").Spec.Upgrade!.Rollouts[1].From.TotalSeconds, Is.LessThan(29));
        Assert.That(Under(", overrides-sets: true").Spec.Upgrade!.Rollouts[1].From.TotalSeconds, Is.EqualTo(29));
    }

    [Test]
    public void A_study_plans_with_the_edited_entry()
    {
        const string Study = $"{AllRoles}, upgrade-study: {{ strategies: [hcu] }}, "
            + "pipeline: { node-switches: [{ of: { role: execution }, switches: { ledger: service } }] }";
        const string Sweep = "sweep: { node-switches.switches.ledger: [in-process] }";
        Assert.That(Ids(Study, Sweep), Is.EqualTo(Ids(Study.Replace("service", "in-process"))));
        AssertStandAlone(Load(Study, "conditions: [{ name: c, node-switches.switches.ledger: in-process }]"));
        Assert.That(() => Load(Study, "sweep: { rollouts.1.from: [9s] }"),
            Throws.Exception.Message.Contains("write 'rollout.over'"));
    }

    [Test]
    public void A_path_in_a_set_has_a_slider()
    {
        ScenarioFile file = Load(Script, "sets: [{ name: a }, { name: b, set-config.at: 7s }]");
        LiveScenario live = new(file, file.Scenarios[0], Plan.Of(file));
        LiveEdits edits = new LiveEdits().With(live.Controls.Single(control => control.Id is "set-config.at"), "8s");
        Assert.That(live.Draft(edits).Plan.Select(run => run.Spec.LiveChanges[0].At.TotalSeconds),
            Is.EqualTo([9, 7, 8]));
    }

    [TestCase("set-config.of.share", "Adoption")]
    [TestCase("rollouts.3.of.share", "Size of rollout 3")]
    public void Adoption_is_a_choice_whose_sweep_is_a_curve(string path, string label)
    {
        Scenario swept = Load(Script, $"sweep: {{ {path}: [0%, 100%] }}").Scenarios[0];
        Assert.That(swept.Criteria.ChoicesBySet, Is.Null);
        FactorLevel level = SweepFactors.LevelsOf(swept.Sets[0]).Single();
        Assert.That((level.Kind, level.Label), Is.EqualTo((FactorKind.Environment, label)));
    }

    [Test]
    public void A_slider_for_a_share_replaces_a_count() => Assert.That(
        InputList.FindByName("crash.share")!.Put(Parsed("faults.crash.count: 2"), Yaml.Word("50%")).Entries
            .Select(entry => entry.Key.Text), Is.EqualTo(["faults.crash.share"]));

    [TestCase("sets: [{ name: a, operators.downtime: 9s }]", "write 'upgrade.operators.downtime'")]
    [TestCase("upgrade: { images: [{ name: a, chunks-affected: 10% }] }", "sensitivity: 10% }")]
    [TestCase("faults: [{ crash: { share: 30%, by: operator }, during: 0s.. }]", "'operator: NAME'")]
    public void A_mistake_has_its_remedy(string keys, string words) =>
        Assert.That(() => Load(Script, keys), Throws.TypeOf<ScenarioException>().With.Message.Contains(words));

    [Test]
    public void A_list_of_roles_gets_the_orders_of_a_study() => Assert.That(
        () => Load(AllRoles, "upgrade-study: { rollout: { order: [execution, verification] } }"),
        Throws.Exception.Message.Contains("verifiers-last"));

    [TestCase("bugs.chance: [0.1]", "did you mean 'upgrade.images.bugs.chance'?")]
    [TestCase("rollouts.from: [9s]", "or 'upgrade.rollouts.v1.from' for line")]
    [TestCase("rollouts.v2.from: [9s]", "or 'upgrade.rollouts.3.from' for line")]
    [TestCase("rollouts.0.from: [9s]", "no entry '0' there; write 'upgrade.rollouts.1.from'")]
    [TestCase("images.v1.bugs.chance: [0.1]", "an entry of 'bugs', and the scenario has none")]
    [TestCase("upgrade.rollouts.2.windw: [9s]", "did you mean 'upgrade.rollouts.2.window'?")]
    [TestCase("set-config.share: [20%]", "did you mean 'set-config.of.share'?")]
    [TestCase("rollouts.2.from: [27s], rollouts.v1.from: [28s]", "set the same value")]
    [TestCase("rollouts.1.of.count: [0]", "a group needs at least one node")]
    public void A_refusal_has_its_remedy(string sweep, string words) => Assert.That(
        () => Load(Script, $"sweep: {{ {sweep} }}"), Throws.TypeOf<ScenarioException>().With.Message.Contains(words));
}
