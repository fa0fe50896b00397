using FlowSim.Tests.Upgrades;

namespace FlowSim.Tests.Analysis;

/// <summary>The stages of the latency budget add up, and a planted delay appears in its own stage.</summary>
public sealed class StageTimesTests
{
    private const string Forks =
        "faults: [ { slow-link: { extra: 2s }, from: { role: consensus, count: 1 }, during: 0s.. } ]";

    private const string NoVerifiers = "faults: [ { crash: { role: verification }, during: 10s.. } ]";

    private static readonly Lazy<LatencyBudget> Usual = new(() => Budget("", ""));

    [Long]
    [TestCase("", "")]
    [TestCase("chunk-request-interval: 100ms", "")]
    [TestCase("required-construction-seal-approvals: 0", "")]
    [TestCase("required-construction-seal-approvals: 2", "")]
    [TestCase("descendant-approval: false", "")]
    [TestCase("emergency-sealing: true", NoVerifiers)]
    [TestCase("", Forks)]
    [TestCase("verify-when-certified: true", Forks)]
    [TestCase("", "liars: [ { twins: { role: consensus, count: 1 } } ]")]
    [TestCase("", "faults: [ { crash: { role: verification }, during: 20s..30s } ]")]
    [TestCase("", "faults: [ { crash: { role: execution }, during: 20s..30s } ]")]
    [TestCase("", "faults: [ { crash: { role: access }, during: 20s..30s } ]")]
    [TestCase("", "faults: [ { crash: { role: collection, count: 1 }, during: 20s..30s } ]")]
    public void Each_transactions_stages_add_up_to_its_time_to_seal(string switches, string more)
    {
        RunSpec spec = Planned(switches, more).Spec;
        var watch = new Watch(spec, singles: 40);
        RunResult result = Simulation.Run(spec, [watch]);
        AssertAddsUp(watch, spec, result.EndedAt);
        Assert.That(result.Digest, Is.EqualTo(Simulation.Run(spec, []).Digest));
    }

    [Long]
    [Test]
    public void The_stages_add_up_in_a_compressed_upgrade()
    {
        PlannedRun run = SmallUpgrade.Planned("""
            format: 2
            scenarios:
              - name: s
                question: Where does the time go?
                profile: mainnet-2026
                nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 2 }
                seeds: [1]
                pipeline: { workload: { rate: 0.5 } }
                upgrade-study: { strategies: [hcu], rollout: { over: 1d }, restarts: { every: 2d } }
            """);
        var watch = new Watch(run.Spec, singles: 20);
        Assert.That(run.Scenario.Compression, Is.Not.Null);
        AssertAddsUp(watch, run.Spec, Simulation.Run(run.Spec, [watch]).EndedAt);
    }

    [Long]
    [TestCase("to-collection-node", "", "faults: [ { crash: { role: access }, during: 20s..60s } ]")]
    [TestCase("wait-for-execution", "", "faults: [ { crash: { role: execution }, during: 20s..60s } ]")]
    [TestCase("chunk-assignment", "", "faults: [ { crash: { role: verification }, during: 20s..60s } ]")]
    [TestCase("wait-for-worker", "chunk-workers: 1", "")]
    [TestCase("wait-for-request-tick", "chunk-request-interval: 5s", "")]
    [TestCase("verification", "", "processing: { verify-chunk: 2s }")]
    [TestCase("wait-for-emergency-seal", "emergency-sealing: true", NoVerifiers)]
    [TestCase("wait-for-earlier-blocks", "", "faults: [ { crash: { role: execution, count: 2 }, during: 20s..60s } ]")]
    public void A_planted_delay_lengthens_its_own_stage_most(string stage, string switches, string more)
    {
        (LatencyBudget usual, LatencyBudget slow) = (Usual.Value, Budget(switches, more));
        Assert.That(StageText.All.MaxBy(text => slow.Seconds(text.Stage) - usual.Seconds(text.Stage))!.Name,
            Is.EqualTo(stage));
    }

    [TestCase("", "")]
    [TestCase("verify-when-certified: true", Forks)]
    [TestCase("descendant-approval: false", "")]
    public void Work_takes_its_processing_time(string switches, string more)
    {
        LatencyBudget budget = Budget(switches,
            $"processing: {{ execute-block: 70ms, execute-transaction: 0s, verify-chunk: 40ms }}\n    {more}");
        Assert.That(budget.Seconds(LatencyStage.Execution), Is.EqualTo(0.07).Within(0.001));
        Assert.That(budget.Seconds(LatencyStage.Verification), Is.EqualTo(0.04).Within(0.002));
    }

    [Test]
    public void A_seal_without_approvals_waits_for_no_verifier() =>
        Assert.That(Budget("required-construction-seal-approvals: 0", "").Microseconds
            .Take((int)LatencyStage.ChunkAssignment..(int)LatencyStage.WaitForEarlierBlocks), Has.All.Zero);

    [Test]
    public void It_leaves_out_the_transactions_that_the_metrics_call_unfinished()
    {
        Measurement run =
            SmallUpgrade.Run(Planned("", "faults: [ { crash: { role: verification }, during: 70s.. } ]")).Measured;
        Assert.That(1 - run.Budget!.Sealed / (double)run.Budget.Transactions,
            Is.InRange(0.2, 0.8).And.EqualTo(run["tx-unfinished"]!.Value).Within(1e-9));
    }

    [Long]
    [TestCase("", 3_600)]
    [TestCase(NoVerifiers, 100)]
    public void Its_memory_does_not_grow_with_the_run(string more, int keptSeconds)
    {
        Assert.That(HeldAfter(900), Is.Positive.And.LessThan(1.5 * HeldAfter(200)));

        int HeldAfter(int seconds)
        {
            RunSpec spec = Planned("", more, seconds).Spec;
            var watch = new Watch(spec, 0) { All = new(spec, keptSeconds) };
            Simulation.Run(spec, [watch]);
            return PrivateFields.CountEntries(watch.All.Stages, "pathsByBlockId", "unsealedPaths");
        }
    }

    private static void AssertAddsUp(Watch watch, RunSpec spec, SimTime end)
    {
        SimTime later = end + TransactionTimes.Horizon;
        LatencyBudget all = watch.All.At(later)!;
        Assert.That(all.Sealed, Is.EqualTo(watch.Took.Count).And.GreaterThan(15));
        Assert.That(all.Microseconds.Sum(), Is.EqualTo(watch.Took.Values.Sum() / watch.Took.Count / 1_000));
        foreach ((Observers single, TransactionId id) in watch.Singles.Zip(watch.Submitted.Keys))
        {
            if (!watch.Took.TryGetValue(id, out long nanoseconds)) continue;
            LatencyBudget budget = single.At(later)!;
            Assert.That(budget.Microseconds.Sum(), Is.EqualTo(nanoseconds / 1_000));
            Assert.That(budget.Microseconds, Has.None.Negative);
            Assert.That(budget.Seconds(LatencyStage.Execution), Is.Positive);
            Assert.That(budget.Seconds(LatencyStage.WaitForRequestTick),
                Is.AtMost(spec.Pipeline!.Verification.RequestInterval.TotalSeconds));
        }
    }

    private static LatencyBudget Budget(string switches, string more) =>
        SmallUpgrade.Run(Planned(switches, more)).Measured.Budget!;

    private static PlannedRun Planned(string switches, string more, int seconds = 150) => SmallUpgrade.Planned($$"""
        format: 2
        scenarios:
          - name: s
            question: Where does the time go?
            profile: mainnet-2026
            nodes: { consensus: 7, collection: 4, execution: 3, verification: 4, access: 1 }
            pipeline: { clusters: 1, workload: { rate: 1 }, without-approvals: 0%, switches: { {{switches}} } }
            duration: { time: {{seconds.ToString(CultureInfo.InvariantCulture)}}s }
            warmup-views: 5
            may-halt: true
            seeds: [1]
            {{more}}
        """);

    /// <summary>The stages of only those transactions that a test submits.</summary>
    private sealed class Observers
    {
        private readonly TransactionAccount account = new(expiryBlocks: 600);

        public Observers(RunSpec spec, int keptSeconds = 3_600)
        {
            Stages = new StageTimes(spec, account) { MaxTimeToSeal = SimDuration.FromSeconds(keptSeconds) };
            Times = new TransactionTimes(new StageLoads(), account, measuresWarmUp: false);
            account.Closed += (record, _) => Stages.Count(record);
        }

        public StageTimes Stages { get; }

        public TransactionTimes Times { get; }

        public void On(in TraceEvent entry)
        {
            Stages.On(entry);
            if (entry.Notice is Notice.StatusChanged changed) Times.OnStatusChanged(changed, entry.At);
            if (entry.Notice is Notice.Finalized final) account.OnFinalized(final.Block, entry.At);
        }

        public LatencyBudget? At(SimTime end)
        {
            Times.End(end);
            account.End(end);
            return Stages.ComputeBudget();
        }
    }

    /// <summary>Measures all transactions together, the first ones each alone, and what their clients see.</summary>
    private sealed class Watch(RunSpec spec, int singles) : IProbe, IHasStageProbes
    {
        public Observers All { get; init; } = new(spec);

        public Observers[] Singles { get; } = [.. Enumerable.Range(0, singles).Select(_ => new Observers(spec))];

        public OrderedDictionary<TransactionId, SimTime> Submitted { get; } = [];

        /// <summary>Each sealed transaction's time to seal, in nanoseconds.</summary>
        public Dictionary<TransactionId, long> Took { get; } = [];

        public IEnumerable<IStageProbe> StageProbes => Singles.Prepend(All).Select(observers => observers.Stages);

        public void On(in TraceEvent entry)
        {
            if (entry.Notice is Notice.Submitted submitted) Submit(submitted.Transaction.Id, entry.At);
            if (entry.Notice is Notice.Unanswered { Call: { IsScript: false } call }) Submit(new(call.Id), entry.At);
            if (entry.Notice is Notice.StatusChanged { Status: TransactionStatus.Sealed, TransactionId: var id })
                Took.Add(id, (entry.At - Submitted[id]).Nanoseconds);
            All.On(entry);
            foreach (Observers single in Singles) single.On(entry);
        }

        private void Submit(TransactionId id, SimTime at)
        {
            All.Times.OnSubmitted(id, at);
            if (Submitted.TryAdd(id, at)) Singles.ElementAtOrDefault(Submitted.Count - 1)?.Times.OnSubmitted(id, at);
        }
    }
}
