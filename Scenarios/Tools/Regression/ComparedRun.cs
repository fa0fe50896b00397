using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Regression;

/// <summary>One run, compared with the baseline.</summary>
/// <param name="Before">The accepted result; null for a new run.</param>
/// <param name="Now">The current result; null for a run that is no longer in the file, or lost the check's tag.</param>
/// <param name="DifferingMetrics">Metrics whose values differ.</param>
/// <param name="HasOtherInputs">Whether the run's inputs (parameters or scenario) were edited.</param>
internal sealed record ComparedRun(
    BaselineRun? Before, BaselineRun? Now, IReadOnlyList<string> DifferingMetrics, bool HasOtherInputs)
{
    /// <summary>
    /// True if it is unknown whether an edit of the scenario file or a new FlowSim release changed the run. Releases
    /// can expand the same <c>upgrade-study</c> into different runs, and old baselines have no hash of the YAML to
    /// reveal an edit.
    /// </summary>
    internal bool IsCauseUnknown { get; init; }

    /// <summary>A change in the code of the user's C# rules that the run uses; null for none.</summary>
    internal HostChange? HostChange { get; init; }

    /// <summary>The tag that selects the check's runs, if this run's scenario no longer has it.</summary>
    internal string? LostTag { get; init; }

    public RunKey Key => (Now ?? Before)!.Key;

    /// <summary>Whether the trace digest differs from the baseline's.</summary>
    public bool HasOtherTrace => Before is { IsDigestOld: false } && Now is not null && Before.Digest != Now.Digest;

    /// <summary>Failures of this run that the baseline does not have.</summary>
    public IEnumerable<string> NewFailures => (Now?.FailureCodes ?? []).Where(code => Before?.HasFailure(code) != true);

    /// <summary>Failures in the baseline that no longer occur.</summary>
    public IEnumerable<string> ResolvedFailures =>
        Before is null || Now is null ? [] : Before.FailureCodes.Where(code => !Now.HasFailure(code));

    /// <summary>Whether the run's failures differ from the accepted ones.</summary>
    public bool HasOtherFailures => NewFailures.Concat(ResolvedFailures).Any();

    public bool IsUnchanged => Before is not null && Now is not null
        && !HasOtherTrace && !HasOtherFailures && DifferingMetrics.Count == 0;

    /// <summary>The first checkpoint at which the traces differ; null if they agree at all checkpoints.</summary>
    public View? FirstDifferingCheckpoint => Before!.Checkpoints.Zip(Now!.Checkpoints)
        .Where(pair => pair.First != pair.Second).Select(pair => (View?)pair.First.View).FirstOrDefault();

    /// <summary>Pairs the current runs with the baseline's.</summary>
    /// <remarks>
    /// Runs are matched by name, even if their inputs changed. A run with a new name is matched against the removed
    /// runs by its inputs or, since another build may hash inputs differently, by its digest.
    /// </remarks>
    /// <param name="currentResults">The current results.</param>
    /// <param name="requested">The keys of all planned runs, including those without a result.</param>
    /// <param name="isSelected">Whether a scenario is selected. Runs of other scenarios do not count as
    /// removed.</param>
    public static IReadOnlyList<ComparedRun> Pair(
        Baseline baseline, Baseline currentResults, IReadOnlySet<RunKey> requested, Predicate<string> isSelected)
    {
        Dictionary<RunKey, BaselineRun> byKey = baseline.Runs.ToDictionary(run => run.Key);
        List<BaselineRun> removed =
            [.. baseline.Runs.Where(run => isSelected(run.Key.Scenario) && !requested.Contains(run.Key))];
        HashSet<string> baselineMetrics = [.. baseline.KnownMetrics];
        bool isSameFile = baseline.FilesHash == currentResults.FilesHash;
        List<ComparedRun> compared = [];
        foreach (BaselineRun current in currentResults.Runs)
        {
            if (!byKey.TryGetValue(current.Key, out BaselineRun? before))
            {
                before = FindRenamed(current, removed);
                if (before is not null) removed.Remove(before);
            }

            string[] differing = before is null ? [] : FindDifferingMetrics(before, current, baselineMetrics);
            // A changed expected downtime may mean an edit even if this run's inputs are the same: that metric also
            // depends on the probabilities and runs of the scenario's conditions.
            bool mayBeEdited = before is not null && !isSameFile && !HasSameYaml(before, current)
                && (!before.HasInputsOf(current) || differing.Contains(WindowMetrics.Downtime.Name));
            bool isUnknown = mayBeEdited && before!.YamlHashLine is null && current.BelongsToStudy;
            compared.Add(new ComparedRun(before, current, differing, HasOtherInputs: mayBeEdited && !isUnknown)
            {
                IsCauseUnknown = isUnknown,
                HostChange = HostChange.Between(before, current, mayBeEdited),
            });
        }

        return [.. compared, .. removed.Select(run => new ComparedRun(run, Now: null, [], HasOtherInputs: false))];
    }

    private static BaselineRun? FindRenamed(BaselineRun now, List<BaselineRun> removed)
    {
        List<BaselineRun> sameSeed = removed.FindAll(run => run.Key.Seed == now.Key.Seed);
        return sameSeed.Find(run => run.HasInputsOf(now))
            ?? sameSeed.Find(run => run.Digest == now.Digest)
            ?? sameSeed.Find(run => now.BelongsToStudy && IsSameArm(run.Key, now.Key));
    }

    private static bool HasSameYaml(BaselineRun before, BaselineRun now) =>
        before.YamlHashLine is not null && before.YamlHashLine == now.YamlHashLine;

    /// <summary>
    /// Whether two sets of an upgrade study have the same strategy. Ignores the share of affected chunks at the end of
    /// their names, which an edit may change.
    /// </summary>
    private static bool IsSameArm(RunKey key, RunKey other) => key.Scenario == other.Scenario
        && ScenarioGrid.StoredStrategy(key.Set) is { } strategy
        && strategy == ScenarioGrid.StoredStrategy(other.Set);

    private static string[] FindDifferingMetrics(BaselineRun before, BaselineRun now,
        HashSet<string> baselineMetrics) =>
    [
        .. before.MetricValues.Keys.Union(now.MetricValues.Keys.Where(baselineMetrics.Contains))
            .Where(metric => before.MetricValues.TryGetValue(metric, out CensoredValue was)
                != now.MetricValues.TryGetValue(metric, out CensoredValue value) || was != value)
            // A period's metric exists only while the scenario names it, so its absence on one side is no change.
            .Where(metric => !RunPeriods.IsMetricByPeriod(metric)
                || (before.MetricValues.ContainsKey(metric) && now.MetricValues.ContainsKey(metric)))
            .Where(metric => !RedefinedMetrics.WasRedefined(metric, before, now)),
    ];
}

internal static class RunKeyExtensions
{
    /// <summary>The key that all runs of a scenario's parameter set share.</summary>
    public static RunKey WithoutSeed(this RunKey run) => run with { Seed = 0 };
}
