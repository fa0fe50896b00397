using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>A caveat on an estimate, which no output format may drop.</summary>
public enum Qualifier
{
    /// <summary>The estimate is a lower bound, because runs halted or ended too early.</summary>
    LowerBound,

    /// <summary>The estimate is an upper bound.</summary>
    UpperBound,

    /// <summary>The estimate covers only the time before a halt.</summary>
    UntilHalt,

    /// <summary>The estimate holds under a condition, not in the base case.</summary>
    Condition,

    /// <summary>Time compression may bias the estimate.</summary>
    CompressionBias,

    /// <summary>The set uses a consensus rule, strategy or safeguard that flow-go does not have.</summary>
    NotInFlowGo,

    /// <summary>The value is estimated from critical chunks, not counted in direct runs.</summary>
    ByCriticalChunks,
}

/// <summary>Derives the qualifiers of estimates.</summary>
internal static class Qualification
{
    /// <summary>The qualifiers that follow from censoring and the condition.</summary>
    public static Qualifier[] Classify(CensoringKind? censoring, string? condition = null) => ThoseThatApply(
        (Qualifier.LowerBound, censoring is CensoringKind.AtLeast),
        (Qualifier.UpperBound, censoring is CensoringKind.AtMost),
        (Qualifier.UntilHalt, censoring is CensoringKind.InPart),
        (Qualifier.Condition, condition is not (null or VariantComparison.BaseCase)));

    public static Qualifier[] OfStudy(bool isBiased, bool isInFlowGo) =>
        ThoseThatApply((Qualifier.CompressionBias, isBiased), (Qualifier.NotInFlowGo, !isInFlowGo));

    /// <summary><see cref="Qualifier.ByCriticalChunks"/> if a set's value of a metric is estimated that way; otherwise
    /// none.</summary>
    public static Qualifier[] OfRisk(ScenarioResult? result, string set, string? condition, string? metric)
    {
        if (metric is null || result?.HaltRisk is not { } risk) return [];
        bool isEstimated = risk.Arms.Any(arm =>
            (arm.Set, arm.Condition) == (set, condition ?? result.Conditions[0]) && arm.HasEstimateOf(metric));
        return isEstimated ? [Qualifier.ByCriticalChunks] : [];
    }

    /// <summary>Adds the study's caveats, such as compression bias, to every estimate of a result.</summary>
    public static ScenarioResult AddStudyQualifiers(ScenarioResult result)
    {
        return result with { Estimates = [.. result.Estimates.Select(Qualified)] };

        MetricEstimate Qualified(MetricEstimate estimate)
        {
            bool isBiased = IsBiased(result.TimeCompression, MetricCatalogue.Named(estimate.Metric));
            Qualifier[] ofStudy = OfStudy(isBiased, result.IsInFlowGo(estimate.Set));
            Qualifier[] ofRisk = OfRisk(result, estimate.Set, estimate.Condition, estimate.Metric);
            return estimate with { StudyQualifiers = [.. ofStudy, .. ofRisk] };
        }
    }

    /// <summary>Whether time compression may bias a metric. Durations and losses may be biased, because the times of
    /// the protocol and of its clients are never compressed. Any metric may be if the factor exceeds the study's
    /// limit.</summary>
    public static bool IsBiased(TimeCompression? compression, MetricDefinition metric)
    {
        if (compression is null) return false;
        // A finalization stall is converted to real time.
        bool isDuration = metric.Unit is "s" && metric != WindowMetrics.FinalizationStall;
        bool countsIncorrectSeals =
            metric == WindowMetrics.IncorrectSeal || metric == WindowMetrics.HaltOrIncorrectSeal;
        return compression.ExceedsRule || isDuration || countsIncorrectSeals || LossMetrics.CountsFailures(metric);
    }

    private static Qualifier[] ThoseThatApply(params (Qualifier Qualifier, bool Applies)[] candidates) =>
        [.. candidates.Where(entry => entry.Applies).Select(entry => entry.Qualifier)];
}
