using FlowSim.Analysis.Metrics;

namespace FlowSim.Scenarios.Regression;

/// <summary>The date and reason of a <c>check --accept</c>.</summary>
internal sealed record Acceptance(DateOnly Date, string Reason);

/// <summary>The last accepted results of a scenario file.</summary>
/// <param name="Acceptances">The acceptances, oldest first.</param>
/// <param name="FilesHash">Hash of the scenario file and the files that it references.</param>
/// <param name="ReversalKeys">A line for each verdict that a model variant reverses or may reverse.</param>
/// <param name="Runs">A line per run, in the order of the plan.</param>
/// <param name="KnownMetrics">All metrics that the build knew, so that a metric added later is not a change. Of the
/// rates, only those that a scenario names.</param>
internal sealed record Baseline(IReadOnlyList<Acceptance> Acceptances, string FilesHash,
    IReadOnlyList<string> ReversalKeys,
    IReadOnlyList<BaselineRun> Runs, IReadOnlyList<string> KnownMetrics)
{
    /// <summary>The empty baseline.</summary>
    public static readonly Baseline None =
        new(Acceptances: [], FilesHash: "-", ReversalKeys: [], Runs: [], KnownMetrics: []);

    /// <summary>The path of a scenario file's baseline.</summary>
    public static string PathOf(string scenarioFile) => Path.ChangeExtension(scenarioFile, "baseline");

    /// <summary>Accepts the current results of the selected scenarios, and keeps the other scenarios' accepted
    /// runs.</summary>
    /// <param name="isSelected">Whether a scenario is selected.</param>
    public Baseline WithAccepted(Baseline current, Predicate<string> isSelected, Acceptance acceptance)
    {
        BaselineRun[] unselectedRuns = [.. Runs.Where(run => !isSelected(run.Key.Scenario))];
        // After a partial acceptance, the kept runs still date from the old file and the old build's metrics.
        return current with
        {
            Acceptances = [.. Acceptances, acceptance],
            ReversalKeys =
                [.. ReversalKeys.Where(line => !isSelected(ScenarioOfReversal(line))), .. current.ReversalKeys],
            FilesHash = unselectedRuns.Length == 0 ? current.FilesHash : FilesHash,
            Runs = [.. unselectedRuns, .. current.Runs],
            KnownMetrics = unselectedRuns.Length == 0 ? current.KnownMetrics
                : [.. KnownMetrics.Union(current.KnownMetrics.Where(IsOnRequest))],
        };
    }

    /// <summary>Whether a baseline has a metric only if a scenario names it.</summary>
    internal static bool IsOnRequest(string metric) =>
        MetricCatalogue.IsOnRequest(metric) || PeriodMetrics.Find(metric) is not null
        || RequestedPeriods.Contains(metric);

    private static string ScenarioOfReversal(string reversalKey) => reversalKey.Split(": ")[0];
}
