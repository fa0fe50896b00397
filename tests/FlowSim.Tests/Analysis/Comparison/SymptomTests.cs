using static FlowSim.Analysis.Comparison.SymptomKind;
using static FlowSim.Tests.Divergence.MadeUpRuns;

namespace FlowSim.Tests.Analysis;

/// <summary>The thresholds of symptoms, what explains them, and their real lengths, on made-up runs.</summary>
public sealed class SymptomTests
{
    /// <summary>Swap delays shrank with the schedule; downtimes reached their floor.</summary>
    private static readonly RealClock Compressed = new(96, Downtime: 12, SwapDelay: 96);

    private static readonly PauseBudget FiveMinutes = new(WaitKind.SwapDelay, Seconds(290), Seconds(10));

    [TestCase(59, 0)]
    [TestCase(60, 1)]
    public void A_stall_counts_from_a_minute(long seconds, int symptoms) =>
        Assert.That(Symptoms.Detect(With(Stalled(StalledStage.Execution, 100, seconds))), Has.Count.EqualTo(symptoms));

    [Test]
    public void A_plan_excuses_only_its_length()
    {
        Measurement planned = With(Stalled(StalledStage.Execution, 100, 330) with { Planned = FiveMinutes });
        Assert.That(Symptoms.Detect(planned), Is.Empty);
        Assert.That(Symptoms.PlannedPause(planned), Is.EqualTo(330));

        Measurement late = With(Stalled(StalledStage.Execution, 100, 370) with { Planned = FiveMinutes });
        Assert.That(Symptoms.Detect(late).Single().Size, Is.EqualTo(new CensoredValue(370)));
        Assert.That(Symptoms.PlannedPause(late), Is.Null);
    }

    [Test]
    public void A_pause_that_ends_in_a_halt_is_not_called_planned()
    {
        Measurement paused = With(new Stall(StalledStage.Execution, SimTime.FromSeconds(100), Seconds(140), true)
        { Planned = FiveMinutes });
        Assert.That(Symptoms.PlannedPause(paused with { UnsealedSince = SimTime.FromSeconds(100) }), Is.Null);
    }

    [TestCase(100, 210, true)]
    [TestCase(100, 270, false)]
    [TestCase(400, 70, false)]
    public void A_stall_of_finalization_explains_only_as_long_a_stall_of_sealing(long from, long seconds, bool follows)
    {
        Measurement run =
            With(Stalled(StalledStage.Finalization, 100, 200), Stalled(StalledStage.Sealing, from, seconds));
        Assert.That(Judged(run), Is.EqualTo([(FinalizationStall, false), (SealingStall, follows)]));
    }

    [Test]
    public void A_halt_hides_no_earlier_stall()
    {
        Measurement run = With(Stalled(StalledStage.Finalization, 100, 70),
            new Stall(StalledStage.Sealing, At(500), Seconds(500), true),
            new Stall(StalledStage.Execution, At(495), Seconds(505), true)) with
        { UnsealedSince = At(500) };
        Assert.That(Judged(run),
            Is.EqualTo([(SymptomKind.Halt, false), (FinalizationStall, false), (SymptomKind.ExecutionStall, true)]));
    }

    [TestCase(new[] { 0.13, 0.02, 0.03 }, 1)]
    [TestCase(new[] { 0.21, 0, 0 }, 1)]
    [TestCase(new[] { 0.13, 0.15, 0.05 }, 2)]
    public void Unsealed_transactions_count_from_10_percent_of_each_run(double[] shares, int runs) =>
        Assert.That(Symptoms.Detect([.. shares.Select(share => With(Unsealed(share)))])
            .Sum(symptom => symptom.ByRun.Count), Is.EqualTo(runs));

    [TestCase(0.22, true)]
    [TestCase(0.8, false)]
    public void A_stall_explains_only_its_share_of_the_transactions(double share, bool follows) => Assert.That(
        Judged(With(Unsealed(share) with { Stalls = [Stalled(StalledStage.Sealing, 100, 150)] })),
        Is.EqualTo([(SealingStall, false), (UnsealedTransactions, follows)]));

    [Test]
    public void An_overload_explains_the_lag_of_execution_but_not_that_of_another_node()
    {
        Health overloaded = Unsealed(0.5) with { LaggingNodes = [new("execution-001", 400, IsWholeRoleBehind: true)] };
        Assert.That(Judged(With(overloaded))[^1], Is.EqualTo((NodesBehind, true)));

        Measurement run =
            With(overloaded with { LaggingNodes = [.. overloaded.LaggingNodes, new("access-001", 150, false)] });
        Assert.That(Judged(run)[^1], Is.EqualTo((NodesBehind, false)));
        Assert.That(Symptoms.Detect(run)[^1].Nodes, Is.EqualTo(["access-001"]));
    }

    [TestCase(0.09, 0)]
    [TestCase(-0.11, 1)]
    public void A_schedule_error_counts_from_10_percent(double error, int symptoms) =>
        Assert.That(Symptoms.Detect(With(new Health { ScheduleError = error })), Has.Count.EqualTo(symptoms));

    [TestCase(WaitKind.SwapDelay, WaitEffect.Blocks, 25 - 20 + 20 * 96, false)]
    [TestCase(WaitKind.Downtime, WaitEffect.Blocks, 25 - 20 + 20 * 12, false)]
    [TestCase(WaitKind.SwapDelay, WaitEffect.BlocksByOverlap, 25 - 20 + 20 * 96, false)]
    [TestCase(WaitKind.Downtime, WaitEffect.BlocksByOverlap, 25, true)]
    [TestCase(WaitKind.SwapDelay, WaitEffect.BacksOff, 25, true)]
    public void A_stall_grows_by_what_its_wait_lost(object kind, object effect, double seconds, bool isUnderstated)
    {
        Stall stall = Stalled(StalledStage.Sealing, 100, 25);
        OperatorWait wait = new(StalledStage.Finalization, (WaitKind)kind, (WaitEffect)effect, At(101), At(121));
        Measurement run =
            With(new Health { Stalls = [stall], OperatorWaits = [wait, wait with { Stage = StalledStage.Execution }] });
        Assert.That(RealLengths.Compute(run, stall), Is.EqualTo(new RealLength(25, false)));

        run = Symptoms.WithSymptomCount(run, Compressed);
        Assert.That(RealLengths.Compute(run, stall),
            Is.EqualTo(new RealLength(new(seconds, isUnderstated ? CensoringKind.AtLeast : CensoringKind.None),
                isUnderstated)));
        Assert.That(run["symptoms"], Is.EqualTo(isUnderstated ? 0 : 1));
    }

    [Test]
    public void A_wait_stretches_neither_an_earlier_stage_nor_a_stall_that_ended_first()
    {
        OperatorWait wait = new(StalledStage.Execution, WaitKind.SwapDelay, WaitEffect.Blocks, At(100), At(130));
        Stall[] stalls = [Stalled(StalledStage.Finalization, 110, 25), Stalled(StalledStage.Sealing, 105, 10)];
        Measurement run = With(new Health { Stalls = stalls, OperatorWaits = [wait] });
        Assert.That(Symptoms.Detect(Symptoms.WithSymptomCount(run, Compressed)), Is.Empty);
    }

    [Test]
    public void An_older_record_gives_what_it_has_and_counts_nothing()
    {
        Measurement run = Symptoms.WithSymptomCount(Released.MigratedRecord.Complete(Run([]) with
        {
            Values = [new("fallback-time", 90), new("tx-unfinished", 0.4), new("chunk-faults", 0)],
            Outages = new(Seconds(900), SimDuration.Zero),
        }), Compressed);
        Assert.That(Judged(run),
            Is.EqualTo([(FinalizationStall, false), (EpochFallback, false), (UnsealedTransactions, true)]));
        Assert.That((Symptoms.Detect(run)[0].Size, Symptoms.Detect(run)[0].IsUnderstated),
            Is.EqualTo((new CensoredValue(900, CensoringKind.AtLeast), true)));
        Assert.That((Symptoms.AreStored(run), run["symptoms"]), Is.EqualTo((false, (double?)null)));
        Assert.That(run.NotStoredParts, Does.Contain(NotStored.ExecutionStalls).And.Contain(NotStored.NodesBehind));
    }

    [Test]
    public void The_count_of_symptoms_shares_the_error_rate_of_the_other_metrics()
    {
        Assert.That(PValues(isCounted: true).Single() / PValues(isCounted: false).Single(), Is.EqualTo(2).Within(1e-9));

        static double[] PValues(bool isCounted)
        {
            Measurement[] runs =
            [
                .. from set in Enumerable.Range(0, 2)
                   from seed in Enumerable.Range(1, 20)
                   let run = With(new Health { StuckNodes = set == 1 && seed > 3 ? ["access-001"] : [] }) with
                   {
                       Key = new RunKey("made-up", set == 0 ? "a" : "b", (ulong)seed),
                       Values = [new("collection-outage", set * (60 + seed))],
                   }
                   select isCounted ? Symptoms.WithSymptomCount(run, null) : run,
            ];
            return [.. StudyComparison.Of(runs, Criteria.Default).Metrics
                .Single(compared => compared.Metric == CollectionWatch.LongestOutage)
                .Others.Select(verdict => verdict.AdjustedP)];
        }
    }

    [Test]
    public void Every_kind_has_a_finding() => Assert.That(
        SymptomKinds.All.Select(row => row.Code).Distinct(),
        Is.SubsetOf(FindingCatalogue.All.Select(rule => rule.Code)));

    [Test]
    public void Records_and_shards_keep_every_indicator()
    {
        Health health = new()
        {
            End = At(1_000),
            HasIncorrectSeal = true,
            IncorrectSeals = 2,
            UnverifiedSeals = 3,
            Stalls =
            [
                Stalled(StalledStage.Execution, 1, 70) with { Planned = FiveMinutes },
                Stalled(StalledStage.Collection, 2, 80),
            ],
            OperatorWaits = [new(StalledStage.Sealing, WaitKind.SwapDelay, WaitEffect.BlocksByOverlap, At(3), At(4))],
            FallbackSeconds = new CensoredValue(5, CensoringKind.AtLeast),
            UnsealedShare = 0.25,
            LateShare = 0.125,
            WorstTransactionLoss = new(0.06, new(SimTime.FromSeconds(30), SimTime.FromSeconds(150))),
            WorstScriptLoss = new(0.5),
            Repairs = [new(At(6), At(7)), new(At(8), null)],
            RealTimeBlocks = new(At(9), At(10), At(11)),
            Crashes = [new("execution-002", CrashCause.Bug, 3)],
            Keyless = new(2, 10),
            StuckNodes = ["access-001"],
            LaggingNodes = [new("execution-001", 120, true)],
            Drift = -0.1,
            ScheduleError = 0.2,
        };
        RunRecord record = new("id", "build", "digest", [], At(1_000).Nanoseconds, 1, 1, 1, With(health));
        PackedRun shard = new("build", []);
        foreach (RunRecord read in (RunRecord[])
            [RecordText.Read(RecordText.Write(record), default), shard.Read("id", shard.Write(record), default)])
        {
            Health ownHealth = read.Measurement.Health!;
            Assert.That(Lists(ownHealth), Is.EqualTo(Lists(health)));
            ownHealth = ownHealth with { Repairs = health.Repairs, Crashes = health.Crashes };
            Assert.That(
                ownHealth with
                {
                    Stalls = health.Stalls,
                    OperatorWaits = health.OperatorWaits,
                    StuckNodes = health.StuckNodes,
                    LaggingNodes = health.LaggingNodes,
                },
                Is.EqualTo(health));
        }

        static object[] Lists(Health sourceHealth) =>
            [.. sourceHealth.Stalls, .. sourceHealth.OperatorWaits, .. sourceHealth.StuckNodes,
                .. sourceHealth.LaggingNodes,
                .. sourceHealth.Repairs, .. sourceHealth.Crashes];
    }

    private static SimDuration Seconds(long seconds) => SimDuration.FromSeconds(seconds);

    private static Stall Stalled(StalledStage stage, long from, long seconds) =>
        new(stage, At(from), Seconds(seconds), false);

    private static Measurement With(params Stall[] stalls) => With(new Health { Stalls = stalls });

    private static Measurement With(Health health) =>
        Run([]) with { Upgrade = null, Divergence = null, Health = health with { End = At(1_000) } };

    private static (SymptomKind Kind, bool IsConsequence)[] Judged(Measurement run) =>
        [.. Symptoms.Detect(run).Select(symptom => (symptom.Kind, symptom.IsConsequence))];

    private static Health Unsealed(double share) => new() { UnsealedShare = share, WorstTransactionLoss = new(share) };
}
