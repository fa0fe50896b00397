using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Text;

/// <summary>The words that the chart and the plot of a <see cref="RiskCurve"/> share.</summary>
internal static class RiskText
{
    public const string Title = "Risk per exposed start";

    public const string Axis = "real time behind the activation height (log scale)";

    private static readonly double[] RoundTickSeconds =
        [1, 10, RiskCurve.Minute, 10 * RiskCurve.Minute, RiskCurve.Hour, RiskCurve.Day, 10 * RiskCurve.Day];

    /// <summary>The ends of an axis, and the round times that lie well between them.</summary>
    public static double[] Ticks(double from, double until) =>
        [from, .. RoundTickSeconds.Where(time => time >= 3 * from && 3 * time <= until), until];

    /// <summary>A risk with two significant digits, which never reads as impossible or certain.</summary>
    public static RichText Percent(double risk) => risk > 0.99 ? "over 99%" : Notation.Computed.Text(risk);

    /// <summary>The text of a mark: how many simulated starts of a bin diverged, and what the formula
    /// predicts.</summary>
    public static string DescribeMark(RiskCurve curve, RiskBin bin) =>
        Invariant($"{(bin.Censored > 0 ? "At least " : "")}{bin.Diverged.Events} of ")
        + $"{Strings.Count(bin.Diverged.Total, "exposed start")} diverged, at a median of "
        + $"{ExposureValues.Time(bin.SecondsBehind)} behind. The formula gives "
        + $"{Percent(curve.RiskAt(bin.SecondsBehind))} there, with "
        + $"{Notation.ChunkRate.Text(curve.ChunksPerSecond)}.";
}
