using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Checking;

/// <summary>The result of a regression check: the current runs compared with the baseline.</summary>
/// <param name="File">The scenario file's path, as the user typed it.</param>
/// <param name="Night">The date of the check.</param>
/// <param name="Runs">Every run of the file or the baseline.</param>
/// <param name="Moved">Metrics that changed by more than their equivalence margins.</param>
/// <param name="Missed">A line for each expectation that is missed and was not when the baseline was accepted.</param>
public sealed record Check(string File, DateOnly Night, Baseline Baseline, IReadOnlyList<ComparedRun> Runs,
    IReadOnlyList<MovedFigure> Moved, IReadOnlyList<RunNote> Missed)
{
    /// <summary>
    /// A line for each run with a new (date-derived) seed that fails the check by a halt, a fork, an invariant
    /// violation, or symptoms or divergence that <c>expect</c> forbids. Halts that the scenario allows are left out. So
    /// are known failures, which occur with every seed of the scenario file.
    /// </summary>
    public IReadOnlyList<RunNote> Found { get; init; } = [];

    /// <summary>The story of the worst run that newly fails the check with a harm; null if none does.</summary>
    internal (RunKey Run, Func<int?, IReadOnlyList<string>> LinesAtWidth)? Story { get; init; }

    /// <summary>The finished runs with new seeds. Only those in <see cref="Found"/> fail the check.</summary>
    internal IReadOnlyList<NewRun> NewRuns { get; init; } = [];

    /// <summary>The runs with new seeds that have no result.</summary>
    internal IReadOnlyList<RunKey> Unfinished { get; init; } = [];

    /// <summary>Each scenario's history, including this check; empty if this check could not be added.</summary>
    internal IReadOnlyList<ScenarioHistory> History { get; init; } = [];

    /// <summary>Notes on skipped or replaced history files, on a new history, and on unfinished pooled runs.</summary>
    internal IReadOnlyList<string> HistoryNotes { get; init; } = [];

    /// <summary>A line for each run that has no result.</summary>
    public IReadOnlyList<RunNote> Failed { get; init; } = [];

    /// <summary>Changes in halts, incorrect seals and divergence, the gravest first. They lead every report.</summary>
    internal IReadOnlyList<SafetyChange> Safety { get; init; } = [];

    /// <summary>Every expectation and limit, in each set.</summary>
    internal IReadOnlyList<CheckedBound> Bounds { get; init; } = [];

    /// <summary>The warnings and notes about runs with the file's seeds. They do not affect the verdict.</summary>
    internal IReadOnlyList<(string Scenario, ResultFinding Finding)> Findings { get; init; } = [];

    /// <summary>The findings on expectations that the selected variant skips, one for each.</summary>
    internal IReadOnlyList<(string Scenario, ResultFinding Finding)> Skipped =>
        [.. Findings.Where(one => one.Finding.Evidence.Cause is PlanCaveat.SkippedExpectation)];

    /// <summary>Why the check is incomplete and has no verdict; null if it is complete.</summary>
    public string? Unjudged { get; init; }

    /// <summary>A line for each scenario with a <c>tune</c> search, which a check does not repeat.</summary>
    internal IReadOnlyList<string> Searches { get; init; } = [];

    /// <summary>
    /// Whether any run changed in a <c>rare-cause</c> study, whose seeds are a stratified sample. <see cref="Moved"/>
    /// omits such studies.
    /// </summary>
    internal bool HasScreenedChanges { get; init; }

    /// <summary>The command-line options that make a suggested command select the same runs.</summary>
    internal string Options { get; init; } = "";

    /// <summary>The edits to the scenario file since the last passing check, if a copy was saved then.</summary>
    public IReadOnlyList<string> Edits { get; init; } = [];

    /// <summary>
    /// A line for each verdict that a model variant reverses or may reverse. Omits the reversals that the baseline
    /// accepts and those in <c>Rejudged</c>.
    /// </summary>
    public IReadOnlyList<string> Turned { get; init; } = [];

    internal ILookup<string, string>? TurnedByScenario { get; init; }

    /// <summary>
    /// A line for each verdict that a model variant now reverses although the runs are unchanged. The cause is this
    /// build's evaluation, so these lines do not count as changes.
    /// </summary>
    public IReadOnlyList<string> Rejudged { get; init; } = [];

    /// <summary>For each changed run, the date since which it has had its current digest, if known.</summary>
    public IReadOnlyDictionary<RunKey, DateOnly> Since { get; init; } = new Dictionary<RunKey, DateOnly>();

    /// <summary>
    /// Report lines that say where the trace of run <see cref="Asked"/> first differs between this build and an older
    /// one; empty without an older build.
    /// </summary>
    public IReadOnlyList<string> Beginning { get; init; } = [];

    /// <summary>
    /// Of the changed runs with unedited inputs, the one whose trace differs earliest; null if there is none.
    /// </summary>
    public ComparedRun? First => Runs.Where(run => run is { Before: not null, Now: not null, IsAskedOtherwise: false }
            && run.HostChange is not { IsCertain: true } && (run.HasParted || run.Recounted.Count > 0))
        .MinBy(run => run.HasParted ? run.PartedBefore?.Value ?? ulong.MaxValue - 1 : ulong.MaxValue);

    /// <summary>
    /// The run to replay with an older build: <see cref="First"/>, or else a changed run with edited inputs, since the
    /// new build may have contributed to its change.
    /// </summary>
    public ComparedRun? Asked => First
        ?? Runs.FirstOrDefault(run => run is { Now: not null, IsAskedOtherwise: true, IsUnchanged: false });

    public IReadOnlyList<ComparedRun> Changed => [.. Runs.Where(run => !run.IsUnchanged)];

    /// <summary>Whether the check passed. No baseline can accept a symptom or a violation for which an expectation is
    /// not met.</summary>
    public bool IsUnchanged => Unjudged is null && !HasChanged && Found.Count == 0
        && !Runs.Any(run => run.Now?.Unexpected.Count > 0) && !Bounds.Any(bound => bound.HasViolation);

    /// <summary>Whether any run or verdict differs from the baseline.</summary>
    public bool HasChanged => Changed.Count > 0 || Turned.Count > 0;
}

/// <summary>Reasons for an incomplete check. These values are part of the released <c>check.json</c> format;
/// <see cref="Text"/> gives the wording for users.</summary>
internal static class Incomplete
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

/// <summary>One run, compared with the baseline.</summary>
/// <param name="Before">The accepted result; null for a new run.</param>
/// <param name="Now">The current result; null for a run that is no longer in the file, or lost the check's tag.</param>
/// <param name="Recounted">Metrics whose values differ.</param>
/// <param name="IsAskedOtherwise">Whether the run's inputs (parameters or scenario) were edited.</param>
public sealed record ComparedRun(
    RunLine? Before, RunLine? Now, IReadOnlyList<string> Recounted, bool IsAskedOtherwise)
{
    /// <summary>
    /// True if it is unknown whether an edit of the scenario file or a new FlowSim release changed the run. Releases
    /// can expand the same <c>upgrade-study</c> into different runs, and old baselines have no hash of the YAML to
    /// reveal an edit.
    /// </summary>
    internal bool IsCauseUnknown { get; init; }

    /// <summary>The change in the code of the run's own rules; null for none.</summary>
    internal HostChange? HostChange { get; init; }

    /// <summary>The tag that selects the check's runs, if this run's scenario no longer has it.</summary>
    internal string? LostTag { get; init; }

    public RunKey Key => (Now ?? Before)!.Key;

    /// <summary>Whether the trace digest differs from the baseline's.</summary>
    public bool HasParted => Before is { IsDigestOld: false } && Now is not null && Before.Digest != Now.Digest;

    /// <summary>Failures of this run that the baseline does not have.</summary>
    public IEnumerable<string> NewlyWrong => (Now?.Wrong ?? []).Where(word => Before?.Is(word) != true);

    /// <summary>Failures in the baseline that no longer occur.</summary>
    public IEnumerable<string> NoLongerWrong =>
        Before is null || Now is null ? [] : Before.Wrong.Where(word => !Now.Is(word));

    /// <summary>Whether the run's failures differ from the accepted ones.</summary>
    public bool IsOtherwiseWrong => NewlyWrong.Concat(NoLongerWrong).Any();

    public bool IsUnchanged => Before is not null && Now is not null
        && !HasParted && !IsOtherwiseWrong && Recounted.Count == 0;

    /// <summary>The first checkpoint at which the traces differ; null if they agree at all checkpoints.</summary>
    public View? PartedBefore => Before!.Checkpoints.Zip(Now!.Checkpoints)
        .Where(pair => pair.First != pair.Second).Select(pair => (View?)pair.First.View).FirstOrDefault();

    /// <summary>Pairs the current runs with the baseline's.</summary>
    /// <remarks>
    /// Runs are matched by name, even if their inputs changed. A run with a new name is matched against the removed
    /// runs by its inputs or, since another build may hash inputs differently, by its digest.
    /// </remarks>
    /// <param name="tonight">The current results.</param>
    /// <param name="asked">The keys of all planned runs, including those without a result.</param>
    /// <param name="isMeant">Whether a scenario is selected. Runs of other scenarios do not count as removed.</param>
    public static IReadOnlyList<ComparedRun> Of(
        Baseline baseline, Baseline tonight, IReadOnlySet<RunKey> asked, Predicate<string> isMeant)
    {
        Dictionary<RunKey, RunLine> byKey = baseline.Runs.ToDictionary(run => run.Key);
        List<RunLine> gone = [.. baseline.Runs.Where(run => isMeant(run.Key.Scenario) && !asked.Contains(run.Key))];
        HashSet<string> known = [.. baseline.Metrics];
        bool isSameFile = baseline.Files == tonight.Files;
        List<ComparedRun> compared = [];
        foreach (RunLine now in tonight.Runs)
        {
            if (!byKey.TryGetValue(now.Key, out RunLine? before))
            {
                before = gone.Find(run => run.Key.Seed == now.Key.Seed && run.HasInputsOf(now))
                    ?? gone.Find(run => run.Key.Seed == now.Key.Seed && run.Digest == now.Digest)
                    ?? gone.Find(run => run.Key.Seed == now.Key.Seed && now.IsOfStudy && IsSameArm(run.Key, now.Key));
                if (before is not null) gone.Remove(before);
            }

            string[] differing = before is null ? [] : Differing(before, now, known);
            // A changed expected downtime may mean an edit even if this run's inputs are the same: that metric also
            // depends on the probabilities and runs of the scenario's conditions.
            bool mayBeEdited = before is not null && !isSameFile
                && (!before.HasInputsOf(now) || differing.Contains(WindowMetrics.Downtime.Name))
                && !(before.Written is { } written && written == (now.Written ?? ""));
            bool isUnknown = mayBeEdited && before!.Written is null && now.IsOfStudy;
            compared.Add(new ComparedRun(before, now, differing, mayBeEdited && !isUnknown)
            {
                IsCauseUnknown = isUnknown,
                HostChange = HostChange.Between(before, now, mayBeEdited),
            });
        }

        return [.. compared, .. gone.Select(run => new ComparedRun(run, null, [], IsAskedOtherwise: false))];
    }

    /// <summary>
    /// Whether two sets of an upgrade study have the same strategy. Ignores the share of affected chunks at the end of
    /// their names, which an edit may change.
    /// </summary>
    private static bool IsSameArm(RunKey one, RunKey other) => one.Scenario == other.Scenario
        && ScenarioGrid.StoredStrategy(one.Set) is { } strategy
        && strategy == ScenarioGrid.StoredStrategy(other.Set);

    private static string[] Differing(RunLine before, RunLine now, HashSet<string> known) =>
    [
        .. before.Figures.Keys.Union(now.Figures.Keys.Where(known.Contains))
            .Where(metric => before.Figures.TryGetValue(metric, out Bounded was)
                != now.Figures.TryGetValue(metric, out Bounded value) || was != value)
            .Where(metric => !RedefinedMetrics.Has(metric, before, now, known)),
    ];
}

/// <summary>A report line about one run.</summary>
public sealed record RunNote(RunKey Run, string Line)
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
/// <param name="Claim">The verdict of the paired test.</param>
/// <param name="MoreSeeds">
/// The estimated number of further seeds that a verdict needs; null if there is a verdict, or too many are needed.
/// </param>
public sealed record MovedFigure(string Scenario, string Set, MetricDefinition Metric, Estimate Before, Estimate Now,
    Estimate Difference, double? Margin, Claim Claim, int? MoreSeeds)
{
    /// <summary>Whether the metric is primary in its scenario.</summary>
    internal bool IsPrimary { get; init; }

    /// <summary>The medians of the absolute values, for a metric whose optimum is 0; otherwise null.</summary>
    internal (Estimate Before, Estimate Now)? Absolute { get; init; }

    /// <summary>The baseline and current values that <see cref="Difference"/> refers to.</summary>
    internal (Estimate Before, Estimate Now) Compared => Absolute ?? (Before, Now);

    internal double InMargins => Margin > 0 ? Math.Abs(Difference.Value) / Margin.Value : 0;

    /// <summary>
    /// Whether a primary, headline or failure metric probably worsened: the confidence interval of its change excludes
    /// 0, although the test calls it neither better, worse nor equivalent. The multiple-testing adjustment guards
    /// against false gains and must not hide a loss.
    /// </summary>
    internal bool IsLikelyLoss => Claim is Claim.Undecided or Claim.Incomplete or Claim.Differs
        && Metric.Criterion.IsHigherGood is { } isHigherGood && (IsPrimary || Metric.IsHeadline || Metric.IsTrouble)
        && Difference is { HasInterval: true } && (isHigherGood ? Difference.High < 0 : Difference.Low > 0);

    /// <summary>The verdict in every format for people. JSON keeps the names of <see cref="CompareTable"/>.</summary>
    internal string Verdict => Claim switch
    {
        _ when IsLikelyLoss => "likely worse",
        Claim.Undecided => "inconclusive",
        Claim.Incomplete => "censored",
        _ => CompareTable.Name(Claim),
    };

    /// <summary>
    /// All changed metrics, the primary ones first. Within each group, significantly worse metrics come first, then
    /// probably worse ones. The remaining sort keys are: verdict, divergence-window metrics first, headline metrics
    /// first, catalogue order.
    /// </summary>
    /// <param name="criteria">The comparison criteria, by scenario.</param>
    public static IReadOnlyList<MovedFigure> Of(
        IReadOnlyList<ComparedRun> runs, IReadOnlyDictionary<string, Criteria> criteria) =>
        new ChangeTests(runs, criteria).Moved;
}
