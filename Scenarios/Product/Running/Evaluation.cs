using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Running;

/// <summary>From the runs of a scenario to its result. Pure: it reads no file and prints nothing.</summary>
internal static class Evaluation
{
    /// <summary>The result of a scenario of any kind but a search.</summary>
    public static ScenarioResult Of(OnRecord on) =>
        on.Runs.Count == 0 ? Frame(on, KindOf(on))
        : on.Scenario.Map is { } map ? Of(on, MapReport.Of(on, map))
        : on.Scenario.Grid is { } grid ? Of(on, GridReport.Of(on, grid))
        : Of(on, on.Judged);

    /// <summary>The result of one or more parameter sets.</summary>
    /// <param name="on">The runs.</param>
    /// <param name="judged">Their verdicts.</param>
    /// <param name="metrics">Metrics to include besides the usual ones.</param>
    public static ScenarioResult Of(OnRecord on, JudgedStudy judged, IEnumerable<string>? metrics = null)
    {
        ScenarioResult sets = SetEvaluation.Of(judged, [.. on.ExpectedMetrics, .. metrics ?? []]);
        ScenarioResult frame = Frame(on, sets.Kind);
        return sets with
        {
            Question = frame.Question,
            Nodes = frame.Nodes,
            PlannedRuns = frame.PlannedRuns,
            Expectations = frame.Expectations,
            Divergence = frame.Divergence,
            TimeCompression = frame.TimeCompression,
            Problems = [.. frame.Problems, .. Reversals(on.Scenario.Name, judged), .. sets.Problems],
        };
    }

    public static ScenarioResult Of(OnRecord on, MapStudy map) => Frame(on, StudyKind.Map) with
    {
        Map = MapResult.Of(map) with
        {
            IsXSets = on.Scenario.Map!.Text.X.IsSets,
            IsYSets = on.Scenario.Map.Text.Y.IsSets,
        },
    };

    public static ScenarioResult Of(OnRecord on, GridStudy grid) => Frame(on, KindOf(on)) with
    {
        Scoreboard = [.. grid.Scoreboard.Select(score =>
            new ScoreResult(score.Criterion, score.Strategy, score.Verdict, score.Met, score.Seeds))],
    };

    /// <summary>What every kind of result has: the size of the study, its problems and its divergence rates.</summary>
    public static ScenarioResult Frame(OnRecord on, StudyKind kind)
    {
        Scenario scenario = on.Scenario;
        OnRecord[] worlds = [on, .. on.In(scenario.Conditions)];
        return RareCauseEvaluation.Over(on, new ScenarioResult
        {
            Scenario = scenario.Name,
            Question = scenario.Question,
            Kind = kind,
            Nodes = scenario.Nodes.Count,
            Seeds = on.Runs.Select(run => run.Run.Spec.Seed).Distinct().Count(),
            Runs = worlds.Sum(there => there.Runs.Count),
            PlannedRuns = worlds.Sum(there => there.Planned),
            Sets = [.. scenario.Sets.Select(set => set.Name)],
            Conditions = [scenario.Condition, .. worlds.Skip(1).Select(there => there.Scenario.World!)],
            Problems = ProblemSearch.Of(on),
            Expectations = [.. scenario.Expectations.Select(one => Checked(scenario, one, on.OfAsked.Measured))],
            Divergence = on.Divergence,
            TimeCompression = scenario.Compression,
        });
    }

    /// <summary>The same result for a command whose exit code ignores one kind of problem. It is still reported.
    /// </summary>
    public static ScenarioResult Tolerating(ScenarioResult result, ProblemKind kind) => result with
    {
        Problems = [.. result.Problems.Select(one => one.Kind == kind ? one with { Status = ResultStatus.Ok } : one)],
    };

    /// <summary>What standard error gets: a line for each run that misses an expectation, and for each reversed
    /// verdict.</summary>
    public static IReadOnlyList<string> Complaints(OnRecord on, JudgedStudy judged) =>
    [
        .. Expected.Missed(on.Scenario, on.OfAsked.Measured),
        .. SensitivityText.Turns(on.Scenario.Name, judged.Challenged),
    ];

    private static ExpectationResult Checked(Scenario scenario, Expectation expectation, Measurement[] runs) => new(
        expectation.Metric, expectation.Set, expectation.Min, expectation.Max,
        runs.Count(run => string.Equals(expectation.Set ?? run.Key.Set, run.Key.Set, StringComparison.Ordinal)),
        runs.Count(run => !Expected.IsMet(scenario, expectation, run)));

    private static StudyKind KindOf(OnRecord on) => on.Scenario switch
    {
        { Map: not null } => StudyKind.Map,
        { Grid: not null } => on.IsStudy ? StudyKind.Divergence : StudyKind.Grid,
        { Sets.Count: > 1 } => StudyKind.Comparison,
        _ => StudyKind.Single,
    };

    private static IEnumerable<ResultProblem> Reversals(string scenario, JudgedStudy judged) =>
        from answer in judged.Challenged
        from line in SensitivityText.Turns(scenario, [answer])
        select new ResultProblem(ProblemKind.VerdictReversed, 0, 0)
        {
            Metric = answer.Question.Metric.Name,
            Status = ResultStatus.CheckFailed,
            Detail = line,
        };
}
