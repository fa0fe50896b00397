using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>Step 4: computes a scenario's outcome from its runs, without any I/O. The outcome consists of the result,
/// which has the estimates and verdicts, and of the data from which its tables and plots are made.</summary>
/// <remarks>A scenario compares parameter sets, or is a map (one outcome over two swept inputs) or a grid (upgrade
/// strategies by case). Its variants repeat it with changed inputs: a condition is a situation in which the sets are
/// also ranked, and a challenge is another assumption under which the verdict must hold.</remarks>
internal static class Evaluator
{
    /// <summary>Evaluates any scenario except a <c>tune</c> search.</summary>
    /// <param name="evaluateSets">Evaluates parameter sets; null for <see cref="EvaluateSets"/>.</param>
    public static ScenarioOutcome Evaluate(ScenarioRuns runs, Func<ScenarioRuns, ScenarioOutcome>? evaluateSets = null)
    {
        if (runs.Completed.Count == 0) return CreateCommonOutcome(runs);
        switch (runs.Scenario)
        {
            case { Map: { } map }:
                return Evaluate(runs, MapReport.Evaluate(runs, map));
            case { ComparesSets: true }:
                ScenarioOutcome sets = evaluateSets?.Invoke(runs) ?? EvaluateSets(runs, runs.Comparison);
                // An upgrade study that expands to a grid also gets the grid reports.
                return runs.Scenario.Grid is null
                    ? sets : sets with { Grid = GridReport.Evaluate(runs, runs.Scenario.Grid) };
            case { Grid: { } grid }:
                return Evaluate(runs, GridReport.Evaluate(runs, grid));
            default:
                return CreateCommonOutcome(runs);
        }
    }

    /// <summary>The outcome of one or more parameter sets.</summary>
    /// <param name="metrics">Metrics to include besides the usual ones.</param>
    public static ScenarioOutcome EvaluateSets(ScenarioRuns runs, StudyComparison comparison,
        IEnumerable<string>? metrics = null)
    {
        string[] namedMetrics = [.. runs.ExpectedMetrics, .. metrics ?? [], .. RuleEvaluation.ListExtraMetrics(runs)];
        // In a study of an upgrade's cost in which no node can diverge, block finality is compared too.
        bool comparesLatencies = runs.Scenario is { Subject.Value: AnswerSubject.Price, Compression: null };
        string[] latencyMetrics = comparesLatencies ? [.. LatencySubject.BlockFinality.Except(namedMetrics)] : [];
        ScenarioOutcome common = CreateCommonOutcome(runs);
        ResultProblem[] reversals = [.. FindReversals(runs, comparison)];
        ScenarioResult result =
            SetEvaluation.AddEstimatesAndDecision(common.Result, comparison, [.. namedMetrics, .. latencyMetrics]);
        result = result with
        {
            HasStudyDefaults = runs.Scenario.HasStudyDefaults,
            // An upgrade study's overloads are among the common problems already.
            Problems =
                [.. result.Problems, .. reversals, .. runs.IsStudy ? [] : SetEvaluation.FindOverloads(comparison)],
        };
        if (runs.Scenario.ReportedArms is not [])
        {
            result = SetEvaluation.WithArms(result, comparison, [.. runs.Scenario.ReportedArms
                .Select(arm => arm with { IsInFlowGo = common.Result.IsInFlowGo(arm.Set) })]);
        }
        else if (result.Subject.IsUpgrade())
        {
            string[] setsInFlowGo = [.. result.Sets.Where(result.IsInFlowGo)];
            result = result with { BestInFlowGo = SetEvaluation.BestAmong(setsInFlowGo, result.Decision, comparison) };
        }
        result = result with
        {
            HaltRisk = HaltRiskResult.Of(result, comparison),
            DivergedRuns = DivergedRuns.Of(result, comparison),
        };
        result = DecisionReview.Apply(SweepEvaluation.AddTo(result, runs, comparison));
        // An upgrade study's main report is divergence.md, so that report gets the whole result.
        if (runs.IsStudy) common = common with { DivergenceReport = (result, common.Runs) };
        return common with
        {
            Result = result,
            Comparison = comparison,
            Costs = runs.Costs,
            FailureMessages = [.. common.FailureMessages, .. reversals.Select(problem => problem.Detail!)],
        };
    }

    /// <summary>Evaluates stored runs whose plan is unavailable: per-set metrics and halts only.</summary>
    /// <remarks>An upgrade gets no divergence estimate or verdict, because only the plan says in which period
    /// divergences count.</remarks>
    public static ScenarioOutcome EvaluateStored(IReadOnlyList<Measurement> runs, Criteria criteria)
    {
        var comparison = StudyComparison.Of(runs, criteria);
        ScenarioResult sets = SetEvaluation.Evaluate(comparison);
        if (runs.Any(run => run.Upgrade is not null))
        {
            sets = sets with { PrimaryMetrics = [], KeyMetrics = [], IsAboutCruiseControl = false };
            sets = sets with { Decision = null, Contrasts = [], Drawbacks = [], Estimates = [] };
        }

        sets = sets with { Problems = [.. ProblemSearch.FindInUnplannedRuns(runs), .. sets.Problems] };
        return new ScenarioOutcome(sets, runs) { Comparison = comparison };
    }

    public static ScenarioOutcome Evaluate(ScenarioRuns runs, MapStudy map)
    {
        ScenarioOutcome common = CreateCommonOutcome(runs);
        WrittenMap written = runs.Scenario.Map!.Map;
        MapResult cells = MapResult.Of(map) with { IsXSets = written.X.IsSets, IsYSets = written.Y.IsSets };
        return common with { Result = common.Result with { Map = cells }, Map = map };
    }

    public static ScenarioOutcome Evaluate(ScenarioRuns runs, GridStudy grid)
    {
        ScenarioOutcome common = CreateCommonOutcome(runs);
        ScoreResult[] scores = [.. grid.Scoreboard.Select(score =>
            new ScoreResult(score.Criterion, score.Strategy, score.Verdict, score.Met, score.Seeds))];
        if (runs.Scenario.HasOrderings)
        {
            LimitationsResult limitations = LimitationsEvaluation.Evaluate(runs, grid);
            // Replay the run of the worst ordering under the study's own mechanism. OrderingOutcome lists the worst
            // last.
            RunExample? example = limitations.Mechanisms.First(mechanism => mechanism.Name == limitations.Subject)
                .Orderings.MaxBy(ordering => ordering.Outcome)?.Run;
            return common with
            {
                Result = common.Result with { Scoreboard = scores, Limitations = limitations },
                Example = example is null ? common.Example : new RunKey(runs.Scenario.Name, example.Set, example.Seed),
            };
        }

        return common with { Result = common.Result with { Scoreboard = scores }, Grid = grid };
    }

    /// <summary>Builds the parts common to all kinds of outcome.</summary>
    public static ScenarioOutcome CreateCommonOutcome(ScenarioRuns runs)
    {
        BoundEvaluation bounds = new(runs);
        ScenarioResult result = CreateCommonResult(runs, bounds);
        Measurement[] measured = runs.Measured;
        ScenarioResult? divergenceResult = result.Divergence is not { } rates ? null : result with
        {
            PlannedSubject = AnswerSubject.Risk,
            Divergence = rates with { OmitsRepeatedSets = runs.Scenario.Grid is not null },
        };
        RunKey? example = result.RareCause is { } risks ? risks.ExampleRun() : FindNotableRun(runs);
        return new ScenarioOutcome(result, measured)
        {
            Source = runs,
            DivergenceReport = (divergenceResult, measured),
            FailureMessages = bounds.FailureMessages,
            Example = example ?? measured.FirstOrDefault()?.Key,
        };
    }

    /// <summary>Builds the parts common to all results: study size, problems and divergence rates.</summary>
    private static ScenarioResult CreateCommonResult(ScenarioRuns runs, BoundEvaluation bounds)
    {
        Scenario scenario = runs.Scenario;
        ScenarioRuns[] runsByCondition = [runs, .. runs.SelectVariants(scenario.Conditions)];
        string[] conditions =
            [scenario.Condition, .. runsByCondition.Skip(1).Select(variant => variant.Scenario.Variant!)];
        return RareCauseEvaluation.AddStrata(runs, new ScenarioResult
        {
            Scenario = scenario.Name,
            Question = scenario.Question,
            Descriptions = scenario.Notes.Descriptions,
            SetValues = scenario.Notes.DifferingValues?.Value,
            LargeOperators =
                [.. runsByCondition
                    .SelectMany(variant => LateSelection.FindLargeOperators(variant.Completed.Select(run => run.Run)))],
            AssumedValues =
                AssumedValues.In(runsByCondition.SelectMany(variant => variant.Completed, (_, run) => run.Run)),
            IsScaledDown = scenario.Study is { IsScaledDown: true },
            Levels = SimulatedLevels.List(scenario, [.. runsByCondition.Skip(1).Select(variant => variant.Scenario)]),
            NameParts = SweepFactors.NamePartsIn(scenario),
            PlannedSubject = scenario.Subject?.Value,
            IsUpgradeStudy = scenario.IsStudy,
            HasByzantineNodes = runsByCondition.SelectMany(variant => variant.Completed, (_, run) => run.Run.Spec)
                .Any(spec => spec.Liars is not [] || spec.Nodes.Any(node => node.TwinOf is not null)),
            Nodes = scenario.Nodes.Count,
            Networks =
                [.. runsByCondition.SelectMany(variant => variant.Scenario.NodeLists).Select(NetworkSize.From)
                    .Distinct()],
            Seeds = runs.Completed.Select(run => run.Run.Spec.Seed).Distinct().Count(),
            SeedsWithOutage = CountSeedsWithOutage(runs),
            Runs = runsByCondition.Sum(variant => variant.Completed.Count),
            PlannedRuns = runsByCondition.Sum(variant => variant.Planned),
            Sets = [.. scenario.Sets.Select(set => set.Name)],
            Conditions = conditions,
            FaultPeriods = FaultPeriods.FindAll(conditions.Zip(runsByCondition)),
            Problems = ProblemSearch.FindAll(runs, bounds),
            Samples = [.. runs.Samples],
            Control = runs.Control is { } control ? EvaluateControl(control, runs) : null,
            OverriddenConditions = [.. runs.OverriddenConditions],
            Unchanged = UnchangedSearch.Detect(runs),
            Caveats = PlanCaveats.FindAll(runsByCondition.Concat(runs.SelectVariants(scenario.Challenge))
                .Select(variant => variant.Completed.Select(run => run.Run))),
            IneffectiveKeys = scenario.Notes.IdleKeys?.Value ?? [],
            IgnoredFlags = ListIgnoredFlags(runs),
            SetsNotInFlowGo = GapSearch.FindSets(runs),
            VariantsNotInFlowGo = GapSearch.FindVariants(runs),
            SetsWithLeaderOnlyFinality = RuleEvaluation.FindSetsWithLeaderOnlyFinality(scenario),
            RuleRollouts = RuleEvaluation.FindRollouts(runs),
            JudgedBounds = bounds.All,
            Divergence = runs.Divergence,
            ScheduleEstimates = FindScheduleEstimates(runs),
            Joiners = scenario.Study?.Joiners is [_, ..] joiners ? joiners : null,
            TimeCompression = scenario.Compression,
        });
    }

    /// <summary>The scenario's notes on ignored flags, and those that only a variant has.</summary>
    private static IReadOnlyList<string> ListIgnoredFlags(ScenarioRuns runs) =>
    [
        .. runs.Scenario.Notes.IgnoredFlags,
        .. from variant in runs.Variants
           from note in variant.Scenario.Notes.IgnoredFlags.Except(runs.Scenario.Notes.IgnoredFlags)
           select $"Under '{variant.Scenario.Variant}': {note}",
    ];

    /// <summary>The risks that are calculated from the upgrade's schedule, without simulating; null for none.</summary>
    private static IReadOnlyList<ScheduleEstimate>? FindScheduleEstimates(ScenarioRuns runs)
    {
        var estimates =
            StudyEstimates.Of(runs.Scenario).WithDecidingInput(runs.Completed.Select(run => run.Run.Set.Name));
        return estimates is [_, ..] ? estimates : null;
    }

    /// <summary>Evaluates the control: the same seeds without the scenario's faults. Its problems never fail the
    /// command. It cannot end before a fault or a late action, as those were removed.</summary>
    private static ControlResult EvaluateControl(ScenarioRuns runs, ScenarioRuns ofSet)
    {
        (Scenario scenario, int count) = (runs.Scenario, runs.Completed.Count);
        ScenarioResult result = new()
        {
            Scenario = scenario.Name,
            Question = scenario.Question,
            Nodes = scenario.Nodes.Count,
            Seeds = count,
            Runs = count,
            PlannedRuns = count,
            Sets = [scenario.Sets[0].Name],
            Samples = [.. runs.Samples],
            Divergence = runs.Divergence,
            TimeCompression = scenario.Compression,
            Problems = [.. ProblemSearch.FindAll(runs)
                .Where(problem => problem.Kind is not (ProblemKind.FaultNotReached or ProblemKind.ActionTooLate))
                .Select(problem => problem with { Set = scenario.Sets[0].Name, Status = ResultStatus.Ok })],
        };
        Mishap[] removed = [.. runs.Completed.SelectMany(run => run.Run.RemovedMishaps!).Distinct().Order()];
        int runsWithMishap =
            ofSet.Completed.Count(run => Controls.MayHaveMishap(run.Run, new SimTime(run.Record.EndedAtNanoseconds)));
        return new(removed, runsWithMishap) { Result = result };
    }

    /// <summary>The seeds whose runs reached a random outage; null without outages, or with screened seeds.</summary>
    private static int? CountSeedsWithOutage(ScenarioRuns runs)
    {
        Scenario scenario = runs.Scenario;
        if (scenario.Study?.Strata is not null || scenario.Sets.All(set => scenario.WithSet(set).Outages is null))
            return null;
        return runs.Completed
            .Where(run => EventScreen.FirstOutage(run.Run.Spec)?.Nanoseconds < run.Record.EndedAtNanoseconds)
            .DistinctBy(run => run.Run.Spec.Seed).Count();
    }

    /// <summary>Keeps one kind of problem from affecting the exit code. The problem is still reported.</summary>
    public static ScenarioResult Tolerate(ScenarioResult result, ProblemKind kind) => result with
    {
        Problems = [.. result.Problems.Select(problem =>
            problem.Kind == kind ? problem with { Status = ResultStatus.Ok } : problem)],
    };

    /// <summary>The first run that diverged, halted, got stuck or deviated from its plan; null for none.</summary>
    private static RunKey? FindNotableRun(ScenarioRuns runs)
    {
        IEnumerable<WindowedCase> cases = runs.Divergence?.Arms.SelectMany(arm => arm.Cases) ?? [];
        IEnumerable<Measurement> allVariants = runs.Variants.Prepend(runs).SelectMany(variant => variant.Measured);
        return cases.FirstOrDefault(found => found.Case.Divergence is not null)?.Run
            ?? allVariants.FirstOrDefault(run => Symptoms.Detect(run).Count > 0)?.Key
            ?? cases.FirstOrDefault(found => found.Case.IsStuck)?.Run
            ?? runs.Measured.FirstOrDefault(run => run[SkippedActions.Count.Name] > 0)?.Key;
    }

    /// <summary>A problem for each verdict that a challenge reverses.</summary>
    private static IEnumerable<ResultProblem> FindReversals(ScenarioRuns runs, StudyComparison comparison) =>
        from answer in comparison.Challenged
        where answer.IsReversed || IsReversedAsRun(runs, answer)
        let challenged = SensitivityAnswer.Of(answer)
        select new ResultProblem(ProblemKind.VerdictReversed, Runs: 0, OfRuns: 0)
        {
            Metric = answer.Question.Metric.Name,
            Status = ResultStatus.CheckFailed,
            ReversedVerdict = challenged,
            Detail = SensitivityText.DescribeChange(runs.Scenario.Name, challenged).Text,
        };

    /// <summary>Whether the verdict reverses in a challenge whose value some set overrides. That set is untested, so
    /// its runs are normally left out. The command must still fail if the runs as simulated reverse the verdict.
    /// </summary>
    private static bool IsReversedAsRun(ScenarioRuns runs, VariedAnswer answer) =>
        answer.Others.Any(other => other.IsUntested)
        && runs.JudgeChallenges(run => run with { EscapesVariant = false })
            .Any(asRun => asRun.Question == answer.Question && asRun.IsReversed);
}
