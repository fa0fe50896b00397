using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Comparison;

/// <summary>Chooses the metrics by period that a comparison of sets judges.</summary>
/// <remarks>Disturbances divide a run into the periods before, during, recovery and after. A latency over the whole run
/// would mostly show how much of the run was disturbed, so sets are ranked by period.</remarks>
/// <param name="wholeRuns">The comparison of the whole-run metrics.</param>
internal sealed class PeriodChoice(StudyComparison wholeRuns)
{
    /// <summary>The latencies that the answer on an upgrade may show.</summary>
    private static readonly string[] UpgradeLatencies =
    [
        ArrivalObserver.FinalP50.Name, ArrivalObserver.FinalP99.Name, ArrivalObserver.SealedP50.Name,
        "tx-finality-p50", "tx-seal-p50", FinalityTimes.P50.Name,
    ];

    private readonly Criteria criteria = wholeRuns.Criteria;
    private readonly Measurement[] disturbed = [.. wholeRuns.Runs.Where(run => run.IsDisturbed)];

    /// <summary>The primary latencies that are judged by period. One whose disturbance time compression hides is not,
    /// as the time after it alone could make different sets look equal.</summary>
    public string[] PrimaryLatenciesByPeriod => field ??= disturbed is [] ? []
        : [.. wholeRuns.RankingMetrics.Select(compared => compared.Metric.Name).Where(criteria.RanksByPeriod)
            .Where(latency => !disturbed.Any(run => run.IsBiased(latency)))];

    /// <summary>Contains true if some two sets have disturbances of different lengths, and false if some two have equal
    /// ones.</summary>
    private HashSet<bool> PairsHaveUnequalDisturbances => field ??= disturbed is [] ? [] :
    [
        .. wholeRuns.Samples.SelectMany((set, index) =>
            wholeRuns.Samples.Skip(index + 1).Select(other => UnequalDisturbances.DifferInLength(set, other))),
    ];

    /// <summary>The metrics that rank the sets: the primary latencies after the recovery, also during a disturbance
    /// that several sets share, and the periods that the scenario names.</summary>
    public MetricDefinition[] SelectRanking()
    {
        bool isDisturbanceShared = wholeRuns.Samples.Select(DisturbancePlanOf).OfType<string>().CountBy(plan => plan)
            .Any(setsWithPlan => setsWithPlan.Value > 1);
        IEnumerable<MetricDefinition> after =
            PrimaryLatenciesByPeriod.Select(latency => PeriodMetrics.In(latency, Period.After));
        IEnumerable<MetricDefinition> during =
            isDisturbanceShared ? PrimaryLatenciesByPeriod.Select(latency => PeriodMetrics.In(latency, Period.During))
                .Where(Occurs) : [];
        IEnumerable<MetricDefinition> named =
            criteria.Decides.Where(RunPeriods.IsMetricByPeriod).Select(MetricCatalogue.Named);
        return [.. after.Concat(during).Concat(named).SelectMany(WithReplacement).Distinct()];
    }

    /// <summary>What the Answer may report beside the ranking: the cost of a change, and the recovery.</summary>
    public IEnumerable<MetricDefinition> SelectReported() => PrimaryLatenciesByPeriod is [] ? []
        : PrimaryLatenciesByPeriod.SelectMany(_ => (Period[])[Period.During, Period.Recovery], PeriodMetrics.In)
            .SelectMany(WithReplacement).Append(PeriodMetrics.RecoveryLength).Where(Occurs);

    /// <summary>The criteria, in which the metric that replaces a primary one is primary too.</summary>
    public Criteria ExtendCriteria() => criteria with
    {
        Decides =
        [
            .. criteria.Decides.Union(criteria.Decides.Select(MetricCatalogue.Named).SelectMany(WithReplacement)
                .Select(metric => metric.Name)),
        ],
    };

    /// <summary>Every period of the main latencies, and of those that are named.</summary>
    public IEnumerable<MetricDefinition> SelectAll()
    {
        string[] named = [.. criteria.Decides, .. criteria.OtherNamedMetrics];
        HashSet<string> latencies = new(named.Select(PeriodMetrics.WithoutPeriod));
        latencies.UnionWith(wholeRuns.IsUpgrade ? UpgradeLatencies
            : PeriodMetrics.Latencies.Where(metric => metric.IsHeadline).Select(metric => metric.Name));
        return PeriodMetrics.Quantiles.Where(metric => latencies.Contains(metric.Latency.Name))
            .Select(periodMetric => periodMetric.Metric).Append(PeriodMetrics.RecoveryLength).Where(Occurs)
            .Union(named.Where(RunPeriods.IsMetricByPeriod).Select(MetricCatalogue.Named));
    }

    /// <summary>Whether a metric covers a disturbance that two sets do not share, so that it shows the cost of a set's
    /// own change.</summary>
    public static bool IsCostOfChange(MetricDefinition metric, SetSample set, SetSample other) =>
        PeriodMetrics.Find(metric.Name) is { Period: Period.During or Period.Worst }
        && DisturbancePlanOf(set)?.Equals(DisturbancePlanOf(other)) is not true;

    /// <summary>The whole-run latency if the stalls of two sets may lie in a metric's period, so that
    /// <see cref="StallGuard"/> applies; otherwise the metric itself.</summary>
    public static MetricDefinition WithStalls(MetricDefinition metric, SetSample set, SetSample other)
    {
        bool hasPeriod = PeriodMetrics.Find(metric.Name) is not null || RequestedPeriods.Contains(metric.Name);
        if (!hasPeriod) return metric;
        bool hasSettled = MetricPeriod.Of(metric.Name)?.Named is Period.After
            && set.Runs.Concat(other.Runs).All(run => run.Periods?.Settling is Settling.Settled);
        return hasSettled ? metric : RequestedPeriods.WholeRunOf(metric.Name)!;
    }

    private static string? DisturbancePlanOf(SetSample set) =>
        set.Runs.FirstOrDefault(run => run.Periods is { HasTemporaryDisturbance: true })?.Periods!.DisturbancePlanKey;

    /// <summary>A metric, its replacement over the worst two minutes, or both. The replacement is for pairs of sets
    /// whose disturbances differ in length.</summary>
    private MetricDefinition[] WithReplacement(MetricDefinition metric)
    {
        if (UnequalDisturbances.FindReplacement(metric) is not { } worst
            || !PairsHaveUnequalDisturbances.Contains(true)) return [metric];
        return PairsHaveUnequalDisturbances.Contains(false) ? [metric, worst] : [worst];
    }

    private bool Occurs(MetricDefinition metric) => Array.Exists(disturbed, run => run.Find(metric.Name) is not null);
}
