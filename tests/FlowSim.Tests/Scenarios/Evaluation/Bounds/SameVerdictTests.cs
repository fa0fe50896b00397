using System.Text.Json;
using System.Threading;
using DuckDB.NET.Data;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Bounds;

/// <summary>Every command gives a run the same verdict, whatever else is cached or selected.</summary>
[Long]
public sealed class SameVerdictTests
{
    private const string Night = "2027-01-02";

    /// <summary>The first new seed of that night, so that all commands can judge the same run.</summary>
    private const ulong Seed = 20270102001;

    private const string SlowLinks = "conditions: [ { name: slow, faults: [ { slow-link: { extra: 400ms }, "
        + "during: 0s.. } ] } ]";

    /// <summary>Only the second set has something to recover from.</summary>
    private static readonly string[] Control =
    [
        Job.Committee, "seeds: [1]", "duration: 2m",
        "sets: [ { name: judged }, { name: lowered, set-config: [ { at: 20s, values: "
        + "{ cruise-ctl-max-view-duration: 900ms } } ] } ]",
        "expect: [ { metric: recovery-time, max: 120 } ]",
    ];

    /// <summary>Execution pauses after the first set's own window, but within the one that both sets share.</summary>
    private static readonly string[] SharedWindow =
    [
        "nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }",
        "pipeline: { clusters: 1, workload: { rate: 0.2 } }", "seeds: [1]", "duration: 330s",
        "faults: [ { pause: { role: consensus, count: 2 }, during: 170s..210s } ]",
        "upgrade: { images: [ { name: a, version: 0.41.0 }, { name: b, version: 0.41.1 } ], "
        + "operators: { downtime: 1s } }",
        $"sets: [ {Rollout("judged", "20s")}, {Rollout("late", "230s")} ]",
        "expect: [ { metric: execution-paused, max: 10 } ]",
    ];

    /// <summary>The second set's outage gives the first no recovery time, as it is no control of a change.</summary>
    private static readonly string[] Unmeasured =
    [
        Job.Committee, "seeds: [1]", "duration: 2m",
        "sets: [ { name: judged }, { name: hit, faults: [ { pause: { role: consensus, count: 2 }, "
        + "during: 20s..25s } ] } ]",
        "expect: [ { metric: recovery-time, max: 120 } ]",
    ];

    private static IEnumerable<TestCaseData> Cases =>
    [
        new TestCaseData(Control, "recovery-time", "met").SetArgDisplayNames("a control"),
        new TestCaseData(SharedWindow, "execution-paused", "missed").SetArgDisplayNames("a shared window"),
        new TestCaseData(Unmeasured, "recovery-time", "unknown").SetArgDisplayNames("an unmeasured value"),
    ];

    private static string[] OneRun => ["--set", "judged", "--seed", $"{Seed}"];

    [TestCaseSource(nameof(Cases))]
    public void Run_a_selected_set_new_seeds_export_and_shrink_agree(string[] keys, string metric, string verdict)
    {
        using Tiny whole = Job.Of(keys), selected = Job.Of(keys);
        whole.AsTyped("run", "--seed", $"{Seed}");
        JsonElement bound = JudgedBound(whole);
        Assert.That(bound.GetProperty("verdict").GetString(), Is.EqualTo(verdict), "run");

        int code = selected.AsTyped("run", OneRun).Code;
        Assert.That(code, Is.EqualTo(verdict is "met" ? 0 : 1), "--set in an empty folder");
        Assert.That(JudgedBound(selected).ToString(), Is.EqualTo(bound.ToString()));
        Assert.That(whole.AsTyped("run", OneRun).Code, Is.EqualTo(code), "--set beside the other set's runs");

        // The released tables have no columns for the metrics of the window.
        if (!MetricCatalogue.Named(metric).IsWindowMetric)
            Assert.That(Exported(selected, metric), Is.EqualTo(verdict is "met" ? 0.0 : null), "export");

        Assert.That(NewSeedMisses(whole), Is.EqualTo(verdict is not "met"), "check --new-seeds");
        Assert.That(VerdictOfShrink(selected, new Selection(null, "judged", Seed)), Is.EqualTo(verdict), "shrink");
    }

    [Test]
    public void A_selected_condition_keeps_the_gate_in_every_command()
    {
        using Tiny job = Job.Of(Job.Committee, "seeds: [1]", "duration: 30s", "warmup-views: 5", SlowLinks,
            "sets: [ { name: a }, { name: b, KI: 0.06 } ]", "expect: [ { metric: finality-p50, max: 2.2s } ]");
        string[] slow = ["--scenario", "tiny@slow"];
        Assert.That(job.AsTyped("run").Code, Is.EqualTo(1));

        string[][] commands = [["run"], ["compare"], ["run", "--seed", "5"]];
        foreach (string[] command in commands)
        {
            (int code, _, string error) = job.AsTyped(command[0], [.. slow, .. command[1..]]);
            Assert.That(code, Is.EqualTo(1), string.Join(' ', command));
            Assert.That(error, Does.Contain("expectation missed: finality-p50 of set a under slow"));
        }

        Assert.That(VerdictOfShrink(job, new Selection("tiny@slow", "a", 1)), Is.EqualTo("missed"));

        job.Call("check", "--accept", "first");
        Assert.That(job.Call("check", slow).Code, Is.Zero);
        Assert.That(job.CheckedBounds().Fields("verdict"), Is.EqualTo(["missed", "missed"]));
    }

    private static string Rollout(string set, string from) => $"{{ name: {set}, upgrade: {{ rollouts: "
        + $"[ {{ image: b, of: {{ role: access }}, from: {from}, window: 20s }} ] }} }}";

    private static JsonElement JudgedBound(Tiny job) =>
        job.Bounds().Single(bound => bound.GetProperty("set").GetString() == "judged");

    private static double? Exported(Tiny job, string metric)
    {
        string folder = job.PathOf("tables");
        CommandLine.Run(["export", "parquet", job.Scenario, "--out", job.Results, "--to", folder, .. OneRun],
            TextWriter.Null, TextWriter.Null);
        using DuckDBConnection memory = new("DataSource=:memory:");
        memory.Open();
        using DuckDBCommand query = memory.CreateCommand();
        query.CommandText = "select * from read_parquet(?)";
        query.Parameters.Add(new DuckDBParameter(Path.Combine(folder, "runs.parquet")));
        using DuckDBDataReader row = query.ExecuteReader();
        Assert.That(row.Read());
        return row[metric.Replace('-', '_')] as double?;
    }

    private static bool NewSeedMisses(Tiny job)
    {
        RunOptions options = new(job.Scenario, new Selection(null, "judged", null), job.Results, 1, false, true);
        NewSeeds seeds = new(
            ScenarioFile.Load(job.Scenario), options, Baseline.None, TextWriter.Null, TextWriter.Null, null);
        seeds.Simulate(DateOnly.Parse(Night, CultureInfo.InvariantCulture), 1, CancellationToken.None);
        NewSeedRun run = seeds.Runs.Single();
        Assert.That(run.Key.Seed, Is.EqualTo(Seed));
        return run.HistoryRecord.Events.Contains(RunEvent.MissedExpectation.Name);
    }

    /// <summary>Stops the command once it has written the failing run, as the reductions are tested elsewhere.
    /// </summary>
    private static string VerdictOfShrink(Tiny job, Selection selection)
    {
        PlannedRun run = FlowSim.Scenarios.Replaying.OneRun.Of(job.Scenario, selection, job.Results).Run;
        using CancellationTokenSource stop = new();
        using FirstLine output = new(stop);
        string small = job.PathOf("small.yaml");
        try
        {
            new ShrinkCommand(job.Scenario, run, small, output, isTerminal: false).Run(stop.Token);
        }
        catch (ScenarioException refused)
        {
            if (refused.Message.Contains("all expectations are met", StringComparison.Ordinal)) return "met";
            return refused.Message.Contains("does not test", StringComparison.Ordinal) ? "unknown" : refused.Message;
        }

        int code = CommandLine.Run(["run", small, "--out", job.PathOf("small"), "--workers", "1"],
            TextWriter.Null, TextWriter.Null);
        return code == 1 ? "missed" : $"the written file exits with {code}";
    }

    private sealed class FirstLine(CancellationTokenSource stop) : StringWriter
    {
        public override void Write(string? value) => stop.Cancel();
    }
}
