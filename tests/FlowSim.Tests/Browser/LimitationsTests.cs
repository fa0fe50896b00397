using System.Text.Json;
using System.Threading.Tasks;
using FlowSim.Tests.Scenarios;
using PuppeteerSharp;

namespace FlowSim.Tests.Browser;

/// <summary>The column of a hypothetical HCU, which has all four limitations, in each format.</summary>
[Long]
public sealed class LimitationsTests
{
    private JsonElement column;

    private static Tiny Study => SmallStudies.Of("orderings");

    [OneTimeSetUp]
    public void Run() => column = Study.Result().GetProperty("limitations").All("mechanisms").Single();

    [Test]
    public void Every_unsafe_ordering_counts_against_a_limitation_that_the_mechanism_has()
    {
        Assert.That(column.All("limitations").Select(json => json.GetProperty("isMet").GetBoolean()),
            Is.EqualTo(new bool[4]));
        ILookup<bool, JsonElement> limitations = column.All("orderings")
            .ToLookup(json => json.Text("outcome") is "diverges", json => json.GetProperty("limitation"));
        Assert.That(limitations[true].Select(json => json.GetInt32()).Distinct(), Is.EquivalentTo((int[])[1, 3, 4]));
        Assert.That(limitations[false].Select(json => json.ValueKind),
            Is.Not.Empty.And.All.EqualTo(JsonValueKind.Null));
        Assert.That(column.Text("inFlowGo"), Is.EqualTo("no"));
        Assert.That(column.GetProperty("executionPausedSeconds").GetDouble(),
            Is.InRange(OrderingGrid.SwapDelaySeconds, OrderingGrid.SwapDelaySeconds + 5));
    }

    [Test]
    public void The_csv_file_has_every_ordering_with_the_outcome_of_a_single_simulation()
    {
        string[] rows = File.ReadAllLines(Path.Combine(Study.Derived, "orderings.csv"))[1..];
        Assert.That(rows, Has.Length.EqualTo(Ordering.All.Count));
        OrderingArm arm = new(StrategySetup.Hcu) { SwapsVerifiers = true, ForgetsBeacons = true };
        foreach ((Ordering ordering, string row) in Ordering.All.Zip(rows)
            .Where(pair => pair.First.Event == OrderingEvent.Join))
            Assert.That(row,
                Does.Contain($",{Ordering.NameOf(OrderingOutcomes.SimulateOutcome(arm, ordering))},").And
                    .Contain(ordering.Name));
    }

    [Test]
    public async Task A_square_opens_the_node_timeline_of_its_run()
    {
        await using IBrowser browser = await Chromium.Start();
        await using OpenReport report = await OpenReport.Open(browser, Path.Combine(Study.Results, "s.html"));
        Assert.That(await report.Scrolling(), Is.Empty);
        await report.Page.ClickAsync(".square:has(.diverged)");
        string ordering = column.All("orderings").First(json => json.Text("outcome") is "diverges")
            .GetProperty("run").Text("set")!;
        Assert.That(await report.Value<string>("document.querySelector('svg.chart').dataset.subject"),
            Is.EqualTo($"{ordering}, seed 1"));
    }
}
