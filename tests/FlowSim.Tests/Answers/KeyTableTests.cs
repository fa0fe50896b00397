using System.Text.RegularExpressions;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>The answer's table counts symptoms in every kind of study, and stays readable at any width.</summary>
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

    private const string Upgrade = """
        format: 2
        scenarios:
          - name: tiny
            question: Who diverges?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
            seeds: 1..2

        """;

    [Test]
    public void Each_value_keeps_its_set_and_condition_at_any_width([Range(40, 100, 4)] int width)
    {
        KeyTable table = new("150 nodes, medians of 8 seeds", [new("shipped"), new("shipped")],
        [
            new("", [new("base case"), new("slow")]) { IsLabel = true },
            .. Enumerable.Range(0, 6).Select(i => new KeyColumn("median time to seal", [new($"b{i}"), new($"s{i}")])),
        ], []);
        using StringWriter text = new();
        new KeyTableWriter(table, width).Write(text);
        string said = text.ToString();
        Assert.That(said.Split('\n'), Has.All.Length.AtMost(width));
        for (int i = 0; i < 6; i++) Assert.That(said, Does.Match($"shipped +base case .*b{i}.*\n +slow .*s{i}"));
    }

    [Test, Long]
    public void A_sweep_counts_halts_by_level_and_condition()
    {
        using Tiny tiny = new(Upgrade + """
                upgrade-study: { strategies: [protocol-version, rolling], rollout: { waves: [50%, rest], over: 1m } }
                sweep: { chunks-affected: [0.001%, 100%] }
                conditions: [ { name: down, faults: [ { crash: { role: consensus, count: 2 }, during: 50s.. } ] } ]
            """);
        Assert.That(Answer(tiny, "run"),
            Does.Match(@"protocol-version +.* none\n.* down .* halts 2, 2 of 2")
            .And.Match(@"rolling +base case .* halts 0, 2 of 2\n +down .* halts 2, 2 of 2")
            .And.Not.Contain("more sets"));
    }

    [Test, Long]
    public void A_sweep_finds_a_trend_that_only_a_condition_has()
    {
        using Tiny tiny = new(Upgrade + """
                upgrade-study: { strategies: [hcu], rollout: { over: 1m }, change: { chunks-affected: 0% },
                                 restarts: { every: 3m } }
                conditions: [ { name: big, upgrade-study: { change: { chunks-affected: 100% } } } ]
                sweep: { staged: [0s, 2m] }
            """);
        Assert.That(Answer(tiny, "run").Replace('\n', ' '),
            Does.Match(@"go from 0 at staged 0s to (at least )?[1-9]\.\d at 2m under condition 'big'"));
    }

    [Test, Long]
    public void A_sweep_of_another_metric_reports_divergence_and_counts_no_untested_runs()
    {
        using Tiny tiny = new(Upgrade + """
                upgrade-study: { strategies: [rolling], rollout: { waves: [50%, rest], over: 1m } }
                conditions: [ { name: big, upgrade-study: { change: { chunks-affected: 100% } } } ]
                decides: [wait-to-finality-p50]
                sweep: { chunks-affected: [0.1%, 3%] }
            """);
        Assert.That(Answer(tiny, "run"), Does.Contain("Nodes diverged in").And.Match("big .* not tested\n"));
    }

    [Test, Long]
    public void A_variant_that_runs_alone_has_its_causes_and_its_verifiers_timing()
    {
        using Tiny tiny = new(Upgrade + """
                upgrade-study: { strategies: [hcu, rolling], rollout: { over: 1m }, verifiers: by-operator,
                                 verifier-restarts: { before: 0s, after: 20s } }
            """);
        Assert.That(tiny.AsTyped("run", "--workers", "1", "--scenario", "tiny@chunks-affected=100%").Output,
            Does.Match(@"runs of hcu and [^.]*\.\s+Causes?:\s").And.Contain("verifiers restart within 20 s"));
    }

    [Test, Long]
    public void Expected_downtime_hides_no_divergence()
    {
        using Tiny tiny = new(Upgrade + """
                upgrade-study: { strategies: [hcu], rollout: { over: 1m }, change: { chunks-affected: 100% },
                                 recovery: { diagnosis: 1m } }
                decides: [sealing-lost]
                conditions: [ { name: early, chance: 5%, upgrade-study: { early: { execution: 1, before: 30s } } } ]
                sets: [ { name: a }, { name: b, upgrade-study: { max-version: exact } } ]
            """);
        Assert.That(Answer(tiny, "run"), Does.Match(@"\n  a .* 0/2, 2/2 .*\n  b .* 0/2, 0/2 "));
    }

    [Test]
    public void A_censored_rate_has_the_upper_limit_of_its_worst_case()
    {
        (int, int)[] clean = [.. Enumerable.Repeat((0, 4), 8)];
        var rate = Frequency.Of([(1, 4), (1, 4), .. clean], [true, true, .. clean.Select(_ => false)]);
        double worst = Frequency.Of([(4, 4), (4, 4), .. clean]).Rate!.High;
        Assert.That(worst, Is.GreaterThan(rate.Rate!.High));
        Assert.That(rate.Shown, Is.EqualTo(rate.Rate with { High = worst }));
    }

    [Test, Long]
    public void A_map_counts_halts_by_cell_down_to_its_last_row()
    {
        using Tiny tiny = new(Consensus + $$"""
                sets: [ {{string.Join(", ", Enumerable.Range(1, 13).Select(i => $"{{ name: s{i} }}"))}} ]
                map:
                  x: { name: offline, share: [0%, 50%], fault: { crash: { role: consensus }, during: 10s.. } }
                  y: { name: set, sets: [{{string.Join(", ", Enumerable.Range(1, 13).Select(i => $"s{i}"))}}] }
                  outcome: { metric: block-rate, min: 1 }
            """);
        Assert.That(Answer(tiny, "run"), Does.Match(@"\n  s13 +2/2 \S+ +0/2 \S+ +halts 0, 2 of 2")
            .And.Contain("in 26 of 52 runs"));
    }

    [Test, Long]
    public void A_broken_limit_is_in_the_row_of_its_condition()
    {
        using Tiny tiny = new(Consensus.Replace("1..2", "1..5", StringComparison.Ordinal) + """
                decides: [wait-to-finality-p50]
                limits: [ { metric: schedule-drift, within: 1% } ]
                conditions: [ { name: slow, faults: [ { slow-link: { extra: 150ms }, during: 0s.. } ] } ]
                sets: [ { name: a, flags: { KI: 0.1 } }, { name: b, epoch: { target-view-time: 300ms } } ]
            """);
        Assert.That(Answer(tiny, "run"), Does.Match(@"\n +slow +\d+% late .* breaks limit\n")
            .And.Contain("not held in 5 of 5 runs of b").And.Contain("under 'constants'"));
        Assert.That(tiny.Run().Output, Does.Contain("b breaks |schedule-drift| ≤ 1% under"));
    }

    [Test, Long]
    public void A_sensitivity_analysis_counts_harms_by_variant_and_set()
    {
        using Tiny tiny = new(Consensus + """
                decides: [wait-to-finality-p50]
                sets: [ { name: a }, { name: b, epoch: { target-view-time: 50ms } } ]
            """);
        Assert.That(Answer(tiny, "sensitivity"), Does.Contain("(b, a)").And.Match(@"\n  as assumed .* 2, 0 of 2")
            .And.Match(@"\n  placement=\S+ .* 2, 0 of 2").And.Not.Match("does not use them:.* placement"));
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
