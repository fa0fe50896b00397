using System.IO;
using System.Text;
using ScottPlot;
using SkiaSharp;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>Renders a plot above a caption. The caption adds to the height, so it covers and moves nothing.</summary>
internal sealed class CaptionedPlot(Plot plot, int height, IEnumerable<string> caption)
{
    private const int Edge = 24, LineHeight = (int)PlotCanvas.LineHeight;

    private readonly string[] lines = [.. caption.SelectMany(text => PlotCanvas.Wrap(text, Picture.Width - 2 * Edge))];

    private int Height => height + (lines.Length == 0 ? 0 : lines.Length * LineHeight + Edge);

    public byte[] Png()
    {
        using var surface =
            SKSurface.Create(new SKImageInfo(Picture.Width, Height, SKColorType.Rgba8888, SKAlphaType.Premul));
        Render(surface.Canvas);
        using Image image = new(surface);
        return image.GetImageBytes(ImageFormat.Png);
    }

    public string Svg()
    {
        using MemoryStream stream = new();
        // ScottPlot repeats a plot's first rendering, which would double the SVG.
        plot.RenderInMemory(Picture.Width, height);
        plot.RenderManager.ClearCanvasBeforeEachRender = false;
        using (SKCanvas canvas = SKSvgCanvas.Create(new SKRect(0, 0, Picture.Width, Height), stream)) Render(canvas);
        return Encoding.UTF8.GetString(stream.ToArray());
    }

    private void Render(SKCanvas canvas)
    {
        plot.Render(canvas, Picture.Width, height);
        if (lines.Length == 0) return;
        using SKFont font = EmbeddedFont.At(PlotCanvas.TextSize);
        using SKPaint paper = new() { Color = SKColors.White }, ink = new() { IsAntialias = true };
        canvas.DrawRect(0, height, Picture.Width, Height - height, paper);
        foreach ((int i, string line) in lines.Index())
            canvas.DrawText(line, Edge, height + (i + 1) * LineHeight, font, ink);
    }
}
