namespace FlowSim.Tests.Upgrades;

/// <summary>Releases against images on disk. A restart takes 10 s, a swap 60 s; the boundary requires 0.42.0.
/// </summary>
public sealed class StagedImageTests
{
    private static readonly string[] Images = ["old", "patch", "new", "fix", "next"];

    [TestCase("new", "mistakes: [ { act: stage, of: { role: execution }, at: 50s, image: fix } ]")]
    [TestCase("new", "rollouts: [ { image: fix, of: { role: execution }, from: 50s, restart: false } ]")]
    [TestCase("next", "mistakes: [ { act: stage, of: { role: execution }, at: 50s, image: fix } ]")]
    public void A_staged_image_that_meets_the_boundary_starts_without_a_swap(string release, string plan)
    {
        OperatorWorld run = Run(release, plan);
        Assert.That(Comebacks(run), Is.EqualTo(Enumerable.Repeat(("fix", 10.0), 4)));
        Assert.That(run.Measured["manifest-restarts"], Is.Zero);
        Assert.That(run.Skipped, Is.EqualTo(Enumerable.Repeat(SkipReason.ImageOnDisk, 4)));
        Assert.That(run.IsSealing);
    }

    [Test]
    public void A_staged_image_that_is_too_old_is_replaced_by_the_release() => Assert.That(
        Comebacks(Run("fix", "mistakes: [ { act: stage, of: { role: execution }, at: 50s, image: patch } ]")),
        Is.EqualTo(Enumerable.Repeat(("fix", 60.0), 4)));

    [TestCase("new")]
    [TestCase("fix")]
    public void An_image_that_is_staged_during_the_wait_ends_it(string release)
    {
        OperatorWorld run = Run(release, "mistakes: [ { act: stage, of: { role: execution }, at: 120s, image: fix } ]");
        Assert.That(run.Times(notice => notice is Notice.Runs { Image: > 0 }), Is.EqualTo(Enumerable.Repeat(130, 4)));
        Assert.That(run.All<Notice.Installed>().Select(installed => Images[installed.Image]), Is.All.EqualTo("fix"));
    }

    /// <summary>Neither meets the boundary.</summary>
    [Test]
    public void A_release_does_not_replace_a_newer_installed_image()
    {
        OperatorWorld run = Run("old", "initial: [ { image: patch, of: { role: execution } } ]");
        Assert.That(Comebacks(run), Is.EqualTo(Enumerable.Repeat(("patch", 10.0), 4)));
        Assert.That(run.Skipped, Has.Length.EqualTo(4), "once per node, however often it stops");
    }

    [Test]
    public void The_same_holds_for_a_protocol_version()
    {
        var run = new OperatorWorld("strategy: { name: protocol-version }, operators: { downtime: 10s, swap-delay: 60s "
            + "}, images: [ { name: old, version: 0.41.0 }, "
            + "{ name: new, version: 0.42.0, protocol-versions: [0, 3] }, "
            + "{ name: fix, version: 0.42.1, protocol-versions: [0, 3] } ], "
            + "releases: [ { image: new, at: 0s } ], rollouts: [ { image: fix, "
            + "of: { role: consensus }, from: 5s }, "
            + "{ image: fix, of: { role: execution }, from: 5s, restart: false } ]",
            130, OperatorWorld.Boundary.Replace("version-boundary: { height: 120, version: 0.42.0 }",
                "protocol-version: { version: 3, view: 120 }"));
        Assert.That(run.Trace.Where(e => e is { Notice: Notice.Runs { Image: 2 }, At.TotalSeconds: > 90 })
            .Select(e => run.Spec.Nodes[e.Node.Index].Role), Is.EqualTo(Enumerable.Repeat(Role.Execution, 4)));
    }

    [Test]
    public void A_node_that_stops_again_at_once_and_has_no_downtime_lets_time_pass()
    {
        var run = new OperatorWorld("strategy: { name: hcu, also-stop: { access: 0 } }, operators: { downtime: 0s }, "
            + "images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.42.0 } ]", 110,
            OperatorWorld.Boundary);
        Assert.That(run.Times(notice => notice is Notice.Runs).CountBy(at => at).Max(same => same.Value),
            Is.LessThanOrEqualTo(22));
        Assert.That(run.Trace[^1].At.TotalSeconds, Is.GreaterThan(109));
    }

    /// <summary>With which image each node starts after its first stop as outdated, and how many seconds later.
    /// </summary>
    private static (string, double)[] Comebacks(OperatorWorld run) => [.. run.Trace
        .Where(e => e.Notice is Notice.Ending { Cause: StopCause.Outdated }).DistinctBy(e => e.Node)
        .Select(stop => (stop,
            Start: run.Trace.First(e => e.Node == stop.Node && e.At > stop.At && e.Notice is Notice.Runs)))
        .Select(pair => (Images[((Notice.Runs)pair.Start.Notice).Image], (pair.Start.At - pair.stop.At).TotalSeconds))];

    private static OperatorWorld Run(string release, string plan) => new(
        "images: [ { name: old, version: 0.41.0 }, { name: patch, version: 0.41.1 }, "
        + "{ name: new, version: 0.42.0, bugs: [ { name: slip, chance: 0.5, effect: random-result } ] }, "
        + "{ name: fix, version: 0.42.1 }, { name: next, version: 0.43.0 } ], strategy: { name: hcu }, "
        + $"operators: {{ downtime: 10s, swap-delay: 60s }}, releases: [ {{ image: {release}, at: 0s }} ], {plan}",
        180, OperatorWorld.Boundary);
}
