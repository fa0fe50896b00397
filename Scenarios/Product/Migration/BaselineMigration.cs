using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Regression;

namespace FlowSim.Scenarios;

/// <summary>Reads the baselines of every release as today's. They have today's tables, but name no release.</summary>
internal static class BaselineMigration
{
    /// <summary>Its digests also covered no-op messages, so they cannot be compared with current ones.</summary>
    public const string First = "flowsim baseline 1";

    public const string UpTo0120 = "flowsim baseline 2";

    /// <param name="format">The file's first line.</param>
    public static Baseline Migrate(string format, Baseline stored)
    {
        if (format is not (First or UpTo0120)) return stored;
        IEnumerable<BaselineRun> runs =
            from set in stored.Runs.GroupBy(run => run.Key with { Seed = 0 })
            let release = InferRelease([.. set], stored.Metrics)
            let plan = set.First().Plan.Select(StoredPlanText.Current).ToArray()
            from run in set
            select run with { Release = release, Plan = plan, IsDigestOld = run.IsDigestOld || format is First };
        return stored with { Runs = [.. runs] };
    }

    /// <summary>What stands for a halt in a baseline of a release before 0.7.0: only a halt of finalization censors the
    /// counts of timeouts and restarts, and only an open stall censors the sealing downtime.</summary>
    public static bool? InferHalt(BaselineRun run)
    {
        CensoredValue[] telling = [.. ((string[])[ViewTimes.LocalTimeouts.Name, DivergenceMetrics.Restarts.Name,
            DivergenceMetrics.SealingLost.Name]).Where(run.Figures.ContainsKey).Select(name => run.Figures[name])];
        return telling is [] ? null : telling.Any(value => value.Censoring != CensoringKind.None);
    }

    /// <summary>The last release that can have accepted a set, among those that redefined a metric.</summary>
    /// <param name="known">The metrics that the release had.</param>
    private static Version InferRelease(BaselineRun[] set, IReadOnlyList<string> known)
    {
        if (set.Any(run => run.EndsHalted is not null))
            return new Version(known.Contains(RunPeriods.RecoveryLength) ? "0.12.0" : "0.8.0");
        if (CheckScope.TagsOf(set[0]) is not null) return new Version("0.6.0");
        return new Version(known.Contains(CollectionWatch.Longest.Name) ? "0.5.0" : "0.4.0");
    }
}
