using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>Records a <see cref="WaitCurve"/>. Its points widen as the run grows, so their number is bounded.</summary>
/// <remarks>A wait belongs to the point in which it began. It is open if it had not ended when the run did.</remarks>
internal sealed class CurveRecorder(LatencyKind kind)
{
    private const int MaxPoints = 128;

    private readonly Point[] points = new Point[MaxPoints];
    private long pointNanoseconds = 4 * SimDuration.NanosecondsPerSecond;
    private int usedPoints;

    public WaitCurve Curve => new(kind, (int)(pointNanoseconds / SimDuration.NanosecondsPerSecond),
        [.. points.Take(usedPoints).Select(point => point.MeanAndLongest)])
    { UnfinishedShares = [.. points.Take(usedPoints).Select(point => point.OpenShare)] };

    public void Add(SimTime began, SimDuration latency, bool isOpen) =>
        Add(PointAt(began), mean: latency.TotalSeconds, weight: 1, longest: latency.TotalSeconds, isOpen);

    /// <summary>Adds the waits that begin evenly over some time, and end together.</summary>
    public void AddEvenly(SimTime from, SimTime until, SimTime endedAt, bool isOpen)
    {
        while (from < until)
        {
            int point = PointAt(from);
            SimTime next = SimTime.Min(until, new SimTime((point + 1) * pointNanoseconds));
            double longest = (endedAt - from).TotalSeconds, length = (next - from).TotalSeconds;
            Add(point, mean: longest - length / 2, weight: length, longest, isOpen);
            from = next;
        }
    }

    private void Add(int index, double mean, double weight, double longest, bool isOpen)
    {
        // An open wait's age is only the time left in the run. As a latency, it would look like a recovery.
        Point added = isOpen
            ? new Point(Sum: 0, Weight: 0, Longest: 0, OpenWeight: weight)
            : new Point(Sum: mean * weight, weight, longest, OpenWeight: 0);
        points[index] = points[index].Plus(added);
        usedPoints = Math.Max(usedPoints, index + 1);
    }

    private int PointAt(SimTime at)
    {
        while (at.Nanoseconds / MaxPoints >= pointNanoseconds) MergePairsOfPoints();
        return (int)(at.Nanoseconds / pointNanoseconds);
    }

    private void MergePairsOfPoints()
    {
        for (int i = 0; i < MaxPoints / 2; i++) points[i] = points[2 * i].Plus(points[2 * i + 1]);
        Array.Clear(points, MaxPoints / 2, MaxPoints / 2);
        (pointNanoseconds, usedPoints) = (2 * pointNanoseconds, (usedPoints + 1) / 2);
    }

    /// <param name="OpenWeight">The weight of the unfinished waits, which the other members leave out.</param>
    private readonly record struct Point(double Sum, double Weight, double Longest, double OpenWeight)
    {
        /// <summary>Of the finished waits; NaN without any.</summary>
        public (double Mean, double Longest) MeanAndLongest => (Sum / Weight, Weight > 0 ? Longest : double.NaN);

        public double OpenShare => OpenWeight > 0 ? OpenWeight / (OpenWeight + Weight) : 0;

        public Point Plus(Point more) =>
            new(Sum + more.Sum, Weight + more.Weight, Math.Max(Longest, more.Longest), OpenWeight + more.OpenWeight);
    }
}
