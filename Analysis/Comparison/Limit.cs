using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>A limit on a metric of a run.</summary>
/// <param name="Min">The inclusive lower limit, if any.</param>
/// <param name="Max">The inclusive upper limit, if any.</param>
internal sealed record Limit(MetricDefinition Metric, double? Min, double? Max)
{
    /// <summary>Whether the metric's name ends in <c>:run</c>, so that no period replaces it.</summary>
    public bool CoversWholeRun { get; init; }

    /// <summary>Whether a value meets the limit; an unmeasured one does not.</summary>
    /// <remarks>A censored value must meet it over its whole possible range.</remarks>
    public bool IsMet(CensoredValue? value) =>
        value is { } known && VerdictOn(known.Low, known.High) is BoundVerdict.Met;

    /// <summary>The verdict on a value that may be anywhere in a range.</summary>
    internal BoundVerdict VerdictOn(double low, double high)
    {
        if (high < Min || low > Max) return BoundVerdict.Missed;
        return low < Min || high > Max ? BoundVerdict.Unknown : BoundVerdict.Met;
    }

    /// <summary>How far a value is beyond the limit; negative within it.</summary>
    internal double Excess(double value) =>
        Math.Max(value - (Max ?? double.PositiveInfinity), (Min ?? double.NegativeInfinity) - value);

    /// <summary>The value that this limit judges: in a disturbed run, that of its most severe period. Null if the run
    /// lacks the metric.</summary>
    internal CensoredValue? ValueOf(Measurement run)
    {
        if (BoundPeriods.Choose(this, [run], references: []) is not [_, ..] periods)
            return WindowValues.Find(this.WithJudgedValue(run), Metric.Name);
        return periods.Select(period => this.In(period).ValueOf(this.AddStandIns(run))).MaxBy(value =>
            this.Severity(value is { } known ? VerdictOn(known.Low, known.High) : BoundVerdict.Unknown, value?.Value));
    }

    /// <summary>Whether the limit is on the metric's absolute value.</summary>
    public bool IsOnAbsoluteValue => Min is { } min && min == -Max;

    /// <summary>The limited quantity, such as <c>|epoch-end-error|</c>.</summary>
    public string MeasuredText => IsOnAbsoluteValue ? $"|{Metric.Name}|" : Metric.Name;

    /// <summary>For instance <c>|epoch-end-error| ≤ 1 s</c>.</summary>
    public string Text => TextOf(Metric.Name, inPercent: false);

    /// <summary>The limit as an inequality.</summary>
    /// <param name="quantity">What is limited.</param>
    /// <param name="inPercent">Whether a share is given in percent.</param>
    /// <param name="isDifference">Whether those are percentage points.</param>
    internal string TextOf(string quantity, bool inPercent, bool isDifference = false)
    {
        bool isPercent = inPercent && Metric.Unit is "share";
        string unit = isPercent ? "" : $" {Metric.Unit}";
        return (Min, Max) switch
        {
            (null, not null) when this.IsOnSymptoms() => $"{quantity} ≤ {Format(Max)}",
            _ when IsOnAbsoluteValue => $"|{quantity}| ≤ {Format(Max)}{unit}",
            (not null, not null) => $"{Format(Min)} ≤ {quantity} ≤ {Format(Max)}{unit}",
            (not null, null) => $"{quantity} ≥ {Format(Min)}{unit}",
            _ => $"{quantity} ≤ {Format(Max)}{unit}",
        };

        string Format(double? end) => isPercent
            ? FormattableString.Invariant($"{100 * end:0.######}{(isDifference ? " pp" : "%")}")
            : FormattableString.Invariant($"{end}");
    }
}
