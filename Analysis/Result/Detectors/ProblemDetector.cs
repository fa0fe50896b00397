using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Result;

/// <summary>Detects the findings that are also listed under <see cref="ScenarioResult.Problems"/>.</summary>
internal static class ProblemDetector
{
    /// <summary>A finding for each problem of some kinds.</summary>
    public static IEnumerable<Finding> Detect(ScenarioResult result, params ProblemKind[] kinds) =>
        result.Problems.Where(problem => kinds.Contains(problem.Kind)).Select(problem => Detect(result, problem));

    /// <summary>Like <see cref="Detect(ScenarioResult, ProblemKind[])"/>, with the kind of problem as the cause.
    /// </summary>
    public static IEnumerable<Finding> DetectByKind(ScenarioResult result, params ProblemKind[] kinds) =>
        from found in Detect(result, kinds)
        let problem = found.Problem!
        select found with
        {
            Evidence = found.Evidence with { Cause = JsonName.Of(problem.Kind), Count = problem.NodesDueBack },
            IsLowerBound = problem.MayHideDivergence,
        };

    public static Finding Detect(ScenarioResult result, ResultProblem problem)
    {
        FindingEvidence counts = problem.OfRuns == 0 ? new() : new(problem.Runs, problem.OfRuns);
        FindingEvidence evidence = counts with
        {
            Metric = problem.Metric,
            Value = problem.Value,
            FirstSeconds = problem.FirstSeconds,
            LastSeconds = problem.LastSeconds,
        };
        Finding found = new(ScopeOf(problem), evidence)
        {
            Problem = problem,
            Status = problem.Status,
            UnmeasuredRun = problem.Kind is ProblemKind.ProtocolViolation ? problem.Example : null,
            AffectedKeys = problem.AffectedRuns,
        };
        return found.WithRuns(result, run => Has(run, problem),
            problem.Kind is ProblemKind.Divergence ? UpgradeDetector.WithDivergenceCauses : null);
    }

    public static FindingScope ScopeOf(ResultProblem problem) =>
        new(problem.Set, problem.Condition) { Stratum = problem.Stratum, LostNodes = problem.LostNodes };

    /// <summary>Detects forks in the result's problem list. A standalone divergence result has no such list, so its
    /// arms are searched.</summary>
    public static IEnumerable<Finding> DetectForks(ScenarioResult result) =>
        Detect(result, ProblemKind.Fork).ToArray() is [_, ..] listed ? listed
        : UpgradeDetector.DetectInArms(result, arm => arm.ForkedRuns, run => run.ForkedSince is not null,
            (arm, found) => found with { Evidence = found.Evidence with { OfRuns = arm.Runs + arm.ForkedRuns } });

    /// <summary>Detects all incorrect seals. Those that the scenario does not allow are also problems, and fail the
    /// check.</summary>
    public static IEnumerable<Finding> DetectIncorrectSeals(ScenarioResult result)
    {
        Finding[] failing = [.. Detect(result, ProblemKind.IncorrectSeal)];
        Finding[] found =
            [.. SymptomDetector.Detect(result, SymptomKind.IncorrectSeal, UpgradeDetector.IncorrectSeals(result))];
        if (found is []) return failing;
        return found.Select(seal =>
            Fails(result.ScopeInSamples(seal.Scope)) ? seal with { Status = ResultStatus.CheckFailed } : seal);

        bool Fails(FindingScope scope) => failing.Any(problem =>
            (problem.Scope.Set is null || problem.Scope.Set == scope.Set)
            && problem.Scope.Condition == scope.Condition);
    }

    /// <summary>Whether a run of a problem's scope is its example, or else shows the problem itself.</summary>
    private static bool Has(Measurement run, ResultProblem problem) => problem switch
    {
        { Example: { } example } => run.Key == example,
        { Kind: ProblemKind.Fork } => run.ForkedSince is not null,
        { Kind: ProblemKind.IncorrectSeal } => Harm.IncorrectSeal.IsIn(run),
        { Kind: ProblemKind.MessageTooLarge } => run.Oversized is not null,
        { Kind: ProblemKind.MeshSplit } => run.SplitMesh is not null,
        { Kind: ProblemKind.Overload, Metric: { } load } => run[load] > 1,
        _ => false,
    };
}
