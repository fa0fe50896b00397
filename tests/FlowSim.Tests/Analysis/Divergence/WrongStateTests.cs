using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Divergence;

/// <summary>A start came to a wrong result if its node's state is wrong, however it got there.</summary>
public sealed class WrongStateTests
{
    private ToldUpgrade run = null!;
    private Block one = null!;

    /// <summary>Node 8 executes a block by the old rules and stops; node 9 is right.</summary>
    [SetUp]
    public void Diverge()
    {
        run = new ToldUpgrade();
        run.Start((8, 1), (9, 0), (10, 0));
        one = run.Finalize();
        run.Execute(8, 1, one).Execute(9, 0, one).Stop(8);
    }

    [Test]
    public void Who_restarts_with_a_wrong_state_is_wrong_whatever_software_it_has()
    {
        run.Start(8, 0, head: 1, isRestart: true);
        Assert.That(run.Starts[^1] is { HasDiverged: true, DivergenceHeight: 1, IsExposed: false });
        run.Execute(8, 0, run.Finalize()).End();
        Assert.That(Wrong(), Is.EqualTo((2, 2)), "the first start counts like the second");
    }

    [Test]
    public void Who_gets_its_state_anew_is_not()
    {
        run.Say(8, new Notice.Mended(Remedy.RollBack)).Start(8, 0, head: 1, isRestart: true).Stop(8);
        run.Say(8, new Notice.Restored(new Height(1), new Height(1))).Start(8, 0, head: 1, isRestart: true).Stop(8);
        run.Start(8, 0, isRestart: true).End();
        Assert.That(Wrong(), Is.EqualTo((1, 1)), "rolled back, restored, wiped");
    }

    /// <summary>The backup is from after the first wrong block: its first step tells.</summary>
    [Test]
    public void A_backup_can_be_wrong_too()
    {
        run.Say(8, new Notice.Restored(new Height(1), new Height(1))).Start(8, 0, head: 1, isRestart: true);
        run.Execute(8, 0, run.Finalize()).End();
        Assert.That(run.Starts[^1] is { HasDiverged: true, DivergenceHeight: 2, InheritedResults: 1 });
    }

    /// <summary>The first process is found while it runs, and the third finds itself; nobody looks at the last.
    /// </summary>
    [Test]
    public void Who_restarts_with_a_state_that_is_known_to_be_wrong_is_not_unnoticed()
    {
        run.Start(8, 0, head: 1, isRestart: true).Stop(8).Start(8, 0, head: 1, isRestart: true);
        Assert.That(run.Starts.Count(start => start.IsUndetected), Is.EqualTo(3));
        run.Say(8, new Notice.Diverged(run.SealOf(9, one), default)).Stop(8, StopCause.Failure);
        run.Start(8, 0, head: 1, isRestart: true).End();
        Assert.That(Wrong(), Is.EqualTo((4, 0)));
    }

    [Test]
    public void A_node_is_not_back_with_the_state_over_which_it_ends_each_time()
    {
        run.Execute(10, 0, one);
        run.Start(8, 0, head: 1, isRestart: true).Execute(8, 0, run.Finalize());
        Assert.That(NotBack(), Is.EqualTo(1), "11 never started");
        run.Say(8, new Notice.Diverged(run.SealOf(9, one), default)).Stop(8, StopCause.Failure);
        Block next = run.Finalize();
        run.Start(8, 0, head: 1, isRestart: true).Execute(8, 0, next);
        Assert.That(NotBack(), Is.EqualTo(2));
        run.Stop(8).Say(8, new Notice.Restored(new Height(1), new Height(1)));
        run.Start(8, 0, head: 1, isRestart: true).Execute(8, 0, next, history: 8);
        Assert.That(NotBack(), Is.EqualTo(2), "the backup was wrong as well");
    }

    [TestCase(10, 1)]
    [TestCase(11, 2)]
    public void A_node_is_back_once_it_has_caught_up(int newest, int notBack)
    {
        run.Execute(10, 0, one);
        for (int height = 2; height <= newest; height++) run.Execute(9, 0, run.Finalize());
        run.Start(8, 0, head: 1, isRestart: true).Execute(8, 0, one, history: 9);
        Assert.That(NotBack(), Is.EqualTo(notBack));
    }

    /// <summary>One of four execution nodes has the old rules, which differ on every chunk, and gets the new ones late.
    /// Nobody repairs its state, so that its own check ends it again and again.</summary>
    [Test]
    public void A_late_node_stays_wrong()
    {
        PlannedRun late = Plan.Of(Written.Load("""
            format: 2
            scenarios:
              - name: late
                question: How many starts come to a wrong result?
                profile: mainnet-2025
                nodes: { consensus: 4, collection: 1, execution: 4, verification: 4, access: 1 }
                pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
                epoch: { views: 1500, target-view-time: 800ms }
                upgrade:
                  images:
                    - { name: new, version: 0.42.0 }
                    - { name: old, version: 0.41.0, behaviours: [ { name: old-rules, sensitivity: 1 } ] }
                  initial: [ { image: old, of: { nodes: [execution-003] } } ]
                  rollouts: [ { image: new, of: { nodes: [execution-003] }, from: 130s } ]
                  operators: { downtime: 10s }
                seeds: 1
                duration: { time: 240s }
                sets: [ { name: base } ]
            """)).Single();
        RunObserver observer = new(new RunKey("late", "base", 1), late.Spec, 0);
        Measurement measured = observer.Measure(Simulation.Run(late.Spec, [observer]));
        Assert.Multiple(() =>
        {
            Assert.That(measured["manifest-restarts"], Is.EqualTo(measured.Starts.Count(
                start => start.Node is "execution-003")).And.GreaterThan(2));
            Assert.That(measured["undetected"], Is.Zero);
            Assert.That(measured["executors-not-back"], Is.EqualTo(1));
        });
    }

    private (double, double) Wrong() => (Figure("manifest-restarts"), Figure("undetected"));

    private double NotBack() => Figure("executors-not-back");

    private double Figure(string name)
    {
        MetricSheet sheet = new();
        run.Report(sheet);
        return sheet.Measured(DivergenceMetrics.All).Single(value => value.Name.Equals(name, StringComparison.Ordinal))
            .Value;
    }
}
