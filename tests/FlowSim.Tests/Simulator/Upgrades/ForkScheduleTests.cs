using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Upgrades.SmallUpgrade;

namespace FlowSim.Tests.Upgrades;

/// <summary>Compiled-in forks that add up, and that later releases move or withdraw.</summary>
/// <remarks>A fork is written <c>name@20</c>, for 20 s or the height that is planned for then. Unless it is called
/// <c>small</c>, it changes every chunk.</remarks>
[TestFixture("compiled-time")]
[TestFixture("compiled-height")]
public sealed class ForkScheduleTests(string strategy)
{
    private const string AllButOne = "initial: [ { image: r1, of: { except: [execution-003] } } ]";

    private bool IsByTime => strategy is "compiled-time";

    [TestCase("a@20", "a@35", 1)]
    [TestCase("a@35", "a@20", 1)]
    [TestCase("a@20", "a@14400000", 0)]
    [TestCase("a@20", "", 0)]
    [TestCase("a@15 b@25", "b@35 a@15", 2)]
    [TestCase("a@15 b@14400000", "a@25 b@14400000", 1)]
    public void Nobody_diverges_if_all_get_the_release_in_time(string first, string second, int activations)
    {
        Measurement measured = Measured(Of("rollouts: [ { image: r1, from: 2s, window: 2s } ]", first, second));
        Assert.Multiple(() =>
        {
            Assert.That((measured["diverged-nodes"], measured["exposed-restarts"]), Is.EqualTo((0, 0)));
            Assert.That(measured.Divergence!.WrongSealAt, Is.Null);
            Assert.That(measured["upgrades-passed"], Is.EqualTo(activations));
            Assert.That(measured.Upgrade!.Changes, Has.Count.EqualTo(activations));
        });
    }

    [TestCase("a@20", "a@35", 20)]
    [TestCase("a@35", "a@20", 20)]
    [TestCase("a@20", "a@14400000", 20)]
    [TestCase("a@20", "", 20)]
    [TestCase("a@15 b@25", "a@15 b@35", 25)]
    [TestCase("a@15", "a@15 b@25", 25)]
    [TestCase("a", "a b@25", 25)]
    [TestCase("", "b@25 small@15", 25)]
    public void Only_the_node_that_missed_the_release_diverges(string first, string second, int seconds)
    {
        Measurement measured = Measured(Of(AllButOne, first, second));
        DivergenceCase diverged = measured.Divergence!.Cases.Single(nodeCase => nodeCase.Divergence is not null);
        Assert.That((diverged.Node, diverged.Kind), Is.EqualTo(("execution-003", CaseKind.OldVersion)));
        Assert.That(diverged.Divergence!.At.TotalSeconds, Is.InRange(seconds - 1, seconds + 3));
        Assert.That(measured.Divergence.WrongSealAt, Is.Null);
    }

    /// <summary>The rollout begins in time, but the node is offline until after the fork.</summary>
    [Test]
    public void A_release_that_no_node_runs_in_time_moves_nothing()
    {
        string text = Of("rollouts: [ { image: r1, of: { nodes: [execution-003] }, from: 15s, window: 0s } ]",
            "a@20", "a@35").Replace("downtime: 2s", "downtime: 8s");
        DivergenceLog log = Measured(text).Divergence!;
        Assert.That(log.Cases.Where(nodeCase => nodeCase.Divergence is not null).Select(nodeCase => nodeCase.Node),
            Is.EqualTo(["execution-003"]));
        Assert.That(log.WrongSealAt, Is.Null);
    }

    [TestCase("rollouts: [ { image: r1, of: { role: collection }, from: 2s, window: 2s } ]")]
    [TestCase("rollouts: [ { image: r1, from: 2s, restart: false } ]")]
    public void A_release_that_nobody_executes_with_moves_nothing(string rollout) =>
        Assert.That(Measured(Of(rollout, "a@20", "a@35"))["diverged-nodes"], Is.Zero);

    [Test]
    public void Build_metadata_makes_no_later_release()
    {
        string text = Of("initial: [ { image: r1, of: { nodes: [execution-003] } } ]", "a@20", "a@35")
            .Replace("0.42.1", "0.42.0+b");
        Assert.That(Measured(text).Divergence!.Cases.Where(nodeCase => nodeCase.Divergence is not null)
            .Select(nodeCase => nodeCase.Node),
            Is.EqualTo(["execution-003"]));
    }

    [TestCase("a@15 small@25")]
    [TestCase("small@25 a@15")]
    public void A_node_that_lacks_only_a_small_fork_is_exposed_to_that_one_alone(string second)
    {
        Measurement measured = Measured(Of(AllButOne, "a@15", second));
        ProcessStart exposed = measured.Starts.Single(start => start.IsExposed);
        Assert.That((exposed.Node, measured["diverged-nodes"]), Is.EqualTo(("execution-003", 0)));
        Assert.That(exposed.ExposedBlocks, Is.InRange(20, 26), "the blocks from 25 s to 45 s");
        Assert.That(exposed.DivergenceChance, Is.EqualTo(exposed.ExposedChunks * 1e-6).Within(0.01).Percent);
    }

    [Test]
    public void A_small_fork_does_not_switch_off_the_one_before()
    {
        Measurement measured = Measured(Of("initial: [ { image: r1, of: { role: execution } }, { image: r1, of: { "
            + "role: verification } } ], mistakes: [ { act: swap, image: r0, of: { nodes: [execution-003] }, at: 28s "
            + "} ]", "", "a@15 small@25"));
        Assert.That(measured.Divergence!.Cases.Where(nodeCase => nodeCase.Divergence is not null)
            .Select(nodeCase => nodeCase.Node),
            Is.EqualTo(new[] { "execution-003" }));
    }

    [Test]
    public void The_order_of_entries_does_not_change_the_results()
    {
        Assert.That(ResultsOf("b@25 a@15 c"), Is.EqualTo(ResultsOf("c a@15 b@25")));

        ResultId[] ResultsOf(string forks) => [.. Run(Planned(Of("initial: []", forks))).Trace
            .Select(entry => entry.Notice).OfType<Notice.Executed>().Select(executed => executed.Result.Id)];
    }

    [TestCase("a@20", "a@40")]
    [TestCase("a@20", "")]
    [TestCase("a@40", "a@20")]
    public void A_release_that_comes_too_late_moves_nothing(string first, string second)
    {
        string text = Of("rollouts: [ { image: r1, from: 25s, of: { nodes: [execution-003] } } ]", first, second);
        DivergenceCase diverged = Measured(text).Divergence!.Cases.Single(nodeCase => nodeCase.Divergence is not null);
        Assert.That((diverged.Node, diverged.Kind), Is.EqualTo(("execution-003", CaseKind.Upgrade)));
        Assert.That(Notes(text), Does.Contain($"'a' still activates at {(IsByTime ? "" : "height ")}")
            .And.Contain("no node is planned to get that image before " + (IsByTime ? "20s" : "height 25")));
    }

    [Test]
    public void A_release_that_nobody_runs_moves_nothing()
    {
        string text = Of("initial: []", "a@20", "a@35");
        Assert.That(Measured(text)["diverged-nodes"], Is.Zero);
        Assert.That(Notes(text), Does.Contain("'a' still activates"));
    }

    [Test]
    public void A_date_that_no_node_had_can_be_moved_after_it_has_passed()
    {
        string text = Of("rollouts: [ { image: r2, from: 15s, window: 2s } ]", "", "a@10", "a@35");
        Assert.That(Measured(text)["diverged-nodes"], Is.Zero);
        Assert.That(Notes(text), Does.Not.Contain("still activates"));
    }

    /// <remarks>Without the controller blocks come several times as fast as planned, so the height is reached before
    /// the release, and the time is not.</remarks>
    [Test]
    public void The_real_block_rate_decides_whether_a_release_is_in_time()
    {
        string text = Of("rollouts: [ { image: r1, from: 15s, of: { nodes: [execution-003] } } ]", "a@20", "")
            .Replace("name: base", "name: base, cruise-ctl-enabled: false, "
                + "cruise-ctl-fallback-proposal-duration: 300ms");
        string[] diverged = [.. Measured(text).Divergence!.Cases
            .Where(nodeCase => nodeCase is { Divergence: not null, Role: Role.Execution })
            .Select(nodeCase => nodeCase.Node)];
        string[] expected = IsByTime ? ["execution-001", "execution-002"] : ["execution-003"];
        Assert.That(diverged, Is.EquivalentTo(expected));
    }

    [Test]
    public void Only_a_fork_that_may_be_left_out_by_mistake_gets_a_note()
    {
        Assert.That(Notes(Of(AllButOne, "a@15", "b@25")), Does.Contain("'r1' lacks 'a' and so withdraws it"));
        foreach (string second in (string[])["", "a@35", "a@15 b@25"])
            Assert.That(Notes(Of(AllButOne, "a@15", second)), Does.Not.Contain("'a'"));
    }

    [Test]
    public void A_run_that_reaches_no_fork_of_any_release_is_refused_with_one_error()
    {
        ScenarioException refused = Assert.Throws<ScenarioException>(() => Planned(Of(AllButOne, "", "a@4000")))!;
        Assert.That(refused.FindAllErrors!(), Has.One.Items.And.All.Contain("a longer 'duration'"));
    }

    private static Measurement Measured(string text) => Run(Planned(text)).Measured;

    private static string Notes(string text) => string.Join('\n', PlanNotes.Describe(Plan.Of(Written.Load(text))));

    /// <summary>A scenario with the releases r0, r1 and so on, each given by its forks.</summary>
    private string Of(string more, params string[] releases) => Text(
        $"strategy: {{ name: {strategy} }}, operators: {{ downtime: 2s }}, {more}, images: [ "
        + string.Join(", ", releases.Select((forks, i) => FormattableString.Invariant(
            $"{{ name: r{i}, version: 0.42.{i}, behaviours: [ {string.Join(", ", forks
                .Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(Entry))} ] }}"))) + " ]", 45);

    private string Entry(string fork)
    {
        string[] parts = fork.Split('@');
        string condition = parts is not [_, var at] ? ""
            : IsByTime ? $", from-time: {at}s"
            : FormattableString.Invariant($", from-height: {long.Parse(at, CultureInfo.InvariantCulture) * 5 / 4}");
        return $"{{ name: {parts[0]}, sensitivity: {(parts[0] is "small" ? "0.000001" : "1")}{condition} }}";
    }
}
