using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Metrics;

/// <summary>Divides a run with an upgrade or a live change into the phases before, during and after that change, and
/// measures each.</summary>
internal sealed class ChangeSummary(Measurement run, IReadOnlyList<PerformanceBin> bins, SimTime end)
{
    /// <summary>Limits of the phases, in seconds.</summary>
    private const int ShortestBefore = 10, ShortestAfter = 30, LongestPhase = 300;

    /// <summary>The seconds after the last step that still belong to the change.</summary>
    private const int SettlingSeconds = 30;

    private const int MaxCurvePoints = 240;

    private static readonly int BinSeconds = (int)PerformanceBin.Width.TotalSeconds;

    /// <summary>The end of the last whole bin, in seconds.</summary>
    private readonly int endSecond = FloorToBin(end.TotalSeconds);

    /// <summary>The seconds per point of a curve: at least two bins, and enough to stay within
    /// <see cref="MaxCurvePoints"/>.</summary>
    private int PointSeconds =>
        BinSeconds * Math.Max(2, (endSecond / BinSeconds + MaxCurvePoints - 1) / MaxCurvePoints);

    public LatencyAroundChange Summarize(IReadOnlyList<Outage> steps, SimTime? parametersChangedAt)
    {
        RunPeriod[] joinedSteps = JoinSteps(steps);
        ChangePhases phases = FindPhases(joinedSteps[0].From, joinedSteps[^1].Until);
        PeriodSums wholeRun = SumsOver(new RunPeriod(0, endSecond));
        ChangeMeasure[] measures =
            [.. Enum.GetValues<ChangeMeasure>().Where(measure => wholeRun.Mean(measure) is not null)];
        int peakUntilBin = (int)(phases.After?.From ?? endSecond) / BinSeconds;
        PeriodSums[] peakWindows =
            phases.During is { } during ? PeriodSums.SlidingWindows(bins, (int)during.From / BinSeconds, peakUntilBin)
                : [];
        List<MeasureCurve> curves = [.. Curves(measures)];
        if (parametersChangedAt is not null) curves.Add(ScheduleErrors());
        return new LatencyAroundChange(joinedSteps, phases,
            [.. measures.Select(measure => MeasurePhases(measure, phases, peakWindows))], PointSeconds, curves)
        { ParametersChangedAt = parametersChangedAt?.TotalSeconds };
    }

    private static int FloorToBin(double seconds) => (int)(seconds / BinSeconds) * BinSeconds;

    private static int? Thousandths(double? value) => value is { } known ? (int)Math.Round(1e3 * known) : null;

    /// <summary>Joins the steps that a chart could not tell apart.</summary>
    private RunPeriod[] JoinSteps(IEnumerable<Outage> steps)
    {
        var gap = SimDuration.FromSeconds(2 * PointSeconds);
        return [.. Outage.Union(steps.Select(step => step with { Until = step.Until + gap }))
            .Select(step => new RunPeriod(step.From.TotalSeconds, (step.Until!.Value - gap).TotalSeconds))];
    }

    /// <remarks>The phases before and after omit the first half of their time, in which the network still settles.
    /// </remarks>
    private ChangePhases FindPhases(double firstStep, double lastStep)
    {
        int changeFrom = FloorToBin(firstStep);
        int beforeFrom = Math.Max(FloorToBin(changeFrom / 2.0), changeFrom - LongestPhase);
        int settledAt = Math.Min(endSecond,
            BinSeconds * (int)Math.Ceiling(FindRecovery(lastStep + SettlingSeconds) / BinSeconds));
        int afterFrom = endSecond - Math.Clamp(FloorToBin((endSecond - settledAt) / 2.0), ShortestAfter, LongestPhase);
        return new ChangePhases(
            Before: changeFrom - beforeFrom >= ShortestBefore ? new RunPeriod(beforeFrom, changeFrom) : null,
            During: settledAt > changeFrom ? new RunPeriod(changeFrom, settledAt) : null,
            After: afterFrom >= settledAt ? new RunPeriod(afterFrom, endSecond) : null);
    }

    /// <summary>The first time from a given one at which no stage stalls or catches up, or else the run's end.
    /// </summary>
    private double FindRecovery(double from)
    {
        // A stage that is degraded from the start of the run is not recovering from the change.
        IEnumerable<Outage> degraded = (run.Upgrade?.Stages ?? []).SelectMany(layer => layer.DegradedPeriods)
            .Where(outage => outage.From > SimTime.Zero);
        return Outage.Union(degraded).Where(outage => outage.From.TotalSeconds <= from)
            .Select(outage => (outage.Until ?? end).TotalSeconds).Append(from).Max();
    }

    private PeriodSums SumsOver(RunPeriod period) =>
        new(bins, (int)period.From / BinSeconds, (int)period.Until / BinSeconds);

    private PhaseValues MeasurePhases(ChangeMeasure measure, ChangePhases phases, PeriodSums[] peakWindows)
    {
        // Early in a run, nothing may have completed yet.
        double? meanBefore = phases.Before is null ? null : SumsOver(phases.Before).Mean(measure);
        CensoredValue? before = meanBefore is null ? null : Mean(measure, phases.Before, meanBefore);
        CensoredValue? during = Mean(measure, phases.During, meanBefore), after =
            Mean(measure, phases.After, meanBefore);
        if (during is not { } mean) return new PhaseValues(measure, before, During: null, Peak: null, after);
        double peak = Math.Max(mean.Value, peakWindows.Max(sums => sums.Mean(measure)) ?? 0);
        // The peak is a lower bound only if the held-up work is still incomplete at the end of the run.
        CensoringKind censoring = Mean(measure, phases.During! with { Until = endSecond }, meanBefore)?.Censoring
            ?? mean.Censoring;
        return new PhaseValues(measure, before, during, new CensoredValue(peak, censoring), after);
    }

    /// <summary>A period's mean. It is a lower bound if it lacks work that a stall or a backlog holds up.</summary>
    private CensoredValue? Mean(ChangeMeasure measure, RunPeriod? period, double? meanBefore)
    {
        if (period is null) return null;
        PeriodSums sums = SumsOver(period);
        bool isOfSealing = measure is ChangeMeasure.TransactionSeal or ChangeMeasure.SealingLag;
        SimTime? stalledSince = run.Halted?.Since ?? (isOfSealing ? run.UnsealedSince : null);
        double? completed = sums.Mean(measure);
        CensoredValue? mean = completed;
        if (measure is ChangeMeasure.TransactionFinality or ChangeMeasure.TransactionSeal)
            mean = sums.TransactionTime(measure, meanBefore ?? completed ?? 0) ?? mean;

        // A stall dates from the last progress, which may be just before the step that caused it.
        bool isStalled = stalledSince?.TotalSeconds < period.Until - BinSeconds;
        return isStalled && mean is { } known ? known with { Censoring = CensoringKind.AtLeast } : mean;
    }

    /// <summary>The curves that the chart draws. If transactions' time to seal is measured, block finality and sealing
    /// lag are left out.</summary>
    private IEnumerable<MeasureCurve> Curves(ChangeMeasure[] measures)
    {
        PeriodSums[] points = [.. Enumerable.Range(0, endSecond / PointSeconds)
            .Select(point => SumsOver(new RunPeriod(point * PointSeconds, (point + 1) * PointSeconds)))];
        ChangeMeasure[] replaced = measures.Contains(ChangeMeasure.TransactionSeal)
            ? [ChangeMeasure.BlockFinality, ChangeMeasure.SealingLag]
            : [];
        return measures.Except(replaced)
            .Select(measure => new MeasureCurve(measure, [.. points.Select(sums => Thousandths(sums.Mean(measure)))]));
    }

    private MeasureCurve ScheduleErrors()
    {
        ILookup<int, double?> errors = run.Views.Rows
            .Where(row => double.IsFinite(row.PublishedSeconds) && double.IsFinite(row.ScheduleErrorSeconds))
            .ToLookup(row => (int)(row.PublishedSeconds / PointSeconds), row => (double?)row.ScheduleErrorSeconds);
        return new MeasureCurve(ChangeMeasure.ScheduleError,
            [.. Enumerable.Range(0, endSecond / PointSeconds).Select(point => Thousandths(errors[point].Average()))]);
    }
}
