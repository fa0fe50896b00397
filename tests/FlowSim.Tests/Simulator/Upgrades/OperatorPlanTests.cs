using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Upgrades;

/// <summary>What operators' plans say: one node at a time, after another rollout, and an image that fails to start. A
/// restart takes 10 s.</summary>
public sealed class OperatorPlanTests
{
    private const string Broken = ", fails-to-start: true";
    private const string Access = "{ name: first, image: new, of: { role: access }, from: 20s";
    private const string OneByOne = $"{Access}, one-by-one: {{ pause: 15s }} }}";
    private const string Verifiers = "{ image: new, of: { role: verification }, after: first }";
    private const string RollBack =
        ", recovery: [ { when: node-failure, diagnosis: 5s, steps: [ { act: install, image: old } ] } ]";

    [Test]
    public void Nodes_of_several_roles_restart_one_at_a_time_with_the_pause()
    {
        OperatorWorld run = Run("{ image: new, of: { nodes: [access-001, access-002, consensus-001] }, from: 20s, "
            + "one-by-one: { pause: 15s } }");
        Assert.That(Stops(run), Is.EqualTo(new[] { 20, 45, 70 }));
    }

    [Test]
    public void A_rollout_begins_when_the_named_one_has_ended()
    {
        OperatorWorld run =
            Run($"{OneByOne}, {{ image: new, of: {{ nodes: [consensus-001] }}, from: 5s }}, {Verifiers}");
        Assert.That(Stops(run)[..3], Is.EqualTo(new[] { 5, 20, 45 }));
        Assert.That(Stops(run)[3..], Has.Length.EqualTo(5).And.All.InRange(70, 70.5));
    }

    [Test]
    public void A_rollout_can_take_back_the_one_that_it_follows()
    {
        OperatorWorld run = Run($"{Access} }}, {{ image: old, of: {{ role: access }}, after: first }}");
        Assert.That(run.All<Notice.Installed>().Select(install => install.Image), Is.EqualTo(new[] { 1, 1, 0, 0 }));
    }

    [Test]
    public void The_window_of_a_written_duration_covers_the_wait()
    {
        string rollouts = $"{OneByOne.Replace("15s", "10m")}, {Verifiers}";
        IReadOnlyList<PlannedRun> runs = Plan.Of(Written.Load(OperatorWorld.Text(Upgrade(rollouts), 3_000, "")));
        Assert.That(PlannedWindow.Compute(runs).Until.TotalSeconds, Is.GreaterThan(1_250));
    }

    [Test]
    public void An_image_fails_only_on_the_selected_nodes()
    {
        OperatorWorld run = Run($"{Access} }}", ", fails-to-start: { nodes: [access-002] }");
        Assert.That(run.Measured["refused-starts"], Is.EqualTo(1));
        Assert.That(run.All<Notice.Runs>().Count(start => start.Image == 1), Is.EqualTo(1));
        Assert.That(run.Measured.Health!.StuckCauses.Select(stuck => (stuck.Node, stuck.Cause, stuck.Image)),
            Is.EqualTo(new[] { ("access-002", StuckCause.BrokenImage, "new") }));
    }

    [Test]
    public void A_failed_start_closes_the_gate_also_for_the_rollout_that_follows()
    {
        OperatorWorld run = Run($"{Access}, one-by-one: {{ pause: 5s }}, gate: exit }}, {Verifiers}", Broken);
        Assert.That(Stops(run), Is.EqualTo(new[] { 20 }));
        Assert.That(run.Skipped, Is.EqualTo(Enumerable.Repeat(SkipReason.GateClosed, 6)));
    }

    [Test]
    public void A_recovery_brings_the_nodes_back()
    {
        OperatorWorld run = Run($"{Access} }}", Broken, RollBack);
        Assert.That(run.Times(notice => notice is Notice.Runs { Image: 0 }).Count(at => at > 30), Is.EqualTo(2));
        Assert.That(run.Measured.Health!.StuckCauses, Is.Empty);
    }

    [Test]
    public void A_recovery_that_installs_the_broken_image_again_is_tried_once() => Assert.That(
        Run($"{Access} }}", Broken, RollBack.Replace("old", "new")).Measured["refused-starts"], Is.EqualTo(4));

    [Test]
    public void A_halt_names_the_image_that_failed_to_start()
    {
        OperatorWorld run = Run("{ image: new, of: { role: consensus }, from: 20s }", Broken);
        Blocker cause = run.Measured.Disruptions!.Last(stall => stall.Stage is StalledStage.Finalization).Obstacle;
        Assert.That(cause.Nodes.Select(node => (node.How, node.Image)),
            Is.Not.Empty.And.All.EqualTo((NodeStallState.BrokenImage, "new")));
        Assert.That(cause.Row().Reason, Does.Contain("image new").And.Contain("quorum"));
    }

    /// <summary>A seal needs two of the four execution nodes.</summary>
    [TestCase("true", 0), TestCase("{ role: execution, count: 3 }", 0), TestCase("{ role: execution, count: 2 }", 1)]
    [Long]
    public void An_hcu_completes_only_if_enough_nodes_start_its_image(string failsOn, int upgrades)
    {
        OperatorWorld run = new("strategy: { name: hcu }, images: [ { name: old, version: 0.41.0 }, { name: new, "
            + $"version: 0.42.0, behaviours: [ {{ name: fix, sensitivity: 1% }} ], fails-to-start: {failsOn} }} ], "
            + "releases: [ { image: new, at: 0s } ], operators: { downtime: 5s, swap-delay: 5s }", 160,
            OperatorWorld.Boundary);
        Assert.That(run.Measured["upgrades-passed"], Is.EqualTo(upgrades));
        Assert.That(WindowValues.IsNotActivated(run.Measured), Is.EqualTo(upgrades == 0));
    }

    [Test]
    public void A_sweep_down_to_no_node_keeps_the_image()
    {
        string text = OperatorWorld.Text(Upgrade($"{Access} }}", ", fails-to-start: { role: access, count: 1 }"), 120,
            "sweep: { upgrade.images.new.fails-to-start.count: [0, 2] }");
        Assert.That(Plan.Of(Written.Load(text)).Select(run => run.Spec.Upgrade!.Images[1].FailsOn?.Members.Length),
            Is.EqualTo(new int?[] { null, 2 }));
    }

    [TestCase("", "Rollout 1, one by one: ", "Rollout 2, after rollout 1: ")]
    [TestCase(", fails-to-start: { role: access, count: 1 }", "fails to start image new")]
    [Long]
    public void Without_a_duration_a_run_ends_after_its_last_step_and_its_story_tells_them(
        string image, params string[] told)
    {
        string text = OperatorWorld.Text(Upgrade($"{OneByOne}, {Verifiers}", image), 1, "")
            .Replace("duration: { time: 1s }", "");
        PlannedRun run = Plan.Of(Written.Load(text)).Single();
        RunObserver observer = new(run.Key, run.Spec, run.Scenario.WarmupViews);
        Measurement measured = observer.Measure(Simulation.Run(run.Spec, [observer]));
        RecordedTimeline timeline = RecordedTimeline.Of(measured.PackedTimeline)!;

        Assert.That(timeline.EndedAt.TotalSeconds, Is.InRange(140, 240));
        Assert.That(measured.EndsBeforeRollout, Is.False);
        string story = string.Join(' ', RunStory.Of(run.Spec, measured, timeline).Events.Select(entry => entry.Text));
        foreach (string words in told) Assert.That(story, Does.Contain(words));
    }

    [TestCase($"{Verifiers}, {OneByOne}", "", "no rollout before this one is called 'first'")]
    [TestCase($"{OneByOne}, {OneByOne}", "", "two rollouts are called 'first'")]
    [TestCase($"{Access}, one-by-one: {{}}, window: 5s }}", "", "remove 'window'")]
    [TestCase($"{Access}, one-by-one: {{}}, restart: false }}", "", "no effect with 'restart: false'")]
    [TestCase($"{Access}, waves: one-by-one }}", "", "write 'one-by-one: { pause: 30s }'")]
    [TestCase($"{Access}, one-by-one: true }}", "", "write 'one-by-one: { pause: 30s }'")]
    [TestCase("{ image: new, after: 5m }", "", "write 'from: 5m'")]
    [TestCase("{ image: new }", "", "lacks the key 'from'")]
    [TestCase(OneByOne, ", recovery: runbook", "the runbook has no step")]
    public void A_plan_that_cannot_work_is_refused(string rollouts, string more, string advice) => Assert.That(
        () => Written.Load(OperatorWorld.Text(Upgrade(rollouts, Broken, more), 120, "")),
        Throws.TypeOf<ScenarioException>().With.Message.Contains(advice));

    private static double[] Stops(OperatorWorld run) =>
        run.Times(notice => notice is Notice.Ending { Cause: StopCause.Plan });

    private static OperatorWorld Run(string rollouts, string image = "", string more = "") =>
        new(Upgrade(rollouts, image, more), 100);

    private static string Upgrade(string rollouts, string image = "", string more = "") =>
        $"images: [ {{ name: old, version: 0.41.0 }}, {{ name: new, version: 0.41.1{image} }} ], "
        + $"rollouts: [ {rollouts} ], operators: {{ downtime: 10s{(more is "" ? "" : ", swap-delay: 5s")} }}{more}";
}
