using FlowSim.Tests.Scenarios;
using FlowSim.Tests.Scenarios.Inputs;

namespace FlowSim.Tests.Bounds;

/// <summary>A job passes only if the network worked, or its file allows the failure.</summary>
public sealed class GateTests
{
    private const string Roles = "nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }";
    private const string LostQuorum = "faults: [{ crash: { role: consensus, count: 2 }, during: 10s.. }]";
    private const string Study = "upgrade-study: { strategies: [rolling], change: { chunks-affected: 100% } }";
    private const string NoDivergence = "{ metric: diverged-nodes, max: 0 }";

    private const string SharedBug = "pipeline: { behaviours: [{ name: bug, of: { role: execution }, sensitivity: 1 }, "
        + "{ name: bug, of: { role: verification }, sensitivity: 1 }] }";

    [TestCase("", 0)]
    [TestCase("may-halt: false", 1)]
    [TestCase($"expect: [{NoDivergence}]", 1)]
    [TestCase($"expect: [{NoDivergence}], may-halt: true", 0)]
    [TestCase($"expect: [{NoDivergence}, {{ metric: halted, min: 1 }}]", 0)]
    [TestCase("expect: [{ metric: incorrect-seal, min: 0 }]", 1)]
    public void A_halt_fails_a_study_that_has_expectations(string keys, int code) =>
        Assert.That(Simulate.Yaml(SomeInputs.Text(Roles, LostQuorum, Study, keys)).ExitCode, Is.EqualTo(code));

    [Test]
    public void A_halt_before_the_rollout_does_not_show_that_no_node_diverges() => Assert.That(
        Simulate.Yaml(SomeInputs.Text(Roles, LostQuorum, Study, $"expect: [{NoDivergence}]")).Scenarios[0].Bounds
            .Select(bound => bound.Cause), Is.EqualTo([UnknownCause.Halt]));

    [TestCase("", 1)]
    [TestCase("may-halt: true", 0)]
    [TestCase("expect: [{ metric: wrong-seals, min: 1 }]", 0)]
    [TestCase("expect: [{ metric: wrong-seals, min: 1, set: a }], sets: [{ name: a }, { name: b, KI: 1 }]", 1)]
    [TestCase("expect: [{ metric: wrong-seals, max: 0, than: a }], sets: [{ name: a }, { name: b, KI: 1 }]", 1)]
    [TestCase("expect: [{ metric: wrong-seals, min: 1, in: [calm] }], conditions: [{ name: bad, KI: 1 }]", 1)]
    public void An_incorrect_seal_fails_as_a_halt_does(string keys, int code)
    {
        FileResult file = Simulate.Yaml(SomeInputs.Text(Roles, SharedBug, keys));
        Assert.That(file.ExitCode, Is.EqualTo(code));
        Assert.That(file.Scenarios[0].Findings.Count(finding =>
            finding is { Code: "incorrect-seal", Status: ResultStatus.CheckFailed }) > 0, Is.EqualTo(code > 0));
    }

    [Test, Long]
    public void Every_command_fails_on_an_incorrect_seal()
    {
        using Tiny job = new(SomeInputs.Text(Roles, SharedBug));
        Assert.That(job.Run().Code, Is.EqualTo(1));
        job.Call("check", "--accept", "known");
        Assert.That(job.Call("check").Output, Does.Contain("accepted earlier: an incorrect result was sealed in 1"));

        string small = job.PathOf("small.yaml");
        using StringWriter output = new();
        Assert.That(CommandLine.Run(["shrink", job.Scenario, "--set", "base", "--seed", "1", "--to", small], output,
            output), Is.Zero, output.ToString());
        Assert.That(File.ReadAllText(small), Does.Contain("[incorrect-seal]").And.Not.Contain("expect"));
    }

    [Test]
    public void A_halted_chain_meets_no_bound_in_the_first_format()
    {
        string text = SomeInputs.Text(LostQuorum, "duration: { time: 3m }",
            "expect: [{ metric: wait-to-finality-p50, max: 200s }]").Replace("format: 2", "format: 1");
        Assert.That(Simulate.Yaml(text).Scenarios[0].Problems.Where(problem => problem.Status is not ResultStatus.Ok)
            .Select(problem => problem.Kind), Is.EqualTo([ProblemKind.Halt, ProblemKind.ExpectationMissed]));
    }

    [TestCase("", 1)]
    [TestCase(", in: [calm]", 0)]
    public void An_expectation_covers_every_condition(string where, int code) => Assert.That(Simulate.Yaml(
        SomeInputs.Text("duration: 3m", $"expect: [{{ metric: symptoms, max: 0{where} }}]",
            "conditions: [{ name: outage, faults: [{ crash: { count: 2 }, during: 20s..100s }] }]")).ExitCode,
        Is.EqualTo(code));

    [TestCase(10, 9)]
    [TestCase(2, 25)]
    public void Nested_aliases_are_refused_before_they_are_read(int copies, int levels)
    {
        string text = "x-0: &a0 [a]\n" + string.Concat(Enumerable.Range(1, levels).Select(level =>
            $"x-{level}: &a{level} [{string.Join(", ", Enumerable.Repeat($"*a{level - 1}", copies))}]\n"));
        Assert.That(() => YamlText.Parse(new InputFile("s.yaml", [], text)),
            Throws.TypeOf<ScenarioException>().With.Message.Contains("copy more than 100,000 keys and values"));
    }
}
