using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Running;

/// <summary>Computes a scenario's outcome from its runs, without any I/O.</summary>
internal static class Evaluation
{
    /// <summary>
    /// Evaluates any scenario except a <c>tune</c> search. Only this method chooses the kind of study.
    /// </summary>
    /// <param name="ofSets">Evaluates parameter sets; null for <see cref="OfSets"/>.</param>
    public static ScenarioOutcome Of(OnRecord on, Func<OnRecord, ScenarioOutcome>? ofSets = null)
    {
        bool hasRuns = on.Completed.Count > 0;
        switch (on.Scenario)
        {
            case { Map: { } map }:
                return hasRuns ? Of(on, MapReport.Of(on, map)) : CommonOutcome(on, StudyKind.Map, ReportKind.Map);
            case { ComparesSets: true } when hasRuns:
                ScenarioOutcome sets = ofSets?.Invoke(on) ?? OfSets(on, on.Judged);
                // An upgrade study that expands to a grid also gets the grid reports, for compatibility with 0.2.0.
                return on.Scenario.Grid is null ? sets : sets with { Grid = GridReport.Of(on, on.Scenario.Grid) };
            case { Grid: { } grid } when hasRuns:
                return Of(on, GridReport.Of(on, grid));
            case { Grid: not null } or { Arms.Count: > 0 }:
                return OfGrid(on);
            default:
                return CommonOutcome(on, on.Scenario.Sets.Count > 1 ? StudyKind.Comparison : StudyKind.Single);
        }
    }

    /// <summary>The outcome of one or more parameter sets.</summary>
    /// <param name="metrics">Metrics to include besides the usual ones.</param>
    public static ScenarioOutcome OfSets(OnRecord on, JudgedStudy judged, IEnumerable<string>? metrics = null)
    {
        AnswerSubject? subject = on.Scenario.Subject?.Value;
        string[] named = [.. on.ExpectedMetrics, .. metrics ?? [], .. RuleEvaluation.Price(on)];
        bool comparesLatencies = subject is AnswerSubject.Price && on.Scenario.Compression is null;
        string[] added = comparesLatencies ? [.. LatencySubject.BlockFinality.Except(named)] : [];
        ScenarioOutcome common = CommonOutcome(on, SetEvaluation.KindOf(judged));
        ResultProblem[] reversals = [.. Reversals(on, judged)];
        ScenarioResult result = SetEvaluation.AddedTo(common.Result, judged, [.. named, .. added]);
        result = result with
        {
            PlannedSubject = subject,
            HasStudyDefaults = on.IsStudy && on.Scenario.Criteria.Written.Count + on.Scenario.Limits.Count == 0,
            // Released estimates keep their places in result.json.
            Estimates = [.. result.Estimates.OrderBy(one =>
                (RunPeriods.Has(one.Metric), added.Contains(one.Metric)))],
            Problems = [.. result.Problems, .. reversals, .. on.IsStudy ? [] : SetEvaluation.Overloads(judged)],
        };
        if (on.IsStudy)
        {
            result = SetEvaluation.WithArms(result, judged, [.. on.Scenario.Arms.Select(arm => arm with
            {
                IsInFlowGo = on.Divergence?.Arms.FirstOrDefault(rates =>
                    rates.Set == arm.Set)?.Drawback is null
                    && !common.Result.SetsWithRules.Contains(arm.Set),
            })]);
        }

        result = result with
        {
            HaltRisk = HaltRiskResult.Of(result, judged),
            DivergedRuns = DivergedRuns.Of(result, judged),
        };
        result = SweepEvaluation.AddedTo(result, on, judged);
        if (on.IsStudy) common = common with { Report = ReportKind.Grid, Rates = (result, common.Runs) };
        return common with
        {
            Result = result,
            Judged = judged,
            Costs = on.Costs,
            Complaints = [.. common.Complaints, .. reversals.Select(one => one.Detail!)],
        };
    }

    /// <summary>Evaluates stored runs whose plan is unavailable: per-set metrics and halts only.</summary>
    /// <remarks>An upgrade gets no divergence estimate or verdict, because only the plan says in which period
    /// divergences count.</remarks>
    public static ScenarioOutcome OfStored(IReadOnlyList<Measurement> runs, Criteria criteria)
    {
        var judged = JudgedStudy.Of(runs, criteria);
        ScenarioResult sets = SetEvaluation.Of(judged);
        if (runs.Any(run => run.Upgrade is not null))
        {
            sets = sets with { PrimaryMetrics = [], KeyMetrics = [], IsOfCruiseControl = false };
            sets = sets with { Decision = null, Contrasts = [], Drawbacks = [], Estimates = [] };
        }

        return new ScenarioOutcome(sets with { Problems = [.. ProblemSearch.OfUnplanned(runs), .. sets.Problems] },
            ReportKind.Summary, runs)
        { Judged = judged };
    }

    public static ScenarioOutcome Of(OnRecord on, MapStudy map)
    {
        ScenarioOutcome common = CommonOutcome(on, StudyKind.Map, ReportKind.Map);
        WrittenMap text = on.Scenario.Map!.Text;
        MapResult cells = MapResult.Of(map) with { IsXSets = text.X.IsSets, IsYSets = text.Y.IsSets };
        return common with { Result = common.Result with { Map = cells }, Map = map };
    }

    public static ScenarioOutcome Of(OnRecord on, GridStudy grid)
    {
        ScenarioOutcome common = OfGrid(on);
        ScoreResult[] scores = [.. grid.Scoreboard.Select(score =>
            new ScoreResult(score.Criterion, score.Strategy, score.Verdict, score.Met, score.Seeds))];
        if (on.Scenario.OrderingArms.Count > 0)
        {
            LimitationsResult table = LimitationsEvaluation.Of(on, grid);
            ShownBy? example = table.Mechanisms.First(one => one.Name == table.Subject)
                .Orderings.MaxBy(one => one.Outcome)?.Run;
            return common with
            {
                Result = common.Result with { Scoreboard = scores, Limitations = table },
                Example = example is null ? common.Example : new RunKey(on.Scenario.Name, example.Set, example.Seed),
            };
        }

        return common with { Result = common.Result with { Scoreboard = scores }, Grid = grid };
    }

    /// <summary>Builds the parts common to all kinds of outcome.</summary>
    public static ScenarioOutcome CommonOutcome(OnRecord on, StudyKind kind, ReportKind report = ReportKind.Summary)
    {
        BoundEvaluation bounds = new(on);
        ScenarioResult frame = Frame(on, kind, bounds);
        Measurement[] runs = on.Measured;
        return new ScenarioOutcome(frame, frame.RareCause is null ? report : ReportKind.Divergence, runs)
        {
            On = on,
            Rates = (on.Divergence is null ? null : frame with { Kind = StudyKind.Divergence }, runs),
            Complaints = bounds.Complaints,
            Example = (frame.RareCause is { } risks ? risks.ExampleRun() : FirstTroubled(on))
                ?? runs.FirstOrDefault()?.Key,
        };
    }

    /// <summary>Builds the parts common to all results: study size, problems and divergence rates.</summary>
    private static ScenarioResult Frame(OnRecord on, StudyKind kind, BoundEvaluation bounds)
    {
        Scenario scenario = on.Scenario;
        OnRecord[] byCondition = [on, .. on.In(scenario.Conditions)];
        string[] conditions = [scenario.Condition, .. byCondition.Skip(1).Select(there => there.Scenario.World!)];
        return RareCauseEvaluation.Over(on, new ScenarioResult
        {
            Scenario = scenario.Name,
            Question = scenario.Question,
            Descriptions = scenario.Descriptions,
            SetValues = scenario.DifferingValues?.Value,
            LargeOperators =
                [.. byCondition.SelectMany(there => LateSelection.Large(there.Completed.Select(run => run.Run)))],
            Premises = PremisesOf(on),
            Levels = SimulatedLevels.Of(scenario),
            NameParts = SweepFactors.NamePartsIn(scenario),
            Kind = kind,
            Nodes = scenario.Nodes.Count,
            Networks = [.. byCondition.SelectMany(there => there.Scenario.NodeLists).Select(NetworkSize.From).Distinct()],
            Seeds = on.Completed.Select(run => run.Run.Spec.Seed).Distinct().Count(),
            SeedsWithOutage = scenario.Strata is not null || scenario.Sets.All(set => scenario.In(set).Outages is null)
                ? null : on.Completed
                .Where(run => EventScreen.FirstOutage(run.Run.Spec)?.Nanoseconds < run.Record.EndedAtNanoseconds)
                .DistinctBy(run => run.Run.Spec.Seed).Count(),
            Runs = byCondition.Sum(there => there.Completed.Count),
            PlannedRuns = byCondition.Sum(there => there.Planned),
            Sets = [.. scenario.Sets.Select(set => set.Name)],
            Conditions = conditions,
            FaultPeriods = FaultPeriods.Of(conditions.Zip(byCondition)),
            Problems = ProblemSearch.Of(on, bounds),
            Samples = [.. on.Samples],
            OverriddenConditions = [.. on.Cancelled],
            Unchanged = UnchangedSearch.Of(on),
            Caveats = [.. PlanCaveats.OfSelection(scenario), .. PlanCaveats.Of(byCondition.Concat(on.In(scenario.Challenge))
                .Select(there => there.Completed.Select(run => run.Run)))],
            IdleKeys = scenario.IdleKeys?.Value ?? [],
            IgnoredFlags = [.. scenario.IgnoredFlags.Concat(on.Others.SelectMany(
                there => there.Scenario.IgnoredFlags.Except(scenario.IgnoredFlags),
                (there, one) => $"Under '{there.Scenario.World}': {one}"))],
            SetsWithRules = RuleEvaluation.Sets(on),
            SetsWithLeaderOnlyFinality = RuleEvaluation.LeaderOnlyFinality(scenario),
            RuleRollouts = RuleEvaluation.Rollouts(on),
            Expectations = [.. bounds.Tallies],
            Bounds = bounds.All,
            Divergence = on.Divergence,
            ScheduleEstimates = StudyEstimates.Of(scenario)
                .WithDecidingInput(on.Completed.Select(run => run.Run.Set.Name))
                is [_, ..] estimates ? estimates : null,
            Joiners = scenario.Joiners.Count > 0 ? scenario.Joiners : null,
            TimeCompression = scenario.Compression,
        });
    }

    /// <summary>The assumptions, with a row for each condition, and for each challenge that changes a study.</summary>
    private static IReadOnlyList<Premise> PremisesOf(OnRecord on)
    {
        if (on.Scenario.Inputs is null) return [];
        IEnumerable<OnRecord> variants = on.In(on.Scenario.Conditions).Concat(on.In(on.Scenario.Challenge)
            .Where(there => there.Scenario.VariantLayers.Above.Any(one => one.Study is not null)));
        PlannedRun[] scripted = on.IsStudy ? [] : [.. on.Completed.Select(run => run.Run)
            .DistinctBy(run => run.Set.Name).Where(run => run.Spec.Upgrade is not null)];
        return ScenarioPremises.Of(on.Scenario,
            [.. variants.Select(there => there.Scenario).DistinctBy(there => there.Name)],
            scripted is [] ? [] : DivergenceEvaluation.AssumptionsOf(scripted, "The software has"));
    }

    /// <summary>Keeps one kind of problem from affecting the exit code. The problem is still reported.</summary>
    public static ScenarioResult Tolerating(ScenarioResult result, ProblemKind kind) => result with
    {
        Problems = [.. result.Problems.Select(one => one.Kind == kind ? one with { Status = ResultStatus.Ok } : one)],
    };

    private static ScenarioOutcome OfGrid(OnRecord on) =>
        on.Scenario.OrderingArms.Count > 0 ? CommonOutcome(on, StudyKind.Grid, ReportKind.Limitations)
        : CommonOutcome(on, on.IsStudy ? StudyKind.Divergence : StudyKind.Grid,
            on.Scenario.Grid is null ? ReportKind.Divergence : ReportKind.Grid);

    /// <summary>The first run that diverged, halted, got stuck or deviated from its plan; null for none.</summary>
    private static RunKey? FirstTroubled(OnRecord on) =>
        on.Divergence?.Arms.SelectMany(arm => arm.Cases).FirstOrDefault(one => one.Case.Divergence is not null)?.Run
        ?? on.Others.Prepend(on).SelectMany(there => there.Measured)
            .FirstOrDefault(run => Symptoms.Of(run).Count > 0)?.Key
        ?? on.Divergence?.Arms.SelectMany(arm => arm.Cases).FirstOrDefault(one => one.Case.IsStuck)?.Run
        ?? on.Measured.FirstOrDefault(run => run[SkippedActions.Count.Name] > 0)?.Key;

    private static IEnumerable<ResultProblem> Reversals(OnRecord runs, JudgedStudy judged) =>
        from answer in judged.Challenged
        where answer.IsReversed || IsReversedAsRun(runs, answer)
        let challenged = SensitivityAnswer.Of(answer)
        select new ResultProblem(ProblemKind.VerdictReversed, 0, 0)
        {
            Metric = answer.Question.Metric.Name,
            Status = ResultStatus.CheckFailed,
            Challenged = challenged,
            Detail = SensitivityText.Change(runs.Scenario.Name, challenged).Text,
        };

    /// <summary>A challenge that misses a set supports no claim, but must not pass if the verdict changes.</summary>
    private static bool IsReversedAsRun(OnRecord runs, VariedAnswer answer) =>
        answer.Others.Any(other => other.IsUntested)
        && runs.Challenged(run => run with { EscapesVariant = false })
            .Any(asRun => asRun.Question == answer.Question && asRun.IsReversed);
}
