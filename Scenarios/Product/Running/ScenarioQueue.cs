using System.Threading;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Running;

/// <summary>The scenarios of a batch that await their evaluation, in the order of the file. Thread-safe.</summary>
/// <remarks>Evaluation uses every cached run in a scenario's plan. A scenario therefore also waits for shared runs that
/// only another scenario requested; otherwise its result would depend on worker timing.</remarks>
/// <param name="plan">All runs of the file.</param>
/// <param name="runsToSimulate">The runs that the batch will simulate or find in the cache.</param>
internal sealed class ScenarioQueue(
    IEnumerable<Scenario> scenarios, IReadOnlyList<PlannedRun> plan, IEnumerable<PlannedRun> runsToSimulate)
{
    private readonly Lock gate = new();
    private readonly Queue<Scenario> waiting = new(scenarios);

    private readonly ILookup<string, string> runIdsByScenario =
        plan.ToLookup(run => run.Scenario.NameInFile, run => run.Id);

    /// <summary>The number of unfinished runs per run id.</summary>
    private readonly Dictionary<string, int> unfinished = new(runsToSimulate.CountBy(run => run.Id));

    /// <summary>The run ids that the first waiting scenario may still need.</summary>
    private Queue<string>? awaitedRunIds;

    /// <summary>Whether some thread is evaluating a scenario; only one may at a time.</summary>
    private bool isEvaluating;

    public void MarkFinished(PlannedRun run)
    {
        lock (gate)
        {
            if (--unfinished[run.Id] == 0) unfinished.Remove(run.Id);
        }
    }

    /// <summary>
    /// Evaluates completed scenarios while other runs are in progress. If another thread is already evaluating, returns
    /// at once and leaves the newly completed scenarios to that thread.
    /// </summary>
    public void EvaluateCompleted(Action<Scenario> evaluate)
    {
        for (Scenario? next = TakeCompleted(isCallerEvaluating: false);
            next is not null;
            next = TakeCompleted(isCallerEvaluating: true))
            evaluate(next);
    }

    /// <summary>The scenarios not yet evaluated. Read only after the workers have ended.</summary>
    public IEnumerable<Scenario> Remaining => waiting;

    /// <summary>The first waiting scenario, if its runs have finished. Null once all runs have, as the rest is then
    /// left to <see cref="Remaining"/>.</summary>
    private Scenario? TakeCompleted(bool isCallerEvaluating)
    {
        lock (gate)
        {
            if (isEvaluating && !isCallerEvaluating) return null;
            isEvaluating = false;
            if (unfinished.Count == 0 || !waiting.TryPeek(out Scenario? first)) return null;
            awaitedRunIds ??= new Queue<string>(runIdsByScenario[first.NameInFile]);
            while (awaitedRunIds.TryPeek(out string? id) && !unfinished.ContainsKey(id)) awaitedRunIds.Dequeue();
            if (awaitedRunIds.Count > 0) return null;
            (awaitedRunIds, isEvaluating) = (null, true);
            return waiting.Dequeue();
        }
    }
}
