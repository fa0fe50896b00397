using FlowSim.Tests.Scenarios.Studies;

namespace FlowSim.Tests.Scenarios.Rules;

/// <summary>A refusal offers an edit exactly if the edited file passes planning.</summary>
public sealed class OfferedEditTests
{
    private const string Boundary = "{ at: 20s, version-boundary: { height: 1080, version: 0.42.0 } }";
    private const string Version = "{ at: 9s, execution-version: { version: 1, view: 200 } }";
    private const string Release = "releases: [ { image: new, at: 0s } ]", Height = "from-height: 80";
    private const string Late = "recovery: runbook, rollout: { over: 1d, late: { by: 1d } }";
    private const string Seeds = "seeds: [1]";

    [TestCase("rolling", "hcu", Boundary, "", "", true)]
    [TestCase("compiled-height", "hcu", Boundary, Height, "", false)]
    [TestCase("hcu", "compiled-height", Boundary, Height, "", false)]
    [TestCase("compiled-time", "compiled-height", "", Height, "", true)]
    [TestCase("hcu", "rolling", "", "", "", true)]
    [TestCase("hcu", "rolling", "", "", Release, false)]
    [TestCase("hcu", "component-versions", $"{Boundary}, {Version}", "", "", false)]
    [TestCase("rolling", "component-versions", Version, "", "", true)]
    public void Another_strategy(string own, string other, string acts, string condition, string keys, bool passes) =>
        AssertOffer(Scripted(own, acts, condition, keys), $"strategy '{other}'", (own, other), passes);

    [TestCase("", true), TestCase(Release, false)]
    public void Removing_only_the_boundary(string keys, bool passes) =>
        AssertOffer(Scripted("rolling", Boundary, "", keys), "remove this action,", (Boundary, ""), passes);

    [TestCase("rolling", true), TestCase("compiled-time", false)]
    public void Removing_a_condition(string strategy, bool passes) =>
        AssertOffer(Scripted(strategy, "", Height, ""), "remove this key", (Height, ""), passes);

    [TestCase("hcu", Boundary, true), TestCase("rolling", "", false)]
    public void Adding_a_release(string strategy, string acts, bool passes) => AssertOffer(
        Scripted(strategy, acts, "", "operators: { asleep: 10% }"), "'releases'",
        ("operators", $"{Release}, operators"), passes);

    [TestCase("20m", true), TestCase("5m", false)]
    public void A_height_after_the_freeze_period(string duration, bool passes) => AssertOffer(
        Scripted("hcu", Contradictory.Edited(Boundary, "1080", "180"), "", "", duration), "a greater height,",
        ("180", "1080"), passes);

    [TestCase(Late, Seeds, "remove 'recovery'", "recovery: runbook,", "", true)]
    [TestCase(Late, "decides: [expected-downtime]", "remove 'recovery'", "recovery: runbook,", "", true)]
    [TestCase(Late, "conditions: [ { name: a, chance: 5%, processing: { build: 1ms } } ]", "remove 'recovery'",
        "recovery: runbook,", "", false)]
    [TestCase(Late, Seeds, "under an hour", "over: 1d", "over: 50m", true)]
    [TestCase($"{Late}, time-compression: 2", Seeds, "under an hour", "over: 1d", "over: 50m", false)]
    [TestCase($"{Late}, time-compression: 9999", Seeds, "'time-compression: 1'", "9999", "1", true)]
    [TestCase($"{Late}, time-compression: 9999", Seeds, "remove", "time-compression: 9999", "", false)]
    [TestCase("", "parameters: { cruise-ctl-max-view-duration: 300ms }", "max-view-duration' of at least 800ms",
        "300ms", "800ms", true)]
    public void In_a_study(string study, string key, string offer, string from, string to, bool passes) =>
        AssertOffer(SomeStudy.Text(study, key), offer, (from, to), passes);

    private static void AssertOffer(string text, string offer, (string From, string To) edit, bool passes)
    {
        string message = Assert.Throws<ScenarioException>(() => Plan.Of(ScenarioFile.Of("s.yaml", text)))!.Message;
        Assert.That(message.Contains(offer), Is.EqualTo(passes), message);
        Assert.That(() => Plan.Of(ScenarioFile.Of("s.yaml", Contradictory.Edited(text, edit.From, edit.To))),
            passes ? Throws.Nothing : Throws.TypeOf<ScenarioException>());
    }

    private static string Scripted(
        string strategy, string acts, string condition, string keys, string duration = "20m") => $$"""
        format: 2
        scenarios:
          - name: s
            question: Why?
            profile: mainnet-2026
            {{SomeStudy.Small}}
            seeds: [1]
            duration: {{duration}}
            protocol: { staking-views: 720000, safety-threshold: 30, governance: [ {{acts}} ] }
            upgrade: { strategy: { name: {{strategy}} }, images: [ { name: old, version: 0.41.0 },
              { name: new, version: 0.42.0, behaviours: [ { name: fees, sensitivity: 1, {{condition}} } ] } ],
              {{keys}} }
        """;
}
