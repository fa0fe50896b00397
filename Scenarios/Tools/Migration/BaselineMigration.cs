using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Regression;

namespace FlowSim.Scenarios;

/// <summary>Reads the baselines of every release as today's. They have today's tables, but name no release.</summary>
internal static class BaselineMigration
{
    /// <summary>The first format. Its digests also covered no-op messages, so they cannot be compared with current
    /// ones.</summary>
    public const string Format1 = "flowsim baseline 1";

    /// <summary>The format up to release 0.12.0.</summary>
    public const string Format2 = "flowsim baseline 2";

    /// <param name="format">The file's first line.</param>
    public static Baseline Migrate(string format, Baseline stored)
    {
        if (format is not (Format1 or Format2)) return stored;
        IEnumerable<BaselineRun> runs =
            from set in stored.Runs.GroupBy(run => run.Key with { Seed = 0 }) // All seeds of a set.
            let release = InferRelease([.. set], stored.KnownMetrics)
            let plan = set.First().PlanLines.Select(StoredPlanText.InCurrentWording).ToArray()
            from run in set
            select run with { Release = release, PlanLines = plan, IsDigestOld = run.IsDigestOld || format is Format1 };
        return stored with { Runs = [.. runs] };
    }

    /// <summary>Whether a run halted, in a baseline from before 0.7.0, which does not say; null if unknown. A halt
    /// shows as censoring: of the counts of timeouts and restarts if finalization halted, and of the sealing downtime
    /// if a stall never ended.</summary>
    public static bool? InferHalt(BaselineRun run)
    {
        string[] metrics =
            [ViewTimes.LocalTimeouts.Name, DivergenceMetrics.Restarts.Name, DivergenceMetrics.SealingDowntime.Name];
        CensoredValue[] haltIndicators =
            [.. metrics.Where(run.MetricValues.ContainsKey).Select(name => run.MetricValues[name])];
        return haltIndicators is [] ? null : haltIndicators.Any(value => value.Censoring != CensoringKind.None);
    }

    /// <summary>The latest release that can have written a set's runs, told by what they store. Only releases that
    /// redefined a metric are told apart.</summary>
    private static Version InferRelease(BaselineRun[] set, IReadOnlyList<string> knownMetrics)
    {
        if (set.Any(run => run.EndsHalted is not null))
            return new Version(knownMetrics.Contains(RunPeriods.RecoveryLength) ? "0.12.0" : "0.8.0");
        if (CheckScope.TagsOf(set[0]) is not null) return new Version("0.6.0");
        return new Version(knownMetrics.Contains(CollectionWatch.LongestOutage.Name) ? "0.5.0" : "0.4.0");
    }
}
