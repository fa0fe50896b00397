using static FlowSim.Tests.Generated.LoadedNetwork;

namespace FlowSim.Tests.Generated;

/// <summary>A loss is stated as a loss, and nothing else is.</summary>
[Long]
public sealed class FateCaseTests
{
    private const string Refusing = "faults: [ { crash: { role: collection }, during: 30s..50s } ]";

    [Test]
    public void A_refused_transaction_that_the_chain_seals_is_sealed()
    {
        Measurement run = Measured("faults: [ { pause: { role: collection }, during: 60s..80s } ]");
        Assert.That(run["tx-refused"], Is.Positive);
        Assert.That((run["tx-unfinished"], run.Health!.Fates!.Failed), Is.EqualTo((0, 0)));
        Assert.That(run.Find("tx-seal-p99")!.Value.Censoring, Is.EqualTo(CensoringKind.None));
    }

    [Test]
    public void A_transaction_is_sealed_although_its_access_node_never_returns()
    {
        Measurement run = Measured("warmup-views: 0", "faults: [ { crash: { role: access }, during: 22s.. } ]",
            Load("rate: 0, arrivals: constant, steps: [ { rate: 2, during: 10s..20s } ]"));
        Assert.That((run["tx-unfinished"], run.Health!.Fates!.Sealed), Is.EqualTo((0, 20)));
    }

    [TestCase("crash: { role: consensus, count: 2 }")]
    [TestCase("pause: { role: consensus }")]
    [TestCase("crash: { role: access }")]
    public void What_waits_in_an_outage_is_under_way(string fault)
    {
        Measurement run = Measured($"faults: [ {{ {fault}, during: 30s..200s }} ]");
        Assert.That(run.Health!.Fates!.Losses, Is.Empty);
        Assert.That(run.Find("tx-lost"), Is.EqualTo(new CensoredValue(0, CensoringKind.AtLeast)));
    }

    [Test]
    public void A_percentile_among_refused_transactions_is_never_at_any_length()
    {
        Assert.That(During("duration: 150s"), Is.Not.Null.And.EqualTo(During("duration: 700s")));

        static EndlessWaits? During(string duration)
        {
            ScenarioResult result = Simulated(Refusing, duration, "decides: [tx-finality-p50]",
                "expect: [ { metric: 'tx-finality-p50:during', max: 300s } ]");
            Assert.That(result.Answer, Does.Match(@"\d+ of \d+ transactions were refused").And.Contain("never: "));
            Assert.That(result.Bounds.Single().Verdict, Is.EqualTo(BoundVerdict.Missed));
            Assert.That(NeededDuration.FormatKey(result), Is.Null);
            return result.Find("tx-finality-p50:during", "base")!.Estimate!.Never;
        }
    }

    [Test]
    public void A_bound_gives_the_largest_loss_as_that_of_the_worst_run()
    {
        ScenarioResult result =
            Simulated(Refusing, "seeds: 1..3", "duration: 200s", "expect: [ { metric: tx-seal-p99, max: 60s } ]");
        Assert.That(result.Samples.Single().Runs.Select(run => run.Health!.Fates!.Failed).Distinct(),
            Has.Exactly(3).Items);
        Assert.That(BoundText.Evidence(result.Bounds.Single()), Does.Contain("never").And.Contain("in the worst of 3"));
    }

    [Test]
    public void A_lasting_loss_asks_for_no_longer_run()
    {
        ScenarioResult result = Simulated("faults: [ { crash: { role: collection }, during: 30s.. } ]",
            "duration: 200s", "decides: [tx-seal-p90]");
        Assert.That(NeededDuration.FormatKey(result), Is.Null);
        Assert.That(result.Find("tx-seal-p90:after", "base")!.Estimate!.Never?.Share, Is.EqualTo(1));
    }

    [Test]
    public void A_restart_of_half_a_cluster_at_a_time_loses_its_pools()
    {
        ScenarioResult result = Simulated("decides: [tx-seal-p99:during]", "duration: 200s",
            "nodes: { consensus: 4, collection: 4, execution: 2, verification: 3, access: 1 }",
            "upgrade: { images: [ { name: v1, version: 0.42.0 }, { name: v2, version: 0.42.1 } ], operators: "
            + "{ downtime: 20s }, rollouts: [ { image: v2, from: 30s, of: { role: collection }, "
            + "max-offline: 50%, wait-for: started } ] }");
        Assert.That(LossIn(result).Single().Evidence.Cause, Is.EqualTo("collection-nodes-stopped"));
        Assert.That(result.Find("tx-seal-p99:during", "base")!.Estimate!.Never?.Lost, Is.Positive);
    }

    [TestCase("count: 1 }, during: 30s..50s", "1..4", true, TestName = "A_set_that_loses_guarantees_is_never_best")]
    [TestCase("count: 1 }, during: 30s..50s", "1", false, TestName = "One_seed_shows_no_larger_loss")]
    [TestCase("count: 2 }, during: 30s..", "1..4", false, TestName = "A_rival_that_halts_does_not_lose_less")]
    public void Restarting_together(string rival, string seeds, bool losesMore)
    {
        ScenarioResult result = Simulated($"seeds: {seeds}", "decides: [wait-to-finality-p50]",
            "sets: [ { name: together, faults: [ { crash: { role: consensus }, during: 30s..40s } ] }, "
            + $"{{ name: rival, faults: [ {{ crash: {{ role: consensus, {rival} }} ] }} ]");
        Assert.That(LossIn(result).Single().Evidence.Cause, Is.EqualTo("consensus-nodes-stopped"));
        Assert.That(result.MayBeBest("together"), Is.EqualTo(!losesMore));
        if (losesMore) Assert.That(result.Answer, Does.Contain("were lost"));
    }

    [Test]
    public void A_shared_loss_takes_one_row_and_stays_out_of_the_answer()
    {
        ScenarioResult result = Simulated(Refusing, "seeds: 1..3", "decides: [sealing-lag]",
            "sets: [ { name: usual }, { name: fast, processing: { execute-block: 10ms } } ]");
        Row loss = AnswerTable.Build(result)!.Rows.Single(row => row.Code is LossFindings.Code);
        Assert.That(loss.Cells.Select(cell => cell.Tone), Is.EqualTo([Tone.Bad, Tone.Bad]));
        Assert.That(result.Answer, Does.Not.Contain("refused"));
    }

    [Test]
    public void The_account_closes_its_records_as_the_run_goes_on()
    {
        RunSpec spec = Planned(Refusing, "duration: 900s")[0].Spec;
        PipelineObserver pipeline = new(spec, 0);
        Simulation.Run(spec, [new Listener(pipeline)]);
        Assert.That(PrivateFields.CountEntries(pipeline.Account, "openRecords", "unsealedByHeight"),
            Is.InRange(1, 120));
    }

    private static IEnumerable<ResultFinding> LossIn(ScenarioResult result) =>
        result.Findings.Where(finding => finding.Code is LossFindings.Code);

    private sealed class Listener(IMeter meter) : IProbe
    {
        public void On(in TraceEvent entry) => meter.On(entry);
    }
}
