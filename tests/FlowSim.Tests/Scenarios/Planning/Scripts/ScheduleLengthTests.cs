using FlowSim.Tests.Scenarios.Inputs;

namespace FlowSim.Tests.Scenarios.Scripts;

/// <summary>A script's default length suffices to judge its schedule after a change of parameters.</summary>
public sealed class ScheduleLengthTests
{
    private const string Committee = "nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }";
    private const string Healthy = "expect: [ { metric: symptoms, max: 0 } ]";
    private const string OnTime = "expect: [ { metric: schedule-drift, within: 1% } ]";
    private const string Timeout = "hotstuff-min-timeout: 1200ms";
    private const string InTurn = "of: { role: consensus }, from: 30s, window: 1m, max-offline: 15%";
    private const string OfOne = "of: { role: consensus, count: 1 }, from: 10s";
    private const string Live = "set-config: [ { at: 2m, values: { cruise-ctl-max-view-duration: 1s } } ]";

    [Test, Long]
    public void A_timeout_that_is_too_long_for_an_offline_node_fails()
    {
        ScenarioResult result = Result(Script("hotstuff-min-timeout: 3s", InTurn), Healthy,
            "faults: [ { crash: { role: consensus, count: 1 }, during: 0s.. } ]");
        Assert.That(result.Bounds.Single().Verdict, Is.EqualTo(BoundVerdict.Missed));
        Assert.That(result.Samples[0].Runs[0]["schedule-drift"], Is.Positive);
    }

    [Long]
    [TestCase(Timeout, InTurn, "")]
    [TestCase(Timeout, "of: { role: consensus }, from: 30s", "")]
    [TestCase("cruise-ctl-min-view-duration: 700ms", InTurn, "")]
    [TestCase("", OfOne, Live)]
    [TestCase("", OfOne, Live + "; faults: [ { crash: { role: consensus }, during: 130s..170s } ]")]
    public void A_harmless_change_is_on_time(string parameters, string rollout, string keys) => Assert.That(
        Result(Script(parameters, rollout), keys, OnTime).Bounds.Single().Verdict, Is.EqualTo(BoundVerdict.Met));

    [TestCase(Healthy)]
    [TestCase("expect: [ { metric: off-schedule, max: 0 } ]")]
    [TestCase("limits: [ { metric: schedule-drift, within: 1% } ]")]
    public void A_bound_adds_few_views_and_keeps_the_window(string bound)
    {
        PlannedRun plain = Planned(Script(Timeout, InTurn)), bounded = Planned(Script(Timeout, InTurn), bound);
        Assert.That((bounded.End - plain.End).TotalSeconds, Is.InRange(60, 150));
        Assert.That(PlannedWindow.Compute([bounded]), Is.EqualTo(PlannedWindow.Compute([plain])));
    }

    [TestCase("", InTurn, Healthy)]
    [TestCase(Timeout, InTurn, "expect: [ { metric: halted, max: 0 } ]")]
    [TestCase(Timeout, InTurn + " }, { image: new, of: { role: access }, from: 10m", Healthy)]
    public void Other_scripts_keep_their_length(string parameters, string rollouts, string bound)
    {
        string[] script = [Script(parameters, rollouts), SomeInputs.AllRoles];
        Assert.That(Planned([.. script, bound]).End, Is.EqualTo(Planned(script).End));
    }

    [Test]
    public void A_fault_of_an_hour_is_judged_while_it_lasts()
    {
        string[] script =
            [Script(Timeout, InTurn), "faults: [ { crash: { role: consensus, count: 1 }, during: 0s..61m } ]"];
        Assert.That(Planned([.. script, Healthy]).End, Is.EqualTo(Planned(script).End));
    }

    [Test]
    public void The_stored_runs_of_0_10_0_keep_theirs() => Assert.That(
        StoredReading.ReadAs("182990", () => Planned(Script(Timeout, InTurn), Healthy).Id),
        Is.EqualTo(StoredReading.ReadAs("182990", () => Planned(Script(Timeout, InTurn)).Id)));

    private static string Script(string parameters, string rollout) =>
        "upgrade: { images: [ { name: old, version: 0.42.0 }, { name: new, version: 0.42.0"
        + (parameters is "" ? "" : $", parameters: {{ {parameters} }}")
        + $" }} ], operators: {{ downtime: 10s }}, rollouts: [ {{ image: new, {rollout} }} ] }}";

    private static string Text(string[] keys) => ConditionCases.File(string.Join("; ", [.. keys, Committee]));

    private static PlannedRun Planned(params string[] keys) => Plan.Of(ScenarioFile.Of("s.yaml", Text(keys)))[0];

    private static ScenarioResult Result(params string[] keys) => Simulate.Yaml(Text(keys)).Scenarios[0];
}
