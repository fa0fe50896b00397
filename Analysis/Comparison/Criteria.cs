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

    private static readonly ListIndex<CommitteeSize, string> CommitteesBySet = new(size => size.Set);

    /// <summary>The node counts of each set; empty unless they differ.</summary>
    public IReadOnlyList<CommitteeSize> Committees { get; init; } = [];

    internal bool VariesNodeCounts => Committees.Count > 0;

    /// <summary>The timing inputs by set; null without a plan.</summary>
    internal IReadOnlyDictionary<string, SetTiming>? Timings { get; init; }

    /// <summary>Whether the scenario spells out an upgrade's steps itself. An upgrade study, in contrast, plans runs
    /// that are long enough for them.</summary>
    internal bool HasScriptedUpgrade { get; init; }

    /// <summary>A key of each set's inputs other than its environment and node counts; null if no set varies
    /// those.</summary>
    internal IReadOnlyDictionary<string, string>? ChoicesBySet { get; init; }

    /// <summary>The primary metrics as the scenario writes them, with any suffix <c>:run</c>, which asks for the whole
    /// run.</summary>
    internal IReadOnlyList<string> PrimaryAsWritten { get; init; } = [];

    /// <summary>Further metrics that bounds or the command line name.</summary>
    internal IReadOnlyList<string> OtherNamedMetrics { get; init; } = [];

    internal bool IsPrimary(string metric) => Decides.Contains(metric);

    /// <summary>Whether a metric is a primary latency, by whose periods disturbed runs are ranked. It is not if the
    /// scenario asks only for its whole run.</summary>
    internal bool RanksByPeriod(string metric) => PeriodMetrics.IsLatency(metric) && IsPrimary(metric)
        && (PrimaryAsWritten.Contains(metric) || !AsksForWholeRun(metric));

    internal bool AsksForWholeRun(string metric) => PrimaryAsWritten.Contains(metric + PeriodMetrics.WholeRunSuffix);

    /// <summary>Whether two sets have the same nodes, and so the same leaders and assignments.</summary>
    internal bool ArePaired(string set, string other) => SizeOf(set) == SizeOf(other);

    /// <summary>Whether two sets differ only in their environment and their node counts.</summary>
    internal bool DifferOnlyInEnvironment(string set, string other) =>
        ChoicesBySet?.GetValueOrDefault(set) is { } choices && choices == ChoicesBySet.GetValueOrDefault(other);

    private NetworkSize? SizeOf(string set) =>
        Committees.Count == 0 ? null : CommitteesBySet.Find(Committees, set).FirstOrDefault()?.Nodes;

    /// <summary>A copy of the criteria with median finality latency as the primary metric, if none is named.</summary>
    public Criteria WithDefaultPrimary =>
        Decides.Count > 0 ? this : this with { Decides = [ArrivalObserver.FinalP50.Name] };

    /// <summary>A metric's criterion, with the scenario's margin if it sets one. A metric's margin also holds
    /// for its periods.</summary>
    public Criterion Get(MetricDefinition metric)
    {
        bool isOverridden = Margins.TryGetValue(metric.Name, out Margin margin)
            || Margins.TryGetValue(PeriodMetrics.WithoutPeriod(metric.Name), out margin);
        return isOverridden ? metric.Criterion with { Margin = margin, MarginReason = "set by the scenario" }
            : metric.Criterion;
    }

    /// <summary>A metric's equivalence margin in its unit; null for none.</summary>
    public double? MarginOf(MetricComparison metric) =>
        BaselineOf(metric) is { } baseline ? Get(metric.Metric).Margin.InUnit(baseline.Value) : null;

    /// <summary>The estimate that a relative margin refers to: the first set's. A metric by period uses the first set
    /// that has this period, so that later sets have a margin even if the baseline lacks the period.</summary>
    private static Estimate? BaselineOf(MetricComparison metric) => RunPeriods.IsMetricByPeriod(metric.Metric.Name)
        ? metric.Sets.Select(set => set.Estimate).FirstOrDefault(estimate => estimate is not null)
        : metric.Sets[0].Estimate;
}
