using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Divergence;

public sealed class ConsensusOnlyRolloutTests
{
    [Test]
    public void A_network_without_a_pipeline_does_not_halt_for_lack_of_seals()
    {
        using Tiny tiny = new("""
            format: 2
            scenarios:
              - name: tiny
                question: Does a rolling restart halt the chain?
                profile: mainnet-2026
                nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
                epoch: { views: 300, target-view-time: 800ms }
                upgrade:
                  images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.41.1 } ]
                  strategy: { name: rolling }
                  rollouts: [ { image: new, from: 10s, max-offline: 15% } ]
                  operators: { downtime: 2s }
                seeds: 1
                duration: { time: 150s }
                sets: [ { name: base } ]
            """);
        (int code, string output, string error) = tiny.Run();
        Assert.That(code, Is.Zero, error);
        Assert.That(output, Does.Match(@"p99\s+finality\s+latency\s+reached").And.Not.Contain("[halt]"));
    }
}
