using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>What happens in a study's runs to an execution node that was offline across the activation.</summary>
internal sealed class ReturningNodeTests
{
    private const string Nodes = "nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }";
    private const string One = "of: { role: execution, count: 1 }";
    private const string AllChange =
        $"change: {{ chunks-affected: 100% }}, rollout: {{ waves: 1, over: 1m }}, {StoppingVerifiers}";

    /// <summary>At the factor 6, a simulated block stands for 4.8 s.</summary>
    [Test, Long]
    public void It_replays_the_blocks_that_stand_for_its_time_offline_and_counts_as_a_rejoin()
    {
        string study =
            $"strategies: hcu, {AllChange}, restarts: {{ every: upgrade, for: 1h, returns-with: new-image, {One} }}";
        const string Sweep = "sweep: { offline-for: [48s, 1h] }";
        ulong lastOld = ActivationOf(Runs(study, Nodes, Sweep)[0]) - 1;
        WindowedCase[] returns = Returns(Result(study, Sweep));
        Assert.That(returns.Select(windowed => lastOld - windowed.Case.StateHeight), Is.EqualTo([10, 750]));
        Assert.That(
            returns.Select(windowed => (windowed.Case.Image, windowed.Outcome, windowed.Case.Divergence!.Height)),
            Is.EqualTo(returns.Select(windowed => ("new", CaseOutcome.Diverged, windowed.Case.StateHeight + 1))));
    }

    [TestCase("", "old", CaseOutcome.NotDiverged)]
    [TestCase(", staged: 30s", "new", CaseOutcome.Diverged)]
    public void With_the_image_on_its_disk_it_is_safe_unless_the_new_one_is_staged(
        string staged, string image, CaseOutcome outcome)
    {
        ScenarioResult result = Result("strategies: hcu, change: { chunks-affected: 100% }, "
            + $"rollout: {{ waves: 1, over: 1m{staged} }}, "
            + $"restarts: {{ every: upgrade, for: 1m, returns-with: image-on-disk, {One} }}");
        WindowedCase back = Returns(result).Single();
        Assert.That((back.Case.Image, back.Outcome), Is.EqualTo((image, outcome)));
        WindowedCase last = Cases(result).Last(windowed => windowed.Case.Node == back.Case.Node);
        Assert.That((last.Case.Image, last.Outcome), Is.EqualTo(("new", outcome)));
    }

    /// <summary>The window would otherwise close about a minute after the activation.</summary>
    [Test, Long]
    public void A_return_long_after_the_activation_is_observed([Values("new-image", "image-on-disk")] string image)
    {
        ScenarioResult result = Result(
            $"strategies: hcu, {AllChange}, restarts: {{ every: 10s, for: 10m, returns-with: {image}, {One} }}");
        WindowedCase back = Returns(result)
            .First(windowed => windowed.Case.BeganAt > result.Divergence!.PlannedActivation);
        Assert.That(back.Case.BeganAt - result.Divergence!.PlannedActivation!.Value,
            Is.GreaterThan(SimDuration.FromSeconds(120)));
        Assert.That(back.Outcome, Is.EqualTo(image is "new-image" ? CaseOutcome.Diverged : CaseOutcome.NotDiverged));
        Assert.That(Cases(result).Where(windowed => windowed.Case.BeganAt > back.Case.BeganAt)
            .Select(windowed => windowed.Outcome),
            Has.None.AnyOf(CaseOutcome.OutsideWindow, CaseOutcome.Censored));
    }

    [Test]
    public void A_wave_reaches_its_disk_but_does_not_end_its_time_offline()
    {
        ScenarioResult result =
            Result($"strategies: protocol-version, {AllChange}, restarts: {{ every: upgrade, for: 2m, {One} }}");
        WindowedCase back = Returns(result).Single();
        Assert.That((back.Case.BeganAt, back.Case.Image, back.Outcome),
            Is.EqualTo((result.Divergence!.PlannedActivation, "new", CaseOutcome.NotDiverged)));
    }

    /// <summary>A seal needs the receipts of two execution nodes.</summary>
    [Test, Long]
    public void If_too_many_are_offline_sealing_stalls_for_the_real_time()
    {
        ScenarioResult result = Result($"strategies: hcu, {AllChange}, "
            + "restarts: { every: upgrade, for: 2h, returns-with: image-on-disk, of: { role: execution, count: 3 } }");
        Measurement run = result.Samples[0].Runs[0];
        Assert.That(result.TimeCompression!.Factor, Is.EqualTo(12));
        Assert.That(run.Health!.Stalls.Where(stall => stall.Stage is StalledStage.Sealing)
            .Max(stall => RealLengths.Compute(run, stall).Seconds.Value), Is.InRange(7_200 - 60, 7_200 + 120));
        Assert.That(result.Divergence!.Arms[0].Halts, Is.Empty);
    }

    /// <summary>The others are back after 20 s in real time too, however much longer the outage would last.</summary>
    [Test, Long]
    public void A_return_during_the_planned_pause_does_not_stretch_it()
    {
        var file = ScenarioFile.Of("s.yaml", Text("strategies: hcu, rollout: { roles: execution-and-verification }, "
            + $"restarts: {{ every: upgrade, for: 1h, returns-with: new-image, {One} }}", Nodes, LightLoad));
        ulong height = ActivationOf(Plan.Of(file)[0]);
        string tenBlocksLate = ExpandedFile.TextOf(file, file.Scenarios).Replace(
            FormattableString.Invariant($"upgrade-height: {height}"),
            FormattableString.Invariant($"upgrade-height: {height + 10}"));
        Measurement run = Simulate.Yaml(tenBlocksLate).Scenarios.Single().Samples[0].Runs[0];
        DivergenceCase[] cases = [.. run.Divergence!.Cases.Where(nodeCase => nodeCase.Role is Role.Execution)];
        SimTime FirstOf(CaseKind kind) =>
            cases.Where(nodeCase => nodeCase.Kind == kind).Min(nodeCase => nodeCase.BeganAt);
        Assert.That(FirstOf(CaseKind.Restart), Is.InRange(FirstOf(CaseKind.OldVersion), FirstOf(CaseKind.Upgrade)));
        Assert.That(run.Health!.OperatorWaits.Select(wait => wait.Kind),
            Has.Some.EqualTo(WaitKind.SwapDelay).And.None.EqualTo(WaitKind.Outage));
    }

    [TestCase("hcu", "new-image", false)]
    [TestCase("hcu", "image-on-disk", true)]
    [TestCase("rolling", "image-on-disk", false)]
    public void Its_risk_is_zero_by_construction_only_if_it_keeps_its_image(string strategy, string image, bool isZero)
    {
        RunSpec run = Runs(
            $"strategies: {strategy}, restarts: {{ every: upgrade, for: 1m, returns-with: {image}, {One} }}")[0].Spec;
        Assert.That(StructuralZeros.Find([run], Role.Execution, CaseKind.Restart, null) is not null,
            Is.EqualTo(isZero));
    }

    [Test, Long]
    public void An_outage_takes_place_although_a_wave_has_the_node_down()
    {
        // The only wave has every node down from 50 to 20 s before the activation.
        ScenarioResult result = Result("strategies: protocol-version, operators: { downtime: 30s }, "
            + "rollout: { waves: 1, over: 30s, max-offline: 100% }, "
            + $"restarts: {{ every: upgrade, for: 40s, {One} }}");

        DivergenceCase back = Returns(result).Single().Case;
        Assert.That((back.BeganAt, back.Image), Is.EqualTo((result.Divergence!.PlannedActivation!.Value, "new")));
    }

    [Test, Long]
    public void Such_an_outage_does_not_hold_up_the_other_nodes_waves()
    {
        ScenarioResult result = Simulate.Yaml(Text(
            $"strategies: protocol-version, rollout: {{ over: 2m }}, restarts: {{ every: upgrade, for: 2m, {One} }}",
            "nodes: { consensus: 4, collection: 1, execution: 7, verification: 4, access: 2 }", LightLoad,
            "seeds: [2]")).Scenarios.Single();

        Assert.That(Returns(result), Has.Length.EqualTo(1));
        Assert.That(Cases(result).Select(windowed => windowed.Case.Kind), Has.None.EqualTo(CaseKind.OldVersion));
    }

    private static ScenarioResult Result(string study, params string[] keys) =>
        Simulate.Yaml(Text(study, [.. keys, Nodes, LightLoad])).Scenarios.Single();

    private static IEnumerable<WindowedCase> Cases(ScenarioResult result) =>
        result.Divergence!.Arms.SelectMany(arm => arm.Cases).Where(windowed => windowed.Case.Role is Role.Execution);

    private static WindowedCase[] Returns(ScenarioResult result) =>
        [.. Cases(result).Where(windowed => windowed.Case.Kind is CaseKind.Restart)];
}
