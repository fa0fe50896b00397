using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>A scenario's criteria for comparing its parameter sets.</summary>
/// <param name="Decides">The primary metrics, named in advance; may be empty.</param>
/// <param name="Margins">Equivalence margins that override the defaults, by metric.</param>
internal sealed record Criteria(IReadOnlyList<string> Decides, IReadOnlyDictionary<string, Margin> Margins)
{
    public static readonly Criteria Default = new([], new Dictionary<string, Margin>());

    private static readonly ListIndex<CommitteeSize, string> BySet = new(size => size.Set);

    /// <summary>The node counts of each set; empty unless they differ.</summary>
    public IReadOnlyList<CommitteeSize> Committees { get; init; } = [];

    internal bool VariesNodeCounts => Committees.Count > 0;

    /// <summary>The timing inputs by set; null without a plan.</summary>
    internal IReadOnlyDictionary<string, SetTiming>? Timings { get; init; }

    /// <summary>Whether any upgrade is a script. A study plans the length of its runs, and has its own rules.</summary>
    internal bool IsScripted { get; init; }

    /// <summary>Each set's inputs other than its environment and node counts; null if no set varies those.</summary>
    internal IReadOnlyDictionary<string, string>? Choices { get; init; }

    /// <summary>The primary metrics with any <c>:run</c> that the scenario gives them.</summary>
    internal IReadOnlyList<string> Written { get; init; } = [];

    /// <summary>Further metrics that bounds or the command line name.</summary>
    internal IReadOnlyList<string> Named { get; init; } = [];

    internal bool IsPrimary(string metric) => Decides.Contains(metric);

    /// <summary>Whether a primary metric is a latency whose periods rank disturbed runs.</summary>
    internal bool RanksByPeriod(string metric) => PeriodMetrics.IsLatency(metric) && IsPrimary(metric)
        && (Written.Contains(metric) || !AsksForWholeRun(metric));

    internal bool AsksForWholeRun(string metric) => Written.Contains(metric + PeriodMetrics.WholeRun);

    /// <summary>Whether two sets have the same nodes, and so the same leaders and assignments.</summary>
    internal bool ArePaired(string set, string other) => SizeOf(set) == SizeOf(other);

    /// <summary>Whether two sets differ in nothing but what the network meets, and its node counts.</summary>
    internal bool DifferOnlyInEnvironment(string set, string other) =>
        Choices?.GetValueOrDefault(set) is { } own && own == Choices.GetValueOrDefault(other);

    private NetworkSize? SizeOf(string set) =>
        Committees.Count == 0 ? null : BySet.Find(Committees, set).FirstOrDefault()?.Nodes;

    /// <summary>A copy of the criteria with median finality latency as the primary metric, if none is named.</summary>
    public Criteria Deciding => Decides.Count > 0 ? this : this with { Decides = [ArrivalObserver.FinalP50.Name] };

    /// <summary>A metric's criterion, with the scenario's margin if it sets one. A latency's margin also holds
    /// for its periods.</summary>
    public Criterion Get(MetricDefinition metric) => Margins.TryGetValue(metric.Name, out Margin margin)
        || (PeriodMetrics.Find(metric.Name) is { } part && Margins.TryGetValue(part.Latency.Name, out margin))
        ? metric.Criterion with { Margin = margin, Why = "set by the scenario" }
        : metric.Criterion;

    /// <summary>A metric's equivalence margin in its unit; null for none.</summary>
    public double? MarginOf(MetricComparison metric) =>
        BaselineOf(metric) is { } baseline ? Get(metric.Metric).Margin.InUnit(baseline.Value) : null;

    /// <summary>If the baseline lacks a period, the other sets still need a margin between them.</summary>
    private static Estimate? BaselineOf(MetricComparison metric) => RunPeriods.Has(metric.Metric.Name)
        ? metric.Sets.Select(set => set.Estimate).FirstOrDefault(estimate => estimate is not null)
        : metric.Sets[0].Estimate;
}
