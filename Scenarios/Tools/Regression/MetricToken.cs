using FlowSim.Analysis.Statistics;

namespace FlowSim.Scenarios.Regression;

/// <summary>Formats and parses metric values in a baseline file.</summary>
/// <remarks>Values keep seven significant digits; smaller differences do not indicate a protocol change.</remarks>
internal static class MetricToken
{
    /// <summary>Marks a value that was not measured.</summary>
    public const string None = "-";

    private const double WholeNumberThreshold = 1e6;

    /// <summary>Rounds to the precision of a baseline file.</summary>
    public static double Rounded(double value) => double.Parse(FormatNumber(value), CultureInfo.InvariantCulture);

    public static string Format(CensoredValue? value) =>
        value is { } measured ? CensoringMark(measured.Censoring) + FormatNumber(measured.Value) : None;

    /// <summary>Parses a metric value; null if it was not measured.</summary>
    /// <exception cref="FormatException">The text is not a metric value.</exception>
    public static CensoredValue? Parse(string token)
    {
        if (token is None) return null;
        foreach (CensoringKind censoring in Enum.GetValues<CensoringKind>())
        {
            string mark = CensoringMark(censoring);
            if (mark.Length > 0 && token.StartsWith(mark, StringComparison.Ordinal))
                return new CensoredValue(ParseNumber(token[mark.Length..]), censoring);
        }

        return ParseNumber(token);
    }

    private static double ParseNumber(string digits) =>
        double.Parse(digits, NumberStyles.Float, CultureInfo.InvariantCulture);

    private static string FormatNumber(double value) =>
        value.ToString(Math.Abs(value) < WholeNumberThreshold ? "G7" : "F0", CultureInfo.InvariantCulture);

    private static string CensoringMark(CensoringKind censoring) => censoring switch
    {
        CensoringKind.None => "",
        CensoringKind.AtLeast => "≥",
        CensoringKind.AtMost => "≤",
        CensoringKind.InPart => "~",
        _ => throw new InvalidOperationException($"{censoring} has no mark"),
    };
}
