using System.Text.RegularExpressions;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>The table covers every kind of study.</summary>
public sealed class TableTests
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
            pipeline: { workload: { rate: 0.5 } }
            seeds: 1..2

        """;

    [Test, Long]
    public void A_sweep_counts_halts_by_level_and_condition()
    {
        using Tiny tiny = new(Upgrade + """
                upgrade-study: { strategies: [protocol-version, rolling], rollout: { waves: [50%, rest], over: 1m } }
                sweep: { chunks-affected: [0.001%, 100%] }
                conditions: [ { name: down, faults: [ { crash: { role: consensus, count: 2 }, during: 50s.. } ] } ]
            """);
        Assert.That(Shown(tiny).AffectedBy("halt"), Is.EquivalentTo(
        [
            "rolling base case, 100%: 2", "protocol-version down, 0.001%: 2", "protocol-version down, 100%: 2",
            "rolling down, 0.001%: 2", "rolling down, 100%: 2",
        ]));
    }

    [Test, Long]
    public void A_sweep_finds_a_trend_that_only_a_condition_has()
    {
        using Tiny tiny = new(Upgrade + """
                upgrade-study: { strategies: [hcu], rollout: { over: 1m }, change: { chunks-affected: 0% },
                                 verifiers: like-execution, restarts: { every: 3m } }
                conditions: [ { name: big, upgrade-study: { change: { chunks-affected: 100% } } } ]
                sweep: { staged: [0s, 2m] }
            """);
        Assert.That(string.Join(' ', Shown(tiny).Answer),
            Does.StartWith("Sealing halted in 2 of 2 runs at staged for 2m under condition 'big'"));
    }

    [Test, Long]
    public void A_sweep_of_another_metric_reports_divergence_and_marks_the_untested_runs()
    {
        using Tiny tiny = new(Upgrade + """
                upgrade-study: { strategies: [rolling], rollout: { waves: [50%, rest], over: 1m } }
                conditions: [ { name: big, upgrade-study: { change: { chunks-affected: 100% } } } ]
                decides: [wait-to-finality-p50]
                sweep: { chunks-affected: [0.1%, 3%] }
            """);
        PageAnswer answer = Shown(tiny);
        Assert.That(answer.AffectedBy("divergence"), Is.EqualTo(["3% base case: 2", "3% big: 2"]));
        Assert.That(tiny.LastResult!.Screen().Rows[0].Texts(), Has.Member(ContrastText.NotTested));
    }

    [Test, Long]
    public void A_variant_that_runs_alone_has_its_causes_and_its_verifiers_timing()
    {
        using Tiny tiny = new(Upgrade.Replace("0.5 }", $"0.5 }}, switches: {{ {Written.ApprovalRequired} }}") + """
                upgrade-study: { strategies: [hcu, rolling], rollout: { over: 1m }, verifiers: by-operator,
                                 verifier-restarts: { before: 0s, after: 20s } }
            """);
        PageAnswer answer = Shown(tiny, "--scenario", "tiny@chunks-affected=100%");
        Assert.That(answer.AffectedBy("halt"), Has.Some.StartWith("hcu"));
        Assert.That(tiny.LastResult!.Findings.First(finding => finding.Code is "halt").Causes, Is.Not.Empty);
        Assert.That(tiny.LastResult!.AssumedValues.Select(value => value.Clause),
            Has.One.Contain("within 20 s"));
    }

    [Test, Long]
    public void Expected_downtime_hides_no_divergence()
    {
        using Tiny tiny = new(Upgrade + """
                upgrade-study: { strategies: [hcu], rollout: { over: 1m }, change: { chunks-affected: 100% },
                                 verifiers: like-execution, recovery: { diagnosis: 1m } }
                decides: [sealing-lost]
                conditions: [ { name: early, chance: 5%, upgrade-study: { early: { execution: 1, before: 30s } } } ]
                sets: [ { name: a }, { name: b, upgrade-study: { max-version: exact } } ]
            """);
        PageAnswer answer = Shown(tiny);
        Assert.That(answer.AffectedBy("divergence"), Is.EqualTo(["a early: 2"]));
    }

    [Test]
    public void A_censored_rate_has_the_upper_limit_of_its_worst_case()
    {
        (int, int)[] clean = [.. Enumerable.Repeat((0, 4), 8)];
        var rate = Frequency.Of([(1, 4), (1, 4), .. clean], [true, true, .. clean.Select(_ => false)]);
        double worst = Frequency.Of([(4, 4), (4, 4), .. clean]).Rate!.High;
        Assert.That(worst, Is.GreaterThan(rate.Rate!.High));
        Assert.That(rate.ForDisplay, Is.EqualTo(rate.Rate with { High = worst }));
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
        PageAnswer answer = Shown(tiny);
        Assert.That(tiny.LastResult!.Whole().Rows[0].Texts()[^2..], Is.EqualTo(["2 of 2", "0 of 2"]));
        Assert.That(answer.AffectedBy("halt"), Has.Length.EqualTo(13).And.All.Match("50.*: 2$"));
    }

    [Test, Long]
    public void A_broken_limit_is_in_the_column_of_its_condition()
    {
        using Tiny tiny = new(Consensus.Replace("1..2", "1..5") + """
                decides: [wait-to-finality-p50]
                limits: [ { metric: schedule-drift, within: 1% } ]
                conditions: [ { name: slow, faults: [ { slow-link: { extra: 150ms }, during: 0s.. } ] } ]
                sets: [ { name: a, flags: { KI: 0.1 } }, { name: b, epoch: { target-view-time: 300ms } } ]
            """);
        Assert.That(Answer(tiny, "run"), Does.Match(@"under\s+'constants'"));
        PageAnswer answer = tiny.PartsShown();
        Assert.That(answer.CellsOf("schedule-drift")["b slow"], Does.Match(@"\d+% late"));
        Assert.That(answer.CellsOf("limits:0")["b slow"], Does.EndWith("missed"));
        Assert.That(answer.Answer, Has.One.Match("^Ruled out: b .*'slow'"));
        Assert.That(answer.AffectedBy("off-schedule"), Is.EqualTo(["b slow: 5"]));
        Assert.That(tiny.Run().Output, Does.Contain("b breaks |schedule-drift| ≤ 1% under"));
    }

    [Test, Long]
    public void A_sensitivity_analysis_counts_harms_by_variant()
    {
        using Tiny tiny = new(Consensus + """
                decides: [wait-to-finality-p50]
                sets: [ { name: a }, { name: b, epoch: { target-view-time: 50ms } } ]
            """);
        Assert.That(Answer(tiny, "sensitivity"), Does.Not.Match("does not use them:.* placement"));
        string[] counts = tiny.PartsShown().AffectedBy("off-schedule");
        Assert.That(counts, Has.Some.Contain("placement="));
        Assert.That(counts, Has.All.EndWith(": 2"));
        Assert.That(counts, Has.None.Match(@"\S{60}"), "a terminal must be able to wrap a variant's name");
    }

    [Test, Long]
    public void The_table_and_the_warning_give_the_same_drift()
    {
        using Tiny tiny = new(Consensus.Replace("1..2", "1..3")
            .Replace("consensus: 4", "consensus: 10") + """
                faults: [ { crash: { role: consensus, count: 1 }, during: 0s.. } ]
                decides: [wait-to-finality-p50, schedule-drift]
                sets: [ { name: a }, { name: b, epoch: { target-view-time: 150ms } } ]
            """);
        string drift = Regex.Match(tiny.Run().Output, @"epochs end (\d+%) late").Groups[1].Value;
        Assert.That(Answer(tiny, "run"), Does.Match($@"  {drift} late \(mean\)"));
    }

    private static PageAnswer Shown(Tiny tiny, params string[] options)
    {
        tiny.AsTyped("run", options);
        return tiny.PartsShown();
    }

    private static string Answer(Tiny tiny, string verb)
    {
        (_, string output, string error) = tiny.AsTyped(verb, "--workers", "1");
        return output + error;
    }
}
