using System.Text.Json.Nodes;
using FlowSim.Tests.Documentation;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Released;

/// <summary>Runs of another build keep their names and verdicts, and types of an older release their names.</summary>
public sealed class OlderRunsTests
{
    [TestCase("19dbc6b9", "ffec01a75119")]
    [TestCase("f6adba19", "f2f027fa3871")]
    public void A_released_bundle_has_the_names_of_its_baseline(string commit, string build)
    {
        using Release then = new(commit);
        string hint = then.Call("unpack", then.PathOf("nightly.zip"), "--to", then.PathOf("un")).Output.Split('\n')
            .Single(line => line.Contains("flowsim records"));
        Assert.That(then.Call(Example.Words(hint.Split("flowsim ")[1])).Code, Is.Zero);
        Assert.That(Names(then.PathOf($"un/results/by-{build}")), Is.EquivalentTo(
            CheckSnapshots.RunsOf(then.PathOf("un/nightly.baseline"))
                .Where(run => !run.HasFailure(RunFailureCode.InvariantViolated))
                .Select(run => $"{run.Key.Scenario},{run.Key.Set},{run.Key.Seed}")).And.Not.Empty);
    }

    /// <summary>The scenario <c>restored</c> has a <c>protocol</c> and an <c>upgrade</c>.</summary>
    [Test]
    public void A_bundle_of_f6adba19_has_its_names_without_a_baseline()
    {
        using Release then = new(Release.Third);
        Call("unpack", then.PathOf("nightly.zip"), "--to", then.PathOf("un"));
        File.Delete(then.PathOf("un/nightly.baseline"));
        Call("records", "--out", then.PathOf("un/results"), "--program", "f2f027fa3871");
        Assert.That(Digests(then.PathOf("un/results/by-f2f027fa3871")),
            Is.EquivalentTo(Digests(then.PathOf("results/nightly"))).And.Some.StartsWith("restored,base,2,"));
    }

    [Test]
    public void A_shard_of_f6adba19_has_its_names_without_a_report_or_a_baseline()
    {
        using Release then = new(Release.Third);
        File.Delete(then.PathOf("nightly.baseline"));
        Call("records", "--out", then.PathOf("parts"), "--program", "f2f027fa3871");
        Assert.That(Digests(then.PathOf("parts/by-f2f027fa3871")),
            Has.Length.EqualTo(2).And.SubsetOf(Digests(then.PathOf("results/nightly"))));
    }

    [TestCase("19dbc6b9")]
    [TestCase("f6adba19")]
    [Long]
    public void A_check_finds_each_run_of_a_released_baseline_and_blames_no_comment(string commit)
    {
        using Release then = new(commit);
        File.AppendAllText(then.PathOf("nightly.yaml"), "# a comment\n");
        (int code, _, string error) =
            then.Call("check", then.PathOf("nightly.yaml"), "--out", then.PathOf("now"), "--workers", "1");
        Assert.That(code, Is.AnyOf(ExitCode.Ok, ExitCode.ExpectationMissed), error);
        Assert.That(error, Does.Not.Contain("the file has"));
        Assert.That(JsonNode.Parse(File.ReadAllText(then.PathOf("now/nightly/check.json")))!["runs"]!.AsArray()
                .Select(run => $"{run!["scenario"]},{run["set"]},{run["seed"]},{run["before"]}"),
            Is.EquivalentTo(CheckSnapshots.RunsOf(then.PathOf("nightly.baseline"))
                .Select(run => $"{run.Key.Scenario},{run.Key.Set},{run.Key.Seed},{run.Digest}")).And.Not.Empty);
    }

    [Test]
    public void Runs_without_names_get_no_seed_and_no_verdict()
    {
        using Release then = new(Release.Second);
        then.Call("unpack", then.PathOf("nightly.zip"), "--to", then.PathOf("un"));
        File.Delete(then.PathOf("un/nightly.baseline"));
        File.Delete(then.PathOf("un/nightly.yaml"));
        then.Call("records", "--out", then.PathOf("un/results"), "--program", "ffec");
        string folder = then.PathOf("un/results/by-ffec01a75119");
        Assert.That(Names(folder), Has.Length.EqualTo(5).And.All.EqualTo("unnamed,,"));
        Assert.That(Directory.GetFiles(folder, "compare.csv", SearchOption.AllDirectories), Is.Empty);
    }

    [TestCase("s.yaml")]
    [TestCase("results/.names.csv")]
    public void A_bundle_without_a_baseline_has_two_sources_of_names(string deleted)
    {
        using Tiny tiny = new();
        tiny.Run();
        tiny.Call("pack", "--to", tiny.PathOf("s.zip"));
        Call("unpack", tiny.PathOf("s.zip"), "--to", tiny.PathOf("un"));
        File.Delete(tiny.PathOf($"un/{deleted}"));
        Call("records", "--out", tiny.PathOf("un/results"), "--program", Build.Hash);
        Assert.That(Names(tiny.PathOf($"un/results/by-{Build.Hash[..12]}")),
            Is.EqualTo(["tiny,base,1", "tiny,base,2", "tiny,slow,1", "tiny,slow,2"]));
    }

    [Test]
    public void Cached_runs_are_judged_by_the_metrics_and_margins_of_their_scenario()
    {
        using Tiny tiny = new(Tiny.Text.Replace("1..2", "1..10") + """

                faults: [ { crash: { nodes: [consensus-001] }, during: 0s.. } ]
                decides: [mean-view-time]
            """);
        tiny.Call("compare", "--workers", "1");
        tiny.Run();
        Call("records", "--out", tiny.Results, "--program", Build.Hash);
        Assert.That(Row(Path.Combine(tiny.Results, $"by-{Build.Hash[..12]}", "tiny")),
            Is.EqualTo(Row(tiny.Derived)).And.Contain("differs"));

        static string Row(string folder) => File.ReadLines(Path.Combine(folder, "compare.csv"))
            .Last(line => line.Contains(",mean-view-time,"))
            .Split([",s.yaml,", ",records,"], StringSplitOptions.None)[0];
    }

    [Test]
    public void A_reworded_profile_is_no_edit_of_the_file() => Assert.That(
        CheckText.DescribePlanChange(["calibrated: as worded then", "--a=1 --b=1"],
            ["calibrated: as now", "--a=1 --b=2"]),
        Is.EqualTo("the file has --b=2 instead of --b=1"));

    private static void Call(params string[] words) =>
        Assert.That(CommandLine.Run(words, TextWriter.Null, TextWriter.Null), Is.Zero, words[0]);

    private static string[] Digests(string folder) =>
    [
        .. Directory.GetFiles(folder, "runs.csv", SearchOption.AllDirectories)
            .SelectMany(file => Kept.Cells(File.ReadAllText(file), "scenario", "set", "seed", "digest")),
    ];

    private static string[] Names(string folder) =>
    [
        .. Directory.GetFiles(folder, "runs.csv", SearchOption.AllDirectories)
            .SelectMany(file => File.ReadLines(file).Skip(1)).Select(line => string.Join(',', line.Split(',')[..3])),
    ];
}
