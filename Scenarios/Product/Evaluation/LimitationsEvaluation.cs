using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>
/// Judges which known limitations of Flow's upgrades a strategy overcomes. It uses runs that place events, such as a
/// restart or a restore, in each order relative to the activation.
/// </summary>
internal sealed class LimitationsEvaluation(GridStudy grid, string name)
{
    /// <summary>The numbers of the four limitations, as the report lists them.</summary>
    private const int AllRoles = 1, NoStandby = 2, ReachesJoiners = 3, RefusesTooNew = 4;

    /// <summary>
    /// The hardest test of whether a node refuses blocks for which its image is too new: it has the new image but is
    /// restored from an old backup, so it has only old blocks to execute.
    /// </summary>
    private static readonly Ordering OldBackup = new(
        Role.Execution, OrderingEvent.Restore, UpgradePeriod.AfterActivation, true, UpgradePeriod.BeforeActivation);

    public static LimitationsResult Evaluate(ScenarioRuns runs, GridStudy grid) => new(
        [.. grid.Strategies.Zip(runs.Scenario.OrderingArms,
            (name, arm) => new LimitationsEvaluation(grid, name).Evaluate(arm))],
        runs.Scenario.StudyAssumptions)
    {
        MechanismOf = runs.Scenario.Sets.ToDictionary(set => set.Name, set => set.Cell[0]),
        Summarized = runs.Scenario.StudySummary,
    };

    private MechanismResult Evaluate(OrderingArm arm)
    {
        OrderingResult[] orderings = [.. Ordering.All.Select(ResultOf).OfType<OrderingResult>()];
        bool isComplete = Ordering.All.All(ordering => RunsOf(ordering.Name).Count == grid.Seeds);
        // A limitation is overcome if all orderings were simulated and none shows it. The example is the given test.
        CriterionResult JudgeByOrderings(int number, Ordering test) =>
            orderings.FirstOrDefault(ordering => ordering.Limitation == number) is { } counterexample
                ? new CriterionResult(number, false, counterexample.Run)
                : new CriterionResult(number, isComplete ? true : null, ResultOf(test)?.Run);

        CriterionResult[] limitations =
        [
            Combine(AllRoles, JudgeByScoreboard(PlanCriteria.AllRoles),
                JudgeByOrderings(AllRoles, PlanCriteria.LateJoin)),
            Combine(NoStandby, JudgeByScoreboard(PlanCriteria.NoStandby)),
            JudgeByOrderings(ReachesJoiners, PlanCriteria.LateJoin),
            JudgeByOrderings(RefusesTooNew, OldBackup),
        ];
        Measurement? planned = RunsOf(OrderingGrid.AsPlanned).MaxBy(PauseOf);
        string[] assumes = [.. arm.Assumes];
        return new MechanismResult
        {
            Name = name,
            Strategy = arm.Strategy.Name,
            InFlowGo = assumes.Length > 0 ? FlowGoSupport.No : FlowGoSupport.Yes,
            Assumes = assumes,
            Limitations = limitations,
            Goals =
            [
                Combine(1, limitations[0]), Combine(2, limitations[1], JudgeByScoreboard(PlanCriteria.NoDivergence)),
                Combine(3, limitations[2], limitations[3], JudgeByOrderings(AllRoles, PlanCriteria.LateJoin),
                    JudgeByScoreboard(PlanCriteria.NoAmbiguity)),
            ],
            ExecutionPausedSeconds = planned is null ? null : PauseOf(planned),
            PlannedRun = planned is null ? null : FindExample(planned),
            Orderings = orderings,
        };
    }

    private OrderingResult? ResultOf(Ordering ordering)
    {
        if (RunsOf(ordering.Name).MaxBy(run => OrderingOutcomes.In(run, ordering)) is not { } run) return null;
        int? limitation = FindLimitation(run, ordering);
        return new OrderingResult(ordering, OrderingOutcomes.In(run, ordering), limitation,
            FindExample(run, OrderingGrid.NodeOf(ordering.Role)));
    }

    /// <summary>The number of the limitation that made a node diverge; null if none diverged.</summary>
    private int? FindLimitation(Measurement run, Ordering ordering)
    {
        if (OrderingOutcomes.DivergedIn(run, ordering) is not { } diverged) return null;
        if (ordering.IsImageNew && diverged.Image is OrderingGrid.New) return RefusesTooNew;
        if (ordering.Event is not OrderingEvent.Join) return AllRoles;
        // Blame a joining node's divergence on a missed announcement only if a restart with the same image is safe.
        // Otherwise the strategy fails even for nodes of this role that received the announcement.
        OrderingResult? restart = ResultOf(ordering with { Event = OrderingEvent.Restart });
        return restart is { Outcome: OrderingOutcome.Diverges } ? AllRoles : ReachesJoiners;
    }

    private CriterionResult JudgeByScoreboard(string criterion)
    {
        GridScore score =
            grid.Scoreboard.First(gridScore => (gridScore.Criterion, gridScore.Strategy) == (criterion, name));
        Measurement? shown = RunsOf(score.Conditions[0].Case).MinBy(run =>
            score.Conditions.All(condition => condition.Outcome.IsMet(run.Find(condition.Outcome.Metric.Name))));
        // While seeds are missing, a criterion that has not failed is undecided.
        bool? isMet = score.Met < score.Seeds ? false : score.Seeds < score.Planned ? null : true;
        return new CriterionResult(0, isMet, shown is null ? null : FindExample(shown));
    }

    /// <summary>
    /// Three-valued AND: returns the first failed part, else the first undecided part, else the first part.
    /// </summary>
    private static CriterionResult Combine(int number, params CriterionResult[] parts) =>
        parts.MinBy(part => part.IsMet switch { false => 0, null => 1, true => 2 })! with { Number = number };

    private static double PauseOf(Measurement run) => Outage.Total(
        Outage.Union(run.Upgrade!.Layers.Single(layer => layer.Name is "execution").Standstills),
        run.Upgrade.End).Value;

    private static RunExample FindExample(Measurement run, string? node = null) => new(run.Key.Set, run.Key.Seed, node);

    private IReadOnlyList<Measurement> RunsOf(string caseName) => grid.Cell(name,
        grid.Cases.First(other => other.Name == caseName), grid.Sensitivities[0]).Measured;
}
