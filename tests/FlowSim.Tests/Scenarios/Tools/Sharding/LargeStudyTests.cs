using System.Diagnostics;
using System.Runtime.Versioning;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Sharding;

/// <summary>Limits on the size of a study, and what shard files and scripts do with odd input.</summary>
[Long]
public sealed class LargeStudyTests
{
    private const string Drawn = Tiny.Text + """

            faults: [ { crash: { role: consensus, count: 1 }, during: 0s.. } ]
            conditions: [ { name: cut, faults: [ { slow-link: { extra: 5ms }, during: 0s.. } ] } ]
        """;

    [Test]
    public void Runs_planned_by_index_are_those_of_the_whole_plan()
    {
        using Tiny tiny = new(WithSeeds(Drawn, 600));
        var file = ScenarioFile.Load(tiny.Scenario);
        IReadOnlyList<PlannedRun> whole = Plan.Of(file);
        foreach (Selection asked in
            (Selection[])[new(null, null, null), new("tiny", "slow", null), new(null, null, 550)])
        {
            IReadOnlyList<PlannedRun> ownRuns =
                [.. asked.Filter(whole).Where((_, place) => Shard.NumberOf(place, 7) == 2)];
            Assert.That(
                new IndexedPlan(file, asked, true).RunsOf(new Shard(2, 7)).SelectMany(runs => runs).Select(Name),
                Is.EquivalentTo(ownRuns.Concat(ScenarioVariants.FindRepeatsUnderVariants(ownRuns, whole))
                    .Select(Name)).And.Not.Empty);
        }

        using StringWriter exact = new(), sampled = new();
        PlanText.Write(exact, whole);
        PlanText.Write(sampled, Plan.Sample(file));
        Assert.That(Plan.Sample(file), Has.Count.LessThan(whole.Count));
        Assert.That(sampled.ToString(), Is.EqualTo(exact.ToString()));

        static string Name(PlannedRun run) => $"{run.Key} {run.Id}";
    }

    [Test]
    public void A_shard_of_two_million_runs_fits_in_a_small_heap_and_their_report_is_refused()
    {
        using Tiny tiny = new(WithSeeds(Tiny.Text, 1_000_000));
        Assert.That(Limited("plan", tiny.Scenario).Output, Does.Contain("2000000 runs"));
        Assert.That(Limited("run", tiny.Scenario, "--out", tiny.Results, "--shard", "1/100000", "--workers", "2").Code,
            Is.Zero);
        Assert.That(ShardFile.In(Path.Combine(tiny.Results, "records")).Single().Runs(Assert.Fail).Count(),
            Is.EqualTo(20));
        Assert.That(Limited("run", tiny.Scenario, "--out", tiny.Results).Code, Is.EqualTo(ExitCode.BadInput));
    }

    [TestCase("run")]
    [TestCase("check")]
    [TestCase("compare")]
    public void More_runs_than_the_limit_are_refused(string verb)
    {
        using Tiny tiny = new(WithSeeds(Drawn, 500_001));
        (int code, _, string error) = tiny.Call(verb);
        Assert.That((code, Directory.Exists(tiny.Results)), Is.EqualTo((ExitCode.BadInput, false)));
        Assert.That(error, Does.Contain("2,000,004 runs"));
    }

    [Test]
    public void Lack_of_memory_is_no_internal_error()
    {
        using Tiny tiny = new();
        PlannedRun run = Plan.Of(ScenarioFile.Load(tiny.Scenario))[0];
        Exception thrown = Assert.Catch(() => Simulation.Run(run.Spec, [new Starved()]));
        Assert.That(Failure.Of(thrown), Has.Property("IsLost").True.And.Property("Digest").Null);
        Assert.That(Failure.Of(new AggregateException(thrown)).IsLost);
    }

    [Test]
    public void A_damaged_header_is_reported()
    {
        using Tiny tiny = new();
        tiny.Run("--shard", "1/1");
        string file = Path.Combine(tiny.Results, "records", "1-of-1.shard");
        File.WriteAllText(file, "x" + File.ReadAllText(file));
        Assert.That(Call("shards", "missing", tiny.Scenario, "--out", tiny.Results).Error, Does.StartWith(file));
        Assert.That(tiny.Run().Error, Does.StartWith(file));
    }

    [Test]
    public void A_repeated_shard_counts_once()
    {
        using Tiny tiny = new();
        tiny.Run("--shard", "1/1");
        string file = Path.Combine(tiny.Results, "records", "1-of-1.shard");
        File.WriteAllText(file.Replace(".shard", "-2.shard"), File.ReadAllText(file).ReplaceLineEndings("\r\n"));
        tiny.Run("--fresh", "--seed", "1");
        Assert.That(Call("records", "--out", tiny.Results).Output, Does.StartWith($"{tiny.Results}: 4 runs, "));
        File.Delete(file);
        Assert.That(Call("shards", "missing", tiny.Scenario, "--out", tiny.Results).Code, Is.Zero);
    }

    /// <summary>The stand-in for GNU parallel takes no template, as only a template has replacement strings.</summary>
    [TestCase("parallel")]
    [TestCase("kubernetes")]
    [Platform("Linux,MacOsX")]
    [UnsupportedOSPlatform("windows")]
    public void Paths_reach_the_shards_unchanged(string scheduler)
    {
        using Written folder = new();
        const string Name = "a{} {#} $$ $(HOME) %s \\ 'b'.yaml";
        folder.With(Name, Tiny.Text).With("flowsim", "#!/bin/sh\nprintf '%s\\n' \"$2\" \"$4\" \"$6\"\n")
            .With("parallel", "#!/bin/sh\n[ $# = 0 ] && bash\n");
        foreach (string tool in (string[])["flowsim", "parallel"])
            File.SetUnixFileMode(folder.PathOf(tool), UnixFileMode.UserRead | UnixFileMode.UserExecute);
        string script = Call("shards", scheduler, folder.PathOf(Name), "--out", "r{#}", "--parts", "1").Output;
        if (scheduler is "kubernetes")
            script = script.Split('\n').Single(line => line.Contains("exec "))
                .Replace("$$", "$").Replace("$(HOME)", "expanded");
        ProcessStartInfo start = new("bash", ["-c", script]) { Environment = { ["JOB_COMPLETION_INDEX"] = "0" } };
        start.Environment["PATH"] = $"{folder.Root}:{start.Environment["PATH"]}";
        Assert.That(Finish(start).Output, Is.EqualTo($"{folder.PathOf(Name)}\nr{{#}}\n1/1\n"));
    }

    private static string WithSeeds(string text, int seeds) =>
        text.Replace("1..2", FormattableString.Invariant($"1..{seeds}"));

    /// <summary>Calls the program with a heap of 256 MiB.</summary>
    private static (int Code, string Output) Limited(params string[] words) =>
        Finish(new ProcessStartInfo("dotnet", [typeof(CommandLine).Assembly.Location, .. words])
        {
            Environment = { ["DOTNET_GCHeapHardLimit"] = "10000000" },
        });

    private static (int Code, string Output) Finish(ProcessStartInfo start)
    {
        start.RedirectStandardOutput = start.RedirectStandardError = true;
        using Process process = Process.Start(start)!;
        string output = process.StandardOutput.ReadToEnd() + process.StandardError.ReadToEnd();
        process.WaitForExit();
        return (process.ExitCode, output);
    }

    private static (int Code, string Output, string Error) Call(params string[] words)
    {
        using StringWriter output = new(), error = new();
        return (CommandLine.Run(words, output, error), output.ToString(), error.ToString());
    }

    private sealed class Starved : IProbe
    {
        public void On(in TraceEvent entry)
        {
            if (entry.Notice is Notice.Finalized) throw new InsufficientMemoryException();
        }
    }
}
