using System.Text.Json;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>Notes, metrics and verdicts hold for each set and at each length of a run.</summary>
public sealed class CorrectedCaseTests
{
    [Test]
    public void Sets_share_a_note_only_if_it_predicts_the_same()
    {
        string text = AnswerCases.Text("restarts-in-dkg");
        int from = text.IndexOf("      - name: one-in-dkg", StringComparison.Ordinal);
        string first = text[from..text.IndexOf("      - name: six-in-dkg", StringComparison.Ordinal)];
        text += With(first, "one-in", "again-in") + With(With(first, "one-in", "two-in"), "count: 1", "count: 2");
        string[] notes = [.. PlanNotes.Describe(Plan.Of(ScenarioFile.Of("s.yaml", text)))
            .Where(note => note.Contains("during the DKG"))];
        Assert.That(notes, Has.Length.EqualTo(2));
        Assert.That(notes[0], Does.StartWith("one-in-dkg: 1 of 8").And.Not.Contain("fallback")
            .And.EndWith("(also again-in-dkg; with other values: two-in-dkg)"));
        Assert.That(notes[1], Does.StartWith("six-in-dkg: 6 of 8").And.Contain("enters epoch fallback mode"));
    }

    [Test, Long]
    public void Overshoot_does_not_grow_with_the_length_of_the_run()
    {
        CensoredValue?[] brief = Overshoots(With(AnswerCases.Text("long-overshoot"), "3800s", "380s"));
        Assert.That(brief.Select(value => value?.Censoring), Is.All.EqualTo(CensoringKind.None));
        Assert.That(Overshoots(AnswerCases.Text("long-overshoot")), Is.EqualTo(brief));

        static CensoredValue?[] Overshoots(string text) =>
            [.. Simulate.Yaml(text).Scenarios.Single().Samples[0].Runs.Select(run => run.Find("overshoot"))];
    }

    [Test, Long]
    public void One_seed_with_a_halt_makes_no_winner()
    {
        using Tiny tiny = new(AnswerCases.Text("one-seed-winner"));
        tiny.Run();
        Assert.That(tiny.Result().GetProperty("decision").Text("outcome"), Is.EqualTo("inconclusive"));
        Assert.That(tiny.Result().All("contrasts").Select(json => json.GetProperty("isBetterAtWorst").ValueKind),
            Is.Not.Empty.And.All.EqualTo(JsonValueKind.Null));
    }

    private static string With(string text, string old, string now) => text.Replace(old, now);
}
