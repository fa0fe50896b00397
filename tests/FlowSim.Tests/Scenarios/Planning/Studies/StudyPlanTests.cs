using System.Text.RegularExpressions;
using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>Properties of the plans of random upgrade studies, without simulating them.</summary>
public sealed class StudyPlanTests
{
    private static IEnumerable<int> Seeds => Enumerable.Range(1, Sizes.Of(25, full: 60));

    [TestCase(2, 2, false), TestCase(150, 2, true), TestCase(150, 64, false)]
    public void Only_workers_with_minutes_of_work_profile_their_code(int seeds, int workers, bool isLong) =>
        Assert.That(ParallelRunner.IsLong(SomeStudy.Runs(
            "strategies: hcu, rollout: { over: 2d }, restores: { every: 30d, backup-age: 1d }",
            FormattableString.Invariant($"seeds: 1..{seeds}")), workers), Is.EqualTo(isLong));

    [TestCaseSource(nameof(Seeds))]
    public void Every_accepted_study_has_a_sound_plan(int seed)
    {
        (string study, string[] keys) = RandomStudy(new Random(seed));
        IReadOnlyList<PlannedRun> runs;
        try
        {
            runs = Runs(study, keys);
        }
        catch (ScenarioException tooShort)
        {
            // The only refusal; the length that it recommends must do.
            string least = Regex.Match(tooShort.Message, "write '(over: .*?)'")
                .Groups[1].Value;
            Assert.That(least, Is.Not.Empty, tooShort.Message);
            runs = Runs(study = Regex.Replace(study, @"over: \w+", least), keys);
        }

        TestContext.Out.WriteLine(Text(study, keys));
        Assert.That(Warnings(runs),
            Has.All.Matches(@"join instead of|restart one at a time|fewer than one affected chunk"
                + "|restores leave fewer"));
        foreach (IGrouping<ulong, PlannedRun> same in runs.GroupBy(run => run.Spec.Seed))
        {
            PlannedRun rolling = same.Single(run => StrategyOf(run) is "rolling");
            CheckWaves(rolling, study.Contains("epoch-switchover"));
            foreach (PlannedRun run in same) CheckSameEvents(run, rolling);
            Assert.That(same.Where(run => run != rolling).Select(ActivationOf).Distinct().Count(), Is.EqualTo(1));
        }
    }

    [Test]
    public void Every_role_has_joiners_for_both_epochs_and_on_both_images()
    {
        var joiners = (
            from run in Runs("strategies: hcu, joiners: { share: 1%, on-old-image: 20% }", "seeds: 1..100")
            from node in run.Spec.Nodes.Index()
            where node.Item.FirstEpoch > 0
            select (node.Item.Role, node.Item.FirstEpoch, Image: run.Spec.Upgrade!.Initial[node.Index])).ToArray();
        Assert.That(joiners, Has.Length.EqualTo(5 * 100));
        Assert.That(joiners.Distinct().Count(), Is.EqualTo(5 * 2 * 2));
        // Binomial: 100 with a standard deviation of 9.
        Assert.That(joiners.Count(joiner => joiner.Image == 0), Is.EqualTo(100).Within(27));
    }

    [Test]
    public void The_duration_changes_nothing_but_the_end()
    {
        const string Study = "restarts: {}, restores: {}, joiners: {}";
        foreach ((PlannedRun usual, PlannedRun longer) in
            Runs(Study, QuickRestores).Zip(Runs(Study, QuickRestores, "duration: { time: 3h }")))
        {
            Assert.That(longer.Scenario.DivergenceWindow, Is.EqualTo(usual.Scenario.DivergenceWindow));
            Assert.That(usual.Spec.Stop.Time, Is.EqualTo(usual.Scenario.DivergenceWindow!.ObservedUntil));
            Assert.That(longer.Spec.Epochs.Take(usual.Spec.Epochs.Count), Is.EqualTo(usual.Spec.Epochs));
            Assert.That(RunId.HashInputs(longer.Spec with { Stop = usual.Spec.Stop, Epochs = usual.Spec.Epochs }, 0),
                Is.EqualTo(RunId.HashInputs(usual.Spec, 0)));
        }
    }

    [Test]
    public void A_rollout_of_days_gets_a_cost_estimate() => Assert.That(
        LikelyTime.Text(
            Runs("rollout: { over: 2d }, time-compression: 1", "nodes: { consensus: 94 }", "seeds: 1..20"), 2),
        Does.Match("^about [0-9]+ h with 2 workers"));

    private static void CheckWaves(PlannedRun run, bool crosses)
    {
        var steps = Steps(run.Spec).ToArray();
        Assert.That(steps.Select(step => step.Node), Is.EquivalentTo(
            run.Spec.Nodes.Index().Where(node => node.Item.FirstEpoch == 0).Select(node => node.Index)));
        SimTime activation = PlannedLength.TimeOf(ActivationOf(run), run.Set);
        Assert.That(steps.Max(step => step.Back), Is.LessThan(activation));
        Assert.That(steps.Min(step => step.Down), Is.GreaterThan(run.Scenario.DivergenceWindow!.From));
        Assert.That(activation, Is.LessThan(run.Scenario.DivergenceWindow.Until));
        SimTime switchover = PlannedLength.TimeOf(run.Set.Epoch.FirstViewOf(1), run.Set);
        SimTime first = run.Spec.Upgrade!.Rollouts.Min(rollout => rollout.From);
        if (crosses) Assert.That(switchover, Is.LessThan(activation));
        else Assert.That(switchover, Is.LessThan(first).Or.GreaterThan(run.Scenario.DivergenceWindow.Until));
    }

    private static void CheckSameEvents(PlannedRun run, PlannedRun rolling)
    {
        Assert.That(run.Spec.Nodes, Is.EqualTo(rolling.Spec.Nodes));
        Assert.That(run.Spec.Upgrade!.Initial, Is.EqualTo(rolling.Spec.Upgrade!.Initial));
        Assert.That(CanonicalForm.Json(run.Spec.Upgrade.Operators),
            Is.EqualTo(CanonicalForm.Json(rolling.Spec.Upgrade.Operators)));
        Assert.That(WaveSteps(run.Spec), Is.EqualTo(Steps(rolling.Spec).Where(step => StrategyOf(run) is not "hcu"
            || run.Spec.Nodes[step.Node].Role is not (Role.Execution or Role.Verification))));
    }

    private static (string Study, string[] Keys) RandomStudy(Random random)
    {
        string One(params string[] choices) => choices[random.Next(choices.Length)];
        int Count(int least) => least + random.Next(random.Next(2) == 0 ? 3 : 25);
        string rollout = $"rollout: {{ waves: {One("1", "3", "7", "[1%, 2%, rest]", "[25%, 40%, rest]", "[99%, rest]")}"
            + One("", ", over: 5s", ", over: 100s", ", over: 7m", ", over: 2d")
            + One("", ", across: epoch-switchover") + One("", ", max-offline: 1%", ", max-offline: 100%") + " }";
        string study = "strategies: [rolling, hcu, protocol-version, "
            + $"{One("component-versions", "beacon-flag", "compiled-height")}], {rollout}"
            + One("", ", change: { chunks-affected: 0% }", ", change: { bug: { chunks-affected: 1%, effect: crash } }")
            + One("", ", restarts: { every: 1m }", ", restarts: { every: 10d }")
            + One("", ", restores: {}", ", restores: { every: 30d, backup-age: 1d }")
            + One("", ", joiners: { share: 0.1%, on-old-image: 0% }", ", joiners: { share: 50%, on-old-image: 100% }",
                ", joiners: {}")
            + One("", ", operators: { downtime: 0s, swap-delay: 0s }", ", operators: { downtime: 2m, swap-delay: 1h }");
        return (study,
        [
            random.Next(15) == 0 ? "nodes: { consensus: 94 }" : FormattableString.Invariant(
                $"nodes: {{ consensus: {Count(1)}, collection: {Count(1)}, execution: {Count(2)}, ")
                + FormattableString.Invariant($"verification: {Count(3)}, access: {Count(1)} }}"),
            $"epoch: {{ target-view-time: {One("800ms", "800ms", "500ms", "833ms")} }}",
            $"pipeline: {{ switches: {{ ledger: {One("service", "service", "in-process")} }} }}",
            "seeds: 1..3",
        ]);
    }
}
