using MathNet.Numerics.Distributions;

namespace FlowSim.Analysis.Statistics;

/// <summary>A figure with its 95 % confidence interval and the number of runs behind it.</summary>
/// <param name="Value">The point estimate.</param>
/// <param name="Low">Lower bound; not a number where there is no interval, infinite where runs ended too early to give
/// one.</param>
/// <param name="High">Upper bound; the same.</param>
/// <param name="Unit">Unit of all three.</param>
/// <param name="N">Independent runs.</param>
public sealed record Estimate(double Value, double Low, double High, string Unit, int N)
{
    /// <summary>Share of intervals that cover the truth.</summary>
    public const double Confidence = 0.95;

    /// <summary>Relative differences below this are rounding.</summary>
    internal const double Rounding = 1e-12;

    /// <summary>Whether the interval may lie unevenly about the value, so that both ends are printed.</summary>
    public bool IsRange { get; init; }

    /// <summary>Whether runs differ though both ends of the interval are the same.</summary>
    public bool IsMixed { get; init; }

    /// <summary>Runs that left a bound only, as they ended too early.</summary>
    public int Unfinished { get; init; }

    /// <summary>What is known of the value. A median can be known though an end of its interval is not.</summary>
    public Bound Bound => Span is var (least, most)
        ? Bounded.Of(least < Value ? double.NegativeInfinity : 0, most > Value ? double.PositiveInfinity : 0)
        : IsRange && Unfinished == 0 ? Bound.None : Bounded.Of(Low, High);

    /// <summary>The least and the most that the mean of these runs can be, where censored values have a worst case.
    /// The interval then covers both. Null otherwise.</summary>
    internal (double Least, double Most)? Span { get; init; }

    /// <summary>False for a single run, which says nothing about its own error.</summary>
    public bool HasInterval => !double.IsNaN(Low) && !double.IsNaN(High);

    /// <summary>False where all runs came out alike, so that an interval about their mean says nothing.</summary>
    public bool HasSpread => IsRange ? IsMixed || High > Low : HalfWidth > Rounding / 2 * Math.Abs(Value);

    private double HalfWidth => double.IsInfinity(High) ? Value - Low : double.IsInfinity(Low) ? High - Value
        : (High - Low) / 2;

    /// <summary>The mean over independent runs with Student's t interval; null without runs.</summary>
    public static Estimate? OfMean(IReadOnlyList<double> runs, string unit)
    {
        int n = runs.Count;
        if (n == 0) return null;
        double mean = Mean(runs);
        if (n == 1) return new Estimate(mean, double.NaN, double.NaN, unit, 1);
        double quantile = StudentT.InvCDF(0, 1, n - 1, (1 + Confidence) / 2);
        double half = quantile * Math.Sqrt(Variance(runs, mean) / n);
        return new Estimate(mean, mean - half, mean + half, unit, n);
    }

    /// <summary>The mean over runs that may have left a bound only: then the mean of the bounds bounds the truth, and
    /// one side of the interval stands.</summary>
    public static Estimate? OfMean(IReadOnlyList<Bounded> runs, string unit)
    {
        if (OfMean([.. runs.Select(run => run.Value)], unit) is not { } mean) return null;
        Bound bound = Bounded.OfSum(runs);
        return mean with
        {
            Low = bound is Bound.AtMost or Bound.InPart ? double.NegativeInfinity : mean.Low,
            High = bound is Bound.AtLeast or Bound.InPart ? double.PositiveInfinity : mean.High,
            Unfinished = runs.Count(run => run.Bound != Bound.None),
        };
    }

    /// <summary>The value alone, where its interval stands elsewhere.</summary>
    /// <param name="decimals">Digits after the point.</param>
    /// <param name="isDifference">Whether it gets an explicit sign.</param>
    public string ToValueText(int decimals, bool isDifference = false) =>
        $"{Bounded.Sign(Bound)}{(isDifference && Value > 0 ? "+" : "")}{Text(Value, decimals)}";

    /// <summary>This value minus another, as <see cref="ToValueText"/> prints both.</summary>
    public string LessText(Estimate other, int decimals) =>
        new Bounded(Value, Bound).LessText(new Bounded(other.Value, other.Bound), decimals);

    /// <summary>For instance <c>0.8001 ± 0.0003 (n=10)</c>, or <c>≥ 147 ± 11 (n=5), censored in 5</c>.</summary>
    public string ToText(int decimals) =>
        $"{ToValueText(decimals)} {IntervalText(decimals)}{UnfinishedText}";

    /// <summary>The same with an explicit sign, for a difference.</summary>
    public string ToSignedText(int decimals) => Bound == Bound.InPart ? "unknown"
        : $"{Bounded.Sign(Bound)}{(Value > 0 ? "+" : "")}{Text(Value, decimals)} {IntervalText(decimals)}";

    /// <summary>The same without n, where that stands elsewhere.</summary>
    /// <param name="decimals">Digits after the point.</param>
    /// <param name="isDifference">Whether it gets an explicit sign.</param>
    public string ToBareText(int decimals, bool isDifference = false) => isDifference && Bound == Bound.InPart
        ? "unknown"
        : ToCellText(decimals, isDifference) + UnfinishedText;

    /// <summary>The value with its interval, and nothing else.</summary>
    /// <param name="decimals">Digits after the point.</param>
    /// <param name="isDifference">Whether it gets an explicit sign.</param>
    public string ToCellText(int decimals, bool isDifference = false)
    {
        string value = ToValueText(decimals, isDifference);
        return !HasInterval || Bound == Bound.InPart ? value
            : !HasSpread ? $"{value} (identical in all runs)"
            : IsRange ? $"{value} {RangeText(decimals)}"
            : $"{value} ± {HalfWidthText(decimals)}";
    }

    /// <summary>A mean that stands beside this median: <c>, mean 2.45</c>, or nothing.</summary>
    /// <param name="mean">The mean; null for none.</param>
    /// <param name="decimals">Digits after the point.</param>
    /// <param name="isDifference">Whether it gets an explicit sign.</param>
    public static string MeanText(Bounded? mean, int decimals, bool isDifference = false) => mean is not { } known ? ""
        : $", mean {Bounded.Sign(known.Bound)}{(isDifference && known.Value > 0 ? "+" : "")}"
            + Text(known.Value, decimals);

    private string UnfinishedText => Unfinished == 0 ? ""
        : Bound == Bound.InPart
            ? FormattableString.Invariant($", and unknown after the halt in {Unfinished}")
        : FormattableString.Invariant($", censored in {Unfinished}");

    /// <summary>For figures of any magnitude, by significant digits: <c>1.24E-06 ± 3.1E-07 (n=10)</c>.</summary>
    public string ToShortText(int digits)
    {
        string format = "G" + digits.ToString(CultureInfo.InvariantCulture);
        string value = Value.ToString(format, CultureInfo.InvariantCulture);
        return HasInterval && HasSpread
            ? string.Create(CultureInfo.InvariantCulture, $"{value} ± {HalfWidth:G2} (n={N})")
            : $"{value} {IntervalText(0)}";
    }

    private string IntervalText(int decimals)
    {
        if (Bound == Bound.InPart) return string.Create(CultureInfo.InvariantCulture, $"(n={N})");
        if (!HasInterval) return string.Create(CultureInfo.InvariantCulture, $"(n={N}, no interval)");
        if (!HasSpread) return string.Create(CultureInfo.InvariantCulture, $"(n={N}, identical in all runs)");
        string interval = IsRange ? RangeText(decimals) : $"± {HalfWidthText(decimals)}";
        return string.Create(CultureInfo.InvariantCulture, $"{interval} (n={N})");
    }

    /// <summary>For instance <c>[0.79, 0.81]</c>, or <c>[147 or more]</c>.</summary>
    public string RangeText(int decimals) => (double.IsInfinity(Low), double.IsInfinity(High)) switch
    {
        (false, false) => $"[{Text(Low, decimals)}, {Text(High, decimals)}]",
        (false, true) => $"[{Text(Low, decimals)} or more]",
        (true, false) => $"[{Text(High, decimals)} or less]",
        (true, true) => "[unknown]",
    };

    /// <summary>A small interval must not read as none.</summary>
    private string HalfWidthText(int decimals)
    {
        double half = HalfWidth;
        double step = Math.Pow(10, -decimals);
        return half > 0 && half < step / 2 ? $"<{Text(step, decimals)}" : Text(half, decimals);
    }

    private static string Text(double value, int decimals)
    {
        string format = "F" + decimals.ToString(CultureInfo.InvariantCulture);
        string text = value.ToString(format, CultureInfo.InvariantCulture);
        return text.AsSpan().IndexOfAnyExcept("-0.") < 0 ? text.TrimStart('-') : text;
    }

    private static double Mean(IReadOnlyList<double> runs)
    {
        double sum = 0;
        for (int i = 0; i < runs.Count; i++) sum += runs[i] - runs[0];
        return runs[0] + sum / runs.Count;
    }

    private static double Variance(IReadOnlyList<double> runs, double mean)
    {
        double sum = 0;
        for (int i = 0; i < runs.Count; i++) sum += (runs[i] - mean) * (runs[i] - mean);
        return sum / (runs.Count - 1);
    }
}

/// <summary>Whether a mean over runs is as expected but for a margin, by two one-sided t tests (TOST).</summary>
/// <remarks>
/// That no difference is shown does not show that there is none; this does. Schuirmann (1987), J. Pharmacokinet.
/// Biopharm. 15, 657.
/// </remarks>
/// <param name="Estimate">The mean with its 95 % interval.</param>
/// <param name="Expected">What it should be.</param>
/// <param name="Margin">The difference that would matter; positive.</param>
/// <param name="P">The greater of the two p values: chance of such runs if the difference were a whole margin.</param>
public sealed record ExpectedMean(Estimate Estimate, double Expected, double Margin, double P)
{
    /// <summary>Chance of calling equivalent what is a margin away.</summary>
    public const double Significance = 0.05;

    public bool IsShown => P < Significance;

    /// <summary>Compares the mean of independent runs with a number; null with less than two runs.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The margin is not positive.</exception>
    public static ExpectedMean? Of(IReadOnlyList<double> runs, double expected, double margin, string unit)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(margin);
        if (Estimate.OfMean(runs, unit) is not { HasInterval: true } estimate) return null;
        double slack = margin - Math.Abs(estimate.Value - expected);
        return new ExpectedMean(estimate, expected, margin, TailBeyond(slack, estimate));
    }

    /// <summary>The one-sided p value of a mean that lies this far inside the nearer bound.</summary>
    private static double TailBeyond(double slack, Estimate estimate)
    {
        double quantile = StudentT.InvCDF(0, 1, estimate.N - 1, (1 + Estimate.Confidence) / 2);
        double error = (estimate.High - estimate.Value) / quantile;
        if (error == 0) return slack > 0 ? 0 : 1;
        return StudentT.CDF(0, 1, estimate.N - 1, -slack / error);
    }
}
