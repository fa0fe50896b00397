using MathNet.Numerics.Distributions;
using static System.FormattableString;
using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>A study observes one period of real time, whatever its compression factor and its number of waves.
/// </summary>
public sealed class ObservationPeriodTests
{
    private const string Network = "nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }";

    [TestCase("1d", "", "", 12)]
    [TestCase("1d", ", across: epoch-switchover", "joiners: {}", 12)]
    [TestCase("1d", "", "joiners: {}, restarts: { every: 10d }", 12)]
    [TestCase("1d", ", staged: 2d", "restores: { every: 30d, backup-age: 30h }", 30)]
    [TestCase("2d", "", "restores: { every: 30d, backup-age: 1h..1d }, operators: { swap-delay: 20m }, "
        + StoppingVerifiers, 24)]
    public void The_window_depends_on_neither_factor_nor_waves(string over, string rollout, string more, int hours)
    {
        (int Waves, string Factor)[] variants = [(1, "1"), (1, "7"), (1, "auto"), (8, "auto"), (3, "auto")];
        PlannedRun[] runs = [.. variants.Select(variant => Runs(Invariant(
            $"strategies: hcu, rollout: {{ waves: {variant.Waves}, over: {over}{rollout} }}, ")
            + $"time-compression: {variant.Factor}, {more}")[0])];
        int FactorOf(PlannedRun run) => run.Scenario.Compression?.Factor ?? 1;
        double[] Real(Func<PlannedRun, SimTime> time) =>
            [.. runs.Select(run => time(run).TotalSeconds * FactorOf(run))];
        Assert.That(runs.Select(FactorOf), Is.Unique);
        foreach (double[] ends in (double[][])
            [Real(run => run.Scenario.DivergenceWindow!.From), Real(run => run.Scenario.DivergenceWindow!.Until)])
            Assert.That(ends, Has.All.EqualTo(ends[0]).Within(0.0005));
        foreach (PlannedRun run in runs)
        {
            double blocks = run.Scenario.DivergenceWindow!.LastHeight!.Value - ActivationOf(run) + 1;
            Assert.That(blocks, Is.EqualTo(hours * 3_600 / 0.8 / FactorOf(run)).Within(1), "blocks under new rules");
        }
    }

    [Test]
    public void A_rollout_too_short_for_automatic_compression_has_one_window_too()
    {
        static SimTime Until(int factor) => Runs(Invariant($"rollout: {{ waves: 1, over: 40m }}, ")
            + Invariant($"time-compression: {factor}"))[0].Scenario.DivergenceWindow!.Until;
        Assert.That(4 * Until(4).TotalSeconds, Is.EqualTo(Until(1).TotalSeconds).Within(0.0005));
    }

    [Test]
    public void A_duration_that_ends_in_the_window_is_extended_with_a_note()
    {
        IReadOnlyList<PlannedRun> runs = Runs("rollout: { over: 3h }, time-compression: 1", "duration: 4h");
        Assert.That(runs[0].Spec.Stop.Time, Is.GreaterThan(runs[0].Scenario.DivergenceWindow!.Until));
        Assert.That(Warnings(runs).Single(), Does.Contain("instead of the 'duration'"));
    }

    [Test]
    public void A_window_that_ends_before_the_activation_has_a_note() => Assert.That(
        Warnings(Runs("rollout: { over: 1d }", "divergence-window: 0s..20h")).Single(), Does.Contain("at 26.4"));

    [Test]
    public void A_last_height_beyond_the_duration_is_refused()
    {
        var file = ScenarioFile.Of("s.yaml", Text("strategies: hcu"));
        string text = ExpandedFile.TextOf(file, file.Scenarios).Replace("last-height: ", "last-height: 9");
        Assert.That(() => ScenarioFile.Of("e.yaml", text),
            Throws.InstanceOf<ScenarioException>().With.Message.Contain("the last height must not be greater"));
    }

    /// <summary>The release executes a block in twice the block time, so it ends the window far behind.</summary>
    [Test]
    public void A_run_goes_on_until_the_blocks_of_the_window_are_executed()
    {
        PlannedRun run = Runs("strategies: hcu, change: { chunks-affected: 0%, processing: { execute-block: 1600ms } }",
            Network)[0];
        Measurement measured = Measured(run);
        Assert.That(measured.Upgrade!.End, Is.GreaterThan(run.Spec.Stop.Time + SimDuration.FromSeconds(120)));
        Assert.That(measured.Divergence!.Heights!.Sealed, Is.AtLeast(run.Scenario.DivergenceWindow!.LastHeight!.Value));
    }

    /// <summary>The operators swap the image only after the window's end.</summary>
    [Test]
    [Long]
    public void A_block_of_the_window_counts_whenever_it_is_executed()
    {
        DivergenceResult result = Simulate.Yaml(Text("strategies: hcu, rollout: { waves: 1, over: 20m }, change: "
            + "{ chunks-affected: 0%, bug: { chunks-affected: 100% } }, operators: { swap-delay: 11m }, "
            + StoppingVerifiers, Network, LightLoad))
            .Scenarios[0].Divergence!;
        RoleDivergence execution = result.Arms[0].Find(Role.Execution)!;
        Assert.That(result.Arms[0].Cases.Where(windowed => windowed.DivergedInWindow)
            .Select(windowed => windowed.Case.Divergence!.At),
            Has.All.GreaterThan(result.Window.Until));
        Assert.That((execution.Nodes.Events, execution.Find(CaseKind.Upgrade)!.Diverged.Events), Is.EqualTo((2, 2)));
    }

    /// <summary>Under hcu, execution nodes run the bug for half the rollout. A block has its system chunk, and at this
    /// load nearly every transaction is a collection of its own.</summary>
    [TestCase(1)]
    [TestCase(2)]
    [Long]
    public void The_rate_of_a_rare_bug_is_that_of_real_time(int waves)
    {
        (int seeds, int factor) = Sizes.Of((12, 144 / waves), full: (30, 18 / waves));
        const double Share = 0.0001;
        const double Seconds = 1.5 * 3_600;
        double expected = 1 - Math.Pow(1 - Share, Seconds / 0.8 + Seconds * 0.1);
        DivergenceArm arm = Simulate.Yaml(Text(Invariant($"strategies: hcu, rollout: {{ waves: {waves}, over: 3h }}, ")
            + Invariant($"change: {{ chunks-affected: 0%, bug: {{ chunks-affected: {Share:0.####} }} }}, ")
            // At a factor beyond the rule, operators' restarts of verifiers would lengthen the window.
            + Invariant($"time-compression: {factor}, {StoppingVerifiers}"),
            Network, "pipeline: { workload: { rate: 0.1 } }", Invariant($"seeds: 1..{seeds}")))
            .Scenarios[0].Divergence!.Arms[0];
        int runs = arm.Find(Role.Execution)!.Nodes.Events / 2;
        Assert.That(Binomial.CDF(expected, seeds, runs), Is.InRange(0.005, 0.995), Invariant($"{runs} of {seeds}"));
        Assert.That(arm.NodesOutsideWindow, Is.Zero);
    }

    internal static Measurement Measured(PlannedRun run)
    {
        RunObserver observer = new(run.Key, run.Spec, 0);
        return observer.Measure(Simulation.Run(run.Spec, [observer]));
    }
}
