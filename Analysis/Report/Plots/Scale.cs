using FlowSim.Analysis.Report.Html;
using ScottPlot;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>An axis of a figure, which maps values to the pixels between two ends.</summary>
internal sealed class Scale
{
    private static readonly Color GridColor = Color.FromHex("#dde1e7");

    /// <summary>The values at the two ends; their logarithms on a logarithmic axis.</summary>
    private readonly double low, high;
    private readonly bool isLog;

    /// <summary>No tick of a linear axis passes the power of ten that bounds the values, as a share ends there.
    /// </summary>
    private readonly double maxTick;

    /// <param name="from">The pixel of the low end.</param>
    /// <param name="room">The share of the values' range that is added at each end.</param>
    public Scale(IEnumerable<double> values, double from, double to, double room = 0.05, bool isLog = false)
    {
        (From, To, this.isLog) = (from, to, isLog);
        double[] all = [.. values.Select(Transform).DefaultIfEmpty()];
        (double min, double max) = (all.Min(), all.Max());

        // If all values are equal, the axis reaches from 0 to them, or to 1.
        if (max - min <= 1e-9 * Math.Abs(max))
            (min, max) = (Math.Min(0, min), max == 0 ? 1 : Math.Max(0, max));
        (low, high) = (min - room * (max - min), max + room * (max - min));
        IsSigned = min < 0;
        maxTick = max > 0 ? Math.Pow(10, Math.Ceiling(Math.Log10(max) - 1e-9)) * (1 + 1e-9) : high;
    }

    /// <summary>The pixel of the low end. For a vertical axis that is the bottom, which has the larger y.</summary>
    public double From { get; }

    public double To { get; }

    private bool IsSigned { get; }

    public static string TextOf(double value) => value.ToString("0.#########", CultureInfo.InvariantCulture);

    /// <summary>The pixel of a value, clamped to the axis.</summary>
    public double At(double value) => From + (To - From) * Math.Clamp((Transform(value) - low) / (high - low), 0, 1);

    /// <summary>The pixels of a range. An open end reaches the end of the axis.</summary>
    public (double From, double To) Between(double? min, double? max) =>
        (min is { } start ? At(start) : From, max is { } end ? At(end) : To);

    /// <summary>The pixels of a mark's confidence interval; null without one.</summary>
    public (double From, double To)? IntervalOf(Mark mark) =>
        mark is { Low: null, High: null } ? null : Between(mark.Low, mark.High);

    /// <summary>Round values that are about some pixels apart. They move closer until there are two. A logarithmic
    /// axis that is too short for its own ticks gets those of a linear one.</summary>
    public double[] Ticks(double minSpacing)
    {
        double fitting = Math.Abs(To - From) / minSpacing;
        if (isLog && LogTicks(fitting) is [_, _, ..] powers) return powers;
        (double min, double max) =
            isLog ? (Math.Pow(10, low), Math.Pow(10, high)) : (IsSigned ? low : Math.Max(0, low), high);
        for (double count = fitting; ; count++)
        {
            double[] ticks = [.. ValueAxis.RoundTicks(min, max, count).Where(at => isLog || at <= maxTick)];
            if (ticks.Length > 1) return ticks;
        }
    }

    /// <summary>Draws it as a horizontal axis with grid lines, and returns where its label ends.</summary>
    /// <param name="width">The room for the label, around the middle of the axis.</param>
    public double DrawHorizontal(PlotCanvas canvas, string label, double top, double bottom, double width)
    {
        const double MinSpacing = 70;
        double widestLabel = Ticks(MinSpacing).Max(tick => PlotCanvas.WidthOf(TextOf(tick)));
        foreach (double tick in Ticks(Math.Max(MinSpacing, 24 + widestLabel)))
        {
            canvas.Line(At(tick), top, At(tick), bottom + 6, GridColor, 1.5f);
            canvas.Write(TextOf(tick), At(tick), bottom + 8, Alignment.UpperCenter);
        }

        canvas.Line(From, bottom, To, bottom, Colors.Black, 1.5f);
        return canvas.Write(PlotCanvas.Wrap(label, width), (From + To) / 2, bottom + 42, Alignment.UpperCenter);
    }

    /// <summary>The room that it needs to its left as a vertical axis.</summary>
    public double MarginFor(string label) => PlotCanvas.Wrap(label, From - To).Length * PlotCanvas.LineHeight
        + Ticks(50).Max(tick => PlotCanvas.WidthOf(TextOf(tick))) + 26;

    /// <summary>Draws it as a vertical axis with grid lines.</summary>
    public void DrawVertical(PlotCanvas canvas, string label, double left, double right)
    {
        foreach (double tick in Ticks(50))
        {
            canvas.Line(left - 6, At(tick), right, At(tick), GridColor, 1.5f);
            canvas.Write(TextOf(tick), left - 12, At(tick), Alignment.MiddleRight);
        }

        canvas.Line(left, From, left, To, Colors.Black, 1.5f);
        foreach ((int i, string line) in PlotCanvas.Wrap(label, From - To).Index())
        {
            double x = left - MarginFor(label) + i * PlotCanvas.LineHeight;
            canvas.Write(line, x, (From + To) / 2, Alignment.UpperCenter).LabelRotation = -90;
        }
    }

    private double[] LogTicks(double count)
    {
        int[] decades = [.. Enumerable.Range((int)Math.Floor(low), 2 + (int)(high - low))];
        double[] factors = high - low < 3 ? [1, 3] : [1];
        return [.. decades.Where(decade => decade % Math.Ceiling((high - low) / count) == 0)
            .SelectMany(_ => factors, (decade, factor) => factor * Math.Pow(10, decade))
            .Where(tick => Transform(tick) >= low && Transform(tick) <= high)];
    }

    private double Transform(double value) => isLog ? Math.Log10(value) : value;
}
