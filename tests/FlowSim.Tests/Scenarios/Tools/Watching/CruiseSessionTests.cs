using System.Text.Json;
using System.Text.Json.Nodes;
using static FlowSim.Tests.Scenarios.LiveSessionTests;

namespace FlowSim.Tests.Scenarios;

/// <summary>The cards and charts of the template <c>cruise</c>, with fewer nodes, and which card leads.</summary>
[Long]
public sealed class CruiseSessionTests
{
    private static readonly string Text = System.Text.RegularExpressions.Regex.Replace(
        InputFile.BuiltIn("Templates", "cruise.yaml").Text, @"seeds: 1\.\.\d+", "seeds: 1..2")
        .Replace("consensus: 94", "consensus: 10")
        .Replace("name: cruise", "name: tiny");

    [Test]
    public void The_screen_and_the_flags_show_a_late_candidate()
    {
        using Tiny tiny = new();
        using LiveSession session = Open(Text);
        session.Set("target-view-time", "350ms");
        LiveScreen screen = Show(session, RecordsOf(tiny), tiny)[^1];
        Assert.That(screen.Result.KeyMetrics, Is.EqualTo(CruiseMetrics.All));
        Assert.That(Value("schedule-drift", "calm"), Is.Zero);
        Assert.That(Value("schedule-drift", "tenth-offline"), Is.Positive);
        Table table = ResultText.Of(screen.Result).Parts.Table!;
        Column late = table.Columns.Single(column => column is { Set: "candidate", Condition: "tenth-offline" });
        Assert.That(ColumnHarm.List(table, late).Select(harm => harm.Code), Has.Member("off-schedule"));

        LiveState shown = session.State with { Screen = screen, ScreenGeneration = session.State.Generation };
        Assert.That((string?)JsonNode.Parse(LiveJson.Serialize(shown, 0))!["panel"]!["flags"],
            Does.Match("(?m)^# Warning: .*schedule.*tenth-offline"));

        double Value(string metric, string condition) =>
            screen.Result.Find(metric, "candidate", condition)!.Estimate!.Value;
    }

    [Test]
    public void If_the_schedule_decides_the_charts_open_on_the_outage_and_last_until_recovery()
    {
        using Tiny tiny = new(Text.Replace("decides: [wait-to-finality-p50]", "decides: [recovery-time]"));
        tiny.Run();
        JsonElement[] conditions = tiny.Html().All("pages")[0].All("charts")[0].All("conditions");
        Assert.That(conditions.Select(condition => condition.Text("name")),
            Is.EqualTo((string[])["outage", "base case", "tenth-offline"]));
        foreach (JsonElement set in conditions[0].All("lines"))
        {
            double[] errors = Heights(set);
            double overshoot = tiny.Result().All("estimates").Single(json =>
                    (json.Text("metric"), json.Text("condition"), json.Text("set"))
                    == ("overshoot", "outage", set.Text("name")))
                .GetProperty("estimate").GetProperty("value").GetDouble();
            Assert.That(errors.Max(), Is.EqualTo(60).Within(5), "the outage's length");
            Assert.That(-errors.Min(), Is.EqualTo(overshoot).Within(1.5));
            Assert.That(errors[^1], Is.Zero.Within(Recovery.BandSeconds));
        }

        JsonElement viewTimes = conditions[1].All("below")[0].All("lines").First(line => line.Text("name") is not "");
        Assert.That(Heights(viewTimes).Average(), Is.EqualTo(0.8).Within(0.02));

        static double[] Heights(JsonElement line) => [.. line.All("points").Select(point => point[1].GetDouble())];
    }

    /// <summary>Without faults, the view time moves both latencies, and none exceeds 10 s.</summary>
    [TestCase("finality-p99")]
    [TestCase("finality-p50")]
    public void The_picture_skips_a_primary_metric_that_is_zero(string metric)
    {
        using Tiny tiny = new();
        using LiveSession session = Open($$"""
            format: 2
            scenarios:
              - name: tiny
                question: Which is better?
                profile: mainnet-2024
                nodes: { consensus: 5, collection: 0, execution: 0, verification: 0, access: 0 }
                epoch: { views: 60, target-view-time: 800ms }
                seeds: 1..12
                duration: { epochs: 1 }
                decides: [wait-over-10s, {{metric}}]
            """);
        session.Set("target-view-time", "400ms");
        LiveScreen screen = Show(session, RecordsOf(tiny), tiny)[^1];
        Assert.That(screen.Result.PrimaryMetrics[0], Is.EqualTo("wait-over-10s"));
        Assert.That(screen.Result.Decision!.Winners, Is.EqualTo((string[])["candidate"]));
        Assert.That((string?)Unpack(screen)["main"]!["title"],
            Does.StartWith(MetricCatalogue.Named(metric).DisplayName).IgnoreCase);
    }
}
