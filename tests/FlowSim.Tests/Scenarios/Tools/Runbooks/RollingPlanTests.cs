using System.Text.RegularExpressions;

namespace FlowSim.Tests.Scenarios;

/// <summary>The finding, the template, the manual and the runbook have one rolling plan, and it runs as printed.
/// </summary>
public sealed class RollingPlanTests
{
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
        Assert.That(string.Concat(TurnsOf(files.SheetOf(request))), Is.EqualTo("abcabca"));
    }

    /// <summary>At 2.5 chunks per second, 4/p chunks take 27 min for 0.1%, and 267 min for 0.01%.</summary>
    [TestCase(480, 1_000, 27, "^With 98% probability, 27 min finds a bug in 0.099% .* uptime.$")]
    [TestCase(480, 100_000, 5, "^With 98% probability, 5 min finds a bug in 0.54% .* uptime.$")]
    [TestCase(120, 100, 27, "^With 98% .* 0.099% .* 0.01% needs a window of 15 h 11 min.$")]
    [TestCase(10, 1_000, 5, "^Allow 52 min, not 10 min.* 0.1% needs a window of")]
    public void The_soak_follows_from_the_share_and_the_window(int window, long share, int soak, string said)
    {
        using Written files = new();
        RunbookRequest request = OrderOf(files, 3, window) with { BugShare = share };
        Assert.That(request.Plan.StepWithTurns!.Turns!.SoakPlan!.Soak, Is.EqualTo(Minutes(soak)));
        Sheet sheet = files.SheetOf(request);
        Assert.That(string.Join(' ', sheet.Notes("Window").Concat(sheet.Notes("Soak"))), Does.Match(said));
    }

    /// <summary>Verifiers go last only where seals wait for them.</summary>
    [TestCase(30, 120, "as-planned", "mainnet-2025"), TestCase(30, 0, "slow-starts", "mainnet-2026")]
    [TestCase(14 * 24 * 60, 0, "as-planned", "mainnet-2026"), Long]
    public void The_trace_keeps_the_printed_order_and_the_soak(int window, int loading, string scenario, string profile)
    {
        using Written files = new();
        RunbookRequest request = OrderOf(files, 3, window) with { Profile = profile };
        if (loading > 0) request = request with { StateLoadTime = SimDuration.FromSeconds(loading) };
        RunSpec spec = RunOf(files, request, scenario).Spec;
        Restarts trace = new(spec);
        Simulation.Run(spec, [trace]);
        var (turns, verifiers) = (trace.Of(Role.Execution), trace.Of(Role.Verification));
        BriefResult result = files.ResultOf(request);
        double soak = request.Plan.StepWithTurns!.Turns!.SoakPlan!.Soak.TotalSeconds / result.Plan.Compression;
        Assert.That(result.Plan.Compression > 1, Is.EqualTo(window > 240));
        Assert.That(turns.Select(turn => turn.Operator), Is.EqualTo(TurnsOf(BriefSheet.Of(result))));
        Assert.That((turns.Length, verifiers.Length), Is.EqualTo((3, 3)));
        Assert.That(turns.Zip(turns.Skip(1), (turn, next) => next.Stop - turn.Start),
            Has.All.GreaterThan(loading + soak));
        if (profile is "mainnet-2025") Assert.That(verifiers[0].Stop - turns[^1].Start, Is.GreaterThan(loading + soak));
        else Assert.That(verifiers[^1].Start, Is.LessThan(turns[0].Stop));
    }

    /// <summary>The bug strikes only the first node, from the start of the first or the second turn on.</summary>
    [TestCase(1), TestCase(2), Long]
    public void A_result_that_differs_stops_the_rollout(int turn)
    {
        using Written files = new();
        RunbookRequest request = OrderOf(files, 4, 30) with { Profile = "mainnet-2025" };
        RunbookScenario planned = request.Strategy.Scenarios(request)[0];
        double from = turn == 1 ? 60 : Trace(planned.Upgrade).Of(Role.Execution)[1].Stop;
        Restarts trace = Trace(planned.Upgrade.WithBug("slip", 0.1, ("difference", "events"),
            ("from-height", (long)(from / 0.8) + 20), ("of", UpgradePlan.SelectorOfNames(["e0"]))));
        Assert.That((trace.Of(Role.Execution).Length, trace.Of(Role.Verification).Length), Is.EqualTo((turn, 0)));

        Restarts Trace(UpgradePlan upgrade)
        {
            RunSpec spec = Plan.Of(files.WritePlan(request, planned with { Upgrade = upgrade }))[0].Spec;
            Restarts restarts = new(spec);
            Simulation.Run(spec, [restarts]);
            return restarts;
        }
    }

    /// <summary>Both execution nodes are needed, so sealing stalls for each one's downtime, whose median is 2 min.
    /// </summary>
    [Test, Long]
    public void A_compressed_schedule_has_the_stalls_of_a_real_one()
    {
        using Written files = new();
        double Longest(int window) => RunStalls.FindAll(Measure(files, OrderOf(files, 2, window, others: "0.50.0")))
            .Max(stall => stall.Length.Seconds.Value);
        Assert.That(Longest(14 * 24 * 60), Is.GreaterThan(60).And.EqualTo(Longest(30)).Within(25).Percent);
    }

    [Test]
    public void A_downgrade_distrusts_the_abandoned_version()
    {
        using Written files = new();
        BriefResult result = files.ResultOf(OrderOf(files, 4, 30, "0.51.0", "0.50.0"));
        Assert.That(result.Plan.Upgrade.Images.Select(image => image.Version!.ToString()),
            Is.EqualTo(["0.50.0", "0.51.0"]), "the first image executes correctly");
        Assert.That(result.Plan.Upgrade.Rollouts.Select(rollout => rollout.Nodes.Members.Length),
            Is.EqualTo([1, 1, 2]));
        Assert.That(BriefSheet.Of(result).Steps().First().Text, Does.Contain("Reinstalling repairs no diverged node"));
    }

    [TestCase("e3", 1), TestCase("e9", 0)]
    public void The_runbook_asks_for_the_soak_of_a_node_that_is_already_upgraded(string upgraded, int warnings)
    {
        using Written files = new();
        RunbookRequest request = OrderOf(files, 4, 480);
        string path = files.PathOf("nodes.csv");
        File.WriteAllText(path, Regex.Replace(File.ReadAllText(path), $"(?<={upgraded},.*)0.49.0", "0.50.0"));
        Sheet sheet = files.SheetOf(request with { Inventory = Inventory.Read(path, "0.50.0") });
        Assert.That(sheet.Notes("Already upgraded"), Has.Exactly(warnings).Items.And.All.Contain("e3 (c)"));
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

    /// <summary>The operator of each turn.</summary>
    private static IEnumerable<string> TurnsOf(Sheet sheet) =>
        sheet.Steps().Where(step => step.Expected.Contains("every execution node is")).Select(step => step.Who);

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
            Minutes(window), "mainnet-2026", 1);
    }

    private static PlannedRun RunOf(Written files, RunbookRequest request, string scenario) =>
        Plan.Of(files.WritePlan(request)).Single(run => run.Scenario.Name == scenario);

    private static Measurement Measure(Written files, RunbookRequest request)
    {
        PlannedRun run = RunOf(files, request, "as-planned");
        RunObserver metrics = new(run.Key, run.Spec, run.Scenario.WarmupViews);
        return RunCompletion.CompleteAlone(run, metrics.Measure(Simulation.Run(run.Spec, [metrics])));
    }

    /// <summary>When each node stopped for the last time before it got the release, and when it started that.</summary>
    private sealed class Restarts(RunSpec spec) : IProbe
    {
        private readonly double[] stopped = new double[spec.Nodes.Count];
        private readonly List<(NodeSpec Node, double Stop, double Start)> upgrades = [];

        public (string Operator, double Stop, double Start)[] Of(Role role) =>
            [.. upgrades.Where(upgrade => upgrade.Node.Role == role)
                .Select(upgrade => (upgrade.Node.Operator, upgrade.Stop, upgrade.Start))];

        public void On(in TraceEvent entry)
        {
            int node = entry.Node.Index;
            if (entry.Notice is Notice.Stopped) stopped[node] = entry.At.TotalSeconds;
            if (entry.Notice is Notice.Runs { Image: > 0 } && stopped[node] > 0)
                upgrades.Add((spec.Nodes[node], stopped[node], entry.At.TotalSeconds));
        }
    }
}
