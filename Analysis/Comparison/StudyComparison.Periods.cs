using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <content>The verdicts on the periods of disturbed runs: before, during, recovery and after. A primary latency over
/// the whole run mixes these (it is pooled), so its periods rank the sets instead. The comparison's main part is in
/// StudyComparison.cs.</content>
internal sealed partial record StudyComparison
{
    /// <summary>The metrics that rank the sets.</summary>
    internal IEnumerable<ComparedMetric> RankingMetrics => Metrics.Take(RankingCount);

    /// <summary>The primary metrics as the scenario names them, with latencies over the whole run.</summary>
    internal IEnumerable<ComparedMetric> Primary => PrimaryMetrics.Select(metric => Find(metric)!);

    private IReadOnlyList<MetricDefinition> PrimaryMetrics { get; init; } = [];

    /// <summary>The metrics that rank the sets under any of several conditions or variants. If one of those is
    /// disturbed, a latency's periods stand for it in all.</summary>
    internal static MetricDefinition[] RankingMetricsIn(IReadOnlyList<StudyComparison> studies)
    {
        StudyComparison[] withSamePrimary = [.. studies.Where(comparison => comparison.Criteria.Decides.SequenceEqual(
            studies[0].Criteria.Decides))];
        MetricDefinition[] pooled =
            [.. withSamePrimary.SelectMany(comparison => comparison.Metrics).Where(metric => metric.IsReplacedByPeriods)
                .Select(compared => compared.Metric)];
        return [.. withSamePrimary.SelectMany(comparison => comparison.RankingMetrics, (_, compared) => compared.Metric)
            .Select(metric => pooled.Contains(metric) ? PeriodMetrics.In(metric.Name, Period.After) : metric)
            .Distinct()];
    }

    /// <summary>A metric's verdicts; null if it is not judged. Undisturbed runs have the same in every period.
    /// </summary>
    internal ComparedMetric? Find(MetricDefinition metric)
    {
        if (Metrics.FirstOrDefault(entry => entry.Metric == metric) is { } compared) return compared;
        if (PeriodMetrics.Find(metric.Name) is not { } periodMetric || Runs.Any(run => run.IsDisturbed)) return null;
        return Find(periodMetric.Latency) is { } wholeRun ? wholeRun with { Metric = metric } : null;
    }

    /// <summary>Whether at least half of a set's runs lack a period that ranks the sets.</summary>
    internal bool LacksPeriod(string set) => RankingMetrics.Any(metric =>
        PeriodMetrics.Find(metric.Metric.Name) is { } periodMetric
        && (periodMetric.Period is Period.After || metric.IsPrimary)
        && FigureOf(metric, set) is { } estimate && 2 * (estimate.Estimate?.N ?? 0) <= estimate.Runs);

    /// <summary>Adds the verdicts by period.</summary>
    /// <remarks>They change no p-value of a whole run. Commands choose which periods they judge, and would otherwise
    /// disagree on the other metrics.</remarks>
    /// <param name="wholeRunDifferences">The differences in each of the metrics so far.</param>
    private StudyComparison WithPeriods(Differences[][][] wholeRunDifferences)
    {
        PeriodChoice choice = new(this);
        MetricDefinition[] ranking = choice.SelectRanking(), reported = [.. ranking.Union(choice.SelectReported())];
        MetricComparison[] periodMetrics = [.. reported.Union(choice.SelectAll())
            .Select(metric => new MetricComparison(metric, [.. Samples.Select(set => SetEstimate.Of(set, metric))]))];
        if (periodMetrics is []) return this;

        ComparedMetric[] metrics =
            [.. Metrics.Select(compared => compared with { IsReplacedByPeriods = IsPooled(compared.Metric.Name) })];
        Criteria criteria = choice.ExtendCriteria();
        // The ranking metrics are now the primary ones that no period replaces, and the ranking periods. Those periods
        // are compared between all pairs of sets, and the others only with the baseline.
        Differences[][][] stillRanking =
            [.. wholeRunDifferences.Take(RankingCount).Where((_, i) => !metrics[i].IsReplacedByPeriods)];
        Differences[][][] differences = [.. periodMetrics.Select((metric, i) =>
            PairDifferences(Samples, metric, criteria, i < ranking.Length ? Math.Max(1, Samples.Length - 1) : 1))];
        int rankingCount = stillRanking.Length + ranking.Length;
        // Reported periods share an error rate only with the ranking metrics, and the rest with everything.
        HypothesisFamily reportedFamily =
            FamilyOver([.. stillRanking, .. differences[..reported.Length]], rankingCount);
        HypothesisFamily fullFamily =
            FamilyOver([.. stillRanking, .. differences, .. wholeRunDifferences.Skip(RankingCount)], rankingCount);
        ComparedMetric[] judged = [.. periodMetrics.Select((metric, i) =>
            Judge(metric, differences[i], i < reported.Length ? reportedFamily : fullFamily, criteria))];
        judged = WithReservations(judged, Study, Samples, criteria);

        // A pooled latency gives its place among the ranking metrics to its period after the recovery.
        ComparedMetric[] deciding =
            [.. metrics[..RankingCount].Select(metric => metric.IsReplacedByPeriods ? AfterRecovery(metric) : metric)
                .Union(judged[..ranking.Length])];
        return this with
        {
            Metrics = [.. deciding, .. metrics.Where((metric, i) => i >= RankingCount || metric.IsReplacedByPeriods),
                .. judged[ranking.Length..]],
            RankingCount = rankingCount,
            PrimaryMetrics = [.. PrimaryMetrics, .. ranking.Where(metric => criteria.IsPrimary(metric.Name))],
            MinSeeds = ranking is [] ? MinSeeds : SequentialTest.MinPairs(reportedFamily.MinEvidence),
        };

        bool IsPooled(string metric) =>
            choice.PrimaryLatenciesByPeriod.Contains(metric) && !Criteria.AsksForWholeRun(metric);

        ComparedMetric AfterRecovery(ComparedMetric latency) =>
            judged.First(compared => compared.Metric == PeriodMetrics.In(latency.Metric.Name, Period.After));
    }
}
