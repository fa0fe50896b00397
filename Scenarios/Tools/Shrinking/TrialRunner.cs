using System.Diagnostics;
using System.Text;
using System.Threading;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Oracles;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;
using FlowSim.Scenarios.Workers;

namespace FlowSim.Scenarios.Shrinking;

/// <summary>Simulates single-run scenarios for the shrinker, and caches their outcomes.</summary>
/// <param name="files">The files that scenarios may reference.</param>
/// <param name="hooks">Hooks for tests to inject bugs.</param>
internal sealed class TrialRunner(PackedFiles files, TestHooks hooks, CancellationToken cancel)
{
    private readonly Dictionary<string, TrialOutcome> outcomes = [];

    /// <summary>Runs that exceeded an event budget, with that budget.</summary>
    private readonly Dictionary<string, long> exceededBudgets = [];

    public int SimulatedRuns { get; private set; }

    /// <summary>Why the last invalid scenario was refused; null if none was.</summary>
    internal string? LastRefusal { get; private set; }

    /// <summary>Simulates a scenario, or reuses its outcome.</summary>
    /// <param name="maxEvents">The event budget.</param>
    /// <returns>Null if the scenario is invalid or exceeds the budget.</returns>
    /// <exception cref="OperationCanceledException">Cancelled.</exception>
    public Attempt? Run(YamlMapping scenario, long maxEvents)
    {
        cancel.ThrowIfCancellationRequested();
        if (TryPlan(scenario) is not { } run) return null;
        if (!outcomes.TryGetValue(run.Id, out TrialOutcome? outcome))
        {
            if (exceededBudgets.TryGetValue(run.Id, out long exceededBudget) && maxEvents <= exceededBudget)
                return null;
            outcome = Simulate(run, maxEvents);
            if (outcome is null) exceededBudgets[run.Id] = maxEvents;
            else outcomes.Add(run.Id, outcome);
        }

        return outcome?.Events <= maxEvents ? new Attempt(scenario, run, outcome) : null;
    }

    private PlannedRun? TryPlan(YamlMapping scenario)
    {
        try
        {
            byte[] text = Encoding.UTF8.GetBytes(LoneScenario.TextOf(scenario));
            return Plan.Of(ScenarioFile.Of(SourceFiles.Unpack(files with { Root = text })))
                .SingleOrDefault(run => run.Scenario.Variant is null);
        }
        catch (ScenarioException refused)
        {
            LastRefusal = refused.Message;
            return null;
        }
    }

    private TrialOutcome? Simulate(PlannedRun run, long maxEvents)
    {
        SimulatedRuns++;
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        long startTimestamp = Stopwatch.GetTimestamp();
        MeteredQueue queue = new(new TimingWheel(), maxEvents, stop);
        SelfExitProbe exitProbe = new(run.Spec.Nodes);
        try
        {
            RunRecord record = RunWork.Simulate(run, [.. OracleCatalogue.All(run.Spec), exitProbe],
                hooks with { Queue = () => queue }, stop.Token);
            return CreateOutcome(record.Compact(), exception: null);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            return null;
        }
        catch (Exception exception) when (exception is not (OperationCanceledException or OutOfMemoryException
            or HotStuff.RuleException))
        {
            return CreateOutcome(record: null, exception);
        }

        TrialOutcome CreateOutcome(RunRecord? record, Exception? exception) =>
            new(record, exception, exitProbe.Exits, queue.EventCount, record?.Deliveries ?? queue.Messages,
                Stopwatch.GetElapsedTime(startTimestamp));
    }
}

/// <summary>Counts a run's events, and cancels it when they exceed a budget.</summary>
/// <remarks>Event counts are deterministic, so the cutoff is the same on every machine.</remarks>
/// <param name="maxEvents">The event budget.</param>
/// <param name="stop">Ends the run.</param>
internal sealed class MeteredQueue(IEventQueue queue, long maxEvents, CancellationTokenSource stop) : IEventQueue
{
    public long EventCount { get; private set; }

    /// <summary>Message arrivals so far, including those at offline nodes.</summary>
    public long Messages { get; private set; }

    public void Push(in Event entry) => queue.Push(entry);

    public bool TryPop(SimTime until, out Event entry)
    {
        if (!queue.TryPop(until, out entry)) return false;
        if (entry.Class == EventClass.Arrival) Messages++;
        if (EventCount++ == maxEvents) stop.Cancel();
        return true;
    }
}

/// <summary>Records which nodes exit on their own, and whether their software was outdated.</summary>
/// <remarks>The shrinker uses this to tell similar stalls apart: failing verifiers, or no node with the new software. A
/// node that exits emits a notice at the same instant; one stopped by a fault does not.</remarks>
/// <param name="nodes">The population.</param>
internal sealed class SelfExitProbe(IReadOnlyList<NodeSpec> nodes) : IProbe
{
    private readonly SimTime[] lastNoticeAt = new SimTime[nodes.Count];
    private readonly SimTime[] outdatedAt = new SimTime[nodes.Count];
    private readonly HashSet<(Role, bool)> exits = [];

    /// <summary>The roles of nodes that exited on their own, and whether they were outdated.</summary>
    public IReadOnlySet<(Role Role, bool IsOutdated)> Exits => exits;

    public void On(in TraceEvent entry)
    {
        int node = entry.Node.Index;
        switch (entry.Notice)
        {
            case Notice.Stopped:
                if (lastNoticeAt[node] == entry.At && entry.At > SimTime.Zero)
                    exits.Add((nodes[node].Role, outdatedAt[node] == entry.At));
                break;
            case Notice.UnsupportedVersion or Notice.StoppedAtBoundary or Notice.OutsideVersionRange:
                lastNoticeAt[node] = outdatedAt[node] = entry.At;
                break;
            case not Notice.Ending:
                lastNoticeAt[node] = entry.At;
                break;
        }
    }
}

/// <summary>A single-run scenario and its outcome.</summary>
/// <param name="Scenario">The scenario as written.</param>
internal sealed record Attempt(YamlMapping Scenario, PlannedRun Run, TrialOutcome Outcome)
{
    /// <summary>How the run fails; null if it does not.</summary>
    public FailureSignature? Signature { get; } = Outcome.Exception is { } exception
        ? Shrinking.FailureSignature.Of(exception)
        : Shrinking.FailureSignature.Of(Run.Scenario, RunCompletion.CompleteAlone(Run, Outcome.Record!).Measurement);

    /// <summary>The text of a file with only this scenario.</summary>
    public string Text => LoneScenario.TextOf(Scenario);

    /// <summary>The failure message of 'run', without the file position.</summary>
    public string FailureMessage => Outcome switch
    {
        { Exception: { } exception } => Failure.Of(exception).Line,
        { Record: { } record } when Signature is FailureSignature.MissedExpectation =>
            DescribeMissedExpectation(RunCompletion.CompleteAlone(Run, record).Measurement),
        _ => ProblemText.Line(BrokenChains.FindProblems(Run.Scenario, [Outcome.Record!.Measurement]).First(),
            namesSet: Run.Scenario.Sets.Count > 1),
    };

    private string DescribeMissedExpectation(Measurement run)
    {
        WrittenBound missed = Expected.FirstMissedBy(Run.Scenario, run)!;
        string line = Expected.DescribeMisses(Run.Scenario with { Expectations = [missed] }, [run])[0];
        return line[$"{missed.At}: ".Length..];
    }
}

/// <summary>A run's outcome.</summary>
/// <param name="Record">The measurements; null if the run threw.</param>
/// <param name="Exception">The exception that aborted it, if any.</param>
/// <param name="Exits">The roles of nodes that exited, and whether they were outdated.</param>
/// <param name="Events">The event count, a machine-independent cost.</param>
/// <param name="Messages">Messages as <c>run</c> counts them; the arrivals so far if the run threw.</param>
/// <param name="Elapsed">The wall-clock time.</param>
internal sealed record TrialOutcome(RunRecord? Record, Exception? Exception,
    IReadOnlySet<(Role Role, bool IsOutdated)> Exits, long Events, long Messages, TimeSpan Elapsed);
