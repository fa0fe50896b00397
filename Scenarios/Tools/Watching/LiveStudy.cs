using System.Collections.Concurrent;
using System.Diagnostics;
using System.Threading;
using System.Threading.Tasks;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Report.Html;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;
using FlowSim.Scenarios.Workers;

namespace FlowSim.Scenarios.Watching;

/// <summary>The result shown on the live page, from the seeds finished so far.</summary>
/// <param name="Result">The typed result.</param>
/// <param name="Blocks">The result, as the HTML report holds it.</param>
/// <param name="Seeds">The number of seeds evaluated.</param>
internal sealed record LiveScreen(ScenarioResult Result, PageBlock[] Blocks, int Seeds, int TotalSeeds)
{
    public string Data => ResultPage.ToJson(Blocks);

    /// <summary>What all tabs compare the sets with; null without a comparison.</summary>
    public string? BaselineName { get; } = Result is { Sets.Count: > 1, Map: null, RareCause: null }
        && Result.Estimates.Any(estimate => estimate.VersusBaseline is not null)
            ? AnswerTable.Build(Result)?.Baseline
            : null;
}

/// <summary>Progress of a draft's runs.</summary>
/// <param name="FinishedShare">The finished fraction of the uncached runs.</param>
/// <param name="PendingRunsWithSymptoms">Finished runs that had symptoms or failed, and whose seed the displayed result
/// does not include yet.</param>
internal sealed record LiveProgress(double FinishedShare, int PendingRunsWithSymptoms);

/// <summary>Simulates the missing runs of a draft seed by seed, and evaluates the seeds that are complete.</summary>
/// <remarks>A result always covers a prefix of the seeds, with all their sets, conditions and control runs. Taking runs
/// as they finish would bias it towards short runs.</remarks>
/// <param name="scenario">The user's scenario.</param>
/// <param name="draft">The scenario with the edits applied.</param>
/// <param name="records">Finished runs.</param>
internal sealed class LiveStudy(LiveScenario scenario, LiveDraft draft, MemoryRuns records, RunOptions options)
{
    private readonly PlannedRun[][] runsBySeed =
    [
        .. draft.Plan.Concat(Controls.Derive(draft.Plan))
            .GroupBy(run => run.Spec.Seed).Select(runs => runs.ToArray()),
    ];

    private readonly ConcurrentDictionary<(RunKey Key, bool IsControl), (RunRecord? Record, Failure? Failure)>
        finished = new();
    private readonly ConcurrentBag<ulong> seedsWithSymptoms = [];
    private int simulatedRuns;
    private int completeSeeds;
    private int shownSeeds;

    /// <summary>Runs until all seeds are shown.</summary>
    /// <param name="show">Receives progress and each new result.</param>
    /// <exception cref="OperationCanceledException">Cancelled.</exception>
    public void Run(Action<LiveProgress, LiveScreen?> show, CancellationToken cancel)
    {
        PlannedRun[] remaining = [.. runsBySeed.SelectMany(runs => runs).SkipWhile(run => TryLoad(run, cancel))];
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        using SemaphoreSlim runFinished = new(0);
        Task simulating = Task.Factory.StartNew(() => Simulate(remaining, () => runFinished.Release(), stop.Token),
            CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        try
        {
            // Load cached runs of later seeds too, so that their symptoms are counted at once.
            foreach (PlannedRun run in remaining.TakeWhile(_ => runFinished.CurrentCount == 0)) TryLoad(run, cancel);
            while (shownSeeds < runsBySeed.Length)
            {
                long startTimestamp = Stopwatch.GetTimestamp();
                bool isOver = simulating.IsCompleted;
                LiveScreen? screen = Evaluate();
                HashSet<ulong> onScreen = [.. runsBySeed.Take(shownSeeds).Select(runs => runs[0].Spec.Seed)];
                int unfinished = runsBySeed.Sum(runs => runs.Length) - finished.Count;
                double share = simulatedRuns / Math.Max(1.0, simulatedRuns + unfinished);
                show(new LiveProgress(share, seedsWithSymptoms.Count(seed => !onScreen.Contains(seed))), screen);
                if (isOver || shownSeeds == runsBySeed.Length) break;
                // Limit interim evaluation to 25 % of one core.
                Task.WaitAny([simulating, Task.Delay(3 * Stopwatch.GetElapsedTime(startTimestamp), cancel)], cancel);
                Task.WaitAny([simulating, runFinished.WaitAsync(stop.Token)], cancel);
            }

            simulating.GetAwaiter().GetResult();
        }
        finally
        {
            stop.Cancel();
            Task.WaitAny(simulating);
        }
    }

    /// <summary>Simulates and discards a few runs, so that the first edit does not wait for JIT compilation.</summary>
    public static void WarmUp(LiveScenario scenario, CancellationToken cancel)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(TimeSpan.FromSeconds(3));
        LiveDraft draft = scenario.Draft(new LiveEdits(), seeds: "1..3");
        try
        {
            // Tiered compilation optimizes frequently called methods in the background.
            new MemoryRuns().Simulate(draft.File, [.. draft.Plan.Take(3)], _ => { }, limit.Token);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            // After three seconds, even a long run has triggered the JIT.
        }
    }

    /// <summary>Simulates the given runs.</summary>
    /// <remarks>Edited drafts run on threads, which share JIT-compiled code, start at once and survive cancellation.
    /// The file's own runs use worker processes, which scale better.</remarks>
    private void Simulate(PlannedRun[] runs, Action onRunFinished, CancellationToken cancel)
    {
        if (runs.Length == 0) return;
        if (draft.IsOriginal)
            new PlanFiles(options.Out, Build.Hash).Write(
                StoredPlan.Create(draft.File, runs.Where(run => !run.IsControl)));
        IRunSource source = !draft.IsOriginal ? records : new CachedRuns(records.Store!,
            options with { IsFresh = false, ChecksInvariants = runs[0].ChecksInvariants, Engine = QueueKind.Wheel });
        source.Simulate(draft.File, runs, finishedRun =>
        {
            if (finishedRun.Failure is { IsLost: true }) throw new WorkFailedException(finishedRun.Failure);
            if (finishedRun.Failure is not null) records.KeepFailure(finishedRun.Run, finishedRun.Failure);
            // Cache only the file's own runs on disk, so that moving a slider does not fill it.
            if (scenario.IsPlannedByFile(finishedRun.Run)) records.CopyToStore(finishedRun.Run);
            if (!TryLoad(finishedRun.Run, cancel))
                throw new IOException($"the record of {finishedRun.Run.Name} was deleted meanwhile");
            if (!finishedRun.IsReused) Interlocked.Increment(ref simulatedRuns);
            onRunFinished();
        }, cancel);
    }

    /// <summary>Loads a run's result; false if the run has not finished.</summary>
    private bool TryLoad(PlannedRun run, CancellationToken cancel)
    {
        cancel.ThrowIfCancellationRequested();
        if (finished.ContainsKey(KeyOf(run))) return true;
        (RunRecord? record, Failure? failure) = (records.Find(run), records.FailureOf(run));
        if (record is null && failure is null) return false;
        if (!ScenarioRuns.ShowsViews(run.Scenario)) record = record?.Compact(keepsTimeline: true);
        bool isNew = finished.TryAdd(KeyOf(run), (record, failure));
        // A run without a record has failed, which counts as a symptom.
        if (isNew && !run.IsControl && (record is null || HasSymptom(run, record.Measurement)))
            seedsWithSymptoms.Add(run.Spec.Seed);
        return true;
    }

    /// <summary>A control run has the same key as the run that it is derived from, so a flag tells them apart.
    /// </summary>
    private static (RunKey Key, bool IsControl) KeyOf(PlannedRun run) => (run.Key, run.IsControl);

    /// <summary>Whether a run has a symptom. A condition is meant to disturb the network, so under a condition only a
    /// fork, an incorrect seal or a halt counts.</summary>
    private static bool HasSymptom(PlannedRun run, Measurement measured) =>
        Symptoms.Detect([measured]).Any(symptom => run.Scenario.Variant is null
            || symptom.Kind is SymptomKind.Fork or SymptomKind.IncorrectSeal or SymptomKind.Halt);

    /// <summary>Evaluates the leading seeds whose runs have all finished; null if no seed was added.</summary>
    private LiveScreen? Evaluate()
    {
        while (completeSeeds < runsBySeed.Length
            && runsBySeed[completeSeeds].All(run => finished.ContainsKey(KeyOf(run))))
            completeSeeds++;
        if (completeSeeds == shownSeeds) return null;
        shownSeeds = completeSeeds;
        PlannedRun[] runs = [.. runsBySeed.Take(shownSeeds).SelectMany(seed => seed).Where(run => !run.IsControl)];
        HashSet<RunKey> keys = [.. runs.Select(run => run.Key)];
        var loaded = ScenarioRuns.LoadWithVariants(draft.Scenario,
            draft.Plan.Select(run => run.Scenario).Where(other => other != draft.Scenario).Distinct(), draft.Plan,
            run => keys.Contains(run.Key) ? finished[KeyOf(run)].Record : null,
            [.. runs.Select(run => new FinishedRun(run, Deliveries: 0, finished[KeyOf(run)].Failure, IsReused: false))],
            requested: null);
        loaded = loaded.WithControl(run => finished.GetValueOrDefault(KeyOf(run)).Record ?? records.Find(run));
        PageReport page = new(draft.Plan, draft.IsOriginal
            ? CommandHint.CreatePageCommand(options)
            : new PageCommand(Quote.Argument(scenario.FileName), ""))
        {
            // Tell what the edit did, even if another set is better.
            Subject = scenario.ShownSetName(draft),
            Unedited = scenario.UneditedSetName(draft),
            FreshSeeds = draft.Confirmation?.SeedRange,
        };
        ScenarioOutcome outcome = Evaluator.Evaluate(loaded);
        page.Add(outcome);
        return new LiveScreen(outcome.Result, [.. page.MergeWith([])], shownSeeds, runsBySeed.Length);
    }
}
