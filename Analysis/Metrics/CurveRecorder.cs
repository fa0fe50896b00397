using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>Records a <see cref="WaitCurve"/>. Its points widen as the run grows, so their number is bounded.</summary>
internal sealed class CurveRecorder(LatencyKind kind)
{
    private const int MostPoints = 128;

    private readonly (double Sum, double Weight, double Longest)[] points = new (double, double, double)[MostPoints];
    private long width = 4 * SimDuration.NanosecondsPerSecond;
    private int used;

    public WaitCurve Curve => new(kind, (int)(width / SimDuration.NanosecondsPerSecond),
        [.. points.Take(used).Select(one => (one.Sum / one.Weight, one.Weight > 0 ? one.Longest : double.NaN))]);

    public void Add(SimTime began, SimDuration took) => Add(PointAt(began), took.TotalSeconds, 1, took.TotalSeconds);

    /// <summary>Adds the waits that begin evenly over some time, and end together.</summary>
    public void AddEvenly(SimTime from, SimTime until, SimTime served)
    {
        while (from < until)
        {
            int point = PointAt(from);
            SimTime next = SimTime.Min(until, new SimTime((point + 1) * width));
            double longest = (served - from).TotalSeconds, length = (next - from).TotalSeconds;
            Add(point, longest - length / 2, length, longest);
            from = next;
        }
    }

    private void Add(int index, double mean, double weight, double longest)
    {
        ref var point = ref points[index];
        point = (point.Sum + mean * weight, point.Weight + weight, Math.Max(point.Longest, longest));
        used = Math.Max(used, index + 1);
    }

    private int PointAt(SimTime at)
    {
        while (at.Nanoseconds / MostPoints >= width) Widen();
        return (int)(at.Nanoseconds / width);
    }

    private void Widen()
    {
        for (int i = 0; i < MostPoints / 2; i++)
        {
            var (first, second) = (points[2 * i], points[2 * i + 1]);
            points[i] = (first.Sum + second.Sum, first.Weight + second.Weight, Math.Max(first.Longest, second.Longest));
        }

        Array.Clear(points, MostPoints / 2, MostPoints / 2);
        (width, used) = (2 * width, (used + 1) / 2);
    }
}
