using System.CommandLine;
using System.Text.RegularExpressions;

namespace FlowSim.Tests.Scenarios;

/// <summary><c>--seeds N</c> acts as if the file listed N seeds.</summary>
public sealed class SeedCountTests
{
    [TestCase("1..2", 4, new ulong[] { 1, 2, 3, 4 })]
    [TestCase("[9, 3, 5]", 5, new ulong[] { 9, 3, 5, 10, 11 })]
    [TestCase("[9, 3, 5]", 2, new ulong[] { 9, 3 })]
    [TestCase("[1..1000000, 2000001..3000000]", 1, new ulong[] { 1 })]
    public void The_listed_seeds_come_first_in_the_plan_and_in_derived_files(string listed, int count, ulong[] seeds)
    {
        using Tiny tiny = new(Listing(listed));
        var file = ScenarioFile.Load(tiny.Scenario, new Selection(null, null, null) { Seeds = count });
        Assert.That(file.Scenarios[0].Seeds, Is.EqualTo(seeds));
        Assert.That(file.With(file.Scenarios[0], []).Scenarios[0].Seeds, Is.EqualTo(seeds));
        Assert.That(file.With(77).Scenarios[0].Seeds, Is.EqualTo(seeds.Append(77UL)));
        YamlMapping alone = SeedChoice.WithSeedsWritten(file, LoneScenario.Read(file.Files.Root, "tiny"));
        Assert.That(ScenarioFile.Of("s.yaml", LoneScenario.TextOf(alone)).Scenarios[0].Seeds, Is.EqualTo(seeds));
    }

    [TestCase(1), TestCase(4), Long]
    public void The_tables_are_those_of_a_file_with_as_many_seeds(int count)
    {
        using Tiny asked = new();
        using Tiny written = new(Listing($"1..{count}"));
        Assert.That(asked.Run("--seeds", $"{count}").Code, Is.EqualTo(written.Run().Code));
        foreach (string name in (string[])["runs.csv", "summary.md"])
        {
            Assert.That(File.ReadAllText(Path.Combine(asked.Derived, name)),
                Is.EqualTo(File.ReadAllText(Path.Combine(written.Derived, name))));
        }
    }

    [Test, Long]
    public void More_seeds_reuse_the_cache_and_other_commands_find_the_runs()
    {
        using Tiny tiny = new();
        tiny.Run();
        Assert.That(tiny.Run("--seeds", "3").Output, Does.Contain("2 runs simulated, 4 cached"));
        Assert.That(tiny.Call("compare", "--seeds", "3").Output, Does.Contain("0 runs simulated, 6 cached"));
        Assert.That(tiny.Call("explain", "--seeds", "3").Output, Does.Contain("(the worst of 6 runs)"));
        Assert.That(tiny.Call("explain", "--set", "slow", "--seed", "3").Output, Does.Contain("set slow, seed 3"));
        Assert.That(tiny.Run("--seeds", "3", "--seed", "3").Output, Does.Contain("0 runs simulated, 2 cached"));
    }

    [Test, Long]
    public void A_stored_plan_keeps_added_seeds_and_never_fewer_than_the_file_lists()
    {
        using Tiny tiny = new();
        Assert.That(Stored(1), Is.EqualTo(new ulong[] { 1, 2 }));
        Assert.That(Stored(3), Is.EqualTo(new ulong[] { 1, 2, 3 }));

        IReadOnlyList<ulong> Stored(int count)
        {
            var file = ScenarioFile.Load(tiny.Scenario, new Selection(null, null, null) { Seeds = count });
            return StoredPlan.Create(file, Plan.Of(file)).Single().Load().Scenarios[0].Seeds;
        }
    }

    [Test, Long]
    public void A_script_for_shards_passes_the_count_to_every_command()
    {
        using Tiny tiny = new();
        using StringWriter script = new();
        CommandLine.Run(["shards", "slurm", tiny.Scenario, "--seeds", "3", "--parts", "2", "--out", tiny.Results],
            script, TextWriter.Null);
        Assert.That(script.ToString(), Does.Contain("6 runs in 2 shards"));
        Assert.That(script.ToString().Split('\n').Where(line => Regex.IsMatch(line, " (run|shards missing) .*--out")),
            Is.Not.Empty.And.All.Contain(" --seeds 3 "));
        foreach (string shard in (string[])["1/2", "2/2"]) tiny.Run("--seeds", "3", "--shard", shard);
        Assert.That(tiny.Run("--seeds", "3").Output, Does.Contain("0 runs simulated, 6 cached"));
    }

    /// <summary>The answers of these commands may ask for a number of seeds.</summary>
    [Test]
    public void Every_command_that_may_advise_more_seeds_takes_the_largest_advice(
        [Values("run", "plan", "compare", "watch", "sensitivity", "robustness")] string verb)
    {
        ParseResult parsed = CommandLine.Verbs.Parse([verb, "s.yaml", "--seeds", $"{SeedsNeeded.Max}"]);
        Assert.That(parsed.Errors, Is.Empty);
    }

    [TestCase("0"), TestCase("1..40"), TestCase("many"), TestCase("1000001")]
    public void Anything_but_a_count_is_refused(string count)
    {
        using Tiny tiny = new();
        (int code, _, string error) = tiny.Run("--seeds", count);
        Assert.That(code, Is.EqualTo(ExitCode.BadInput));
        Assert.That(error, Does.StartWith("--seeds: "));
    }

    private static string Listing(string seeds) => Tiny.Text.Replace("seeds: 1..2", $"seeds: {seeds}");
}
