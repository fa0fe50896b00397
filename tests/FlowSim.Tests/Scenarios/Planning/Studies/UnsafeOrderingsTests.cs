using System.Text.Json;
using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>Studies whose seeds are stratified by the execution nodes that their orderings lose.</summary>
public sealed class UnsafeOrderingsTests
{
    private const string Tiniest = "nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }";
    private const string Cause = "rare-cause: unsafe-orderings";

    private const string ByWeight = "event: unsafe-orderings, allocation: by-weight";

    private const string Restores = "change: { chunks-affected: 100% }, rollout: { waves: 1, over: 1m }, "
        + "restores: { every: 4m, backup-age: 2m }, " + StoppingVerifiers;

    private const string Mixed = "strategies: hcu, change: { chunks-affected: 100% }, rollout: { waves: 1, over: 1m, "
        + "staged: 40s }, restarts: { every: 10m }, restores: { every: 8m, backup-age: 30s..2m }, "
        + "joiners: { share: 10%, on-old-image: 50% }, " + StoppingVerifiers;

    [Test]
    public void The_expected_schedule_has_the_joiners_and_laggards_of_the_planned_run()
    {
        IReadOnlyList<PlannedRun> runs = Runs("strategies: compiled-height, rollout: { never: 30% }, "
            + "joiners: { share: 40%, on-old-image: 50% }", "seeds: 1..30");
        ExpectedStarts expected = new(runs[0]);
        foreach (RunSpec spec in runs.Select(run => run.Spec))
        {
            int[] upgraded = [.. Steps(spec).Select(step => step.Node)];
            Assert.That(
                expected.Predict(spec.Seed).Select(start => (start.Node, start.Kind, start.IsImageNew,
                    start.Kind == CaseKind.Join && start.At > expected.Activation)),
                Is.EqualTo(spec.Nodes.Index().Where(node => node.Item.Role == Role.Execution).Select(node =>
                    node.Item.FirstEpoch > 0
                        ? (node.Index, CaseKind.Join, spec.Upgrade!.Initial[node.Index] == 1, node.Item.FirstEpoch == 2)
                        : upgraded.Contains(node.Index) ? (node.Index, CaseKind.Upgrade, true, false)
                        : (node.Index, CaseKind.FirstStart, false, false))));
        }
    }

    /// <summary>This checks the table of orderings and the study against each other.</summary>
    [TestCase(8), Long]
    public void Orderings_at_their_actual_times_predict_which_execution_nodes_diverge(int seeds)
    {
        List<(bool Predicted, bool Diverged)> nodes = [];
        foreach (PlannedRun run in Runs(Mixed, Tiniest, QuickRestores, Sizes.Of(LightLoad, full: ""),
            FormattableString.Invariant($"seeds: 1..{seeds}")))
        {
            RunObserver observer = new(run.Key, run.Spec, run.Scenario.WarmupViews);
            Measurement measured = observer.Measure(Simulation.Run(run.Spec, [observer]));
            nodes.AddRange(measured.Divergence!.Cases.Where(nodeCase => nodeCase.Role == Role.Execution)
                .GroupBy(nodeCase => nodeCase.Node).Select(node => (
                    node.Any(nodeCase => OutcomeOf(nodeCase, run, measured) == OrderingOutcome.Diverges),
                    node.Any(nodeCase => nodeCase.Divergence is not null))));
        }

        Assert.That(nodes.Select(node => node.Diverged).Distinct().Count(), Is.EqualTo(2));
        Assert.That(nodes.Count(node => node.Predicted == node.Diverged), Is.AtLeast(0.97 * nodes.Count));
    }

    [Test, Long]
    public void Every_seed_gives_one_of_each_stratum_and_more_seeds_keep_the_others()
    {
        Scenario few = ScenarioOf("1..3"), more = ScenarioOf("1..5");
        Assert.That(few.Study!.Strata!.LostNodes.CountBy(seed => seed.Value).Select(stratum => stratum.Value),
            Is.EqualTo((int[])[3, 3, 3, 3]));
        Assert.That(few.Study.Strata.LostNodes, Is.SubsetOf(more.Study!.Strata!.LostNodes));
        Assert.That(few.Study.Strata.Screening!.Strata, Is.EqualTo(more.Study.Strata.Screening!.Strata));

        // From the swap, 20 s after the stop, until the backup is younger than the stop.
        double lost = 1 - Math.Exp(-(120 - 20) / 240.0);
        ScreenedStratum top = few.Study.Strata.Screening.Strata[0];
        Assert.That(top.LostNodes, Is.EqualTo(new NodeRange(4, 4, 4)));
        Assert.That(top.Weight, Is.EqualTo(Math.Pow(lost, 4)).Within(4).Percent);

        static Scenario ScenarioOf(string seeds) =>
            Runs($"strategies: hcu, {Restores}, {Cause}", Tiniest, QuickRestores, $"seeds: {seeds}")[0].Scenario;
    }

    [Test, Long]
    public void The_arm_that_loses_most_nodes_makes_the_strata()
    {
        OrderingScreening screening = Runs($"strategies: [rolling, protocol-version, hcu], {Restores}, {Cause}",
            Tiniest)[0].Scenario.Study!.Strata!.Screening!;
        Assert.That(screening.Strategy, Is.EqualTo("hcu"));
        Assert.That(screening.WithoutGain, Is.EqualTo((StrategyWithoutGain[])
            [new("rolling", NoGain.NoActivation), new("protocol-version", NoGain.NoUnsafeOrdering)]));
    }

    [TestCase("strategies: rolling", NoGain.NoActivation)]
    [TestCase("strategies: hcu, change: { bug: { chunks-affected: 1% } }", NoGain.Bug)]
    public void Where_orderings_decide_nothing_the_seeds_stay_plain(string study, NoGain reason)
    {
        Scenario scenario = Runs($"{study}, {Cause}", "seeds: 1..3")[0].Scenario;
        Assert.That(scenario.Seeds, Is.EqualTo((ulong[])[1, 2, 3]));
        Assert.That(scenario.Study!.Strata!.Screening!.WithoutGain.Single().Reason, Is.EqualTo(reason));
        Assert.That(SeedScreening.DescribeScreening(scenario), Has.One.Contain("gains nothing"));
    }

    [Test]
    public void Another_word_is_refused() => Assert.That(() => Runs("rare-cause: restore"),
        Throws.TypeOf<ScenarioException>().With.Message.Contain("{ event: restore }"));

    [TestCase("event: restore, allocation: by-weight", "only 'event: unsafe-orderings'")]
    [TestCase("event: unsafe-orderings, min-seeds: 1", "needs 'allocation: by-weight'")]
    [TestCase("event: unsafe-orderings, seeds-without: 1", "has no 'seeds-without'")]
    [TestCase("event: unsafe-orderings, role: access", "execution nodes only")]
    [TestCase(ByWeight + ", min-seeds: 2", "at most the number of 'seeds', 1")]
    public void Keys_that_do_not_fit_the_cause_are_refused(string cause, string reason) =>
        Assert.That(() => Runs($"{Restores}, rare-cause: {{ {cause} }}"),
            Throws.TypeOf<ScenarioException>().With.Message.Contain(reason));

    [Test, Long]
    public void By_weight_the_written_seeds_run_and_give_the_upper_limit_and_rare_strata_are_filled_up()
    {
        RareCauseResult risks = Simulate.Yaml(Text("strategies: hcu, change: { chunks-affected: 100% }, rollout: { "
            + $"waves: 1, over: 1m }}, restores: {{ every: 1h, backup-age: 2m }}, rare-cause: {{ {ByWeight} }}, "
            + StoppingVerifiers, Tiniest, QuickRestores, "seeds: 1..5")).Scenarios[0].RareCause!;
        ulong[][] seeds = [.. risks.Samples.Select(sample => sample.Runs.Select(run => run.Seed).ToArray())];
        Assert.That(seeds.SelectMany(seed => seed).Where(seed => seed < SeedScreening.Stride),
            Is.EquivalentTo((ulong[])[1, 2, 3, 4, 5]));
        Assert.That(seeds.Where(seed => seed.Max() >= SeedScreening.Stride), Is.Not.Empty.And.All.Length.EqualTo(1));
        Assert.That(seeds, Has.Length.EqualTo(risks.Screening!.Strata.Count));

        StratumRisk total = risks.Find("hcu", Stratum.Total, RiskOutcome.Halt)!;
        Assert.That((total.OrdinaryEvents, total.OrdinaryRuns), Is.EqualTo((0, 5)));
        Assert.That(total.Risk.High, Is.EqualTo(1 - Math.Pow(0.025, 1.0 / 5)).Within(1e-9));
        StratumRisk diverged = risks.Find("hcu", Stratum.Total, RiskOutcome.Divergence)!;
        Assert.That(diverged.Events, Is.GreaterThan(diverged.OrdinaryEvents!.Value));
        Assert.That(diverged.Risk.High, Is.EqualTo(Proportion.Exact(diverged.OrdinaryEvents.Value, 5).High));
        Assert.That(diverged.Risk.Low, Is.Positive);
    }

    [Test, Long]
    public void Shards_of_a_study_with_real_durations_give_the_total_and_its_parts()
    {
        using Tiny tiny = new(Text("strategies: hcu, change: { chunks-affected: 100% }, rollout: { waves: 1, "
            + $"over: 2h }}, restores: {{ every: 2d, backup-age: 2h }}, {Cause}, {StoppingVerifiers}", Tiniest,
            QuickRestores));
        foreach (string shard in (string[])["1/2", "2/2"]) Assert.That(tiny.Run("--shard", shard).Code, Is.Zero);
        (int code, string output, string error) = tiny.Run();
        Assert.That(code, Is.Zero, error);
        Assert.That(output, Does.Contain("0 runs simulated").And.Contain("time compressed"));
        Assert.That(tiny.PartsShown().CellsOf("halt").Values, Has.One.StartsWith("yes, 3 or 4 of 4"));

        string folder = Path.Combine(tiny.Results, "s", "study");
        using var json = JsonDocument.Parse(File.ReadAllText(Path.Combine(folder, "result.json")));
        JsonElement scenario = json.RootElement.GetProperty("scenarios")[0], risks = scenario.GetProperty("rareCause");
        Assert.That(scenario.GetProperty("answer").GetString(), Does.Contain("total halt risk per upgrade is below"));
        JsonElement[] halts = [.. risks.GetProperty("risks").EnumerateArray()
            .Concat(risks.GetProperty("totals").EnumerateArray())
            .Where(risk => risk.GetProperty("outcome").GetString() is "halt")];
        Assert.That(halts.Select(risk => risk.GetProperty("events").GetInt32()),
            Is.EqualTo((int[])[1, 0, 0, 0, 1, 0]));
        Assert.That(halts[^2..].Select(risk => risk.GetProperty("stratum").GetString()),
            Is.EqualTo((string[])["total", "without-outcome"]));
        Assert.That(File.ReadLines(Path.Combine(folder, "rare-cause-runs.csv")).Skip(1)
            .Sum(line => double.Parse(line.Split(',')[4], CultureInfo.InvariantCulture)), Is.EqualTo(1).Within(1e-8));
    }

    private static OrderingOutcome OutcomeOf(DivergenceCase nodeCase, PlannedRun run, Measurement measured)
    {
        SimTime activation = measured.Upgrade!.Changes[0].ActivatedAt ?? SimTime.Never;
        SimTime announcement = ExpectedStarts.AnnouncementOf(run);
        SimTime state = nodeCase.Group!.Value.IsStateOld == true
            ? SimTime.Min(nodeCase.BeganAt, announcement) : activation;
        return OrderingOutcomes.SimulateOutcome(run.Scenario.Study!.ArmMechanisms[0], Ordering.Of(Role.Execution,
            ExpectedStarts.EventOf(nodeCase.Kind), nodeCase.BeganAt, nodeCase.Group.Value.IsImageNew, state,
            announcement, activation));
    }
}
