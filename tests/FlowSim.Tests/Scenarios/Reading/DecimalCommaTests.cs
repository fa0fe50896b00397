using FlowSim.Tests.Scenarios.Studies;

namespace FlowSim.Tests.Scenarios;

/// <summary>A comma that may be a decimal comma is refused or noted, wherever it stands.</summary>
public sealed class DecimalCommaTests
{
    private const string Note = "'0,5' is read as two values; if it has a decimal comma, write 0.5";

    [TestCase("[0,5%, 1%]", "0.5%", 3)]
    [TestCase("[0,5%,1%]", "0.5%", 3)]
    [TestCase("[1%, 0,25 %]", "0.25 %", 3)]
    [TestCase("[0,5%]", "0.5%", 2)]
    [TestCase("[0, 5%, 1%]", null, 3)]
    [TestCase("[0.5%,1%]", null, 2)]
    [TestCase("['0,5%', 1%]", null, 2)]
    public void A_sweep_keeps_its_arms_and_gets_a_note(string shares, string? meant, int arms)
    {
        IReadOnlyList<PlannedRun> runs =
            SomeStudy.Runs("strategies: [hcu]", $"sweep: {{ chunks-affected: {shares} }}");
        Assert.That(runs, Has.Count.EqualTo(arms));
        Assert.That(PlanNotes.Describe(runs).Where(IsOnComma),
            meant is null ? Is.Empty : Has.One.Contain($"write {meant};"));
    }

    [TestCase("sweep: { KP: [1,5] }", "1.5")]
    [TestCase("sweep: { KP: [-1,5, 2] }", "-1.5")]
    [TestCase("sweep: { KP: [0,5,1] }", "0.5")]
    [TestCase("sweep: { cruise-ctl-fallback-proposal-duration: [0,5s, 2s] }", "0.5s")]
    [TestCase("tune: { runs: 800, ranges: { KP: [2,5, 3] } }", "2.5")]
    [TestCase("tune: { runs: 800, ranges: { cruise-ctl-min-view-duration: [0,1s, 200ms] } }", "0.1s")]
    [TestCase("sweep: { N_ewma: [2,5, 7] }", null)]
    [TestCase("sweep: { KP: [2,3,4] }", null)]
    [TestCase("conditions: [ { name: a, processing: { build: { uniform: [0,5ms] } } } ]", null)]
    public void A_list_is_ambiguous_if_it_is_also_valid_with_a_point(string line, string? meant) => Assert.That(
        Written.Load($"{Written.Good}\n    {line}").Scenarios[0].Notes.Remarks.Where(IsOnComma),
        meant is null ? Is.Empty : Has.One.Contain($"write {meant};"));

    [TestCase("", "sweep: { chunks-affected: [1,5%, 3%] }", "write 1.5% for a decimal")]
    [TestCase("", "sweep: { chunks-affected: [0,5%,0,1%] }", "write 0.1%")]
    [TestCase("", "sweep: { backup-age: [1m..1,5m, 3m] }", "write 1m..1.5m")]
    [TestCase("", "sweep: { KP: '1,5, 2,5' }", "write [1.5, 2.5] or")]
    [TestCase("change: { chunks-affected: 0,5% }", "", "write 0.5% for a decimal")]
    [TestCase("restores: { backup-age: 1m..1,5m }", "", "write 1m..1.5m for a decimal")]
    [TestCase("rollout: { waves: [0,5%, rest] }", "", "write 0.5%")]
    [TestCase("", "parameters: { constants: { KI: -0,5 } }", "write -0.5 for a decimal")]
    public void A_refusal_names_the_number_with_a_point(string study, string key, string advice) => Assert.That(
        Assert.Throws<ScenarioException>(() => SomeStudy.Runs(study, key))!.Report(), Does.Contain(advice));

    [Test]
    public void Every_command_shows_the_note_also_after_the_file_was_accepted()
    {
        using Tiny tiny = new(Tiny.Text.Replace("1..2", "[1]") + "\n    sweep: { KI: [0,5] }");
        using StringWriter plan = new();
        Assert.That(CommandLine.Run(["plan", tiny.Scenario], plan, TextWriter.Null), Is.EqualTo(ExitCode.Ok));
        Assert.That(plan.ToString(), Does.Contain(Note));
        Assert.That(tiny.Run().Error, Does.Contain(Note));
        Assert.That(tiny.Call("check", "--workers", "1", "--accept", "first").Output.Split(Note),
            Has.Length.EqualTo(2));
        (int code, string output, string error) = tiny.Call("check", "--workers", "1");
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")), "a passing check sends no mail");
        Assert.That(output, Does.Contain(Note));

        using LiveSession watch = new();
        watch.Load(() => ScenarioFile.Load(tiny.Scenario), new Selection(null, null, null));
        Assert.That(watch.State.Draft!.Notes, Has.One.Contain(Note));
    }

    private static bool IsOnComma(string note) => note.Contains("decimal comma");
}
