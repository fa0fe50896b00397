using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Text.RichText;

namespace FlowSim.Analysis.Text;

/// <summary>Which ends of an interval repeat the unit of their estimate.</summary>
internal enum UnitAt : byte
{
    Neither,
    Last,
    Both,
}

/// <summary>One of the three numbers of a <see cref="FormattedValue"/>: itself, or an end of its interval.</summary>
internal enum ValuePart : byte
{
    Value,
    Low,
    High,
}

/// <summary>A measured value with its unit, confidence interval and censoring, and each way in which reports print it.
/// It can stand for the largest of several values (its population), and then reads <c>up to 6 min</c>.</summary>
/// <param name="Value">In the metric's own unit, like the ends of the interval.</param>
/// <param name="Notation">The unit and rounding of the value and of both ends.</param>
internal sealed record FormattedValue(double Value, Notation Notation, CensoringKind Censoring = CensoringKind.None)
{
    /// <summary>Whether it is a difference, which has a plus sign if positive.</summary>
    public bool IsDifference { get; init; }

    /// <summary>Whether positive ends of the interval have a plus sign.</summary>
    public bool HasSignedEnds { get; init; }

    /// <summary>Whether halts hide so much that the value says nothing.</summary>
    public bool IsUnknown { get; init; }

    /// <summary>The waits that never end, if the value falls on one. They are then printed instead of it.</summary>
    public EndlessWaits? EndlessWaits { get; init; }

    /// <summary>Whether it is a mean that could be taken for a median.</summary>
    public bool IsMeanPerRun { get; init; }

    /// <summary>Whether a cell has no room for a space after the sign of a bound.</summary>
    public bool IsNarrow { get; init; }

    /// <summary>If the value is the largest of several, the smallest of them; otherwise null.</summary>
    private FormattedValue? Smallest { get; init; }

    public double? Low { get; private init; }

    public double? High { get; private init; }

    /// <summary>The confidence level, such as 0.9.</summary>
    public double? Level { get; private init; }

    /// <summary>The value without its unit or bound.</summary>
    public RichText Number => new(this, ValuePart.Value);

    /// <summary>The upper end of the interval, with its unit.</summary>
    public RichText UpperEnd => new RichText(this, ValuePart.High) + Notation.Unit;

    /// <summary>The value and its unit alone, for a table that marks bounds in its own way.</summary>
    public RichText Amount => EndlessWaits is { } waits ? NeverText(waits) : Number + Notation.Unit;

    /// <summary>For a table cell, such as <c>≥ 2.88 s</c> or <c>mean 0.25</c>. It omits "up to", so the heading must
    /// say if it is the largest of several.</summary>
    public RichText Cell
    {
        get
        {
            if (IsUnknown) return "unknown";
            return (IsMeanPerRun ? "mean " : "") + MarkBound(Amount);
        }
    }

    /// <summary>For instance <c>≥2.88 s</c>, under a heading that names the statistic.</summary>
    public RichText Narrow => (this with { IsNarrow = true, IsMeanPerRun = false }).Cell;

    /// <summary>For instance <c>+0.39 s (0.31 to 0.43)</c>.</summary>
    public RichText Wide => Cell + Parenthesized(Ends());

    /// <summary>For instance <c>13 s (0-148)</c>, for values that cannot be negative.</summary>
    public RichText Compact => Cell + Parenthesized(Ends(between: "-"));

    /// <summary>For a sentence, such as <c>at least 6 min</c>. It holds for every member of the population.</summary>
    public RichText Words
    {
        get
        {
            if (EndlessWaits is not null) return Amount;
            RichText amount = Number + Notation.UnitInWords + (IsMeanPerRun ? " per run" : "");
            return Censoring switch
            {
                CensoringKind.AtLeast when !IsUniform => Smallest!.Amount + " to " + amount + " or more",
                CensoringKind.AtLeast => "at least " + amount,
                CensoringKind.AtMost => "at most " + amount,
                CensoringKind.InPart => amount + " until the halt",
                _ => Smallest is null ? amount : "up to " + amount,
            };
        }
    }

    /// <summary>The <see cref="Words"/>, but without "up to" if all members of the population print alike.</summary>
    public RichText WordsWithoutIdleUpTo => IsUniform ? WithoutUpTo().Words : Words;

    /// <summary>Whether all members of the population print alike.</summary>
    private bool IsUniform => Smallest is null || Smallest.Amount.Equals(Amount);

    public static FormattedValue Of(IntervalEstimate estimate, Notation notation) =>
        new(estimate.Value, notation, estimate.Censoring)
        {
            Low = estimate.Low,
            High = estimate.High,
            Level = estimate.Level,
            EndlessWaits = estimate.Never,
        };

    /// <summary>A mean or share, with its 95% confidence interval.</summary>
    public static FormattedValue Of(Estimate mean, Notation notation) => Of(IntervalEstimate.OfShare(mean)!, notation);

    /// <summary>A share of cases, nodes or runs; null without any.</summary>
    public static FormattedValue? Of(Frequency count)
    {
        if (count.ForDisplay is not { } rate) return null;
        CensoringKind censoring = count.Censored > 0 ? CensoringKind.AtLeast : CensoringKind.None;
        return Of(rate, Notation.Rate) with { Censoring = censoring };
    }

    /// <summary>The share of some cases that diverged; null without any.</summary>
    public static FormattedValue? Of(KindRate rate) => Of(rate.Diverged with { Censored = rate.Censored });

    /// <summary>A length of time. If its end was not seen, it is a lower bound.</summary>
    public static FormattedValue Duration(CensoredValue seconds) => new(
        seconds.Value, Notation.ForDuration(seconds.Value), seconds.Censoring is CensoringKind.None
            ? CensoringKind.None : CensoringKind.AtLeast);

    public static FormattedValue Count(CensoredValue count) => new(count.Value, Notation.Count, count.Censoring);

    /// <summary>The longest of some durations, such as the stalls of several runs.</summary>
    public static FormattedValue Longest(IEnumerable<CensoredValue> seconds) => Largest(seconds.Select(Duration));

    /// <summary>The largest of some values, whose population is all of theirs. If any is censored, that one might be
    /// the largest, so the result is a lower bound.</summary>
    public static FormattedValue Largest(IEnumerable<FormattedValue> values)
    {
        FormattedValue[] all = [.. values];
        if (all is [var only]) return only;
        return all.MaxBy(value => value.Value)! with
        {
            Censoring = all.All(value => value.Censoring is CensoringKind.None)
                ? CensoringKind.None : CensoringKind.AtLeast,
            Smallest = all.Select(value => value.Smallest ?? value).MinBy(value => value.Value),
        };
    }

    /// <summary>The value with its interval only if that is to be shown.</summary>
    public FormattedValue WithInterval(bool isShown) => isShown ? this : this with { Low = null, High = null };

    /// <summary>The value without "up to", for a sentence that already calls it the largest.</summary>
    public FormattedValue WithoutUpTo() => this with { Smallest = null };

    /// <summary>Converts a share to the count that it stands for.</summary>
    public FormattedValue Times(double total, Notation notation) =>
        this with { Value = total * Value, Low = total * Low, High = total * High, Notation = notation };

    /// <summary>Adds this value's sign of censoring to any text for it: <c>3 of 10</c> becomes <c>≥ 3 of
    /// 10</c>.</summary>
    public RichText MarkBound(RichText amount)
    {
        if (EndlessWaits is not null) return Amount;
        string sign = IsNarrow ? CensoredValue.Sign(Censoring).TrimEnd() : CensoredValue.Sign(Censoring);
        return sign + amount + (Censoring is CensoringKind.InPart ? " until halt" : "");
    }

    /// <summary>For instance <c>90% CI 0.31 to 0.43</c>; null without an interval.</summary>
    public RichText? Interval(UnitAt unit = UnitAt.Neither) =>
        Ends(unit) is { } ends ? Say($"{100 * Level:0}% CI {ends}") : null;

    /// <summary>The interval without its level; null without one.</summary>
    public RichText? Ends(UnitAt unit = UnitAt.Neither, string between = " to ")
    {
        if (EndlessWaits is not null) return null;
        return (Low, High) switch
        {
            (null, null) => null,
            (_, null) => End(ValuePart.Low, UnitAt.Last) + " or more",
            (null, _) => End(ValuePart.High, UnitAt.Last) + " or less",
            _ => End(ValuePart.Low, UnitAt.Both) + between + End(ValuePart.High, UnitAt.Last),
        };

        RichText End(ValuePart end, UnitAt minUnitAt) =>
            new RichText(this, end) + (unit >= minUnitAt ? Notation.Unit : "");
    }

    /// <summary>The digits of one of its numbers.</summary>
    public string Print(ValuePart part) => part switch
    {
        ValuePart.Low => (Notation.OutwardEnds?.Low ?? Notation).Number(Low!.Value, HasSignedEnds),
        ValuePart.High => (Notation.OutwardEnds?.High ?? Notation).Number(High!.Value, HasSignedEnds),
        _ => Notation.Number(Value, IsDifference),
    };

    /// <summary>The <see cref="Words"/>, so that a sentence cannot quote a figure without its bound.</summary>
    public override string ToString() => Words.Text;

    private static RichText NeverText(EndlessWaits waits) =>
        Say($"never: {Notation.Share.Text(waits.Share)} were {Strings.LossVerb(waits.Refused, waits.Lost)}");

    private static RichText Parenthesized(RichText? text) => text is null ? "" : Say($" ({text})");
}
