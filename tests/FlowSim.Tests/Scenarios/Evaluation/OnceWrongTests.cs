using FlowSim.Tests.Metamorphic;

namespace FlowSim.Tests.Scenarios;

/// <summary>Small scenarios of kinds that once came out wrong.</summary>
public sealed class OnceWrongTests
{
    private const string Consensus = """
        format: 2
        scenarios:
          - name: tiny
            question: What does it say?
            profile: mainnet-2024
            nodes: { consensus: 10, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 500, target-view-time: 800ms }
            seeds: 1..4

        """;

    private const string Pipeline = """
        format: 2
        scenarios:
          - name: tiny
            question: What does it say?
            profile: mainnet-2025
            nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 2 }
            pipeline: { clusters: 1, workload: { rate: 1 } }
            epoch: { views: 1000, target-view-time: 800ms }
            seeds: 1..2

        """;

    /// <summary>A chain that stands still has few views, and those that it had were well.</summary>
    [TestCase("faults: [ { crash: { role: consensus, count: 3 }, during: 20s.. } ]",
        "flags: --hotstuff-timeout-adjustment-factor=1000 --hotstuff-happy-path-max-round-failures=0, "
        + "constants: { max-timeout: 24h }")]
    [TestCase("faults: [ { slow-link: { extra: 1200ms }, during: 20s.. } ]",
        "hotstuff-happy-path-max-round-failures: 1000")]
    public void The_set_whose_chain_stopped_is_better_in_nothing(string fault, string set)
    {
        Measurement[] runs = MeasuredRuns.Of(Consensus + $"    {fault}\n    duration: {{ time: 150s }}\n"
            + $"    sets: [ {{ name: shipped }}, {{ name: other, {set} }} ]\n");
        Assert.That(runs.Where(run => run.Halted is not null).Select(run => run.Key.Set),
            Is.All.EqualTo("other").And.Not.Empty);
        Assert.That(MeasuredRuns.Claims(runs).Where(claim => claim.Value == VerdictKind.Better), Is.Empty);
    }

    [TestCase("crash: { role: consensus, count: 4 }")]
    [TestCase("partition: [ { nodes: [consensus-001, consensus-002, consensus-003, consensus-004] }, rest ]")]
    public void A_chain_that_died_meets_no_expectation(string fault)
    {
        string[] asked =
        [
            "lost-views, max: 5", "finality-p50, max: 2.5", "finality-p99, max: 2.5", "mean-view-time, max: 1",
            "view-time-p99, max: 2.1", "views-left-by-tc, max: 20", "block-rate, min: 1",
        ];
        using Tiny tiny = new(Consensus + $"    faults: [ {{ {fault}, during: 20s.. }} ]\n"
            + "    duration: { time: 100s }\n    sets: [ { name: shipped } ]\n    expect:\n"
            + string.Concat(asked.Select(one => $"      - {{ metric: {one} }}\n")));
        (int code, _, string error) = tiny.Run("--seed", "1");
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed));
        foreach (string one in asked) Assert.That(error, Does.Contain(one.Split(',')[0]));
    }

    [Test]
    public void No_cell_of_a_map_is_met_by_a_chain_that_died()
    {
        using Tiny tiny = new(Consensus + """
                duration: { time: 100s }
                sets: [ { name: shipped }, { name: gain, constants: { KI: 0.06 } } ]
                map:
                  x: { name: offline, share: [0%, 40%, 60%], fault: { crash: { role: consensus }, during: 20s.. } }
                  y: { name: ki, sets: [ shipped, gain ] }
                  outcome: { metric: finality-p99, max: 2.5 }

            """);
        Assert.That(tiny.Run().Code, Is.EqualTo(ExitCode.Ok));
        Assert.That(File.ReadLines(Path.Combine(tiny.Derived, "map.csv")).Skip(1).Select(cell => cell.Split(',')[4]),
            Is.EqualTo(new[] { "4", "0", "0", "4", "0", "0" }));
    }

    /// <summary>The second halt counts although the first was longer.</summary>
    [Test]
    public void The_last_halt_lowers_the_block_rate()
    {
        double Rate(int seconds) => MeasuredRuns.Of(Consensus + """
                faults:
                  - { crash: { role: consensus, count: 4 }, during: 20s..120s }
                  - { crash: { role: consensus, count: 4 }, during: 160s.. }
                sets: [ { name: shipped } ]

            """ + $"    warmup-views: 0\n    duration: {{ time: {seconds}s }}\n")
            .Average(run => run["block-rate"]!.Value);

        // Both have the same blocks.
        Assert.That(Rate(240) / Rate(200), Is.EqualTo(200.0 / 240).Within(0.01));
    }

    /// <summary>Three of ten run as twins, which is tolerated until six others leave.</summary>
    [Test]
    public void Too_many_twins_in_a_later_epoch_are_a_result()
    {
        using Tiny tiny = new(Pipeline.Replace("consensus: 4", "consensus: 10", StringComparison.Ordinal)
            .Replace("views: 1000", "views: 150", StringComparison.Ordinal) + """
                protocol:
                  staking-views: 10
                  dkg-phase-views: 30
                  safety-threshold: 10
                  extension-views: 100
                  members:
                    - { of: { nodes: [consensus-005, consensus-006, consensus-007] }, leaves-after: 0 }
                    - { of: { nodes: [consensus-008, consensus-009, consensus-010] }, leaves-after: 0 }
                liars: [ { twins: { nodes: [consensus-001, consensus-002, consensus-003] } } ]
                duration: { time: 250s }
                sets: [ { name: shipped } ]

            """);
        (int code, string output, _) = tiny.Run();
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(output, Does.Match(@"(?s)Error: More nodes were faulty .*conflicting\s+QCs"));
        Assert.That(tiny.Problems().Select(one => one.Kind), Does.Contain("protocol-violation"));
        Assert.That(output, Does.Match(@"\(violation.*\): flowsim explain"));
        Assert.That(tiny.Call("explain").Output, Does.Match(@"(?s)conflicting\s+QCs.*are Byzantine"));
    }

    [Test]
    public void An_access_node_that_was_slow_for_a_while_comes_back()
    {
        using Tiny tiny = new(Pipeline + """
                faults: [ { slow-node: { factor: 100 }, of: { nodes: [access-001] }, during: 10s..60s } ]
                duration: { time: 200s }
                sets: [ { name: shipped } ]

            """);
        Assert.That(tiny.Run("--seed", "1").Code, Is.EqualTo(ExitCode.Ok));
    }

    [Test]
    public void An_outage_that_lasts_to_the_end_lasts_at_least_so_long()
    {
        Measurement[] runs = MeasuredRuns.Of(Pipeline + """
                upgrade:
                  images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.42.0 } ]
                  rollouts: [ { image: new, of: { role: execution }, from: 20s } ]
                  operators: { downtime: 1h }
                duration: { time: 60s }
                sets: [ { name: shipped } ]

            """);
        foreach (Measurement run in runs)
        {
            CensoredValue lost = run.Find("execution-lost")!.Value;
            Assert.That(lost.Censoring, Is.EqualTo(CensoringKind.AtLeast));
            Assert.That(lost.Value, Is.InRange(20, 40));
        }
    }

    [Test, Long]
    public void Two_seeds_are_compared_and_a_stage_that_cannot_keep_up_is_named()
    {
        using Tiny tiny = new(Pipeline + """
                processing: { execute-block: 1s }
                duration: { time: 60s }
                sets: [ { name: today }, { name: quick, epoch: { target-view-time: 700ms } } ]

            """);
        (int code, string output, _) = tiny.Call("compare");
        Assert.That(code, Is.EqualTo(ExitCode.Ok));
        Assert.That(output, Does.Match("Execution was overloaded in 2 of 2 runs of today"));
    }
}
