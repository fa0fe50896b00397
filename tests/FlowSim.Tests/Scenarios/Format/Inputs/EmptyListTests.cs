namespace FlowSim.Tests.Scenarios.Inputs;

/// <summary>A written <c>[]</c> clears the scenario's list, and a key without a value does not.</summary>
public sealed class EmptyListTests
{
    private const string Network =
        "nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }; duration: 30s";

    private const string Switches = "pipeline: { node-switches: LIST }";
    private const string Slow = "[ { of: { role: verification }, switches: { chunk-request-interval: 5s } } ]";
    private const string Images = "images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.42.0 } ]";
    private const string NewImage = "image: new, of: { nodes: [execution-001] }";

    [TestCase("sets", Switches, Slow)]
    [TestCase("conditions", Switches, Slow)]
    [TestCase("sets", "pipeline: { workload: { steps: LIST } }", "[ { rate: 9, during: 25s..28s } ]")]
    [TestCase("sets", $"upgrade: {{ {Images}, rollouts: LIST }}", $"[ {{ {NewImage}, from: 20s }} ]")]
    [TestCase("sets", $"upgrade: {{ {Images}, initial: LIST }}", $"[ {{ {NewImage} }} ]")]
    [TestCase("conditions", "faults: LIST", "[ { crash: { nodes: [consensus-001] }, during: 25s..26s } ]")]
    [TestCase("conditions", "liars: LIST", "[ { vote-withholder: { nodes: [consensus-001] } } ]")]
    [TestCase("conditions", "set-config: LIST", "[ { at: 25s, values: { cruise-ctl-enabled: false } } ]")]
    public void An_empty_list_gives_the_run_of_a_scenario_without_entries(string layer, string key, string entries)
    {
        const string Other = "processing: { build: 7ms }";
        string With(string list) => key.Replace("LIST", list);
        string Under(string list) => $"{With(entries)}; {layer}: [ {{ name: own, {Other}, {With(list)} }} ]";

        Assert.That(LastRun(Under("[]")), Is.EqualTo(LastRun($"{Other}; {With("[]")}")));
        Assert.That(LastRun(Under("~")),
            Is.EqualTo(LastRun($"{Other}; {With(entries)}")).And.Not.EqualTo(LastRun(Under("[]"))));
    }

    [Test]
    public void A_list_that_a_study_derives_cannot_be_cleared() => Assert.That(
        Studies.SomeStudy.Runs("joiners: {}", "protocol: { members: [] }").Select(run => run.Id),
        Is.EqualTo(Studies.SomeStudy.Runs("joiners: {}").Select(run => run.Id)));

    private static string LastRun(string keys) =>
        Plan.Of(Written.Load(ConditionCases.File($"{Network}; warmup-views: 5; {keys}")))[^1].Id;
}
