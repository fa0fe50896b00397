using System.Text.Json;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Exporting;

/// <summary><c>all-runs.csv</c> and <c>estimates.csv</c> of scenarios without a divergence rate.</summary>
[Long]
public sealed class AllRunsTests
{
    private const string Head = """
        format: 2
        scenarios:
          - name: tiny
            question: Which?
            profile: mainnet-2026
            nodes: { consensus: 5, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 10000, target-view-time: 800ms }
            seeds: 1..3
            duration: { time: 40s }
            warmup-views: 2
            decides: [wait-to-finality-p50]

        """;

    private const string Sweep = Head + """
            sweep: { consensus-nodes: [4, 5, 6], hotstuff-min-timeout: [1045ms, 2s] }
            conditions:
              - { name: one-off, faults: [ { crash: { role: consensus, count: 1 }, during: 0s.. } ] }
              - { name: outage, faults: [ { crash: { role: consensus, count: 2 }, during: 10s..14s } ] }

        """;

    private static readonly string[] Words =
        ["scenario", "condition", "set", "state", "censored", "digest", "file", "program", "settling"];

    [Test]
    public void A_sweep_of_two_factors_under_three_conditions_has_every_run_and_gives_the_printed_medians()
    {
        using Tiny tiny = new(Sweep);
        string output = tiny.AsTyped("run", "--workers", "1").Output;
        CsvRow[] runs = CsvRow.Read(tiny.Derived, AllRunsCsv.File);
        Assert.That(output, Does.Contain("(data: all-runs.csv, estimates.csv;"));
        Assert.That(runs.Select(run => (run["condition"], run.Number("consensus-nodes"),
                run.Number("hotstuff-min-timeout"), run.Number("seed"))),
            Is.EquivalentTo(from condition in (string[])["calm", "one-off", "outage"]
                            from size in (double[])[4, 5, 6]
                            from timeout in (double[])[1.045, 2]
                            from seed in (double[])[1, 2, 3]
                            select (condition, size, timeout, seed)));
        Assert.That(runs[0].Headings, Has.None.StartsWith("tx-").And.None.Contains("sealing").And.None.Contains(" "));
        Assert.That(runs.Select(run => run["after-from"]), Is.All.Empty, "no disturbed run settles in 40 s");
        foreach (string heading in runs[0].Headings.Except([.. Words, "after-from"]))
        {
            Assert.That(runs.Select(run => run[heading]),
                Has.Some.Not.Empty.And.All.Match(@"^(-?\d+(\.\d+)?(E[-+]\d+)?)?$"), heading);
        }

        const string Metric = "wait-to-finality-p50";
        CsvRow[] estimates = [.. CsvRow.Read(tiny.Derived, EstimatesCsv.File).Where(row => row.Has("metric", Metric))];
        Assert.That(estimates.Select(row => (Key(row), row.Number("value"))), Is.EquivalentTo(
            runs.GroupBy(Key).Select(same => (same.Key, same.Select(run => run.Number(Metric)).Order().ElementAt(1)))));
        Assert.That(CsvRow.Read(tiny.Derived, "conditions.csv").Where(row => row.Has("metric", Metric)).Select(Key),
            Is.EquivalentTo(estimates.Select(Key)));

        static (string, double, double) Key(CsvRow row) =>
            (row["condition"], row.Number("consensus-nodes"), row.Number("hotstuff-min-timeout"));
    }

    [Test]
    public void The_absolute_error_has_rows_of_its_own_beside_the_signed_one()
    {
        const string Error = "epoch-end-error";
        using Tiny tiny = new(Generated.AnyStudy.FileOf(
        [
            "nodes: { consensus: 4 }", "epoch: { views: 60, target-view-time: 800ms }", "duration: { epochs: 1 }",
            "seeds: 1..3", $"decides: [wait-to-finality-p50, {Error}]",
            "sets: [{ name: shipped }, { name: early, cruise-ctl-max-view-duration: 500ms }]",
        ], "testnet-2024"));
        tiny.Run("--workers", "1");
        double median = Early(AllRunsCsv.File).Select(run => run.Number(Error)).Order().ElementAt(1);
        Assert.That(median, Is.Negative);
        Assert.That((Estimate(Error), Estimate($"{Error}:absolute")), Is.EqualTo((median, -median)));

        IEnumerable<CsvRow> Early(string file) => CsvRow.Read(tiny.Derived, file).Where(row => row.Has("set", "early"));

        double Estimate(string name) => Early(EstimatesCsv.File).Single(row => row.Has("metric", name)).Number("value");
    }

    [Test]
    public void A_latency_under_a_temporary_fault_names_its_period_in_every_format()
    {
        using Tiny tiny = new(Sweep.Replace("-p50]", "-p50:run]"));
        const string Note = "Whole-run latencies under condition 'outage' cover 40 s, with a fault from 10 to 14 s";
        tiny.AsTyped("run", "--workers", "1", "--figures");
        Assert.That(tiny.LastResult!.Screen().Rows[0].Label, Does.Match(@"over 40\ss$"));
        Assert.That(File.ReadAllText(Path.Combine(tiny.Derived, "summary.md")), Does.Contain(Note));
        Assert.That(Generated.ExportedFigure.Of(tiny, "sweep").Text, Does.Contain("over 40 s"));
        Assert.That(Generated.ExportedFigure.Of(tiny, "decides").Text, Does.Contain("over 40 s"));
        JsonElement period = tiny.Result().All("faultPeriods").Single();
        Assert.That((period.Text("condition"), period.GetProperty("runSeconds").GetDouble()),
            Is.EqualTo(("outage", 40d)));
        foreach (string file in (string[])[EstimatesCsv.File, "conditions.csv"])
        {
            Assert.That(CsvRow.Read(tiny.Derived, file).Where(row => row.Has("metric", "wait-to-finality-p50"))
                    .Select(row => (row["condition"], row["run-length"])).Distinct(),
                Is.EquivalentTo(((string, string)[])[("calm", ""), ("one-off", ""), ("outage", "40")]), file);
        }
    }

    [Test]
    public void A_long_sweep_keeps_every_level_in_the_table_and_labels_sets_by_their_factors()
    {
        using Tiny tiny = new(Head.Replace("1..3", "[1]") + """
                sweep: { hotstuff-min-timeout: [2s, 3s, 4s, 5s, 6s, 7s, 8s, 9s], processing.persist: [1ms, 2ms, 3ms] }

            """);
        Table table = Divergence.Answered.Of(tiny).Table;
        Assert.That(table.Axis + table.Columns[0].Group, Does.Contain("min timeout").And.Contain("persist"));
        Assert.That(table.Places(), Has.Length.EqualTo(8 * 3).And.Unique.And.All.Match(@"^\dm?s .* \dm?s$"));
    }

    [Test]
    public void Model_variants_have_their_rows()
    {
        using Tiny tiny = new(Head + """
                sets: [ { name: base }, { name: slow, hotstuff-min-timeout: 3s } ]
                assumed: [ { name: jitter, because: unknown, instead: [ { name: none, network: { jitter: 0% } } ] } ]

            """);
        tiny.Call("sensitivity", "--workers", "1");
        CsvRow[] runs = CsvRow.Read(tiny.Derived, AllRunsCsv.File);
        Assert.That(runs, Has.Length.EqualTo(tiny.Result().GetProperty("runs").GetInt32()));
        Assert.That(runs.CountBy(run => run["variant"]),
            Does.Contain(KeyValuePair.Create("assumed", 6)).And.Contain(KeyValuePair.Create("jitter=none", 6)));
    }

    [Test]
    public void A_search_has_its_trials_with_their_parameters()
    {
        using Tiny tiny = new(Head.Replace("1..3", "1..5") + """
                sets: [ { name: base } ]
                tune: { runs: 600, ranges: { hotstuff-min-timeout: 1100ms..3s } }

            """);
        Assert.That(tiny.Run().Code, Is.Zero);
        CsvRow[] runs = CsvRow.Read(tiny.Derived, AllRunsCsv.File);
        CsvRow[] tried = [.. runs.Where(run => run.Has("phase", "search") && !run.Has("set", "base"))];
        Assert.That(runs.Count(run => run.Has("phase", "confirmation")),
            Is.EqualTo(tiny.Result().GetProperty("runs").GetInt32()));
        Assert.That(tried.Select(run => run.Number("hotstuff-min-timeout")), Is.Not.Empty.And.All.InRange(1.0, 3.0));
        Assert.That(runs.Select(run => (run["set"], run["seed"])), Is.Unique);
        Assert.That(
            tried.Select(run => (run["set"], run["hotstuff-min-timeout"])).Distinct().Select(entry => entry.Item1),
            Is.Unique, "a name stands for one candidate");
    }

    [Test]
    public void A_map_has_its_axes_even_if_one_is_named_like_a_column()
    {
        using Tiny tiny = new(Head.Replace("decides: [wait-to-finality-p50]", "") + """
                sets: [ { name: base } ]
                map:
                  x: { name: seed, fault: { crash: { role: consensus }, during: 0s.. }, share: [0%, 20%] }
                  y: { name: flags, sets: [base] }
                  outcome: { metric: mean-view-time, max: 2 }

            """);
        Assert.That(tiny.Run().Error, Is.Empty);
        Assert.That(CsvRow.Read(tiny.Derived, AllRunsCsv.File).Select(run => (run["factor-seed"], run["flags"]))
            .Distinct(), Is.EqualTo(((string, string)[])[("0", "base"), ("0.2", "base")]));
    }
}
