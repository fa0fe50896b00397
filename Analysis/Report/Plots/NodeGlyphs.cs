using ScottPlot;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>Draws a node's state with the shapes and the light theme of the HTML report's Replay tab.</summary>
/// <param name="images">The software images that ran, from the lightest colour to the darkest; empty without an
/// upgrade.</param>
internal sealed class NodeGlyphs(PlotCanvas canvas, string[] images)
{
    public static readonly Color Ink = Color.FromHex("#1b2330"), Soft = Color.FromHex("#545f70"),
        Bad = Color.FromHex("#b8202f"), Marked = Color.FromHex("#fbe3bd"), Warn = Color.FromHex("#a35a00"),
        Old = Color.FromHex("#c3daf2"), New = Color.FromHex("#2a5f9e");

    /// <summary>A node has the first look whose flags it has.</summary>
    private static readonly (NodeFlags Flags, string Name)[] Looks =
    [
        (NodeFlags.Diverged | NodeFlags.Offline, "diverged, offline"), (NodeFlags.Diverged, "diverged"),
        (NodeFlags.NotYetMember, "not yet a member"), (NodeFlags.NoLongerMember, "no longer a member"),
        (NodeFlags.Offline, "offline"), (NodeFlags.Paused, "paused"), (NodeFlags.CatchingUp, "catching up"),
    ];

    private readonly HashSet<NodeFlags> used = [];
    private bool hasMarks;

    /// <summary>Draws a node around a centre, in a square cell of the given size.</summary>
    public void Draw(NodeFlags flags, int image, double x, double y, double size)
    {
        NodeFlags look = Looks.FirstOrDefault(entry => flags.HasFlag(entry.Flags)).Flags;
        used.Add(look);
        double r = 0.38 * size, tip = 0.45 * size, share = image / Math.Max(1.0, images.Length - 1);
        Color shade = Old.MixedWith(New, share);
        (double, double)[] square = [(x - r, y - r), (x + r, y - r), (x + r, y + r), (x - r, y + r)];
        switch (look)
        {
            case NodeFlags.None:
                canvas.Shape(square, shade, New, 1);
                break;
            case NodeFlags.CatchingUp:
                canvas.Shape(square[1..], shade, New, 1);
                break;
            case NodeFlags.Offline:
                canvas.Line(x - 0.8 * r, y - 0.8 * r, x + 0.8 * r, y + 0.8 * r, Ink, 2);
                canvas.Line(x - 0.8 * r, y + 0.8 * r, x + 0.8 * r, y - 0.8 * r, Ink, 2);
                break;
            case NodeFlags.Paused:
                foreach (double bar in (double[])[x - r / 2, x + r / 2]) canvas.Line(bar, y - r, bar, y + r, Ink, 2);
                break;
            case NodeFlags.NotYetMember:
                canvas.Ring(x, y, r / 2, Soft, 1.5f);
                break;
            case NodeFlags.NoLongerMember:
                canvas.Line(x - 0.7 * r, y, x + 0.7 * r, y, Soft, 2);
                break;
            default:
                // A diverged node is a diamond, which is hollow while the node is offline.
                canvas.Shape([(x, y - tip), (x + tip, y), (x, y + tip), (x - tip, y)],
                    look is NodeFlags.Diverged ? Bad : Colors.White, Bad, 2);
                break;
        }
    }

    public void Leader(double x, double y, double size) => canvas.Ring(x, y, 0.62 * size, Ink, 3);

    /// <summary>Frames a node that the caption concerns.</summary>
    public void Mark(double x, double y, double size)
    {
        hasMarks = true;
        double r = size / 2;
        canvas.Shape([(x - r, y - r), (x + r, y - r), (x + r, y + r), (x - r, y + r)], Marked, Warn, 1.5f);
    }

    /// <summary>Explains the shapes drawn so far, and returns where the legend ends.</summary>
    public double Legend(double left, double y, float textSize)
    {
        const double Size = 20;
        double x = left;
        foreach ((int i, string name) in images.Select(image => $"image {image}").DefaultIfEmpty("online").Index())
            Key(name, at => Draw(NodeFlags.None, i, at, y, Size));
        foreach ((NodeFlags flags, string name) in Enumerable.Reverse(Looks).Where(entry => used.Contains(entry.Flags)))
            Key(name, at => Draw(flags, 0, at, y, Size));
        Key("leader", at => Leader(at, y, 0.8 * Size));
        if (hasMarks) Key("involved", at => Mark(at, y, Size));
        return y + Size;

        void Key(string name, Action<double> draw)
        {
            double width = Size + 8 + EmbeddedFont.WidthOf(name, textSize);
            if (x > left && x + width > PlotImage.Width - left) (x, y) = (left, y + 1.4 * Size);
            draw(x + Size / 2);
            canvas.Write(name, x + Size + 8, y, Alignment.MiddleLeft, textSize, Soft);
            x += width + 26;
        }
    }
}
