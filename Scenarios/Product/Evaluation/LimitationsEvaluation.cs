using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>Judges which of the four known limitations of Flow's upgrades one mechanism (a strategy with its settings)
/// overcomes, and which of the working group's three goals it meets. It uses orderings: runs that place an event, such
/// as a restart or a restore, in each order relative to the activation. The grid's scoreboard judges the criteria that
/// need no ordering.</summary>
internal sealed class LimitationsEvaluation(GridStudy grid, string mechanismName)
{
    /// <summary>The numbers of the limitations, named for what overcomes them: all roles are upgraded, no node stops
    /// although operators follow the plan, joining nodes learn of the upgrade, and a node refuses blocks for which it
    /// is too new.</summary>
    private const int AllRoles = 1, NoStandby = 2, ReachesJoiners = 3, RefusesTooNew = 4;

    /// <summary>The numbers of the goals.</summary>
    private const int UpgradesAllRoles = 1, NeedsNoCoordination = 2, HasUnambiguousRules = 3;

    /// <summary>
    /// The hardest test of whether a node refuses blocks for which its image is too new: it has the new image but is
    /// restored from an old backup, so it has only old blocks to execute.
    /// </summary>
    private static readonly Ordering OldBackup = new(Role.Execution, OrderingEvent.Restore,
        Time: UpgradePeriod.AfterActivation, IsImageNew: true, State: UpgradePeriod.BeforeActivation);

    public static LimitationsResult Evaluate(ScenarioRuns runs, GridStudy grid) => new(
        [.. grid.Strategies.Zip(runs.Scenario.Study!.OrderingArms,
            (name, arm) => new LimitationsEvaluation(grid, name).Evaluate(arm, AssumptionsOf(runs.Scenario, name)))],
        runs.Scenario.Study.Assumptions)
    {
        MechanismBySet = runs.Scenario.Sets.ToDictionary(set => set.Name, set => set.Cell[0]),
    };

    /// <summary>What a mechanism assumes beyond flow-go, which is the same in all its orderings.</summary>
    private static string[] AssumptionsOf(Scenario scenario, string mechanism) =>
    [
        .. FlowGoRules.FindGaps(scenario, scenario.Sets.First(set => set.Cell[0] == mechanism))
            .SelectMany(gap => gap.Assumes),
    ];

    private MechanismResult Evaluate(OrderingArm arm, string[] assumes)
    {
        OrderingResult[] orderings = [.. Ordering.All.Select(ResultOf).OfType<OrderingResult>()];
        bool isComplete = Ordering.All.All(ordering => RunsOf(ordering.Name).Count == grid.Seeds);
        // A limitation is overcome if all orderings were simulated and none shows it.
        CriterionResult JudgeByOrderings(int number, Ordering exampleOrdering) =>
            orderings.FirstOrDefault(ordering => ordering.Limitation == number) is { } counterexample
                ? new CriterionResult(number, IsMet: false, counterexample.Run)
                : new CriterionResult(number, IsMet: isComplete ? true : null, ResultOf(exampleOrdering)?.Run);

        CriterionResult allRolesByOrderings = JudgeByOrderings(AllRoles, PlanCriteria.LateJoin);
        CriterionResult allRoles = Combine(AllRoles, JudgeByScoreboard(PlanCriteria.AllRoles), allRolesByOrderings);
        CriterionResult noStandby = Combine(NoStandby, JudgeByScoreboard(PlanCriteria.NoStandby));
        CriterionResult reachesJoiners = JudgeByOrderings(ReachesJoiners, PlanCriteria.LateJoin);
        CriterionResult refusesTooNew = JudgeByOrderings(RefusesTooNew, OldBackup);
        CriterionResult[] limitations = [allRoles, noStandby, reachesJoiners, refusesTooNew];
        Measurement? longestPauseAsPlanned = RunsOf(OrderingGrid.AsPlanned).MaxBy(ExecutionPauseSeconds);
        return new MechanismResult
        {
            Name = mechanismName,
            Strategy = arm.Strategy.Name,
            InFlowGo = assumes.Length > 0 ? FlowGoSupport.No : FlowGoSupport.Yes,
            Assumes = assumes,
            Limitations = limitations,
            Goals =
            [
                Combine(UpgradesAllRoles, allRoles),
                Combine(NeedsNoCoordination, noStandby, JudgeByScoreboard(PlanCriteria.NoDivergence)),
                Combine(HasUnambiguousRules, reachesJoiners, refusesTooNew, allRolesByOrderings,
                    JudgeByScoreboard(PlanCriteria.NoAmbiguity)),
            ],
            ExecutionPausedSeconds =
                longestPauseAsPlanned is null ? null : ExecutionPauseSeconds(longestPauseAsPlanned),
            PlannedRun = longestPauseAsPlanned is null ? null : ToExample(longestPauseAsPlanned),
            Orderings = orderings,
        };
    }

    /// <summary>An ordering's worst outcome over its seeds; null if it has no runs.</summary>
    private OrderingResult? ResultOf(Ordering ordering)
    {
        if (RunsOf(ordering.Name).MaxBy(run => OrderingOutcomes.ReadOutcome(run, ordering)) is not { } run) return null;
        int? limitation = FindLimitation(run, ordering);
        return new OrderingResult(ordering, OrderingOutcomes.ReadOutcome(run, ordering), limitation,
            ToExample(run, OrderingGrid.TestedNodeOf(ordering.Role)));
    }

    /// <summary>The number of the limitation that made a node diverge; null if none diverged.</summary>
    private int? FindLimitation(Measurement run, Ordering ordering)
    {
        if (OrderingOutcomes.FindDivergence(run, ordering) is not { } diverged) return null;
        if (ordering.IsImageNew && diverged.Image is OrderingGrid.NewImage) return RefusesTooNew;
        if (ordering.Event is not OrderingEvent.Join) return AllRoles;
        // Blame a joining node's divergence on a missed announcement only if a restart with the same image is safe.
        // Otherwise the strategy fails even for nodes of this role that received the announcement.
        OrderingResult? restart = ResultOf(ordering with { Event = OrderingEvent.Restart });
        return restart is { Outcome: OrderingOutcome.Diverges } ? AllRoles : ReachesJoiners;
    }

    private CriterionResult JudgeByScoreboard(string criterion)
    {
        GridScore score =
            grid.Scoreboard.First(gridScore => (gridScore.Criterion, gridScore.Strategy) == (criterion, mechanismName));
        // The example is a run that fails the criterion, if there is one.
        Measurement? example = RunsOf(score.Conditions[0].Case).MinBy(run =>
            score.Conditions.All(condition => condition.Limit.IsMet(run.Find(condition.Limit.Metric.Name))));
        // While seeds are missing, a criterion that has not failed is undecided.
        bool? isMet = true;
        if (score.Met < score.Seeds) isMet = false;
        else if (score.Seeds < score.Planned) isMet = null;
        return new CriterionResult(Number: 0, isMet, example is null ? null : ToExample(example));
    }

    /// <summary>
    /// Three-valued AND: returns the first failed part, else the first undecided part, else the first part.
    /// </summary>
    private static CriterionResult Combine(int number, params CriterionResult[] parts) =>
        parts.MinBy(part => part.IsMet switch { false => 0, null => 1, true => 2 })! with { Number = number };

    private static double ExecutionPauseSeconds(Measurement run) => RunStalls.FindAll(run)
        .Select(stall => stall.Simulated)
        .Where(stall => stall.Stage is StalledStage.Execution && stall.Length > Stall.ShortestReported)
        .Sum(stall => stall.Length.TotalSeconds);

    private static RunExample ToExample(Measurement run, string? node = null) => new(run.Key.Set, run.Key.Seed, node);

    private IReadOnlyList<Measurement> RunsOf(string caseName) => grid.Cell(mechanismName,
        grid.Cases.First(other => other.Name == caseName), grid.Sensitivities[0]).Measurements;
}
