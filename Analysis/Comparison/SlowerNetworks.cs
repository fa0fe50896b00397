using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>Keeps a comparison from favouring a set whose finality latency is lower only because its network is
/// slower.</summary>
/// <remarks>Cruise control fixes when a block is published. A slower leader fills it later, so its contents wait less.
/// A network is slower if its protocol runtime, the view time without the publication delay, is longer.</remarks>
internal static class SlowerNetworks
{
    private static readonly string[] LatenciesThatCanFall =
    [
        ArrivalObserver.FinalP50.Name, ArrivalObserver.FinalP99.Name, FinalityTimes.P50.Name, FinalityTimes.P99.Name,
        FinalityTimes.FirstMean.Name, FinalityTimes.FirstP50.Name, FinalityTimes.FirstP99.Name,
    ];

    private static MetricDefinition Runtime => PublicationDelays.ProtocolRuntime;

    /// <summary>The smallest time that the model resolves, in seconds.</summary>
    private static double ResolutionSeconds => Runtime.Criterion.Margin.Width;

    public static bool CanLower(string metric) => LatenciesThatCanFall.Contains(PeriodMetrics.WithoutPeriod(metric));

    /// <summary>Marks a comparison in which the slower network has the lower latency, and turns a significant verdict
    /// into "differs".</summary>
    public static PairedVerdict WithholdIfFavoursSlower(
        PairedVerdict verdict, MetricDefinition metric, SetSample set, SetSample reference, Criteria criteria)
    {
        if (!criteria.DifferOnlyInEnvironment(set.Name, reference.Name) || !CanLower(metric.Name)) return verdict;
        if (verdict is not { Difference.Value: var typical, Sample.Mean: var mean }) return verdict;
        bool isSignificant = verdict.Verdict is VerdictKind.Better or VerdictKind.Worse or VerdictKind.Differs;
        if (!FavoursSlower(typical) && !(isSignificant && FavoursSlower(mean))) return verdict;
        return verdict with { FavoursSlower = true, Verdict = isSignificant ? VerdictKind.Differs : verdict.Verdict };

        bool FavoursSlower(double change) =>
            change < 0 ? IsSlower(set, reference, metric) : change > 0 && IsSlower(reference, set, metric);
    }

    /// <summary>The latencies that are visibly lower with some slower set, without their periods.</summary>
    public static IEnumerable<string> LoweredIn(StudyComparison study) =>
        from metric in study.Metrics
        where CanLower(metric.Metric.Name)
        where metric.Against.SelectMany(pairs => pairs).Any(IsVisible) || FallsWithSize(study, metric)
        select PeriodMetrics.WithoutPeriod(metric.Metric.Name);

    private static bool IsVisible(PairedVerdict pair) => pair is { FavoursSlower: true, Difference: { } change }
        && Math.Abs(change.Value) > ResolutionSeconds && !(change.HasInterval && change.Low <= 0 && change.High >= 0);

    /// <summary>Networks of different sizes have no pairs of runs, so their medians are compared.</summary>
    private static bool FallsWithSize(StudyComparison study, ComparedMetric latency)
    {
        if (!study.VariesNodeCounts || study.Find(Runtime) is not { } runtime) return false;
        return study.Study.Sets.Any(set => study.Study.Sets.Any(other =>
            study.Criteria.DifferOnlyInEnvironment(set, other)
            && Exceeds(runtime, set, other) && Exceeds(latency, other, set)));

        bool Exceeds(ComparedMetric metric, string set, string other) =>
            study.FigureOf(metric, set)?.Estimate?.Value - study
                .FigureOf(metric, other)?.Estimate?.Value > ResolutionSeconds;
    }

    private static bool IsSlower(SetSample set, SetSample other, MetricDefinition latency)
    {
        Estimate? extraRuntime = MedianDifference(set, other, Runtime);
        if (extraRuntime?.Value > ResolutionSeconds) return true;
        if (PeriodMetrics.Find(latency.Name) is not { Period: var period }) return false;

        // The runtime covers the whole run, which dilutes a disturbance. Within one period, a slower network shows as a
        // shorter publication delay.
        if (period is not Period.After && extraRuntime is not { Value: > 0 }) return false;
        return MedianDifference(other, set,
            PeriodMetrics.In(PublicationDelays.P50.Name, period))?.Value > ResolutionSeconds;
    }

    private static Estimate? MedianDifference(SetSample set, SetSample other, MetricDefinition metric) =>
        Median.Compute([.. set.Pairs(other, metric.Name).Select(pair => pair.This.Value - pair.Other.Value)],
            metric.Unit);
}
