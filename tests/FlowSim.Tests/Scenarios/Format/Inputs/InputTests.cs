using static FlowSim.Tests.Answers.OverrideTests;

namespace FlowSim.Tests.Scenarios;

/// <summary>Every input is varied by its path, as a set would vary it.</summary>
public sealed class InputTests
{
    [Test]
    [Long]
    public void A_declared_default_is_what_a_study_does_without_the_key()
    {
        // Without 'wait-for', any written 'max-offline' also makes the waves wait for nodes to catch up.
        const string Study = "upgrade-study: { strategies: [hcu], restarts: {}, restores: {}, joiners: {}, "
            + "rollout: { wait-for: started }, early: { execution: 1 }, recovery: runbook }";
        string[] usual = Ids(Study);
        foreach (InputPath input in InputList.All.Where(
            inputPath => inputPath is { BelongsToStudy: true, WhyNotSweepable: null }
            && !inputPath.Path.Contains(".rules.") && inputPath.Field.Default is not null))
        {
            // A written start-up of 0s is part of the run ID.
            if (input.Field == ImageFormat.StartUp) continue;
            // A release's switch has no default of its own: without it, the scenario's applies.
            if (input.Path.Contains(".switches.")) continue;
            if (input.ValueIn(Parsed(Study)) is { } value and not YamlScalar { Text: Field.None })
                Assert.That(Ids(FlowText.Format(input.Put(Parsed(Study), value))), Is.EqualTo(usual), input.Path);
        }
    }

    [TestCase("max-version: no, early: { execution: 0 }, outdated: none, recovery: none", true)]
    [TestCase("change: { bug: none, rules: {}, processing: {} }", true)]
    [TestCase("change: { bug: { chunks-affected: 1% } }", false)]
    [TestCase("change: { processing: { build: 2x } }", false)]
    [TestCase("change: { start-up: 5s }", false)]
    [TestCase("max-version: exact", false)]
    [TestCase("early: { execution: 1 }", false)]
    [TestCase("outdated: { execution: 1 }", false)]
    [TestCase("recovery: {}", false)]
    public void A_key_declares_which_values_prevent_an_estimate(string keys, bool isEstimated) => Assert.That(
        FileOf($"upgrade-study: {{ strategies: [hcu], {keys} }}").Scenarios[0].Study!.EstimatedArms.Any(),
        Is.EqualTo(isEstimated));

    [Test]
    public void Names_are_unique() => Assert.That(
        InputList.All.SelectMany(input => input.Names).Select(name => name.Replace('.', '-')), Is.Unique.IgnoreCase);

    [TestCase("restores-every restore-rate", "restores.every", "20m")]
    [TestCase("restarts-every restart-rate", "restarts.every", "20m")]
    [TestCase("staged staging", "rollout.staged", "2m")]
    [TestCase("joiner-image", "joiners.on-old-image", "20%")]
    [TestCase("diagnosis", "recovery.diagnosis", "7m")]
    [TestCase("downtime", "operators.downtime", "7s")]
    [TestCase("never", "rollout.never", "20%")]
    [TestCase("bug", "change.bug.chunks-affected", "2%")]
    public void A_released_name_works_in_a_sweep_and_as_a_variant(string names, string path, string value)
    {
        string[] expected = Ids(AsSet($"upgrade-study.{path}", value));
        foreach (string name in names.Split(' ').Append($"upgrade-study.{path}"))
        {
            Assert.That(Ids($"sweep: {{ {name}: [{value}] }}"), Is.EqualTo(expected));
            ScenarioFile file = FileOf("");
            Assert.That(Plan.Of(file.With(file.Scenarios[0], [$"{name}={value}"]))[^1].Id, Is.EqualTo(expected[0]));
        }
    }

    [Test]
    public void A_swept_restart_period_gives_the_arms_of_three_sets()
    {
        string[] times = ["2s", "30s", "2m"];
        Assert.That(Arms("sweep: { upgrade-study.verifier-restarts.after: [2s, 30s, 2m] }"),
            Is.EqualTo(Arms(["sets:", .. times.Select(time =>
                $"- {{ name: {time}, upgrade-study: {{ verifier-restarts: {{ after: {time} }} }} }}")])));

        static IEnumerable<(string, string)> Arms(params string[] keys) =>
            Runs(keys).Select(run => (run.Set.Name, run.Id));
    }

    [Test]
    public void Sets_and_a_sweep_both_override_the_pipeline() => Assert.That(
        Runs("sets: [ { name: today }, { name: emergency, pipeline: { switches: { emergency-sealing: true } } } ]",
            "sweep: { pipeline.workload.rate: [2] }").Select(run => (run.Set.Name,
            run.Spec.Pipeline!.Sealing.EmergencySealing, run.Spec.Pipeline.Workload.CallsPerThousandSeconds)),
        Is.EqualTo([("today+rate=2", false, 2_000L), ("emergency+rate=2", true, 2_000L)]));

    [Test]
    [Long]
    public void A_sweep_of_words_marks_the_level_that_flow_go_lacks() => Assert.That(
        ResultText.Of(Simulate.Yaml(Study("sweep: { upgrade-study.verifiers: [by-operator, like-execution] }")
            .Replace("1..2", "[1]")).Scenarios[0]).Parts.Table!.Columns.Select(column => column.IsInFlowGo),
        Is.EqualTo([true, false]));

    [Test]
    [Long]
    public void A_sweep_tells_both_sets_if_they_matter_more_than_its_factor() => Assert.That(
        Simulate.Yaml(Study("sweep: { diagnosis: [60s, 61s] }", "sets:", "- { name: prompt }",
            "- { name: slow, upgrade-study: { operators: { swap-delay: 2m } } }")).Scenarios[0].Answer,
        Does.Match(@"61s with slow: .* for (up to )?2\.\d min").And.Match(@"with prompt: .* for up to \d+ s"));

    [Test]
    public void The_shared_schedule_allows_for_the_pipeline_of_every_set()
    {
        const string Slow = "pipeline: { switches: { ledger: in-process } }";
        Assert.That(Ids($"sets: [ {{ name: a }}, {{ name: b, {Slow} }} ]")[1], Is.EqualTo(Ids(Slow)[0]));
    }

    [TestCase("upgrade-study.recovery.diagnoses", "did you mean 'upgrade-study.recovery.diagnosis'?")]
    [TestCase("upgrade-study.swap-delay", "did you mean 'upgrade-study.operators.swap-delay'?")]
    [TestCase("pipeline.emergency-sealing", "did you mean 'pipeline.switches.emergency-sealing'?")]
    [TestCase("procesing.build", "did you mean 'processing.build'?")]
    [TestCase("verifier-restarts", "such as upgrade-study.verifier-restarts.before")]
    public void A_wrong_path_gets_its_position_and_the_nearest_one(string path, string advice) => Assert.That(
        () => Runs($"sweep: {{ {path}: [1s] }}"),
        Throws.TypeOf<ScenarioException>().With.Message.StartsWith("s.yaml:16:14: ").And.Message.EndsWith(advice));

    [TestCase("sweep: { pipeline: { workload: { rate: [1, 2] } } }", "one of its keys, such as pipeline.")]
    [TestCase("sweep: { pipeline.workload.rate: 1..3 }", "as in [1, 3]")]
    public void The_syntax_of_another_section_gets_the_right_one(string keys, string advice) =>
        Assert.That(() => Runs(keys), Throws.TypeOf<ScenarioException>().With.Message.Contains(advice));

    [TestCase("", "recovery: [none], diagnosis: [1m]", "both parameters set 'upgrade-study.recovery'")]
    [TestCase("", "recovery.diagnosis: [2m], diagnosis: [1m]", "both parameters set")]
    [TestCase("recovery: none", "recovery.for: [1m]", "set 'a' fixes 'upgrade-study.recovery.for'")]
    [TestCase("recovery: runbook", "recovery.for: [1m]", null)]
    public void A_sweep_never_silently_replaces_a_value(string set, string sweep, string? error) => Assert.That(
        () => Runs($"sets: [ {{ name: a, upgrade-study: {{ {set} }} }} ]", $"sweep: {{ upgrade-study.{sweep} }}"),
        error is null ? Throws.Nothing : Throws.TypeOf<ScenarioException>().With.Message.Contains(error));

    private static PlannedRun[] Runs(params string[] keys) =>
        [.. Plan.Of(ScenarioFile.Of("s.yaml", Study(keys))).Where(run => run.Spec.Seed == 1)];

    private static string AsSet(string path, string value) => "sets: [ { name: a, "
        + $"{path.Replace(".", ": { ")}: {value} {new string('}', path.Split('.').Length)} ]";

    private static string[] Ids(string keys) => [.. Plan.Of(FileOf(keys)).Select(run => run.Id)];

    private static ScenarioFile FileOf(string keys)
    {
        YamlMapping scenario = Parsed("name: s, question: q, profile: mainnet-2026, seeds: [1], upgrade-study: { "
            + "strategies: [hcu] }, nodes: { consensus: 5, collection: 2, execution: 4, verification: 4, access: 1 }");
        return ScenarioFile
            .Of("s.yaml", $"format: 2\nscenarios: [ {FlowText.FormatWithBraces(scenario.With(Parsed(keys)))} ]");
    }

    private static YamlMapping Parsed(string keys) =>
        (YamlMapping)YamlText.Parse(new InputFile("s.yaml", [], $"{{ {keys} }}"));
}
