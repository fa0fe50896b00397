using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Divergence;

/// <summary>A scenario without an upgrade has no divergence rates, so a divergence is listed as a problem.</summary>
public sealed class WithoutUpgradeTests
{
    [TestCase(1, true), TestCase(0, false)]
    public void A_node_with_another_behaviour_is_reported_if_it_diverges(int sensitivity, bool diverges)
    {
        using Tiny tiny = new(FormattableString.Invariant($$"""
            format: 2
            scenarios:
              - name: tiny
                question: How long does sealing take?
                profile: mainnet-2026
                nodes: { consensus: 4, collection: 1, execution: 4, verification: 4, access: 1 }
                pipeline:
                  clusters: 1
                  workload: { rate: 1 }
                  behaviours: [ { name: x, of: { role: execution, count: 1 }, sensitivity: {{sensitivity}} } ]
                seeds: 1
                duration: { time: 100s }
            """));
        (int code, string output, string error) = tiny.Run();
        Assert.That(code, Is.EqualTo(ExitCode.Ok), error);
        Assert.That(tiny.Problems(), diverges ? Is.EqualTo(new[] { ("divergence", "base", 1, 1) }) : Is.Empty);
        Assert.That(output.Contains("DIVERGED  execution nodes", StringComparison.Ordinal), Is.EqualTo(diverges));
        Assert.That(tiny.Html().Texts("failures"), Has.Exactly(diverges ? 1 : 0).StartsWith("DIVERGED"));
    }
}
