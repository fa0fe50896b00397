using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Sharding;

/// <summary>A study in parts comes to what one machine comes to, whatever dies on the way.</summary>
[Long]
public sealed class ShardTests
{
    private static readonly string[] Reports = ["summary.md", "runs.csv"];

    [TestCase(1)]
    [TestCase(3)]
    [TestCase(9)]
    public void Any_number_of_parts_gives_the_same_summary(int parts)
    {
        using Tiny alone = new();
        alone.Run();
        using Tiny tiny = new();
        foreach (int part in Enumerable.Range(1, parts)) Make(tiny, part, parts);
        (int code, string output, string error) = tiny.Run();
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        Assert.That(output, Does.Contain("\n0 runs simulated, 4 cached; "));
        foreach (string report in Reports)
            Assert.That(tiny.DerivedFiles()[report], Is.EqualTo(alone.DerivedFiles()[report]), report);
    }

    [Test]
    public void Runs_of_other_worlds_belong_to_the_parts_too()
    {
        using Tiny tiny = new(Tiny.Text + """

                conditions: [ { name: one-away, faults: [ { crash: { nodes: [consensus-001] }, during: 0s.. } ] } ]
            """);
        Make(tiny, 1, 2);
        Make(tiny, 2, 2);
        Assert.That(tiny.Run().Output, Does.Contain("\n0 runs simulated, 8 cached; "));
    }

    [Test]
    public void A_search_is_refused()
    {
        using Tiny tiny = new(Tiny.Text + """

                decides: [mean-view-time]
                tune: { runs: 40, ranges: { hotstuff-min-timeout: 1s..2s } }
            """);
        (int code, _, string error) = tiny.Run("--shard", "1/2");
        Assert.That(code, Is.EqualTo(ExitCode.BadInput));
        Assert.That(error, Does.StartWith("tiny: a 'tune' search cannot be sharded"));
    }

    [Test]
    public void A_killed_process_costs_the_run_that_it_was_writing()
    {
        using Tiny tiny = new();
        Make(tiny, 1, 2);
        Make(tiny, 2, 2);
        Assert.That(Shards(tiny, "missing"), Is.EqualTo((0, "", $"all 4 runs are cached in {tiny.Results}\n")));
        string file = Path.Combine(tiny.Results, "records", "2-of-2.shard");
        byte[] bytes = File.ReadAllBytes(file);
        File.WriteAllBytes(file, bytes[..^40]);
        Assert.That(Shards(tiny, "missing"), Is.EqualTo((1, "2\n", "1 of 4 runs are missing, in 1 of 2 shards\n")));
        Assert.That(Make(tiny, 2, 2), Does.Contain("1 run simulated, 1 cached"));
        Assert.That(File.ReadAllBytes(file), Is.EqualTo(bytes[..^40]), "another process may still write to it");
        Assert.That(Shards(tiny, "missing").Code, Is.EqualTo(ExitCode.Ok));
    }

    [Test]
    public void A_damaged_line_is_told_and_its_run_made_again()
    {
        using Tiny tiny = new();
        Make(tiny, 1, 1);
        string file = Path.Combine(tiny.Results, "records", "1-of-1.shard");
        byte[] bytes = File.ReadAllBytes(file);
        bytes[^100] ^= 1;
        File.WriteAllBytes(file, bytes);
        (_, string output, string error) = tiny.Run();
        Assert.That(error, Is.EqualTo($"{file}: 1 damaged line; the affected runs count as missing\n"));
        Assert.That(output, Does.Contain("\n1 run simulated, 3 cached; "));
    }

    [Test]
    public void Another_machine_confirms_runs_or_finds_the_one_that_differs()
    {
        using Tiny tiny = new();
        Make(tiny, 1, 1);
        (int code, string output, _) = Shards(tiny, "verify", "--runs", "2");
        Assert.That((code, output), Is.EqualTo((0, output)));
        Assert.That(output, Does.Contain("2 repeated runs match their cached results\n"));

        string folder = Path.Combine(tiny.Results, "records");
        ShardFile file = ShardFile.In(folder).Single();
        string[] metrics = [.. MetricCatalogue.All.Select(metric => metric.Name)];
        PackedRun format = new(file.Build, metrics);
        byte[][] lines = [.. file.Runs(Assert.Fail).Select(run =>
            ShardFile.EncodeLine(run.Id, format.Write(run.Read(default) with { Digest = new string('0', 32) })))];
        File.WriteAllBytes(file.Path, [.. ShardFile.HeaderLine(metrics), .. lines.SelectMany(line => line)]);
        (code, _, string error) = Shards(tiny, "verify");
        Assert.That(code, Is.EqualTo(ExitCode.Inconsistent));
        Assert.That(error, Does.Contain("the same run gave two results"));
    }

    [Test]
    public void Lists_and_bundles_have_the_runs_of_parts()
    {
        using Tiny tiny = new();
        Make(tiny, 1, 2);
        Make(tiny, 2, 2);
        Assert.That(Call("records", "--out", tiny.Results).Output, Does.StartWith($"{tiny.Results}: 4 runs, "));
        string zip = tiny.PathOf("s.zip");
        Assert.That(Call("pack", tiny.Scenario, "--out", tiny.Results, "--to", zip).Code, Is.Zero);
        string folder = tiny.PathOf("back");
        Assert.That(Call("unpack", zip, "--to", folder).Code, Is.Zero);
        Assert.That(Call("run", Path.Combine(folder, "s.yaml"), "--out", Path.Combine(folder, "results")).Output,
            Does.Contain("\n0 runs simulated, 4 cached; "));
    }

    [Test]
    public void A_run_takes_less_than_a_kilobyte()
    {
        using Tiny tiny = new();
        Make(tiny, 1, 1);
        Assert.That(File.ReadLines(Path.Combine(tiny.Results, "records", "1-of-1.shard")).Skip(2)
            .Select(line => line.Length), Has.Exactly(4).Items.And.All.LessThan(1000));
    }

    [TestCase("3", "'3' is not a shard; write its number and the total, as in 3/40")]
    [TestCase("0/4", "there is no shard 0 of 4; the first is 1/4, the last 4/4")]
    [TestCase("5/4", "there is no shard 5 of 4; the first is 1/4, the last 4/4")]
    [TestCase("1/0", "a study has 1 to 100000 shards, not 0")]
    public void A_part_that_is_none_is_refused(string shard, string problem)
    {
        using Tiny tiny = new();
        Assert.That(tiny.Run("--shard", shard), Is.EqualTo((ExitCode.BadInput, "", $"--shard: {problem}\n")));
    }

    [Test]
    public void Scripts_say_the_part_as_each_scheduler_names_it()
    {
        using Tiny tiny = new();
        foreach ((string scheduler, string part) in new[]
        {
            ("slurm", "$SLURM_ARRAY_TASK_ID/7"),
            ("kubernetes", "$((JOB_COMPLETION_INDEX + 1))/7"),
        })
        {
            (int code, string script, string error) = Shards(tiny, scheduler, "--parts", "7");
            Assert.That((code, error), Is.EqualTo((0, "")));
            Assert.That(script, Does.Contain($"--shard \"{part}\" --workers 1"));
        }
    }

    [TestCase("1000", false)]
    [TestCase("1001", true)]
    public void The_Slurm_script_notes_an_array_beyond_the_default_limit(string parts, bool isNoted)
    {
        using Tiny tiny = new();
        (int code, string script, _) = Shards(tiny, "slurm", "--parts", parts);
        Assert.That((code, script.Contains("MaxArraySize", StringComparison.Ordinal)), Is.EqualTo((0, isNoted)));
    }

    private static string Make(Tiny tiny, int part, int parts)
    {
        (int code, string output, string error) = tiny.Run("--shard", $"{part}/{parts}");
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        return output;
    }

    private static (int Code, string Output, string Error) Shards(Tiny tiny, string what, params string[] more) =>
        Call(["shards", what, tiny.Scenario, "--out", tiny.Results, .. more]);

    private static (int Code, string Output, string Error) Call(params string[] words)
    {
        using StringWriter output = new();
        using StringWriter error = new();
        int code = CommandLine.Run(words, output, error);
        return (code, output.ToString(), error.ToString());
    }
}
