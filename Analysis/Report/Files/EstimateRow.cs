using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>A row of <see cref="EstimatesCsv"/>.</summary>
/// <param name="Estimate">Null if nothing was measured. Such a row is not written.</param>
internal sealed record EstimateRow(string Set, string Condition, string Metric, string Unit, IntervalEstimate? Estimate)
{
    /// <summary>The metric whose caveats apply; null if the catalogue has none.</summary>
    public MetricDefinition? Definition { get; init; }

    /// <summary>Whether a rate depends on protocol timing, which time compression does not scale.</summary>
    public bool IsTimed { get; init; }

    /// <summary>The counts behind a share; null for other values.</summary>
    public RateResult? Count { get; init; }

    /// <summary><c>min</c> or <c>max</c> if the value is the smallest or largest of the runs. It replaces the
    /// estimate's statistic.</summary>
    public string? ExtremeName { get; init; }

    public (string Set, string Condition, string Metric) Key => (Set, Condition, Metric);

    public static EstimateRow Of(MetricEstimate metricEstimate) =>
        Of(metricEstimate.Set, metricEstimate.Condition, MetricCatalogue.Named(metricEstimate.Metric)) with
        { Unit = metricEstimate.Unit, Estimate = metricEstimate.Estimate };

    /// <summary>A metric's row without a value, from which to derive others.</summary>
    public static EstimateRow Of(string set, string condition, MetricDefinition metric) =>
        new(set, condition, metric.Name, metric.Unit, Estimate: null) { Definition = metric };

    public static EstimateRow OfShare(string set, string condition, string name, RateResult? rate) =>
        new(set, condition, name, "share", rate?.Share) { Count = rate };

    /// <summary>A share of independent runs, with its interval; null without runs.</summary>
    public static RateResult? ShareOfRuns(int events, int runs) =>
        runs == 0 ? null : RateResult.Of(Frequency.OfRuns(Enumerable.Range(0, runs).Select(run => run < events)));

    /// <summary>A row for another value of the same metric, named <c>metric:name</c>, so that a script that selects the
    /// metric does not get it.</summary>
    public EstimateRow DerivedRow(string name, IntervalEstimate? estimate) =>
        this with { Metric = $"{Metric}:{name}", Estimate = estimate };

    /// <summary>A <see cref="DerivedRow"/> that is a share.</summary>
    public EstimateRow DerivedShareRow(string name, RateResult? rate) =>
        DerivedRow(name, rate?.Share) with { Unit = "share", Count = rate };
}
