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
