using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>With <c>observe</c> and <c>joiners.before</c>, a set's times do not depend on the other sets.</summary>
public sealed class NeighbourTests
{
    private const string Alone = "sets: [ { name: mine } ]";
    private const string Beside =
        "sets: [ { name: mine }, { name: other, upgrade-study: { rollout: { over: 30m } } } ]";
    private const double View = 0.8;

    [TestCase("3m", Alone, 1)]
    [TestCase("3m", Beside, 1)]
    [TestCase("2h", Beside, 2)]
    public void The_written_times_hold_beside_any_rollout(string over, string sets, int factor)
    {
        PlannedRun run = Runs($"strategies: hcu, rollout: {{ over: {over} }}, time-compression: {factor}, "
            + "observe: 10m, joiners: { before: 3h }", sets)[0];
        double activation = run.Scenario.Study!.Activation.TotalSeconds;
        DivergenceWindow window = run.Scenario.DivergenceWindow!;

        Assert.That(window.Until.TotalSeconds - activation, Is.EqualTo(600 / factor).Within(1));
        // The window opens 2 s before the first nodes join.
        Assert.That(activation - window.From.TotalSeconds, Is.EqualTo(10_802 / factor).Within(View));
    }

    [TestCase("", Alone, "2.4 min")]
    [TestCase("", Beside, "15.3 min")]
    [TestCase(", observe: 5m", Beside, "5.3 min")]
    public void The_assumptions_give_the_time_after_the_rollout(string keys, string sets, string time) => Assert.That(
        Runs($"strategies: rolling{keys}", sets)[0].Scenario.Study!.Assumptions,
        Has.Member($"The observation ends {time} after the rollout."));

    [Test]
    public void A_lead_that_is_too_short_is_refused_with_one_that_fits([Values("3m", "2d")] string over,
        [Values("none", "epoch-switchover")] string across)
    {
        string Study(string lead) => $"strategies: hcu, rollout: {{ over: {over}, "
            + $"across: {across} }}, joiners: {{ before: {lead} }}";
        string message = Assert.Throws<ScenarioException>(() => Runs(Study("3m")))!.Message;

        Assert.That(Runs(Study(Offered("before", message))), Is.Not.Empty);
    }

    [Test]
    public void A_short_observation_gets_a_note_with_one_that_suffices()
    {
        static string? Note(string time) => Warnings(Runs($"strategies: hcu, joiners: {{}}, observe: {time}"))
            .SingleOrDefault(note => note.Contains("'observe'"));

        Assert.That(Note(Offered("observe", Note("10s")!)), Is.Null);
    }

    [TestCase("observe: 5m", "cannot differ between sets")]
    [TestCase("joiners: { before: 2h }", "cannot differ between sets")]
    [TestCase("rollout: { phase: dkg }", "remove 'before'")]
    public void A_set_cannot_have_its_own_times(string keys, string words) => Assert.That(
        () => Runs("joiners: { before: 1h }", $"sets: [ {{ name: a }}, {{ name: b, upgrade-study: {{ {keys} }} }} ]"),
        Throws.TypeOf<ScenarioException>().With.Message.Contain(words));

    private static string Offered(string key, string message) => message.Split($"write '{key}: ")[1].Split('\'')[0];
}
