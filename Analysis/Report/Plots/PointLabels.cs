using ScottPlot;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>Puts each label of a panel in the nearest free place, with a leader line to its point. Lines and intervals
/// are sampled into points, and the places on a grid are ranked by their distance and by the samples that they cover.
/// All lengths are in pixels, and y grows downwards.</summary>
internal sealed class PointLabels(PlotCanvas canvas, Scale x, Scale y, IEnumerable<(double X, double Y)> points)
{
    private const double PointMargin = 14, MaxWidth = 420, NarrowWidth = 200;

    /// <summary>The pixels between the samples of a line, and between the places that a label may take.</summary>
    private const double Step = 12;

    /// <summary>How much further a label goes to uncover one sample of a line.</summary>
    private const double CostPerCoveredSample = 50;

    /// <summary>From this distance on, a point cannot be taken for one of another line.</summary>
    private const double SafeDistance = 3 * PointMargin;

    private readonly List<Place> pointAreas =
        [.. points.Select(point =>
            new Place(point.X - PointMargin, point.Y - PointMargin, 2 * PointMargin, 2 * PointMargin))];

    private readonly List<Place> labelAreas = [];

    /// <summary>The samples of the intervals and lines that labels keep clear of if they can.</summary>
    private readonly CoverageGrid drawnSamples = new(x, y);

    /// <summary>The samples of each avoided line, from left to right.</summary>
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
        lines.Add([.. Sample(corners).OrderBy(point => point.X)]);
        drawnSamples.Add(lines[^1]);
    }

    /// <summary>Labels the lines. From top to bottom, the labels have the order of the lines' mean heights.</summary>
    /// <param name="names">One for each avoided line; without rows, it gets no label.</param>
    public void WriteOnLines(IReadOnlyList<(IReadOnlyList<string> Rows, Color Color)> names)
    {
        int[] linesFromTop = [.. Enumerable.Range(0, names.Count)
            .Where(line => names[line].Rows.Any(row => row is not "") && lines[line] is not [])
            .OrderBy(line => Sample([(x.From, 0), (x.To, 0)]).Sum(column => HeightAt(line, column.X)))];
        double step = Math.Min(PlotCanvas.LineHeight, (y.From - y.To) / (linesFromTop.Length + 1)), highest = y.To;
        foreach ((int rank, int line) in linesFromTop.Index())
        {
            // Each label leaves room for those below it.
            double heightBelow = linesFromTop[rank..].Sum(other => PlotCanvas.LineHeight * names[other].Rows.Count);
            (double, double) band = (highest, Math.Max(highest + step, y.From - heightBelow + step / 2));
            (double pointX, double pointY) = ClearestPoint(line, linesFromTop, band);
            Write(names[line].Rows, pointX, pointY, names[line].Color, band);
            highest = labelAreas[^1].Middle + step;
        }
    }

    public void Write(string text, double pointX, double pointY, Color color) => Write([text], pointX, pointY, color);

    /// <summary>Labels a point with some rows of text.</summary>
    /// <param name="band">The range of y that the label's centre should be in; null for any.</param>
    public void Write(
        IEnumerable<string> rows, double pointX, double pointY, Color color, (double, double)? band = null)
    {
        double maxWidth = Math.Min(MaxWidth, 0.6 * (x.To - x.From));
        string[][] layouts = [.. ((double[])[maxWidth, Math.Min(maxWidth, NarrowWidth)])
            .Select(width => rows.SelectMany(row => PlotCanvas.Wrap(row, width)).ToArray())
            .Where(layout => layout is not []).DistinctBy(layout => layout.Length)];
        if (layouts is []) return;

        // A wrapped label may fit nearer to its point, but is a little harder to read.
        var best = layouts
            .Select(layout => (Rows: layout, Found: ChoosePlace(pointX, pointY, layout, band ?? (y.To, y.From))))
            .MinBy(entry => entry.Found.Cost + CostPerCoveredSample * entry.Rows.Length);
        (string[] wrapped, Place place) = (best.Rows, best.Found.Place);
        (double toX, double toY) = place.NearestTo(pointX, pointY);
        // The gap keeps two labels from reading as one.
        labelAreas.Add(place with { Left = place.Left - PointMargin, Width = place.Width + 2 * PointMargin });
        canvas.Line(pointX, pointY, toX, toY, Colors.Gray, 1);
        drawnSamples.Add(Sample([(pointX, pointY), (toX, toY)]));
        canvas.Write(wrapped, place.Left, place.Top, Alignment.UpperLeft, color);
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

    /// <summary>The index of a line's first sample that is not to the left of a position.</summary>
    private static int IndexAt((double X, double Y)[] line, double pointX)
    {
        (int low, int high) = (0, line.Length);
        while (low < high)
        {
            int middle = (low + high) / 2;
            (low, high) = line[middle].X < pointX ? (middle + 1, high) : (low, middle);
        }

        return low;
    }

    /// <summary>The height of a line's sample that is horizontally nearest.</summary>
    private double HeightAt(int line, double pointX)
    {
        (double X, double Y)[] samples = lines[line];
        int next = Math.Min(IndexAt(samples, pointX), samples.Length - 1), before = Math.Max(0, next - 1);
        return samples[pointX - samples[before].X <= samples[next].X - pointX ? before : next].Y;
    }

    /// <summary>The distance from a line's point to the nearest sample of another, up to
    /// <see cref="SafeDistance"/>.</summary>
    private double Clearance(int line, (double X, double Y) point)
    {
        double min = SafeDistance;
        foreach ((double X, double Y)[] other in lines.Where((_, i) => i != line))
        {
            for (int i = IndexAt(other, point.X - min); i < other.Length && other[i].X < point.X + min; i++)
                min = Math.Min(min, Length(other[i].X - point.X, other[i].Y - point.Y));
        }

        return min;
    }

    private static double Length(double pointX, double pointY) => Math.Sqrt(pointX * pointX + pointY * pointY);

    /// <summary>The sample of a line to label: far from other lines, near the band, and where the lines are in their
    /// usual order, as after a crossing the label would seem to be another line's. Of equally good ones, it is the
    /// nearest to the middle.</summary>
    private (double X, double Y) ClearestPoint(int line, int[] linesFromTop, (double Highest, double Lowest) band)
    {
        int rank = Array.IndexOf(linesFromTop, line);
        return lines[line].Index()
            .MaxBy(sample => (Merit(sample.Item), -Math.Abs(sample.Index - lines[line].Length / 2))).Item;

        double Merit((double X, double Y) point)
        {
            int crossed =
                linesFromTop.Where((other, i) => (i - rank) * (HeightAt(other, point.X) - point.Y) < 0).Count();
            return Clearance(line, point) - DistanceOutside(point.Y, band) / 4 - SafeDistance * crossed;
        }
    }

    private static double DistanceOutside(double height, (double Highest, double Lowest) band) =>
        Math.Max(0, Math.Max(band.Highest - height, height - band.Lowest));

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
    private (Place Place, double Cost) ChoosePlace(double pointX, double pointY, string[] rows, (double, double) band)
    {
        (double width, double height) = (rows.Max(PlotCanvas.WidthOf), rows.Length * PlotCanvas.LineHeight);
        int columns = Math.Max(1, 1 + (int)((x.To - x.From - 4 - width) / Step));
        var costs = new (int Index, double Cost)[columns * Math.Max(1, 1 + (int)((y.From - y.To + 8 - height) / Step))];
        for (int i = 0; i < costs.Length; i++)
        {
            Place place = PlaceAt(i);
            costs[i] = (i,
                place.DistanceTo(pointX, pointY)
                    + CostPerCoveredSample * (CountCovered(place) + 10 * DistanceOutside(place.Middle, band)));
        }

        // A leader line only adds to a place's cost, so few of them need to be followed.
        PriorityQueue<int, double> places = new(costs);
        Place point = new(pointX - 8, pointY - 8, 16, 16);
        (Place best, double minCost) = (PlaceAt(places.Peek()), double.PositiveInfinity);
        while (places.TryDequeue(out int index, out double cost) && cost < minCost)
        {
            Place place = PlaceAt(index);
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

        Place PlaceAt(int index) =>
            new(x.From + 4 + index % columns * Step, y.To - 8 + Step * (index / columns), width, height);
    }

    private readonly record struct Place(double Left, double Top, double Width, double Height)
    {
        public double Middle => Top + Height / 2;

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
