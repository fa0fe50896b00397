using FlowSim.Tests.Scenarios;
using FlowSim.Tests.Scenarios.Studies;
using static FlowSim.Tests.Procedures.SomeProcedure;

namespace FlowSim.Tests.Procedures;

/// <summary>How scenarios select procedures and give their settings, and how such runs are stored.</summary>
public sealed class ProcedureFormatTests
{
    private const string Own = "procedure: one-at-a-time";

    [TestCase("procedure: mein", "unknown procedure 'mein'; this program has mine, own-drain, one-at-a-time")]
    [TestCase("procedure: { name: mine, soak-blocks: 3 }", "write its settings under 'procedure-settings'")]
    [TestCase("procedure: mine, max-offline: 50%", "so 'max-offline' has no effect")]
    [TestCase("procedure: mine, habits: { prompt: 50% }", "remove 'habits'")]
    [TestCase("procedure: { name: mine, within: 1m }, window: 1m", "'within' and 'window' both give the time")]
    public void A_scripted_rollout_refuses(string rollout, string said) => AssertRefused(Scripted(rollout), said);

    [TestCase("duration: { views: 100 }", "'duration' must be a time")]
    [TestCase("compressed: { by: 3 }", "a procedure runs in real time")]
    public void A_scripted_scenario_refuses(string key, string said) => AssertRefused(Scripted(keys: key), said);

    [TestCase("strategies: rolling, rollout: { over: 2d }", "cannot replace waves that are compressed")]
    [TestCase("strategies: rolling, rollout: { over: 30m }, time-compression: 2", "waves that are compressed")]
    [TestCase("strategies: hcu, rollout: { over: 2d }, time-compression: 2, real-time: throughout",
        "remove 'real-time' or 'time-compression'")]
    [TestCase("strategies: hcu, drain: { window: 1m }", "write 'drain: none'")]
    [TestCase("strategies: hcu, verifiers: like-execution", "write 'verifiers: by-operator'")]
    [TestCase("procedure-settings: { soak-blcks: 3 }", "no procedure has the setting 'soak-blcks'")]
    [TestCase("procedure-settings: { soak-blocks: 1.5 }", "1.5")]
    [TestCase("procedure-settings: { window: 5 }", "unit")]
    public void A_study_refuses(string study, string said) => AssertRefused(SomeStudy.Text($"{Own}, {study}"), said);

    [Test]
    public void Around_the_height_a_procedure_has_real_time_in_a_compressed_study() => Assert.That(
        With(() => SomeStudy.Runs("strategies: hcu, rollout: { over: 2d }, real-time: around-height, "
            + "procedure: { name: own-drain, within: 2m }"))[0].Scenario.Compression?.Factor,
        Is.GreaterThan(1));

    [Test]
    public void Without_its_program_a_procedure_names_the_way_out() => Assert.That(
        () => SomeStudy.Runs($"{Own}, procedure-settings: {{ soak-blocks: 3 }}"),
        Throws.TypeOf<ScenarioException>().With.Message.Contain("'flowsim new own-procedure' writes an example"));

    [Test]
    public void A_sweep_varies_a_setting_only_in_the_runs_that_have_it()
    {
        IReadOnlyList<PlannedRun> runs = With(() => SomeStudy.Runs(Rolling,
            $"sets: [ {{ name: waves }}, {{ name: own, upgrade-study: {{ {Own} }} }} ]",
            "sweep: { upgrade-study.procedure-settings.soak-blocks: [5, 10] }"));
        Assert.That(runs.Select(run => run.Spec.Upgrade!.Procedures.SingleOrDefault()?.Settings.Single().Value),
            Is.EqualTo((double?[])[null, null, 5, 10]));
        Assert.That(runs.Select(run => run.Id).Distinct().Count(), Is.EqualTo(3));
    }

    [Test]
    public void A_sweep_varies_a_setting_of_a_scripted_rollout()
    {
        double[] gaps = With(() => Plan.Of(ScenarioFile.Of("s.yaml",
                Scripted(Own, "sweep: { upgrade.procedure-settings.soak-blocks: [0, 20] }")))
            .Select(run => new Performed(run).Times<Notice.Stopped>(Role.Execution))
            .Select(stops => stops[1] - stops[0]).ToArray());
        Assert.That(gaps[1] - gaps[0], Is.EqualTo(20 * 0.8).Within(2));
    }

    [Test]
    public void A_setting_that_no_selected_procedure_has_gets_a_note() => Assert.That(
        With(() => SomeStudy.Warnings(SomeStudy.Runs($"{Rolling}, {Own}, procedure-settings: {{ window: 5s }}"))),
        Has.One.Contain("'upgrade-study.procedure-settings.window' (5s) has no effect"));

    [Test, Long]
    public void Shards_and_both_queues_give_the_same_runs_which_open_without_the_program()
    {
        string text = Scripted($"{Own}, window: 5s", "seeds: 1..2",
            "sweep: { upgrade.procedure-settings.soak-blocks: [0, 5] }");
        using Tiny whole = new(text), parts = new(text);
        Assert.That(With(() => whole.Run("--engine", "simsharp")).Code, Is.Zero);
        foreach (string shard in (string[])["1/2", "2/2"]) With(() => parts.Run("--shard", shard));
        Assert.That(With(() => parts.Run()).Output, Does.Contain("0 runs simulated").And.Contain("procedure-overrun"));
        Assert.That(parts.DerivedFiles()["runs.csv"], Is.EqualTo(whole.DerivedFiles()["runs.csv"]));

        using StringWriter output = new(), error = new();
        Assert.That(CommandLine.Run(["records", "--out", whole.Results, "--program", Build.ShortOf(Build.Hash)],
            output, error), Is.Zero, error.ToString());
        Assert.That(output.ToString(), Does.Contain("procedure-overrun"));
    }

    private static void AssertRefused(string text, string said) => Assert.That(
        () => With(() => Plan.Of(ScenarioFile.Of("s.yaml", text))),
        Throws.TypeOf<ScenarioException>().With.Message.Contain(said).And.Message.Match(@"^s\.yaml:\d+"));
}
