using FlowSim.Tests.Scenarios.Studies;

namespace FlowSim.Tests.Divergence;

/// <summary>The risk of each start, and of the few nodes that a plan exposes.</summary>
[Long]
public sealed class CalculatedRiskTests
{
    private const string Nodes = "nodes: { consensus: 3, collection: 1, execution: 5, verification: 3, access: 1 }";
    private const string Rollout = "rollout: { roles: execution-and-verification, over: 1m }";
    private const string Hcu = "strategies: hcu, verifiers: like-execution";

    private const string Outage =
        "restarts: { every: upgrade, for: 30s, of: { role: execution, count: 1 }, returns-with: new-image }";

    /// <summary>A system chunk every 0.8 s, and nearly a collection for each of 0.5 transactions.</summary>
    private const double ChunksPerSecond = 1.7;

    [TestCase("3m", 180), TestCase("2h", 7_200)]
    public void A_rejoin_has_the_risk_of_its_real_chunks(string offline, double seconds)
    {
        ScenarioResult result = Run($"{Hcu}, change: {{ chunks-affected: 0.01% }}, {Outage}"
            .Replace("30s", offline));
        DivergenceArm arm = result.Divergence!.Arms[0];
        using StringWriter csv = new();
        DivergenceCasesCsv.Write(csv, arm.Cases.Where(windowed => RateMetrics.Rejoin.Includes(windowed.Case)));
        double[] cells = [.. csv.ToString().TrimEnd().Split(',')[^2..]
            .Select(cell => double.Parse(cell, CultureInfo.InvariantCulture))];

        Assert.That(cells[0], Is.EqualTo(ChunksPerSecond * seconds).Within(10).Percent);
        Assert.That(cells[1], Is.EqualTo(1 - Math.Pow(0.9999, cells[0])).Within(1e-4));
        Assert.That(arm.CalculatedRisk(RateMetrics.Rejoin), Is.EqualTo(new CensoredValue(cells[1])));
        Assert.That(arm.CalculatedRisk(RateMetrics.Upgrade), Is.EqualTo(new CensoredValue(0)));
    }

    [Test]
    public void An_early_node_that_exits_keeps_the_chunks_that_it_did_not_reach()
    {
        ScenarioResult result =
            Run("strategies: hcu, change: { chunks-affected: 50% }, early: { execution: 1, before: 4m }");
        DivergenceArm arm = result.Divergence!.Arms[0];

        Assert.That(arm.Cases.Max(windowed => windowed.Risk?.Chunks),
            Is.EqualTo(ChunksPerSecond * 250).Within(20).Percent);
    }

    [TestCase("strategies: rolling")]
    [TestCase("strategies: hcu, change: { bug: { chunks-affected: 0.01% } }")]
    public void Endless_exposure_has_no_mean_risk_and_spares_no_node(string study)
    {
        DivergenceArm arm = Run($"{study}, {Outage}").Divergence!.Arms[0];

        Assert.That(arm.CalculatedRisk(RateMetrics.Rejoin), Is.Null);
        Assert.That(arm.Exposure!.DivergedPerUpgrade.High, Is.GreaterThan(4));
    }

    [Test]
    public void Each_time_offline_has_one_mark_and_at_most_one_diverged_node()
    {
        ScenarioResult result = Run($"{Hcu}, {Outage}", "seeds: 1..2", "decides: [diverged-per-upgrade]",
            "sweep: { offline-for: [30s, 40s, 50s] }");
        IReadOnlyList<DivergenceArm> arms = result.Divergence!.Arms;

        Assert.That(RiskCurve.Compute(result.Divergence).Single().Bins.Select(bin => bin.Diverged),
            Is.EqualTo(arms.Select(arm => arm.Exposure!.Risk!.Diverged)));
        Assert.That(result.DivergedRuns.Between(arms[1].Set, arms[2].Set)!.SetValue,
            Is.EqualTo(arms[1].RunsWithDivergence.Rate!.Value));
        foreach (DivergenceArm arm in arms)
        {
            double?[] highs =
            [
                High(ExposureMetrics.DivergedPerUpgrade), 5 * High(WindowMetrics.DivergedExecutionShare),
                arm.Exposure!.DivergedPerUpgrade.High,
                5 * arm.Find(Role.Execution)!.Nodes.ForDisplay!.High,
            ];
            Assert.That(highs, Is.All.EqualTo(arm.RunsWithDivergence.ForDisplay!.High).Within(1e-6));
            Assert.That(High(ExposureMetrics.ExposedStarts), Is.EqualTo(1));

            double? High(MetricDefinition metric) => result.Find(metric.Name, arm.Set)!.Estimate!.High;
        }
    }

    private static ScenarioResult Run(string study, params string[] keys) =>
        Answered.Of(SomeStudy.Text($"{study}, {Rollout}", [Nodes, .. keys])).Result;
}
