namespace FlowSim.Scenarios.Calibration;

/// <summary>A lasting change in how fast a node's view or height gauge advances. Both values are in seconds per view or
/// block.</summary>
internal sealed record RateChange(double Before, double After)
{
    /// <summary>The fewest samples and seconds over which a rate is averaged, to smooth scrape jitter.</summary>
    private const int WindowSamples = 6, WindowSeconds = 60;

    /// <summary>Rates count as distinct if they differ by more than this factor.</summary>
    private const double MinRatio = 1.25;

    /// <summary>
    /// Detects a change of rate. Returns null unless each rate lasts for two averaging windows and 10 % of the series.
    /// </summary>
    /// <param name="points">The first sample of each value.</param>
    /// <param name="medianStepSeconds">The median time between them.</param>
    public static RateChange? Detect(MetricSample[] points, double medianStepSeconds)
    {
        // Average the seconds per view over consecutive windows.
        List<double> windowViewTimes = [];
        (int count, double views, double seconds) = (0, 0, 0);
        foreach ((MetricSample from, MetricSample to) in points.Zip(points.Skip(1)))
        {
            (double rise, double time) = (to.Value - from.Value, to.Seconds - from.Seconds);
            // Skip stalls and restarts.
            if (rise <= 0 || time > 2.5 * medianStepSeconds) continue;
            (count, views, seconds) = (count + 1, views + rise, seconds + time);
            // A window closes once it has both enough samples and enough time.
            if (count < WindowSamples || seconds < WindowSeconds) continue;
            windowViewTimes.Add(seconds / views);
            (count, views, seconds) = (0, 0, 0);
        }

        if (windowViewTimes.Count < 4) return null;
        // Compare the 10th and 90th percentiles. If they differ enough, split the windows at their geometric mean.
        double[] sorted = [.. windowViewTimes.Order()];
        int outliersPerEnd = Math.Max(1, (sorted.Length - 1) / 10);
        (double fast, double slow) = (sorted[outliersPerEnd], sorted[^(outliersPerEnd + 1)]);
        if (slow <= MinRatio * fast) return null;
        double threshold = Math.Sqrt(fast * slow);
        (fast, slow) = (RobustMean([.. sorted.Where(viewTime => viewTime < threshold)]),
            RobustMean([.. sorted.Where(viewTime => viewTime >= threshold)]));
        return windowViewTimes[0] < threshold ? new RateChange(fast, slow) : new RateChange(slow, fast);
    }

    /// <summary>
    /// The mean of the values within 10 % of their median. This leaves out a window that spans the change of rate.
    /// </summary>
    private static double RobustMean(double[] sorted) =>
        sorted.Where(viewTime => Math.Abs(viewTime / sorted[sorted.Length / 2] - 1) < 0.1).Average();
}
