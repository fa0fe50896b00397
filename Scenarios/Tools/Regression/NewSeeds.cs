using System.Threading;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Regression;

/// <summary>Simulates every set with seeds derived from the date.</summary>
/// <remarks>These runs have no baseline. A seed is the date followed by a counter, so each run is reproducible.
/// </remarks>
/// <param name="fileSeedResults">
/// The results with the file's seeds. A failure that occurs with all of those seeds is known, and does not fail the
/// check again.
/// </param>
/// <param name="output">Receives progress.</param>
/// <param name="error">Receives errors; must be synchronized.</param>
/// <param name="columns">The terminal width; null if output is redirected.</param>
internal sealed class NewSeeds(
    ScenarioFile file, RunOptions run, Baseline fileSeedResults, TextWriter output, TextWriter error, int? columns)
{
    private const ulong SeedsPerDate = 1000;

    private readonly List<RunNote> failureNotes = [];
    private readonly List<NewSeedRun> runs = [];
    private readonly List<RunKey> unfinished = [];

    /// <summary>A line for each run that fails the check.</summary>
    public IReadOnlyList<RunNote> FailureNotes => failureNotes;

    /// <summary>The runs with new seeds.</summary>
    public IReadOnlyList<PlannedRun> Planned { get; private set; } = [];

    /// <summary>Runs that have a result, in the order of the plan.</summary>
    public IReadOnlyList<NewSeedRun> Runs => runs;

    /// <summary>Runs without a result: they failed, were stopped or never began.</summary>
    public IReadOnlyList<RunKey> Unfinished => unfinished;

    /// <summary>Runs that lost their worker or had an internal error.</summary>
    public IReadOnlyList<FinishedRun> Failed { get; private set; } = [];

    /// <summary>The date's first seeds: 20261227001, 20261227002 and so on for 27 December 2026.</summary>
    public static IReadOnlyList<ulong> Derive(DateOnly date, int count) =>
        [.. Enumerable.Range(1, count).Select(number => DateAsNumber(date) * SeedsPerDate + (ulong)number)];

    /// <summary>Whether a seed was derived from the given date.</summary>
    public static bool IsDerivedFrom(DateOnly date, ulong seed) => seed / SeedsPerDate == DateAsNumber(date);

    /// <summary>The smallest <c>--new-seeds</c> that includes the given seed.</summary>
    public static int CountFor(ulong seed) => (int)(seed % SeedsPerDate);

    /// <summary>Simulates the date's new seeds.</summary>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    public int Simulate(DateOnly date, int count, CancellationToken cancel)
    {
        IReadOnlyList<ulong> seeds = Derive(date, count);
        Batch batch = new(file.With(seeds), run, output, error, columns)
        {
            IsContinued = true,
            Variants = [],
            IsKnownViolation = planned => OccursWithAllFileSeeds(planned, RunFailureCode.InvariantViolated),
        };
        PlannedRun[] chosen = [.. run.Selection.Filter(batch.Plan).Where(planned => seeds.Contains(planned.Spec.Seed))];
        Planned = chosen;
        batch.Simulate(chosen, cancel);
        int code = batch.Finish();
        // Collect the finished runs even if time ran out: checks on later dates use other seeds.
        RecordStore records =
            new(Path.Combine(run.Out, RecordStore.FolderName), warning => error.Write(warning + "\n"));
        HashSet<RunKey> violatingRuns = [.. batch.ViolatingRuns.Select(done => done.Run.Key)];
        foreach (PlannedRun[] scenarioRuns in chosen.GroupBy(planned => planned.Scenario)
            .Select(group => group.ToArray()))
        {
            Dictionary<RunKey, RunRecord> completed = LoadCompletedRecords(batch, scenarioRuns, records);
            foreach (PlannedRun planned in scenarioRuns)
            {
                if (completed.TryGetValue(planned.Key, out RunRecord? record))
                {
                    bool drifts = record.Measurement.SetDrifts is true;
                    NewSeedRun newRun = NewSeedRun.Of(planned, record, batch.TimelineLine(planned), drifts);
                    runs.Add(newRun with { SuggestedCommand = CommandHint.CommandForRun("explain", run, planned.Key) });
                    if ((DescribeNewHarm(planned, record) ?? DescribeNewDivergence(planned, record)) is { } text)
                        AddFailure(planned, text);
                }
                else if (violatingRuns.Contains(planned.Key))
                {
                    runs.Add(NewSeedRun.OfViolation(planned, batch.TimelineLine(planned)));
                }
                else
                {
                    unfinished.Add(planned.Key);
                }
            }
        }

        foreach (FinishedRun done in
            batch.ViolatingRuns
                .Where(finishedRun => !OccursWithAllFileSeeds(finishedRun.Run, RunFailureCode.InvariantViolated)))
            AddFailure(done.Run, RunFailureCode.Text(RunFailureCode.InvariantViolated));
        Failed = batch.FailedRuns;
        return code;

        void AddFailure(PlannedRun planned, string text) =>
            failureNotes
                .Add(new RunNote(planned.Key, $"{planned.Name}: {text}; to reduce it: {batch.ShrinkLine(planned)}"));
    }

    /// <summary>A scenario's cached records, of both the new seeds and the file's seeds, completed as <c>run</c> would
    /// judge them.</summary>
    private static Dictionary<RunKey, RunRecord> LoadCompletedRecords(Batch batch, PlannedRun[] chosen,
        RecordStore records)
    {
        IEnumerable<Scenario> variants = batch.FindVariantRuns(chosen).Select(planned => planned.Scenario).Distinct();
        var loaded = ScenarioRuns.LoadWithVariants(
            chosen[0].Scenario, variants, batch.Plan, records.Find, finished: [], requested: null);
        return loaded.Completed.Select(new RunCompletion(loaded.EvaluationPlan).AddBaselineMetrics)
            .ToDictionary(completed => completed.Run.Key, completed => completed.Record);
    }

    /// <summary>A fork, halt, incorrect seal or forbidden symptom that does not occur with all of the file's seeds;
    /// null for none.</summary>
    private string? DescribeNewHarm(PlannedRun planned, RunRecord record)
    {
        if (RunFailureCode.FindChainFailures(planned, record).ToArray() is [_, ..] codes)
            return codes.Where(code => !OccursWithAllFileSeeds(planned, code)).Select(RunFailureCode.Text)
                .FirstOrDefault();
        IReadOnlyList<SharedSymptom> symptoms = Symptoms.GroupByKind(Symptoms.InSet(record.Measurement), ofRuns: 1);
        // This run's symptoms are new if any of the file's seeds has no unexpected symptom, even if that seed misses
        // the same expectation.
        bool isNew =
            symptoms.Count > 0 && FileSeedRunsOf(planned).Any(fileRun => fileRun.UnexpectedSymptoms.Count == 0);
        foreach ((WrittenBound expectation, RunCheck check) in RunFailureCode.UnmetExpectations(planned, record))
        {
            // A run that is merely slow, or whose rollout is unfinished, shows no harm.
            if (check.AwaitsRollout || !expectation.Limit.IsFailedBySymptom(record.Measurement)) continue;
            if (!isNew && OccursWithAllFileSeeds(planned, RunFailureCode.CodeOf(expectation))) continue;
            return symptoms.Count > 0 ? SymptomText.Clauses(symptoms).Text : DescribeMiss(expectation, check);
        }

        return null;
    }

    /// <summary>A missed expectation that forbids divergence, if all of the file's seeds meet it; null for none.
    /// </summary>
    private string? DescribeNewDivergence(PlannedRun planned, RunRecord record)
    {
        foreach ((WrittenBound expectation, RunCheck check) in RunFailureCode.UnmetExpectations(planned, record))
        {
            if (check.Verdict is not BoundVerdict.Missed || !expectation.Limit.ForbidsDivergence()) continue;
            if (!FileSeedRunsOf(planned).Any(fileRun => fileRun.HasFailure(RunFailureCode.CodeOf(expectation))))
                return DescribeMiss(expectation, check);
        }

        return null;
    }

    internal static string DescribeMiss(WrittenBound expectation, RunCheck check) =>
        $"{expectation.Limit.Metric.Name} {Expected.FormatMiss(expectation, check)}";

    private static ulong DateAsNumber(DateOnly date) => (ulong)(date.Year * 10_000 + date.Month * 100 + date.Day);

    /// <summary>
    /// Whether the run's set has this failure with every seed of the file, so that it is not a new finding.
    /// </summary>
    private bool OccursWithAllFileSeeds(PlannedRun planned, string code) =>
        FileSeedRunsOf(planned).All(fileRun => fileRun.HasFailure(code));

    private IEnumerable<BaselineRun> FileSeedRunsOf(PlannedRun planned) =>
        fileSeedResults.Runs.Where(fileRun => fileRun.Key.WithoutSeed() == planned.Key.WithoutSeed());
}

/// <summary>An adverse event in a run with a new seed, whether or not it fails the check.</summary>
/// <param name="Name">The stored name, which is also the finding's code.</param>
/// <param name="Verb">The phrase that follows "3 of 10 runs" in reports.</param>
internal sealed record RunEvent(string Name, string Verb)
{
    public static readonly RunEvent Violation = new("violation", "violated an invariant");
    public static readonly RunEvent Fork = Of(SymptomKind.Fork);
    public static readonly RunEvent Halt = Of(SymptomKind.Halt);
    public static readonly RunEvent IncorrectSeal = Of(SymptomKind.IncorrectSeal);
    public static readonly RunEvent CalledOff = Of(SymptomKind.CalledOff);
    public static readonly RunEvent OffSchedule = Of(SymptomKind.OffSchedule);
    public static readonly RunEvent MissingBeaconKey = new(BeaconKeyFindings.Code, "left nodes without a beacon key");
    public static readonly RunEvent Divergence = new("divergence", "had a diverged node");
    public static readonly RunEvent MissedExpectation = new("missed-expectation", "missed an expectation");
    public static readonly RunEvent EarlyEnd = new("early-end", "ended early");

    private static readonly RunEvent[] MostSevere =
    [
        Violation, Fork, Halt, IncorrectSeal, Of(SymptomKind.SealingStall), Of(SymptomKind.CollectionStall), CalledOff,
        OffSchedule, Divergence, Of(SymptomKind.UnverifiedSeals), MissedExpectation, EarlyEnd,
    ];

    /// <summary>All event kinds, the most severe first.</summary>
    public static readonly IReadOnlyList<RunEvent> All =
        [.. MostSevere.Union(SymptomKinds.All.Select(row => Of(row.Kind))), MissingBeaconKey];

    private static RunEvent Of(SymptomKind kind) => new(kind.Row().Code, kind.Row().PastTense);
}

/// <summary>A run with a new seed.</summary>
/// <param name="HistoryRecord">The run's entry in the history.</param>
/// <param name="Finding">What went wrong, as a line; null if nothing did.</param>
/// <param name="Replay">The command that replays the run.</param>
internal sealed record NewSeedRun(RunKey Key, HistoryEntry.Run HistoryRecord, string? Finding, string Replay)
{
    /// <summary>The command that reports suggest for the run.</summary>
    public string SuggestedCommand { get; init; } = Replay;

    /// <summary>Summarizes a finished run.</summary>
    /// <param name="record">The run's record, with window metrics if it has an upgrade.</param>
    /// <param name="isDriftAdverse">Whether the set as a whole drifts from the epoch schedule. If not, this run's drift
    /// is an adverse event only if it has wrong clocks.</param>
    public static NewSeedRun Of(PlannedRun run, RunRecord record, string replay, bool isDriftAdverse = true)
    {
        bool keepsOffSchedule = isDriftAdverse || record.Measurement.Health is { HasWrongClocks: true };
        (RunEvent Event, string Text)[] events =
            [.. EventsOf(run, record).Where(entry => keepsOffSchedule || entry.Event != RunEvent.OffSchedule)];
        return Of(run, events, HistoryEntry.ValuesOf(run, record.Measurement), replay);
    }

    public static NewSeedRun OfViolation(PlannedRun run, string replay) => Of(run,
        [(RunEvent.Violation, RunFailureCode.Text(RunFailureCode.InvariantViolated))],
        HistoryEntry.ValuesOf(run, _ => null), replay);

    private static NewSeedRun Of(PlannedRun run, (RunEvent Event, string Text)[] events,
        IReadOnlyDictionary<string, string> values, string replay)
    {
        HistoryEntry.Run stored = new(run.Spec.Seed, [.. events.Select(entry => entry.Event.Name).Distinct()], values);
        string? finding =
            events.Length == 0 ? null : $"{run.Name}: {string.Join("; ", events.Select(entry => entry.Text))}";
        return new NewSeedRun(run.Key, stored, finding, replay);
    }

    private static string TextOf(RunStall halt) => halt switch
    {
        { Ending: StallEnding.Repaired } => "halted until a repair",
        { Stage: StalledStage.Sealing } => "sealing halted",
        _ => RunFailureCode.Text(RunFailureCode.ChainStopped),
    };

    /// <summary>
    /// A run's adverse events. A halt counts even if the scenario allows it, as scenarios with <c>upgrade-study</c>,
    /// <c>map</c> or <c>grid</c> do.
    /// </summary>
    private static IEnumerable<(RunEvent Event, string Text)> EventsOf(PlannedRun run, RunRecord record)
    {
        Measurement measured = record.Measurement;
        if (measured.ForkedSince is not null)
        {
            // After a fork, the other metrics mix two chains.
            yield return (RunEvent.Fork, RunFailureCode.Text(RunFailureCode.Forked));
            yield break;
        }

        if (RunStalls.HaltOf(measured) is { } halt) yield return (RunEvent.Halt, TextOf(halt));
        if (Harm.IncorrectSeal.IsIn(measured))
            yield return (RunEvent.IncorrectSeal, RunFailureCode.Text(RunFailureCode.IncorrectSeal));
        if (Harm.CalledOff.IsIn(measured)) yield return (RunEvent.CalledOff, "the upgrade was called off");
        double? diverged =
            measured[DivergenceMetrics.DivergedNodes.Name] ?? measured[PipelineMetrics.DivergedExecutors.Name];
        if (diverged > 0) yield return (RunEvent.Divergence, $"{Words.Count((int)diverged, "node")} diverged");
        foreach ((WrittenBound missed, RunCheck check) in RunFailureCode.UnmetExpectations(run, record))
            yield return (RunEvent.MissedExpectation, NewSeeds.DescribeMiss(missed, check));
        if (CutShort.IsCutShort(run, record)) yield return (RunEvent.EarlyEnd, RunFailureCode.Text("cut-short"));
        List<string> reported = [Harm.IncorrectSeal.Code, Harm.CalledOff.Code];
        if (CrashLoops.SymptomOf(measured) is { FollowsDivergence: true } crashLoop)
            reported.Add(crashLoop.Kind.Row().Code);
        ScenarioResult alone = FindingCatalogue.EmptyResult([measured.Key.Set]) with
        { Samples = [.. ScopedRuns.Group([measured], condition: null)] };
        foreach (ResultFinding finding in FindingCatalogue.List(alone)
            .Where(resultFinding => !reported.Contains(resultFinding.Code)))
        {
            // A warning such as lost transactions, which most restarts have, is no adverse event.
            if (RunEvent.All.FirstOrDefault(runEvent => runEvent.Name == finding.Code) is { } adverse)
                yield return (adverse, finding.Message.TrimEnd('.'));
        }
    }
}
