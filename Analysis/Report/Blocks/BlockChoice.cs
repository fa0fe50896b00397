using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The metric and condition of one block.</summary>
/// <param name="Metric">The metric's name, with its period if it has one.</param>
internal sealed record BlockSubject(string Metric, string Condition);

/// <summary>Chooses which metrics, periods and conditions get a table (a block) in Results and in the details, and in
/// which order.</summary>
/// <remarks>In disturbed runs a latency has a metric for each period, such as during the disturbance and after the
/// recovery. Each method named <c>In…</c> gives the metric names that show a latency in some of those
/// periods.</remarks>
internal sealed class BlockChoice(ScenarioResult result)
{
    private readonly string[] requestedMetrics = ReportedMetrics.ForQuestion(result);

    private readonly ILookup<string, SamplePeriods> disturbedByCondition =
        (result.IsDisturbed ? SamplePeriods.FindAll(result) : []).ToLookup(sample => sample.Condition);

    private string[] ExplainingMetrics => field ??= ReportedMetrics.ExplainingFinality(result, requestedMetrics);

    /// <summary>The blocks of Results, in order: the metrics that rank the sets, the metrics of the disturbance and its
    /// recovery, the missed bounds, and the metrics that explain a latency.</summary>
    public BlockSubject[] ChooseForResults()
    {
        IEnumerable<BlockSubject> subjects =
        [
            .. ToSubjects(requestedMetrics, result.Sets.Count == 1 ? InAllPeriods : InRankingPeriods),
            .. ToSubjects(requestedMetrics, InDisturbance),
            .. RecoveryLengths(),
            .. MissedBounds(),
            .. ToSubjects(ExplainingMetrics, InRankingPeriods),
            .. ToSubjects(ExplainingMetrics, InDisturbance),
        ];
        return WithoutRepeats(subjects);
    }

    /// <summary>The blocks of Results, their other periods, and the metrics with a bound or a drawback.</summary>
    public BlockSubject[] ChooseForDetails()
    {
        IEnumerable<Drawback> drawbacks = result.Drawbacks;
        IEnumerable<BlockSubject> subjects =
        [
            .. ChooseForResults(),
            .. ToSubjects(requestedMetrics, (metric, condition) => [.. InAllPeriods(metric, condition), metric]),
            .. ToSubjects(ExplainingMetrics, InAllPeriods),
            .. ToSubjects(ReportedMetrics.Related(result, requestedMetrics), InRankingPeriods),
            .. disturbedByCondition.Select(condition => new BlockSubject(RunPeriods.RecoveryLength, condition.Key)),
            .. result.Bounds.Select(SubjectOf),
            .. drawbacks.Select(drawback => new BlockSubject(drawback.Contrast.Metric, drawback.Contrast.Condition)),
        ];
        return WithoutRepeats(subjects);
    }

    /// <summary>The first few whole-run metrics in the base case, which the result sorts by their differences; none for
    /// an upgrade study.</summary>
    public IEnumerable<BlockSubject> ChooseHeadlines()
    {
        if (result.IsArmStudy) return [];
        return result.Estimates.Select(estimate => estimate.Metric).Distinct()
            .Where(metric => !RunPeriods.IsMetricByPeriod(metric))
            .Take(ResultTables.MaxExtraMetrics).Select(metric => new BlockSubject(metric, result.Conditions[0]));
    }

    private BlockSubject[] WithoutRepeats(IEnumerable<BlockSubject> subjects) =>
        [.. subjects.DistinctBy(subject => (ExposureValues.ForDisplay(result, subject.Metric), subject.Condition))];

    /// <summary>A subject for each metric, condition and period. A metric that is weighted over the conditions appears
    /// only under the first.</summary>
    private IEnumerable<BlockSubject> ToSubjects(string[] metrics, Func<string, string, string[]> namesByPeriod) =>
        from metric in metrics
        from condition in MetricFormatter.IsWeightedOverConditions(result, metric) ? result.Conditions.Take(1)
            : result.Conditions
        from name in namesByPeriod(metric, condition)
        select new BlockSubject(name, condition);

    /// <summary>Whether a metric is shown by period. It is not if the scenario asks only for whole runs.</summary>
    private bool IsShownByPeriod(string metric, string condition)
    {
        if (!PeriodMetrics.IsLatency(metric) || !disturbedByCondition.Contains(condition)) return false;
        return result.RankingMetrics.Any(RunPeriods.IsMetricByPeriod)
            || !result.RankingMetrics.Any(PeriodMetrics.IsLatency);
    }

    private string[] InRankingPeriods(string metric, string condition)
    {
        string[] primaryNames = [.. result.PrimaryMetrics.Where(name => PeriodMetrics.WithoutPeriod(name) == metric)];
        if (!IsShownByPeriod(metric, condition)) return [primaryNames.FirstOrDefault(IsMeasured, metric)];
        return [.. primaryNames.DefaultIfEmpty(metric).Select(result.RankedAs), .. InWholeRun(metric, condition)];

        bool IsMeasured(string name) => result.Find(name, result.Sets[0], condition)?.Estimate is not null;
    }

    private string[] InAllPeriods(string metric, string condition)
    {
        if (!IsShownByPeriod(metric, condition)) return InRankingPeriods(metric, condition);
        IEnumerable<string> periods =
            RunPeriods.ConsecutivePeriods.Select(period => PeriodMetrics.In(metric, period).Name);
        return [.. periods, .. InWholeRun(metric, condition)];
    }

    /// <summary>A latency during the disturbance. If runs end in their recovery from a lasting fault, that period is
    /// added, as only it shows what the fault did.</summary>
    private string[] InDisturbance(string metric, string condition)
    {
        if (!IsShownByPeriod(metric, condition)) return [];
        bool endsInRecovery = disturbedByCondition[condition]
            .Any(sample => sample is { LacksPeriodAfterRecovery: true, HasTemporaryDisturbance: false });
        Period[] periods = endsInRecovery ? [Period.During, Period.Recovery] : [Period.During];
        return [.. periods.Select(period => PeriodMetrics.In(metric, period).Name)];
    }

    /// <summary>The whole-run latency, if it is judged or quoted, or stands in for a period that runs lack.</summary>
    private string[] InWholeRun(string latency, string condition)
    {
        if (result.Subject is AnswerSubject.Impact && LatencySubject.PrimaryLatencies(result) is []) return [];
        if (result.RankingMetrics is [] || result.RankingMetrics.Contains(latency)) return [latency];
        return disturbedByCondition[condition].Any(sample => sample.LacksPeriodAfterRecovery) ? [latency] : [];
    }

    private IEnumerable<BlockSubject> RecoveryLengths()
    {
        if (requestedMetrics.Contains(Recovery.Time.Name)) return [];
        return result.Conditions.Where(condition => requestedMetrics.Any(metric => IsShownByPeriod(metric, condition)))
            .Select(condition => new BlockSubject(RunPeriods.RecoveryLength, condition));
    }

    /// <summary>The metrics with a missed bound. Symptoms are left out, as the table of problems counts them.</summary>
    private IEnumerable<BlockSubject> MissedBounds() => result.Bounds
        .Where(bound => bound.Verdict is BoundVerdict.Missed && bound.Metric != HealthObserver.Symptoms.Name)
        .Select(SubjectOf);

    private static BlockSubject SubjectOf(BoundResult bound) => new(bound.Metric, bound.Condition);
}
