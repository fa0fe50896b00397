using System.Text.RegularExpressions;

namespace FlowSim.Tests.Scenarios;

/// <summary>The finding, the template, the manual and the runbook have one rolling plan, and it runs as printed.
/// </summary>
public sealed class RollingPlanTests
{
    private static readonly DateTime Morning = new(2999, 1, 13, 8, 0, 0);

    [TestCase("docs/divergence-study.md")]
    public void The_manual_quotes_the_plan(string page) => Assert.That(
        Regex.Replace(File.ReadAllText(Path.Combine(SchemaTests.Repository(), page)), @"\s+", " "),
        Does.Contain(BlockText.FormatInline(RollingPlan.Tested.StudyRolloutKeys)));

    [TestCase("Scenarios/Templates/bugs.yaml"), TestCase("Scenarios/Library/Studies/rolling-plan.yaml"), Long]
    public void A_shipped_study_runs_the_plan(string file) => AssertIsPlan(RollingPlan.Tested,
        Plan.Of(ShippedFile.Load(Path.Combine(SchemaTests.Repository(), file)))
            .First(run => run.Set.Name.Contains("one-by-one")).Spec);

    [Test]
    public void A_working_day_gives_a_runbook_and_a_study_of_one_plan()
    {
        using Written files = new();
        RunbookRequest request = OrderOf(files, 7, 8 * 60) with { StateLoadTime = Minutes(20) };
        RollingTimes times = NodeByNode.RollingTimesOf(request)!;
        RunSpec study = Plan.Of(files.With("s.yaml", RollingStudy.FileOf(request, times, "flowsim")).Load())[0].Spec;
        Assert.That(files.Load().Scenarios[0].Study!.Assumptions, Has.Some.Contains("verifiers do not share it"));
        foreach (RunSpec spec in (RunSpec[])[study, RunOf(files, request, "as-planned").Spec])
        {
            AssertIsPlan(times.Plan, spec);
            Assert.That(spec.Pipeline!.Execution.Ledger, Is.EqualTo(FlowSim.Execution.LedgerPlace.InProcess));
        }

        Assert.That(request.Plan.End, Is.InRange(Minutes(470), Minutes(480)));
        Assert.That(string.Concat(TurnsOf(request).Select(row => row[2])), Is.EqualTo("abcabca"));
    }

    /// <summary>At 2.5 chunks per second, 4/p chunks take 27 min for 0.1%, and 267 min for 0.01%.</summary>
    [TestCase(480, 1_000, 27, "^A soak of 27 min .* 0.099 % ")]
    [TestCase(480, 100_000, 5, "^A soak of 5 min .* 0.54 % ")]
    [TestCase(120, 100, 27, "^2 h is too short to find a bug in 0.01 % .* window of 15 h 11 min.* 0.099 % ")]
    [TestCase(10, 1_000, 5, "takes 52 min, not 10 min.* too short to find")]
    public void The_soak_follows_from_the_share_and_the_window(int window, long share, int soak, string said)
    {
        using Written files = new();
        RunbookRequest request = OrderOf(files, 3, window) with { BugShare = share };
        Assert.That(request.Plan.StepWithTurns!.Turns!.SoakPlan!.Soak, Is.EqualTo(Minutes(soak)));
        Assert.That(string.Join(' ', BriefSheet.DescribeCoverage(request).Select(line => line.Text)), Does.Match(said));
    }

    [TestCase(30, 120, "as-planned"), TestCase(30, 0, "slow-starts"), TestCase(14 * 24 * 60, 0, "as-planned"), Long]
    public void The_trace_keeps_the_printed_order_and_the_soak(int window, int loading, string scenario)
    {
        using Written files = new();
        RunbookRequest request = OrderOf(files, 3, window);
        if (loading > 0) request = request with { StateLoadTime = SimDuration.FromSeconds(loading) };
        RunSpec spec = RunOf(files, request, scenario).Spec;
        Restarts trace = new(spec);
        Simulation.Run(spec, [trace]);
        (string Node, double Stop, double Start)[] turns = trace.Of(Role.Execution);
        double soak = request.Plan.StepWithTurns!.Turns!.SoakPlan!.Soak.TotalSeconds / request.CompressionFactor;
        Assert.That(request.CompressionFactor > 1, Is.EqualTo(window > 240));
        Assert.That(turns.Select(turn => turn.Node), Is.EqualTo(TurnsOf(request).Select(row => row[1])));
        Assert.That(trace.Of(Role.Verification), Has.Length.EqualTo(3));
        double[] next = [.. turns.Skip(1).Select(turn => turn.Stop), trace.Of(Role.Verification)[0].Stop];
        Assert.That(turns.Zip(next, (turn, stop) => stop - turn.Start), Has.All.GreaterThan(loading + soak));
        if (loading == 0) return;
        Assert.That(turns.Select(turn => Morning.AddSeconds(turn.Stop - turns[0].Stop)
            .ToString("HH:mm", CultureInfo.InvariantCulture)), Is.EqualTo(TurnsOf(request).Select(row => row[3])));
    }

    /// <summary>The second bug strikes only the first node, and only during the second node's turn.</summary>
    [TestCase(100, 1), TestCase(1_500, 2), Long]
    public void A_result_that_differs_stops_the_rollout(int fromHeight, int upgraded)
    {
        using Written files = new();
        RunbookRequest request = OrderOf(files, 4, 30);
        RunbookScenario planned = request.Strategy.Rehearsals(request)[0];
        UpgradePlan faulty = planned.Upgrade.WithBug("slip", 0.1, ("difference", "events"),
            ("from-height", fromHeight), ("of", UpgradePlan.SelectorOfNames(["e0"])));
        files.With("s.yaml",
            RunbookScenario.FileOf(request, "flowsim", "nodes.csv", [planned with { Upgrade = faulty }]));
        RunSpec spec = Plan.Of(files.Load())[0].Spec;
        Restarts trace = new(spec);
        Simulation.Run(spec, [trace]);
        Assert.That((trace.Of(Role.Execution).Length, trace.Of(Role.Verification).Length), Is.EqualTo((upgraded, 0)));
    }

    /// <summary>Both execution nodes are needed, so sealing stalls for each one's downtime, whose median is 2 min.
    /// </summary>
    [Test, Long]
    public void A_compressed_schedule_has_the_stalls_of_a_real_one()
    {
        using Written files = new();
        double Longest(int window) => OutcomeOf(files, OrderOf(files, 2, window, others: "0.50.0"), "as-planned").Runs
            .SelectMany(RunStalls.FindAll).Max(stall => stall.Length.Seconds.Value);
        Assert.That(Longest(14 * 24 * 60), Is.GreaterThan(60).And.EqualTo(Longest(30)).Within(25).Percent);
    }

    [Test]
    public void A_downgrade_distrusts_the_abandoned_version()
    {
        using Written files = new();
        RunbookRequest request = Downgrade(files);
        Assert.That(RunOf(files, request, NodeByNode.BugScenario).Spec.Upgrade!.Images
            .Where(image => image.Bugs.Count > 0)
            .Select(image => image.Version!.ToString()), Is.EqualTo((string[])["0.51.0"]));
        Assert.That(string.Concat(TurnsOf(request).Select(row => row[0])), Is.EqualTo("1233"));
        SheetPart first = Draft(request).Parts[0];
        Assert.That((first.Question, first.Steps[0].Command),
            Is.EqualTo((RollingSteps.FindDivergedHeading, NodeScripts.StateCommand)));
        Assert.That(first.Answer, Does.Contain("Reinstalling 0.50.0 repairs no diverged node"));
        Assert.That(new FaultyVersion().Remedy(request), Does.StartWith("0.51.0 has a bug."));
        Assert.That(string.Concat(RepairSteps.OfferedSteps(request).Select(term => term.Text)),
            Does.Match("find-inconsistent-result.*rollback-executed-height.*find-trie-root.*Use 0.50.0"));
    }

    [Test]
    public void A_downgrade_from_two_versions_distrusts_both()
    {
        using Written files = new();
        Assert.That(Draft(OrderOf(files, 4, 30, "0.51.0", "0.52.0")).Step("Judge the reports").Otherwise,
            Does.Contain("If a node that never ran 0.51.0 or 0.52.0 prints DIVERGED"));
    }

    [TestCase(2, "e9", 1), TestCase(4, "e3", 1), TestCase(4, "e9", 0)]
    public void The_runbook_says_if_its_soak_cannot_protect_the_network(int executors, string upgraded, int warnings)
    {
        using Written files = new();
        RunbookRequest request = OrderOf(files, executors, 480);
        string path = files.PathOf("nodes.csv");
        File.WriteAllText(path, Regex.Replace(File.ReadAllText(path), $"(?<={upgraded},.*)0.49.0", "0.50.0"));
        Assert.That(
            Draft(request with { Inventory = Inventory.Read(path, "0.50.0") }).Summary.Select(line => line.Name),
            Has.Exactly(warnings).Contains("may not prevent a halt"));
    }

    [TestCase(RollingDowngrade.ReinstalledScenario, 1), TestCase(RollingDowngrade.RolledBackScenario, 0), Long]
    public void Only_a_rollback_repairs_a_diverged_node(string scenario, int left)
    {
        using Written files = new();
        RunbookResult outcome = OutcomeOf(files, Downgrade(files), scenario);
        Assert.That(outcome.DivergedExecutors, Is.Not.Empty);
        Assert.That((outcome.RunsEndingDiverged, outcome.StuckRunCount), Is.EqualTo((left, 0)));
    }

    private static void AssertIsPlan(RollingPlan plan, RunSpec spec)
    {
        Rollout[] rollouts =
            [.. spec.Upgrade!.Rollouts.Where(rollout => spec.Nodes[rollout.Nodes.Members[0]].Role == Role.Execution)];
        Assert.That(rollouts.Select(rollout => (rollout.Check, rollout.SoaksAfterCatchUp)),
            Has.All.EqualTo((GateCheck.OwnResult, true)));
        Assert.That(rollouts.SelectMany(rollout => rollout.Waves).Select(wave => wave.Soak),
            Is.EqualTo(spec.Nodes.Where(node => node.Role == Role.Execution).Select(_ => plan.Soak)));
    }

    private static SimDuration Minutes(int count) => SimDuration.FromSeconds(60 * count);

    private static Sheet Draft(RunbookRequest request) =>
        new BriefSheet(request, []).Make();

    private static IEnumerable<IReadOnlyList<string>> TurnsOf(RunbookRequest request) =>
        Draft(request).Parts.Single(part => part.Question is RollingText.OrderHeading).Table.Skip(1);

    private static RunbookRequest Downgrade(Written files) => OrderOf(files, 4, 30, "0.51.0", "0.50.0");

    /// <summary>Three operators share the execution nodes, in runs of names.</summary>
    private static RunbookRequest OrderOf(
        Written files, int executors, int window, string version = "0.49.0", string others = "0.49.0")
    {
        files.With("nodes.csv", string.Join('\n',
        [
            "id,role,region,operator,version", "c,consensus,us-east-1,a,0.50.0", "l,collection,us-east-1,a,0.50.0",
            $"r,access,us-east-1,a,{others}",
            .. "abc".Select(letter => $"v{letter},verification,us-east-1,{letter},{others}"),
            .. Enumerable.Range(0, executors).Select(i =>
                FormattableString.Invariant($"e{i},execution,us-east-1,{"abc"[3 * i / executors]},{version}")),
        ]));
        return new RunbookRequest(Inventory.Read(files.PathOf("nodes.csv"), "0.50.0"), new NodeByNode(),
            Minutes(window), Morning, null, "mainnet-2026", 1);
    }

    private static PlannedRun RunOf(Written files, RunbookRequest request, string scenario) =>
        Plan.Of(files.With("s.yaml",
                RunbookScenario.FileOf(request, "flowsim", "nodes.csv", request.Strategy.Rehearsals(request))).Load())
            .Single(run => run.Scenario.Name == scenario);

    private static RunbookResult OutcomeOf(Written files, RunbookRequest request, string scenario)
    {
        PlannedRun run = RunOf(files, request, scenario);
        RunObserver metrics = new(run.Key, run.Spec, run.Scenario.WarmupViews);
        return new RunbookResult(request.Strategy.Rehearsals(request)[0],
            [RunCompletion.CompleteAlone(run, metrics.Measure(Simulation.Run(run.Spec, [metrics])))]);
    }

    /// <summary>When each node stopped for the last time before it got the release, and when it started that.</summary>
    private sealed class Restarts(RunSpec spec) : IProbe
    {
        private readonly double[] stopped = new double[spec.Nodes.Count];
        private readonly List<(NodeSpec Node, double Stop, double Start)> upgrades = [];

        public (string Node, double Stop, double Start)[] Of(Role role) =>
            [.. upgrades.Where(upgrade => upgrade.Node.Role == role)
                .Select(upgrade => (upgrade.Node.Name, upgrade.Stop, upgrade.Start))];

        public void On(in TraceEvent entry)
        {
            int node = entry.Node.Index;
            if (entry.Notice is Notice.Stopped) stopped[node] = entry.At.TotalSeconds;
            if (entry.Notice is Notice.Runs { Image: > 0 } && stopped[node] > 0)
                upgrades.Add((spec.Nodes[node], stopped[node], entry.At.TotalSeconds));
        }
    }
}
