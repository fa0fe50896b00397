using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>The commands that write into the folder of a scenario.</summary>
[Flags]
internal enum ReportingCommands
{
    None = 0,
    Run = 1,
    Compare = 2,
    Sensitivity = 4,
    Robustness = 8,
    RunAndCompare = Run | Compare,
    Every = Run | Compare | Sensitivity | Robustness,
}

/// <summary>Everything that evaluation yields for one scenario: the result, and the data behind its tables and plots.
/// Exporters only format it.</summary>
/// <param name="Result">The typed result.</param>
/// <param name="Runs">The underlying runs, baseline first.</param>
internal sealed record ScenarioOutcome(ScenarioResult Result, IReadOnlyList<Measurement> Runs)
{
    public const string SummaryFile = "summary.md";

    public ReportingCommands Command { get; init; } = ReportingCommands.Run;

    /// <summary>The runs from which the outcome was computed, with their plan; null for runs of another build.
    /// </summary>
    public ScenarioRuns? Source { get; init; }

    /// <summary>The rows of all-runs.csv; null if <see cref="Source"/> or <see cref="Runs"/> has all of them.</summary>
    public IReadOnlyList<RunRow>? Rows { get; init; }

    /// <summary>The statistical comparison of the sets; null if none were compared.</summary>
    public StudyComparison? Comparison { get; init; }

    public MapStudy? Map { get; init; }

    public GridStudy? Grid { get; init; }

    public SensitivityStudy? Sensitivity { get; init; }

    public RobustnessStudy? Robustness { get; init; }

    /// <summary>How each scenario condition changes each primary metric.</summary>
    public IReadOnlyList<CostStudy> Costs { get; init; } = [];

    /// <summary>The inputs of divergence.md: its result (null without an upgrade) and the runs of all sets.</summary>
    public (ScenarioResult? Result, IReadOnlyList<Measurement> Runs) DivergenceReport { get; init; } = (null, Runs);

    /// <summary>The metrics that the user chose for the terminal and the plot; null for the usual ones.</summary>
    public Predicate<MetricDefinition>? SelectedMetrics { get; init; }

    /// <summary>Tables that replace the whole content of the main Markdown report; null for none.</summary>
    public IReadOnlyList<SummaryTable>? Tables { get; init; }

    /// <summary>A line printed after the scenario's conclusion; empty for none.</summary>
    public string Remark { get; init; } = "";

    /// <summary>
    /// Lines for standard error: missed expectations and reversed verdicts. The command fails if there are any.
    /// </summary>
    public IReadOnlyList<string> FailureMessages { get; init; } = [];

    /// <summary>The run that is most worth replaying; null for none.</summary>
    public RunKey? Example { get; init; }

    /// <summary>The runs of the base case, with their inputs if those are known.</summary>
    public IEnumerable<(Measurement Run, RunSpec? Spec)> RunsWithSpecs
    {
        get
        {
            var specs = (Source?.Completed ?? []).ToDictionary(completed => completed.Run.Key,
                completed => completed.Run.Spec);
            return Runs.Select(run => (run, specs.GetValueOrDefault(run.Key)));
        }
    }

    /// <summary>The main Markdown report.</summary>
    public string ReportFile => this switch
    {
        { Command: not ReportingCommands.Run } => $"{Command.ToString().ToLowerInvariant()}.md",
        { Source.Scenario.Map: not null } => "map.md",
        { Source.Scenario.HasOrderings: true } => "limitations.md",
        { Source.Scenario.Grid: not null, Result.RareCause: null } => "grid.md",
        _ => Result.IsUpgradeStudy ? "divergence.md" : SummaryFile,
    };

    /// <summary>Whether the outcome's runs come from several model variants.</summary>
    public bool HasVariants => Command is ReportingCommands.Sensitivity or ReportingCommands.Robustness;

    /// <summary>Whether a file with one row per run is written: by <c>run</c>, and by <c>compare</c> for an upgrade
    /// study.</summary>
    public bool HasRunsFile =>
        Runs.Count > 0 && !HasVariants && (Command is ReportingCommands.Run || Result.IsArmStudy);
}

/// <summary>Writes outcomes in one format.</summary>
internal interface IExporter
{
    void Export(ScenarioOutcome outcome);
}
