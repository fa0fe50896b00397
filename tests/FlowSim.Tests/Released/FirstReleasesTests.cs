namespace FlowSim.Tests.Released;

/// <summary>The runs of the first two releases are found by their names, as their ids cannot be computed.</summary>
public sealed class FirstReleasesTests
{
    private const string NoFile = "[no-scenario-file]", FirstBuild = "4840eac83a24";

    [Test]
    public void The_first_has_its_map_and_its_grid()
    {
        using Release then = new(Release.First);

        Assert.That(Open(then, FirstBuild, "sample.yaml"), Does.Not.Contain(NoFile).And.Contain("exact inputs"));
        Assert.That(Kept.Cells(Report("loss/map.csv"), "runs"), Is.EqualTo(["2", "2", "2", "2"]));
        Assert.That(Kept.Cells(Report("starts/grid.csv"), "case").Distinct(), Is.EqualTo(["calm", "early"]));
        Assert.That(Report("starts/scoreboard.csv"), Does.Contain("held"));

        string Report(string name) => File.ReadAllText(then.PathOf($"results/by-{FirstBuild}/{name}"));
    }

    [Test]
    public void A_run_of_the_first_that_ends_without_finality_has_halted()
    {
        using Release then = new(Release.First);
        Measurement[] runs = [.. RecordStore.In(then.PathOf("results"), Assert.Fail).Files()
            .SelectMany(file => file.Read(), (_, record) => record.Measurement)];
        Measurement[] halted = Array.FindAll(runs, run => run.Halted is not null);

        Assert.That(halted.Select(run => run.Key.Set), Has.Exactly(4).Items.And.All.EndsWith("offline-50"));
        Assert.That(halted.Select(run => run.Find("finality-p50")?.Censoring), Is.All.EqualTo(CensoringKind.AtLeast));
    }

    [Test]
    public void The_second_has_its_scenario_file()
    {
        using Release then = new(Release.Second);

        Assert.That(Open(then, "ffec01a75119", "nightly.yaml"), Does.Not.Contain(NoFile));
    }

    [TestCase("loss", "consensus: 4, collection: 0", "consensus: 5, collection: 0")]
    [TestCase("loss", "views: 20,", "views: 25,")]
    [TestCase("starts", "time: 40s", "time: 50s")]
    [TestCase("starts", "time: 40s", "time: 39s")]
    [TestCase("starts", "collection: 1,", "collection: 2,")]
    public void A_file_with_other_inputs_gets_no_runs(string scenario, string old, string edited)
    {
        using Release then = new(Release.First);
        string file = then.PathOf("sample.yaml");
        File.WriteAllText(file, File.ReadAllText(file).Replace(old, edited));

        Open(then, FirstBuild, "sample.yaml");

        Assert.That(File.ReadAllText(then.PathOf($"results/by-{FirstBuild}/{scenario}/result.json")),
            Does.Contain("\"scenario-file\""));
    }

    private static string Open(Release then, string build, string file)
    {
        (int code, string output, string error) =
            then.Call("records", "--out", then.PathOf("results"), "--program", build, "--file", then.PathOf(file));
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        return output.ReplaceLineEndings(" ");
    }
}
