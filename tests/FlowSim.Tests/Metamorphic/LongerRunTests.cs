namespace FlowSim.Tests.Metamorphic;

/// <summary>A run twice as long agrees with the shorter one in whatever does not say that it grows.</summary>
public sealed class LongerRunTests
{
    /// <summary>Who waits longer for a receipt asks for it more often, which is no time and has no mark.</summary>
    private static readonly MetricDefinition AskedAgain = PipelineMetrics.MessagesOf(MessageKind.ReceiptRequest);

    private const string World = """
        format: 2
        scenarios:
          - name: tiny
            question: Does the length matter?
            profile: mainnet-2025
            nodes: { consensus: 4, collection: 3, execution: 2, verification: 3, access: 1 }
            pipeline: { clusters: 1, workload: { rate: 0.5 } }
            epoch: { views: 4000, target-view-time: 800ms }
            seeds: 1..6
            duration: { time: TIMEs }
            warmup-views: 20
            FAULT
            sets: [ { name: NAME } ]
        """;

    [TestCase("")]
    [TestCase("faults: [ { crash: { nodes: [consensus-001] }, during: 0s.. } ]")]
    [TestCase("faults: [ { loss: 2%, during: 0s.. } ]")]
    [TestCase("processing: { execute-block: 1s }", Description = "Execution does not keep up.")]
    public void A_steady_metric_agrees(string world)
    {
        Measurement[] runs = [.. Runs(world, 100, "once"), .. Runs(world, 200, "twice")];
        Dictionary<string, VerdictKind> claims = MeasuredRuns.Claims(runs);
        using (Assert.EnterMultipleScope())
        {
            foreach (MetricDefinition metric in MetricCatalogue.All)
            {
                bool isSteady = !metric.IsExtreme && Array.TrueForAll(runs, run =>
                    run.Find(metric.Name) is null or { Censoring: CensoringKind.None });
                if (!isSteady || metric == AskedAgain) continue;
                Assert.That(claims[metric.Name],
                    Is.Not.AnyOf(VerdictKind.Better, VerdictKind.Worse, VerdictKind.Differs), metric.Name);
            }
        }
    }

    private static Measurement[] Runs(string world, int seconds, string name) => MeasuredRuns.Of(World
        .Replace("TIME", $"{seconds}", StringComparison.Ordinal).Replace("FAULT", world, StringComparison.Ordinal)
        .Replace("NAME", name, StringComparison.Ordinal));
}
