using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Regression;

/// <summary>The result of a regression check: the current runs compared with the baseline.</summary>
/// <param name="File">The scenario file's path, as the user typed it.</param>
/// <param name="Date">The date of the check.</param>
/// <param name="Runs">Every run of the file or the baseline.</param>
/// <param name="ChangedMetrics">Metrics that changed by more than their equivalence margins.</param>
/// <param name="NewlyMissed">A line for each expectation that is missed and was not when the baseline was
/// accepted.</param>
internal sealed record Check(string File, DateOnly Date, Baseline Baseline, IReadOnlyList<ComparedRun> Runs,
    IReadOnlyList<ChangedMetric> ChangedMetrics, IReadOnlyList<RunNote> NewlyMissed)
{
    /// <summary>
    /// A line for each run with a new (date-derived) seed that fails the check by a halt, a fork, an invariant
    /// violation, or symptoms or divergence that <c>expect</c> forbids. Halts that the scenario allows are left out. So
    /// are known failures, which occur with every seed of the scenario file.
    /// </summary>
    public IReadOnlyList<RunNote> NewSeedFailures { get; init; } = [];

    /// <summary>The worst run that newly fails the check with a halt, divergence or other symptom, and a function that
    /// tells its story at a terminal width; null if there is no such run.</summary>
    internal (RunKey Run, Func<int?, IReadOnlyList<string>> LinesAtWidth)? Story { get; init; }

    /// <summary>The finished runs with new seeds. Only those in <see cref="NewSeedFailures"/> fail the check.</summary>
    internal IReadOnlyList<NewSeedRun> NewSeedRuns { get; init; } = [];

    /// <summary>The runs with new seeds that have no result.</summary>
    internal IReadOnlyList<RunKey> UnfinishedNewSeeds { get; init; } = [];

    /// <summary>Each scenario's history, including this check; empty if this check could not be added.</summary>
    internal IReadOnlyList<ScenarioHistory> History { get; init; } = [];

    /// <summary>Notes on skipped or replaced history files, on a new history, and on unfinished pooled runs.</summary>
    internal IReadOnlyList<string> HistoryNotes { get; init; } = [];

    /// <summary>A line for each run that has no result.</summary>
    public IReadOnlyList<RunNote> RunsWithoutResult { get; init; } = [];

    /// <summary>Changes in halts, incorrect seals and divergence, the gravest first. They lead every report.</summary>
    internal IReadOnlyList<SafetyChange> SafetyChanges { get; init; } = [];

    /// <summary>Every expectation and limit, in each set.</summary>
    internal IReadOnlyList<CheckedBound> Bounds { get; init; } = [];

    /// <summary>The warnings and notes about runs with the file's seeds. They do not affect the verdict.</summary>
    internal IReadOnlyList<(string Scenario, ResultFinding Finding)> Findings { get; init; } = [];

    /// <summary>Why the check is incomplete and has no verdict; null if it is complete.</summary>
    public string? WhyIncomplete { get; init; }

    /// <summary>A line for each scenario with a <c>tune</c> search, which a check does not repeat.</summary>
    internal IReadOnlyList<string> SearchNotes { get; init; } = [];

    /// <summary>
    /// Whether any run changed in a <c>rare-cause</c> study, whose seeds are a stratified sample.
    /// <see cref="ChangedMetrics"/> omits such studies.
    /// </summary>
    internal bool HasRareCauseChanges { get; init; }

    /// <summary>The command-line options that make a suggested command select the same runs.</summary>
    internal string SelectionOptions { get; init; } = "";

    /// <summary>The edits to the scenario file since the last passing check, if a copy was saved then.</summary>
    public IReadOnlyList<string> Edits { get; init; } = [];

    /// <summary>
    /// A line for each verdict that a model variant reverses or may reverse. Omits the reversals that the baseline
    /// accepts and those in <c>ReevaluatedVerdicts</c>.
    /// </summary>
    public IReadOnlyList<string> ReversedVerdicts { get; init; } = [];

    /// <summary>The lines of <see cref="ReversedVerdicts"/>, by scenario.</summary>
    internal ILookup<string, string>? ReversalsByScenario { get; init; }

    /// <summary>
    /// A line for each verdict that a model variant now reverses although the runs are unchanged. The cause is this
    /// build's evaluation, so these lines do not count as changes.
    /// </summary>
    public IReadOnlyList<string> ReevaluatedVerdicts { get; init; } = [];

    /// <summary>For each changed run, the date since which it has had its current digest, if known.</summary>
    public IReadOnlyDictionary<RunKey, DateOnly> DigestSince { get; init; } = new Dictionary<RunKey, DateOnly>();

    /// <summary>
    /// Report lines that say where the trace of run <see cref="RunToReplay"/> first differs between this build and an
    /// older one; empty without an older build.
    /// </summary>
    public IReadOnlyList<string> FirstDifferenceLines { get; init; } = [];

    /// <summary>
    /// Of the changed runs with unedited inputs, the one whose trace differs earliest; null if there is none.
    /// </summary>
    public ComparedRun? EarliestDifferingRun => Runs
        .Where(run => run is { Before: not null, Now: not null, HasOtherInputs: false }
            && run.HostChange is not { IsCertain: true } && (run.HasOtherTrace || run.DifferingMetrics.Count > 0))
        // Traces that differ only after the last checkpoint come next to last, and runs with equal traces last.
        .MinBy(run => run.HasOtherTrace ? run.FirstDifferingCheckpoint?.Value ?? ulong.MaxValue - 1 : ulong.MaxValue);

    /// <summary>
    /// The run to replay with an older build: <see cref="EarliestDifferingRun"/>, or else a changed run with
    /// edited inputs, since the new build may have contributed to its change.
    /// </summary>
    public ComparedRun? RunToReplay => EarliestDifferingRun
        ?? Runs.FirstOrDefault(run => run is { Now: not null, HasOtherInputs: true, IsUnchanged: false });

    public IReadOnlyList<ComparedRun> ChangedRuns => [.. Runs.Where(run => !run.IsUnchanged)];

    /// <summary>Whether the check is complete, matches the baseline, and has no failure with a new seed. A symptom or
    /// invariant violation that leaves an expectation unmet fails it too, even if the baseline has the same.</summary>
    public bool HasPassed => WhyIncomplete is null && !HasChanged && NewSeedFailures.Count == 0
        && !Runs.Any(run => run.Now?.UnexpectedSymptoms.Count > 0) && !Bounds.Any(bound => bound.HasViolation);

    /// <summary>Whether any run or verdict differs from the baseline.</summary>
    public bool HasChanged => ChangedRuns.Count > 0 || ReversedVerdicts.Count > 0;
}

/// <summary>Reasons for an incomplete check. These values are part of the released <c>check.json</c> format;
/// <see cref="Text"/> gives the wording for users.</summary>
internal static class IncompleteReason
{
    public const string InternalError = "FlowSim is wrong, so this night is not judged";
    public const string RunsMissing = "not all runs were made, so this night is not judged";
    public const string SeedsMissing = "not all new seeds were tried, so this night is not judged";
    public const string ReportsMissing = "check incomplete: some reports were not written";

    public static string Text(string why) => why switch
    {
        InternalError => "check incomplete: internal error in FlowSim",
        RunsMissing => "check incomplete: some runs were not simulated",
        SeedsMissing => "check incomplete: some new seeds were not simulated",
        _ => why,
    };
}

/// <summary>A report line about one run.</summary>
internal sealed record RunNote(RunKey Run, string Line)
{
    /// <summary>Why a run has no result. The message for a lost worker already names the run.</summary>
    public static RunNote Of(FinishedRun failed) => new(failed.Run.Key,
        failed.Failure!.IsLost ? failed.Failure.Line : $"{failed.Run.Name}: {failed.Failure.Line}");
}

/// <summary>A metric that changed by more than its equivalence margin in a parameter set.</summary>
/// <param name="Before">The value in the baseline.</param>
/// <param name="Now">The current value.</param>
/// <param name="Difference">The typical paired difference per seed.</param>
/// <param name="Margin">The equivalence margin; null if there is none.</param>
/// <param name="VerdictKind">The verdict of the paired test.</param>
/// <param name="MoreSeeds">
/// The estimated number of further seeds that a verdict needs; null if there is a verdict, or too many are needed.
/// </param>
internal sealed record ChangedMetric(string Scenario, string Set, MetricDefinition Metric, Estimate Before,
    Estimate Now, Estimate Difference, double? Margin, VerdictKind VerdictKind, int? MoreSeeds)
{
    /// <summary>Whether the metric is primary in its scenario.</summary>
    internal bool IsPrimary { get; init; }

    /// <summary>The medians of the absolute values, for a metric whose optimum is 0; otherwise null.</summary>
    internal (Estimate Before, Estimate Now)? Absolute { get; init; }

    /// <summary>The baseline and current values that <see cref="Difference"/> refers to.</summary>
    internal (Estimate Before, Estimate Now) Compared => Absolute ?? (Before, Now);

    /// <summary>The size of the change, as a multiple of the equivalence margin; 0 without a margin.</summary>
    internal double ChangeInMargins => Margin > 0 ? Math.Abs(Difference.Value) / Margin.Value : 0;

    /// <summary>
    /// Whether a primary, headline or failure metric probably worsened: the confidence interval of its change excludes
    /// 0, although the test calls it neither better, worse nor equivalent. The multiple-testing adjustment guards
    /// against false gains and must not hide a loss.
    /// </summary>
    internal bool IsLikelyLoss
    {
        get
        {
            if (VerdictKind is not (VerdictKind.Undecided or VerdictKind.Incomplete or VerdictKind.Differs))
                return false;
            if (Metric.Criterion.IsHigherGood is not { } isHigherGood) return false;
            bool isImportant = IsPrimary || Metric.IsHeadline || Metric.IsTrouble;
            return isImportant && Difference is { HasInterval: true }
                && (isHigherGood ? Difference.High < 0 : Difference.Low > 0);
        }
    }

    /// <summary>The verdict as reports word it. check.json uses the names of <see cref="CompareTable"/>.</summary>
    internal string VerdictText => VerdictKind switch
    {
        _ when IsLikelyLoss => "likely worse",
        VerdictKind.Undecided => "inconclusive",
        VerdictKind.Incomplete => "censored",
        _ => CompareTable.Name(VerdictKind),
    };
}
