using System.Text.RegularExpressions;
using System.Xml.Linq;
using FlowSim.Tests.Architecture;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Analysis;

public sealed class SweepPlotTests
{
    [TestCase("2h 10m 40m", "10m 40m 2h")]
    [TestCase("never 30s", "30s never")]
    [TestCase("true false", "true false")]
    [TestCase("0.6", "0.6")]
    public void The_axis_has_ascending_numbers_and_then_names(string levels, string ticks)
    {
        LevelAxis axis = new(levels.Split(' ').Select(level => new ColumnLevel("x", level,
            SweepFactors.LevelOf(new YamlEntry(Yaml.Word("backup-age"), Yaml.Word(level))).Position)), 1);
        Assert.That(string.Join(' ', axis.Stops.Select(stop => stop.Label)), Is.EqualTo(ticks));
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

    [TestCase(1.11, 2.76), TestCase(4, 40), TestCase(0.5, 900)]
    public void A_logarithmic_axis_has_ticks_however_short_it_is(double low, double high) => Assert.That(
        new Scale([low, high], 400, 0, isLog: true).Ticks(50),
        Has.Length.AtLeast(2).And.All.InRange(low / 2, high * 2));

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
        Assert.That(CaptionOf(exact), Does.Contain("(90% CI)").And.Not.Match("Hollow|open|Cross|edge"));
        Assert.That(CaptionOf(exact with { Censoring = CensoringKind.AtLeast }), Does.Contain("Hollow mark"));
        Assert.That(CaptionOf(exact with { High = null }), Does.Contain("open-ended"));
        Assert.That(CaptionOf(exact, hasHalt: true), Does.Contain("Cross: runs halted.").And.Not.Contain("edge"));
    }

    [Long]
    [TestCase("", "time to seal")]
    [TestCase("limits: [ { metric: emergency-seals, min: 1 } ]", "(95% CI)")]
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
        Assert.That(texts, Has.Exactly(2).EqualTo("target view time").And.One.EndsWith(" 0.06")
            .And.One.StartsWith("Block rate"));
    }

    private static string CaptionOf(IntervalEstimate estimate, bool hasHalt = false)
    {
        Cell cell = new("2 s") { Value = FormattedValue.Of(estimate, Notation.Seconds) };
        IEnumerable<Column> columns = ((string[])["a", "b"])
            .Select(set => new Column(set) { Levels = [new("x", set, null)], HasHalt = hasHalt });
        Table table = new("", [.. columns], [new Row("latency", "Latency", RowKind.Asked, [cell, cell])]);
        return Generated.ExportedFigure.Of(new CurvesPlot([new TableCharts(table).DrawCurves(table.Rows[0])!])).Text;
    }
}
