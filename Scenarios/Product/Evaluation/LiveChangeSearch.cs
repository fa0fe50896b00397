using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>Finds the live changes (flow-go's <c>set-config</c> on running nodes) that some nodes missed, lost at a
/// restart or refused, and those that a run ended too early for.</summary>
internal static class LiveChangeSearch
{
    public static IEnumerable<ResultProblem> FindAll(ScenarioRuns runs) =>
        from completed in runs.Completed
        where completed.Run.Spec.LiveChanges.Count > 0
        let name = completed.Run.Set.Name
        group completed by runs.IsStudy ? name : ProblemSearch.GroupKeyOf(runs.Scenario, name) into set
        from problem in FindGaps([.. set.Select(run => run.Record.Measurement)]).Concat(FindLateChanges([.. set]))
        select problem with { Set = set.Key };

    private static IEnumerable<ResultProblem> FindGaps(Measurement[] runs) =>
    [
        .. FindGap(ProblemKind.ChangeMissed, runs, run => run.ChangeGaps?.Missed ?? 0),
        .. FindGap(ProblemKind.ChangeUndone, runs, run => run.ChangeGaps?.Undone ?? 0),
        .. FindGap(ProblemKind.ChangeRefused, runs, run => run.ChangeGaps?.Refused ?? 0),
    ];

    /// <summary>One problem for the runs in which any node has this kind of gap; empty if there are none.</summary>
    private static ResultProblem[] FindGap(ProblemKind kind, Measurement[] runs, Func<Measurement, int> nodeCountOf)
    {
        Measurement[] affected = [.. runs.Where(run => nodeCountOf(run) > 0)];
        if (affected.Length == 0) return [];
        int max = affected.Max(nodeCountOf);
        string detail = (affected.Min(nodeCountOf) < max ? "up to " : "") + Words.Count(max, "node");
        return [CreateProblem(kind, [.. affected.Select(run => run.Key)], runs.Length,
            detail) with { NodesDueBack = max }];
    }

    /// <summary>Reports each run's first change that ends after the run. Runs with the same change share a
    /// problem.</summary>
    private static IEnumerable<ResultProblem> FindLateChanges(CompletedRun[] runs) =>
        from completed in runs
        let end = new SimTime(completed.Record.EndedAtNanoseconds)
        from change in LiveChangeRules.EndingAfter(completed.Run, end).Take(1)
        let description = (Text: LiveChangeRules.DescribeTooLate(change), NeededEnd: LiveChangeRules.NeededEnd(change))
        group completed.Run.Key by description into keys
        select CreateProblem(ProblemKind.ActionTooLate, [.. keys], runs.Length, keys.Key.Text) with
        {
            NeededSeconds = keys.Key.NeededEnd.TotalSeconds,
        };

    private static ResultProblem CreateProblem(ProblemKind kind, RunKey[] affected, int runs, string detail) =>
        new(kind, affected.Length, runs) { Example = affected[0], AffectedRuns = affected, Detail = detail };
}
