using System.Diagnostics;
using System.Text.Json;
using DuckDB.NET.Data;
using FlowSim.Tests.Architecture;
using FlowSim.Tests.Documentation;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Exporting;

/// <summary>Other tools read what is exported: DuckDB the tables, Prometheus the samples.</summary>
public sealed class ExportTests
{
    [Test]
    public void DuckDB_reads_the_figures_of_the_csv_file()
    {
        using Tiny tiny = new();
        tiny.Run();
        string folder = Export(tiny, "parquet");
        Assert.That(Ask($"select scenario, set, seed, digest, mean_view_time from '{folder}/runs.parquet'"),
            Is.EqualTo(File.ReadLines(Path.Combine(tiny.Derived, "runs.csv")).Skip(1).Select(line => line.Split(','))
                .Select(fields => string.Join('|', [.. fields[..4], fields[ColumnOf(tiny, "mean-view-time [s]")]]))));
        int views = File.ReadLines(Path.Combine(tiny.Derived, "views.csv")).Count() - 1;
        Assert.That(Ask($"select count(*), count(distinct seed) from '{folder}/views.parquet'"),
            Is.EqualTo(new[] { $"{views}|2" }));
    }

    [Test]
    public void The_periods_that_a_scenario_names_have_columns()
    {
        using Tiny tiny = new(Periods.Disturbed.Text(
            "name: tiny; duration: 40s; decides: [block-rate:10s..20s, block-rate:20s..]"));
        tiny.Run();
        string folder = Export(tiny, "parquet");
        string[] fields = File.ReadLines(Path.Combine(tiny.Derived, "runs.csv")).Last().Split(',');
        Assert.That(
            Ask($"select block_rate_10s_to_20s > 1, block_rate_20s_on > 1 from '{folder}/runs.parquet'"),
            Is.EqualTo(Ask("select true, true")));
        Assert.That(fields[ColumnOf(tiny, "block-rate:20s.. [1/s]")], Is.Not.Empty);
    }

    [Test]
    public void Runs_under_conditions_are_exported_and_those_that_lack_are_named()
    {
        const string Conditions = "\n    conditions:\n      - name: away\n        faults: "
            + "[ { crash: { role: consensus, count: 1 }, during: 0s.. } ]\n";
        using Tiny tiny = new(Tiny.Text + Conditions);
        tiny.Run();
        string folder = Export(tiny, "parquet");
        Assert.That(Ask($"select world, count(*) from '{folder}/runs.parquet' group by world order by world"),
            Is.EqualTo(new[] { "|4", "away|4" }));
        Assert.That(Ask($"select distinct scenario, world from '{folder}/views.parquet' order by world"),
            Is.EqualTo(new[] { "tiny|", "tiny@away|away" }));

        File.WriteAllText(tiny.Scenario, File.ReadAllText(tiny.Scenario).Replace("timeout: 3s", "timeout: 4s",
            StringComparison.Ordinal));
        using StringWriter output = new();
        CommandLine.Run(["export", "parquet", tiny.Scenario, "--out", tiny.Results, "--to", folder], output, output);
        Assert.That(output.ToString(), Does.Contain("with 4 of 8 runs").And
            .EndsWith("\nnot cached: tiny, set slow (2 runs); tiny@away, set slow (2 runs). "
                + $"To simulate them: flowsim run {tiny.ScenarioWord} --out {tiny.ResultsWord}\n"));
    }

    [Test]
    public void The_dictionary_has_a_line_for_each_column()
    {
        using Tiny tiny = new();
        tiny.Run();
        string folder = Export(tiny, "parquet");
        string[] columns = [.. new[] { "runs", "views" }.SelectMany(table =>
            Ask($"select '{table}', column_name from (describe select * from '{folder}/{table}.parquet')"))];
        Assert.That(columns, Has.Length.GreaterThan(100).And.All.Match(@"^\w+\|\w+$"));
        Assert.That(Ask($"select \"table\", \"column\" from '{folder}/dictionary.csv' where meaning is not null"),
            Is.EqualTo(columns));
    }

    [Test]
    public void Queries_of_the_page_and_the_notebook_have_answers()
    {
        using Tiny tiny = new(Tiny.Text.Replace("name: base", "name: shipped", StringComparison.Ordinal)
            .Replace("name: slow", "name: longer", StringComparison.Ordinal)
            .Replace("set: slow", "set: longer", StringComparison.Ordinal));
        tiny.Run();
        string folder = Export(tiny, "parquet");
        string notebook = Repository.Text("docs/examples/compare.ipynb");
        string[] lines = [.. JsonDocument.Parse(notebook).RootElement.GetProperty("cells")[1].GetProperty("source")
            .EnumerateArray().Select(line => line.GetString()!)];
        string[] queries =
        [
            .. Example.All.Where(example => example.Kind is "sql").Select(example => example.Text),
            string.Concat(lines).Split("\"\"\"")[1],
        ];
        Assert.That(queries, Has.Length.EqualTo(2));
        foreach (string query in queries)
        {
            string[] rows = Ask(query.Replace("compare-parquet", folder, StringComparison.Ordinal));
            Assert.That(rows, Has.Length.GreaterThan(1).And.None.Contains("||"), query);
        }
    }

    [Test]
    public void Prometheus_takes_the_samples()
    {
        using Tiny tiny = new();
        string file = Export(tiny, "openmetrics", "--seed", "1", "--set", "base", "--every", "10s");
        string data = tiny.PathOf("data");
        Promtool("tsdb", "create-blocks-from", "openmetrics", file, data);
        // What a server has beside its blocks.
        Directory.CreateDirectory(Path.Combine(data, "wal"));
        string[] heights = [.. Promtool("tsdb", "dump", data, "--match",
            "{__name__=\"consensus_compliance_finalized_height\",instance=\"consensus-001\"}").Split('\n')
            .Where(line => line.Length > 0)];
        long begin = new DateTimeOffset(2026, 1, 1, 0, 0, 0, TimeSpan.Zero).ToUnixTimeMilliseconds();
        Assert.That(heights.Select(line => long.Parse(line.Split(' ')[^1]) - begin),
            Is.EqualTo(new[] { 10_000, 20_000, 30_000, 40_000, 50_000 }));
        int[] values = [.. heights.Select(line => int.Parse(line.Split(' ')[^2]))];
        Assert.That(values, Is.Ordered.And.All.InRange(1, 60));
    }

    [Test]
    public void A_trace_has_a_track_for_each_node_and_ends_what_it_begins()
    {
        using Tiny tiny = new();
        string file = Export(tiny, "perfetto", "--seed", "1", "--set", "base");
        ProtoField[][] packets =
            [.. ProtoField.Of(File.ReadAllBytes(file)).Select(packet => ProtoField.Of(packet.Bytes))];
        string[] tracks = [.. packets.SelectMany(packet => packet).Where(field => field.Number == 60)
            .Select(track => ProtoField.Of(track.Bytes).First(field => field.Number == 2).Text)];
        Assert.That(tracks, Has.Length.EqualTo(5).And.Some.EqualTo("consensus-001, consensus"));
        ulong last = 0;
        Dictionary<ulong, int> open = [];
        foreach (ProtoField[] packet in packets.Where(packet => packet.Any(field => field.Number == 11)))
        {
            ulong at = packet.First(field => field.Number == 8).Value;
            Assert.That(at, Is.GreaterThanOrEqualTo(last));
            last = at;
            ProtoField[] happened = ProtoField.Of(packet.First(field => field.Number == 11).Bytes);
            ulong track = happened.First(field => field.Number == 11).Value;
            int depth = open.GetValueOrDefault(track) + happened.First(field => field.Number == 9).Value switch
            {
                1 => 1,
                2 => -1,
                _ => 0,
            };
            Assert.That(depth, Is.InRange(0, 2), "a view, and in it what the node did");
            open[track] = depth;
        }

        Assert.That(open.Values, Has.Exactly(5).Items.And.All.Zero);
    }

    [TestCase("paquet", "out", "export: unknown format 'paquet'; allowed: parquet, openmetrics, perfetto "
        + "(did you mean 'parquet'?)")]
    [TestCase("parquet", "s.yaml", "--to: 'TO' is a file; name a folder")]
    [TestCase("parquet", "out",
        "RESULTS has no runs of FILE by this build. Simulate them first: flowsim run FILE --out RESULTS")]
    [TestCase("openmetrics", ".", "--to: 'TO' is a directory; name a file")]
    [TestCase("openmetrics", "s.txt", "--to: 'TO' does not end in .openmetrics; write 'TO.openmetrics'")]
    [TestCase("perfetto", "s.txt", "--to: 'TO' does not end in .pftrace; write 'TO.pftrace'")]
    [TestCase("perfetto", "out.pftrace", "4 runs match; "
        + "select one with --set (base, slow) and --seed (1, 2)")]
    public void What_cannot_be_exported_costs_a_line(string format, string to, string problem)
    {
        using Tiny tiny = new();
        using StringWriter output = new();
        using StringWriter error = new();
        string target = tiny.PathOf(to);
        int code = CommandLine.Run(
            ["export", format, tiny.Scenario, "--out", tiny.Results, "--to", target], output, error);
        Assert.That((code, output.ToString()), Is.EqualTo((ExitCode.BadInput, "")));
        Assert.That(error.ToString().TrimEnd(), Is.EqualTo(problem.Replace("TO", target, StringComparison.Ordinal)
            .Replace("FILE --out RESULTS", $"{tiny.ScenarioWord} --out {tiny.ResultsWord}", StringComparison.Ordinal)
            .Replace("RESULTS", tiny.Results, StringComparison.Ordinal)
            .Replace("FILE", tiny.Scenario, StringComparison.Ordinal)));
    }

    private static string Export(Tiny tiny, string format, params string[] more)
    {
        using StringWriter output = new();
        using StringWriter error = new();
        string to = tiny.PathOf(format is "perfetto" ? "out.pftrace" : $"out.{format}");
        int code = CommandLine.Run(
            ["export", format, tiny.Scenario, "--out", tiny.Results, "--to", to, .. more], output, error);
        Assert.That((code, error.ToString()), Is.EqualTo((ExitCode.Ok, "")));
        return to;
    }

    private static int ColumnOf(Tiny tiny, string name) =>
        Array.IndexOf(File.ReadLines(Path.Combine(tiny.Derived, "runs.csv")).First().Split(','), name);

    /// <summary>The rows of an answer, their fields between bars.</summary>
    private static string[] Ask(string question)
    {
        using DuckDBConnection memory = new("DataSource=:memory:");
        memory.Open();
        using DuckDBCommand command = memory.CreateCommand();
        command.CommandText = question;
        using DuckDBDataReader reader = command.ExecuteReader();
        List<string> rows = [];
        while (reader.Read())
        {
            rows.Add(string.Join('|', Enumerable.Range(0, reader.FieldCount).Select(field => Convert.ToString(
                reader.GetValue(field), System.Globalization.CultureInfo.InvariantCulture))));
        }

        return [.. rows];
    }

    private static string Promtool(params string[] words)
    {
        ProcessStartInfo start = new("promtool", words) { RedirectStandardOutput = true, RedirectStandardError = true };
        Process process;
        try
        {
            process = Process.Start(start)!;
        }
        catch (System.ComponentModel.Win32Exception)
        {
            Assert.Ignore("There is no promtool on the PATH: Debian's package prometheus has it.");
            throw;
        }

        using (process)
        {
            System.Threading.Tasks.Task<string> error = process.StandardError.ReadToEndAsync();
            string output = process.StandardOutput.ReadToEnd();
            process.WaitForExit();
            Assert.That(process.ExitCode, Is.Zero, error.Result);
            return output;
        }
    }
}
