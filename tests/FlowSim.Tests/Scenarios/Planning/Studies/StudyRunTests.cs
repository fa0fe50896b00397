using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>What the runs of small upgrade studies do.</summary>
public sealed class StudyRunTests
{
    private const string Across = "rollout: { over: 90s, across: epoch-switchover }";

    [Test]
    public void A_correct_plan_neither_diverges_nor_halts(
        [Values("hcu", "protocol-version", "component-versions", "compiled-height", "compiled-time")]
        string strategy)
    {
        PlannedRun run = Runs($"strategies: {strategy}, change: {{ chunks-affected: 100% }}, {Across}, "
            + $"restarts: {{ every: 10m }}, {StoppingVerifiers}")[0];
        (Measurement measured, _) = Simulate(run);
        Assert.That((measured["manifest-restarts"], measured["upgrades-passed"]), Is.EqualTo((0, 1)));
        Assert.That(new object?[] { measured.Halted, measured.ForkedSince, measured.UnsealedSince }, Has.All.Null);
    }

    [Test]
    public void Under_protocol_version_the_old_image_stops_before_it_executes_a_block_of_the_new_version()
    {
        DivergenceCase[] cases = [.. Simulate(Runs("strategies: protocol-version, change: { chunks-affected: 100% }, "
            + "rollout: { over: 90s, never: 70% }")[0]).Measured.Divergence!.Cases];
        Assert.That(cases.Where(nodeCase => nodeCase is { Role: Role.Execution, Kind: CaseKind.OldVersion }),
            Is.Not.Empty);
        Assert.That(cases.Where(nodeCase => nodeCase.Exposure is not null || nodeCase.Divergence is not null),
            Is.Empty);
    }

    [TestCase("strategies: rolling, change: { chunks-affected: 100% }")]
    [TestCase("strategies: hcu, change: { chunks-affected: 0%, bug: { chunks-affected: 100% } }")]
    public void New_rules_without_coordination_diverge_and_so_does_a_bug(string study) =>
        Assert.That(Simulate(Runs($"{study}, {Across}")[0]).Measured["manifest-restarts"], Is.GreaterThan(0));

    [Test]
    public void Joiners_arrive_with_their_image_before_and_after_activation_and_the_waves_cross_the_switchover()
    {
        PlannedRun run = Runs($"strategies: protocol-version, {Across}, joiners: {{ share: 30% }}")[0];
        (_, Trace trace) = Simulate(run);
        SimTime activation = PlannedLength.TimeOf(ActivationOf(run), run.Set);
        var joiners = run.Spec.Nodes.Index().Where(node => node.Item.FirstEpoch > 0).ToArray();
        Assert.That(trace.Joins.Select(join => (join.Node, join.Image, IsLate: join.At > activation)), Is.EquivalentTo(
            joiners.Select(node => (node.Index, run.Spec.Upgrade!.Initial[node.Index], node.Item.FirstEpoch == 2))));
        Assert.That(trace.Joins.Select(join => (join.Image, join.At > activation)).Distinct().Count(), Is.EqualTo(4));
        Assert.That(trace.Joins.Select(join => join.At), Has.All.InRange(run.Scenario.DivergenceWindow!.From,
            run.Scenario.DivergenceWindow.Until));
        SimTime[] restarts = [.. Steps(run.Spec).Select(step => step.Down)];
        Assert.That(trace.Epochs.Keys, Is.EqualTo([0, 1, 2]));
        Assert.That(trace.Epochs[1], Is.InRange(restarts.Min(), restarts.Max()));
    }

    [Test]
    public void Frequent_restarts_do_not_break_the_DKG()
    {
        PlannedRun run = Runs($"strategies: protocol-version, {Across}, restarts: {{ every: 2m }}")[0];
        Assert.That(Simulate(run).Trace.Epochs.Keys, Is.EqualTo([0, 1]));
        UpgradeSpec upgrade = run.Spec.Upgrade!;
        upgrade = upgrade with { Operators = upgrade.Operators with { QuietDkg = false } };
        Assert.That(Simulate(run with { Spec = run.Spec with { Upgrade = upgrade } }).Trace.Epochs.Keys,
            Is.EqualTo([0]));
    }

    [Test]
    public void The_expanded_file_has_the_same_runs()
    {
        string study = Text($"{Across}, restarts: {{}}, restores: {{ every: 10m }}, joiners: {{}}", "faults:");
        using Written files = new Written().With("s.yaml", study);
        using StringWriter output = new();
        Assert.That(CommandLine.Run(["plan", files.PathOf("s.yaml"), "--expand"], output, output), Is.Zero);
        Assert.That(output.ToString(), Does.Not.Contain("upgrade-study"));
        IReadOnlyList<PlannedRun> expanded = Plan.Of(ScenarioFile.Of("e.yaml", output.ToString()));
        IReadOnlyList<PlannedRun> written = Plan.Of(files.Load());
        Assert.That(
            expanded.Select(run => (run.Key, run.InputHash, run.Scenario.DivergenceWindow, run.Scenario.MayHalt)),
            Is.EqualTo(written.Select(run => (run.Key, run.InputHash, run.Scenario.DivergenceWindow, true))));
        Assert.That(Simulation.Run(expanded[0].Spec, []).Digest,
            Is.EqualTo(Simulation.Run(written[0].Spec, []).Digest));
    }

    private static (Measurement Measured, Trace Trace) Simulate(PlannedRun run)
    {
        RunObserver metrics = new(run.Key, run.Spec, run.Scenario.WarmupViews);
        Trace trace = new();
        return (metrics.Measure(Simulation.Run(run.Spec, [metrics, trace])), trace);
    }

    private sealed class Trace : IProbe
    {
        private readonly Dictionary<int, int> running = [];

        public List<(int Node, int Image, SimTime At)> Joins { get; } = [];

        /// <summary>When the first block of each epoch was finalized.</summary>
        public SortedDictionary<int, SimTime> Epochs { get; } = [];

        public void On(in TraceEvent entry)
        {
            int node = entry.Node.Index;
            if (entry.Notice is Notice.Runs runs) running[node] = runs.Image;
            if (entry.Notice is Notice.Bootstrapped) Joins.Add((node, running[node], entry.At));
            if (entry.Notice is Notice.Finalized { Block.State: { } state })
                Epochs.TryAdd((int)state.EpochCounter, entry.At);
        }
    }
}
