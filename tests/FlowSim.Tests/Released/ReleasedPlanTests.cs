using static FlowSim.Tests.Released.StoredStudyTests;

namespace FlowSim.Tests.Released;

/// <summary>Releases 0.3.0 and 0.4.0 stored no plan, so their studies are planned again as they planned them.</summary>
public sealed class ReleasedPlanTests
{
    private const string Of030 = "a25a2a3a-studies", Of040 = "d061462e-studies";

    [Long]
    [Test]
    public void Every_run_has_the_seed_and_id_that_the_release_gave_it([Values(Of030, Of040)] string archive)
    {
        using Release then = new(archive);
        string build = RecordStore.In(then.PathOf("results"), Assert.Fail).Files().First().Build;
        (UInt128 Id, RunKey Key)[] released = [.. new NameFiles(then.PathOf("plans/results")).ReadAll(build)];
        string[] variants = [.. released.Select(run => run.Key.Scenario).Distinct()];
        (UInt128 Id, RunKey Key)[] planned = StoredReading.ReadAs(build, () => Directory.GetFiles(then.PathOf("plans"))
            .SelectMany(path => Plan.Of(ScenarioFile.Of(new SourceFiles(path), extraVariants: variants)))
            .Select(run => (RunId.First128Bits(RunId.CacheKey(build, run.InputHash, checksInvariants: true)), run.Key))
            .ToArray());
        Assert.That(released, Has.Length.GreaterThan(500));
        Assert.That(released.Except(planned).Select(run => run.Key.Scenario).Distinct(), Is.Empty,
            $"the planner changed: keep its old behaviour in {nameof(OldPlanning)}");
    }

    [Long]
    [Test]
    public void A_study_with_joiners_keeps_the_strata_of_030_and_then_needs_no_planner()
    {
        using Release then = new(Of030);
        string folder = Opened(then, "results", Build030);
        AssertReleasedReports(then, "joiners/joiners", folder);
        Assert.That(Column(Path.Combine(folder, "joiners"), "rare-cause-runs.csv", "seed"), Has.Length.EqualTo(16));
        Directory.Delete(folder, recursive: true);
        File.Delete(then.PathOf("joiners.yaml"));
        AssertReleasedReports(then, "joiners/joiners", Opened(then, "results", Build030));
    }

    [Long]
    [Test]
    public void Flags_that_040_ignored_and_its_sensitivity_variants_open_whole()
    {
        using Release then = new(Of040);
        string folder = Opened(then, "results", Build040);
        AssertReleasedReports(then, "flags/flags", folder);
        AssertReleasedReports(then, "swaps/swaps", folder);
        string variant = Directory.GetDirectories(folder, "swaps*30s*").Single();
        Assert.That(File.ReadAllLines(Path.Combine(variant, "runs.csv")),
            Has.Length.EqualTo(3).And.None.Contains("not-stored"));
    }

    [Test]
    public void A_study_with_an_own_rule_opens_without_its_host([Values] bool isPacked)
    {
        using Release then = new(Release.Sixth);
        Directory.Move(then.PathOf("host/results/own"), then.PathOf("results/own"));
        AssertReleasedReports(then, "own/own",
            isPacked ? Unpacked(then, "host/own", Build040) : Opened(then, "host/results", Build040));
    }

    [TestCase("800ms", "900ms")]
    [TestCase("{ name: a }, ", "")]
    public void An_edited_study_does_not_claim_the_runs_of_an_own_rule(string old, string edited)
    {
        using Release then = new(Release.Sixth);
        Assert.That(then.Call("unpack", then.PathOf("host/own.zip"), "--to", then.PathOf("un")).Output,
            Does.Contain("the rule 'adaptive'"));
        Edit(then.PathOf("un/own.yaml"), old, edited);
        Assert.That(GapsIn(Opened(then, "un/results", Build040), "own"), Is.EqualTo(["scenario-file"]));
    }
}
