using System.Text.Json.Nodes;
using FlowSim.Tests.Documentation;
using FlowSim.Tests.Rules;
using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Released.StoredStudyTests;

namespace FlowSim.Tests.Released;

/// <summary>Runs are evaluated with the plan that was stored with them.</summary>
public sealed class StoredPlanTests
{
    private static readonly string WithRule =
        SomeRules.Scenario("sets: [ { name: a }, { name: b, rules: { timeouts: mine } } ]");

    [Test]
    public void The_answer_outlives_the_scenario_file([Values("cache", "shards", "bundle")] string kept)
    {
        using Tiny tiny = new(Tiny.Text + """

                conditions: [ { name: crash, faults: [ { crash: { role: consensus, count: 1 }, during: 9s.. } ] } ]
            """);
        foreach (string shard in kept is "shards" ? (string[])["1/2", "2/2"] : []) tiny.Run("--shard", shard);
        tiny.Run();
        JsonNode answer = Scenario(tiny.Derived);
        if (kept is not "cache") Directory.Delete(tiny.PathOf("results/.plans"), recursive: true);
        if (kept is "bundle")
        {
            tiny.Call("pack", "--to", tiny.PathOf("s.zip"));
            Call("unpack", tiny.PathOf("s.zip"), "--to", tiny.PathOf("un"));
            Directory.Delete(tiny.Results, recursive: true);
            Directory.Move(tiny.PathOf("un/results"), tiny.Results);
        }

        File.Delete(tiny.Scenario);
        Assert.That(Kept.JsonChanges(answer, Scenario(OfThisBuild(tiny))), Is.Empty);
    }

    /// <summary>The runs are stored as those of a file for which this build plans other ids, strata, windows or time
    /// compression, as a later build might.</summary>
    [Long]
    [TestCase("rare", "every: 1d", "every: 2d")]
    [TestCase("compressed", "time-compression: 720", "time-compression: 360")]
    [TestCase("upgrade", "swap-delay: 3s", "swap-delay: 300s")]
    public void Another_planner_loses_no_run_and_changes_no_rate(string name, string old, string edited)
    {
        using Release then = new(Release.Fifth);
        string path = then.PathOf($"{name}.yaml");
        RecordStore all = RecordStore.In(then.PathOf("results"), Assert.Fail);
        string build = all.Files().First().Build;
        ScenarioFile file = StoredReading.ReadAs(build, () => ScenarioFile.Load(path));
        IReadOnlyList<PlannedRun> planned = StoredReading.ReadAs(build, () => Plan.Of(file));
        (string Id, RunKey Key)[] runs =
            [.. planned.Select(run => (RunId.CacheKey(build, run.InputHash, checksInvariants: true), run.Key))];
        foreach ((string id, _) in runs)
            RecordStore.In(then.PathOf("own"), Assert.Fail).Publish(id, File.ReadAllBytes(all.PathOf(id)));
        var plan = StoredReading.ReadAs(build, () => StoredPlan.Of(file, name, runs, isSearch: false));
        Edit(path, old, edited);
        Assert.That(StoredReading.ReadAs(build, () => Plan.Of(ScenarioFile.Load(path))).Select(run => run.InputHash)
            .Intersect(planned.Select(run => run.InputHash)), Is.Empty);
        new PlanFiles(then.PathOf("own"), build)
            .Write(plan with { Files = plan.Files with { Root = File.ReadAllBytes(path) } });
        AssertReleasedReports(then, $"{name}/{name}", Opened(then, "own", Build030, "--file", path));
    }

    /// <summary>The second file's only set has the runs of the first file's set <c>base</c>.</summary>
    [Test]
    public void Two_files_that_share_runs_are_each_answered_for_their_own_seeds([Values] bool hasNewSeed)
    {
        using Tiny tiny = new();
        string nightly = tiny.PathOf("nightly.yaml");
        File.WriteAllText(nightly, Tiny.Text[..Tiny.Text.IndexOf("    sets:", StringComparison.Ordinal)]
            + "    sets: [ { name: shipped } ]\n");
        tiny.Run();
        string[] check = ["check", nightly, "--out", tiny.Results, "--workers", "1"];
        Call([.. check, "--accept", "first"]);
        if (hasNewSeed) Call([.. check, "--new-seeds", "1"]);
        string folder = OfThisBuild(tiny);
        Assert.That(((string[])[folder, Path.Combine(folder, "version-2")]).Select(Scenario)
            .Select(answer => ((int)answer["runs"]!, (int)answer["seeds"]!)), Is.EquivalentTo([(4, 2), (2, 2)]));
    }

    [Test]
    public void Each_edit_that_was_simulated_keeps_its_answer()
    {
        using Tiny tiny = new();
        tiny.Run();
        JsonNode first = Scenario(tiny.Derived);
        Edit(tiny.Scenario, "800ms", "900ms");
        tiny.Run();
        string folder = OfThisBuild(tiny);
        Assert.That(Kept.JsonChanges(Scenario(tiny.Derived), Scenario(folder)), Is.Empty);
        Assert.That(Kept.JsonChanges(first, Scenario(Path.Combine(folder, "version-2"))), Is.Empty);
    }

    [Test]
    public void Seeds_that_a_comparison_added_are_part_of_the_answer()
    {
        using Tiny tiny = new(Tiny.Text + "\n    decides: [finality-p50]");
        tiny.Call("compare", "--until-decided", "4", "--workers", "1");
        tiny.Run();
        Assert.That((int)Scenario(OfThisBuild(tiny))["seeds"]!, Is.EqualTo(4));
    }

    [TestCase("s.yaml", "t.yaml", "the plan is damaged", true)]
    [TestCase("plan/2", "plan/3", "newer version", false)]
    public void An_unreadable_plan_is_reported_and_replaced_only_if_damaged(
        string old, string edited, string warning, bool isReplaced)
    {
        using Tiny tiny = new();
        tiny.Run();
        string path = new PlanFiles(tiny.Results, Build.Hash).Paths.Single();
        Edit(path, old, edited);
        Assert.That(Call("records", "--out", tiny.Results, "--program", Build.Hash), Does.Contain(warning));
        Assert.That(GapsIn(OfThisBuild(tiny), ""), Is.Empty);
        tiny.Run();
        Assert.That(File.ReadAllText(path), Does.Contain(isReplaced ? old : edited));
    }

    [Test]
    public void A_bundle_names_its_own_rule_and_opens_without_it()
    {
        using Tiny tiny = new(WithRule);
        Host<Short>(tiny, "run", "--workers", "1");
        Assert.That(Host<Short>(tiny, "pack", "--to", tiny.PathOf("s.zip")), Does.Contain("the rule 'mine'"));
        string said = Call("unpack", tiny.PathOf("s.zip"), "--to", tiny.PathOf("un"));
        Assert.That(said, Does.Contain("the rule 'mine'").And.Not.Contain("flowsim run"));
        Call(Example.Words(said.Split('\n')[2].Split("flowsim ")[1]));
        Assert.That(Kept.JsonChanges(Scenario(tiny.Derived),
            Scenario(tiny.PathOf($"un/results/by-{Build.ShortOf(Build.Hash)}/tiny"))), Is.Empty);
        Assert.That(Call("export", "parquet", tiny.Scenario, "--out", tiny.Results, "--program", Build.Hash, "--to",
            tiny.PathOf("tables")), Does.Contain("with 4 runs"));
        Assert.That(tiny.Run().Code, Is.EqualTo(ExitCode.BadInput), "only the host simulates");
    }

    [TestCase("same build", "'mine' changed\n")]
    [TestCase("other build", "'mine' changed, or was built with another FlowSim")]
    [TestCase("0.4.0", "'mine' changed, or was built with another FlowSim")]
    public void A_check_names_a_changed_rule(string acceptedBy, string cause)
    {
        using Tiny tiny = new(WithRule);
        Host<Short>(tiny, "check", "--accept", "first", "--workers", "1");
        string baseline = Baseline.PathOf(tiny.Scenario);
        if (acceptedBy is "other build") Edit(baseline, Build.Id, "0123456789ab");
        File.WriteAllLines(baseline, File.ReadAllLines(baseline)
            .Where(line => acceptedBy is not "0.4.0" || !line.Contains(HostChange.PlanLinePrefix)));
        Assert.That(Host<Patient>(tiny, "check", "--workers", "1"),
            Does.Contain(cause).And.Not.Contain("the cause is the FlowSim build"));
    }

    private static string Host<T>(Tiny tiny, string verb, params string[] more)
        where T : ITimeoutRule, new()
    {
        (_, string output, string error) =
            RuleRegistry.During(rules => rules.Timeouts<T>("mine"), () => tiny.Call(verb, more));
        return output + error;
    }

    private static string Call(params string[] words)
    {
        using StringWriter text = new();
        Assert.That(CommandLine.Run(words, text, text), Is.Zero, text.ToString());
        return text.ToString();
    }

    private sealed class Short : ITimeoutRule
    {
        public double Timeout(TimeoutInput input) => 2;
    }

    private sealed class Patient : ITimeoutRule
    {
        public double Timeout(TimeoutInput input) => 3;
    }
}
