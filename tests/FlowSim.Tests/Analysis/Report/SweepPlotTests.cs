using System.Text.RegularExpressions;
using System.Xml.Linq;
using FlowSim.Tests.Architecture;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Analysis;

public sealed class SweepPlotTests
{
    private const string Latency = "wait-to-finality-p50";

    [TestCase("2h 10m 40m", "x (min)", "10 40 120")]
    [TestCase("600ms 1s", "x (ms)", "600 1000")]
    [TestCase("1s 24h", "x", "1s 24h")]
    [TestCase("0.1% 0.01 100%", "x (%, log scale)", "0.1 1 100")]
    [TestCase("never 30s", "x (s)", "30 never")]
    [TestCase("true false", "x", "true false")]
    [TestCase("0.6", "x", "0.6")]
    public void The_axis_has_one_unit_and_ascending_levels(string levels, string title, string ticks)
    {
        LevelAxis axis = new(levels.Split(' ').Select(level =>
            SweepFactors.LevelOf(new YamlEntry(Yaml.Word("backup-age"), Yaml.Word(level))) with { Label = "x" }), 1);
        Assert.That((axis.Title, string.Join(' ', axis.Ticks)), Is.EqualTo((title, ticks)));
    }

    [TestCase(0, 0)]
    [TestCase(2.5, 2.5)]
    [TestCase(-3, -3)]
    [TestCase(-0.3, 12)]
    [TestCase(2.61, 2.64)]
    public void The_vertical_axis_holds_every_interval(double low, double high)
    {
        Scale axis = new([low, high], 400, 0);
        Assert.That(((double[])[low, high]).Select(axis.At), Has.All.InRange(1, 399));
        Assert.That(axis.Ticks(50).Select(Scale.TextOf).ToArray(), Is.Unique.And.Length.InRange(3, 8));
    }

    [TestCase(0), TestCase(99)]
    public void No_tick_of_a_share_passes_100(double low) =>
        Assert.That(new Scale([low, 100], 1400, 0, room: 0.1).Ticks(50)[^1], Is.EqualTo(100).Within(1e-6));

    [Test]
    public void Plots_have_the_colours_of_the_report() => Assert.That(
        Enumerable.Range(0, 8).Select(set => SetStyle.Of(set).Color.ToHex()),
        Is.EqualTo(Regex.Matches(Repository.Text("Analysis/Report/Html/Web/theme.css"), @"--set-\d: (#\w+)").Take(8)
            .Select(match => match.Groups[1].Value.ToUpperInvariant())));

    [Test]
    public void The_caption_explains_exactly_the_marks_that_occur()
    {
        IntervalEstimate exact = new(2, Statistic.Median, 5) { Low = 1, High = 3, Level = 0.9 };
        Assert.That(CaptionOf(exact), Does.Contain("(median, 90% CI)").And.Not.Match("bound|Hollow|open|problems"));
        Assert.That(CaptionOf(exact with { Censoring = CensoringKind.AtLeast }), Does.Contain("≥ Lower bound"));
        Assert.That(CaptionOf(exact with { High = null }), Does.Contain("open-ended"));
        Measurement run = StudyTests.Run("b", 1, 0.1);
        Assert.That(CaptionOf(exact, run,
            run with { Health = new Health { FallbackSeconds = 100, StuckNodes = ["access-001"] } }),
            Does.EndWith("Runs with problems: [a] epoch fallback mode 1/2, stuck nodes 1/2."));
    }

    [Long]
    [TestCase("", "sealing")]
    [TestCase("limits: [ { metric: emergency-seals, min: 1 } ]", "(mean, 95% CI)")]
    public void The_figure_shows_the_metric_and_the_intervals_of_the_answer(string keys, string shown)
    {
        using Tiny tiny = new($$"""
            format: 2
            scenarios:
              - name: tiny
                question: How often should verifiers ask?
                profile: mainnet-2026
                nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }
                pipeline: { workload: { rate: 1 } }
                seeds: 1..10
                duration: 1m
                sweep: { pipeline.switches.chunk-request-interval: [1s, 8s] }
                {{keys}}
            """);
        // Without --figures, only the plots that exist are drawn.
        Directory.CreateDirectory(tiny.Derived);
        File.WriteAllText(Path.Combine(tiny.Derived, "sweep.svg"), "");
        tiny.Run();
        Assert.That(Regex.Replace(XDocument.Load(Path.Combine(tiny.Derived, "sweep.svg")).Root!.Value, @"\s+", " "),
            Does.Contain(shown).IgnoreCase);
    }

    [Test, Long]
    public void A_sweep_of_consensus_parameters_has_a_panel_for_each_metric_and_a_line_for_each_second_level()
    {
        using Tiny tiny = new("""
            format: 2
            scenarios:
              - name: tiny
                question: Which view time and gain are best?
                profile: mainnet-2024
                nodes: { consensus: 4 }
                seeds: 1..2
                duration: { views: 60 }
                warmup-views: 5
                decides: [wait-to-finality-p50, block-rate]
                sweep: { target-view-time: [800ms, 600ms], KI: [0.06, 0.6] }
            """);
        (int code, _, string error) = tiny.Run("--figures");
        Assert.That(code, Is.Zero, error);
        string[] texts = [.. XDocument.Load(Path.Combine(tiny.Derived, "sweep.svg")).Descendants()
            .Where(element => element.Name.LocalName is "text").Select(element => element.Value.Trim())];
        Assert.That(texts, Has.Exactly(2).EqualTo("Target view time (ms)").And.One.EndsWith(" 0.06")
            .And.One.StartsWith("Block rate by"));
    }

    private static string CaptionOf(IntervalEstimate estimate, params Measurement[] runs)
    {
        string[] sets = ["a", "b"];
        ScenarioResult result = new()
        {
            Scenario = "s",
            Question = "?",
            Nodes = 4,
            Seeds = 5,
            Runs = 10,
            PlannedRuns = 10,
            Sets = sets,
            PrimaryMetrics = [Latency],
            Samples = [.. ScopedRuns.Group(runs, null)],
            Estimates =
                [.. sets.Select(set => new MetricEstimate(Latency, "s", set, VariantComparison.BaseCase, estimate))],
        };
        CurvesPlot plot = new(new FigureCharts(result with
        {
            Levels = [.. sets.Select(set => (set, new FactorLevel("x", set, null)))],
        }, null).Sweep);
        return Generated.ExportedFigure.Of(plot).Text;
    }
}
