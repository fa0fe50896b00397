using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>The same runs get the same Answer, and the Answer and its table count the same runs.</summary>
public sealed class SameRunsTests
{
    [Test, Long]
    public void A_study_and_its_expansion_have_one_answer([Values("", "decides: [diverged-execution-share, halted]")]
        string decides)
    {
        using Tiny study = new($$"""
            format: 2
            scenarios:
              - name: release
                question: Does this release need a coordinated upgrade?
                profile: mainnet-2026
                nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
                pipeline: { workload: { rate: 0.5 } }
                seeds: 1..3
                {{decides}}
                upgrade-study: { strategies: [rolling, hcu], change: { chunks-affected: 50% }, rollout: { over: 1m } }
            """);
        using StringWriter expanded = new();
        Assert.That(CommandLine.Run(["plan", study.Scenario, "--expand"], expanded, expanded), Is.Zero);
        using Tiny script = new(expanded.ToString());
        study.Run();
        script.Run();

        Assert.That(study.LastResult!.Answer, Does.Contain("diverged"));
        Assert.That(script.LastResult!.Answer.Replace("+all+0.5", ""), Is.EqualTo(study.LastResult.Answer));
    }

    [Test]
    public void A_stall_of_about_a_minute_has_one_count()
    {
        PageAnswer answer = Simulate.Yaml("""
            format: 2
            scenarios:
              - name: s
                question: What happens without a quorum?
                profile: mainnet-2026
                nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
                faults: [ { crash: { role: consensus, count: 3 }, during: 60s..118800ms } ]
                duration: 150s
                seeds: 1..6
            """).Scenarios[0].PartsShown();

        Assert.That(answer.Answer[0], Does.Match(@"^Finalization stalled for (up to )?6\d s, because"));
        Assert.That(answer.CellsOf("Longest stall of finalization").Values.First(), Does.Match(@"^6\d s$"));
        Assert.That(answer.Problems!.Rows.Select(row => row.Label), Has.None.Match(@"\d(?<!p99|p9)"));
    }
}
