using System.Text.RegularExpressions;

namespace FlowSim.Tests.Scenarios;

/// <summary>What is assumed of a world, and the scenario in the worlds in which it is otherwise.</summary>
public sealed class OtherWorldTests
{
    /// <summary>Its line 9 is the scenario's own assumption.</summary>
    private const string Text = """
        format: 2
        scenarios:
          - name: tiny
            question: What if?
            profile: mainnet-2024
            nodes: { consensus: 5, collection: 0, execution: 0, verification: 0, access: 0 }
            processing: { persist: 3ms }
            assumed:
              - { name: build, because: it is fitted, instead: [ { name: 1ms, processing: { check-signature: 1ms } } ] }
            seeds: [1]
            duration: { views: 30 }
            decides: [finality-p50]
            challenge: [build=1ms]
            sets: [ { name: one }, { name: two, hotstuff-min-timeout: 2s } ]
        """;

    private const string Own =
        "{ name: build, because: it is fitted, instead: [ { name: 1ms, processing: { check-signature: 1ms } } ] }";

    [TestCaseSource(typeof(Profile), nameof(Profile.BuiltIn))]
    public void Every_world_of_a_profile_can_be_run(string profile)
    {
        string text = Text.Replace("mainnet-2024", profile, StringComparison.Ordinal);
        ScenarioFile file = Written.Load(Regex.Replace(text, "    nodes: .*\n", ""));
        string[] worlds = [.. from one in file.Scenarios[0].Assumed
            from other in one.Instead
            select ScenarioVariants.NameOf((one.Name.Text, other.Name.Text))];
        Assert.That(file.With(file.Scenarios[0], worlds).Scenarios, Has.Count.EqualTo(worlds.Length + 1));
    }

    [Test]
    public void A_scenario_in_another_world_differs_by_what_is_otherwise_there()
    {
        Scenario[] both = [.. Written.Load(Text).Scenarios];
        Assert.That(both.Select(scenario => scenario.Name), Is.EqualTo(new[] { "tiny", "tiny@build=1ms" }));
        Assert.That(both[1].Processing, Is.EqualTo(
            both[0].Processing with { CheckSignature = Quantiles.Constant(1_000_000) }));
        Assert.That(both[1].Notes.Calibrations[0].IsReplaced, "a fit says nothing there");
    }

    [Test]
    public void What_a_scenario_says_itself_holds_against_its_profile()
    {
        ScenarioFile file = Written.Load(Text);
        Scenario other = file.With(file.Scenarios[0], ["persist=10ms"]).Scenarios[^1];
        Assert.That(other.Variant, Is.EqualTo("persist=10ms"));
        Assert.That(other.Processing, Is.EqualTo(file.Scenarios[0].Processing));
    }

    [Test]
    public void An_assumption_of_a_scenario_takes_the_place_of_the_profiles()
    {
        ScenarioFile file = Written.Load(Edited(Own, Own + "\n      - { name: persist, because: new disks, "
            + "instead: [ { name: slow, processing: { persist: 50ms } } ] }"));
        Assumption persist = file.Scenarios[0].Assumed.Single(one => one.Name.Text is "persist");
        Assert.That(persist.Because, Is.EqualTo("new disks"));
        Assert.That(file.With(file.Scenarios[0], ["persist=slow"]).Scenarios[^1].Processing.Persist,
            Is.EqualTo(Quantiles.Constant(50_000_000)));
    }

    [Test]
    public void Other_worlds_are_chosen_by_name()
    {
        ScenarioFile file = Written.Load(Text);
        IReadOnlyList<PlannedRun> plan = Plan.Of(file);
        Assert.That(plan, Has.Count.EqualTo(4));
        Assert.That(new Selection(null, null, null).Filter(plan), Has.Count.EqualTo(2));
        Assert.That(new Selection("tiny@build=1ms", "two", null).Filter(plan), Has.Count.EqualTo(1));
    }

    [TestCase("build=1ms]", "build]", "s.yaml:13:17: there is no condition 'build'; define it under 'conditions', or "
        + "write ASSUMPTION=ALTERNATIVE, as in placement=north-america")]
    [TestCase("build=1ms]", "build=]", "s.yaml:13:17: 'build=' is not a model variant; write a condition name or "
        + "ASSUMPTION=ALTERNATIVE, as in placement=north-america")]
    [TestCase("build=1ms]", "biuld=1ms]", "s.yaml:13:17: there is no assumption or alternative 'biuld'; allowed: ")]
    [TestCase("build=1ms]", "build=2ms]",
        "s.yaml:13:17: there is no assumption or alternative '2ms'; allowed: 1ms (did you mean '1ms'?)")]
    [TestCase("    decides: [finality-p50]\n", "",
        "s.yaml:12:17: 'challenge' needs a verdict to test: at least two sets, and 'decides'")]
    [TestCase("processing: { check-signature: 1ms }", "processing: { biuld: 1ms }",
        "s.yaml:9:85: unknown key 'biuld' in processing; ")]
    [TestCase("processing: { check-signature: 1ms }", "processing: { build: soon }", "s.yaml:9:92: 'soon' is ")]
    [TestCase(", processing: { check-signature: 1ms }", "", "s.yaml:9:58: this changes nothing; write for instance ")]
    [TestCase("name: 1ms", "name: 1 ms", "s.yaml:13:17: there is no assumption or alternative '1ms'; ")]
    [TestCase("because: it is fitted, ", "", "s.yaml:9:9: an assumption lacks the key 'because'")]
    [TestCase(Own, Own + "\n      - " + Own,
        "s.yaml:10:17: two assumptions are called 'build', the first in line 9; rename one")]
    public void A_mistake_is_one_line_with_its_place(string from, string to, string message)
    {
        using Written files = new Written().With("s.yaml", Edited(from, to));
        Assert.That(files.Mistake(), Does.StartWith(message));
    }

    private static string Edited(string from, string to)
    {
        string edited = Text.Replace(from, to, StringComparison.Ordinal);
        Assert.That(edited, Is.Not.EqualTo(Text), "the edit must change something");
        return edited;
    }
}
