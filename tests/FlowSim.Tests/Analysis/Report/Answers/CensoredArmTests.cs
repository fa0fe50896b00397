using System.Text.Json;
using FlowSim.Tests.Scenarios;
using FlowSim.Tests.Scenarios.Studies;

namespace FlowSim.Tests.Answers;

/// <summary>An upgrade study never prints a bound as an exact value.</summary>
[Long]
public sealed class CensoredArmTests
{
    [Test]
    public void A_sweep_marks_the_rates_of_arms_that_halted()
    {
        using Tiny tiny = Halting("sweep: { chunks-affected: [0%, 100%] }");
        tiny.Run();
        Assert.That(Statistics(tiny, "halted", "value").Select(value => value.GetDouble()), Is.EqualTo([1, 1]));
        Table table = tiny.LastResult!.Whole();
        Assert.That(table.RowOf("diverged-execution-share").Cells.Select(cell => (cell.Text, cell.IsByDesign)),
            Is.EqualTo([("0", true), ("≥0", false)]));
        Assert.That(table.RowOf("halted").Texts(), Is.EqualTo(["1 of 1", "1 of 1"]));
    }

    [Test]
    public void A_censored_primary_metric_is_marked_in_the_table_and_the_key_numbers()
    {
        using Tiny tiny = Halting("sets: [{ name: a }, { name: b }]", "decides: [tx-seal-p50]");
        tiny.Run();
        Assert.That(Statistics(tiny, "tx-seal-p50", "censoring").Select(value => value.GetString()),
            Is.EqualTo(["at-least", "at-least"]));
        Assert.That(tiny.LastResult!.Screen().RowOf("tx-seal-p50:during").Texts(), Is.EqualTo(["halted", "halted"]));
        Row wholeRun = tiny.LastResult!.Whole().Rows.First(row => row.Label.Contains("whole run"));
        Assert.That(wholeRun.Texts(), Has.Exactly(2).Match(@"^(≥[\d.]+ s|halted)$"));
    }

    /// <summary>Sealing halts after 30 s, as a seal needs two execution nodes.</summary>
    private static Tiny Halting(params string[] keys) => new(SomeStudy.Text(
        "strategies: [hcu], rollout: { waves: 1, over: 1m }",
        [
            "nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }",
            "faults: [{ crash: { role: execution, count: 1 }, during: 30s.. }]", .. keys,
        ]));

    private static IEnumerable<JsonElement> Statistics(Tiny tiny, string metric, string field) =>
        tiny.Result("study").All("estimates").Where(json => json.GetProperty("metric").ValueEquals(metric))
            .Select(json => json.GetProperty("estimate").GetProperty(field));
}
