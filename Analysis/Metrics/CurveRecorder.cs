using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>Records a <see cref="WaitCurve"/>. Its points widen as the run grows, so their number is bounded.</summary>
/// <remarks>A wait belongs to the point in which it began. It is open if it had not ended when the run did.</remarks>
internal sealed class CurveRecorder(LatencyKind kind)
{
    private const int MaxPoints = 128;

    private readonly Point[] points = new Point[MaxPoints];
    private long width = 4 * SimDuration.NanosecondsPerSecond;
    private int used;

    public WaitCurve Curve => new(kind, (int)(width / SimDuration.NanosecondsPerSecond),
        [.. points.Take(used).Select(point => point.MeanAndLongest)])
    { Unfinished = [.. points.Take(used).Select(point => point.OpenShare)] };

    public void Add(SimTime began, SimDuration took, bool isOpen) =>
        Add(PointAt(began), mean: took.TotalSeconds, weight: 1, longest: took.TotalSeconds, isOpen);

    /// <summary>Adds the waits that begin evenly over some time, and end together.</summary>
    public void AddEvenly(SimTime from, SimTime until, SimTime served, bool isOpen)
    {
        while (from < until)
        {
            int point = PointAt(from);
            SimTime next = SimTime.Min(until, new SimTime((point + 1) * width));
            double longest = (served - from).TotalSeconds, length = (next - from).TotalSeconds;
            Add(point, mean: longest - length / 2, weight: length, longest, isOpen);
            from = next;
        }
    }

    private void Add(int index, double mean, double weight, double longest, bool isOpen)
    {
        // An open wait's age is only the time left in the run. As a latency, it would look like a recovery.
        Point added = isOpen
            ? new Point(Sum: 0, Weight: 0, Longest: 0, Open: weight)
            : new Point(Sum: mean * weight, weight, longest, Open: 0);
        points[index] = points[index].Plus(added);
        used = Math.Max(used, index + 1);
    }

    private int PointAt(SimTime at)
    {
        while (at.Nanoseconds / MaxPoints >= width) Widen();
        return (int)(at.Nanoseconds / width);
    }

    private void Widen()
    {
        for (int i = 0; i < MaxPoints / 2; i++) points[i] = points[2 * i].Plus(points[2 * i + 1]);
        Array.Clear(points, MaxPoints / 2, MaxPoints / 2);
        (width, used) = (2 * width, (used + 1) / 2);
    }

    /// <param name="Open">The weight of the unfinished waits, which the other members leave out.</param>
    private readonly record struct Point(double Sum, double Weight, double Longest, double Open)
    {
        /// <summary>Of the finished waits; NaN without any.</summary>
        public (double Mean, double Longest) MeanAndLongest => (Sum / Weight, Weight > 0 ? Longest : double.NaN);

        public double OpenShare => Open > 0 ? Open / (Open + Weight) : 0;

        public Point Plus(Point more) =>
            new(Sum + more.Sum, Weight + more.Weight, Math.Max(Longest, more.Longest), Open + more.Open);
    }
}
