using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Finds drawbacks in the periods of a run that do not rank the sets: a higher latency while a set makes a
/// change that its rival does not make, and a worse recovery from a disturbance.</summary>
internal static class PeriodCosts
{
    /// <summary>A shorter recovery has too few waits to compare their quantiles.</summary>
    private const int MinRecoverySeconds = 10;

    /// <summary>The drawbacks of all sets, the largest first.</summary>
    public static IEnumerable<Drawback> FindAll(ScenarioResult result)
    {
        if (result.Subject is AnswerSubject.Impact || !MissingPeriods.AreNeeded(result)) return [];
        string[] metrics = [.. LatencySubject.PrimaryLatencies(result), RunPeriods.RecoveryLength];
        return from change in result.Estimates.Select(estimate => estimate.VersusBaseline).OfType<Contrast>()
               where metrics.Contains(PeriodMetrics.WithoutPeriod(change.Metric))
               where !result.PrimaryMetrics.Contains(change.Metric)
               from loss in (Contrast[])[change, change.Reversed]
               where IsLossDuringChange(result, loss) || IsLossInRecovery(result, loss)
               orderby loss.SizeInMargins descending
               select new Drawback(loss.IsCost ? DrawbackKind.Worse : DrawbackKind.NotSignificant, loss);
    }

    /// <summary>Whether a set is worse, by more than the margin, during a temporary disturbance that its rival does not
    /// share. Such a comparison ranks neither set, so the median difference is tested instead of a verdict.</summary>
    private static bool IsLossDuringChange(ScenarioResult result, Contrast loss) =>
        loss.IsCostOfChange && PeriodMetrics.Find(loss.Metric)?.Period is Period.During or Period.Worst
        && -loss.MedianGain > loss.Margin
        && SamplePeriods.Of(result, loss.Set, loss.Condition) is { HasTemporaryDisturbance: true };

    /// <summary>Whether a disturbed set recovers significantly worse than its rival: for longer (unless the recovery
    /// time already ranks the sets), or with a higher latency. It is false if a run of either halted, and so never
    /// recovered.</summary>
    private static bool IsLossInRecovery(ScenarioResult result, Contrast loss)
    {
        if (!loss.IsCost) return false;
        SamplePeriods? ownSample = SamplePeriods.Of(result, loss.Set, loss.Condition);
        SamplePeriods? referenceSample = SamplePeriods.Of(result, loss.Reference, loss.Condition);
        if (ownSample is not { IsDisturbed: true, HaltedRuns: 0 } || referenceSample is not { HaltedRuns: 0 })
            return false;
        if (loss.Metric is RunPeriods.RecoveryLength)
            return referenceSample.IsDisturbed && !result.RankingMetrics.Contains(Recovery.Time.Name);
        return PeriodMetrics.Find(loss.Metric)?.Period is Period.Recovery
            && IsLongEnough(ownSample) && IsLongEnough(referenceSample);
    }

    /// <summary>Whether a sample's latency in the recovery can be compared: it has no disturbance, or most of its runs
    /// outlast a recovery that typically takes at least <see cref="MinRecoverySeconds"/>.</summary>
    private static bool IsLongEnough(SamplePeriods sample) =>
        !sample.IsDisturbed
            || (!sample.LacksPeriodAfterRecovery && sample.AfterFrom - sample.DisturbedUntil >= MinRecoverySeconds);
}
