using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Running;

/// <summary>Finds the live changes that some nodes did not get or did not keep.</summary>
internal static class LiveChangeSearch
{
    public static IEnumerable<ResultProblem> Of(OnRecord records) => records.Runs
        .Where(one => one.Run.Spec.LiveChanges.Count > 0)
        .GroupBy(one => records.IsStudy ? one.Run.Set.Name : ProblemSearch.GroupOf(records.Scenario, one.Run.Set.Name),
            StringComparer.Ordinal)
        .SelectMany(set => Partial([.. set.Select(one => one.Record.Measurement)]).Concat(Late([.. set]))
            .Select(problem => problem with { Set = set.Key }));

    private static IEnumerable<ResultProblem> Partial(Measurement[] runs)
    {
        RunKey[] affected = [.. runs.Where(run => run.ChangeGaps is not null).Select(run => run.Key)];
        if (affected.Length == 0) return [];
        ChangeGaps[] gaps = [.. runs.Select(run => run.ChangeGaps).OfType<ChangeGaps>()];
        string?[] clauses =
        [
            Clause(gaps, one => one.Missed, "missed it while offline"),
            Clause(gaps, one => one.Undone, "lost it in a restart"),
            Clause(gaps, one => one.Refused, "refused a minimum sealing lag above the maximum"),
        ];
        return [Problem(ProblemKind.PartialChange, affected, runs.Length, Words.List([.. clauses.OfType<string>()]))];
    }

    private static string? Clause(ChangeGaps[] runs, Func<ChangeGaps, int> nodes, string predicate)
    {
        int most = runs.Max(nodes);
        return most == 0 ? null : $"{(runs.Min(nodes) < most ? "up to " : "")}{Words.Count(most, "node")} {predicate}";
    }

    private static IEnumerable<ResultProblem> Late((PlannedRun Run, RunRecord Record)[] runs) =>
        from one in runs
        from change in LiveChangeRules.EndingAfter(one.Run, new SimTime(one.Record.EndedAtNanoseconds)).Take(1)
        group one.Run.Key by LiveChangeRules.TooLate(change) into same
        select Problem(ProblemKind.ActionTooLate, [.. same], runs.Length, same.Key);

    private static ResultProblem Problem(ProblemKind kind, RunKey[] affected, int runs, string detail) =>
        new(kind, affected.Length, runs) { Example = affected[0], Affected = affected, Detail = detail };
}
