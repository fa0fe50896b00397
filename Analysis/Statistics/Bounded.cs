namespace FlowSim.Analysis.Statistics;

/// <summary>What is known of a number.</summary>
public enum Bound : byte
{
    /// <summary>The number itself.</summary>
    None,

    /// <summary>The truth is not smaller: what was measured had not ended when the run did.</summary>
    AtLeast,

    /// <summary>The truth is not larger.</summary>
    AtMost,

    /// <summary>The number describes a part only, and the rest may be anything: the chain had stopped.</summary>
    InPart,
}

/// <summary>A number of which the end of a run may have left a bound only.</summary>
/// <remarks>
/// Whatever is concluded must hold wherever between <see cref="Low"/> and <see cref="High"/> the truth lies. So a run
/// never gains by what it did not finish.
/// </remarks>
/// <param name="Value">The number, or the bound.</param>
/// <param name="Bound">What is known.</param>
public readonly record struct Bounded(double Value, Bound Bound = Bound.None)
{
    public static implicit operator Bounded(double value) => new(value);

    /// <summary>The least that the truth may be.</summary>
    public double Low => Bound is Bound.AtMost or Bound.InPart ? double.NegativeInfinity : Value;

    /// <summary>The most that the truth may be.</summary>
    public double High => Bound is Bound.AtLeast or Bound.InPart ? double.PositiveInfinity : Value;

    /// <summary>The distance from 0.</summary>
    public Bounded Magnitude => Bound switch
    {
        Bound.AtLeast when Value < 0 => new Bounded(0, Bound.AtLeast),
        Bound.AtMost when Value > 0 => new Bounded(0, Bound.AtLeast),
        Bound.AtMost => new Bounded(-Value, Bound.AtLeast),
        Bound.None or Bound.AtLeast or Bound.InPart => this with { Value = Math.Abs(Value) },
        _ => throw new InvalidOperationException($"{Bound} has no magnitude"),
    };

    /// <summary>Whether the truth is certain to lie within some limits.</summary>
    public bool IsWithin(double? min, double? max) => !(Low < min) && !(High > max);

    /// <summary>A number less another.</summary>
    public Bounded Less(Bounded other) => new(Value - other.Value, Of(Low - other.High, High - other.Low));

    /// <summary>The same as signed text, of the numbers as they are printed, so that the three add up.</summary>
    internal string LessText(Bounded other, int decimals, string unit = "")
    {
        double gap = Printed(Printed(Value, decimals) - Printed(other.Value, decimals), decimals);
        Bound bound = Less(other).Bound;
        return bound is Bound.InPart ? "unknown"
            : Sign(bound) + (gap > 0 ? "+" : gap < 0 ? "-" : "") + Text(Math.Abs(gap), decimals) + unit;
    }

    /// <summary>A number as it is printed with so many decimals.</summary>
    internal static double Printed(double value, int decimals) =>
        double.Parse(Text(value, decimals), CultureInfo.InvariantCulture);

    private static string Text(double value, int decimals) =>
        value.ToString("F" + decimals.ToString(CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);

    /// <summary>What the ends of a range leave known.</summary>
    public static Bound Of(double low, double high) => (double.IsNegativeInfinity(low), double.IsPositiveInfinity(high))
        switch
    {
        (false, false) => Bound.None,
        (false, true) => Bound.AtLeast,
        (true, false) => Bound.AtMost,
        (true, true) => Bound.InPart,
    };

    /// <summary>What is known of a sum of some numbers.</summary>
    public static Bound OfSum(IEnumerable<Bounded> numbers)
    {
        (double low, double high) = (0, 0);
        foreach (Bounded number in numbers) (low, high) = (low + number.Low, high + number.High);
        return Of(low, high);
    }

    /// <remarks>Written by hand, as the one that a record gets would print <see cref="Magnitude"/> for ever.</remarks>
    public override string ToString() => Sign(Bound) + Value.ToString(CultureInfo.InvariantCulture);

    /// <summary>A sign before the number: <c>≥ </c> for at least, nothing for the number itself.</summary>
    public static string Sign(Bound bound) => bound switch
    {
        Bound.None or Bound.InPart => "",
        Bound.AtLeast => "≥ ",
        Bound.AtMost => "≤ ",
        _ => throw new InvalidOperationException($"{bound} has no sign"),
    };
}
