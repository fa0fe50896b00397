using static FlowSim.Tests.Scenarios.LiveSessionTests;

namespace FlowSim.Tests.Scenarios;

/// <summary>What the live page says agrees with <c>run</c>, and can be understood without the page.</summary>
public sealed class LiveAnswerTests
{
    [Test]
    public void A_lone_set_has_the_control_that_run_gives_it([Values] bool isEdited)
    {
        using Tiny tiny = new(With("faults: [ { crash: { role: consensus, count: 3 }, during: 10s..25s } ]")
            .Replace("1..3", "[1]"));
        using LiveSession session = new();
        session.Load(() => ScenarioFile.Load(tiny.Scenario), new Selection(null, null, null));
        if (isEdited) session.Set("delay", "10ms");
        string copied = CopiedAnswer(Show(session, RecordsOf(tiny), tiny)[^1]);
        File.WriteAllText(tiny.Scenario, Valid(session).Text);
        tiny.Run();
        Assert.That(copied, Does.Contain("without faults"));
        Assert.That(File.ReadAllText(Path.Combine(tiny.Derived, "summary.md")), Does.Contain(copied));
    }

    [Test]
    public void The_copied_answer_has_the_candidate_s_values_and_the_confirmation_and_names_stay_text()
    {
        using Tiny tiny = new();
        using LiveSession session = Open(With("sets: [ { name: a=_b_ } ]").Replace("1..3", "[1]"));
        session.Set("KI", "0.2");
        session.Confirm();
        Assert.That(CopiedAnswer(Show(session, RecordsOf(tiny), tiny)[^1]), Does.Contain("candidate: KI 0.2")
            .And.Contain("fresh seeds (1001..1001)").And.Contain(@"| a=\_b\_").And.Not.Contain("_b_"));
    }

    [Test]
    public void No_two_controls_are_named_with_the_same_words()
    {
        using LiveSession session = Open(With("faults: [ { crash: { role: consensus, count: 1 }, during: 5s..9s }, "
            + "{ slow-link: { extra: 5ms }, during: 5s..9s } ]"));
        Assert.That(session.State.Scenario!.Controls
            .Select(control => control.Label.ToUpperInvariant().Split(' ').Order(StringComparer.Ordinal))
            .Select(words => string.Join(' ', words)), Is.Unique);
    }

    private static string CopiedAnswer(LiveScreen screen) => (string)Unpack(screen)["markdown"]!;
}
