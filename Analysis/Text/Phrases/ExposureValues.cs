using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Text;

/// <summary>Formats the execution nodes that diverge per upgrade, their exposed starts, and the risk of those. A start
/// is exposed if the node then executes blocks with the wrong software version.</summary>
internal static class ExposureValues
{
    /// <summary>A mean count per upgrade, for a narrow cell.</summary>
    public static FormattedValue Format(Estimate mean) =>
        FormattedValue.Of(mean, Notation.MeanCount) with { IsNarrow = true };

    /// <summary>A time behind the activation, such as <c>40 s</c>, <c>5 min</c> or <c>2.6 d</c>.</summary>
    public static RichText Time(double seconds) => Notation.ForAge(seconds).Text(seconds);

    /// <summary>The number of execution nodes if all arms have equally many; otherwise null.</summary>
    public static int? CommonNodeCount(DivergenceResult? result)
    {
        if (result is not { MainRole: Role.Execution }) return null;
        int?[] counts = [.. result.Arms.Where(arm => arm.Runs > 0).Select(arm => arm.Exposure?.Nodes).Distinct()];
        return counts is [var nodes] ? nodes : null;
    }

    /// <summary>The metric that answers print for a given one: the number of diverged execution nodes instead of their
    /// share, if all arms have equally many. Any other metric stays.</summary>
    public static string ForDisplay(ScenarioResult result, string metric) =>
        IsDivergedShare(metric) && CommonNodeCount(result.Divergence) is not null
            ? ExposureMetrics.DivergedPerUpgrade.Name : metric;

    /// <summary>Converts a comparison of those shares to numbers of nodes, in the same case.</summary>
    public static Contrast ForDisplay(ScenarioResult result, Contrast contrast) =>
        IsDivergedShare(contrast.Metric) && CommonNodeCount(result.Divergence) is { } nodes
            ? contrast.ScaledTo(nodes, ExposureMetrics.DivergedPerUpgrade)
            : contrast;

    /// <summary>Names a curve by its share of changed chunks, and by its chunk rate if that is not unique.</summary>
    public static string NameOf(RiskCurve curve, IEnumerable<RiskCurve> all)
    {
        bool isShareAmbiguous = all.Count(other => other.Change.Share == curve.Change.Share) > 1;
        string system = curve.Change.SystemShare > curve.Change.Share ? " and every system chunk" : "";
        string rate = isShareAmbiguous ? $", {Notation.ChunkRate.Text(curve.ChunksPerSecond)}" : "";
        return $"{Notation.Written.Text(curve.Change.Share)} of chunks{system} change{rate}";
    }

    private static bool IsDivergedShare(string metric) => metric == WindowMetrics.DivergedExecutionShare.Name;
}
