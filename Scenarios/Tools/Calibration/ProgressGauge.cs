namespace FlowSim.Scenarios.Calibration;

/// <summary>Estimates from a Prometheus gauge how fast one node's view or finalized height advanced, leaving out
/// restarts, stalls and stale samples.</summary>
/// <remarks>
/// flow-go's gauges are 0 from a restart to the first update. Prometheus repeats a node's last sample for five minutes
/// after the node went offline, and also whenever the query's step is shorter than the scrape interval. So only the
/// first sample of each value counts.
/// </remarks>
internal sealed class ProgressGauge
{
    /// <summary>The number of gauge changes over which the typical rate is taken, to smooth scrape jitter.</summary>
    private const int RateWindow = 5;

    /// <summary>An interval that is off by this many views from the usual rate may be a stall or a catch-up.</summary>
    private const double StallViews = 10;

    /// <summary>The first sample of each value.</summary>
    private readonly MetricSample[] points;

    /// <summary>For each interval between two points, whether the gauge rose at about its usual rate.</summary>
    private readonly bool[] isRegular;

    public ProgressGauge(MetricSeries series)
    {
        Series = series;
        MetricSample[] nonZero = [.. series.Samples.Where(sample => sample.Value > 0)];
        ZeroSampleCount = series.Samples.Count - nonZero.Length;
        // Keep the first sample of each value. Skip an initial value that repeats, as its age is unknown.
        points = [.. nonZero.Where((sample, i) =>
            i == 0 ? nonZero.Length == 1 || sample.Value != nonZero[1].Value : sample.Value != nonZero[i - 1].Value)];
        isRegular = new bool[Math.Max(0, points.Length - 1)];
        int lag = Math.Clamp(isRegular.Length / 4, 1, RateWindow);
        double[] viewTimes = [.. points
            .Zip(points.Skip(lag), (from, to) => (to.Seconds - from.Seconds) / (to.Value - from.Value))
            .Where(viewTime => viewTime > 0 && double.IsFinite(viewTime)).Order()];
        if (viewTimes.Length == 0) return;
        double medianViewTime = viewTimes[viewTimes.Length / 2];
        double medianStepSeconds = points.Zip(points.Skip(1), (from, to) => to.Seconds - from.Seconds).Order()
            .ElementAt((isRegular.Length - 1) / 2);
        Change = RateChange.Detect(points, medianStepSeconds);
        (double views, double seconds) = (0, 0);
        for (int i = 0; i < isRegular.Length; i++)
        {
            double rise = points[i + 1].Value - points[i].Value, time = points[i + 1].Seconds - points[i].Seconds;
            double tolerance = Math.Max(Math.Max(StallViews * medianViewTime, 1.5 * medianStepSeconds), time / 4);
            isRegular[i] = rise > 0 && Math.Abs(time - rise * medianViewTime) <= tolerance;
            if (isRegular[i]) (views, seconds) = (views + rise, seconds + time);
        }

        bool knowsViews = series.Name is MetricSamples.ViewMetric;
        ChainSpeed regular = new(views, knowsViews, seconds);
        ChainSpeed endToEnd =
            new(points[^1].Value - points[0].Value, knowsViews, points[^1].Seconds - points[0].Seconds);
        if (views <= 0) return;
        // Prefer the rate from first to last sample if it is nearer the median rate: it is correct for a node that
        // caught up completely.
        Speed = endToEnd.Views > 0
            && Math.Abs(endToEnd.SecondsPerView - medianViewTime) < Math.Abs(regular.SecondsPerView - medianViewTime)
            ? endToEnd
            : regular;
        double idleSeconds = nonZero[^1].Seconds - nonZero[0].Seconds - Speed.Seconds;
        IdleSeconds = idleSeconds > 2 * medianStepSeconds ? idleSeconds : 0;
    }

    public MetricSeries Series { get; }

    /// <summary>The node's rate; null if it made no progress.</summary>
    public ChainSpeed? Speed { get; }

    /// <summary>The node's rates before and after a change of rate; null without a change.</summary>
    public RateChange? Change { get; }

    /// <summary>The seconds from the node's first progress to its last.</summary>
    public double Seconds => points[^1].Seconds - points[0].Seconds;

    /// <summary>The number of zero samples, taken between a restart and the gauge's first update.</summary>
    public int ZeroSampleCount { get; }

    /// <summary>The seconds of stalls, stale samples and catching up that <see cref="Speed"/> leaves out.</summary>
    public double IdleSeconds { get; }

    /// <summary>A score for ranking nodes by progress: the sum of the gauge's first and last values.</summary>
    public double ProgressScore => points[0].Value + points[^1].Value;

    /// <summary>
    /// Whether this node lags another advancing node by much more than a live node of the same chain can.
    /// </summary>
    public bool IsFarBehind(ProgressGauge other)
    {
        const double MaxLag = 100_000, MaxLagOnYoungChain = 1_000;
        (MetricSample ownSample, MetricSample otherSample) = (points[^1], other.points[^1]);
        // The series may end at different times, and the rate in between is known only roughly.
        double viewsBetween = (ownSample.Seconds - otherSample.Seconds) / other.Speed!.SecondsPerView;
        double gap = otherSample.Value + viewsBetween - ownSample.Value - Math.Abs(viewsBetween);
        return gap > Math.Clamp(ownSample.Value, MaxLagOnYoungChain, MaxLag);
    }

    /// <summary>Whether the node is known to have been stuck, offline or catching up at the given time.</summary>
    public bool WasIdle(double seconds)
    {
        const double StaleAfterSeconds = 60;
        if (Speed is null) return true;
        if (seconds < Series.Samples[0].Seconds || seconds > Series.Samples[^1].Seconds) return false;
        int pointIndex = Array.BinarySearch(points, new MetricSample(seconds, 0),
            Comparer<MetricSample>.Create((sample, other) => sample.Seconds.CompareTo(other.Seconds)));
        // A negative result is the complement of the next point's index.
        int interval = pointIndex >= 0 ? Math.Clamp(pointIndex - 1, 0, isRegular.Length - 1) : ~pointIndex - 1;
        if (interval < 0 || interval >= isRegular.Length || !isRegular[interval]) return true;
        // An interval with a normal mean rate can still hide a node that was stuck and then caught up.
        return pointIndex < 0 && seconds - points[interval].Seconds > StaleAfterSeconds;
    }
}
