namespace FlowSim.Analysis.Measures;

/// <summary>A run's views in which cruise control was saturated.</summary>
/// <param name="Fastest">Views that it could not shorten any further.</param>
/// <param name="Slowest">Views that it could not lengthen any further.</param>
internal sealed record Saturation(SaturatedViews Fastest, SaturatedViews Slowest)
{
    /// <summary>The times as records store them.</summary>
    public long[] StoredNumbers => [Fastest.TargetMilliseconds, Fastest.ExcessMilliseconds, Slowest.TargetMilliseconds,
        Slowest.ExcessMilliseconds];

    /// <summary>Reads <see cref="StoredNumbers"/>; null if a record has none.</summary>
    public static Saturation? Of(IReadOnlyList<long>? numbers) => numbers is { Count: 4 }
        ? new Saturation(Fastest: new(numbers[0], numbers[1]), Slowest: new(numbers[2], numbers[3]))
        : null;

    /// <summary>The share by which the saturated views of all runs exceed the target; null without any.</summary>
    /// <remarks>It is a ratio of sums, because a long epoch also adds up its fast and slow periods.</remarks>
    /// <param name="isLate">Whether to take the fastest views, which decide whether epochs end late.</param>
    public static double? PooledExcessShare(IEnumerable<Measurement> runs, bool isLate)
    {
        SaturatedViews[] saturatedViews =
            [.. runs.Select(run => (isLate ? run.Saturation?.Fastest : run.Saturation?.Slowest) ?? default)];
        long planned = saturatedViews.Sum(views => views.TargetMilliseconds);
        return planned > 0 ? saturatedViews.Sum(views => views.ExcessMilliseconds) / (double)planned : null;
    }
}

/// <summary>The total target time of some views, and how much longer they took, in milliseconds.</summary>
internal readonly record struct SaturatedViews(long TargetMilliseconds, long ExcessMilliseconds);
