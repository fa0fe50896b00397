using FlowSim.Tests.Divergence;
using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>Simulated studies with a phase or late operators, against the arithmetic of quorums and thresholds.
/// </summary>
public sealed class LivenessStudyTests
{
    private const string Nodes = "nodes: { consensus: 7, collection: 1, execution: 2, verification: 3, access: 1 }";
    private const string Compatible = "change: { chunks-affected: 0% }";
    private const string Version = $"strategies: [protocol-version], {Compatible}";

    /// <summary>Five of seven nodes are a quorum.</summary>
    [Test, Long]
    public void The_quorum_is_lost_for_the_real_delay_once_a_third_of_the_weight_is_late()
    {
        ScenarioResult result = Result(
            $"{Version}, rollout: {{ over: 1d, waves: 1, phase: committed, late: {{ by: 1d }} }}",
            "sweep: { late: [15%, 43%] }");
        (Measurement few, Measurement many) = (result.Samples[0].Runs[0], result.Samples[1].Runs[0]);
        Assert.That(result.TimeCompression!.Factor, Is.GreaterThan(100));
        Assert.That((few["late-consensus-weight"], many["late-consensus-weight"]), Is.EqualTo((1 / 7d, 3 / 7d)));
        Assert.That(few.Find("finalization-stall"), Is.EqualTo(new CensoredValue(0, CensoringKind.AtLeast)));
        Assert.That(many.Find("finalization-stall")!.Value.Censoring, Is.EqualTo(CensoringKind.None));
        SetSample hidden = new("few", [few]);
        Assert.That(hidden.AtWorst("finalization-stall").Single(),
            Is.GreaterThan(86_400).And.EqualTo(hidden.Ceiling(WindowMetrics.FinalizationStall)));
        Assert.That(many["finalization-stall"], Is.InRange(86_400 - 300, 86_400 + 300));
        Assert.That(new[] { few, many }.Select(run => (run["halted"], run["next-epoch-missed"])),
            Has.All.EqualTo((0d, 0d)));
        ComposedAnswer answer = ResultText.Of(result);
        Assert.That(answer.Answer, Does.Match("43%.*: finalization stalled for 24 h, because consensus lost its"));
        Assert.That(answer.Answer, Does.Not.Match("(?i)nothing stalled"));
        Assert.That(answer.InDetails(), Has.One.Contains("'time-compression: 1' under")
            .And.One.Contains($"--set {Quote.Argument(few.Key.Set)} --seed 1"));
        Assert.That(many["execution-paused"], Is.Null, "it would be the simulated 10 min");
        Assert.That(result.Divergence!.Arms.SelectMany(arm => arm.Stalls), Is.Empty);
    }

    /// <summary>The lost quorum of this seed is a lower bound too, but only by minutes in a day.</summary>
    [Test, Long]
    public void The_run_to_repeat_uncompressed_is_one_that_keeps_its_quorum()
    {
        ScenarioResult result = Simulate.Yaml(Text(
            $"{Version}, rollout: {{ over: 1d, waves: 1, wait-for: caught-up, phase: staking, late: {{ by: 1d }} }}",
            "nodes: { consensus: 20, collection: 1, execution: 2, verification: 3, access: 1 }", "seeds: [2]",
            LightLoad, "sweep: { late: [25%, 40%] }")).Scenarios.Single();
        Assert.That(result.Samples.Select(scope => scope.Runs[0].Find("finalization-stall")!.Value.Censoring),
            Has.All.EqualTo(CensoringKind.AtLeast));
        Assert.That(result.InDetails(),
            Has.One.Contains($"--set {Quote.Argument(result.Samples[0].Runs[0].Key.Set)} --seed 2"));
    }

    [Test, Long]
    public void A_sweep_of_the_phase_has_a_column_for_each()
    {
        ComposedAnswer answer = ResultText.Of(Result(
            $"strategies: [rolling], {Compatible}, rollout: {{ roles: [consensus], waves: 1, wait-for: caught-up }}",
            "sweep: { phase: [staking, dkg] }"));
        Assert.That(answer.Answer, Does.StartWith("Epoch fallback mode began with phase=dkg")
            .And.Match("phase=staking.*the next epoch started"));
        Assert.That(answer.Parts.Table!.Columns.Select(column => column.Heading), Is.EqualTo(["staking", "dkg"]));
    }

    [TestCase("across: epoch-switchover", true), TestCase("phase: staking, late: { by: 1m }", true), Long]
    [TestCase("phase: dkg", false)]
    public void The_answer_says_if_upgrades_avoid_the_dkg(string keys, bool avoids)
    {
        using Tiny tiny = new(Text($"strategies: [rolling], {Compatible}, rollout: {{ {keys} }}", Nodes, LightLoad));
        Assert.That(Answered.Of(tiny).Result.InDetails(),
            Has.Exactly(avoids ? 1 : 0).Contains("avoid the DKG"));
    }

    [Test]
    public void A_halt_does_not_censor_an_epoch_that_started()
    {
        Measurement run = new(default, [new("halted", 1), new("next-epoch-missed", 0), new("finalization-stall", 0)],
            new DurationHistogram(), new ViewSeries(1, []));
        Assert.That(CensoredValues.ValuesOf(run).Select(value => value.Censoring),
            Is.EqualTo([CensoringKind.None, CensoringKind.None, CensoringKind.AtLeast]));
    }

    /// <summary>A restart in the DKG costs a node its key, and four of seven keys are needed.</summary>
    [TestCase("staking", "0%", 0), TestCase("committed", "0%", 0), Long]
    [TestCase("dkg", "0%", 1), TestCase("dkg", "43%", 1), TestCase("dkg", "72%", 0)]
    public void The_next_epoch_starts_unless_most_nodes_restart_in_the_dkg(string phase, string late, int missed)
    {
        ScenarioResult result = Result("strategies: [rolling], rollout: { roles: [consensus], waves: 1, "
            + $"wait-for: caught-up, phase: {phase}, late: {{ share: {late}, by: 10m }} }}");
        Measurement run = result.Samples[0].Runs[0];
        Assert.That((run["next-epoch-missed"], run.Health!.FallbackSeconds is not null),
            Is.EqualTo((missed, missed > 0)));
        Assert.That(run["finalization-stall"], Is.Zero);
        Assert.That(result.Findings.Select(finding => finding.Code), Has.None.EqualTo("not-activated"));
    }

    /// <summary>Half of each role is late, so sealing needs them. No runbook or drain can act for them.</summary>
    [TestCase("strategies: [hcu]"), TestCase("strategies: [hcu], verifiers: by-operator, drain: {}"), Long]
    [TestCase("strategies: [component-versions]"), TestCase("strategies: [protocol-version], recovery: runbook")]
    [TestCase("strategies: [when-ready]"), TestCase("strategies: [rolling], restarts: { every: 20m }")]
    public void Late_nodes_get_the_release_only_after_their_delay_and_the_run_ends_live(string keys)
    {
        string study = $"{keys}, {Compatible}, rollout: {{ waves: 1, late: {{ share: 50%, by: 4m }} }}";
        PlannedRun plan = Runs(study, Nodes)[0];
        Measurement run = Result(study).Samples[0].Runs[0];
        double back = PlannedWindow.ReturnOf(plan.Spec.Upgrade!.Late!, plan).TotalSeconds;
        foreach (int node in plan.Spec.Upgrade.Late!.Nodes.Members)
        {
            Assert.That(run.Starts.Where(start => start.Image is "new"
                    && start.Node == plan.Spec.Nodes[node].Name)
                .Select(start => start.StartedAtSeconds), Is.Not.Empty.And.All.GreaterThan(back - 10));
        }

        Assert.That(run.Health!.Stalls.Where(stall => stall.IsOpen), Is.Empty);
        Assert.That(run.Upgrade!.Changes.Select(change => change.ActivatedAt), Has.None.Null);
    }

    private static ScenarioResult Result(string study, params string[] keys) =>
        Simulate.Yaml(Text(study, [.. keys, Nodes, LightLoad])).Scenarios.Single();
}
