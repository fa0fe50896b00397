using FlowSim.Analysis.Statistics;

namespace FlowSim.Scenarios.Regression;

/// <summary>Formats and parses metric values in a baseline file.</summary>
/// <remarks>Values keep seven significant digits; smaller differences do not indicate a protocol change.</remarks>
internal static class MetricToken
{
    /// <summary>Marks a value that was not measured.</summary>
    public const string None = "-";

    private const double FirstWithoutFraction = 1e6;

    /// <summary>Rounds to the precision of a baseline file.</summary>
    public static double Rounded(double value) => double.Parse(Digits(value), CultureInfo.InvariantCulture);

    public static string Format(CensoredValue? figure) =>
        figure is { } known ? Mark(known.Censoring) + Digits(known.Value) : None;

    /// <summary>Parses a metric value; null if it was not measured.</summary>
    /// <exception cref="FormatException">The text is not a metric value.</exception>
    public static CensoredValue? Parse(string word)
    {
        if (word is None) return null;
        foreach (CensoringKind censoring in Enum.GetValues<CensoringKind>())
        {
            string mark = Mark(censoring);
            if (mark.Length > 0 && word.StartsWith(mark, StringComparison.Ordinal))
                return new CensoredValue(Number(word[mark.Length..]), censoring);
        }

        return Number(word);
    }

    private static double Number(string digits) =>
        double.Parse(digits, NumberStyles.Float, CultureInfo.InvariantCulture);

    private static string Digits(double value) =>
        value.ToString(Math.Abs(value) < FirstWithoutFraction ? "G7" : "F0", CultureInfo.InvariantCulture);

    private static string Mark(CensoringKind censoring) => censoring switch
    {
        CensoringKind.None => "",
        CensoringKind.AtLeast => "≥",
        CensoringKind.AtMost => "≤",
        CensoringKind.InPart => "~",
        _ => throw new InvalidOperationException($"{censoring} has no mark"),
    };
}
