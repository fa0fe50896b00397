using System.Text;
using System.Text.RegularExpressions;

namespace FlowSim.Tests.Scenarios;

/// <summary>Runbooks, their simulations and the findings restart nodes by one rule.</summary>
public sealed class RestartRuleTests
{
    private static readonly int[] Least = [7, 7, 3, 3, 2];

    private static IEnumerable<TestCaseData> Lists() => (
        from list in Enumerable.Range(1, 30)
        from strategy in (string[])["protocol-version", "rolling"]
        from minutes in (int[])[10, 30]
        select new TestCaseData(list, strategy, minutes)).Take(Sizes.Of(1, full: 120));

    /// <summary>A protocol version has the rolling schedule, and an activation too.</summary>
    private static string[] BugStrategies =>
        Sizes.Of<string[]>(["protocol-version"], full: ["protocol-version", "rolling"]);

    private static IEnumerable<int> LocalLists => Enumerable.Range(1, Sizes.Of(1, full: 10));

    /// <summary>The first list has each role's minimum, and every tenth has three clusters.</summary>
    [TestCaseSource(nameof(Lists)), Long]
    public void A_healthy_list_has_no_stall_and_keeps_the_printed_limits(int list, string strategy, int minutes)
    {
        int[] counts = CountsOf(list);
        using RunbookFleet fleet = new(strategy, minutes, counts, list);
        bool activates = strategy is not "rolling";
        var (run, trace) = fleet.Run(fleet.Scenario, seed: (100 * list) + minutes + (activates ? 1 : 0));
        double longest = RunStalls.FindAll(run).Select(stall => stall.Length.Seconds.Value).Append(0).Max();
        string symptoms = $"{string.Join('/', counts)} nodes: {fleet.SheetAfter(run).Lead}";
        Assert.That(trace.Most, Is.EquivalentTo(fleet.PrintedLimits.Append(new(Role.Execution, 1))));
        Assert.That((trace.Returns, run["upgrades-passed"] > 0), Is.EqualTo((counts.Sum(), activates)));
        Assert.That(trace.ReturnsAtAnnouncement, Is.EqualTo(activates ? counts.Sum() : null));
        Assert.That(longest, Is.LessThan(Stall.OutageSeconds), symptoms);
        // A client waits for its own access node, whose restart can take over two minutes.
        Assert.That(Symptoms.Detect([run]).Where(shared => !shared.IsImplied).SelectMany(shared => shared.ByRun)
            .Select(symptom => (symptom.Kind, symptom.Cause?.Cause)), Is.All.EqualTo(
            (SymptomKind.UnsealedTransactions, (StallCause?)StallCause.UnavailableAccessNodes)), symptoms);
    }

    /// <summary>The small size restarts only a few nodes.</summary>
    [TestCaseSource(nameof(LocalLists)), Long, Platform("Linux,MacOsX")]
    public void The_script_stops_no_healthy_rollout_and_causes_no_stall(int list)
    {
        int[] counts = CountsOf(list);
        using RunbookFleet fleet = new("rolling", 10, counts, list,
            Sizes.AreFull ? null : Upgraded("(?!consensus-[01]|verification-0|collection-0)"));
        RunbookScenario planned = fleet.Scenario;
        // The checks take longer than the judgement of the simulated operators.
        SimDuration checks = SimDuration.FromSeconds(60).Times(fleet.Order.Plan.RestartingNodes(Role.Consensus).Count);
        PlannedRun run = fleet.Planned(planned with { Length = planned.Length + checks }, seed: list);
        using CheckingOperators operators = new(run.Spec);
        Measurement measured = operators.Follow(run);
        double longest = RunStalls.FindAll(measured).Select(stall => stall.Length.Seconds.Value).Append(0).Max();
        CheckingOperators.Reading[] others = [.. operators.Readings.Where(reading => !reading.IsHealthy)];
        TestContext.Out.WriteLine(FormattableString.Invariant(
            $"{counts.Sum()} nodes, {operators.Readings.Count} checks, longest stall {longest:0} s"));
        TestContext.Out.WriteLine(string.Join('\n', others.AsEnumerable()));
        Assert.That(others.Where(reading => reading.Stops), Is.Empty);
        Assert.That(operators.Passes, Is.EqualTo(fleet.Order.Inventory.OlderNodes.Count()));
        Assert.That(RunbookFleet.WasStopped(measured), Is.False);
        Assert.That(longest, Is.LessThan(Stall.OutageSeconds));
    }

    /// <summary>25 restarts of 2 min do not fit into the window, and 15% of 94 nodes are 14.</summary>
    [TestCase("rolling"), TestCase("protocol-version")]
    public void A_short_window_is_exceeded_and_no_limit_is_raised(string strategy)
    {
        using RunbookFleet fleet = new(strategy, 10, [94, 25, 3, 19, 5], edit: Upgraded("execution"));
        Assert.That(fleet.PrintedLimits.Select(limit => $"{limit.Key} {limit.Value}"),
            Is.EquivalentTo((string[])["Consensus 14", "Collection 1", "Verification 2", "Access 2"]));
        Assert.That(fleet.Order.Plan.End.TotalSeconds, Is.GreaterThan(25 * 136));
        Assert.That(fleet.Sheet.Notes("Window").Single(), Does.Match(@"^Allow 1 h \d+ min, not 10 min\."));
    }

    [Test]
    public void A_list_that_can_spare_no_node_restarts_one_at_a_time()
    {
        using RunbookFleet fleet = new("rolling", 30, [6, 6, 2, 3, 2]);
        Assert.That(fleet.PrintedLimits.Values, Is.EqualTo([1, 1, 1, 1]));
    }

    /// <summary>The collection nodes form three clusters.</summary>
    [TestCase(21, 100, 1), TestCase(20, 100, 0), TestCase(21, 200, 0)]
    public void A_cluster_counts_by_its_own_weight(int collectors, int weight, int spare)
    {
        using RunbookFleet fleet = new("rolling", 30, [7, collectors, 3, 3, 2],
            edit: row => row.Replace("-0,collection,100", $"-0,collection,{weight}"));
        Assert.That(fleet.Order.RestartRule.MaxOfflineNodes(Role.Collection), Is.EqualTo(spare));
    }

    [Test, Long]
    public void Limits_count_nodes_whatever_their_weight()
    {
        using RunbookFleet fleet = new("rolling", 1, [1, 1, 2, 4, 3], edit: row => Upgraded("co|execution")(row)
            .Replace("-0,verification,100", "-0,verification,900")
            .Replace("-0,access,100", "-0,access,900"));
        var (_, trace) = fleet.Run(fleet.Scenario);
        Assert.That(trace.Most.Values.Append(trace.Returns), Is.EqualTo((int[])[1, 1, 7]));
    }

    [TestCase(10), TestCase(14 * 24 * 60)]
    public void A_protocol_version_has_the_rolling_schedule(int minutes)
    {
        Assert.That(Schedule("protocol-version"), Has.Length.EqualTo(7).And.EqualTo(Schedule("rolling")));

        string[] Schedule(string strategy)
        {
            using RunbookFleet fleet = new(strategy, minutes, Least);
            return [.. RolloutsOf(fleet.Scenario).Select(rollout => BlockText.FormatInline(rollout))];
        }
    }

    [TestCaseSource(nameof(BugStrategies)), Long]
    public void A_bug_stops_the_rollout_before_any_activation(string strategy)
    {
        using RunbookFleet fleet = new(strategy, 10, [1, 1, 3, 3, 1], edit: Upgraded("co|access"));
        RunbookScenario planned = fleet.Scenario;
        var (run, trace) =
            fleet.Run(planned with { Upgrade = planned.Upgrade.WithBug("slip", 0.1, ("difference", "events")) });
        Assert.That((RunbookFleet.WasStopped(run), Harm.EndsHalted(run)), Is.EqualTo((true, false)));
        Assert.That(run.Starts.Count(start => start is { HasDiverged: true, Role: Role.Execution }), Is.EqualTo(1));
        Assert.That(trace.ReturnsAtAnnouncement, Is.Null);
    }

    /// <summary>The node's turn ends before height 1,000, and the verifiers restart after it.</summary>
    [Test, Long]
    public void The_last_check_finds_a_node_that_diverged_after_its_turn()
    {
        using RunbookFleet fleet =
            new("protocol-version", 10, [1, 1, 3, 3, 1], edit: Upgraded("co|access|execution-[12]"));
        RunbookScenario planned = fleet.Scenario;
        UpgradePlan faulty = planned.Upgrade.WithBug("slip", 0.1, ("difference", "events"), ("from-height", 1_000),
            ("of", UpgradePlan.SelectorOfNames(["execution-0"])));
        var (run, trace) = fleet.Run(planned with { Upgrade = faulty });
        Assert.That((trace.Returns, RunbookFleet.WasStopped(run), trace.ReturnsAtAnnouncement),
            Is.EqualTo((4, true, (int?)null)));
    }

    [Test, Long]
    public void A_withdrawn_release_is_not_activated()
    {
        using RunbookFleet fleet = new("protocol-version", 10, [1, 1, 2, 3, 2], edit: Upgraded("(?!access-0)"));
        RunbookScenario planned = fleet.Scenario;
        const string Back = "{ image: v0-49-0, of: { nodes: [access-0] }, from: 500s }";
        var (_, trace) = fleet.Run(planned with
        {
            Upgrade = planned.Upgrade.With("rollouts", RolloutsOf(planned).Append(Parse(Back))) with { Rollouts = [] },
        });
        Assert.That((trace.Returns, trace.ReturnsAtAnnouncement), Is.EqualTo((2, (int?)null)));
    }

    [Test, Long]
    public void The_story_has_a_view_that_the_rollout_left_no_room_for()
    {
        using RunbookFleet fleet = new("protocol-version", 10, [1, 1, 2, 3, 2], edit: Upgraded("(?!access-0)"));
        const string Act = "{ at: 9s, protocol-version: { version: 3, view: 1050 }, after-rollouts: true }";
        var (run, _) = fleet.Run(Governed(fleet.Scenario, Act) with { Length = SimDuration.FromSeconds(900) });
        Assert.That(RecordedTimeline.Of(run.PackedTimeline)!.Texts,
            Has.One.EndsWith("at view 1050: its seal comes too late for the safety threshold"));
    }

    [Test]
    public void A_soak_does_not_count_on_several_clusters()
    {
        using RunbookFleet fleet = new("rolling", 10, [7, 25, 3, 3, 2]);
        Assert.That((fleet.Order.Clusters, NodeByNode.RollingTimesOf(fleet.Order)!.ChunksPerSecond),
            Is.EqualTo((3, 2 / 0.8)));
    }

    [Test]
    public void Only_an_activation_can_wait_for_rollouts()
    {
        using RunbookFleet fleet = new("rolling", 10, Least);
        const string Act = "{ at: 9s, freeze-period: 9, after-rollouts: true }";
        Assert.That(() => fleet.Planned(Governed(fleet.Scenario, Act)),
            Throws.TypeOf<ScenarioException>().With.Message.Contains("remove 'after-rollouts'"));
    }

    /// <summary>Without a ledger service, a node is back only after 10 min.</summary>
    [Test, Long]
    public void Early_nodes_of_an_HCU_revert_without_stalling_sealing()
    {
        using RunbookFleet fleet = new("hcu", 2, [1, 1, 3, 3, 2], edit: Upgraded("execution-[01]|verification"));
        fleet.Order = fleet.Order with { StateLoadTime = SimDuration.FromSeconds(600) };
        RunSpec spec = fleet.Planned(fleet.Scenario).Spec;
        SimTime beforeWindow = SimTime.Zero + fleet.Order.Strategy.MomentIn(fleet.Order) - SimDuration.FromSeconds(61);
        RunbookFleet.Absences trace = new(spec);
        Simulation.Run(spec with { Stop = spec.Stop with { FixedEnd = beforeWindow } }, [trace]);
        Assert.That(trace.Most.Values.Append(trace.Returns), Is.EqualTo((int[])[1, 1, 5]));
        Assert.That(fleet.Sheet.Steps().First().Name, Is.EqualTo("Find diverged nodes"));
    }

    [Test]
    public void The_deadline_of_a_revert_allows_for_the_users_loading_time()
    {
        using RunbookFleet fleet = new("hcu", 2, [1, 1, 3, 3, 2], edit: Upgraded("execution-[01]"));
        fleet.Order = fleet.Order with { StateLoadTime = SimDuration.FromSeconds(3_600) };
        IReadOnlyList<PlanStep> steps = fleet.Order.Plan.Steps;
        Assert.That((steps[1].From - steps[0].From).TotalSeconds, Is.GreaterThan(3_600));
    }

    [TestCase("cluster-restarts", "caught-up"), TestCase("no-new-software", "rollout"), Long]
    public void The_findings_simulate_the_rule(string file, string set)
    {
        using RunbookFleet fleet = new("rolling", 10, [7, 25, 3, 19, 2]);
        string path = Path.Combine(SchemaTests.Repository(), "Scenarios", "Library", "Studies", $"{file}.yaml");
        RunSpec spec = Plan.Of(ShippedFile.Load(path)).Last(run => run.Set.Name == set).Spec;
        Rollout rollout = spec.Upgrade!.Rollouts[0];
        NodeSpec node = spec.Nodes[rollout.Nodes.Members[0]];
        int together =
            (int)(OfflineLimit.MaxOfflineWeight(node, spec.Nodes, rollout.MaxOfflinePerMillion!.Value) / node.Weight);
        Assert.That((together, rollout.WaitsForCatchUp), Is.EqualTo((fleet.PrintedLimits[node.Role], true)));
    }

    [Test]
    public void The_manual_states_the_rule() => Assert.That(
        File.ReadAllText(Path.Combine(SchemaTests.Repository(), "docs", "reference", "runbooks.md")),
        Does.Contain($"| Consensus | {RestartRule.MaxOfflinePercent}% "));

    private static int[] CountsOf(int list)
    {
        Random random = new(list);
        int[] counts =
            [.. Least.Zip([8, 4, 1, 4, 2], (least, more) => least + (list == 1 ? 0 : random.Next(more + 1)))];
        if (list % 10 == 0) counts[1] += 14;
        return counts;
    }

    private static Func<string, string> Upgraded(string names) =>
        row => Regex.Replace(row, $"(?<=^({names}).*)0.49.0", "0.50.0");

    private static IReadOnlyList<YamlNode> RolloutsOf(RunbookScenario scenario) =>
        scenario.Upgrade.ToYaml([], "", RunbookScenario.FormatSeconds).Find("rollouts")!.ItemsOrSelf;

    private static RunbookScenario Governed(RunbookScenario scenario, string act) =>
        scenario with { Upgrade = scenario.Upgrade with { Governance = [Parse(act)] } };

    private static YamlNode Parse(string text) => YamlText.Parse(InputFile.Of("test", Encoding.UTF8.GetBytes(text)));
}
