using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Scenarios.Inputs;

/// <summary>Every kind of sweep tells each line and deciding metric.</summary>
public sealed class SweepLineTests
{
    private const string Sets = "sets: [{ name: a }, { name: b, target-view-time: 600ms }]";

    private static readonly Lazy<ScenarioResult> Strategies = new(() => Run(
        "nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }",
        "decides: [diverged-run, diverged-per-upgrade], sweep: { chunks-affected: [90%, 100%] }",
        "upgrade-study: { strategies: [rolling, protocol-version], rollout: { waves: [50%, rest], over: 1m } }"));

    [TestCase("consensus-nodes: [4, 7]", "from .* at 4 to .* at 7")]
    [TestCase("persist: [2ms, 80ms]", "from .* at 2ms to .* at 80ms")]
    public void Both_metrics_are_told_for_both_lines(string factor, string span)
    {
        string[] metrics = ["wait-to-finality-p50", "wait-to-finality-p99"];
        ScenarioResult result = Run(Sets, $"sweep-each-set: true, sweep: {{ {factor} }}",
            $"decides: [{string.Join(", ", metrics)}]");

        // A verdict at each level replaces the trends.
        AnswerClaim[] lists = [.. Answer(result).Where(claim => claim.Content.Values.Any())];
        Assert.That(lists, Has.Length.EqualTo(result.Curve is null ? metrics.Length : 0));
        if (lists is not [.., var last]) return;
        Assert.That(last.Sentence, Does.Match($":\n  a: {span}\n  b: {span}"));
        Assert.That(last.Content.Values.Select(value => value.Value),
            Is.EqualTo(result.Sets.Select(set => result.Find(metrics[^1], set)!.Estimate!.Value)));
    }

    [Test]
    public void The_verdicts_by_level_come_first() => Assert.That(
        Answer(Run(Sets, $"faults: [{Crash}], duration: 90s, sweep: {{ crash.share: [0%, 40%] }}",
            "decides: [wait-to-finality-p50], may-halt: true"))[0].Sentence,
        Does.Match("^At offline share 0%, .*\nAt offline share 40%, every set halts.$"));

    [Test, Long]
    public void A_strategy_is_told_if_it_always_or_never_diverges_and_so_are_its_halts()
    {
        ComposedAnswer answer = ResultText.Of(Strategies.Value);
        Assert.That(answer.Lines[0], Does.Match("^Nodes diverged .*with rolling, but not with protocol-version"));
        Assert.That(answer.Facts.Where(fact => fact.IsFatal).Select(fact => (fact.Scope.Set, fact.Finding!.Code)),
            Has.Exactly(4).Items.And.All.Matches<(string? Set, string Code)>(told =>
                told.Set!.Contains("rolling") && told.Code is "halt" or "divergence"));
    }

    private static AnswerClaim[] Answer(ScenarioResult result) =>
        [.. ResultText.Of(result).Claims.Where(claim => claim.Section < Section.Assumptions)];

    private static ScenarioResult Run(params string[] keys) => Simulate.Yaml(Text(keys)).Scenarios[0];
}
