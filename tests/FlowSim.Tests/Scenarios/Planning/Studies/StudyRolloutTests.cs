using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>The plans for a study's roles, phase and late operators.</summary>
public sealed class StudyRolloutTests
{
    private const string Rolling = "strategies: [rolling]";

    [TestCase("roles: [consensus]", Rolling, new[] { Role.Consensus })]
    [TestCase("roles: access", Rolling, new[] { Role.Access })]
    [TestCase("roles: [verification, access, execution]", "strategies: [hcu]", new[] { Role.Access })]
    [TestCase("roles: [verification, execution]", "strategies: [compiled-height]",
        new[] { Role.Execution, Role.Verification })]
    public void Only_the_listed_roles_have_waves(string roles, string strategies, Role[] expected)
    {
        RunSpec spec = Runs($"{strategies}, rollout: {{ {roles} }}")[0].Spec;
        Assert.That(WaveSteps(spec).Select(step => spec.Nodes[step.Node].Role).Distinct(), Is.EquivalentTo(expected));
    }

    [Test]
    public void Keys_at_their_defaults_change_no_run() => Assert.That(
        Runs("rollout: { roles: [access, verification, execution, consensus, collection], phase: none, late: none, "
            + "wait-for: started }").Select(run => run.Id), Is.EqualTo(Runs("").Select(run => run.Id)));

    [TestCase("strategies: [protocol-version], rollout: { roles: [consensus] }", "must upgrade all roles, as a node")]
    [TestCase("strategies: [when-ready], rollout: { roles: [consensus] }", "must upgrade all roles")]
    [TestCase("rollout: { roles: [execution] }", "hcu must upgrade execution and verification nodes")]
    [TestCase("strategies: [compiled-time], rollout: { roles: [consensus] }", "the old image lacks the rules")]
    [TestCase("rollout: { roles: [access, access] }", "'access' is listed twice")]
    [TestCase("rollout: { roles: [consensos] }", "consensus")]
    [TestCase("rollout: { roles: 'consensus, execution' }", "write [consensus, execution], without quotes")]
    [TestCase("rollout: { late: 30% }", "write 'late: { share: 30%, by: 1d }'")]
    [TestCase("rollout: { late: 2h }", "write 'late: { share: 25%, by: 2h }'")]
    [TestCase("rollout: { roles: [] }", "at least one role")]
    [TestCase("rollout: { phase: dkg, across: epoch-switchover }", "'phase' keeps the waves within one phase")]
    [TestCase("strategies: [hcu], rare-cause: unsafe-orderings, rollout: { late: {} }",
        "cannot with late operators")]
    [TestCase("rollout: { over: 1m, wait-for: caught-up }", "is too short for 3 waves")]
    public void Impossible_rollouts_are_refused_with_the_reason(string study, string reason) =>
        Assert.That(() => Runs(study), Throws.TypeOf<ScenarioException>().With.Message.Contains(reason));

    [Test]
    public void The_phase_holds_every_restart_and_the_run_holds_the_switchover(
        [Values("staking", "dkg", "committed")] string phase,
        [Values("over: 3m", "over: 40m", "over: 2d", "over: 2d, canary: 1, late: { by: 1d }")] string keys,
        [Values("", ", joiners: {}")] string joiners)
    {
        PlannedRun run = Runs($"strategies: [protocol-version], rollout: {{ phase: {phase}, {keys} }}{joiners}")[0];
        ulong dkg = run.Spec.Protocol!.StakingViewsOf(0), committed = dkg + 3 * run.Spec.Protocol.DkgPhaseViews;
        ulong next = run.Set.Epoch.FirstViewOf(1);
        (ulong from, ulong until) = phase switch
        {
            "staking" => (0UL, dkg),
            "dkg" => (dkg, committed),
            _ => (committed, next),
        };
        Assert.That(Steps(run.Spec).SelectMany(step => (SimTime[])[step.Down, step.Back])
            .Select(at => PlannedLength.ViewAt(at, run.Set)).Append(ActivationOf(run)), Has.All.InRange(from, until));
        Assert.That(run.Scenario.DivergenceWindow!.LastHeight, Is.GreaterThan(next));
    }

    [TestCase("25%", 1, 0, 1)]
    [TestCase("40%", 2, 1, 1)]
    [TestCase("59%", 2, 1, 2)]
    public void Without_operators_the_share_of_each_role_is_rounded_down(
        string share, int consensus, int collection, int execution)
    {
        RunSpec spec = Runs($"rollout: {{ late: {{ share: {share}, by: 1m }} }}")[0].Spec;
        int[] late = spec.Upgrade!.Late!.Nodes.Members.ToArray();
        Assert.That(((Role[])[Role.Consensus, Role.Collection, Role.Execution])
            .Select(role => late.Count(node => spec.Nodes[node].Role == role)),
            Is.EqualTo([consensus, collection, execution]));
    }

    [Test]
    public void Operators_are_late_with_all_their_nodes_and_larger_shares_include_smaller_ones()
    {
        NodeSpec[] nodes = [.. Enumerable.Range(0, 40).Select(i =>
            new NodeSpec($"node-{i}", i % 3 == 0 ? Role.Access : Role.Consensus, 100, 0, $"operator-{i % 10}"))];
        HashSet<int> everLate = [];
        for (ulong seed = 1; seed <= 20; seed++)
        {
            (int[] few, int[] many) = (Late(250_000, seed), Late(400_000, seed));
            Assert.That((few.Length, many.Length), Is.EqualTo((8, 16)));
            Assert.That(few.Select(node => node % 10).Distinct().Count(), Is.EqualTo(2));
            Assert.That(few, Is.SubsetOf(many));
            everLate.UnionWith(many);
        }

        Assert.That(everLate, Has.Count.EqualTo(nodes.Length));

        int[] Late(long share, ulong seed) => LateSelection.Select(
            new WrittenLate(default, share, RolesFormat.All, null!), nodes, new KeyedRandom(seed)).Members.ToArray();
    }

    [TestCase("share: 10%, by: 1m", "rounds down to 0, so nobody is late")]
    [TestCase("by: 1d", "write the rollout's real length")]
    public void The_plan_notes_late_operators_without_effect_or_at_great_cost(string late, string note) =>
        Assert.That(Warnings(Runs($"{Rolling}, rollout: {{ late: {{ {late} }} }}")), Has.One.Contains(note));

    [Test]
    public void Every_strategy_counts_from_its_activation_and_has_room_for_the_return()
    {
        string all = string.Join(", ", StrategySetup.All.Select(setup => setup.Name));
        foreach (PlannedRun run in Runs($"strategies: [{all}], rollout: {{ over: 2d, late: {{ by: 1d }} }}"))
        {
            Lateness late = run.Spec.Upgrade!.Late!;
            SimTime back = PlannedWindow.ReturnOf(late, run);
            Assert.That(late.By.TotalSeconds * run.Scenario.Compression!.Factor, Is.EqualTo(86_400).Within(1));
            Assert.That((back - late.By).TotalSeconds,
                Is.EqualTo(run.Scenario.Study!.Activation.TotalSeconds).Within(2), StrategyOf(run));
            Assert.That(back, Is.LessThan(run.Scenario.DivergenceWindow!.Until));
            Assert.That(run.Scenario.Study!.EstimatedArms, Is.Empty);
        }
    }

    [Test]
    public void A_rollout_in_the_dkg_keeps_its_random_restarts() => Assert.That(
        Runs($"{Rolling}, restarts: {{}}", "sweep: { phase: [staking, dkg] }")
            .Select(run => run.Spec.Upgrade!.Operators.QuietDkg), Is.EqualTo([true, false]));
}
