using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using FlowSim.Faults;

namespace FlowSim.Analysis.Metrics;

/// <summary>Measures a finished run's <see cref="RequestedPeriods"/> from its meters' samples.</summary>
/// <param name="growing">The metrics that still grow with a backlog when the run ends.</param>
/// <param name="endedEarly">Whether a halt ended the run.</param>
internal sealed class RequestedPeriodValues(
    Measurement run, RunPeriods periods, PeriodSamples samples, SimTime warmUpEnd,
    IReadOnlySet<MetricDefinition> growing, bool endedEarly)
{
    /// <summary>The seconds between the starts of two candidates for the worst two minutes. Each is measured on its
    /// own, so one per second would slow the run down.</summary>
    private const int WindowStep = 10;

    /// <summary>The values to store for a metric: none if nothing could be measured.</summary>
    public IEnumerable<MetricValue> Measure(string name)
    {
        MetricDefinition metric = RequestedPeriods.WholeRunOf(name)!;
        MetricPeriod period = MetricPeriod.Of(name)!.Value;
        if (period.FollowsDisturbances && !periods.IsDisturbed) return [];
        if (metric == HealthObserver.Symptoms) return SymptomSigns.Measure(name, periods, samples);
        CensoredValue? value = period.IsExtremeWindow && !RequestedPeriods.IsWorstOverWholeRun(metric)
            ? FindExtreme(metric, period.Named!.Value)
            : MeasureIn(metric, periods.SpansOf(period, warmUpEnd, TransactionTimes.Horizon));
        return value is { } known ? [new MetricValue(name, known.Value, known.Censoring)] : [];
    }

    private CensoredValue? MeasureIn(MetricDefinition metric, TimeSpans? spans)
    {
        if (spans is null || samples.Measure(metric, spans) is not { } value) return null;
        if (spans.IsOpen && growing.Contains(metric)) return value with { Censoring = CensoringKind.AtLeast };
        bool isCut = spans.IsCut(RequestedPeriods.TailOf(metric));
        if (run.Halted?.Since < spans.Until)
        {
            bool lostTime = endedEarly && (isCut || spans.IsOpen);
            value = MetricSheet.CensorIfHalted(metric, value, isHalted: true, lostTime);
            value = UnobservedZeros.Censor(metric.Name, value);
            if (lostTime) return value;
        }

        if (!isCut) return value;
        bool onlyGrows = RequestedPeriods.IsWorstOverWholeRun(metric) || metric.Unit is "transactions"
            || metric.IsTrouble || metric == EpochMetrics.Switchovers;
        return value with { Censoring = onlyGrows ? CensoringKind.AtLeast : CensoringKind.InPart };
    }

    private CensoredValue? FindExtreme(MetricDefinition metric, Period period)
    {
        bool isHighest = period is Period.Highest
            || (period is Period.Worst && metric.Criterion.Preferred is not PreferredDirection.Higher);
        CensoredValue[] values =
            [.. ListWindows().Select(window => samples.Measure(metric, window)).OfType<CensoredValue>()];
        if (values is []) return null;
        double extreme = isHighest ? values.Max(value => value.Value) : values.Min(value => value.Value);
        // Any window whose value is only a bound, that a halt cost, or that follows the run may be the extreme one.
        bool isOpen = values.Any(value => isHighest ? value.High > extreme : value.Low < extreme)
            || (isHighest && growing.Contains(metric))
            || MetricSheet.CensorIfHalted(metric, extreme, run.Halted is not null, endedEarly).Censoring
                is not CensoringKind.None;
        if (!isOpen) return extreme;
        return new CensoredValue(extreme, isHighest ? CensoringKind.AtLeast : CensoringKind.AtMost);
    }

    /// <summary>The candidates for the worst two minutes. The last one ends with the run.</summary>
    private IEnumerable<TimeSpans> ListWindows()
    {
        int first = WindowPeriods.FirstSecondOf(periods);
        int last = Math.Max(first, SecondRange.SecondOf(periods.End) - SecondRange.WindowSeconds);
        for (int from = first; from < last; from += WindowStep)
            yield return Between(from, SimTime.FromSeconds(from + SecondRange.WindowSeconds));
        yield return Between(last, SimTime.Never);

        TimeSpans Between(int from, SimTime until) =>
            new([new Window(SimTime.FromSeconds(from), until)], periods.End) { AwaitsUnfinishedWork = false };
    }
}
