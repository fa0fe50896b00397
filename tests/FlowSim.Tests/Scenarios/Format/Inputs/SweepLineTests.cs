using FlowSim.Tests.Generated;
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

    [TestCase("consensus-nodes: [4, 7]", "at 4 and 7 consensus nodes")]
    [TestCase("persist: [2ms, 80ms]", "2ms and 80ms")]
    public void Both_metrics_are_told_for_both_lines(string factor, string span)
    {
        string[] metrics = ["wait-to-finality-p50", "wait-to-finality-p99"];
        ScenarioResult result = Run(Sets, $"sweep-each-set: true, sweep: {{ {factor} }}",
            $"decides: [{string.Join(", ", metrics)}]");
        AnswerClaim[] lists = [.. Answer(result).Where(claim => claim.Content.Values.Any())];
        Assert.That(lists[^1].Sentence, Does.Match($"{span}:\n  a: .* and .*\n  b: .* and "));
        Assert.That(lists, Has.Length.EqualTo(metrics.Length));
        Assert.That(lists[^1].Content.Values.Select(value => value.Value),
            Is.EqualTo(result.Sets.Select(set => result.Find(metrics[^1], set)!.Estimate!.Value)));
    }

    [Test]
    public void The_verdicts_by_level_come_first() => Assert.That(
        Answer(Run(Sets, $"faults: [{Crash}], duration: 90s, sweep: {{ crash.share: [0%, 40%] }}",
            "decides: [wait-to-finality-p50]"))[0].Sentence,
        Does.Match("^At offline share 0%, .*\nAt offline share 40%, every set halts.$"));

    [Test, Long]
    public void A_strategy_is_told_if_it_always_or_never_diverges_and_so_are_its_halts()
    {
        string[] told = [.. Answer(Strategies.Value).Select(claim => claim.Sentence)];
        Assert.That(told[0], Is.EqualTo("Nodes diverged, by chunks affected:\n  rolling: in 1 of 1 runs at every level"
            + "\n  protocol-version (not in flow-go): in 0 of 1 runs at every level"));
        Assert.That(told[1], Does.Match("^Diverged execution nodes.*\n  rolling: .*\n  protocol-version.*: 0 at"));
        Assert.That(told.Where(text => text.Contains("halted")),
            Has.One.Items.And.All.StartWith("With rolling, the chain halted in 1 of 1 runs"));
    }

    [Test, Long]
    public void The_grid_names_a_metric_above_its_rows_and_not_beside_them()
    {
        SummaryTable grid = ResultText.Of(Strategies.Value).KeyTable!;
        Assert.That(grid.Header, Is.EqualTo(["", "90%", "100%"]));
        Assert.That(grid.Groups.Take(4),
            Is.EqualTo(["Runs with a divergence", "Runs with a divergence", "Diverged execution nodes",
                "Diverged execution nodes"]));
    }

    [Test]
    public void Marks_stand_at_the_value_of_their_level()
    {
        ScenarioResult result = Run(Sets, $"faults: [{SlowLink}], sweep: {{ slow-link.extra: [0s, 10ms, 40ms] }}");
        Curves chart = new FigureCharts(result, null).Sweep[0];
        Assert.That(chart.Stops.Select(stop => stop.Place), Is.EqualTo([0, 0.5, 2]));
        double[] xs = [.. ExportedFigure.Of(new CurvesPlot([chart])).Marks.Take(6).Select(mark => mark.X)];
        Assert.That(xs.Select(x => 40 * (x - xs[0]) / (xs[^1] - xs[0])),
            Is.EqualTo((double[])[0, 0, 10, 10, 40, 40]).Within(0.1));
    }

    private static AnswerClaim[] Answer(ScenarioResult result) =>
        [.. ResultText.Of(result).Claims.Where(claim => claim.Section < Section.Assumptions)];

    private static ScenarioResult Run(params string[] keys) => Simulate.Yaml(Text(keys)).Scenarios[0];
}
