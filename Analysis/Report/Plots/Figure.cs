using ScottPlot;
using ScottPlot.Plottables;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>A plot's titles, axes, grid and legend, laid out so as not to cover the curves.</summary>
public static class PlotFrame
{
    private const float TitleSize = 30;
    private const float LabelSize = 28;
    private const float LetterWidth = 14;
    private const float SymbolWidth = 110;
    private const float LineHeight = 35;

    /// <summary>The legend lines that fit without extra padding.</summary>
    private const int UsualLines = 3;

    /// <summary>The tick label size in pixels.</summary>
    public const float TickSize = 24;

    internal static Plot Empty()
    {
        EmbeddedFont.Register();
        return new Plot();
    }

    internal static Text Write(this Plot plot, string text, double x, double y, float size,
        Alignment alignment = Alignment.MiddleLeft, Color? color = null)
    {
        Text label = plot.Add.Text(text, x, y);
        (label.LabelFontSize, label.LabelFontName) = (size, EmbeddedFont.Family);
        (label.LabelAlignment, label.LabelFontColor) = (alignment, color ?? Colors.Black);
        return label;
    }

    /// <summary>Sets the titles, axis labels and margins.</summary>
    public static void Apply(Plot plot, string title, string subtitle, string xLabel, string yLabel)
    {
        plot.Title($"{title}\n{subtitle}".TrimStart(), TitleSize);
        plot.XLabel(xLabel, LabelSize);
        plot.YLabel(yLabel, LabelSize);
        foreach (IAxis axis in plot.Axes.GetAxes())
        {
            axis.Label.Bold = false;
            axis.TickLabelStyle.FontSize = TickSize;
        }

        plot.Axes.Title.Label.Bold = false;
        plot.Axes.Margins(0.02, 0.08);
        plot.Axes.Title.MinimumSize = 100;
        plot.Axes.Left.MinimumSize = 130;
        plot.Axes.Right.MinimumSize = 50;
        plot.Font.Set(EmbeddedFont.Family);
    }

    /// <summary>A legend below the axes.</summary>
    public static void AddLegend(Plot plot)
    {
        plot.Legend.FontSize = TickSize;
        plot.Legend.FontName = EmbeddedFont.Family;
        plot.Legend.SymbolWidth = SymbolWidth;
        plot.Legend.DisplayPlottableLegendItems = false;
        plot.Legend.OutlineWidth = 0;
        plot.Legend.ShadowColor = Colors.Transparent;
        plot.Legend.Orientation = Orientation.Horizontal;
        float more = LineHeight * Math.Max(0, LinesOf(plot.Legend) - UsualLines) / 2;
        var panel = plot.ShowLegend(Edge.Bottom);
        panel.Padding = new PixelPadding(panel.Padding.Left, panel.Padding.Right, panel.Padding.Bottom + more,
            panel.Padding.Top + more);
    }

    internal static void AddLegend(Plot plot, IEnumerable<(string Label, SetStyle Style)> sets)
    {
        plot.Legend.ManualItems.AddRange(sets.Select(set => new LegendItem
        {
            LabelText = set.Label,
            LineColor = set.Style.Color,
            LineWidth = set.Style.LineWidth,
            LinePattern = set.Style.Pattern,
            MarkerStyle = set.Style.MarkerStyle,
        }));
        AddLegend(plot);
    }

    /// <summary>Estimates the legend's line count, because ScottPlot reserves room for one line only.</summary>
    private static int LinesOf(Legend legend)
    {
        int names = legend.ManualItems.Count;
        float widest = SymbolWidth + LetterWidth * legend.ManualItems.Max(item => item.LabelText.Length);
        int columns = Math.Max(1, (int)(Picture.Width / widest));
        return (names + columns - 1) / columns;
    }
}

/// <summary>A set's colour, line pattern and marker, each of which alone distinguishes up to five sets.</summary>
/// <remarks>The colours are those of the HTML report's light theme, in which only the baseline is grey.</remarks>
public sealed record SetStyle(Color Color, LinePattern Pattern, MarkerShape Marker)
{
    /// <summary>Width of a line in pixels.</summary>
    public float LineWidth { get; init; } = 4;

    internal MarkerStyle MarkerStyle => new(Marker, 16, Color) { LineWidth = 3, LineColor = Color };

    private static readonly Color[] Colors =
    [
        .. ((string[])["#545f70", "#0b63c5", "#b25100", "#7b42bd", "#00757a", "#b12b7c", "#6b6a00", "#7a4b35"])
            .Select(hex => Color.FromHex(hex)),
    ];

    private static readonly LinePattern[] Patterns =
    [
        LinePattern.Solid, new([24, 10], 0, "Dash"), new([4, 6], 0, "Dot"),
        new([24, 7, 4, 7], 0, "DashDot"), new([10, 5], 0, "ShortDash"),
    ];

    /// <summary>The HTML report's markers of sets.</summary>
    private static readonly MarkerShape[] Markers =
    [
        MarkerShape.FilledSquare, MarkerShape.FilledCircle, MarkerShape.FilledDiamond, MarkerShape.FilledTriangleUp,
        MarkerShape.FilledTriangleDown,
    ];

    /// <summary>The style of the i-th set; combinations repeat only after 35 sets.</summary>
    public static SetStyle Of(int index) => new(Colors[index == 0 ? 0 : 1 + (index - 1) % (Colors.Length - 1)],
        Patterns[index % Patterns.Length], Markers[index % Markers.Length]);
}

/// <summary>Restores dash patterns in SVG, where ScottPlot omits patterned lines.</summary>
/// <remarks>Curves are drawn solid, with the set's index encoded as extra 64ths of a pixel in width. Post-processing
/// restores the true width and pattern.</remarks>
public static class SvgDashes
{
    private const float WidthStep = 1f / 64;

    /// <summary>The i-th set's style, solid and with its identifying width.</summary>
    public static SetStyle StyleOf(int index)
    {
        SetStyle style = SetStyle.Of(index);
        float width = style.LineWidth + (index + 1) * WidthStep;
        return style with { Pattern = LinePattern.Solid, LineWidth = width };
    }

    public static string Restore(string svg, int sets)
    {
        for (int i = 0; i < sets; i++)
        {
            SetStyle style = SetStyle.Of(i);
            string lengths = string.Join(',', Array.ConvertAll(style.Pattern.Intervals, Text));
            string dashes = lengths.Length == 0 ? "" : $" stroke-dasharray=\"{lengths}\"";
            svg = svg.Replace(Width(StyleOf(i)), Width(style) + dashes);
        }

        return svg;
    }

    private static string Width(SetStyle style) => $"stroke-width=\"{Text(style.LineWidth)}\"";

    private static string Text(float value) => value.ToString("0.######", CultureInfo.InvariantCulture);
}
