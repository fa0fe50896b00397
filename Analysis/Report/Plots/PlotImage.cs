using System.IO;
using System.Text.RegularExpressions;
using System.Threading;
using ScottPlot;
using SkiaSharp;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>A plot that renders as PNG or SVG, legible on a projector and in greyscale print.</summary>
internal abstract record PlotImage
{
    /// <summary>Width in pixels.</summary>
    public const int Width = 1600;

    /// <summary>The descriptions of the sets, for legends and the caption; null for none.</summary>
    internal SetDescriptions? Descriptions { get; init; }

    /// <summary>The study's question, followed by its size and any errors; empty if they are not known.</summary>
    internal IReadOnlyList<string> Heading { get; init; } = [];

    /// <summary>The caption's sentences on the study, such as the period that its latencies cover.</summary>
    internal IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>The caption's explanations of signs.</summary>
    internal virtual IEnumerable<string> Footnotes => [];

    /// <summary>Draws the plot, with the heading above it and a caption that describes the sets and explains the
    /// signs.</summary>
    public CaptionedPlot LayOut()
    {
        Plot plot = PlotFrame.Empty();
        int height = (int)Paint(new PlotCanvas(plot));
        IEnumerable<string> lines = plot.GetPlottables<ScottPlot.Plottables.Text>().Select(text => text.LabelText);
        // The caption describes only the sets that the plot names. So join its texts, also where a name was wrapped
        // after a hyphen.
        string labels = string.Concat(lines.Select(line => line.EndsWith('-') ? line : $"{line} "));
        string notes = string.Join(' ', Footnotes.Union(Notes));
        return new CaptionedPlot(plot, height, Heading, [.. Descriptions?.ListCaptionLines(labels) ?? [], notes]);
    }

    /// <summary>Draws from top to bottom, and returns the height in pixels.</summary>
    private protected abstract double Paint(PlotCanvas canvas);

    /// <summary>A set's label for a legend, with its description if that is short.</summary>
    private protected string WithDescription(string label) => Descriptions?.InLegend(label) ?? label;
}

/// <summary>Renumbers SVG ids, whose counter the drawing library shares across plots.</summary>
/// <remarks>Each file starts at one, so that its bytes do not depend on earlier plots.</remarks>
internal static partial class SvgIds
{
    /// <summary>Numbers ids and their references in order of appearance.</summary>
    public static string Renumber(string svg)
    {
        var newIds = new Dictionary<string, string>();
        return Id().Replace(svg, id =>
        {
            (string prefix, string name) = (id.Groups[1].Value, id.Groups[2].Value);
            if (prefix is not "#") newIds.TryAdd(name, FormattableString.Invariant($"id_{newIds.Count + 1}"));
            return prefix + newIds.GetValueOrDefault(name, name);
        });
    }

    /// <summary>Matches an id such as <c>cl_1f</c> after <c> id="</c>, which defines it, or after <c>#</c>, which
    /// refers to it.</summary>
    [GeneratedRegex("( id=\"|#)([a-z]+_[0-9a-f]+)(?=[\")])")]
    private static partial Regex Id();
}

/// <summary>The font of all plots, embedded in this assembly.</summary>
/// <remarks>System fonts would make the output differ between machines.</remarks>
internal sealed class EmbeddedFont : IFontResolver
{
    /// <summary>The font family; its licence is next to the font file.</summary>
    public const string Family = "DejaVu Sans";

    private static readonly Lock Gate = new();
    private static readonly SKData FontData = Load();
    private static readonly SKTypeface SharedTypeface = SKTypeface.FromData(FontData);
    private static bool isRegistered;

    private EmbeddedFont()
    {
    }

    /// <summary>Gives the font priority over system fonts. Idempotent.</summary>
    public static void Register()
    {
        lock (Gate)
        {
            if (isRegistered) return;
            Fonts.FontResolvers.Insert(0, new EmbeddedFont());
            Fonts.Default = Family;
            isRegistered = true;
        }
    }

    public SKTypeface? CreateTypeface(
        string fontName, FontWeight weight, FontSlant slant, FontSpacing spacing) => Resolve(fontName);

    public SKTypeface? CreateTypeface(string fontName, bool bold, bool italic) => Resolve(fontName);

    /// <summary>The width of a line of text, in pixels.</summary>
    internal static double WidthOf(string text, float size)
    {
        using SKFont font = OfSize(size);
        return font.MeasureText(text);
    }

    /// <summary>How many letters of a text fit into a width.</summary>
    internal static int CountFittingLetters(string text, float size, double width)
    {
        using SKFont font = OfSize(size);
        return font.BreakText(text, (float)width);
    }

    internal static SKFont OfSize(float size) => new(SharedTypeface, size);

    private static SKTypeface? Resolve(string name) => name == Family ? SKTypeface.FromData(FontData) : null;

    private static SKData Load()
    {
        using Stream stream = typeof(EmbeddedFont).Assembly.GetManifestResourceStream("DejaVuSans.ttf")
            ?? throw new FileNotFoundException("The figures' font is not in the assembly.");
        return SKData.Create(stream);
    }
}
