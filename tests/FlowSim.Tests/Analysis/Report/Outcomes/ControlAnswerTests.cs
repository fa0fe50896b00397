using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Answers;

/// <summary>A lone set's Answer tells the effect of its faults, and not its worst event.</summary>
public sealed class ControlAnswerTests
{
    private const string Roles = "nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }";
    private const string Images = "images: [{ name: old, version: 0.42.0 }, { name: new, version: 0.42.1 }]";

    /// <summary>Stalls sealing for about a minute.</summary>
    private const string Rollout = $"duration: 4m, upgrade: {{ {Images}, operators: {{ downtime: 50s }}, "
        + $"rollouts: [{{ image: new, of: {{ role: verification }}, from: 30s }}] }}, {Written.AllRequireApprovals}";

    private const string Harmless = "faults: [{ slow-link: { extra: 1ms }, during: 20s..25s }]";

    [Test]
    public void A_late_operator_is_not_blamed_for_the_upgrades_own_stalls()
    {
        string answer = AnswerTo(Roles, "upgrade-study: { strategies: [hcu], drain: { window: 10s }, rollout: { roles: "
            + "execution-and-verification, late: { of: { role: execution, count: 1 }, by: 2m } } }");
        Assert.That(answer, Does.StartWith("No clear harm came from late operators."));
        Assert.That(answer, Does.Match("Either way, sealing (stalled|paused)"));
    }

    [Test]
    public void An_effect_has_the_controls_value_beside_it() => Assert.That(
        AnswerTo(Roles, Written.AllRequireApprovals, "duration: 3m",
            "faults: [{ crash: { role: verification }, during: 30s..90s }]"),
        Does.Match(@"^Sealing stalled for \d+ s, because.* reached \d+ s \(1\d s without faults\)\.")
            .And.Not.Match("(?i)either way"));

    [Test]
    public void A_longer_stall_that_both_have_hides_no_effect() => Assert.That(
        AnswerTo(Roles, Rollout, "faults: [{ crash: { role: consensus, count: 2 }, during: 170s..185s }]"),
        Does.Match(@"^Finalization stalled for \d+ s, because.* With or without faults, sealing stalled|"
            + @"^Finalization stalled for \d+ s, because.* Either way, sealing stalled"));

    [Test]
    public void A_halt_that_both_have_comes_first() => Assert.That(
        AnswerTo(Roles, Rollout.Replace("50s", "1h"), Harmless),
        Does.StartWith("The scenario fails, as sealing halted. With or without faults, sealing halted")
            .And.Not.Contain("No clear harm"));

    [Test]
    public void A_study_has_the_answer_of_its_expansion()
    {
        string text = Text(Roles, "upgrade-study: { strategies: [hcu], change: { chunks-affected: 100% }, "
            + "drain: { window: 10s }, early: { execution: 1 }, rollout: { roles: execution-and-verification } }");
        var study = ScenarioFile.Of("s.yaml", text);
        ScenarioResult[] both = [.. ((string[])[text, ExpandedFile.TextOf(study, study.Scenarios)])
            .Select(yaml => Simulate.Yaml(yaml).Scenarios[0])];
        Assert.That(both.Select(result => result.Answer.Split('\n')[0]),
            Is.All.StartWith("Nodes diverged (1 of 3 execution nodes; none without early nodes), because"));
        Assert.That(both.Select(result => result.Screen().Columns[^1].Heading),
            Is.All.EqualTo("without early nodes"));
    }

    [Test]
    public void The_table_has_its_column_whose_cells_open_no_run()
    {
        using Tiny job = new(Text(Roles, Rollout, Harmless));
        job.Run();
        Table table = job.LastResult!.Whole();
        Assert.That(table.Places().Select((name, i) => (name, table.Rows.Any(row => row.Cells[i].Run is not null))),
            Is.EqualTo([("as written", true), ("without faults", false)]));
    }

    private static string AnswerTo(params string[] keys) =>
        Wording.Flat(Simulate.Yaml(Text(keys)).Scenarios[0].Answer);
}
