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
        Assert.That(result.Decision!.Frontrunners, Is.EqualTo(["waits"]));
        Assert.That(result.Bounds.Select(bound => bound.Cause), Is.All.EqualTo(UnknownCause.LostTransactions));
        Assert.That(result.Bounds.Select(BoundText.Value), Has.One.Null.And.One.StartsWith("never: "));
    }

    [Test]
    public void A_tie_names_the_set_that_loses_more()
    {
        ScenarioResult result = Simulated("seeds: 1..8", "decides: [tx-seal-p50:before]",
            Load("rate: 1", Scenarios.Written.ApprovalRequired), $"sets: [ {Slow}, {Lossy}, {{ name: clean }} ]");
        Assert.That(result.Health.Where(health => health.LosesMore).Select(health => health.Set),
            Is.EqualTo(["lossy"]));
        Assert.That(result.Answer, Does.Contain("lossy also beats slow, but loses more transactions"));
    }

    /// <remarks>Unadjusted, the intervals would accuse a set in about half of the studies.</remarks>
    [TestCase(0, 0, 0.05)]
    [TestCase(25, 0.95, 1)]
    public void Among_eight_sets_only_a_real_loss_is_found(int excess, double least, double most)
    {
        const int Studies = 300;
        Random random = new(1);
        ScenarioResult simulated = Simulated("duration: 50s");
        int accusing = Enumerable.Range(0, Studies)
            .Select(_ => WithLosses(simulated, [.. Enumerable.Range(0, 8).Select(Draw)]))
            .Count(study => study.Samples.Any(scope => study.LosesMoreIn(scope)));
        Assert.That(accusing / (double)Studies, Is.InRange(least, most));

        int[] Draw(int set) => [.. Enumerable.Range(0, 10).Select(_ => random.Next(20, 40) + (set == 0 ? excess : 0))];
    }

    /// <remarks>With two degrees of freedom, Bonferroni's adjustment would miss even the largest of these.</remarks>
    [Test]
    public void Three_seeds_find_the_real_losses_of_a_sweep()
    {
        int[][] lost = [[47, 48, 52], [22, 29, 29], [19, 28, 27], [18, 27, 26], [17, 26, 25], [0, 0, 0]];
        ScenarioResult study = WithLosses(Simulated("duration: 50s"), lost);
        Assert.That(study.Samples.Select(scope => study.LosesMoreIn(scope)),
            Is.EqualTo([true, true, true, true, true, false]));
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
        Assert.That(result.Answer, Does.Match(@"refused in \d of 8 runs with rare"));
    }

    [Test]
    public void A_smaller_loss_has_its_own_count()
    {
        ScenarioResult result = Simulated("seeds: 1..4", "decides: [sealing-lag]", $"sets: [ {Slow}, {Lossy}, "
            + "{ name: worse, faults: [ { crash: { role: collection }, during: 60s..100s } ] } ]");
        long most = result.SamplesOf("lossy").Single().Runs.Max(run => run.Health!.Fates!.Failed);
        Assert.That(result.Answer, Does.Contain($"lossy: up to {most} of "));
    }

    /// <summary>A study whose runs each refused so many of 230 transactions, by set and seed.</summary>
    private static ScenarioResult WithLosses(ScenarioResult simulated, int[][] refused)
    {
        ScopedRuns sample = simulated.Samples[0];
        Measurement healthy = sample.Runs[0];
        return simulated with
        {
            Samples = [.. refused.Select((bySeed, set) =>
                new ScopedRuns(sample.Scope with { Set = $"set-{set}" }, [.. bySeed.Select(Losing)]))],
        };

        Measurement Losing(int count, int seed) => healthy with
        {
            Key = healthy.Key with { Seed = (ulong)seed },
            Health = healthy.Health! with { Fates = new(230 - count, 0, [new(LossReason.NotAccepted, count)]) },
        };
    }
}
