using FlowSim.Analysis.Measures;
using static FlowSim.Analysis.Measures.Criterion;

namespace FlowSim.Analysis.Metrics;

/// <summary>How far the block rate rose above its target, which a mean over the run would dilute.</summary>
internal static class BlockRateSurge
{
    /// <summary>A surge is a rate above this multiple of the target, over <see cref="PeriodSeconds"/>.</summary>
    public const double Factor = 1.5;

    public const double PeriodSeconds = 60;

    public static readonly MetricDefinition Peak = new("peak-block-rate", "times target",
        "The blocks of the finalized chain that were published in the fastest minute, as a multiple of the epoch's "
        + "target view rate. It includes the warm-up. It needs cruise control, and a run of at least a minute.",
        Relative(PreferredDirection.Lower, 0.05, MarginReasons.Chosen), CensoringPolicy.UpToTheEnd, 2)
    { Label = "peak block rate", IsExtreme = true };

    public static double? MeasurePeak(ViewSeries views, SimTime end)
    {
        if (end.TotalSeconds < PeriodSeconds) return null;

        // The blocks of the last minute, each with the time that the schedule allows for it.
        Queue<(double At, double Seconds)> recent = new();
        (double scheduledSeconds, double? peak, int current) = (0, null, -1);
        foreach (ViewRow view in views.Rows.Where(row => row.Finalized && !double.IsNaN(row.PublishedSeconds)))
        {
            while (current + 1 < views.Settings.Count && views.Settings[current + 1].View <= view.View) current++;
            if (current < 0 || views.Settings[current] is not { IsEnabled: true } setting) continue;
            recent.Enqueue((view.PublishedSeconds, views.Stride * setting.TargetSeconds));
            scheduledSeconds += views.Stride * setting.TargetSeconds;
            while (recent.Peek().At <= view.PublishedSeconds - PeriodSeconds)
                scheduledSeconds -= recent.Dequeue().Seconds;
            peak = Math.Max(peak ?? 0, scheduledSeconds / PeriodSeconds);
        }

        return peak;
    }

    /// <summary>Whether the rate surged, other than to make up for a stall. A stall accounts for a surge if it lost at
    /// least half of the time that the fastest minute gained, as the timeouts around it lose more.</summary>
    public static bool IsUnexplained(Measurement run) =>
        run.ForkedSince is null && run[Peak.Name] is > Factor and var peak
        && !(2 * run[FinalizedChain.LongestGap.Name] >= (peak - 1) * PeriodSeconds);
}
