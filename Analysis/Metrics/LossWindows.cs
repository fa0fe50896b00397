using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>Finds the two minutes in which the largest share of clients' calls failed.</summary>
internal static class LossWindows
{
    /// <summary>In a network with few clients, fewer failures would be a large share by chance.</summary>
    private const int MinFailed = 10;

    /// <summary>Two minutes of a nearly idle network never have ten failures, so a window is extended until it has this
    /// many calls.</summary>
    private const int MinCalls = 30;

    /// <param name="calls">For each second, all calls (<c>Whole</c>) and the failed ones (<c>Part</c>).</param>
    public static LossWindow FindWorst(TimedShares calls, SimTime end)
    {
        int seconds = SecondRange.SecondOf(end), until = 0;
        LossWindow worst = default;
        foreach (SecondRange window in SecondRange.ListWindows(seconds))
        {
            until = Math.Max(until, window.Until);
            while (until < seconds && calls.Sum(window with { Until = until }).Whole < MinCalls) until++;
            SecondRange grown = window with { Until = until };
            (double all, double failed) = calls.Sum(grown);
            if (failed >= MinFailed && failed / all > worst.Share)
                worst = new LossWindow(failed / all, grown.During);
        }

        return seconds < SecondRange.WindowLength ? Complete(worst, calls, seconds) : worst;
    }

    /// <summary>For a run under two minutes whose failures are over, dilutes their share as if it had lasted two
    /// minutes.</summary>
    private static LossWindow Complete(LossWindow whole, TimedShares calls, int seconds)
    {
        SecondRange recent = new(Math.Max(0, seconds - (int)TransactionTimes.Horizon.TotalSeconds), seconds);
        if (calls.Sum(recent).Part > 0) return whole;
        return whole with { Share = whole.Share * seconds / SecondRange.WindowLength };
    }
}
