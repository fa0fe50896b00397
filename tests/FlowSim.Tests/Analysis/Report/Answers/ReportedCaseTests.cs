using System.Text.Json;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>Simulated scenarios whose first sentence once answered another question.</summary>
public sealed class ReportedCaseTests
{
    private const string Head = """
        format: 2
        scenarios:
          - name: tiny
            question: Which set is best?

        """;

    private const string RareHarm = Head + """
            profile: mainnet-2024
            nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 2000, target-view-time: 800ms }
            outages: { of: { role: consensus }, every: 1h, for: 10s }
            seeds: SEEDS
            duration: { time: 60s }
            may-halt: true
            decides: [wait-to-finality-p99]
            sets:
              - { name: today }
              - { name: short, epoch: { target-view-time: 700ms }, hotstuff-min-timeout: 5s }
        """;

    [Test]
    [Long]
    public void A_confirmed_candidate_is_compared_with_the_baseline()
    {
        ComposedAnswer said = ResultText.Of(Result(Head + """
                profile: mainnet-2026
                nodes: { consensus: 20, collection: 0, execution: 0, verification: 0, access: 0 }
                epoch: { views: 500, target-view-time: 800ms }
                faults: [ { crash: { role: consensus, count: 4 }, during: 0s.. } ]
                seeds: 1001..1010
                duration: { epochs: 1 }
                decides: [wait-to-finality-p50]
                sets:
                  - { name: shipped }
                  - { name: longer, flags: --hotstuff-min-timeout=2s }
                  - { name: KI=0.1, constants: { KI: 0.1 } }
                  - { name: candidate, constants: { KI: 0.1, KP: 0.4 }, hotstuff-min-timeout: 950ms }
            """));
        Assert.That(said.Conclusion, Does.StartWith("candidate beats shipped; ")
            .And.Match(@"For candidate: median finality latency \S+ s, vs \S+ s with shipped"));
        Assert.That(said.Source!.Decision!.NotRuledOut, Is.EqualTo(["KI=0.1", "longer"]));
    }

    [Test]
    [Long]
    public void A_poor_set_makes_no_winner_of_the_baseline_or_its_twin()
    {
        ScenarioResult result = Result(Head + """
                profile: mainnet-2026
                nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
                epoch: { views: 200, target-view-time: 800ms }
                faults: [ { crash: { nodes: [consensus-001] }, during: 0s.. } ]
                decides: [wait-to-finality-p99]
                seeds: 1..12
                duration: { views: 200 }
                sets:
                  - { name: today }
                  - { name: one-ms-more, hotstuff-min-timeout: 1046ms }
                  - { name: long, hotstuff-min-timeout: 2s }
            """);
        Assert.That(result.Decision!.SetsAt(SetPlace.Unbeaten), Is.EquivalentTo(["today", "one-ms-more"]));
        Assert.That(result.Drawbacks.Select(drawback => drawback.Contrast.Reference), Has.None.EqualTo("long"));
        Assert.That(ResultText.Of(result).Parts.Answer, Has.None.Contain("with long"));
    }

    [Test]
    [Long]
    public void The_answer_counts_the_runs_with_an_outage()
    {
        ILookup<bool, ulong> hasOutage = Plan.Of(ScenarioFile.Of("s.yaml", WithSeeds("1..16")))
            .Where(run => run.Set.Name is "today").ToLookup(run =>
            {
                Stops stops = new();
                Simulation.Run(run.Spec, [stops]);
                return stops.Count > 0;
            }, run => run.Spec.Seed);
        ulong[] lucky = [.. hasOutage[false].Take(8)];
        Assert.That(Result(WithSeeds($"[{string.Join(", ", lucky)}]")).Answer,
            Does.StartWith("short is best in typical runs.\nFor short: p99 finality latency")
                .And.Contain("\n0 of 8 runs per set had node outages."));
        Assert.That(Result(WithSeeds($"[{string.Join(", ", lucky.Append(hasOutage[true].First()))}]")).Answer,
            Does.StartWith("No set is shown to beat ").And.Contain("\n1 of 9 runs per set had node outages."));

        static string WithSeeds(string seeds) => RareHarm.Replace("SEEDS", seeds);
    }

    [Test]
    [Long]
    public void A_halt_after_a_change_of_the_message_format_names_that_cause(
        [Values("", "decides: [finality-p50]")] string decides)
    {
        using Tiny tiny = new(Head + $$"""
                profile: mainnet-2025
                nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }
                pipeline: { clusters: 1, workload: { rate: 0.5 } }
                epoch: { views: 1000, target-view-time: 800ms }
                upgrade:
                  images:
                    - { name: old, version: 0.41.0 }
                    - { name: new, version: 0.41.1, messages: [ { kind: approval, sends: 2 } ] }
                  initial: [ { image: new, of: { role: verification } } ]
                seeds: [1]
                duration: { time: 90s }
                may-halt: true
                {{decides}}
            """);
        (_, string output, string error) = tiny.Run();
        JsonElement result = tiny.Result();
        Assert.That(result.Text("answer"), Does.Match("(?s)Sealing halted.*message format"), error);
        Assert.That(result.All("problems")[0].GetProperty("unreadableMessages").GetInt64(), Is.Positive);
        Assert.That(output, Does.Match(@"stopped .*after\s+a\s+change\s+of\s+the\s+message\s+format"));
    }

    private static ScenarioResult Result(string text) => Simulate.Yaml(text).Scenarios.Single();

    private sealed class Stops : IProbe
    {
        public int Count { get; private set; }

        public void On(in TraceEvent entry) => Count += entry.Notice is Notice.Stopped ? 1 : 0;
    }
}
