using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>Finds the two minutes in which the largest share of clients' calls failed.</summary>
internal static class LossWindows
{
    /// <summary>In a network with few clients, fewer failures would be a large share by chance.</summary>
    private const int MinFailedCalls = 10;

    /// <summary>Two minutes of a nearly idle network never have ten failures, so a window is extended until it has this
    /// many calls.</summary>
    private const int MinCalls = 30;

    /// <param name="calls">For each second, all calls (<c>Whole</c>) and the failed ones (<c>Part</c>).</param>
    public static LossWindow FindWorst(TimedShares calls, SimTime end)
    {
        int runSeconds = SecondRange.SecondOf(end), until = 0;
        LossWindow worst = default;
        foreach (SecondRange window in SecondRange.ListWindows(runSeconds))
        {
            until = Math.Max(until, window.Until);
            while (until < runSeconds && calls.Sum(window with { Until = until }).Whole < MinCalls) until++;
            SecondRange grown = window with { Until = until };
            (double total, double failed) = calls.Sum(grown);
            if (failed >= MinFailedCalls && failed / total > worst.Share)
                worst = new LossWindow(failed / total, grown.During);
        }

        return runSeconds < SecondRange.WindowSeconds ? ScaleToFullWindow(worst, calls, runSeconds) : worst;
    }

    /// <summary>For a run under two minutes whose failures are over, dilutes their share as if it had lasted two
    /// minutes.</summary>
    private static LossWindow ScaleToFullWindow(LossWindow wholeRun, TimedShares calls, int runSeconds)
    {
        SecondRange recent = new(Math.Max(0, runSeconds - (int)TransactionTimes.Horizon.TotalSeconds), runSeconds);
        if (calls.Sum(recent).Part > 0) return wholeRun;
        return wholeRun with { Share = wholeRun.Share * runSeconds / SecondRange.WindowSeconds };
    }
}
