namespace FlowSim.Tests.Upgrades;

/// <summary>What operators do about incidents, in whole networks. Consensus nodes are 0 to 3, execution nodes 8 to 11,
/// verification nodes 12 to 17; a block every 0.8 seconds.</summary>
internal sealed class RecoveryTests
{
    private const long Second = SimDuration.NanosecondsPerSecond;
    private const int Old = 0;
    private const int New = 1;

    private static readonly NodeSet Everybody = new(20, Enumerable.Range(0, 20));
    private static readonly RecoveryStep AlignVersions = new(Everybody, SimDuration.Zero, Old, null);

    /// <summary>Two execution nodes and half of the verifiers have the new image, so both results are approved. Leaders
    /// end themselves until there is no quorum, again after each restart.</summary>
    [TestCase(false)]
    [TestCase(true)]
    public void Consensus_comes_back_when_versions_are_aligned_and_the_evidence_is_removed(bool isRepaired)
    {
        List<TraceEvent> run = Run([8, 9, 12, 13, 14], isRepaired ? new RecoveryPlan(Alarm.NoFinalBlock,
        [
            AlignVersions, Mend(Remedy.RollBack, 8, 9, 10, 11), Mend(Remedy.VerifyAgain, 12, 13, 14, 15, 16, 17),
            Mend(Remedy.ClearForkEvidence, 0, 1, 2, 3) with { After = SimDuration.FromSeconds(10) },
        ]) : null);
        Assert.That(run.Who<Notice.ExecutionFork>(), Has.Length.EqualTo(2));
        (ulong final, ulong isSealed) = run.Reached();
        if (!isRepaired)
        {
            Assert.That(final, Is.LessThan(60));
            return;
        }

        Assert.That(run.Select(e => e.Notice).OfType<Notice.IncidentNoticed>().Count(), Is.EqualTo(1));
        Assert.That(run.Who<Notice.Mended>(), Is.EqualTo(new[] { 0, 1, 2, 3, 8, 9, 12, 13, 14, 15, 16, 17 }),
            "the other two execution nodes are right");
        Assert.That(final, Is.GreaterThan(150));
        Assert.That(isSealed, Is.GreaterThan(final - 40));
    }

    /// <summary>All verifiers find fault with right chunks until they have the old image and look again.</summary>
    [Test]
    public void Sealing_comes_back_when_chunks_are_verified_again()
    {
        int[] verifiers = [12, 13, 14, 15, 16, 17];
        RecoveryPlan install = new(Alarm.NoSeal, [AlignVersions]);
        List<TraceEvent> blind = Run(verifiers, install);
        List<TraceEvent> repaired = Run(verifiers, install with
        {
            Steps = [AlignVersions, Mend(Remedy.VerifyAgain, verifiers)],
        });
        Assert.That(blind.Reached().Sealed, Is.Zero, "a verdict is for good");
        Assert.That(repaired.Reached().Sealed, Is.GreaterThan(repaired.Reached().Final - 40));
    }

    [Test]
    public void Emergency_sealing_needs_no_verifier()
    {
        List<TraceEvent> run = Run([12, 13, 14, 15, 16, 17],
            new RecoveryPlan(Alarm.NoSeal, [Mend(Remedy.EmergencySealing, 0, 1, 2, 3)]));
        (ulong final, ulong isSealed) = run.Reached();
        Assert.That(final, Is.GreaterThan(150));
        Assert.That(final - isSealed, Is.InRange(100, 130), "it begins 100 blocks behind finality");
    }

    /// <summary>The execution node diverges, its own check ends it, and it is rolled back with the old image.</summary>
    [Test]
    public void A_failed_node_is_repaired_alone()
    {
        List<TraceEvent> run = Run([8], new RecoveryPlan(Alarm.NodeFailure,
            [AlignVersions, Mend(Remedy.RollBack, 8, 9, 10, 11)]));
        Assert.That(run.Who<Notice.Diverged>(), Is.EqualTo(new[] { 8 }));
        Assert.That(run.At<Notice.Diverged>(8), Has.Count.EqualTo(1), "and never again");
        Assert.That(run.Who<Notice.Mended>(), Is.EqualTo(new[] { 8 }));
        ExecutionResult last = run.At<Notice.Executed>(8)[^1].Result;
        Assert.That(run.At<Notice.Executed>(9).Select(n => n.Result.Id), Does.Contain(last.Id), "it is right again");
    }

    /// <summary>It stops the chain for longer than anybody would wait.</summary>
    [TestCase(Alarm.NoFinalBlock)]
    [TestCase(Alarm.NoSeal)]
    public void A_spork_is_no_incident(Alarm alarm)
    {
        List<TraceEvent> run = Run([], new RecoveryPlan(alarm, [AlignVersions]),
            new SporkUpgrade(new SporkPlan(New, SimTime.FromSeconds(30), SimDuration.FromSeconds(45))));
        Assert.That(run.Select(e => e.Notice).OfType<Notice.Sporked>().Count(), Is.EqualTo(1));
        Assert.That(run.Select(e => e.Notice).OfType<Notice.IncidentNoticed>(), Is.Empty);
    }

    /// <summary>The node fails a second before, and its operator would install the old image a few seconds later.
    /// </summary>
    [Test]
    public void A_spork_ends_the_incidents_before_it()
    {
        RecoveryPlan install = new(Alarm.NodeFailure, [AlignVersions]);
        SimTime failed = Run([8], install).First(e => e.Notice is Notice.IncidentNoticed).At;
        List<TraceEvent> run = Run([8], install, new SporkUpgrade(
            new SporkPlan(New, failed + SimDuration.FromSeconds(1), SimDuration.FromSeconds(20))));
        Assert.That(run.First(e => e.Notice is Notice.IncidentNoticed).At, Is.EqualTo(failed));
        Assert.That(run.At<Notice.Runs>(8)[^1].Image, Is.EqualTo(New));
    }

    private static RecoveryStep Mend(Remedy what, params int[] nodes) =>
        new(new NodeSet(20, nodes), SimDuration.Zero, null, what);

    /// <summary>Some nodes begin with the new image, under which every chunk comes out otherwise. The rule for forks is
    /// that of before February 2026, and restarts take two seconds.</summary>
    private static List<TraceEvent> Run(int[] early, RecoveryPlan? recovery, Strategy? strategy = null)
    {
        RunSpec spec = StrategyWorld.Spec(strategy ?? new RollingUpgrade(), StrategyWorld.TheBoundary,
            StrategyWorld.Upgrade with
            {
                Initial = StrategyWorld.Initial(Old, New, early),
                Operators = StrategyWorld.Upgrade.Operators with
                {
                    Downtime = Quantiles.Constant(2 * Second),
                    SwapDelay = Quantiles.Constant(Second),
                },
                Recoveries = recovery is null ? [] :
                [recovery with { For = SimDuration.FromSeconds(15), Diagnosis = Quantiles.Constant(5 * Second) }],
            });
        return StrategyWorld.Run(spec with { Stop = new StopCondition(new View(350), SimTime.FromSeconds(240)) });
    }
}
