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
    private const int AllRoles = 1, NoStandby = 2, ReachesJoiners = 3, RefusesTooNew = 4;

    /// <summary>
    /// The hardest test of whether a node refuses blocks for which its image is too new: it has the new image but is
    /// restored from an old backup, so it has only old blocks to execute.
    /// </summary>
    private static readonly Ordering OldBackup = new(
        Role.Execution, OrderingEvent.Restore, UpgradePeriod.AfterActivation, true, UpgradePeriod.BeforeActivation);

    public static LimitationsResult Evaluate(ScenarioRuns on, GridStudy grid) => new(
        [.. grid.Strategies.Zip(on.Scenario.OrderingArms,
            (name, arm) => new LimitationsEvaluation(grid, name).Evaluate(arm))],
        on.Scenario.StudyAssumptions)
    {
        MechanismOf = on.Scenario.Sets.ToDictionary(set => set.Name, set => set.Cell[0]),
        Summarized = on.Scenario.StudySummary,
    };

    private MechanismResult Evaluate(OrderingArm arm)
    {
        OrderingResult[] orderings = [.. Ordering.All.Select(ResultOf).OfType<OrderingResult>()];
        bool isComplete = Ordering.All.All(ordering => RunsOf(ordering.Name).Count == grid.Seeds);
        CriterionResult NoneAgainst(int number, Ordering test) =>
            orderings.FirstOrDefault(ordering => ordering.Limitation == number) is { } against
                ? new CriterionResult(number, false, against.Run)
                : new CriterionResult(number, isComplete ? true : null, ResultOf(test)?.Run);

        CriterionResult[] limitations =
        [
            All(AllRoles, Scored(PlanCriteria.AllRoles), NoneAgainst(AllRoles, PlanCriteria.LateJoin)),
            All(NoStandby, Scored(PlanCriteria.NoStandby)),
            NoneAgainst(ReachesJoiners, PlanCriteria.LateJoin),
            NoneAgainst(RefusesTooNew, OldBackup),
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
                All(1, limitations[0]), All(2, limitations[1], Scored(PlanCriteria.NoDivergence)),
                All(3, limitations[2], limitations[3], NoneAgainst(AllRoles, PlanCriteria.LateJoin),
                    Scored(PlanCriteria.NoAmbiguity)),
            ],
            ExecutionPausedSeconds = planned is null ? null : PauseOf(planned),
            PlannedRun = planned is null ? null : FindExample(planned),
            Orderings = orderings,
        };
    }

    private OrderingResult? ResultOf(Ordering ordering)
    {
        if (RunsOf(ordering.Name).MaxBy(run => OrderingOutcomes.In(run, ordering)) is not { } run) return null;
        // Blame a joining node's divergence on a missed announcement only if a restart with the same image is safe.
        // Otherwise the strategy fails even for nodes of this role that received the announcement.
        int? limitation = OrderingOutcomes.DivergedIn(run, ordering) is not { } diverged ? null
            : ordering.IsImageNew && diverged.Image is OrderingGrid.New ? RefusesTooNew
            : ordering.Event is OrderingEvent.Join && ResultOf(ordering with { Event = OrderingEvent.Restart })
                is not { Outcome: OrderingOutcome.Diverges } ? ReachesJoiners
            : AllRoles;
        return new OrderingResult(ordering, OrderingOutcomes.In(run, ordering), limitation,
            FindExample(run, OrderingGrid.NodeOf(ordering.Role)));
    }

    private CriterionResult Scored(string criterion)
    {
        GridScore score =
            grid.Scoreboard.First(gridScore => (gridScore.Criterion, gridScore.Strategy) == (criterion, name));
        Measurement? shown = RunsOf(score.Conditions[0].Case).MinBy(run =>
            score.Conditions.All(condition => condition.Outcome.IsMet(run.Find(condition.Outcome.Metric.Name))));
        return new CriterionResult(0, score.Met < score.Seeds ? false : score.Seeds < score.Planned ? null : true,
            shown is null ? null : FindExample(shown));
    }

    /// <summary>
    /// Three-valued AND: returns the first failed part, else the first undecided part, else the first part.
    /// </summary>
    private static CriterionResult All(int number, params CriterionResult[] parts) =>
        parts.MinBy(part => part.IsMet switch { false => 0, null => 1, true => 2 })! with { Number = number };

    private static double PauseOf(Measurement run) => Outage.Total(
        Outage.Union(run.Upgrade!.Layers.Single(layer => layer.Name is "execution").Standstills),
        run.Upgrade.End).Value;

    private static RunExample FindExample(Measurement run, string? node = null) => new(run.Key.Set, run.Key.Seed, node);

    private IReadOnlyList<Measurement> RunsOf(string text) => grid.Cell(name,
        grid.Cases.First(other => other.Name == text), grid.Sensitivities[0]).Measured;
}
