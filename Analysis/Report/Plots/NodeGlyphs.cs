using ScottPlot;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>Draws a node's state with the shapes and the light theme of the HTML report's Replay tab.</summary>
/// <param name="images">The software images that ran, from the lightest colour to the darkest; empty without an
/// upgrade.</param>
internal sealed class NodeGlyphs(PlotCanvas canvas, string[] images)
{
    public static readonly Color Ink = Color.FromHex("#1b2330"), SoftInk = Color.FromHex("#545f70"),
        BadColor = Color.FromHex("#b8202f"), FrameFill = Color.FromHex("#fbe3bd"), WarnColor = Color.FromHex("#a35a00"),
        OldImageColor = Color.FromHex("#c3daf2"), NewImageColor = Color.FromHex("#2a5f9e");

    /// <summary>A node has the first look whose flags it has.</summary>
    private static readonly (NodeFlags Flags, string Name)[] Looks =
    [
        (NodeFlags.Diverged | NodeFlags.Offline, "diverged, offline"), (NodeFlags.Diverged, "diverged"),
        (NodeFlags.NotYetMember, "not yet a member"), (NodeFlags.NoLongerMember, "no longer a member"),
        (NodeFlags.Offline, "offline"), (NodeFlags.Paused, "paused"), (NodeFlags.CatchingUp, "catching up"),
    ];

    private readonly HashSet<NodeFlags> drawnLooks = [];
    private bool hasDrawnFrame;

    /// <summary>Draws a node around a centre, in a square cell of the given size.</summary>
    public void Draw(NodeFlags flags, int image, double x, double y, double size)
    {
        NodeFlags look = Looks.FirstOrDefault(entry => flags.HasFlag(entry.Flags)).Flags;
        drawnLooks.Add(look);
        double radius = 0.38 * size, diamondRadius = 0.45 * size, imageNewness =
            image / Math.Max(1.0, images.Length - 1);
        Color shade = OldImageColor.MixedWith(NewImageColor, imageNewness);
        (double, double)[] square =
            [(x - radius, y - radius), (x + radius, y - radius), (x + radius, y + radius), (x - radius, y + radius)];
        switch (look)
        {
            case NodeFlags.None:
                canvas.Shape(square, shade, NewImageColor, 1);
                break;
            case NodeFlags.CatchingUp:
                canvas.Shape(square[1..], shade, NewImageColor, 1);
                break;
            case NodeFlags.Offline:
                canvas.Line(x - 0.8 * radius, y - 0.8 * radius, x + 0.8 * radius, y + 0.8 * radius, Ink, 2);
                canvas.Line(x - 0.8 * radius, y + 0.8 * radius, x + 0.8 * radius, y - 0.8 * radius, Ink, 2);
                break;
            case NodeFlags.Paused:
                foreach (double bar in (double[])[x - radius / 2, x + radius / 2])
                    canvas.Line(bar, y - radius, bar, y + radius, Ink, 2);
                break;
            case NodeFlags.NotYetMember:
                canvas.Ring(x, y, radius / 2, SoftInk, 1.5f);
                break;
            case NodeFlags.NoLongerMember:
                canvas.Line(x - 0.7 * radius, y, x + 0.7 * radius, y, SoftInk, 2);
                break;
            default:
                // A diverged node is a diamond, which is hollow while the node is offline.
                canvas.Shape([(x, y - diamondRadius), (x + diamondRadius, y), (x, y + diamondRadius),
                    (x - diamondRadius, y)],
                    look is NodeFlags.Diverged ? BadColor : Colors.White, BadColor, 2);
                break;
        }
    }

    public void DrawLeaderRing(double x, double y, double size) => canvas.Ring(x, y, 0.62 * size, Ink, 3);

    /// <summary>Frames a node that the caption concerns.</summary>
    public void DrawFrame(double x, double y, double size)
    {
        hasDrawnFrame = true;
        double radius = size / 2;
        canvas.Shape([(x - radius, y - radius), (x + radius, y - radius), (x + radius, y + radius),
            (x - radius, y + radius)], FrameFill, WarnColor, 1.5f);
    }

    /// <summary>Explains the shapes drawn so far, and returns where the legend ends.</summary>
    public double DrawLegend(double left, double y, float textSize)
    {
        const double Size = 20;
        double x = left;
        foreach ((int i, string name) in images.Select(image => $"image {image}").DefaultIfEmpty("online").Index())
            DrawLegendEntry(name, at => Draw(NodeFlags.None, i, at, y, Size));
        foreach ((NodeFlags flags, string name) in Enumerable.Reverse(Looks)
            .Where(entry => drawnLooks.Contains(entry.Flags)))
            DrawLegendEntry(name, at => Draw(flags, 0, at, y, Size));
        DrawLegendEntry("leader", at => DrawLeaderRing(at, y, 0.8 * Size));
        if (hasDrawnFrame) DrawLegendEntry("involved", at => DrawFrame(at, y, Size));
        return y + Size;

        void DrawLegendEntry(string name, Action<double> draw)
        {
            double width = Size + 8 + EmbeddedFont.WidthOf(name, textSize);
            if (x > left && x + width > PlotImage.Width - left) (x, y) = (left, y + 1.4 * Size);
            draw(x + Size / 2);
            canvas.Write(name, x + Size + 8, y, Alignment.MiddleLeft, textSize, SoftInk);
            x += width + 26;
        }
    }
}
