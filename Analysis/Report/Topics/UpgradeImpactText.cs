using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The answer of an upgrade study in which no node can diverge, and no run halted.</summary>
internal static class UpgradeImpactText
{
    /// <summary>The latencies that such a study compares, unless time compression distorts them.</summary>
    public static readonly IReadOnlyList<string> Latencies =
        [ArrivalObserver.FinalP50.Name, ArrivalObserver.FinalP99.Name];

    /// <summary>The metrics of the price that some set has.</summary>
    public static string[] Metrics(ScenarioResult result) =>
    [
        .. Latencies.Concat([WindowMetrics.Paused.Name, WindowMetrics.Actions.Name])
            .Where(metric => result.Sets.Any(set => result.Find(metric, set)?.Estimate is not null)),
    ];

    /// <summary>Adds the conclusion to a study's evidence. Divergence has nothing to rank.</summary>
    public static Claims Of(ScenarioResult result, Claims evidence) => evidence with
    {
        Conclusion = DivergenceAnswer.Conclusion(result.Divergence!),
        Provisos =
            [("divergence", $"Divergence is zero {DivergenceRows.ByConstruction}, whatever the number of seeds.")],
        Caveats = [ContrastText.Evidence(null, result.Seeds)],
        Key = null,
    };
}
