using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>Chooses the periods of disturbed runs in which a bound is judged, so that healthy time cannot dilute a bad
/// value until it passes.</summary>
internal static class BoundPeriods
{
    /// <summary>The periods that replace a limit's metric; none if that is judged as it is written.</summary>
    /// <param name="references">The runs that <c>than</c> names; none without it.</param>
    public static Period[] Choose(Limit limit, Measurement[] runs, Measurement[] references)
    {
        if (limit.JudgesBothExtremes()) return [Period.Highest, Period.Lowest];
        bool growsWithDisturbedTime = UnequalDisturbances.FindReplacement(limit.Metric) is not null;
        if (growsWithDisturbedTime)
        {
            // Only the worst two minutes are comparable between sets that are disturbed for different times.
            bool isDiluted = UnequalDisturbances.DifferInLength(DisturbedTime.Of(runs), DisturbedTime.Of(references));
            return isDiluted ? [Period.Worst] : [];
        }

        if (limit.CoversWholeRun || !PeriodMetrics.HasPeriods(limit.Metric.Name)) return [];
        Measurement[] allRuns = [.. runs, .. references];
        // What time compression hides stays unknown, although the time after the disturbance is measured.
        if (Array.Exists(allRuns, run => run.Biased.Unmeasured.Contains(limit.Metric.Name))) return [];
        // Runs that were stored without the worst period keep their verdict on the whole run.
        if (Array.Exists(allRuns, run => run.Lacks(NotStored.WorstPeriod))) return [];
        return Array.Exists(allRuns, run => run.IsDisturbed) ? PeriodMetrics.PeriodsForBounds : [];
    }

    /// <summary>A limit on a rate's worst two minutes, for the side that it bounds: a surge is the worst for a cap, and
    /// a dip for a floor. Any other limit is unchanged.</summary>
    public static Limit WithWorstSide(this Limit limit) => !limit.JudgesBothExtremes() ? limit : limit switch
    {
        { Min: null } => limit.In(Period.Highest),
        { Max: null } => limit.In(Period.Lowest),
        _ => limit,
    };

    /// <summary>The metrics that a run must measure for a limit to be judged.</summary>
    public static MetricDefinition[] ListNeededMetrics(this Limit limit) => limit.JudgesBothExtremes()
        ? [limit.Metric, limit.In(Period.Highest).Metric, limit.In(Period.Lowest).Metric]
        : [limit.Metric];

    public static Limit In(this Limit limit, Period period) =>
        limit with { Metric = PeriodMetrics.In(PeriodMetrics.WithoutPeriod(limit.Metric.Name), period) };

    public static Bound In(this Bound bound, Period period) => bound with { Limit = bound.Limit.In(period) };

    /// <summary>Gives a run a value in both periods that a bound judges, so that none fails for lack of
    /// samples.</summary>
    /// <remarks>The period after is taken from the last two minutes of a run that does not settle, or else from its own
    /// value, or else from the whole run. A missing worst period copies that.</remarks>
    public static Measurement AddStandIns(this Limit limit, Measurement run)
    {
        string wholeRunMetric = PeriodMetrics.WithoutPeriod(limit.Metric.Name);
        if (!PeriodMetrics.HasPeriods(wholeRunMetric)) return run;
        if (run.Periods is not { IsDisturbed: true } periods || run.Find(wholeRunMetric) is not { } wholeRunValue)
            return run;
        string worstName = limit.In(Period.Worst).Metric.Name, afterName = limit.In(Period.After).Metric.Name;
        CensoredValue after = periods.LastWindow.Where(value => value.Name == afterName)
            .Select(value => (CensoredValue?)value.Number).FirstOrDefault() ?? run.Find(afterName) ?? wholeRunValue;
        CensoredValue worst = run.Find(worstName) ?? after;
        MetricValue[] standIns = [new(worstName, worst.Value, worst.Censoring),
            new(afterName, after.Value, after.Censoring)];
        return run with { Periods = periods with { Values = [.. standIns, .. periods.Values] } };
    }

    /// <summary>A sort key, greatest for the period that decides: the later <see cref="BoundVerdict"/>, which is the
    /// more severe, and then the larger excess. An unmeasured value could be anything.</summary>
    public static (BoundVerdict, double) Severity(this Limit limit, BoundVerdict verdict, double? value) =>
        (verdict, value is { } known ? limit.Excess(known) : double.PositiveInfinity);

    private static bool JudgesBothExtremes(this Limit limit) =>
        RequestedPeriods.Contains(limit.Metric.Name) && MetricPeriod.Of(limit.Metric.Name)?.Named is Period.Worst
        && RequestedPeriods.HasTwoExtremes(RequestedPeriods.WholeRunOf(limit.Metric.Name)!);
}
