using FlowSim.Tests.Divergence;
using FlowSim.Tests.Scenarios;
using FlowSim.Tests.Scenarios.Studies;

namespace FlowSim.Tests.Upgrades;

/// <summary>Whole runs under a maximum version. Every image changes all chunks. A restart takes 3 s, a swap 10 s.
/// </summary>
public sealed class MaxVersionTests
{
    private const string Third = "execution-003";
    private const string OfThird = $"of: {{ nodes: [{Third}] }}";
    private const string Released = "releases: [ { image: new, at: 0s } ]";
    private const string Boundary = "{ at: 20s, version-boundary: { height: 70, version: 0.42.0, max-version: 0.42 } }";

    private const string Two =
        Boundary + ", { at: 22s, version-boundary: { height: 110, version: 0.43.0, max-version: 0.43 } }";

    [Test]
    public void A_restart_with_a_staged_image_stops_even_before_the_announcement()
    {
        OperatorWorld run = Run($"{Released}, mistakes: [ {{ act: stage, {OfThird}, at: 2s, image: patch }}, "
            + $"{{ act: crash, {OfThird}, at: 4s }} ]", 110);
        AssertSafe(run, "old patch old patch");
        Assert.That(run.Times(notice => notice is Notice.OutsideVersionRange { IsTooNew: true }).Single(),
            Is.LessThan(20));
        Assert.That(run.Measured["outdated-stops"], Is.EqualTo(4 + 5 + 1));
        Assert.That(run.Measured.Starts.Where(start => start.EndedBy == StopCause.Outdated)
            .DistinctBy(start => start.Node).Count(), Is.EqualTo(4 + 5));
    }

    /// <summary>The crash hits the node while it runs the old image again.</summary>
    [Test]
    public void A_restored_node_passes_each_boundary_with_its_image_despite_a_crash()
    {
        OperatorWorld run = Run("releases: [ { image: new, at: 0s }, { image: next, at: 1s } ], mistakes: [ "
            + $"{{ act: restore-backup, {OfThird}, at: 130s, backup: 15s }}, {{ act: crash, {OfThird}, at: 166s }} ]",
            280, Two);
        AssertSafe(run, "old new next next old old new next");
    }

    [Test]
    public void A_copied_disk_decides_which_image_the_node_needs()
    {
        OperatorWorld run = Run($"{Released}, mistakes: [ {{ act: clone-database, {OfThird}, at: 25s, "
            + "from: execution-001, image: new } ]", 110);
        AssertSafe(run, "old new old new");
    }

    [Test]
    public void Execution_and_sealing_resume_after_everybody_upgraded_too_early()
    {
        OperatorWorld run = Run($"{Released}, rollouts: [ {{ image: new, of: {{ role: execution }}, from: 28s }}, "
            + "{ image: new, of: { role: verification }, from: 28s } ]", 130);
        AssertSafe(run, "old new old new");
        Assert.That(Images(run, "verification-001"), Is.EqualTo("old new old new"));
        Assert.That(run.Measured["execution-stalls"], Is.EqualTo(2), "one for the downgrade, one at the boundary");
    }

    [TestCase("", true)]
    [TestCase($", {{ act: stage, {OfThird}, at: 120s, image: new }}", false)]
    public void Without_a_suitable_image_the_node_stays_stopped_until_it_gets_one(string help, bool isStuck)
    {
        OperatorWorld run = Run("mistakes: [ { act: stage, of: { role: verification }, at: 50s, image: new }, "
            + $"{{ act: stage, of: {{ role: execution, except: [{Third}] }}, at: 50s, image: new }}{help} ]", 150);
        Assert.That(Images(run, Third), Is.EqualTo(isStuck ? "old" : "old new"));
        Assert.That(run.Skipped, Is.EqualTo(new[] { SkipReason.NoSuitableImage }));
        Assert.That(run.Measured.Divergence!.Cases.Where(nodeCase => nodeCase.IsStuck).Select(nodeCase => nodeCase.Node)
            .Distinct(),
            Is.EqualTo(isStuck ? [Third] : Array.Empty<string>()));
        Assert.That(run.Measured["diverged-nodes"], Is.Zero);
    }

    [Test]
    public void A_node_that_has_migrated_its_database_cannot_go_back_and_is_stuck()
    {
        OperatorWorld run = Run($"{Released}, mistakes: [ {{ act: swap, {OfThird}, at: 10s, image: new }} ]", 110,
            schema: 1);
        Assert.That(run.Measured["refused-starts"], Is.EqualTo(1));
        Assert.That(run.Measured.Divergence!.Cases.Where(nodeCase => nodeCase.IsStuck).Select(nodeCase => nodeCase.Node)
            .Distinct(),
            Is.EqualTo(new[] { Third }));
    }

    [Test]
    public void Timeline_and_explanation_name_the_range()
    {
        OperatorWorld run = Run($"{Released}, initial: [ {{ image: new, {OfThird} }} ]", 70);
        Assert.That(run.Trace.Where(entry => entry.Notice is Notice.OutsideVersionRange)
            .Select(entry => NoticeText.Describe(entry, new NodeDirectory(run.Spec))),
            Has.Member("stops: its image is too new for height 1, whose maximum version is 0.41")
                .And.Member("stops: its image is too old for height 70, whose minimum version is 0.42.0"));
        Block[] final = [.. run.All<Notice.Finalized>().Select(finalized => finalized.Block)];
        VersionRangeText text = new(run.Spec);
        foreach (Block block in final) text.OnFinalized(block);
        Assert.That(text.Describe(final.First(block => block.Height.Value == 69)),
            Does.Contain("versions up to 0.41.x"));
        Assert.That(text.Describe(final.First(block => block.Height.Value == 70)),
            Does.Contain("from 0.42.0 up to 0.42.x"));
    }

    [TestCase("execution", "executed height 1")]
    [TestCase("verification", "reported a chunk fault")]
    public void MaximumVersionHolds_is_broken_by_a_node_that_ignores_it(string role, string words)
    {
        RunSpec capped = Plan.Of(Written.Load(Text($"initial: [ {{ image: new, of: {{ role: {role} }} }} ]", 70)))[0]
            .Spec;
        RunSpec heedless = capped with { Upgrade = capped.Upgrade! with { Strategy = new HeightCoordinatedUpgrade() } };
        Assert.That(Assert.Throws<InvariantViolation>(() => Simulation.Run(heedless, OracleCatalogue.All(capped)))!
            .Message, Does.StartWith("maximum-version-holds").And.Contain(words));
    }

    /// <summary>Restores end early enough for every stopped node to be back; crashes go on.</summary>
    [Long]
    [TestCase("over: 2m, staged: 3m }, restarts: { every: 8m }, restores: { every: 5m, backup-age: 20s..4m }")]
    [TestCase("over: 4h, staged: 4h }, restarts: { every: 4h }, restores: { every: 3h, backup-age: 1h..3h }, "
        + "time-compression: 80")]
    public void No_node_diverges_in_a_study_and_each_stopped_node_catches_up(string study)
    {
        string Study(string more, string seeds) => SomeStudy.Text("strategies: [hcu], change: { chunks-affected: 100% "
            + $"}}, joiners: {{ share: 40% }}, rollout: {{ {study}{more}", seeds,
            Sizes.Of(SomeStudy.LightLoad, full: ""), RunbookWorld.QuickLoad,
            "nodes: { consensus: 5, collection: 2, execution: 5, verification: 5, access: 2 }");
        Assert.That(UpgradeTexts.Simulated(Study("", "seeds: [1]")).Runs[0].Divergence!.Cases,
            Has.Some.Matches<DivergenceCase>(nodeCase => nodeCase is { Role: Role.Execution, Divergence: not null }));

        string capped = Study(", max-version: true", Sizes.Of("seeds: [1]", full: "seeds: 1..3"));
        foreach (PlannedRun run in Plan.Of(ScenarioFile.Of("s.yaml", capped)))
        {
            (UpgradeSpec upgrade, SimTime end) = (run.Spec.Upgrade!, run.Spec.Stop.Time);
            RestoreRate restores = upgrade.Operators.Restores! with { During = new Window(SimTime.Zero, end) };
            RunSpec spec = run.Spec with
            {
                Stop = run.Spec.Stop with { Time = end + SimDuration.FromSeconds(150), Open = null },
                Upgrade = upgrade with { Operators = upgrade.Operators with { Restores = restores } },
            };
            RunObserver observer = new(run.Key, spec, run.Scenario.WarmupViews);
            List<TraceEvent> trace = StrategyWorld.Run(spec, observer);
            Assert.That(observer.Measure().Divergence!.Cases.Where(nodeCase => nodeCase.Divergence is not null
                || nodeCase is { IsStuck: true, Role: Role.Execution or Role.Verification }), Is.Empty, run.Name);
            Assert.That(trace.Select(entry => entry.Notice),
                Has.Some.Matches<Notice>(notice => notice is Notice.OutsideVersionRange { IsTooNew: true }));
            AssertStoppedNodesCatchUp(trace, run.Name);
        }
    }

    /// <summary>After its last stop, each executes or approves a block that was not even finalized at that stop.
    /// </summary>
    private static void AssertStoppedNodesCatchUp(List<TraceEvent> trace, string name)
    {
        Dictionary<BlockId, Height> heights = [];
        Dictionary<NodeId, Height> behind = [];
        Height final = default;
        foreach (TraceEvent entry in trace)
        {
            if (entry.Notice is Notice.Finalized { Block: var block } && heights.TryAdd(block.Id, block.Height))
                final = block.Height;
            if (entry.Notice is Notice.OutsideVersionRange) behind[entry.Node] = final;
            Height done = entry.Notice switch
            {
                Notice.Executed executed => executed.Result.Height,
                Notice.Approved approved => heights[approved.Approval.BlockId],
                _ => default,
            };
            if (behind.TryGetValue(entry.Node, out Height due) && done > due) behind.Remove(entry.Node);
        }

        Assert.That(behind, Is.Empty, name);
    }

    private static void AssertSafe(OperatorWorld run, string images)
    {
        Assert.That(Images(run, Third), Is.EqualTo(images));
        Assert.That(run.Measured["diverged-nodes"], Is.Zero);
        Assert.That(run.Measured["exposed-restarts"], Is.Zero);
        Assert.That(run.Measured["executors-not-back"], Is.Zero);
        Assert.That(run.Measured.Divergence!.Cases.Where(nodeCase => nodeCase.IsStuck), Is.Empty);
        Assert.That(run.IsSealing);
    }

    private static string Images(OperatorWorld run, string node) => string.Join(' ', run.Measured.Starts
        .Where(start => start.Node == node).Select(start => start.Image));

    private static OperatorWorld Run(string upgrade, int seconds, string governance = Boundary, int schema = 0) =>
        new(Upgrade(upgrade, schema), seconds, Protocol(governance));

    private static string Text(string upgrade, int seconds) =>
        OperatorWorld.Text(Upgrade(upgrade, 0), seconds, Protocol(Boundary));

    private static string Protocol(string governance) =>
        OperatorWorld.Boundary.But(("{ at: 20s, version-boundary: { height: 120, version: 0.42.0 } }", governance));

    private static string Upgrade(string keys, int schema) =>
        "strategy: { name: hcu }, operators: { downtime: 3s, swap-delay: 10s }, images: [ "
        + "{ name: old, version: 0.41.0 }, "
        + FormattableString.Invariant($"{{ name: new, version: 0.42.0, schema: {schema}, ")
        + "behaviours: [ { name: a, sensitivity: 1 } ] }, "
        + "{ name: patch, version: 0.42.1, behaviours: [ { name: a, sensitivity: 1 } ] }, "
        + $"{{ name: next, version: 0.43.0, behaviours: [ {{ name: b, sensitivity: 1 }} ] }} ], {keys}";
}
