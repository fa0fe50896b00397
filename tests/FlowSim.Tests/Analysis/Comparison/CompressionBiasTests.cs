using FlowSim.Tests.Architecture;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Comparison;

/// <summary>What a compressed run measures, and which bounds it can meet.</summary>
[Long]
public sealed class CompressionBiasTests
{
    /// <summary>The only access node is offline for 12 min, which are simulated as 40 s.</summary>
    private const string Offline = "strategies: [rolling], change: { chunks-affected: 0% }, "
        + "rollout: { over: 3h, waves: 1, roles: [access] }, operators: { downtime: 12m }";

    private const string Hcu = "strategies: [hcu], change: { chunks-affected: 0% }, rollout: { over: 3h, waves: 1 }, "
        + "verifiers: by-operator, verifier-restarts: { before: 0s, after: 20s }, real-time: around-height";

    /// <summary>Execution pauses for 12 min, which are simulated as 40 s.</summary>
    private const string SlowSwap = "strategies: [hcu], change: { chunks-affected: 0% }, "
        + "rollout: { over: 3h, waves: 1 }, verifiers: like-execution, operators: { swap-delay: 12m }";

    [Test]
    public void Latencies_and_losses_meet_no_bound()
    {
        string[] metrics = ["tx-refused", "tx-lost", "tx-seal-p50", "tx-seal-p50:during", "sealing-lost"];
        using Tiny tiny = Study(Offline, Expect([.. metrics.Select(metric => (metric, 0))]));

        (int code, string output, _) = tiny.Run();

        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(tiny.LastResult!.Bounds.Select(bound => (bound.Verdict, bound.Cause)),
            Has.Exactly(metrics.Length).Items.And.All.EqualTo((BoundVerdict.Unknown, UnknownCause.Compression)));
        Assert.That(tiny.LastResult.Samples.Single().Runs.Single().Health!.Fates, Is.Null);
        Assert.That(output, Does.Contain("Collection stalled for 12 min"));
        Assert.That(File.ReadLines(Path.Combine(tiny.Derived, "all-runs.csv")).First().Split(','),
            Has.None.AnyOf("tx-refused", "tx-lost", "tx-seal-p50").And.Some.EqualTo("sealing-lost"));
    }

    [Test]
    public void An_observed_stall_misses_a_cap_on_symptoms()
    {
        using Tiny tiny = Study(Offline, Expect(("symptoms", 0)));
        tiny.Run();
        Assert.That(tiny.LastResult!.Bounds.Single().Verdict, Is.EqualTo(BoundVerdict.Missed));
    }

    [TestCase(5, BoundVerdict.Missed)]
    [TestCase(1_000, BoundVerdict.Unknown)]
    public void A_shortened_stall_is_a_lower_bound(int most, object verdict)
    {
        using Tiny tiny = Study(SlowSwap, Expect(("sealing-lost", most)));
        tiny.Run();
        Assert.That(tiny.LastResult!.Bounds.Single().Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void What_keeps_its_real_length_is_measured()
    {
        using Tiny tiny = Study(Hcu, Expect(
            ("halted", 0), ("execution-paused", 100), ("sealing-lost", 100), ("tx-seal-p50:after", 60)));

        Assert.That(tiny.Run().Code, Is.EqualTo(ExitCode.Ok));
        Assert.That(tiny.LastResult!.TimeCompression, Is.Not.Null);
    }

    [Test]
    public void A_latency_ranks_no_sets()
    {
        using Tiny tiny = Study(Offline, "decides: [tx-seal-p50]\n    "
            + "sets: [ { name: a }, { name: b, upgrade-study: { operators: { downtime: 6m } } } ]");
        tiny.Run();
        Assert.That(tiny.LastResult!.Decision!.Unmeasured, Is.EqualTo(["tx-seal-p50"]));
    }

    [Test]
    public void No_shipped_scenario_asks_for_what_it_cannot_measure() => Assert.That(
        from path in Repository.Files(".yaml")
        where !path.StartsWith("tests/", StringComparison.Ordinal) && Repository.Text(path).Contains("upgrade-study:")
        from scenario in ShippedFile.Load(path).Scenarios
        where scenario.Compression is not null
        let operators = Plan.OnePerSet(scenario).First().Spec.Upgrade!.Operators
        let biased = CompressionBias.Find(scenario.Compression!, operators)
        from metric in scenario.NamedMetrics
        where biased.Unmeasured.Contains(metric.Name) || biased.Understated.Contains(metric.Name)
            || metric.Name is "symptoms"
        select $"{path}: {scenario.Name}: {metric.Name}", Is.Empty);

    private static string Expect(params (string Metric, int Max)[] bounds)
    {
        IEnumerable<string> entries =
            bounds.Select(bound => FormattableString.Invariant($"{{ metric: '{bound.Metric}', max: {bound.Max} }}"));
        return $"expect: [ {string.Join(", ", entries)} ]";
    }

    private static Tiny Study(string study, string keys) => new($$"""
        format: 2
        scenarios:
          - name: tiny
            question: What is measured?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
            pipeline: { workload: { rate: 0.5 } }
            seeds: [1]
            upgrade-study: { {{study}} }
            {{keys}}
        """);
}
