namespace FlowSim.Tests.Scenarios;

/// <summary>The runbook's one answer to "Will the network halt?".</summary>
public sealed class HaltRiskTests
{
    /// <summary>If n chunks have no verifier on the right version, sealing halts with 1 - (1 - share)^n.</summary>
    [Test]
    public void The_halt_risk_scales_as_independent_chunks_do([Values(1, 7, 50)] int chunks) => Assert.That(
        HaltRisk.Scaled(1 - Math.Pow(0.96, chunks), simulated: 40_000, asked: 100),
        Is.EqualTo(1 - Math.Pow(0.9999, chunks)).Within(1e-12));

    /// <summary>Procedures are compared in 30 runs at 2% of chunks, and the whole list has 10 runs.</summary>
    /// <remarks>The bounds are Clopper-Pearson's: 1 - 0.025^(1/30) is 12%, and 0.025^(1/30) is 88%.</remarks>
    [TestCase(20_000, 0, 0, "at most 12 % of upgrades (95 % bound; 0 of 30 runs that compare procedures)")]
    [TestCase(20_000, 30, 10, "at least 88 % of upgrades (95 % bound; 30 of 30 runs that compare procedures)")]
    [TestCase(100, 8, 0, "about 0.15 % of upgrades", "8 of 30 runs at 2 %, so probably too low")]
    [TestCase(100, 0, 5, "about 50 % of upgrades (95 % CI: 19 % to 81 %; 5 of 10 runs with all nodes)")]
    [TestCase(100, 30, 10, "10 of 10 runs with all nodes")]
    [TestCase(1_000_000, 8, 3, "about 30 % of upgrades", "3 of 10 runs with all nodes")]
    [TestCase(0, 8, 0, "Not from the upgrade itself")]
    [TestCase(0, 8, 10, "10 of 10 runs with all nodes")]
    public void The_answer_names_its_runs(long asked, int compared, int whole, params string[] expected)
    {
        string text = new HaltRisk(asked, 20_000, Halts(compared, 30), Halts(whole, 10)).Text;
        foreach (string part in expected) Assert.That(text, Does.Contain(part));
    }

    private static Frequency Halts(int halts, int runs) =>
        Frequency.OfRuns(Enumerable.Range(0, runs).Select(run => run < halts));
}
