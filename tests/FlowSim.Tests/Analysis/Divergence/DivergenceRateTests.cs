using static FlowSim.Tests.Divergence.UpgradeTexts;

namespace FlowSim.Tests.Divergence;

/// <summary>Simulated rates match closed forms, and do not depend on the run's length.</summary>
public sealed class DivergenceRateTests
{
    private const string Restore =
        "{ act: restore-backup, of: { nodes: [execution-003] }, at: 110s, backup: 40s, image: new }";

    private const string NewRules = "behaviours: [ { name: metering, sensitivity: 1 } ]";

    [Test]
    public void One_restored_node_diverges_once_at_any_duration([Values(150, 220, 880)] int seconds)
    {
        (DivergenceResult result, Measurement[] runs) = Simulated(Restored.But(Lasting(220, seconds)));
        Assert.That(result.Rates().Where(rate => rate.Contains("Execution")),
            Is.EqualTo((string[])["base Execution Upgrade 0/8", "base Execution Restore 2/2",
                "base Execution OldVersion 0/8"]));
        Assert.That(runs.Select(run => run["diverged-nodes"]), Is.All.EqualTo(1));
        Assert.That(result.Arms[0].EndedEarlyAt is not null, Is.EqualTo(seconds < result.Window.Until.TotalSeconds));
        if (seconds == 880) Assert.That(runs.Select(run => run["manifest-restarts"]), Is.All.GreaterThan(5));
    }

    [Test]
    public void Time_to_detection_is_censored_where_the_run_ends_first()
    {
        RoleDivergence Executors(int seconds) =>
            Simulated(Restored.But(Lasting(220, seconds))).Result.Arms[0].Find(Role.Execution)!;
        Assert.That(Executors(150).TimesToDetection,
            Has.Count.EqualTo(2).And.All.Matches<CensoredValue>(
                time => time is { Censoring: CensoringKind.AtLeast, Value: < 35 }));
        Assert.That(Executors(220).TimesToDetection,
            Has.Count.EqualTo(2).And.All.Matches<CensoredValue>(
                time => time is { Censoring: CensoringKind.None, Value: > 35 }));
    }

    [Test, Long]
    public void Restart_loops_after_a_halt_change_no_rate()
    {
        string text = Staged.But(("mistakes:", "mistakes: []"), ("- { act: restore", "# { act: restore"),
            ("seeds: 1..3", "seeds: 3..4"));
        text = text[..text.IndexOf("- name: hcu", StringComparison.Ordinal)]
            + text[text.IndexOf("- name: rolling", StringComparison.Ordinal)..];
        ulong[] halting = [.. Simulated(text.But(Lasting(620, 420))).Result.Arms[0].Halts
            .Where(halt => halt.Kind is HaltKind.ExecutionFork).Select(halt => halt.Seed)];
        Assert.That(halting, Is.Not.Empty);
        text = text.But(("seeds: 3..4", $"seeds: [{string.Join(", ", halting)}]"));
        DivergenceResult[] results = [.. ((int[])[420, 620, 1240])
            .Select(seconds => Simulated(text.But(Lasting(620, seconds))).Result)];
        Assert.That(results.Select(result => result.Rates()), Is.All.EqualTo(results[0].Rates()));
        int[] nodes = [.. results.Select(result => result.Arms[0].Roles.Sum(role => role.Nodes.Events))];
        Assert.That(nodes, Is.All.EqualTo(nodes[0]).And.All.Positive);
    }

    [Test, Long]
    public void Running_beyond_the_window_changes_no_rate([Range(1, 8)] int seed)
    {
        Random random = new(seed);
        string text = Restored.But(("seeds: 1..2", FormattableString.Invariant($"seeds: [{seed}]")),
            ("sensitivity: 1 } ]", FormattableString.Invariant($"sensitivity: {Pick(1, 0.02)} }} ]")
                + Pick("", ", bugs: [ { name: slip, chance: 0.004 } ]")),
            (Restore, Pick(Restore, "{ act: stage, of: { role: execution, count: 2 }, at: 0s, image: new }",
                "{ act: swap, of: { role: verification, count: 1 }, at: 50s, image: new }")),
            ("swap-delay: 5s", "swap-delay: 5s, execution-crash-every: 3m, verification-crash-every: 3m, "
                + "restores: { every: 5m, backup-age: 20s..2m }"));
        DivergenceResult longer = Simulated(text.But(Lasting(220, 500))).Result;
        DivergenceResult shortest = Simulated(text.But(Lasting(220, (int)longer.Window.Until.TotalSeconds))).Result;
        Assert.That(shortest.Window, Is.EqualTo(longer.Window));
        Assert.That(shortest.Rates(), Is.Not.Empty.And.EqualTo(longer.Rates()));
        Assert.That(Censored(shortest), Is.EqualTo(Censored(longer)));
        Assert.That(shortest.Arms[0].RunsHalted, Is.EqualTo(longer.Arms[0].RunsHalted));

        T Pick<T>(params T[] among) => among[random.Next(among.Length)];
        static int Censored(DivergenceResult divergence) =>
            divergence.Arms[0].Roles.Sum(role => role.Kinds.Sum(kind => kind.Censored));
    }

    [TestCase("0.000001", true)]
    [TestCase("0", false)]
    public void Exposure_without_divergence_is_named_if_a_chunk_could_have_differed(string share, bool isNamed)
    {
        DivergenceResult result = Simulated(Restored.But(("sensitivity: 1 }", $"sensitivity: {share} }}"))).Result;
        RoleDivergence executors = result.Arms[0].Find(Role.Execution)!;
        Assert.That((executors.Nodes.Events, executors.Exposed.Events), Is.EqualTo((0, 2)));
        Assert.That(UpgradeDetector.CountExposedButUndiverged(result.Arms[0]), Is.EqualTo(isNamed ? 2 : 0));
        Table? screen = UpgradeEvidence.Of(result, isShort: true).Parts.Table;
        Assert.That(screen?.Rows.Any(row => row.Code is "wrong-rules") is true, Is.EqualTo(isNamed));
    }

    [Test]
    public void An_incorrect_result_that_is_sealed_is_a_failure()
    {
        DivergenceResult result = Simulated(Restored.But((NewRules, "bugs: [ { name: slip, chance: 0.2 } ]"))).Result;
        Assert.That(DivergenceText.Failures(result, isShort: true),
            Has.Some.EqualTo("Warning: An incorrect execution result was sealed in 2 of 2 runs. [incorrect-seal]"));
        Assert.That(Simulated(Restored).Result.Arms[0].RunsWithWrongSeal.Events, Is.Zero);
    }

    [Test]
    public void A_bug_belongs_to_the_upgrade_that_brought_it_not_to_a_later_restart()
    {
        string[] rates = Simulated(Restored.But((NewRules, "bugs: [ { name: slip, chance: 1, from-height: 170 } ]"),
            (Restore, "{ act: crash, of: { nodes: [execution-003] }, at: 115s }"))).Result.Rates();
        Assert.That(rates, Does.Contain("base Execution Upgrade 8/8").And.Contain("base Execution Restart 0/2"));
    }

    [Test]
    public void The_window_covers_nodes_that_start_on_other_rules_and_backups_from_before_activation()
    {
        DivergenceWindow Of(params (string, string)[] changes) =>
            PlannedWindow.Compute(Plan.Of(ScenarioFile.Of("s.yaml", Restored.But([Lasting(220, 900), .. changes]))));
        (string, string)[] late = [("height: 100", "height: 800"), ("at: 110s", "at: 700s")];
        Assert.That(Of(late).From.TotalSeconds, Is.GreaterThan(300));
        Assert.That(Of([.. late, ("releases:", "initial: [ { image: new, of: { nodes: [execution-001] } } ]\n"
            + "      releases:")]).From, Is.EqualTo(SimTime.Zero));
        Assert.That(Of(("swap-delay: 5s", "swap-delay: 5s, restores: { every: 5m, backup-age: 3m..6m }"))
            .LatestCountedStart.TotalSeconds, Is.GreaterThan(80 + 360));
    }

    [Test, Long]
    public void At_mainnet_size_the_answer_counts_nodes()
    {
        string text = Staged.But(("seeds: 1..3", "seeds: [1]"), ("clusters: 1, ", ""),
            ("    nodes: { consensus: 10, collection: 6, execution: 8, verification: 12, access: 4 }\n", ""),
            ("consensus, count: 1 }, joins", "consensus, share: 10% }, joins"),
            ("collection, count: 1 }, joins", "collection, share: 10% }, joins"),
            ("verification, count: 2 }, joins", "verification, share: 10% }, joins"),
            ("access, count: 1 }, joins", "access, share: 10% }, joins"));
        DivergenceResult rolling = Simulated(text, "rolling").Result;
        Assert.That(rolling.Nodes, Is.EqualTo(409));
        Assert.That(DivergenceText.Answer(rolling), Does.Match("^(At least )?[2-7] of 7 execution nodes diverged"));
    }

    /// <summary>A staged image diverges if the node crashes before the boundary: 1 - exp(-80 s / 240 s).</summary>
    [Test, Long]
    public void A_staged_image_matches_its_closed_form() => AssertCovers(1 - Math.Exp(-80.0 / 240), 110,
        (Restore, "{ act: stage, of: { nodes: [execution-003] }, at: 0s, image: new }"),
        ("swap-delay: 5s", "swap-delay: 5s, execution-crash-every: 240s"));

    /// <summary>A backup from 50 blocks before the boundary, of 1.08 chunks each: 1 - 0.99^54.</summary>
    [Test, Long]
    public void A_restored_backup_matches_its_closed_form() =>
        AssertCovers(1 - Math.Pow(0.99, 54), 150, ("sensitivity: 1 }", "sensitivity: 0.01 }"));

    /// <summary>A bug on 0.3% of the chunks of the 30 s after the boundary, at 1.08 chunks in 0.8 s. It strikes all
    /// execution nodes of a run together, which is the hard case for the interval of a rate.</summary>
    [Test, Long]
    public void A_bug_matches_its_closed_form_and_intervals_cover_its_rate()
    {
        DivergenceArm arm = AssertCovers(1 - Math.Pow(0.997, 30 * 1.08 / 0.8), 110,
            ($"      mistakes: [ {Restore} ]\n", ""), (NewRules, "bugs: [ { name: slip, chance: 0.003 } ]"));
        (int, int)[] pool = [.. arm.Cases
            .Where(windowed => windowed is { IsCounted: true, Case: { Role: Role.Execution, Kind: CaseKind.Upgrade } })
            .GroupBy(windowed => windowed.Run)
            .Select(run => (run.Count(windowed => windowed.DivergedInWindow), run.Count()))];
        Assert.That(pool, Has.Some.EqualTo((4, 4)));
        Assert.That(((int[])[5, 10, 20, 40]).Select(seeds => CoverageTests.Coverage(pool, seeds)),
            Is.All.AtLeast(0.93));
    }

    private static DivergenceArm AssertCovers(double expected, int seconds, params (string, string)[] changes)
    {
        string seeds = Sizes.Of("seeds: 1..40", full: "seeds: 1..120");
        DivergenceArm arm = Simulated(
            Restored.But([("seeds: 1..2", seeds), Lasting(220, seconds), .. changes])).Result.Arms[0];
        Estimate share = arm.RunsWithDivergence.Rate!;
        TestContext.Out.WriteLine(FormattableString.Invariant($"{expected:F3} expected, {share}"));
        Assert.That(expected, Is.InRange(share.Low, share.High));
        return arm;
    }

    private static (string, string) Lasting(int before, int seconds) =>
        (FormattableString.Invariant($"time: {before}s"), FormattableString.Invariant($"time: {seconds}s"));
}
