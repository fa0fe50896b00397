using System.Text;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Generated;

/// <summary>The texts and marks of an SVG, in the order in which they are drawn.</summary>
internal sealed class ExportedFigure(string svg)
{
    private readonly XElement root = XElement.Parse(svg);

    public string Svg => svg;

    public string Text =>
        field ??= Regex.Replace(string.Join(' ', Texts.Select(element => element.Value)), @"\s+", " ").Trim();

    /// <summary>Each line of text on its own.</summary>
    public string[] Lines => [.. Texts.Select(element => element.Value.Trim())];

    public string[] MarkColours => [.. Stroked(PlotCanvas.MarkOutline).Select(mark => mark.Attribute("stroke")!.Value)];

    /// <summary>The centres of the estimates, and of the legend's symbols.</summary>
    public (double X, double Y, bool IsHollow)[] Marks =>
    [
        .. from outline in Stroked(PlotCanvas.MarkOutline)
           let corners = PointsOf(outline)
           let fill = (string?)outline.ElementsBeforeSelf().Last().Attribute("fill")
           select (corners.Average(at => at.X), corners.Average(at => at.Y), fill is "white"),
    ];

    /// <summary>The two ends of each confidence interval.</summary>
    public (double X, double Y)[][] Whiskers => [.. Stroked(PlotCanvas.WhiskerWidth).Select(PointsOf)];

    private IEnumerable<XElement> Texts => root.Descendants().Where(element => element.Name.LocalName is "text");

    public static ExportedFigure Of(Tiny tiny, string name) =>
        new(File.ReadAllText(Path.Combine(tiny.Derived, $"{name}.svg")));

    public static ExportedFigure Of(PlotImage image)
    {
        using CaptionedPlot plot = image.LayOut();
        return new ExportedFigure(Encoding.UTF8.GetString(plot.Svg()));
    }

    /// <summary>Whether it has a text, wherever that is wrapped.</summary>
    public bool Has(string text) => Packed(Text).Contains(Packed(text));

    /// <summary>The horizontal centre of a tick's label.</summary>
    public double TickAt(string label) => PlaceOf(label).X;

    public double HeightOf(string label) => PlaceOf(label).Y;

    private (double X, double Y) PlaceOf(string label) =>
        PointsIn(Texts.First(element => element.Value.Trim() == label).Attribute("transform")!.Value)[0];

    private static string Packed(string text) => text.Replace(" ", "");

    private static (double X, double Y)[] PointsOf(XElement path) => PointsIn(path.Attribute("d")!.Value);

    private static (double X, double Y)[] PointsIn(string text) => [.. Regex.Matches(text, @"-?[\d.]+")
        .Select(match => double.Parse(match.Value, CultureInfo.InvariantCulture)).Chunk(2)
        .Select(pair => (pair[0], pair[1])).Distinct()];

    private IEnumerable<XElement> Stroked(float width) =>
        root.Descendants().Where(element => (float?)element.Attribute("stroke-width") == width);
}
