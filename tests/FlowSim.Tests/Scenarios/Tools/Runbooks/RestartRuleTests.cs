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
        ulong seed = (ulong)((100 * list) + minutes + (activates ? 1 : 0));
        var (outcome, trace) = fleet.Run(fleet.Scenario() with { Seed = seed });
        double longest = RunStalls.FindAll(outcome.Runs[0]).Select(stall => stall.Length.Seconds.Value).Append(0).Max();
        string symptoms =
            SymptomSentences.DescribeUnder($"With {string.Join('/', counts)} nodes", outcome.OtherSymptoms);
        Assert.That(StopText.Warning(fleet.Order), Is.Empty);
        Assert.That(trace.Most, Is.EquivalentTo(fleet.PrintedLimits.Append(new(Role.Execution, 1))));
        Assert.That((trace.Returns, outcome.ActivatedRunCount), Is.EqualTo((counts.Sum(), activates ? 1 : 0)));
        Assert.That(trace.ReturnsAtAnnouncement, Is.EqualTo(activates ? counts.Sum() : null));
        Assert.That(longest, Is.LessThan(Stall.OutageSeconds), symptoms);
        // A client waits for its own access node, whose restart can take over two minutes.
        Assert.That(outcome.OtherSymptoms.SelectMany(symptom => symptom.ByRun).Select(symptom =>
            (symptom.Kind, symptom.Cause?.Cause)), Is.All.EqualTo(
            (SymptomKind.UnsealedTransactions, (StallCause?)StallCause.UnavailableAccessNodes)), symptoms);
    }

    /// <summary>The small size restarts only a few nodes.</summary>
    [TestCaseSource(nameof(LocalLists)), Long, Platform("Linux,MacOsX")]
    public void The_script_stops_no_healthy_rollout_and_causes_no_stall(int list)
    {
        int[] counts = CountsOf(list);
        using RunbookFleet fleet = new("rolling", 10, counts, list,
            Sizes.AreFull ? null : Upgraded("(?!consensus-[01]|verification-0|collection-0)"));
        RunbookScenario planned = fleet.Scenario();
        // The checks take longer than the judgement of the simulated operators.
        SimDuration checks = SimDuration.FromSeconds(60).Times(fleet.Order.Plan.RestartingNodes(Role.Consensus).Count);
        PlannedRun run = fleet.Planned(planned with { Seed = (ulong)list, Length = planned.Length + checks });
        using CheckingOperators operators = new(run.Spec);
        Measurement measured = operators.Follow(run);
        double longest = RunStalls.FindAll(measured).Select(stall => stall.Length.Seconds.Value).Append(0).Max();
        CheckingOperators.Reading[] others = [.. operators.Readings.Where(reading => !reading.IsHealthy)];
        TestContext.Out.WriteLine(FormattableString.Invariant(
            $"{counts.Sum()} nodes, {operators.Readings.Count} checks, longest stall {longest:0} s"));
        TestContext.Out.WriteLine(string.Join('\n', others.AsEnumerable()));
        Assert.That(others.Where(reading => reading.Stops), Is.Empty);
        Assert.That(operators.Passes, Is.EqualTo(fleet.Order.Inventory.OlderNodes.Count()));
        Assert.That(new RunbookResult(planned, [measured]).StoppedRolloutCount, Is.Zero);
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
        Assert.That(fleet.Sheet.Summary[1].Text, Does.Match(@"^The schedule takes 1 h \d+ min, not 10 min\."));
    }

    [TestCase(0, "6 consensus nodes, and needs 7"), TestCase(1, "6 collection nodes, and needs 7")]
    [TestCase(2, "2 execution nodes, and needs 3"), TestCase(4, "1 access node, and needs 2")]
    public void A_smaller_list_gets_its_runbook_after_a_warning(int role, string said)
    {
        using RunbookFleet fleet = new("rolling", 30, [.. Least.Select((count, i) => i == role ? count - 1 : count)]);
        Assert.That(fleet.Sheet.Lead, Does.StartWith("Warning: ").And.Contain(said));
        Assert.That(fleet.PrintedLimits.Values, Has.All.EqualTo(1));
    }

    [TestCase(20, 100, "3 clusters (as in mainnet-2025) has 6 collection nodes")]
    [TestCase(21, 200, "A restart of collection-0 can take over 15 % of a cluster's weight offline")]
    public void A_cluster_counts_by_its_own_weight(int collectors, int weight, string said)
    {
        using RunbookFleet fleet = new("rolling", 30, [7, collectors, 3, 3, 2],
            edit: row => row.Replace("-0,collection,100", $"-0,collection,{weight}"));
        Assert.That(StopText.Warning(fleet.Order), Does.Contain(said));
    }

    [Test, Long]
    public void Limits_count_nodes_whatever_their_weight()
    {
        using RunbookFleet fleet = new("rolling", 1, [1, 1, 2, 4, 3], edit: row => Upgraded("co|execution")(row)
            .Replace("-0,verification,100", "-0,verification,900")
            .Replace("-0,access,100", "-0,access,900"));
        var (_, trace) = fleet.Run(fleet.Scenario());
        Assert.That(trace.Most.Values.Append(trace.Returns), Is.EqualTo((int[])[1, 1, 7]));
    }

    [TestCase(10), TestCase(14 * 24 * 60)]
    public void A_protocol_version_has_the_rolling_schedule(int minutes)
    {
        Assert.That(Schedule("protocol-version"), Has.Length.EqualTo(11).And.EqualTo(Schedule("rolling")));

        string[] Schedule(string strategy)
        {
            using RunbookFleet fleet = new(strategy, minutes, Least);
            return [.. RolloutsOf(fleet.Scenario()).Select(rollout => BlockText.FormatInline(rollout)),
                .. Duties.BuildTable(fleet.Order)[2].Skip(1)];
        }
    }

    [TestCaseSource(nameof(BugStrategies)), Long]
    public void A_bug_stops_the_rollout_before_any_activation_and_is_repaired(string strategy)
    {
        using RunbookFleet fleet = new(strategy, 10, [1, 1, 3, 3, 1], edit: Upgraded("co|access"));
        var (bug, trace) = fleet.Run(fleet.Scenario("bug"));
        Assert.That((bug.StoppedRolloutCount, bug.StuckRunCount, bug.RunsEndingDiverged), Is.EqualTo((1, 0, 1)));
        RunbookScenario trial = FailureCause.FindAll(fleet.Order, [bug])
            .Single(cause => cause.Affected.Count > 0).RecoveryTrial(fleet.Order)!;
        var (repaired, after) = fleet.Run(trial);
        Assert.That((trial.Name, repaired.StuckRunCount, repaired.RunsEndingDiverged),
            Is.EqualTo(("faulty-version", 0, 0)));
        Assert.That(trace.ReturnsAtAnnouncement ?? after.ReturnsAtAnnouncement, Is.Null);
    }

    /// <summary>The node's turn ends near height 1,100, and the verifiers restart after it.</summary>
    [Test, Long]
    public void The_last_check_finds_a_node_that_diverged_after_its_turn()
    {
        using RunbookFleet fleet =
            new("protocol-version", 10, [1, 1, 3, 3, 1], edit: Upgraded("co|access|execution-[12]"));
        RunbookScenario planned = fleet.Scenario();
        UpgradePlan faulty = planned.Upgrade.WithBug("slip", 0.1, ("difference", "events"), ("from-height", 1_300),
            ("of", UpgradePlan.SelectorOfNames(["execution-0"])));
        var (outcome, trace) = fleet.Run(planned with { Upgrade = faulty });
        Assert.That((trace.Returns, outcome.StoppedRolloutCount, trace.ReturnsAtAnnouncement),
            Is.EqualTo((4, 1, (int?)null)));
    }

    [Test, Long]
    public void A_withdrawn_release_is_not_activated()
    {
        using RunbookFleet fleet = new("protocol-version", 10, [1, 1, 2, 3, 2], edit: Upgraded("(?!access-0)"));
        RunbookScenario planned = fleet.Scenario();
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
        var (outcome, _) = fleet.Run(Governed(fleet.Scenario(), Act) with { Length = SimDuration.FromSeconds(900) });
        Assert.That(RecordedTimeline.Of(outcome.Runs[0].PackedTimeline)!.Texts,
            Has.One.EndsWith("at view 1050: its seal comes too late for the safety threshold"));
    }

    [Test, Long]
    public void An_activation_needs_an_access_node()
    {
        using RunbookFleet fleet = new("protocol-version", 10, [1, 1, 2, 3, 1], edit: Upgraded("(?!access)"));
        Assert.That(new LateNodes(fleet.Order, 1).Verdict, Is.EqualTo("No. First upgrade 1 more access node."));
        Assert.That(fleet.Run(fleet.Scenario("today")).Outcome.MedianTimeToNormal!.Value,
            Is.GreaterThan(Stall.OutageSeconds));
    }

    [Test, Long]
    public void Slow_blocks_delay_the_rollout_and_the_activation_follows()
    {
        using RunbookFleet fleet = new("protocol-version", 10, [1, 1, 3, 3, 1], edit: Upgraded("(?!execution-0)"));
        fleet.Order = fleet.Order with { StateLoadTime = SimDuration.FromSeconds(1_200) };
        RunbookResult slow = fleet.Run(fleet.Scenario("slow-blocks")).Outcome;
        Assert.That(slow.ActivatedRunCount, Is.EqualTo(1));
        Assert.That(new RunSections(fleet.Order, [slow, slow]).All[^1].Answer, Does.Match("rollout can take 1 h"));
    }

    [Test]
    public void The_last_day_has_the_contact_and_the_recovery()
    {
        using RunbookFleet fleet = new("protocol-version", 10, Least, edit: Upgraded(""));
        Sheet sheet = new BriefSheet(fleet.Order with { Contact = "Ada" }, []).Make();
        Assert.That(sheet.Facts.Select(fact => fact.Text), Has.Member("Ada"));
        Assert.That(sheet.Step("Re-execute").Action,
            Does.Contain("Use the previous version (once the view is set, 0.50.0 or its fix)"));
    }

    [Test]
    public void A_soak_does_not_count_on_several_clusters()
    {
        using RunbookFleet fleet = new("rolling", 10, [7, 25, 3, 3, 2]);
        Assert.That((fleet.Order.Clusters, NodeByNode.RollingTimesOf(fleet.Order)!.ChunksPerSecond),
            Is.EqualTo((3, 2 / 0.8)));
    }

    [TestCase("rolling", "0.49.0"), TestCase("rolling", "0.51.0"), TestCase("protocol-version", "0.49.0")]
    public void The_recovery_is_written_even_if_no_bug_struck(string strategy, string version)
    {
        using RunbookFleet fleet = new(strategy, 10, Least, edit: row => row.Replace("0.49.0", version));
        RunbookScenario trial =
            FailureCause.FindAll(fleet.Order, []).Select(cause => cause.RecoveryTrial(fleet.Order))
                .OfType<RunbookScenario>().Single();
        Assert.That(fleet.Planned(trial).Scenario.Name, Is.EqualTo("faulty-version"));
    }

    [Test]
    public void Only_an_activation_can_wait_for_rollouts()
    {
        using RunbookFleet fleet = new("rolling", 10, Least);
        const string Act = "{ at: 9s, freeze-period: 9, after-rollouts: true }";
        Assert.That(() => fleet.Planned(Governed(fleet.Scenario(), Act)),
            Throws.TypeOf<ScenarioException>().With.Message.Contains("remove 'after-rollouts'"));
    }

    /// <summary>Without a ledger service, a node is back only after 10 min.</summary>
    [Test, Long]
    public void Early_nodes_of_an_HCU_revert_without_stalling_sealing()
    {
        using RunbookFleet fleet = new("hcu", 2, [1, 1, 3, 3, 2], edit: Upgraded("execution-[01]|verification"));
        RunSpec spec = fleet.Planned(fleet.Scenario("no-ledger-service")).Spec;
        SimTime beforeWindow = SimTime.Zero + fleet.Order.Strategy.MomentIn(fleet.Order) - SimDuration.FromSeconds(61);
        RunbookFleet.Absences trace = new(spec);
        Simulation.Run(spec with { Stop = spec.Stop with { Time = beforeWindow } }, [trace]);
        Assert.That(trace.Most.Values.Append(trace.Returns), Is.EqualTo((int[])[1, 1, 5]));
        Assert.That(fleet.Sheet.Parts[0].Question, Is.EqualTo(RollingSteps.FindDivergedHeading));
        Assert.That(Duties.BuildTable(fleet.Order)[1][^1], Does.Contain("at most 1 access node may be offline"));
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
    public void The_manual_states_the_rule([Values] Role role)
    {
        string page = File.ReadAllText(Path.Combine(SchemaTests.Repository(), "docs", "reference", "runbooks.md"));
        string together = role == Role.Consensus ? $"{RestartRule.MaxOfflinePercent}% " : "";
        Assert
            .That(page, Does.Match($@"\| {role} \| {together}.*\| {RestartRule.MinNodesToSpareOne(role)}\b[^|]*\|\n"));
    }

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
