using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Text;

/// <summary>A unit with its rounding rule: <c>Notation.Rate</c> prints 0.153 as <c>15%</c>. The unit is the same for
/// every number.</summary>
/// <param name="Unit">What follows a number in a cell, with its space.</param>
/// <param name="FormatMagnitude">Converts a value of 0 or more from its metric's unit, and rounds it.</param>
internal sealed record Notation(string Unit, Func<double, string> FormatMagnitude)
{
    /// <summary>The threshold for printing times in hours.</summary>
    public static readonly SimDuration MinTimeInHours = SimDuration.FromSeconds(7_200);

    /// <summary>Whole percent, with decimals within one point of 0 or 100.</summary>
    public static readonly Notation Rate = new("%", share => Fixed(100 * share, RateDecimals(share)));

    /// <summary>Percent, with two digits of the distance from 0 or 100.</summary>
    public static readonly Notation FineRate = new("%", share => Fixed(100 * share, FineDecimals(share)));

    /// <summary>Percent, with a decimal below 10.</summary>
    public static readonly Notation Share =
        new("%", share => share < 0.095 ? Invariant($"{100 * share:0.#}") : Invariant($"{100 * share:0}"));

    public static readonly Notation WholePercent = new("%", share => Invariant($"{100 * share:0}"));

    /// <summary>Percent, with two significant digits.</summary>
    public static readonly Notation Risk = new("%", share =>
        Invariant($"{double.Parse(Invariant($"{100 * share:E1}"), CultureInfo.InvariantCulture):0.######}"));

    /// <summary>Percent, with two significant digits, and an interval that is rounded outwards.</summary>
    public static readonly Notation RareRisk = TwoDigits("%", scale: 100);

    /// <summary>Like <see cref="RareRisk"/>, for a stratum's share of upgrades, which must not round up to
    /// 100%.</summary>
    public static readonly Notation Weight = new("%", share =>
        share is > 0.99 and < 1 ? Invariant($"{Math.Floor(1e4 * share) / 100}") : RareRisk.FormatMagnitude(share));

    /// <summary>A small probability, such as <c>1 in 6,700</c>.</summary>
    public static readonly Notation OneIn =
        new("", chance => $"1 in {RoundToTwoDigits(1 / Math.Max(chance, 1e-18), Math.Round)}");

    /// <summary>A share that a formula gives: at most two significant digits, down to 0.01%.</summary>
    public static readonly Notation Computed = new("%", share => (100 * share) switch
    {
        < 0.01 => "below 0.01",
        < 0.095 => Fixed(100 * share, 2),
        < 9.95 => Fixed(100 * share, 1),
        _ => Fixed(100 * share, 0),
    });

    /// <summary>A share that the scenario gives, with all its digits.</summary>
    public static readonly Notation Written = new("%", share => Invariant($"{100 * share:0.#######}"));

    /// <summary>Percentage points, with a decimal below 1.</summary>
    public static readonly Notation Points =
        new(" pp", gap => gap < 0.01 ? Invariant($"{100 * gap:0.0;;0}") : Invariant($"{100 * gap:0}"));

    /// <summary>A mean count, with two decimals below 1 and enough of them to tell it from 0.</summary>
    public static readonly Notation MeanCount = new("", count => count switch
    {
        0 => "0",
        < 0.0095 => Invariant($"{count:0.000#}"),
        < 0.995 => Invariant($"{count:0.00}"),
        _ => Invariant($"{count:0.0}"),
    });

    /// <summary>Minutes, as operators count downtime, with a decimal below ten.</summary>
    public static readonly Notation Downtime =
        new(" min", seconds => Invariant($"{CensoredValue.RoundAsPrinted(seconds / 60, seconds < 597 ? 1 : 0)}"));

    /// <summary>A point in time as hours, minutes and seconds, which keep close events distinct.</summary>
    public static readonly Notation Clock = new(" h", time =>
    {
        long seconds = (long)Math.Round(time, MidpointRounding.AwayFromZero);
        return Invariant($"{seconds / 3_600}:{seconds / 60 % 60:00}:{seconds % 60:00}");
    });

    public static readonly Notation Count = new("", count => Invariant($"{count:N0}"));

    /// <summary>A share with at most one decimal.</summary>
    public static readonly Notation Tenths = new("%", share => Invariant($"{100 * share:0.#}"));

    public static readonly Notation Seconds = new(" s", seconds => Invariant($"{seconds:0}"));

    /// <summary>Seconds, with a decimal below ten.</summary>
    public static readonly Notation FineSeconds =
        new(" s", seconds => seconds < 10 ? Invariant($"{seconds:0.0}") : Seconds.FormatMagnitude(seconds));

    public static readonly Notation FineHours = new(" h", seconds => Invariant($"{seconds / 3_600:0.0#}"));

    public static readonly Notation ChunkRate = new(" chunks per second", rate => Invariant($"{rate:0.0}"));

    private static readonly Notation Minutes = new(" min", seconds =>
        seconds < 600 ? Invariant($"{seconds / 60:0.#}") : Invariant($"{seconds / 60:0}"));

    private static readonly Notation Hours = InTenthsOf(3_600, " h");

    /// <summary>What follows a number in a sentence, which has no heading to name the unit.</summary>
    public string UnitInWords { get => field ?? Unit; init; }

    /// <summary>The notations of an interval's ends, if they are rounded outwards; otherwise null.</summary>
    public (Notation Low, Notation High)? OutwardEnds { get; private init; }

    /// <summary>The largest unit, up to days, of which an age has at least one.</summary>
    public static Notation ForAge(double seconds) => seconds switch
    {
        < 60 => Seconds,
        < 3_600 => InTenthsOf(60, " min"),
        < 86_400 => Hours,
        _ => InTenthsOf(86_400, " d"),
    };

    /// <summary>Seconds, minutes or hours, whichever suits a duration.</summary>
    public static Notation ForDuration(double seconds) => seconds switch
    {
        < 120 => Seconds,
        < 7_200 => Minutes,
        _ => Hours,
    };

    /// <summary>The notation of points in time, up to the latest of them.</summary>
    public static Notation ForTime(double latest) => latest < MinTimeInHours.TotalSeconds ? Seconds : Clock;

    /// <summary>A fixed number of decimals.</summary>
    /// <param name="scale">The factor from the metric's unit to this one.</param>
    public static Notation WithDecimals(int decimals, string unit, double scale = 1) =>
        new(unit, value => Fixed(value * scale, decimals));

    /// <summary>Two significant digits, for values that cannot be negative. Intervals are rounded outwards.</summary>
    public static Notation TwoDigits(string unit, double scale)
    {
        return RoundingBy(Math.Round) with { OutwardEnds = (RoundingBy(Math.Floor), RoundingBy(Math.Ceiling)) };

        Notation RoundingBy(Func<double, double> round) => new(unit, value => RoundToTwoDigits(scale * value, round));
    }

    /// <summary>A value without its unit. One that rounds to 0 has no sign.</summary>
    public string Number(double value, bool isSigned = false)
    {
        string digits = FormatMagnitude(Math.Abs(value));
        bool roundsToZero = digits.AsSpan().IndexOfAnyExcept("0.") < 0;
        if (roundsToZero) return digits;
        if (value < 0) return $"-{digits}";
        return isSigned ? $"+{digits}" : digits;
    }

    /// <summary>An exact value with its unit, for a sentence.</summary>
    public RichText Text(double value) => new FormattedValue(value, this).Words;

    /// <summary>For instance <c>46 to 716 s</c>, or one value if both print alike.</summary>
    public RichText Range(double from, double until, string between = " to ") =>
        Number(from) == Number(until) ? Text(until)
            : new FormattedValue(from, this).Number + between + Text(until);

    private static Notation InTenthsOf(double seconds, string unit) =>
        new(unit, value => Invariant($"{value / seconds:0.#}"));

    private static string RoundToTwoDigits(double value, Func<double, double> round)
    {
        if (value <= 0) return "0";
        // The inner rounding removes floating-point noise, which Floor or Ceiling would turn into a whole step.
        double step = Math.Pow(10, Math.Floor(Math.Log10(value)) - 1);
        return Invariant($"{round(Math.Round(value / step, 6)) * step:#,0.##########}");
    }

    private static string Fixed(double value, int decimals) =>
        value.ToString(Invariant($"F{decimals}"), CultureInfo.InvariantCulture);

    private static int RateDecimals(double share) => Math.Min(100 * share, 100 - 100 * share) switch
    {
        0 or >= 1 => 0,
        >= 0.1 => 1,
        >= 0.01 => 2,
        _ => 3,
    };

    private static int FineDecimals(double share)
    {
        double distance = 100 * Math.Min(share, 1 - share);
        return distance > 0 ? Math.Clamp(1 - (int)Math.Floor(Math.Log10(distance)), 0, 6) : 0;
    }
}
