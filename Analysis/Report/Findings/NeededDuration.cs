using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Computes the <c>duration</c> that a report suggests if runs were too short: the longest that any part of it
/// needs.</summary>
internal static class NeededDuration
{
    /// <summary>The key <c>duration</c> with the value to write, in quotes; null if the runs are long enough.</summary>
    public static string? FormatKey(ScenarioResult result, params SamplePeriods[] unrecovered) =>
        ComputeSeconds(result, unrecovered) is { } seconds ? PeriodText.DurationKey(seconds) : null;

    /// <summary>The needed duration; null if the runs are long enough. It is in the scenario file's time, which is real
    /// in an upgrade study and simulated otherwise.</summary>
    /// <param name="unrecovered">Further samples whose runs should last until they have recovered.</param>
    public static double? ComputeSeconds(ScenarioResult result, params SamplePeriods[] unrecovered)
    {
        double? windowEndSeconds = UnreachedWindowEnd(result);
        // A run can only guess how long its rollout would have taken, whereas the plan knows.
        double? secondsForPeriods = MissingPeriods.FindAll(result).Concat(UnfinishedRollouts(result))
            .Concat(unrecovered).Where(sample => windowEndSeconds is null || !sample.HasUnfinishedRollout)
            .Select(sample => sample.NeededSeconds)
            .Append(ShortTailText.NeededSeconds(result)).Max();
        double compression = result.IsUpgradeStudy ? result.TimeCompression?.Factor ?? 1 : 1;
        double?[] needs =
            [windowEndSeconds, secondsForPeriods * compression, result.Problems.Max(problem => problem.NeededSeconds)];
        // A sweep's need comes last, as it is computed from the findings, which may in turn quote this duration.
        return needs.Max() ?? new UnjudgedLevels(result).NeededSeconds();
    }

    /// <summary>Whether the results need longer runs before they need more seeds.</summary>
    public static bool IsNeededBeforeMoreSeeds(ScenarioResult result) => UnreachedWindowEnd(result) is not null
        || MissingPeriods.FindAll(result).Concat(UnfinishedRollouts(result)).Any()
        || new UnjudgedLevels(result).NeededSeconds() is not null;

    /// <summary>Whether runs ended before their observation window or their rollout did.</summary>
    public static bool CutsPlanShort(ScenarioResult result) =>
        UnreachedWindowEnd(result) is not null
        || MissingPeriods.FindAll(result).Any(sample => sample.HasUnfinishedRollout);

    /// <summary>The end of the divergence window, if runs ended before it.</summary>
    private static double? UnreachedWindowEnd(ScenarioResult result)
    {
        if (result.Divergence is not { Window: { LastHeight: null, Until: var end } } divergence) return null;
        if (divergence.Arms.All(arm => arm.EndedEarlyAt is null)) return null;
        return end.TotalSeconds / (result.IsUpgradeStudy ? 1 : divergence.Compression?.Factor ?? 1);
    }

    private static IEnumerable<SamplePeriods> UnfinishedRollouts(ScenarioResult result) =>
        result.Decision is not { SetsWithUnfinishedRollout: [_, ..] sets } ? []
            : SamplePeriods.FindAll(result).Where(sample => sample.HasUnfinishedRollout && sets.Contains(sample.Set));

    /// <summary>The advice if runs are too short for a high quantile in the table or in a limit; otherwise
    /// null.</summary>
    public static string? AdviceOnTails(ScenarioResult result)
    {
        if (ShortTailText.FindAll(result) is []) return null;
        if (ShortTailText.NeededSeconds(result) is null)
            return "Some runs stalled, so longer runs will show longer waits.";
        return $"For the slowest transactions, write {FormatKey(result)} in the scenario.";
    }
}
