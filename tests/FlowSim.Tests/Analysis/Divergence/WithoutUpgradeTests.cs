using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Divergence;

/// <summary>A scenario without an upgrade has no divergence rates, so a divergence is listed as a problem.</summary>
public sealed class WithoutUpgradeTests
{
    [TestCase("execution", 1, true), TestCase("verification", 1, true), TestCase("execution", 0, false)]
    public void A_node_with_another_behaviour_is_reported_if_it_diverges(string role, int sensitivity, bool diverges)
    {
        using Tiny tiny = new(Scenario(
            FormattableString.Invariant($"of: {{ role: {role}, count: 1 }}, sensitivity: {sensitivity}"), 100));
        (int code, string output, string error) = tiny.Run();
        Assert.That(code, Is.EqualTo(ExitCode.Ok), error);
        Assert.That(tiny.Problems(), diverges ? Is.EqualTo(new[] { ("divergence", "base", 1, 1) }) : Is.Empty);
        Assert.That(output.Contains("Warning: Nodes diverged"), Is.EqualTo(diverges));
        Assert.That(tiny.Html().Findings(), Has.Exactly(diverges ? 1 : 0).EndsWith("[divergence]"));
    }

    [Test]
    public void An_execution_fork_is_a_halt_however_soon_the_run_ends()
    {
        const string Split = "of: { role: execution, count: 2 }, sensitivity: 0.05, difference: register";
        using Tiny longer = new(Scenario(Split, 120));
        longer.Run();
        double since = HaltOf(longer);
        using Tiny shorter = new(Scenario(Split, (int)since + 5));
        Assert.That((shorter.Run().Code, HaltOf(shorter)), Is.EqualTo((ExitCode.ExpectationMissed, since)));

        static double HaltOf(Tiny tiny) => tiny.Result().All("problems")
            .Single(problem => problem.Text("kind") is "halt").GetProperty("firstSeconds").GetDouble();
    }

    private static string Scenario(string behaviour, int seconds) => FormattableString.Invariant($$"""
        format: 2
        scenarios:
          - name: tiny
            question: How long does sealing take?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 4, verification: 4, access: 1 }
            pipeline: { clusters: 1, workload: { rate: 1 }, behaviours: [ { name: x, {{behaviour}} } ] }
            seeds: 1
            warmup-views: 2
            duration: { time: {{seconds}}s }
        """);
}
