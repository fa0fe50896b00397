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
    internal IEnumerable<ComparedMetric> Deciding => Metrics.Take(Decisive);

    /// <summary>The primary metrics as the scenario names them, with latencies over the whole run.</summary>
    internal IEnumerable<ComparedMetric> Primary => PrimaryMetrics.Select(metric => Find(metric)!);

    private IReadOnlyList<MetricDefinition> PrimaryMetrics { get; init; } = [];

    /// <summary>The metrics that rank the sets under any of several conditions or variants. If one of those is
    /// disturbed, a latency's periods stand for it in all.</summary>
    internal static MetricDefinition[] DecidingIn(IReadOnlyList<StudyComparison> studies)
    {
        StudyComparison[] alike = [.. studies.Where(comparison => comparison.Criteria.Decides.SequenceEqual(
            studies[0].Criteria.Decides))];
        MetricDefinition[] pooled =
            [.. alike.SelectMany(comparison => comparison.Metrics).Where(metric => metric.IsPooled)
                .Select(compared => compared.Metric)];
        return [.. alike.SelectMany(comparison => comparison.Deciding, (_, compared) => compared.Metric)
            .Select(metric => pooled.Contains(metric) ? PeriodMetrics.In(metric.Name, Period.After) : metric)
            .Distinct()];
    }

    /// <summary>A metric's verdicts; null if it is not judged. Undisturbed runs have the same in every period.
    /// </summary>
    internal ComparedMetric? Find(MetricDefinition metric)
    {
        if (Metrics.FirstOrDefault(entry => entry.Metric == metric) is { } compared) return compared;
        if (PeriodMetrics.Find(metric.Name) is not { } part || Runs.Any(run => run.IsDisturbed)) return null;
        return Find(part.Latency) is { } whole ? whole with { Metric = metric } : null;
    }

    /// <summary>Whether at least half of a set's runs lack a period that ranks the sets.</summary>
    internal bool LacksPeriod(string set) => Deciding.Any(metric =>
        PeriodMetrics.Find(metric.Metric.Name) is { } part
        && (part.Period is Period.After || metric.IsPrimary)
        && FigureOf(metric, set) is { } estimate && 2 * (estimate.Estimate?.N ?? 0) <= estimate.Runs);

    /// <summary>Adds the verdicts by period.</summary>
    /// <remarks>They change no p-value of a whole run. Commands choose which periods they judge, and would otherwise
    /// disagree on the other metrics.</remarks>
    /// <param name="whole">The differences in each of the metrics so far.</param>
    private StudyComparison WithPeriods(Differences[][][] whole)
    {
        PeriodChoice choice = new(this);
        MetricDefinition[] ranking = choice.Ranking(), reported = [.. ranking.Union(choice.SelectReported())];
        MetricComparison[] added = [.. reported.Union(choice.All())
            .Select(metric => new MetricComparison(metric, [.. Groups.Select(set => SetEstimate.Of(set, metric))]))];
        if (added is []) return this;

        ComparedMetric[] metrics =
            [.. Metrics.Select(compared => compared with { IsPooled = IsPooled(compared.Metric.Name) })];
        Criteria criteria = choice.ExtendCriteria();
        // The ranking metrics are now the primary ones that no period replaces, and the ranking periods. Those periods
        // are compared between all pairs of sets, and the others only with the baseline.
        Differences[][][] kept = [.. whole.Take(Decisive).Where((_, i) => !metrics[i].IsPooled)];
        Differences[][][] differences = [.. added.Select((metric, i) =>
            Between(Groups, metric, criteria, i < ranking.Length ? Math.Max(1, Groups.Length - 1) : 1))];
        int decisive = kept.Length + ranking.Length;
        // Reported periods share an error rate only with the ranking metrics, and the rest with everything.
        HypothesisFamily main = Joined([.. kept, .. differences[..reported.Length]], decisive);
        HypothesisFamily all = Joined([.. kept, .. differences, .. whole.Skip(Decisive)], decisive);
        ComparedMetric[] judged = [.. added.Select((metric, i) =>
            Judge(metric, differences[i], i < reported.Length ? main : all, criteria))];
        judged = Reserved(judged, Study, Groups, criteria);

        // A pooled latency gives its place among the ranking metrics to its period after the recovery.
        ComparedMetric[] deciding =
            [.. metrics[..Decisive].Select(metric => metric.IsPooled ? After(metric) : metric)
                .Union(judged[..ranking.Length])];
        return this with
        {
            Metrics = [.. deciding, .. metrics.Where((metric, i) => i >= Decisive || metric.IsPooled),
                .. judged[ranking.Length..]],
            Decisive = decisive,
            PrimaryMetrics = [.. PrimaryMetrics, .. ranking.Where(metric => criteria.IsPrimary(metric.Name))],
            MinSeeds = ranking is [] ? MinSeeds : SequentialTest.Min(main.MinEvidence),
        };

        bool IsPooled(string metric) => choice.Divided.Contains(metric) && !Criteria.AsksForWholeRun(metric);

        ComparedMetric After(ComparedMetric latency) =>
            judged.First(compared => compared.Metric == PeriodMetrics.In(latency.Metric.Name, Period.After));
    }
}
