using System.Text.RegularExpressions;
using FlowSim.Tests.Architecture;
using FlowSim.Tests.Scenarios.Studies;

namespace FlowSim.Tests.Scenarios.Inputs;

/// <summary>Every key or value that flow-go lacks is marked, wherever it is written.</summary>
public sealed class FlowGoGapTests
{
    private const string Mark = "not in flow-go";
    private const string Boundary = "{ at: 0s, freeze-period: 10 }, "
        + "{ at: 1s, version-boundary: { height: 30, version: 0.43.0 } }";

    private const string Certified = "{ verify-when-certified: true }";
    private const string CertifiedPipeline = $"pipeline: {{ switches: {Certified} }}";

    private static readonly Dictionary<string, string> ScriptByGap = new()
    {
        ["verifiers: like-execution"] = Script("hcu, verifiers: like-execution"),
        ["also-stop"] = Script("hcu, also-stop: { consensus: 5, verification: 0 }"),
        ["knowledge: memory-only"] = Script("hcu, knowledge: memory-only"),
        ["knowledge: protocol-state"] = Script("hcu, knowledge: protocol-state"),
        ["max-version"] = Script("hcu", Boundary.Replace("0.43.0", "0.43.0, max-version: true")),
        ["beacon-flag"] = Script("beacon-flag", condition: ", from-version: 0.43.0"),
        ["flips: at-height"] = Script("beacon-flag, flips: at-height", condition: ", from-version: 0.43.0"),
        ["compiled-height"] = Study("compiled-height"),
        ["protocol-version"] = Study("protocol-version"),
        ["component-versions"] = Study("component-versions"),
        ["when-ready"] = Study("when-ready"),
        ["governance.parameters"] =
            Text("protocol: { governance: [ { at: 1s, parameters: { view: 1500, hotstuff-min-timeout: 2s } } ] }")
            .Replace("duration: 60s", "duration: 30m"),
        ["ejection: at-seal"] = Text("protocol: { ejection: at-seal }"),
        ["access-failover: in-order"] = Text("protocol: { access-failover: in-order }"),
        ["epoch.leaders"] = Text("epoch: { leaders: round-robin }"),
        ["after-fork: refuses-seals"] = Text("pipeline: { switches: { after-fork: refuses-seals } }"),
        ["descendant-approval: false"] = Text("pipeline: { switches: { descendant-approval: false } }"),
        ["verify-when-certified"] = Text(CertifiedPipeline),
        ["rules.broadcast-qc"] = Text("parameters: { rules: { broadcast-qc: true } }"),
        ["rules.finalize-on-qc"] = Text("parameters: { rules: { finalize-on-qc: true } }"),
        ["rules.build-late"] = Text("parameters: { rules: { build-late: true } }"),
        ["rules.leaders"] = Text("parameters: { rules: { leaders: reputation } }"),
    };

    [Test]
    public void Every_gap_has_a_case_unless_it_needs_a_registered_rule() =>
        Assert.That(FlowGoGaps.All.Select(gap => gap.Name),
            Is.EquivalentTo(ScriptByGap.Keys.Concat(["rules.controller", "rules.timeouts"])));

    [TestCaseSource(nameof(Gaps))]
    public void The_plan_and_the_reference_name_the_gap(string gap)
    {
        string text = FlowGoGaps.All.Single(candidate => candidate.Name == gap).Text;
        Assert.That(Notes(ScriptByGap[gap]), Has.Some.Contains(text));
        Assert.That(File.ReadAllText(Path.Combine(Repository.Root, "docs/reference/scenario-keys.md")),
            Does.Match($@"\*Not in flow-go:\*[^|]* `{gap}`"));
    }

    [Test]
    public void What_flow_go_has_or_had_is_not_marked() => Assert.That(
        new[]
        {
            Script("hcu"), Script("hcu, verifiers: flag, stop-height: 30"), Study("hcu"), Study("compiled-time"),
            Study("rolling"), Study("spork"),
            Text("pipeline: { switches: { fork-rule: pre-fix, verify-when-certified: false } }"),
        }.SelectMany(Notes), Has.None.Contains("not implemented"));

    [Test]
    public void The_answer_to_a_scripted_hcu_says_whether_it_needs_a_change([Values] bool stopsVerifiers)
    {
        using Tiny tiny = new(Script(stopsVerifiers ? "hcu, verifiers: like-execution" : "hcu"));
        Assert.That(AnswerOf(tiny).Contains(Mark, StringComparison.Ordinal), Is.EqualTo(stopsVerifiers));
    }

    [TestCase($"sets: [ {{ name: a }}, {{ name: b, {CertifiedPipeline} }} ]")]
    [TestCase($"conditions: [ {{ name: early, {CertifiedPipeline} }} ]")]
    [TestCase("sweep: { verify-when-certified: [false, true] }")]
    [TestCase($"pipeline: {{ node-switches: [ {{ of: {{ count: 1 }}, switches: {Certified} }} ] }}")]
    [TestCase("upgrade: { images: [ { name: old, version: 0.42.0 }, { name: new, version: 0.42.1, switches: "
        + $"{Certified} }} ], rollouts: [ {{ image: new, from: 5s, of: {{ role: verification }} }} ], "
        + "operators: { downtime: 2s } }")]
    public void Any_layer_that_writes_it_is_marked(string keys)
    {
        using Tiny tiny = new(Text(keys).Replace("duration: 60s", "duration: 30s"));
        using StringWriter plan = new();
        CommandLine.Run(["plan", tiny.Scenario], plan, plan, null, null, null);
        Assert.That(plan.ToString(), Does.Contain("'verify-when-certified' is not implemented"));
        Assert.That(AnswerOf(tiny), Does.Contain(Mark).IgnoreCase);
    }

    private static IEnumerable<string> Gaps => ScriptByGap.Keys;

    private static string AnswerOf(Tiny tiny) => Regex.Replace(tiny.Run().Output.Split("\n\n")[1], @"\s+", " ");

    private static IEnumerable<string> Notes(string text) =>
        PlanNotes.Describe(Plan.Of(ScenarioFile.Of("s.yaml", text)));

    private static string Study(string strategy) => SomeStudy.Text($"strategies: [{strategy}]");

    private static string Script(string strategy, string governance = Boundary, string condition = "",
        string more = "") => Text($"protocol: {{ governance: [ {governance} ] }}",
        $"upgrade: {{ strategy: {{ name: {strategy} }}, images: [ {{ name: old, version: 0.42.0 }}, {{ name: new, "
        + $"version: 0.43.0, behaviours: [ {{ name: fees, sensitivity: 10%{condition} }} ] }} ], "
        + $"operators: {{ downtime: 2s, swap-delay: 2s }}, releases: [ {{ at: 1s, image: new }} ]{more} }}");

    private static string Text(params string[] keys) => $$"""
        format: 2
        scenarios:
          - name: tiny
            question: Does flow-go have it?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }
            seeds: [1]
            duration: 60s
            {{string.Join("\n    ", keys)}}
        """;
}
