using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.RichText;

namespace FlowSim.Analysis.Text;

/// <summary>Names the observed period, as in <c> over 380 s</c>, for values that depend on its length: a latency under
/// a temporary fault, a rate that pools harmless rejoins, or the harm of an exposure that never ends.</summary>
internal static class PeriodText
{
    private static readonly string[] MetricsGrowingWithWindow =
    [
        WindowMetrics.DivergedExecutionShare.Name, WindowMetrics.DivergedVerificationShare.Name,
        RateMetrics.DivergedRun.Name,
        RateMetrics.Upgrade.Metric.Name, RateMetrics.Outdated.Metric.Name,
    ];

    /// <summary>The temporary faults that a metric's value includes; none unless it is a latency over the whole
    /// run.</summary>
    /// <param name="condition">Null for all conditions.</param>
    public static FaultPeriod[] FindFaultPeriods(ScenarioResult result, string metric, string? condition = null) =>
        result.FaultPeriods is { } all && IsWholeRunLatency(metric)
            ? [.. all.Where(period => condition is null || period.Condition == condition)]
            : [];

    /// <summary>For instance <c> over 380 s</c>; empty without a period.</summary>
    public static string Over(ScenarioResult result, string metric, string? condition = null)
    {
        if (FindFaultPeriods(result, metric, condition) is [_, ..] periods) return $" over {Length(periods)}";
        if (PeriodMetrics.IsLatency(metric)) return OverWholeRun(result, metric, condition);
        if (result.Divergence is not { } rates) return "";
        if (RateMetrics.Find(metric) is { DependsOnWindow: true }) return $" in a window of {Length(rates)}";
        if (!CountsDivergedNodes(metric)) return "";
        return Over(rates, condition is null ? rates.Arms
            : result.Sets.Select(set => PrintedRates.ArmOf(result, set, condition)));
    }

    /// <summary>Marks a latency that pools the periods of disturbed runs; empty for any other value.</summary>
    /// <param name="condition">Null for all conditions.</param>
    public static string OverWholeRun(ScenarioResult result, string metric, string? condition)
    {
        bool isPooled = PeriodMetrics.IsLatency(metric) && result.IsDisturbed && result.Outcomes.Any(sample =>
            (condition is null || condition == (sample.Condition ?? result.Conditions[0])) && sample.IsDisturbed);
        return isPooled ? " over the whole run" : "";
    }

    /// <summary>For instance <c> over 10 min</c>, if a longer window would show more diverged nodes in some of these
    /// arms; otherwise empty.</summary>
    public static string Over(DivergenceResult rates, IEnumerable<DivergenceArm?> arms) =>
        arms.Any(arm => arm?.Exposure is { GrowsWithWindow: true }) ? $" over {Length(rates)}" : "";

    /// <summary>The real length of the divergence window without its pause, as far as any run reached.</summary>
    public static string Length(DivergenceResult rates)
    {
        SimTime until = rates.Window.Until - rates.Window.Pause;
        if (rates.Arms.Max(arm => arm.LastEnd) is { } end && end < until) until = SimTime.Max(end, rates.Window.From);
        return FormattedValue.Duration((until - rates.Window.From).TotalSeconds).Words.Text;
    }

    /// <summary>The runs' length, such as <c>380 s</c> or <c>380 to 440 s</c>.</summary>
    public static string Length(FaultPeriod[] periods) =>
        Notation.Seconds.Range(periods.Min(period => period.RunSeconds), periods.Max(period => period.RunSeconds)).Text;

    /// <summary>A caveat for each temporary fault that some whole-run latencies include.</summary>
    public static IEnumerable<RichText> Notes(ScenarioResult result, IEnumerable<string> metrics) =>
        from period in metrics.SelectMany(metric => FindFaultPeriods(result, metric, condition: null)).Distinct()
        let fault = Notation.Seconds.Range(period.FromSeconds, period.UntilSeconds)
        select Say($"Whole-run latencies{MetricFormatter.Under(period.Condition, result)} cover {Length([period])}, "
            + $"with a fault from {fault}; longer runs would dilute it.");

    private static bool CountsDivergedNodes(string metric) => ExposureMetrics.IsCount(metric)
        || RateMetrics.RoleOfShare(metric) is not null || MetricsGrowingWithWindow.Contains(metric);

    /// <summary>Whether a metric is a wait of blocks or transactions over the whole run, such as
    /// <c>wait-to-seal-p50</c>. The publication delay also has periods, but is no such wait.</summary>
    private static bool IsWholeRunLatency(string metric) => metric == FinalityTimes.FirstMean.Name
        || (PeriodMetrics.IsLatency(metric) && PeriodMetrics.KindOf(metric) is not LatencyKind.PublicationDelay);

    /// <summary>The scenario key for runs of at least this length, quoted for advice.</summary>
    public static string DurationKey(double seconds) =>
        FormattableString.Invariant($"'duration: {{ time: {Math.Ceiling(seconds / 60)}m }}'");
}

/// <summary>Formats the range of an event's times over several runs.</summary>
internal static class TimeRange
{
    /// <summary>Formats a range such as <c>40 to 45 s</c>, or <c>40 s</c> if all times are within a second.</summary>
    public static string Text(IReadOnlyCollection<SimTime> times)
    {
        (double first, double last) = (times.Min().TotalSeconds, times.Max().TotalSeconds);
        return Notation.Seconds.Range(last - first < 1 ? last : first, last).Text;
    }
}
