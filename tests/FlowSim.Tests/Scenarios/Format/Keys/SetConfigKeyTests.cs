using static FlowSim.Tests.Scenarios.LiveChangeTests;
using static FlowSim.Tests.Scenarios.SwitchWorld;

namespace FlowSim.Tests.Scenarios;

/// <summary>How <c>set-config</c> is read, planned and reported.</summary>
public sealed class SetConfigKeyTests
{
    [TestCase("5s", "hotstuff-min-timeout: 2s", "a rollout of flags")]
    [TestCase("5s", "KI: 0.06", "a rollout of flags"), TestCase("5s", "emergency-sealing: true", "a rollout of flags")]
    [TestCase("5s", "required-construction-seal-approvals: 0", $"calls it '{Approvals}'")]
    [TestCase("5s", "min-sealing-lag: 5", $"did you mean '{MinLag}'")]
    [TestCase("5s", "--cruise-ctl-enabled: false", "did you mean 'cruise-ctl-enabled'")]
    [TestCase("5s", "cruise-ctl-max-view-duraton: 1s", "did you mean 'cruise-ctl-max-view-duration'")]
    [TestCase("5s", $"{Approvals}: 4", "at most 3"), TestCase("5s", $"{MaxLag}: 100", "(300) above")]
    [TestCase("5s", $"{MinLag}: 9, {MaxLag}: 8", "(9) above"), TestCase("5s", "", "changes nothing")]
    [TestCase("5s, of: { role: collection }", Faster, "only consensus nodes have")]
    [TestCase("5s, of: { nodes: [consensus-001, access-001] }", Faster, "access-001 has none")]
    [TestCase("180", Faster, "no unit"), TestCase($"5s, {Faster}", Faster, "write 'values: {")]
    public void A_mistake_names_its_remedy(string when, string values, string words) => Assert.That(
        () => Planned(Set(At(when, values))), Throws.TypeOf<ScenarioException>().With.Message.Contains(words));

    [Test]
    public void A_set_replaces_the_changes_and_a_condition_adds_to_them()
    {
        ScenarioFile file = ScenarioFile.Of("s.yaml", Text($"{Set(At("11s", Faster))}; sets: [ {{ name: a }}, "
            + $"{{ name: b, {Set(At("12s", Faster))} }}, {{ name: c, set-config: none }}, {{ name: d, {Set()} }} ]; "
            + $"conditions: [ {{ name: more, {Set(At("13s", Faster))} }} ]"));
        IReadOnlyList<PlannedRun> runs = Plan.Of(file);
        string alone = LoneScenario.TextOf(LoneVariant.Build(file.Files.Root, file.Scenarios[1]));

        Assert.That(runs.Select(run => run.Spec.LiveChanges.Select(change => change.At.TotalSeconds)),
            Is.EqualTo((double[][])[[11], [12], [], [], [11, 13], [12, 13], [13], [13]]));
        Assert.That(runs[2].InputHash, Is.EqualTo(Planned("").InputHash));
        Assert.That(Plan.Of(ScenarioFile.Of("alone.yaml", alone)).Select(run => run.InputHash),
            Is.EqualTo(runs.Skip(4).Select(run => run.InputHash)));
    }

    [Test]
    public void Each_role_gets_its_settings_and_a_larger_share_includes_a_smaller()
    {
        RunSpec spec = Planned(
            Set(At("5s, of: { share: 50% }", $"{Faster}, {MinLag}: 5"), At("9s, of: { count: 4 }", Faster))).Spec;
        int[][] nodes = [.. spec.LiveChanges.Select(change => change.Nodes.Members.ToArray())];

        Assert.That(spec.Nodes[nodes[1].Single()].Role, Is.EqualTo(Role.Collection));
        Assert.That(nodes[0], Has.Length.EqualTo(3).And.SubsetOf(nodes[2]));
    }

    [TestCase("sets: [ { name: a, KEY } ]"), TestCase("sets: [ { name: a, KEY }, { name: b } ]"), TestCase("KEY")]
    public void A_study_keeps_the_changes_and_is_not_compressed(string keys)
    {
        PlannedRun run = Plan.Of(ScenarioFile.Of("s.yaml", Inputs.ConditionCases.File(
            keys.Replace("KEY", Set(At("3m", Faster)))
            + $"; {Small}; upgrade-study: {{ strategies: rolling, rollout: {{ over: 2h }} }}")))[0];

        Assert.That(run.Spec.LiveChanges.Single().At.TotalSeconds, Is.EqualTo(180));
        Assert.That(run.Scenario.Compression, Is.Null);
    }

    [Test, Long]
    public void The_answer_and_the_story_tell_who_lacks_a_change()
    {
        using Tiny tiny = new(Text($"{Set(At("10s", Faster), At("2m", "cruise-ctl-enabled: false"))}; {Small}; "
            + $"faults: [ {Crash("consensus-001", "9s..11s")}, {Crash("consensus-002", "30s..31s")} ]"));

        Assert.That(tiny.AsTyped("run").Output,
            Does.Contain("Nodes lacked a live change").And.Contain("An action came too late"));
        Assert.That(string.Join(' ', ResultText.Of(tiny.LastResult!).DetailParts.Findings),
            Does.Contain("An offline node missed a live change")
                .And.Contain("A restart undid a live change").And.Contain("[early-end]"));
        Assert.That(tiny.AsTyped("explain").Output,
            Does.Contain("consensus-001 fails to get").And.Contain("consensus-002 loses"));
    }
}
