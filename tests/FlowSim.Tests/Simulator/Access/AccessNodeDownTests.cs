using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Access;

/// <summary>Whom an access node that is down keeps waiting.</summary>
public sealed class AccessNodeDownTests
{
    /// <summary>Who asks nobody gets no slow answers, so that only the waiting can tell.</summary>
    [TestCase("20s..", 20, "is at least ")]
    [TestCase("20s..60s", 8, "is 2")]
    [TestCase("20s..60s", 30, null)]
    [Long]
    public void Its_clients_wait_and_that_counts(string during, int most, string? missed)
    {
        using Tiny tiny = Of($"access }}, during: {during}",
            $"expect: [ {{ metric: tx-finality-p50:run, max: {most} }} ]");
        (int code, _, string error) = tiny.Run();
        Assert.That(error, missed is null ? Is.Empty : Does.Contain($"seed 1 {missed}"));
        Assert.That(code, Is.EqualTo(missed is null ? ExitCode.Ok : ExitCode.ExpectationMissed));
    }

    /// <summary>The service account is not bound to one node.</summary>
    [TestCase("access, count: 1 }, during: 20s..")]
    [TestCase("access, count: 2 }, during: 20s..40s")]
    public void Governance_reaches_the_chain_all_the_same(string fault)
    {
        using Tiny tiny = Of(fault, "protocol: { staking-views: 1000, dkg-phase-views: 500, "
            + "governance: [ { at: 25s, eject: { nodes: [verification-004] } } ] }");
        Assert.That(tiny.Call("replay", "--seed", "1").Output, Does.Contain("verification-004 is ejected"));
    }

    private static Tiny Of(string fault, string more) => new($$"""
        format: 2
        scenarios:
          - name: tiny
            question: Who waits?
            profile: mainnet-2025
            nodes: { consensus: 4, collection: 3, execution: 2, verification: 4, access: 2 }
            pipeline: { clusters: 1, workload: { rate: 2 } }
            epoch: { views: 5000, target-view-time: 800ms }
            warmup-views: 10
            faults: [ { crash: { role: {{fault}} } ]
            seeds: [1]
            duration: { time: 100s }
            sets: [ { name: shipped } ]
            {{more}}
        """);
}
