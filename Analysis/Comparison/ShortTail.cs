using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Comparison;

/// <summary>A high quantile that a set's runs are too short for. If the main chain or a cluster keeps losing views,
/// the long waits come from rare series of timeouts, which most short runs lack.</summary>
/// <param name="WaitsBeyondQuantile">The expected number of independent waits beyond the quantile in a run.</param>
/// <param name="NeededSeconds">A length of the runs that is likely to suffice; null if a run stalled, as longer runs
/// then have longer stalls.</param>
internal sealed record ShortTail(double WaitsBeyondQuantile, double? NeededSeconds)
{
    /// <summary>The independent waits beyond a quantile that suffice to estimate it. Chosen on runs of 2 to 90 min,
    /// with 0 to 25% of 20 nodes offline. It marks every p99 there that is over 5% below its value at 90 min.</summary>
    private const double EnoughWaits = 5;

    /// <summary>The factor by which longer runs may raise the quantile, if the short ones expect a wait beyond it.
    /// </summary>
    private const double MaxGrowthFactor = 2;

    /// <summary>How far some runs fall short for a metric; null if they are long enough, or the rule does not
    /// apply.</summary>
    public static ShortTail? Of(string metric, IReadOnlyList<Measurement> runs)
    {
        if (LatencyTail.Of(metric, runs) is not { } tail) return null;
        if (EndlessQuantiles.InMedianRun(runs, metric) is not null) return null;
        bool includesCollection = tail.Quantile.Kind.IncludesCollection();
        int runsLosingViews =
            runs.Count(run => KeepsLosingViews(run) || (includesCollection && run.ClustersKeepLosingViews));
        // The estimate is a median over runs, which a minority of them cannot move far.
        if (2 * runsLosingViews < runs.Count) return null;

        // A longer run lengthens only its last period.
        bool coversOnePeriod = tail.Period is not null && runs.Any(run => run.IsDisturbed);
        if (coversOnePeriod && tail.Period is not Period.After) return null;
        double waits = tail.WaitsIn(tail.PeriodSeconds);
        if (waits is not (> 0 and < EnoughWaits)) return null;
        if (runs.Any(run => HasStall(run, includesCollection))) return new ShortTail(waits, NeededSeconds: null);

        double missingSeconds = tail.PeriodSeconds * (MaxGrowthFactor * EnoughWaits / waits - 1);
        // A network that never settles counts only the later half of the added time.
        return new ShortTail(waits, runs.Max(run => run.Periods?.End.TotalSeconds)
            + (coversOnePeriod ? 2 : 1) * missingSeconds);
    }

    /// <summary>Whether longer runs could take a value beyond an upper limit.</summary>
    public bool MayExceed(double value, double limit) => WaitsBeyondQuantile < 1 || limit < MaxGrowthFactor * value;

    private static bool KeepsLosingViews(Measurement run)
    {
        if (run.Halted is not null || run.Periods is not { } periods) return false;
        double? lostPerThousand = run[FinalizedChain.LostViews.Name];
        if (lostPerThousand is not > 1000 * ScheduleSettling.MaxLostViewShare) return false;
        // The losses must be lasting, and not the effect of a disturbance from which the run recovered.
        Disturbance[] disturbances = [.. periods.Disturbances.Where(disturbance => disturbance.AffectsConsensus)];
        if (disturbances is [] || periods.Settling is Settling.Unsteady) return true;
        return periods.Settling is Settling.TooShort && !disturbances.Any(disturbance => disturbance.IsTemporary);
    }

    private static bool HasStall(Measurement run, bool includesCollection)
    {
        if (run.Halted is not null) return true;
        return Symptoms.Detect(run).Any(symptom => symptom.Kind is SymptomKind.FinalizationStall
            || (includesCollection && symptom.Kind is SymptomKind.CollectionStall));
    }
}
