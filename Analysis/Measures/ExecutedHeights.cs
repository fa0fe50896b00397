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
    private (double Least, double Most) slopes;

    public int Node => node;

    public int Image => image;

    public IReadOnlyList<Point> Points => points;

    public static ExecutedHeights Read(BinaryReader bytes)
    {
        ExecutedHeights process = new(bytes.Read7BitEncodedInt(), bytes.Read7BitEncodedInt());
        long at = 0;
        for (int left = bytes.Read7BitEncodedInt(); left > 0; left--)
        {
            at += bytes.Read7BitEncodedInt64();
            process.points.Add(new Point(at, bytes.Read7BitEncodedInt64()));
        }

        return process;
    }

    public void Add(SimTime at, long height)
    {
        Append(new Point(StepSeries.Milliseconds(at), height));
        while (points.Count > Capacity) Thin();
    }

    public void Write(BinaryWriter bytes)
    {
        bytes.Write7BitEncodedInt(node);
        bytes.Write7BitEncodedInt(image);
        bytes.Write7BitEncodedInt(points.Count);
        long last = 0;
        foreach (Point point in points)
        {
            bytes.Write7BitEncodedInt64(point.At - last);
            bytes.Write7BitEncodedInt64(point.Height);
            last = point.At;
        }
    }

    private static double Slope(Point from, Point to, double offset) =>
        (to.Height + offset - from.Height) / Math.Max(1, to.At - from.At);

    private void Thin()
    {
        Point[] all = [.. points];
        tolerance *= 2;
        points.Clear();
        foreach (Point point in all) Append(point);
    }

    /// <summary>Adds a point. It replaces the last point if a straight line to it still passes within the tolerance of
    /// all dropped ones.</summary>
    private void Append(Point next)
    {
        if (ContinuesLine(next)) points.RemoveAt(points.Count - 1);
        else slopes = (double.NegativeInfinity, double.PositiveInfinity);

        if (points is [.., var from])
        {
            slopes = (Math.Max(slopes.Least, Slope(from, next, -tolerance)),
                Math.Min(slopes.Most, Slope(from, next, tolerance)));
        }

        points.Add(next);
    }

    private bool ContinuesLine(Point next)
    {
        if (points.Count < 2) return false;
        double slope = Slope(points[^2], next, offset: 0);
        return slope >= slopes.Least && slope <= slopes.Most;
    }

    /// <summary>The execution of a block, at a time in milliseconds.</summary>
    internal readonly record struct Point(long At, long Height);
}
