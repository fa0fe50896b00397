using System.IO;
using System.Text;
using ScottPlot;
using SkiaSharp;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>Renders a plot between a heading and a caption. Both add to the height, so they are never cut.</summary>
internal sealed class CaptionedPlot : IDisposable
{
    private const int PageMargin = 24;

    private const float TitleSize = 32, LineSpacing = 1.3f;

    /// <summary>A higher PNG is scaled down, as viewers refuse it.</summary>
    private const float MaxPngHeight = 30_000;

    /// <summary>Plots have flat colours, so PNG's row filters would only cost time. The usual compression level, 6,
    /// would take as long as all the drawing, for files that are 15% smaller.</summary>
    private static readonly SKPngEncoderOptions Unfiltered = new(SKPngEncoderFilterFlags.None, zLibLevel: 3);

    private readonly Plot plot;
    private readonly int plotHeight;
    private readonly (string Text, float Size)[] headingLines, captionLines;

    /// <param name="plot">What a <see cref="PlotCanvas"/> has drawn.</param>
    public CaptionedPlot(Plot plot, int plotHeight, IReadOnlyList<string> heading, string[] caption)
    {
        (this.plot, this.plotHeight) = (plot, plotHeight);
        headingLines = [.. heading.SelectMany((text, i) => LinesOf(text, i == 0 ? TitleSize : PlotCanvas.TextSize))];
        captionLines = [.. caption.SelectMany(text => LinesOf(text, PlotCanvas.TextSize))];
        plot.Layout.Frameless();
        plot.HideGrid();
        plot.Axes.SetLimits(0, PlotImage.Width, -plotHeight, 0);
        plot.RenderManager.ClearCanvasBeforeEachRender = false;

        // ScottPlot repeats a plot's first rendering, which would double the SVG. So that one has no content.
        IPlottable[] content = [.. plot.PlottableList];
        plot.PlottableList.Clear();
        using (SKNoDrawCanvas trial = new(PlotImage.Width, TotalHeight)) Render(trial);
        plot.PlottableList.AddRange(content);
    }

    private int TotalHeight => HeightOf(headingLines) + plotHeight + HeightOf(captionLines);

    public byte[] Png()
    {
        float zoom = Math.Min(1, MaxPngHeight / TotalHeight);
        using var surface = SKSurface.Create(new SKImageInfo(
            (int)Math.Ceiling(zoom * PlotImage.Width), (int)(zoom * TotalHeight), SKColorType.Rgba8888,
            SKAlphaType.Opaque));
        surface.Canvas.Scale(zoom);
        Render(surface.Canvas);
        using SKPixmap pixels = surface.PeekPixels();
        using SKData png = pixels.Encode(Unfiltered) ?? throw new IOException("The figure could not be encoded.");
        return png.ToArray();
    }

    public byte[] Svg()
    {
        using MemoryStream stream = new();
        using (SKCanvas canvas = SKSvgCanvas.Create(new SKRect(0, 0, PlotImage.Width, TotalHeight), stream))
            Render(canvas);
        return Encoding.UTF8.GetBytes(SvgIds.Renumber(Encoding.UTF8.GetString(stream.ToArray())));
    }

    public void Dispose() => plot.Dispose();

    private static IEnumerable<(string, float)> LinesOf(string text, float size) =>
        PlotCanvas.Wrap(text, (PlotImage.Width - 2 * PageMargin) * PlotCanvas.TextSize / size)
            .Select(line => (line, size));

    private static int HeightOf((string Text, float Size)[] lines) =>
        lines is [] ? 0 : PageMargin + (int)lines.Sum(line => LineSpacing * line.Size);

    private static void Write(SKCanvas canvas, (string Text, float Size)[] lines, float y)
    {
        using SKPaint ink = new() { IsAntialias = true };
        foreach ((string text, float size) in lines)
        {
            using SKFont font = EmbeddedFont.OfSize(size);
            canvas.DrawText(text, PageMargin, y += LineSpacing * size, font, ink);
        }
    }

    private void Render(SKCanvas canvas)
    {
        using SKPaint paper = new() { Color = SKColors.White };
        canvas.DrawRect(0, 0, PlotImage.Width, TotalHeight, paper);
        int top = HeightOf(headingLines);
        Write(canvas, headingLines, PageMargin / 2f);
        plot.Render(canvas, new PixelRect(0, PlotImage.Width, top + plotHeight, top));
        Write(canvas, captionLines, top + plotHeight);
    }
}
