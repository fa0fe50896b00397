namespace FlowSim.Scenarios.Calibration;

/// <summary>Restores the times of the blocks that follow a long halt.</summary>
/// <remarks>A timestamp is at most <see cref="Block.MaxInterval"/> after its parent's. So timestamps catch up with a
/// longer halt in steps of exactly that length, although those blocks follow each other at the usual rate.</remarks>
internal static class LimitedTimestamps
{
    /// <summary>Timestamps have milliseconds, and a file's format may round them.</summary>
    private const double RoundingSeconds = 0.0015;

    /// <summary>Corrects each block whose timestamp was limited in that way: it is dated one median interval before the
    /// next block, working backwards, but never earlier than written.</summary>
    /// <param name="written">Blocks by height.</param>
    public static Header[] Restore(Header[] written)
    {
        int[] limited = [.. Enumerable.Range(0, written.Length).Where(i => IsLimited(IntervalBefore(i)))];
        if (limited is []) return written;

        double[] normalIntervals =
            [.. Enumerable.Range(0, written.Length).Except(limited).Select(IntervalBefore).OfType<double>().Order()];
        double medianInterval =
            normalIntervals is [] ? Block.MaxInterval.TotalSeconds : normalIntervals[normalIntervals.Length / 2];
        Header[] restored = [.. written];
        foreach (int i in limited.Where(i => IntervalBefore(i + 1) is not null).Reverse())
            restored[i] =
                written[i] with { Seconds = Math.Max(written[i].Seconds, restored[i + 1].Seconds - medianInterval) };
        return restored;

        // Null at the ends of the data, and at a gap in the heights.
        double? IntervalBefore(int i) => i > 0 && i < written.Length && written[i].Height == written[i - 1].Height + 1
            ? written[i].Seconds - written[i - 1].Seconds
            : null;
    }

    private static bool IsLimited(double? intervalSeconds) =>
        intervalSeconds - Block.MaxInterval.TotalSeconds is > -RoundingSeconds and < RoundingSeconds;
}
