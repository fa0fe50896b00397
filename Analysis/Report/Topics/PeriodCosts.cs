using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Finds drawbacks in the periods of a run that do not rank the sets: a higher latency while a set makes a
/// change that its rival does not make, and a worse recovery from a disturbance.</summary>
internal static class PeriodCosts
{
    /// <summary>A shorter recovery has too few waits to compare their quantiles.</summary>
    private const int ShortestRecovery = 10;

    /// <summary>The drawbacks of all sets, the largest first.</summary>
    public static IEnumerable<Drawback> FindAll(ScenarioResult result)
    {
        if (result.Subject is AnswerSubject.Impact || !ShortRuns.Matter(result)) return [];
        string[] metrics = [.. LatencySubject.Deciding(result), RunPeriods.RecoveryLength];
        return from change in result.Estimates.Select(estimate => estimate.VersusBaseline).OfType<Contrast>()
               where metrics.Contains(PeriodMetrics.Plain(change.Metric))
               where !result.PrimaryMetrics.Contains(change.Metric)
               from loss in (Contrast[])[change, change.Reversed]
               where IsAboutChange(result, loss) || IsAboutRecovery(result, loss)
               orderby loss.Size descending
               select new Drawback(loss.IsCost ? DrawbackKind.Worse : DrawbackKind.NotSignificant, loss);
    }

    private static bool IsAboutChange(ScenarioResult result, Contrast loss) =>
        loss.IsCostOfChange && PeriodMetrics.Find(loss.Metric)?.Period is Period.During or Period.Worst
        && -loss.MedianGain > loss.Margin && SamplePeriods.Of(result, loss.Set, loss.Condition) is { HasDuring: true };

    private static bool IsAboutRecovery(ScenarioResult result, Contrast loss)
    {
        if (!loss.IsCost) return false;
        SamplePeriods? ownSample = SamplePeriods.Of(result, loss.Set, loss.Condition);
        SamplePeriods? other = SamplePeriods.Of(result, loss.Reference, loss.Condition);
        if (ownSample is not { IsDisturbed: true, HaltedRuns: 0 } || other is not { HaltedRuns: 0 }) return false;
        if (loss.Metric is RunPeriods.RecoveryLength)
            return other.IsDisturbed && !result.RankingMetrics.Contains(Recovery.Time.Name);
        return PeriodMetrics.Find(loss.Metric)?.Period is Period.Recovery
            && IsLongEnough(ownSample) && IsLongEnough(other);
    }

    private static bool IsLongEnough(SamplePeriods side) =>
        !side.IsDisturbed || (!side.LacksAfter && side.AfterFrom - side.DisturbedUntil >= ShortestRecovery);
}
