using FlowSim.Analysis.Metrics;

namespace FlowSim.Scenarios.Regression;

/// <summary>The date and reason of a <c>check --accept</c>.</summary>
internal sealed record Acceptance(DateOnly Date, string Why);

/// <summary>The last accepted results of a scenario file.</summary>
/// <param name="Accepted">The acceptances, oldest first.</param>
/// <param name="Files">Hash of the scenario file and the files that it references.</param>
/// <param name="Turned">A line for each verdict that a model variant reverses or may reverse.</param>
/// <param name="Runs">A line per run, in the order of the plan.</param>
/// <param name="Metrics">All metrics that the build knew, so that a metric added later is not a change. Of the rates,
/// only those that a scenario names.</param>
internal sealed record Baseline(IReadOnlyList<Acceptance> Accepted, string Files, IReadOnlyList<string> Turned,
    IReadOnlyList<BaselineRun> Runs, IReadOnlyList<string> Metrics)
{
    /// <summary>The empty baseline.</summary>
    public static readonly Baseline None = new(Accepted: [], Files: "-", Turned: [], Runs: [], Metrics: []);

    /// <summary>The path of a scenario file's baseline.</summary>
    public static string PathOf(string scenarioFile) => Path.ChangeExtension(scenarioFile, "baseline");

    /// <summary>Accepts the current results of the selected scenarios and keeps those of the others.</summary>
    /// <param name="isMeant">Whether a scenario is selected.</param>
    public Baseline With(Baseline current, Predicate<string> isMeant, Acceptance acceptance)
    {
        BaselineRun[] others = [.. Runs.Where(run => !isMeant(run.Key.Scenario))];
        // After a partial acceptance, the kept runs still date from the old file and the old build's metrics.
        return current with
        {
            Accepted = [.. Accepted, acceptance],
            Turned = [.. Turned.Where(line => !isMeant(ScenarioOfReversal(line))), .. current.Turned],
            Files = others.Length == 0 ? current.Files : Files,
            Runs = [.. others, .. current.Runs],
            Metrics = others.Length == 0 ? current.Metrics
                : [.. Metrics.Union(current.Metrics.Where(IsOnRequest))],
        };
    }

    /// <summary>Whether a baseline has a metric only if a scenario names it.</summary>
    internal static bool IsOnRequest(string metric) =>
        MetricCatalogue.IsOnRequest(metric) || PeriodMetrics.Find(metric) is not null;

    private static string ScenarioOfReversal(string reversalKey) => reversalKey.Split(": ")[0];
}
