namespace FlowSim.Analysis.Metrics;

/// <summary>Estimates a pipeline stage's load as a multiple of its capacity.</summary>
/// <remarks>
/// A stable stage has constant latency. At a load of 1 + x, latency grows by x seconds per second of the run, so the
/// least-squares slope of latency over time gives the load. An outage also raises latencies, but then the backlog
/// drains. So the slope counts only if the lowest latency rises too, from each quarter of the items to the next.
/// </remarks>
internal sealed class StageLoad
{
    private const double MinStandardErrors = 4;
    private const double MinRiseSeconds = 0.5;
    private const int MinSamples = 20;

    /// <summary>An overload that begins during the run must have lasted this long, and have added this latency.
    /// </summary>
    private const double MinLateOverloadSeconds = 60, MinLateRiseSeconds = 10;

    private const int Quarters = 4;

    /// <summary>Each item's arrival time and latency, in seconds.</summary>
    private readonly List<(double At, double Wait)> waits = [];

    /// <summary>Adds an item's arrival and completion times.</summary>
    public void Add(SimTime at, SimTime until) => waits.Add((at.TotalSeconds, (until - at).TotalSeconds));

    /// <summary>The load as a multiple of capacity: 1 for a stable stage; null with too few samples.</summary>
    public double? Load
    {
        get
        {
            if (waits.Count < MinSamples) return null;
            waits.Sort();
            if (GrowsThroughout()) return 1 + Slope(waits).Value;
            List<(double At, double Wait)> firstQuarter = waits[..(waits.Count / Quarters)];
            double usualWait = firstQuarter.Select(entry => entry.Wait).Order().ElementAt(firstQuarter.Count / 2);
            List<(double At, double Wait)> sinceUsual = waits[waits.FindLastIndex(entry => entry.Wait <= usualWait)..];
            return GrowsLate(sinceUsual) ? 1 + Slope(sinceUsual).Value : 1;
        }
    }

    private bool GrowsThroughout()
    {
        int half = waits.Count / 2;
        return IsRising(waits[..half]) && IsRising(waits[half..]) && RiseOfMinimum(waits) > 0
            && Slope(waits).Value * (waits[^1].At - waits[0].At) > MinRiseSeconds;
    }

    /// <summary>Whether an overload began during the run, and still grows at its end.</summary>
    /// <param name="sinceUsual">The items since the latency last had its usual value. A slow stage may have
    /// few.</param>
    private static bool GrowsLate(List<(double At, double Wait)> sinceUsual)
    {
        if (sinceUsual.Count < 2 * Quarters) return false;
        double lastedSeconds = sinceUsual[^1].At + sinceUsual[^1].Wait - sinceUsual[0].At;
        bool roseInLastQuarter = sinceUsual[^1].Wait > sinceUsual[^(sinceUsual.Count / Quarters)].Wait;
        return lastedSeconds >= MinLateOverloadSeconds && RiseOfMinimum(sinceUsual) > MinLateRiseSeconds
            && roseInLastQuarter;
    }

    /// <summary>By how much the lowest latency rose from the first quarter of the items to the last; 0 unless it rose
    /// in each quarter.</summary>
    private static double RiseOfMinimum(List<(double At, double Wait)> items)
    {
        double[] minima = [.. Enumerable.Range(0, Quarters).Select(quarter =>
            items[(items.Count * quarter / Quarters)..(items.Count * (quarter + 1) / Quarters)]
                .Min(entry => entry.Wait))];
        return minima.Zip(minima.Skip(1)).All(pair => pair.Second > pair.First) ? minima[^1] - minima[0] : 0;
    }

    private static bool IsRising(List<(double At, double Wait)> items)
    {
        (double slope, double error) = Slope(items);
        return slope > MinStandardErrors * error;
    }

    /// <summary>The least-squares slope of latency over arrival time, and its standard error.</summary>
    private static (double Value, double Error) Slope(List<(double At, double Wait)> items)
    {
        double meanAt = items.Average(entry => entry.At);
        double meanWait = items.Average(entry => entry.Wait);
        double spread = items.Sum(entry => (entry.At - meanAt) * (entry.At - meanAt));
        if (spread == 0) return (0, 0);
        double slope = items.Sum(entry => (entry.At - meanAt) * (entry.Wait - meanWait)) / spread;
        double residuals = items.Sum(entry => Math.Pow(entry.Wait - meanWait - slope * (entry.At - meanAt), 2));
        return (slope, Math.Sqrt(residuals / (items.Count - 2) / spread));
    }
}
