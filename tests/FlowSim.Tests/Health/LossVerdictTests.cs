using static FlowSim.Tests.Generated.LoadedNetwork;

namespace FlowSim.Tests.Generated;

/// <summary>A loss neither hides behind a verdict, nor helps a set to one.</summary>
[Long]
public sealed class LossVerdictTests
{
    private const string Lossy = "{ name: lossy, faults: [ { crash: { role: collection }, during: 90s..100s } ] }";
    private const string Slow = "{ name: slow, processing: { verify-chunk: 3s } }";

    [Test]
    public void A_young_loss_is_worse_than_a_long_wait_and_meets_no_bound()
    {
        ScenarioResult result = Simulated("seeds: 1..8", "decides: ['tx-seal-p99:during']",
            $"sets: [ {Lossy}, {{ name: waits, faults: [ {{ crash: {{ role: access }}, during: 20s..100s }} ] }} ]",
            "expect: [ { metric: 'tx-seal-p99:during', set: lossy, min: 300s }, "
            + "{ metric: 'tx-seal-p99:during', set: waits, than: lossy, max: 0s } ]");
        Assert.That(result.Decision!.Winners, Is.EqualTo(["waits"]));
        Assert.That(result.Bounds.Select(one => one.Cause), Is.All.EqualTo(UnknownCause.LostTransactions));
        Assert.That(result.Bounds.Select(BoundText.Value), Has.One.Null.And.One.StartsWith("never: "));
    }

    [Test]
    public void A_tie_names_the_set_that_loses_more()
    {
        ScenarioResult result = Simulated("seeds: 1..8", "decides: [tx-seal-p50:before]",
            $"sets: [ {Slow}, {Lossy}, {{ name: clean }} ]");
        Assert.That(result.Health.Where(one => one.LosesMore).Select(one => one.Set), Is.EqualTo(["lossy"]));
        Assert.That(result.Answer, Does.Contain("lossy also beats slow, but loses more transactions"));
    }

    [Test]
    public void A_rival_whose_transactions_are_stuck_does_not_lose_less()
    {
        ScenarioResult result = Simulated("seeds: 1..4",
            $"sets: [ {Lossy}, {{ name: dead, faults: [ {{ crash: {{ role: access }}, during: 60s.. }} ] }} ]");
        Assert.That(result.MayLoseMore("lossy"), Is.False);
    }

    [Test]
    public void The_answer_has_the_rare_loss_of_a_leader()
    {
        ScenarioResult result = Simulated("seeds: 1..8", "decides: [sealing-lag]",
            $"sets: [ {Slow}, {{ name: rare, outages: {{ of: {{ role: collection }}, every: 10m, for: 10s }} }} ]");
        Assert.That(result.LosesMore("rare"), Is.False);
        Assert.That(result.Answer, Does.Match(@"With rare, in \d of 8 runs"));
    }

    [Test]
    public void A_smaller_loss_has_its_own_count()
    {
        ScenarioResult result = Simulated("seeds: 1..4", "decides: [sealing-lag]", $"sets: [ {Slow}, {Lossy}, "
            + "{ name: worse, faults: [ { crash: { role: collection }, during: 60s..100s } ] } ]");
        long most = result.SamplesOf("lossy").Single().Runs.Max(run => run.Health!.Fates!.Failed);
        Assert.That(result.Answer, Does.Contain($"; with lossy, up to {most}."));
    }
}
