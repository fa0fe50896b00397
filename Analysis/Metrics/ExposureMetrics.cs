using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>Defines the metric of how many execution nodes diverge in an upgrade, and its two factors: the exposed
/// starts, after which a node executes blocks under the wrong rules, and the risk that such a start diverges.</summary>
/// <remarks>Like the <see cref="RateMetrics"/>, a run has these metrics only if its scenario names them.</remarks>
internal static class ExposureMetrics
{
    private const string DivergedNoun = "diverged execution nodes", StartsNoun = "exposed starts";

    public static readonly MetricDefinition DivergedPerUpgrade = DefineCount("diverged-per-upgrade", "nodes",
        DivergedNoun,
        "Execution nodes that diverged. A node counts once.");

    public static readonly MetricDefinition ExposedStarts = DefineCount("exposed-starts", "starts", StartsNoun,
        "[Exposed starts](../divergence.md#exposure-and-risk) of execution nodes. It is not measured where exposure "
        + "never ends: under `rolling`, or with a bug.");

    /// <summary>The metrics that are means of a count per run.</summary>
    public static readonly IReadOnlyList<MetricDefinition> Counts = [DivergedPerUpgrade, ExposedStarts];

    public static readonly RatePerCase Risk = RateMetrics.ExposedStart;

    public static readonly IReadOnlyList<MetricDefinition> All = [.. Counts, Risk.Metric];

    public static bool IsCount(string metric) => Counts.Any(count => count.Name == metric);

    /// <summary>Labels a count as one per <c>upgrade</c> or per <c>run</c>. Other metrics stay as they are.</summary>
    public static MetricDefinition LabelledPer(string noun, MetricDefinition metric) => IsCount(metric.Name)
        ? metric with { Label = $"{(metric.Name == DivergedPerUpgrade.Name ? DivergedNoun : StartsNoun)} per {noun}" }
        : metric;

    private static MetricDefinition DefineCount(string name, string unit, string counted, string meaning) =>
        WindowMetrics.Define(name, unit, $"{counted} per upgrade", meaning,
            Criterion.Absolute(PreferredDirection.Lower, 0.05, "one in 20 upgrades")) with
        { Decimals = 2 };
}
