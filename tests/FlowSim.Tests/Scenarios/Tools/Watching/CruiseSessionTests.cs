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
    public void The_four_cards_have_the_results_values_and_show_a_late_candidate()
    {
        using Tiny tiny = new();
        using LiveSession session = Open(Text);
        session.Set("target-view-time", "350ms");
        LiveScreen screen = Show(session, RecordsOf(tiny), tiny)[^1];
        JsonArray cards = KeyNumbers(screen);
        Assert.That(screen.Result.KeyMetrics, Is.EqualTo(CruiseMetrics.All));
        Assert.That(cards.Select(card => (string?)card!["label"]), Is.EqualTo((string[])
            ["Schedule: candidate", "Median finality: candidate", "p99 finality: candidate", "Recovery: candidate"]));
        Assert.That(Value("schedule-drift", "calm"), Is.Zero);
        Assert.That((string?)cards[0]!["value"],
            Is.EqualTo(KeyMetricText.DescribeSchedule(screen.Result, "candidate", "tenth-offline").Text)
                .And.Contain("late"));
        Assert.That(Value("schedule-drift", "tenth-offline"), Is.Positive);
        Assert.That((string?)cards[0]!["note"], Does.StartWith("under tenth-offline"));
        Assert.That(cards.Skip(1).Select(card => Number((string)card!["value"]!)), Is.EqualTo((double[])
        [
            Value("wait-to-finality-p50", "calm"), Value("wait-to-finality-p99", "calm"),
            Value("recovery-length", "outage"),
        ]).Within(0.5).Percent);
        Assert.That(Number(((string)cards[3]!["note"]!).Split("overshoot ")[1]),
            Is.EqualTo(Value("overshoot", "outage")).Within(0.051));

        LiveState shown = session.State with { Screen = screen, ScreenGeneration = session.State.Generation };
        Assert.That((string?)JsonNode.Parse(LiveJson.Serialize(shown, 0))!["panel"]!["flags"],
            Does.Match("(?m)^# Warning: .*schedule.*tenth-offline"));

        double Value(string metric, string condition) =>
            screen.Result.Find(metric, "candidate", condition)!.Estimate!.Value;

        static double Number(string text) =>
            double.Parse(text.Split(' ').First(word => char.IsAsciiDigit(word[0])), CultureInfo.InvariantCulture);
    }

    [Test]
    public void If_the_schedule_decides_the_charts_open_on_the_outage_and_last_until_recovery()
    {
        using Tiny tiny = new(Text.Replace("decides: [wait-to-finality-p50]", "decides: [recovery-time]"));
        tiny.Run();
        JsonElement[] conditions = tiny.Html().GetProperty("overview").All("charts")[0].All("conditions");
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
        JsonElement single = tiny.Html().All("pictures").Single(json => json.Text("kind") is "controller");
        Assert.That(single.Text("scenario"), Is.EqualTo("tiny@outage"));
        JsonElement seed = single.All("seeds")[0];
        int late = Array.FindLastIndex(Known([.. seed.All("sets")[0].All("values")[1].EnumerateArray()]),
            milliseconds => Math.Abs(milliseconds) > 2_000);
        Assert.That(late, Is.InRange(ControllerRuns.InitialViewCount, seed.GetProperty("until").GetInt32()));

        static double[] Heights(JsonElement line) => [.. line.All("points").Select(point => point[1].GetDouble())];

        static double[] Known(JsonElement[] values) =>
            [.. values.Where(value => value.ValueKind is JsonValueKind.Number).Select(value => value.GetDouble())];
    }

    /// <summary>Without faults, the view time moves both latencies, and none exceeds 10 s.</summary>
    [TestCase("finality-p99")]
    [TestCase("finality-p50")]
    public void In_other_comparisons_the_metric_of_the_conclusion_leads(string metric)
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
        Assert.That((string?)KeyNumbers(screen)[0]!["label"],
            Is.EqualTo($"{MetricCatalogue.Named(metric).DisplayName}: candidate").IgnoreCase);
    }
}
