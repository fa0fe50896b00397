using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Chooses which metrics get a row in the table, and in which order.</summary>
/// <remarks>In disturbed runs a latency has a metric for each period, such as during the disturbance and after the
/// recovery. Each method named <c>In…</c> gives the metrics that show a latency in some of those periods.</remarks>
internal sealed class MetricChoice(ScenarioResult result)
{
    private readonly string[] requested = ReportedMetrics.ForQuestion(result);
    private readonly SamplePeriods[] disturbed = result.IsDisturbed ? SamplePeriods.FindAll(result) : [];

    private string[] Explaining => field ??= ReportedMetrics.ExplainingFinality(result, requested);

    /// <summary>The metrics that the answer is about: those that the file names, and the counts of an upgrade's
    /// divergences. Without any, the first that its study has by default.</summary>
    public string[] ListAsked()
    {
        if (result.Subject is AnswerSubject.Impact) return ForDisplay(requested.SelectMany(InAllPeriods));
        string[] deciding = ForDisplay(ReportedMetrics.Deciding(result));
        IEnumerable<string> named = requested.Where(metric => CountedRate.Of(metric) is { } rate
            ? rate.Metric != ExposureMetrics.Risk.Metric.Name || deciding.Contains(metric)
            : deciding.Contains(ExposureValues.ForDisplay(result, metric)));
        IEnumerable<string> asked = named.Any() ? named : requested.Take(1);
        return ForDisplay(asked.SelectMany(InAskedPeriods));

        // A period that no run reached answers nothing, if another one ranks the sets or forms a curve.
        IEnumerable<string> InAskedPeriods(string metric)
        {
            string[] ranking = [.. InRankingPeriods(metric).Union(InDisturbance(metric))
                .Where(name => result.Curve is not null || result.RankingMetrics.Contains(name)).Where(IsEstimated)];
            return ranking is [] ? InRankingPeriods(metric).OrderByDescending(IsEstimated) : ranking;
        }

        bool IsEstimated(string metric) =>
            result.Estimates.Any(estimate => estimate.Metric == metric && estimate.Estimate is not null);
    }

    /// <summary>The metrics of the question, of the disturbance and its recovery, and those that explain a
    /// latency.</summary>
    public string[] ListRelated() => ForDisplay(
    [
        .. requested.SelectMany(InRankingPeriods), .. requested.SelectMany(InDisturbance),
        .. requested.Where(_ => result.Sets.Count == 1).SelectMany(InAllPeriods),
        .. requested.Any(IsShownByPeriod) && !requested.Contains(Recovery.Time.Name)
            ? [RunPeriods.RecoveryLength] : (string[])[],
        .. Explaining.SelectMany(InRankingPeriods), .. Explaining.SelectMany(InDisturbance),
    ]);

    /// <summary>The other periods of those, the metrics with a bound, and all that were estimated over whole
    /// runs.</summary>
    public string[] ListOthers() => ForDisplay(
    [
        .. requested.SelectMany(metric => InAllPeriods(metric).Append(metric)), .. Explaining.SelectMany(InAllPeriods),
        .. ReportedMetrics.Related(result, requested).SelectMany(InRankingPeriods),
        .. disturbed.Take(1).Select(_ => RunPeriods.RecoveryLength), .. result.Bounds.Select(bound => bound.Metric),
        .. result.Estimates.Select(estimate => estimate.Metric).Where(metric => !RunPeriods.IsMetricByPeriod(metric)),
    ]);

    /// <summary>The metric that a row shows under a condition. Undisturbed runs have only the time that others have
    /// after their recovery.</summary>
    public string Under(string metric, string condition)
    {
        bool isUndisturbed = disturbed is not [] && !disturbed.Any(sample => sample.Condition == condition);
        return isUndisturbed && PeriodMetrics.Find(metric)?.Period is Period.After
            ? PeriodMetrics.WithoutPeriod(metric) : metric;
    }

    private string[] ForDisplay(IEnumerable<string> metrics) =>
        [.. metrics.DistinctBy(metric => ExposureValues.ForDisplay(result, metric))];

    /// <summary>Whether a metric is shown by period. It is not if the scenario asks only for whole runs.</summary>
    private bool IsShownByPeriod(string metric)
    {
        if (!PeriodMetrics.IsLatency(metric) || disturbed is []) return false;
        return result.RankingMetrics.Any(RunPeriods.IsMetricByPeriod)
            || !result.RankingMetrics.Any(PeriodMetrics.IsLatency);
    }

    private string[] InRankingPeriods(string metric)
    {
        string[] primaryNames = [.. result.PrimaryMetrics.Where(name => PeriodMetrics.WithoutPeriod(name) == metric)];
        if (!IsShownByPeriod(metric)) return [.. primaryNames.Where(IsMeasured).DefaultIfEmpty(metric)];
        return [.. primaryNames.DefaultIfEmpty(metric).Select(result.RankedAs), .. InWholeRun(metric)];

        bool IsMeasured(string name) => result.Sets.Any(set => result.Find(name, set)?.Estimate is not null);
    }

    private string[] InAllPeriods(string metric)
    {
        if (!IsShownByPeriod(metric)) return InRankingPeriods(metric);
        return [.. RunPeriods.ConsecutivePeriods.Select(period => PeriodMetrics.In(metric, period).Name),
            .. InWholeRun(metric)];
    }

    /// <summary>A latency during the disturbance. If runs end in their recovery from a lasting fault, that period is
    /// added, as only it shows what the fault did.</summary>
    private string[] InDisturbance(string metric)
    {
        if (!IsShownByPeriod(metric)) return [];
        bool endsInRecovery =
            disturbed.Any(sample => sample is { LacksPeriodAfterRecovery: true, HasTemporaryDisturbance: false });
        Period[] periods = endsInRecovery ? [Period.During, Period.Recovery] : [Period.During];
        return [.. periods.Select(period => PeriodMetrics.In(metric, period).Name)];
    }

    /// <summary>The whole-run latency, if it is judged or quoted, or stands in for a period that runs lack.</summary>
    private string[] InWholeRun(string latency)
    {
        if (result.Subject is AnswerSubject.Impact && LatencySubject.PrimaryLatencies(result) is []) return [];
        if (result.RankingMetrics is [] || result.RankingMetrics.Contains(latency)) return [latency];
        return disturbed.Any(sample => sample.LacksPeriodAfterRecovery) ? [latency] : [];
    }
}
