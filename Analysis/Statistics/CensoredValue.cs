namespace FlowSim.Analysis.Statistics;

/// <summary>The censoring of a value.</summary>
public enum CensoringKind : byte
{
    /// <summary>Uncensored: the exact value.</summary>
    None,

    /// <summary>Right-censored (a lower bound): the run ended first.</summary>
    AtLeast,

    /// <summary>Left-censored (an upper bound).</summary>
    AtMost,

    /// <summary>Partial: the chain halted, and the unobserved rest may be anything.</summary>
    InPart,
}

/// <summary>A possibly censored value: the run's end may leave only a bound.</summary>
/// <remarks>Conclusions must hold for any true value between <see cref="Low"/> and <see cref="High"/>, so a run never
/// benefits from what it did not finish.</remarks>
/// <param name="Value">The number, or the bound.</param>
/// <param name="Censoring">The kind of censoring.</param>
public readonly record struct CensoredValue(double Value, CensoringKind Censoring = CensoringKind.None)
{
    public static implicit operator CensoredValue(double value) => new(value);

    /// <summary>The smallest possible true value.</summary>
    public double Low => Censoring is CensoringKind.AtMost or CensoringKind.InPart ? double.NegativeInfinity : Value;

    /// <summary>The largest possible true value.</summary>
    public double High => Censoring is CensoringKind.AtLeast or CensoringKind.InPart ? double.PositiveInfinity : Value;

    /// <summary>The absolute value. A bound that allows 0 becomes "at least 0".</summary>
    public CensoredValue Magnitude => Censoring switch
    {
        CensoringKind.AtLeast when Value < 0 => new CensoredValue(0, CensoringKind.AtLeast),
        CensoringKind.AtMost when Value > 0 => new CensoredValue(0, CensoringKind.AtLeast),
        CensoringKind.AtMost => new CensoredValue(-Value, CensoringKind.AtLeast),
        CensoringKind.None or CensoringKind.AtLeast or CensoringKind.InPart => this with { Value = Math.Abs(Value) },
        _ => throw new InvalidOperationException($"{Censoring} has no magnitude"),
    };

    internal CensoredValue Minus(CensoredValue other) =>
        new(Value - other.Value, CensoringOf(Low - other.High, High - other.Low));

    /// <summary>The change from another value that is not 0, as a share of that value's size.</summary>
    internal CensoredValue RelativeTo(CensoredValue other)
    {
        CensoredValue change = Minus(other);
        // A ratio falls with its denominator only among positive values.
        bool keepsCensoringSide = other.Censoring is CensoringKind.None || (Value >= 0 && other.Value > 0);
        return new(change.Value / Math.Abs(other.Value), keepsCensoringSide ? change.Censoring : CensoringKind.InPart);
    }

    internal static double RoundAsPrinted(double value, int decimals) =>
        double.Parse(Text(value, decimals), CultureInfo.InvariantCulture);

    internal static string Text(double value, int decimals) =>
        value.ToString("F" + decimals.ToString(CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);

    /// <summary>The censoring implied by a range's infinite ends.</summary>
    internal static CensoringKind CensoringOf(double low, double high) =>
        (double.IsNegativeInfinity(low), double.IsPositiveInfinity(high)) switch
        {
            (false, false) => CensoringKind.None,
            (false, true) => CensoringKind.AtLeast,
            (true, false) => CensoringKind.AtMost,
            (true, true) => CensoringKind.InPart,
        };

    internal static CensoringKind CensoringOfSum(IEnumerable<CensoredValue> numbers)
    {
        (double low, double high) = (0, 0);
        foreach (CensoredValue number in numbers) (low, high) = (low + number.Low, high + number.High);
        return CensoringOf(low, high);
    }

    /// <remarks>Overridden, as the record's generated version would print <see cref="Magnitude"/>
    /// recursively.</remarks>
    public override string ToString() => Sign(Censoring) + Value.ToString(CultureInfo.InvariantCulture);

    /// <summary>A value's prefix: <c>≥ </c> for a lower bound, nothing if exact.</summary>
    internal static string Sign(CensoringKind censoring) => censoring switch
    {
        CensoringKind.None or CensoringKind.InPart => "",
        CensoringKind.AtLeast => "≥ ",
        CensoringKind.AtMost => "≤ ",
        _ => throw new InvalidOperationException($"{censoring} has no sign"),
    };
}
