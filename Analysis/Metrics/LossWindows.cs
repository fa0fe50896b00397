using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>Counts transactions by the second of their submission, to find a run's worst two minutes.</summary>
internal sealed class LossWindows
{
    /// <summary>In a network with few clients, fewer losses would be a large share by chance.</summary>
    private const int FewestFailed = 10;

    private readonly List<(int Submitted, int Failed)> bySecond = [];

    public void Count(SimTime submittedAt, bool hasFailed)
    {
        int second = (int)submittedAt.TotalSeconds;
        while (bySecond.Count <= second) bySecond.Add(default);
        bySecond[second] = (bySecond[second].Submitted + 1, bySecond[second].Failed + (hasFailed ? 1 : 0));
    }

    /// <remarks>Only whole windows count, as a longer run has all of those too. A shorter run is one window.</remarks>
    public LossWindow FindWorst(SimTime end)
    {
        int seconds = (int)end.TotalSeconds, length = Math.Min(LossWindow.Seconds, seconds);
        LossWindow worst = default;
        long submitted = 0, failed = 0;
        for (int second = 0; second < seconds; second++)
        {
            var (entering, leaving) = (CountsIn(second), CountsIn(second - length));
            submitted += entering.Submitted - leaving.Submitted;
            failed += entering.Failed - leaving.Failed;
            LossWindow window = new(FromSecond: second + 1 - length, failed, submitted);
            if (window.FromSecond >= 0 && failed >= FewestFailed && window.Share > worst.Share) worst = window;
        }

        return worst;
    }

    private (int Submitted, int Failed) CountsIn(int second) =>
        second >= 0 && second < bySecond.Count ? bySecond[second] : default;
}
