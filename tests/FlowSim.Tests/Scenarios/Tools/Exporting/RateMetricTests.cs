using System.Text.Json;
using FlowSim.Tests.Divergence;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Exporting;

/// <summary>The divergence rates as metrics, and their counts in <c>all-runs.csv</c>.</summary>
public sealed class RateMetricTests
{
    private const string Study = """
        format: 2
        scenarios:
          - name: tiny
            question: How does the rate per rejoin depend on backup age?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
            pipeline: { workload: { rate: 0.5 }, switches: { ledger: service } }
            processing: { load-state: 8s }
            seeds: 1..3
            upgrade-study:
              strategies: [hcu, rolling]
              change: { chunks-affected: 10% }
              rollout: { over: 1m, roles: execution-and-verification }
              restores: { every: 2m, backup-age: 1m }
              restarts: { every: 5m }

        """;

    private static readonly string Sweep = $$"""
            sweep: { backup-age: [20s, 90s], chunks-affected: [{{Sizes.Of("1%", full: "1%, 10%")}}] }
            conditions:
              {{Sizes.Of("", full: "- { name: slow, upgrade-study: { operators: { swap-delay: 40s } } }")}}
              - { name: quick, upgrade-study: { operators: { swap-delay: 5s } } }

        """;

    private static readonly string Rejoin = RateMetrics.Rejoin.Metric.Name;

    [Test, Long]
    public void One_grouping_of_all_runs_gives_the_printed_rates_and_naming_a_rate_changes_none()
    {
        using Tiny tiny = new(Study.Replace("1..3", "5..6")
            .Replace("execution: 3", "execution: 6")
            .Replace("over: 1m", "over: 2m") + Sweep);
        Table table = Answered.Of(tiny).Table;
        IEnumerable<Cell> nodes = table.RowOf("diverged-execution-share").Cells.Where((_, i) =>
            table.Columns[i] is { Condition: "calm", Series: "hcu", Levels: [_, { Label: "1%" }] });
        CsvRow[] runs = CsvRow.Read(tiny.Derived, AllRunsCsv.File), printed = Rates(tiny);
        Assert.That(runs, Has.Length.EqualTo(Sizes.Of(2 * 2 * 2 * 2, full: 2 * 2 * 2 * 3 * 2)));
        var groups = runs.ToLookup(Key);
        foreach (RatePerCase rate in RateMetrics.AlwaysExported)
        {
            string cases = $"execution-{rate.Column}";
            CsvRow[] rows = [.. printed.Where(row => row.Has("metric", rate.Metric.Name))];
            Assert.That(rows.Select(Key),
                Is.EquivalentTo(groups.Where(all => Sum(all, cases) > 0).Select(all => all.Key)));
            Assert.That(rows.Sum(row => row.Number("events")), Is.Positive, cases);
            foreach (CsvRow row in rows)
            {
                IEnumerable<CsvRow> same = groups[Key(row)];
                (double events, double total) = (Sum(same, $"{cases}-diverged"), Sum(same, cases));
                Assert.That((row.Number("value"), row.Number("censored")),
                    Is.EqualTo((events / total, Sum(same, $"{cases}-censored"))));
                bool isBound = Sum(same, $"{cases}-censored") > 0 && row.Number("high") > 0;
                Assert.That(row["qualifiers"].Contains("lower-bound"), Is.EqualTo(isBound));
            }
        }

        Assert.That(nodes.Select(cell => cell.Text.TrimStart('≥')),
            Is.EqualTo(groups.Where(all => all.Key is ("calm", "hcu", _, 0.01)).Select(all =>
                Notation.MeanCount.Text(all.Average(run => run.Number("execution-nodes-diverged"))).ToString())));

        foreach (CsvRow row in CsvRow.Read(tiny.Derived, EstimatesCsv.File)
            .Where(row => row.Has("metric", WindowMetrics.DivergedExecutionShare.Name)))
        {
            Assert.That(Sum(groups[Key(row)], "execution-nodes-diverged") / Sum(groups[Key(row)], "execution-nodes"),
                Is.EqualTo(row.Number("value")).Within(1e-12));
        }

        Assert.That(CsvRow.Read(tiny.Derived, ArmsCsv.File).Select(row => row["metric"]), Has.None.EqualTo(Rejoin));
        File.AppendAllText(tiny.Scenario,
            $"    decides: [{string.Join(", ", RateMetrics.AlwaysExported.Select(rate => rate.Metric.Name))}]\n");
        var named = Answered.Of(tiny, "--figures");
        Assert.That(named.Table.Axis, Is.EqualTo("backup age"));
        Assert.That(named.Output, Does.Contain("\n0 runs simulated"));
        Assert.That(Rates(tiny).Select(Cells), Is.EquivalentTo(printed.Select(Cells)));
        Assert.That(Generated.ExportedFigure.Of(tiny, "sweep").Text, Does.Contain("Rejoins that diverged"));

        static (string, string, double, double) Key(CsvRow row) =>
            (row["condition"], row["strategy"], row.Number("backup-age"), row.Number("chunks-affected"));

        static string Cells(CsvRow row) => string.Join(',', row.Headings.Select(heading => row[heading]));
    }

    [Test, Long]
    public void A_censored_rejoin_counts_and_makes_the_rate_a_lower_bound()
    {
        using Tiny tiny = new(Study.Replace("1..3", "1..4")
            .Replace("execution: 3", "execution: 4")
            .Replace("[hcu, rolling]", "[hcu]")
            .Replace("10%", "1%")
            .Replace("every: 2m", "every: 3m")
            .Replace("every: 5m", "every: 4m")
            + $"    sweep: {{ backup-age: [1m, 90s] }}\n    decides: [{Rejoin}]\n");
        string output = tiny.AsTyped("run", "--workers", "1").Output;
        CsvRow row = Rates(tiny).Single(csvRow => csvRow.Has("metric", Rejoin) && csvRow.Has("backup-age", "60"));
        CsvRow[] runs = [.. CsvRow.Read(tiny.Derived, AllRunsCsv.File).Where(run => run.Has("backup-age", "60"))];
        double rate = Sum(runs, "execution-rejoins-diverged") / Sum(runs, "execution-rejoins");
        Assert.That(Sum(runs, "execution-rejoins-censored"), Is.Positive.And.EqualTo(row.Number("censored")));
        Assert.That((row.Number("value"), row["qualifiers"]), Is.EqualTo((rate, "lower-bound")));
        Assert.That(output, Does.Contain($"≥{row["events"]} of {row["total"]} "));
    }

    [Test, Long]
    public void Without_a_sweep_the_columns_of_the_answer_are_those_of_the_files_and_take_limits()
    {
        using Tiny tiny = new(Study + $$"""
                decides: [{{Rejoin}}]
                limits: [ { metric: diverged-per-node-upgrade, max: 0.01 } ]
                expect: [ { metric: diverged-run, max: 1 }, { metric: diverged-per-join, max: 0 } ]

            """);
        string output = tiny.Run().Output;
        foreach (CsvRow row in Rates(tiny).Where(row => row.Number("high") > 0
            && !row.Has("metric", RateMetrics.Outdated.Metric.Name)))
        {
            Assert.That(output, Does.Contain($"{row["events"]} of {row["total"]}")
                .And.Contain($" {Percent("low")}-{Percent("high")}%"));

            string Percent(string heading) => Notation.Rate.Number(row.Number(heading));
        }

        JsonElement result = tiny.Result();
        // No node joins, so that rate is unknown.
        Assert.That(result.All("expectations").Select(json => json.GetProperty("missed").GetInt32()),
            Is.EqualTo([0, 6]));
        Assert.That(result.All("limits").Select(json => json.Text("set")), Has.Some.StartsWith("rolling"));
        JsonElement pooled = result.GetProperty("divergenceRates").All("arms")[0].All("roles")
            .Single(role => role.Text("role") is "execution").GetProperty("perRejoin");
        Assert.That(pooled.GetProperty("total").GetDouble(), Is.EqualTo(Rates(tiny)[0].Number("total")));
        Assert.That(tiny.Call("check", "--workers", "1", "--accept", "first").Error, Does.Not.Contain("internal"));
        Assert.That(tiny.Call("check", "--workers", "1").Error, Does.Not.Contain("internal"));
    }

    [Test, Long]
    public void The_weights_of_a_rare_cause_give_its_risks()
    {
        using Tiny tiny = new(Study.Replace("[hcu, rolling]", "[hcu]")
            .Replace("every: 2m, backup-age: 1m", "every: 5h, backup-age: 90s")
            + "      rare-cause: { event: restore, seeds-without: 2 }\n");
        tiny.Run();
        CsvRow[] runs = CsvRow.Read(tiny.Derived, AllRunsCsv.File);
        Assert.That(runs.Select(run => run["stratum"]).Distinct(),
            Is.EquivalentTo((string[])["with-cause", "without-cause"]));
        Assert.That(Sum(runs, "weight"), Is.EqualTo(1).Within(1e-9));
        Assert.That(runs.Sum(run => run.Number("weight") * run.Number("diverged-run")), Is.Positive.And.EqualTo(
            CsvRow.Read(tiny.Derived, RareCauseCsv.RisksFile).Where(row => row.Has("outcome", "divergence"))
                .Sum(row => row.Number("risk"))).Within(1e-9));
    }

    [Test, Long]
    public void The_rate_of_another_role_or_of_one_image_and_state_is_swept_plotted_and_exported()
    {
        const string Split = "diverged-per-restore-new-image-old-state", Verifiers = "verification-diverged-per-rejoin";
        using Tiny tiny = new(Study.Replace("[hcu, rolling]", "[hcu]")
            .Replace("execution: 3", "execution: 6")
            + "    sweep: { backup-age: [1m, 90s] }\n");
        tiny.AsTyped("run", "--workers", "1");
        CsvRow[] unnamed = Named();
        Assert.That(unnamed.Select(row => row["metric"]), Is.EquivalentTo([Split, Split, Verifiers, Verifiers]));
        CsvRow[] printed = [.. CsvRow.Read(tiny.Derived, DivergenceRatesCsv.GroupsFile).Where(row =>
            row.Has("role", "execution") && row.Has("kind", "restore") && row.Has("image-group", "new")
            && row.Has("state-group", "old"))];
        Assert.That(unnamed.Where(row => row.Has("metric", Split)).Select(row => row.Number("value")),
            Is.EqualTo(printed.Select(row => row.Number("rate"))).Within(1e-5));

        File.AppendAllText(tiny.Scenario, $"    decides: [{Split}, {Verifiers}, diverged-access-share]\n");
        Assert.That(Answered.Of(tiny, "--figures").Table.Rows.Select(row => row.Label),
            Has.Some.Contain("(new image, old state)"));
        Assert.That(Named().Select(Cells), Is.EquivalentTo(unnamed.Select(Cells)));
        Assert.That(Generated.ExportedFigure.Of(tiny, "sweep").Text, Does.Contain("verification"));
        CsvRow[] runs = CsvRow.Read(tiny.Derived, AllRunsCsv.File);
        Assert.That(Sum(runs, "execution-restores-new-image-old-state-diverged"),
            Is.EqualTo(Sum(unnamed.Where(row => row.Has("metric", Split)), "events")));

        CsvRow[] Named() =>
            [.. CsvRow.Read(tiny.Derived, EstimatesCsv.File).Where(row => row["metric"] is Split or Verifiers)];

        static string Cells(CsvRow row) => string.Join(',', row.Headings.Select(heading => row[heading]));
    }

    [Test, Long]
    public void Check_compares_the_rate_that_run_prints()
    {
        string study = Study.Replace("[hcu, rolling]", "[hcu]")
            .Replace("execution: 3", "execution: 6") + $"    decides: [{Rejoin}]\n";
        using Tiny tiny = new(study.Replace("backup-age: 1m", "backup-age: 10s"));
        double before = Printed();
        tiny.Call("check", "--workers", "1", "--accept", "first");
        File.WriteAllText(tiny.Scenario, study);
        double now = Printed();
        tiny.Call("check", "--workers", "1");
        string folder = Path.GetDirectoryName(tiny.Scenario)!;
        using JsonDocument check = JsonDocument.Parse(
            File.ReadAllText(Directory.GetFiles(folder, CheckReports.Json, SearchOption.AllDirectories).Single()));
        JsonElement moved = check.RootElement.All("moved").Single(json => json.Text("metric") is "diverged-per-rejoin");
        Assert.That(now, Is.GreaterThan(before));
        Assert.That((moved.GetProperty("before").GetDouble(), moved.GetProperty("tonight").GetDouble()),
            Is.EqualTo((before, now)).Within(1e-6));

        double Printed()
        {
            tiny.AsTyped("run", "--workers", "1");
            return Rates(tiny).Single(row => row.Has("metric", Rejoin)).Number("value");
        }
    }

    [TestCase("2/5", 2, 5, 0), TestCase("0/0", 0, 0, 0), TestCase("2/5+3?", 2, 5, 3)]
    public void A_baseline_keeps_the_counts(string word, int events, int total, int censored)
    {
        RateCount count = new(events, total, censored);
        Assert.That((CountToken.Format(count), CountToken.Parse(word)), Is.EqualTo((word, count)));
    }

    [TestCase("6/5"), TestCase("2/5+4?"), TestCase("-1/5"), TestCase("0.4"), TestCase("1/99999999999")]
    public void Impossible_counts_are_refused(string word) =>
        Assert.That(() => CountToken.Parse(word), Throws.TypeOf<FormatException>());

    [Test, Long]
    public void A_sweep_without_evidence_is_inconclusive_and_says_what_seeds_can_do()
    {
        string study = Study.Replace("[hcu, rolling]", "[hcu]")
            .Replace("execution: 3", "execution: 6") + $"    decides: [{Rejoin}]\n";
        string small = study.Replace("execution: 6", "execution: 3");
        ComposedAnswer flat = Of(small.Replace("10%", "0.01%"), "[5s, 10s]");
        Assert.That(flat.Conclusion, Does.Match(@"by backup age: 0 of \d+ from 5s to 10s"));
        ComposedAnswer ruledOut = Of(small.Replace("[hcu]", "[protocol-version]"), "[5s, 10s]");
        Assert.That(ruledOut.Conclusion, Does.Contain("Nodes diverged in no run"));
        Assert.That(ruledOut.Parts.Table!.RowOf(Rejoin).Cells.Select(cell => cell.IsByDesign), Has.Exactly(2).True);
        ComposedAnswer rising = Of(study, "[5s, 90s]");
        Assert.That(rising.Conclusion, Does.Contain("(change not significant)."));
        Assert.That(rising.InDetails(), Has.Some.Match(@"about \d+ seeds should decide\.$"));

        static ComposedAnswer Of(string text, string ages) =>
            ResultText.Of(Simulate.Yaml($"{text}    sweep: {{ backup-age: {ages} }}\n").Scenarios.Single());
    }

    private static CsvRow[] Rates(Tiny tiny) => [.. CsvRow.Read(tiny.Derived, EstimatesCsv.File)
        .Where(row => RateMetrics.AlwaysExported.Any(rate => row.Has("metric", rate.Metric.Name)))];

    private static double Sum(IEnumerable<CsvRow> rows, string heading) => rows.Sum(row => row.Number(heading));
}
