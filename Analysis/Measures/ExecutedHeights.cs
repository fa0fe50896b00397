using System.IO;

namespace FlowSim.Analysis.Measures;

/// <summary>The heights that one process of an execution node executed over time, downsampled.</summary>
/// <remarks>It keeps the first execution, the last, and those at which the rate changes. Each dropped execution lies
/// within a tolerance of the straight line between its kept neighbours (swinging door compression). The tolerance
/// doubles whenever there are too many points.</remarks>
/// <param name="node">The node's index.</param>
/// <param name="image">The index of the process's image.</param>
internal sealed class ExecutedHeights(int node, int image)
{
    /// <summary>The most points of one process.</summary>
    public const int Capacity = 128;

    /// <summary>The tolerance in blocks, until the capacity is reached.</summary>
    public const double FirstTolerance = 2;

    private readonly List<Point> points = [];
    private double tolerance = FirstTolerance;

    /// <summary>The slopes from the last fixed point that fit all executions since, in blocks per millisecond.
    /// </summary>
    private (double Least, double Most) fittingSlopes;

    public int Node => node;

    public int Image => image;

    public IReadOnlyList<Point> Points => points;

    public static ExecutedHeights Read(BinaryReader bytes)
    {
        ExecutedHeights process = new(bytes.Read7BitEncodedInt(), bytes.Read7BitEncodedInt());
        long at = 0;
        for (int remaining = bytes.Read7BitEncodedInt(); remaining > 0; remaining--)
        {
            at += bytes.Read7BitEncodedInt64();
            process.points.Add(new Point(at, bytes.Read7BitEncodedInt64()));
        }

        return process;
    }

    public void Add(SimTime at, long height)
    {
        Append(new Point(StepSeries.ToMilliseconds(at), height));
        while (points.Count > Capacity) DoubleTolerance();
    }

    public void Write(BinaryWriter bytes)
    {
        bytes.Write7BitEncodedInt(node);
        bytes.Write7BitEncodedInt(image);
        bytes.Write7BitEncodedInt(points.Count);
        long previousAt = 0;
        foreach (Point point in points)
        {
            bytes.Write7BitEncodedInt64(point.At - previousAt);
            bytes.Write7BitEncodedInt64(point.Height);
            previousAt = point.At;
        }
    }

    private static double Slope(Point from, Point to, double heightOffset) =>
        (to.Height + heightOffset - from.Height) / Math.Max(1, to.At - from.At);

    private void DoubleTolerance()
    {
        Point[] previousPoints = [.. points];
        tolerance *= 2;
        points.Clear();
        foreach (Point point in previousPoints) Append(point);
    }

    /// <summary>Adds a point. It replaces the last point if a straight line to it still passes within the tolerance of
    /// all dropped ones.</summary>
    private void Append(Point next)
    {
        if (ContinuesLine(next)) points.RemoveAt(points.Count - 1);
        else fittingSlopes = (double.NegativeInfinity, double.PositiveInfinity);

        if (points is [.., var from])
        {
            fittingSlopes = (Math.Max(fittingSlopes.Least, Slope(from, next, -tolerance)),
                Math.Min(fittingSlopes.Most, Slope(from, next, tolerance)));
        }

        points.Add(next);
    }

    private bool ContinuesLine(Point next)
    {
        if (points.Count < 2) return false;
        double slope = Slope(points[^2], next, heightOffset: 0);
        return slope >= fittingSlopes.Least && slope <= fittingSlopes.Most;
    }

    /// <summary>The execution of a block, at a time in milliseconds.</summary>
    internal readonly record struct Point(long At, long Height);
}
