using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>Finds the live changes that some nodes did not get or did not keep.</summary>
internal static class LiveChangeSearch
{
    public static IEnumerable<ResultProblem> FindAll(ScenarioRuns runs) => runs.Completed
        .Where(completed => completed.Run.Spec.LiveChanges.Count > 0)
        .GroupBy(completed => runs.IsStudy
            ? completed.Run.Set.Name : ProblemSearch.GroupOf(runs.Scenario, completed.Run.Set.Name))
        .SelectMany(set => Partial([.. set.Select(run => run.Record.Measurement)]).Concat(Late([.. set]))
            .Select(problem => problem with { Set = set.Key }));

    private static IEnumerable<ResultProblem> Partial(Measurement[] runs) =>
    [
        .. Partial(ProblemKind.ChangeMissed, runs, run => run.ChangeGaps?.Missed ?? 0),
        .. Partial(ProblemKind.ChangeUndone, runs, run => run.ChangeGaps?.Undone ?? 0),
        .. Partial(ProblemKind.ChangeRefused, runs, run => run.ChangeGaps?.Refused ?? 0),
    ];

    private static ResultProblem[] Partial(ProblemKind kind, Measurement[] runs, Func<Measurement, int> nodes)
    {
        Measurement[] affected = [.. runs.Where(run => nodes(run) > 0)];
        if (affected.Length == 0) return [];
        int max = affected.Max(nodes);
        string detail = (affected.Min(nodes) < max ? "up to " : "") + Words.Count(max, "node");
        return [Problem(kind, [.. affected.Select(run => run.Key)], runs.Length, detail) with { Nodes = max }];
    }

    private static IEnumerable<ResultProblem> Late(CompletedRun[] runs) => runs
        .SelectMany(completed =>
            LiveChangeRules.EndingAfter(completed.Run, new SimTime(completed.Record.EndedAtNanoseconds)).Take(1),
            (completed, change) => (completed.Run.Key, Change: change))
        .GroupBy(entry => (Text: LiveChangeRules.TooLate(entry.Change), End: LiveChangeRules.NeededEnd(entry.Change)),
            entry => entry.Key)
        .Select(same => Problem(ProblemKind.ActionTooLate, [.. same], runs.Length, same.Key.Text) with
        {
            NeededSeconds = same.Key.End.TotalSeconds,
        });

    private static ResultProblem Problem(ProblemKind kind, RunKey[] affected, int runs, string detail) =>
        new(kind, affected.Length, runs) { Example = affected[0], Affected = affected, Detail = detail };
}
