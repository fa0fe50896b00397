using FlowSim.Tests.Upgrades;

namespace FlowSim.Tests.Scenarios.Rules;

/// <summary>How a maximum version is written, and what plans say of it.</summary>
public sealed class MaxVersionRuleTests
{
    private const string Capped = "version: 0.42.0, max-version: 0.42";
    private const string Early = ", rollouts: [ { image: new, of: { role: execution }, from: 30s } ]";

    internal static string Text(string strategy = "name: hcu", string boundary = Capped,
        string image = "version: 0.42.0, behaviours: [ { name: fees, sensitivity: 1 } ]", string more = "") =>
        OperatorWorld.Text($"strategy: {{ {strategy} }}, releases: [ {{ image: new, at: 0s }} ], "
            + $"images: [ {{ name: old, version: 0.41.0 }}, {{ name: new, {image} }} ]{more}", 200,
            OperatorWorld.Boundary.Replace("version: 0.42.0", boundary));

    [TestCase("0.42")]
    [TestCase("v0.42")]
    [TestCase("0.42.x")]
    [TestCase("0.42.7")]
    [TestCase("true")]
    public void Every_spelling_is_the_same_run(string maximum) =>
        Assert.That(IdOf(Text(boundary: $"version: 0.42.0, max-version: {maximum}")),
            Is.EqualTo(IdOf(Text("name: hcu, verifiers: like-execution, initial-max-version: 0.41"))));

    [Test]
    public void Each_maximum_decides_the_run_and_false_is_none()
    {
        string plain = IdOf(Text(boundary: "version: 0.42.0"));
        Assert.That(IdOf(Text(boundary: "version: 0.42.0, max-version: false")), Is.EqualTo(plain));
        string[] ids =
        [
            plain, IdOf(Text()), IdOf(Text(boundary: "version: 0.42.0, max-version: 0.50")),
            IdOf(Text("name: hcu, initial-max-version: 0.42")),
            IdOf(Text("name: hcu, initial-max-version: 0.41", "version: 0.42.0")),
        ];
        Assert.That(ids, Is.Unique);
    }

    [TestCase("name: hcu", "version: 0.42.0, max-version: 0.5", "maximum 0.5 is below the boundary's minimum")]
    [TestCase("name: hcu", "version: 0.42.0, max-version: latest", "'latest' is not a major and minor version")]
    [TestCase("name: hcu", "version: 0.41.5, max-version: 0.41", "no image has a version from 0.41.5 to 0.41.x")]
    [TestCase("name: hcu, initial-max-version: 0.40", Capped, "its version 0.41.0 is above this maximum")]
    [TestCase("name: hcu, knowledge: memory-only", Capped, "needs snapshots that carry the version beacon")]
    [TestCase("name: hcu, verifiers: flag, stop-height: 120", Capped, "remove 'verifiers' and 'stop-height'")]
    [TestCase("name: hcu, also-stop: { verification: 5 }", Capped, "remove 'verification' from 'also-stop'")]
    public void A_contradiction_is_refused(string strategy, string boundary, string words) =>
        Assert.That(Assert.Throws<ScenarioException>(() => IdOf(Text(strategy, boundary)))!.Message,
            Does.Contain(words));

    [Test]
    public void The_plan_says_that_flow_go_lacks_it_and_no_longer_warns_of_an_early_rollout()
    {
        Assert.That(Notes(Text(boundary: "version: 0.42.0", more: Early)), Has.Some.Contain("and diverge"));
        Assert.That(Notes(Text(more: Early)),
            Has.None.Contain("diverge").And.Some.StartWith("'max-version' is not implemented in flow-go"));
    }

    [Test]
    public void A_patch_with_other_rules_is_noted() => Assert.That(
        Notes(Text(boundary: "version: 0.41.1, max-version: true",
            image: "version: 0.41.1, behaviours: [ { name: fees, sensitivity: 1 } ]")),
        Has.Some.Contain("patches are free"));

    [Test]
    public void Shrinking_takes_no_maximum_for_an_amount()
    {
        YamlMapping scenario = LoneScenario.Read(
            ScenarioFile.Of("s.yaml", Text("name: hcu, initial-max-version: 0.41")).Files.Root, "operators");
        Assert.That(Reductions.All.SelectMany(reduce => reduce(scenario)).Select(LoneScenario.TextOf)
            .SelectMany(text => text.Split("max-version: ").Skip(1)), Is.Not.Empty.And.All.Match(@"^0\.4[12]\b"));
    }

    private static string IdOf(string text) => Plan.Of(Written.Load(text))[0].Id;

    private static IReadOnlyList<string> Notes(string text) => PlanNotes.Describe(Plan.Of(Written.Load(text)));
}
