using static FlowSim.Tests.Scenarios.LiveSessionTests;

namespace FlowSim.Tests.Scenarios;

/// <summary>A control of the environment changes every set, or names the set that prevents it.</summary>
public sealed class LiveEnvironmentTests
{
    private const string Lasting = "{ crash: { role: consensus, count: 1 }, during: 0s.. }";
    private const string Early = "{ crash: { role: consensus, share: 20% }, during: 5s..9s }";
    private const string Late = "{ crash: { role: consensus, share: 30% }, during: 20s..25s }";
    private const string Second = "faults.crash.2.share";

    private static readonly InputPath Load = InputList.FindByName("pipeline.workload.rate")!;

    [Test]
    public void Every_template_has_the_usual_controls([Values("compare", "cruise", "divergence")] string template)
    {
        using LiveSession session = Open(InputFile.BuiltIn("Templates", $"{template}.yaml").Text);
        string[] more = template switch
        {
            "cruise" => ["tenth-offline@faults.crash.share", "outage@faults.crash.share"],
            "divergence" => [Load.Names[0]],
            _ => [],
        };
        Assert.That(session.State.Scenario!.Controls.Select(control => control.Id),
            Is.SupersetOf(more.Concat(["offline", "delay", "seeds"])));
    }

    [TestCase("offline", "1", $"faults: [{Early}, {Late}, {Lasting}]")]
    [TestCase("seeds", "5", $"faults: [{Early}, {Late}]")]
    public void A_usual_control_writes_what_a_user_would(string id, string value, string keys)
    {
        using LiveSession session = Open(With($"faults: [{Early}, {Late}]"));
        session.Set(id, value);
        string expected = With(keys).Replace("1..3", id is "seeds" ? "1..5" : "1..3");
        Assert.That(Ids(Valid(session).File), Is.EqualTo(Ids(ScenarioFile.Of("s.yaml", expected))));
    }

    [Test]
    public void A_condition_has_a_control_for_its_own_fault()
    {
        static string Text(string share) =>
            With($"faults: [{Late}]|conditions: [ {{ name: c, faults: [{Early.Replace("20%", share)}] }} ]");
        using LiveSession session = Open(Text("20%"));
        session.Set("c@faults.crash.share", "50%");
        Assert.That(Ids(Valid(session).File), Is.EqualTo(Ids(ScenarioFile.Of("s.yaml", Text("50%")))));
    }

    [Test]
    public void Controls_and_paths_stay_with_their_faults_when_one_is_added_or_removed()
    {
        const string Paths = "|conditions: [ { name: c, PATH: 45% } ]|sets: [ { name: a } ]";
        using LiveSession added = Open(With($"faults: [{Early}]" + Paths.Replace("PATH", "faults.crash.share")));
        added.Set("offline", "1");
        added.Set("faults.crash.share", "30%");
        Assert.That(Ids(Valid(added).File), Is.EqualTo(Ids(ScenarioFile.Of("s.yaml", With(
            $"faults: [{Early.Replace("20%", "30%")}, {Lasting}]" + Paths.Replace("PATH", "faults.crash.1.share"))))));

        using LiveSession removed =
            Open(With($"faults: [{Lasting}, {Early}, {Late}]" + Paths.Replace("PATH", "faults.crash.3.share")));
        removed.Set("offline", "0");
        removed.Set(Second, "45%");
        Assert.That(Ids(Valid(removed).File), Is.EqualTo(Ids(ScenarioFile.Of("s.yaml",
            With($"faults: [{Early.Replace("20%", "45%")}, {Late}]" + Paths.Replace("PATH", Second))))));
    }

    [Test]
    public void A_value_follows_its_fault_through_the_file()
    {
        using LiveSession session = Open(With($"faults: [{Early}, {Late}]"));
        session.Set(Second, "45%");
        Reload(session, With($"faults: [{Late}, {Early}]"));
        Assert.That(Valid(session).Scenario.Faults.Select(fault => fault.Written),
            Has.One.Match("45%.*20s").And.One.Match("20%.*5s"));
        Reload(session, With($"faults: [{Lasting}, {Early}]"));
        Assert.That((Valid(session).IsOriginal, session.State.Notices.Single().Contains("45%")),
            Is.EqualTo((true, true)));
    }

    [TestCase($"faults: [{Early}]", "faults: []", "faults.crash.share", "30%")]
    [TestCase($"faults: [{Lasting}]", "faults.crash.during: 5s..9s", "offline", "2")]
    [TestCase("processing: { build: { lognormal: { median: 9ms, sigma: 0.5 } } }", "processing: { build: 5ms }",
        "processing.build.lognormal.median", "18ms")]
    [TestCase("", "outages: { of: { role: consensus }, every: 9m, for: 1s }", "outages.every", "18m")]
    public void A_set_that_cannot_follow_is_named(string keys, string own, string id, string value)
    {
        using LiveSession session = Open(With($"{keys}|sets: [ {{ name: a }}, {{ name: odd, {own} }} ]"));
        session.Set(id, value);
        Assert.That(session.State.ControlError?.Control?.Id, Is.EqualTo(id));
        Assert.That(session.State.ControlError!.Message, Does.Contain("'odd'"));
    }

    [Test]
    public void A_swept_load_is_refused()
    {
        using LiveSession session = Open(With("sweep: { pipeline.workload.rate: [1, 2] }").Replace("*few",
            "{ consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }").Replace("2024", "2026"));
        session.Set(Load.Names[0], "3");
        Assert.That(session.State.ControlError?.Message, Does.Contain("sweep"));
    }

    private static IEnumerable<string> Ids(ScenarioFile file) => Plan.Of(file).Select(run => run.Id);
}
