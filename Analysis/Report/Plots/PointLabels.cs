using ScottPlot;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>Puts each label of a panel in the nearest free place, with a line to its point.</summary>
internal sealed class PointLabels(PlotCanvas canvas, Scale x, Scale y, IEnumerable<(double X, double Y)> points)
{
    private const double Clear = 14, MostWidth = 420;

    private readonly List<Place> taken =
        [.. points.Select(point => new Place(point.X - Clear, point.Y - Clear, 2 * Clear, 2 * Clear))];

    private readonly List<Place> intervals = [];

    /// <summary>Draws a confidence interval, which later labels keep clear of if they can.</summary>
    public void Whisker(double across, double up, double toAcross, double toUp, Color color)
    {
        canvas.Whisker(across, up, toAcross, toUp, color);
        intervals.Add(new Place(across - 4, toUp - 4, toAcross - across + 8, up - toUp + 8));
    }

    public void Write(string text, double across, double up, Color color)
    {
        string[] lines = PlotCanvas.Wrap(text, Math.Min(MostWidth, (x.To - x.From) / 2 - 2 * Clear));
        if (lines is []) return;
        Place[] places = [.. Around(across, up, lines.Max(PlotCanvas.WidthOf), lines.Length * PlotCanvas.LineHeight)];
        IEnumerable<Place> free = places.Where(one => IsInside(one) && !taken.Exists(one.Overlaps));
        Place place = free.Where(one => !intervals.Exists(one.Overlaps)).Concat(free).Concat(places.Where(IsInside))
            .FirstOrDefault(places[0]);
        taken.Add(place);
        (double toX, double toY) = place.NearestTo(across, up);
        canvas.Line(across, up, toX, toY, Colors.Gray, 1);
        canvas.Write(lines, place.Left, place.Top, Alignment.UpperLeft, color);
    }

    private static IEnumerable<Place> Around(double across, double up, double width, double height) =>
        from aside in Enumerable.Range(0, 8).Select(step => Clear + 4 + 40 * step)
        from above in Enumerable.Range(0, 30).Select(step => 8 + 16 * step)
        orderby double.Hypot(aside, above)
        from top in (double[])[up - above - height, up + above]
        from left in (double[])[across + aside, across - aside - width]
        select new Place(left, top, width, height);

    private bool IsInside(Place place) => place.Left >= x.From + 4 && place.Left + place.Width <= x.To
        && place.Top >= y.To - 8 && place.Top + place.Height <= y.From;

    private sealed record Place(double Left, double Top, double Width, double Height)
    {
        public bool Overlaps(Place other) => Left < other.Left + other.Width + 3 && other.Left < Left + Width + 3
            && Top < other.Top + other.Height && other.Top < Top + Height;

        public (double, double) NearestTo(double across, double up) =>
            (Math.Clamp(across, Left - 3, Left + Width + 3), Math.Clamp(up, Top + 12, Top + Height - 12));
    }
}
