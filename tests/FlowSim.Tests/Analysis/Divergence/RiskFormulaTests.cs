using static System.FormattableString;

namespace FlowSim.Tests.Divergence;

/// <summary>Simulated starts diverge as often as the formula says.</summary>
public sealed class RiskFormulaTests
{
    private static readonly int Seeds = GeneratedCases.Selected?.Count() ?? Sizes.Of(3, full: 6);

    [TestCase(1e-5, 3_600, 0.0611), TestCase(0.01, 60, 0.6519), TestCase(0.01, 0, 0)]
    public void The_formula_counts_every_chunk_of_the_blocks_behind(double share, double seconds, double risk) =>
        Assert.That(new RiskCurve(new RealChange(share, share, 0.8, 500), 1.4, []).RiskAt(seconds),
            Is.EqualTo(risk).Within(1e-4));

    [Test]
    public void A_changed_system_chunk_makes_one_block_enough() =>
        Assert.That(new RiskCurve(new RealChange(0, 1, 0.8, 500), 1.4, []).RiskAt(0.8), Is.EqualTo(1));

    [TestCase("1m", "6m", "1m..4m", "0.03%, 0.3%, 3%", 1)]
    [TestCase("1h", "6h", "1h..4h", "0.0005%, 0.005%, 0.05%", 60)]
    [Long]
    public void Simulated_starts_agree_with_the_formula(
        string over, string every, string ages, string shares, int factor)
    {
        DivergenceResult result = Answered.Of($$"""
            format: 2
            scenarios:
              - name: tiny
                question: Do exposed starts follow the formula?
                profile: mainnet-2026
                nodes: { consensus: 3, collection: 1, execution: 12, verification: 3, access: 1 }
                pipeline: { workload: { rate: 0.5 } }
                processing: { load-state: 8s }
                seeds: 1..{{Seeds}}
                sweep: { chunks-affected: [{{shares}}] }
                upgrade-study:
                  strategies: [hcu]
                  verifiers: like-execution
                  time-compression: {{factor.ToString(CultureInfo.InvariantCulture)}}
                  rollout: { over: {{over}}, roles: execution-and-verification }
                  restores: { every: {{every}}, backup-age: {{ages}} }
            """).Result.Divergence!;
        Assert.That(result.Compression?.Factor ?? 1, Is.EqualTo(factor));
        RiskCurve[] curves = RiskCurve.Compute(result);
        Assert.That(curves, Has.Length.EqualTo(3));
        foreach (RiskCurve curve in curves)
        {
            var summary = RiskCurveSummary.Of(curve);
            (int diverged, double expected) = (summary.Diverged, summary.Expected);
            double deviation = Math.Sqrt(curve.Starts.GroupBy(exposedStart => exposedStart.Start.Run)
                .Sum(run => Variance([.. run.Select(start => curve.RiskAt(start.SecondsBehind))])));
            string figures = Invariant($"{curve.Change.Share:P4}: {diverged} of {curve.Starts.Count} diverged, ")
                + Invariant($"{expected:F1} ± {deviation:F1} expected");
            TestContext.Out.WriteLine(figures);
            Assert.That(curve.Starts, Has.Count.AtLeast(8), figures);
            Assert.That(diverged, Is.EqualTo(expected).Within(3 * deviation), figures);
        }
    }

    /// <summary>The variance of a run's divergences. Its nodes meet the same changed chunks, so if one diverges, all
    /// that are further behind do.</summary>
    private static double Variance(double[] risks) =>
        risks.Sum(risk => risks.Sum(other => Math.Min(risk, other) - risk * other));
}
