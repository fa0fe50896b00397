using ScottPlot;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>Puts each label of a panel in the nearest free place: beside its line, or with a leader line to its point.
/// Lines and intervals are sampled into points, and the places on a grid are ranked by their distance and by the
/// samples that they cover. All lengths are in pixels, and y grows downwards.</summary>
internal sealed class PointLabels(PlotCanvas canvas, Scale x, Scale y, IEnumerable<(double X, double Y)> points)
{
    private const double PointMargin = 14, MaxWidth = 420, NarrowWidth = 200;

    /// <summary>The pixels between the samples of a line, and between the places that a label may take.</summary>
    private const double Step = 12;

    /// <summary>How much further a label goes to uncover one sample of a line.</summary>
    private const double CostPerCoveredSample = 50;

    /// <summary>The distances of a label from its line, and by how much any other line must be further.</summary>
    private const double MinLineDistance = 9, MaxLineDistance = 24, MinLead = 8;

    /// <summary>From this lead on, a label cannot be taken for that of another line.</summary>
    private const double SafeLead = 40;

    /// <summary>The eye loses a longer leader line among the curves.</summary>
    private const double MaxLeaderLength = 240;

    private readonly List<Place> pointAreas =
        [.. points.Select(point =>
            new Place(point.X - PointMargin, point.Y - PointMargin, 2 * PointMargin, 2 * PointMargin))];

    private readonly List<Place> labelAreas = [];

    /// <summary>The samples of the intervals and lines that labels keep clear of if they can.</summary>
    private readonly CoverageGrid drawnSamples = new(x, y);

    /// <summary>The samples of each avoided line.</summary>
    private readonly List<(double X, double Y)[]> lines = [];

    /// <summary>Draws a confidence interval, which later labels keep clear of if they can.</summary>
    public void DrawWhisker(double pointX, double pointY, double toPointX, double toPointY, Color color)
    {
        canvas.Whisker(pointX, pointY, toPointX, toPointY, color);
        drawnSamples.Add(Sample([(pointX, pointY), (toPointX, toPointY)]).Append((toPointX, toPointY)));
    }

    /// <summary>Notes a line that later labels keep clear of if they can.</summary>
    public void Avoid((double X, double Y)[] corners)
    {
        lines.Add([.. Sample(corners)]);
        drawnSamples.Add(lines[^1]);
    }

    /// <summary>Labels the lines if every label has a place that covers nothing and leaves no doubt about its line.
    /// Otherwise it writes none, and the panel needs a legend.</summary>
    public bool TryWrite(IEnumerable<LineLabel> labels)
    {
        List<(LineLabel Label, string[] Rows, Place Place)> placed = [];
        // A label of a point has fewer places to choose from.
        foreach (LineLabel label in labels.Where(label => label.Rows is not []).OrderBy(label => label.Point is null))
        {
            if ((label.Point is { } point ? CleanPlaceAt(point, label.Rows) : PlaceBeside(label.Line, label.Rows))
                is not var (rows, place))
            {
                labelAreas.RemoveRange(labelAreas.Count - placed.Count, placed.Count);
                return false;
            }

            Occupy(place, label.Point);
            placed.Add((label, rows, place));
        }

        foreach ((LineLabel label, string[] rows, Place place) in placed) Draw(rows, place, label.Point, label.Color);
        return true;
    }

    public void Write(string text, double pointX, double pointY, Color color) => Write([text], pointX, pointY, color);

    /// <summary>Labels a point with some rows of text, even if no place is free.</summary>
    public void Write(IReadOnlyList<string> rows, double pointX, double pointY, Color color)
    {
        if (rows.All(row => row is "")) return;
        (string[] wrapped, Place place) = PlaceAt((pointX, pointY), rows);
        Occupy(place, (pointX, pointY));
        Draw(wrapped, place, (pointX, pointY), color);
    }

    /// <summary>Writes a text at a given height, in the leftmost place that covers least.</summary>
    public void WriteInRow(string text, double top, Color color)
    {
        if (text is "") return;
        double width = PlotCanvas.WidthOf(text) + 2 * PointMargin;
        Place place = Enumerable.Range(0, Math.Max(1, (int)((x.To - x.From - width) / Step)))
            .Select(column => new Place(x.From + column * Step, top, width, PlotCanvas.LineHeight))
            .MinBy(candidate => CountCovered(candidate) + pointAreas.Count(candidate.Overlaps));
        labelAreas.Add(place);
        canvas.Write([text], place.Left + PointMargin, top, Alignment.UpperLeft, color);
    }

    private int CountCovered(Place place) =>
        drawnSamples.Count(place.Left - 6, place.Top - 3, place.Left + place.Width + 6, place.Top + place.Height + 3);

    private void Occupy(Place place, (double X, double Y)? point)
    {
        // The gap keeps two labels from reading as one.
        labelAreas.Add(place with { Left = place.Left - PointMargin, Width = place.Width + 2 * PointMargin });
        if (point is { } from) drawnSamples.Add(Sample([from, place.NearestTo(from.X, from.Y)]));
    }

    private void Draw(string[] rows, Place place, (double X, double Y)? point, Color color)
    {
        if (point is { } from && place.NearestTo(from.X, from.Y) is var (toX, toY))
            canvas.Line(from.X, from.Y, toX, toY, Colors.Gray, 1);
        canvas.Write(rows, place.Left, place.Top, Alignment.UpperLeft, color);
    }

    private string[] Wrap(IEnumerable<string> rows, double width) =>
        [.. rows.SelectMany(row => PlotCanvas.Wrap(row, Math.Min(width, 0.6 * (x.To - x.From))))];

    /// <summary>All places of the panel for some rows of text.</summary>
    private Place[] PlacesFor(string[] rows)
    {
        (double width, double height) = (rows.Max(PlotCanvas.WidthOf), rows.Length * PlotCanvas.LineHeight);
        int columns = Math.Max(1, 1 + (int)((x.To - x.From - 4 - width) / Step));
        var places = new Place[columns * Math.Max(1, 1 + (int)((y.From - y.To + 8 - height) / Step))];
        for (int i = 0; i < places.Length; i++)
            places[i] = new(x.From + 4 + i % columns * Step, y.To - 8 + Step * (i / columns), width, height);
        return places;
    }

    private bool IsClean(Place place) =>
        CountCovered(place) == 0 && !place.OverlapsAny(labelAreas) && !place.OverlapsAny(pointAreas);

    /// <summary>The clean place that is most clearly nearest to a line, preferring the panel's middle; null if there
    /// is none.</summary>
    private (string[] Rows, Place Place)? PlaceBeside(int line, IEnumerable<string> text)
    {
        const double Reach = MaxLineDistance;
        string[] rows = Wrap(text, MaxWidth);
        (double X, double Y)[] others = [.. lines.Where((_, i) => i != line).SelectMany(samples => samples)];
        (Place? best, double maxMerit) = (null, double.NegativeInfinity);
        foreach (Place place in PlacesFor(rows))
        {
            // The grid rules out most places far faster than the distances do.
            if (drawnSamples.Count(place.Left - Reach, place.Top - Reach, place.Left + place.Width + Reach,
                place.Top + place.Height + Reach) == 0 || !IsClean(place)) continue;
            double distance = place.GapTo(lines[line]);
            if (distance is < MinLineDistance or > MaxLineDistance) continue;
            double lead = Math.Min(SafeLead, place.GapTo(others) - distance);
            double merit = lead - distance - Math.Abs(place.Left + place.Width / 2 - (x.From + x.To) / 2) / 50;
            if (lead >= MinLead && merit > maxMerit) (best, maxMerit) = (place, merit);
        }

        return best is { } found ? (rows, found) : null;
    }

    /// <summary>The best place for a point's label; null if it is not clean or too far, or another point is so near
    /// that the leader line could mean either.</summary>
    private (string[] Rows, Place Place)? CleanPlaceAt((double X, double Y) point, IEnumerable<string> text)
    {
        if (pointAreas.Count(area => area.GapTo([point]) == 0) > 1) return null;
        (string[] rows, Place place) = PlaceAt(point, text);
        return IsClean(place) && place.GapTo([point]) <= MaxLeaderLength ? (rows, place) : null;
    }

    private (string[] Rows, Place Place) PlaceAt((double X, double Y) point, IEnumerable<string> text)
    {
        // A wrapped label may fit nearer to its point, but is a little harder to read.
        var best = ((string[][])[Wrap(text, MaxWidth), Wrap(text, NarrowWidth)]).DistinctBy(rows => rows.Length)
            .Select(rows => (Rows: rows, Found: ChoosePlace(point.X, point.Y, rows)))
            .MinBy(entry => entry.Found.Cost + CostPerCoveredSample * entry.Rows.Length);
        return (best.Rows, best.Found.Place);
    }

    private static double Length(double pointX, double pointY) => Math.Sqrt(pointX * pointX + pointY * pointY);

    /// <summary>Points along a polyline, one <see cref="Step"/> apart.</summary>
    private static IEnumerable<(double X, double Y)> Sample((double X, double Y)[] corners)
    {
        if (corners is []) yield break;
        (double X, double Y) last = corners[0];
        yield return last;
        foreach ((double toX, double toY) in corners)
        {
            double distance = Length(toX - last.X, toY - last.Y);
            while (distance >= Step)
            {
                last = (double.Lerp(last.X, toX, Step / distance), double.Lerp(last.Y, toY, Step / distance));
                yield return last;
                distance = Length(toX - last.X, toY - last.Y);
            }
        }
    }

    /// <summary>The free place that costs least: in distance, in covered lines, and in what its leader line
    /// crosses. If none is free, it is the one that costs least without its leader line.</summary>
    private (Place Place, double Cost) ChoosePlace(double pointX, double pointY, string[] rows)
    {
        Place[] all = PlacesFor(rows);
        var costs = new (int Index, double Cost)[all.Length];
        for (int i = 0; i < all.Length; i++)
            costs[i] = (i, all[i].DistanceTo(pointX, pointY) + CostPerCoveredSample * CountCovered(all[i]));

        // A leader line only adds to a place's cost, so few of them need to be followed.
        PriorityQueue<int, double> places = new(costs);
        Place point = new(pointX - 8, pointY - 8, 16, 16);
        (Place best, double minCost) = (all[places.Peek()], double.PositiveInfinity);
        while (places.TryDequeue(out int index, out double cost) && cost < minCost)
        {
            Place place = all[index];
            if (place.Overlaps(point) || place.OverlapsAny(labelAreas) || place.OverlapsAny(pointAreas)) continue;
            foreach ((double atX, double atY) in Sample([(pointX, pointY), place.NearestTo(pointX, pointY)]).Skip(1))
            {
                Place sample = new(atX - 1, atY - 4, 2, 8);
                if (sample.OverlapsAny(labelAreas)) cost += 4 * CostPerCoveredSample;
                else if (CountCovered(sample) > 0) cost += CostPerCoveredSample;
                if (cost >= minCost) break;
            }

            if (cost < minCost) (best, minCost) = (place, cost);
        }

        return (best, minCost);
    }

    private readonly record struct Place(double Left, double Top, double Width, double Height)
    {
        public bool Overlaps(Place other) => Left < other.Left + other.Width + 3 && other.Left < Left + Width + 3
            && Top < other.Top + other.Height && other.Top < Top + Height;

        public bool OverlapsAny(List<Place> others)
        {
            foreach (Place other in others)
            {
                if (Overlaps(other)) return true;
            }

            return false;
        }

        /// <summary>The distance from its edge to the nearest of some points; infinite without any.</summary>
        public double GapTo(ReadOnlySpan<(double X, double Y)> points)
        {
            double minSquare = double.PositiveInfinity;
            foreach ((double atX, double atY) in points)
            {
                double across = atX - Math.Clamp(atX, Left, Left + Width);
                double down = atY - Math.Clamp(atY, Top, Top + Height);
                if (across * across + down * down < minSquare) minSquare = across * across + down * down;
            }

            return Math.Sqrt(minSquare);
        }

        public (double, double) NearestTo(double pointX, double pointY) =>
            (Math.Clamp(pointX, Left - 3, Left + Width + 3), Math.Clamp(pointY, Top + 2, Top + Height - 2));

        /// <summary>The length of the leader line, and a little more if the label is not centred on the point.
        /// </summary>
        public double DistanceTo(double pointX, double pointY)
        {
            (double toX, double toY) = NearestTo(pointX, pointY);
            double offCentre = Math.Min(Math.Abs(Left + Width / 2 - pointX), 4 * Math.Abs(Top + Height / 2 - pointY));
            return Length(toX - pointX, toY - pointY) + offCentre / 8;
        }
    }
}

/// <summary>A text that names a line of a panel.</summary>
/// <param name="Line">The line's index among those that <see cref="PointLabels"/> avoids.</param>
/// <param name="Rows">Empty for no label.</param>
/// <param name="Point">The point that it is about; null for the whole line.</param>
internal sealed record LineLabel(int Line, IReadOnlyList<string> Rows, Color Color, (double X, double Y)? Point = null);
