using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Upgrades;

/// <summary>A spork starts a new epoch from the last sealed state, whatever halted the network.</summary>
public sealed class SporkRecoveryTests
{
    private const string LongEpoch = "staking-views: 900, dkg-phase-views: 20";
    private const string Fork =
        ", bugs: [ { name: b, chance: 1, effect: random-result, from-height: 20, below-height: 21 } ]";

    [TestCase("")]
    [TestCase("faults: [ { crash: { role: collection }, during: 40s..45s, loses: everything } ]")]
    public void After_an_execution_fork_it_seals_no_diverged_result(string faults)
    {
        Run run = new(110, spork: 60, LongEpoch, faults, Fork, collectors: 1);
        Assert.That(run.Spork.FirstExecuted.Value, Is.EqualTo(20));
        Assert.That(run.Measured.Divergence!.WrongSealAt, Is.Null);
        Assert.That(run.Measured["diverged-nodes"], Is.EqualTo(3), "the fork before the spork still counts");
        Assert.That(run.Measured["lone-execution-forks"] + run.Measured["split-execution-forks"], Is.GreaterThan(0));
        run.AssertRecovered();
    }

    [Test]
    public void After_lost_beacon_keys_it_hands_out_new_ones()
    {
        Run run = new(110, spork: 60, LongEpoch,
            "faults: [ { crash: { role: consensus, count: 3 }, during: 20s..25s, loses: keys } ]");
        SimTime[] final = [.. run.Trace.Where(entry => entry.Notice is Notice.Finalized).Select(entry => entry.At)];
        Assert.That(final.Where(at => at.TotalSeconds is > 25 and < 75), Is.Empty);
        Assert.That(final.First(at => at.TotalSeconds > 25).TotalSeconds, Is.InRange(75, 85));
        run.AssertRecovered();
    }

    /// <summary>Two of four collection nodes miss their root block vote. The epoch after the spork's is prepared by
    /// an ordinary DKG, and the spork's ends on its own schedule.</summary>
    [Test, Long]
    public void It_ends_epoch_fallback_mode_and_later_epochs_follow()
    {
        Run run = new(520, spork: 250, "staking-views: 50, dkg-phase-views: 40",
            "faults: [ { crash: { role: collection, count: 2 }, during: 20s..230s } ]", views: 250);
        double since = run.Trace.First(entry => entry.Notice
            is Notice.StateChanged { After: KeyValueSnapshot { Epochs.IsFallback: true } }).At.TotalSeconds;
        Assert.That(run.Measured["fallback-time"], Is.EqualTo(250 - since).Within(1e-6));
        Assert.That(run.Last.State!.EpochCounter, Is.EqualTo(2));
        Assert.That((run.Measured["epoch-switchovers"], run.Measured["dkg-shares"]), Is.EqualTo((1, 1)));
        Assert.That(run.Measured["worst-epoch-end-error"], Is.InRange(-2, 2));
        run.AssertRecovered();
    }

    /// <summary>The setup event is emitted at view 50, the commit at about 190, and the epoch ends at 250.</summary>
    [Test, Long]
    public void It_replaces_whatever_was_prepared_of_the_next_epoch([Values(42, 100, 175, 201)] int at)
    {
        Run run = new(at + 260, at, "staking-views: 50, dkg-phase-views: 40, "
            + "members: [ { of: { nodes: [consensus-005, execution-003] }, joins: 1 } ]", "", views: 250);
        Assert.That((run.Measured["fallback-time"], run.Measured["dkg-success"]), Is.EqualTo((0, 1)));
        Assert.That(run.Last.State!.EpochCounter, Is.EqualTo(run.Spork.Root.State!.EpochCounter + 1));
        run.AssertRecovered();
    }

    /// <summary>A DKG with its margins takes views 30 to 190 of an epoch of 200 s. The new one begins at 110 s.
    /// </summary>
    [Test]
    public void Quiet_DKG_periods_follow_the_new_schedule()
    {
        RunSpec spec = PlanOf(300, 100, "staking-views: 50, dkg-phase-views: 40", "", "", 250, 4).Spec;
        UpgradeSpec upgrade = spec.Upgrade!;
        spec = spec with { Upgrade = upgrade with { Operators = upgrade.Operators with { QuietDkg = true } } };
        Assert.That(DkgPeriods.QuietPeriods(spec, Role.Consensus, SimTime.FromSeconds(300))
            .Select(pause => (pause.From.TotalSeconds, pause.Until.TotalSeconds)), Is.EqualTo([(24, 100), (134, 262)]));
    }

    private static PlannedRun PlanOf(
        int seconds, int spork, string protocol, string faults, string bugs, int views, int collectors) =>
        Plan.Of(Written.Load(string.Create(CultureInfo.InvariantCulture, $$"""
            format: 2
            scenarios:
              - name: spork
                question: Does a spork recover the network?
                profile: mainnet-2026
                nodes: { consensus: 5, collection: {{collectors}}, execution: 3, verification: 3, access: 1 }
                seeds: [1]
                duration: {{seconds}}s
                pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
                epoch: { views: {{views}}, target-view-time: 800ms }
                protocol: { {{protocol}}, safety-threshold: 20, extension-views: 100 }
                {{faults}}
                upgrade:
                  images: [ { name: old, version: 0.41.0{{bugs}} }, { name: new, version: 0.42.0 } ]
                  strategy: { name: spork, image: new, at: {{spork}}s, preparation: 10s }
                  operators: { downtime: 5s, swap-delay: 5s }
            """)))[0];

    /// <summary>A run with all invariants, whose nodes restart 15 s after the spork.</summary>
    private sealed class Run
    {
        public Run(int seconds, int spork, string protocol, string faults, string bugs = "", int views = 1_000,
            int collectors = 4)
        {
            PlannedRun run = PlanOf(seconds, spork, protocol, faults, bugs, views, collectors);
            RunObserver observer = new(run.Key, run.Spec, 0);
            Trace = StrategyWorld.Run(run.Spec, observer);
            Measured = observer.Measure();
        }

        public List<TraceEvent> Trace { get; }

        public Measurement Measured { get; }

        public Notice.Sporked Spork => Trace.Select(entry => entry.Notice).OfType<Notice.Sporked>().Single();

        public Block Last => Trace.Select(entry => entry.Notice).OfType<Notice.Finalized>().Last().Block;

        public void AssertRecovered()
        {
            var state = (KeyValueSnapshot)Spork.Root.State!;
            Assert.That((state.Epochs.Phase, state.Epochs.Current.FirstView),
                Is.EqualTo((EpochPhase.Staking, Spork.Root.View)));
            Assert.That(Trace.Reached().Sealed, Is.GreaterThan(Spork.Root.Height.Value + 10));
            Assert.That(Trace.Reached().Final - Trace.Reached().Sealed, Is.LessThan(20));
        }
    }
}
