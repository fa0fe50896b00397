using System.Text.RegularExpressions;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>The answer's table counts harms in every kind of study, and stays readable at any width.</summary>
public sealed class KeyTableTests
{
    private const string Consensus = """
        format: 2
        scenarios:
          - name: tiny
            question: What happens?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 10000, target-view-time: 800ms }
            seeds: 1..2
            duration: { time: 100s }

        """;

    [Test]
    public void Each_value_keeps_its_set_and_condition_at_any_width([Range(40, 100, 4)] int width)
    {
        KeyTable table = new("150 nodes, medians of 8 seeds", [new("shipped", null), new("shipped", null)],
        [
            new("", [new("base case"), new("slow")]) { IsLabel = true },
            .. Enumerable.Range(0, 6).Select(i => new KeyColumn("median time to seal", [new($"b{i}"), new($"s{i}")])),
            new("", [new("best"), new("")]),
        ], []);
        using StringWriter text = new();
        KeyTableWriter.Write(text, table, width, hasBars: false);
        string said = text.ToString();
        Assert.That(said.Split('\n'), Has.All.Length.AtMost(width));
        Assert.That(said, Does.Contain("150 nodes,").And.Contain("of 8 seeds").And.Match("b5 +best"));
        for (int i = 0; i < 6; i++) Assert.That(said, Does.Match($"shipped +base case .*b{i}.*\n +slow .*s{i}"));
    }

    [Test, Long]
    public void A_sweep_counts_halts_by_level_and_condition()
    {
        using Tiny tiny = new("""
            format: 2
            scenarios:
              - name: tiny
                question: Who diverges?
                profile: mainnet-2026
                nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
                seeds: 1..2
                upgrade-study: { strategies: [protocol-version, rolling], rollout: { waves: [50%, rest], over: 1m } }
                sweep: { chunks-affected: [0.001%, 100%] }
                conditions: [ { name: down, faults: [ { crash: { role: consensus, count: 2 }, during: 50s.. } ] } ]
            """);
        Assert.That(Answer(tiny, "run"),
            Does.Match(@"protocol-version +base case .* 0, 0 of 2\n +\(not in flow-go\) +down .* 2, 2 of 2")
            .And.Match(@"rolling +base case .* 0, 2 of 2\n +down .* 2, 2 of 2").And.Not.Contain("more sets"));
    }

    [Test, Long]
    public void A_map_counts_halts_by_cell()
    {
        using Tiny tiny = new(Consensus + """
                sets: [ { name: a }, { name: b, flags: --hotstuff-min-timeout=2s } ]
                map:
                  x: { name: offline, share: [0%, 50%], fault: { crash: { role: consensus }, during: 10s.. } }
                  y: { name: timeout, sets: [a, b] }
                  outcome: { metric: block-rate, min: 1 }
            """);
        Assert.That(Answer(tiny, "run"), Does.Match(@"\n  a +2/2 \S+ +0/2 \S+ +0, 2 of 2").And.Not.Contain("runs of"));
    }

    [Test, Long]
    public void A_sensitivity_analysis_counts_harms_by_variant_and_set()
    {
        using Tiny tiny = new(Consensus + """
                decides: [wait-to-finality-p50]
                sets: [ { name: a }, { name: b, epoch: { target-view-time: 50ms } } ]
            """);
        Assert.That(Answer(tiny, "sensitivity"), Does.Contain("(b, a)").And.Match(@"\n  as assumed .* 2, 0 of 2")
            .And.Match(@"\n  \S+=\S+ .* 2, 0 of 2"));
    }

    [Test, Long]
    public void The_table_and_the_warning_give_the_same_drift()
    {
        using Tiny tiny = new(Consensus.Replace("1..2", "1..3", StringComparison.Ordinal)
            .Replace("consensus: 4", "consensus: 10", StringComparison.Ordinal) + """
                faults: [ { crash: { role: consensus, count: 1 }, during: 0s.. } ]
                decides: [wait-to-finality-p50, schedule-drift]
                sets: [ { name: a }, { name: b, epoch: { target-view-time: 150ms } } ]
            """);
        string drift = Regex.Match(tiny.Run().Output, @"epochs end (\d+%) late").Groups[1].Value;
        Assert.That(Answer(tiny, "run"), Does.Match($@"\n  b .* {drift} late \(mean\)"));
    }

    private static string Answer(Tiny tiny, string verb)
    {
        (_, string output, string error) = tiny.AsTyped(verb, "--workers", "1");
        return output + error;
    }
}
