using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Result;

/// <summary>Decides what a result's answer is about. A special kind of study has its own subject. An upgrade keeps the
/// subject that the planner expected, unless its runs show more harm or less.</summary>
internal static class AnswerSubjects
{
    public static AnswerSubject Classify(ScenarioResult result) => result switch
    {
        { RareCause: not null } => AnswerSubject.RareCause,
        { IsOrderingStudy: true } => AnswerSubject.Orderings,
        { Map: not null } => AnswerSubject.Map,
        { Tune: not null } => AnswerSubject.Tune,
        { Sensitivity: not null } => AnswerSubject.Sensitivity,
        { Robustness: not null } => AnswerSubject.Robustness,
        { Divergence: { } rates, IsMapOrGrid: false, IsSearch: false } => ClassifyUpgrade(result, rates),
        { Divergence: { } rates, IsMapOrGrid: true } =>
            HasOnlyImpact(rates) ? AnswerSubject.Impact : AnswerSubject.Risk,
        { Estimates.Count: 0 } => AnswerSubject.Scores,
        _ => AnswerSubject.Metrics,
    };

    extension(ScenarioResult result)
    {
        /// <summary>Whether its sets are the cells of a map or grid, which are not compared with each other.</summary>
        public bool IsMapOrGrid => result.PlannedSubject is AnswerSubject.Map or AnswerSubject.Scores;

        /// <summary>Whether it comes from <c>flowsim tune</c>, even if too few runs have a result for any
        /// advice.</summary>
        public bool IsSearch => result is { Tune: not null } or { PlannedSubject: AnswerSubject.Tune };

        /// <summary>Whether it has the file's own sets and nothing else: no cells, search or model variants.</summary>
        public bool HasOnlyOwnSets =>
            result is { IsMapOrGrid: false, IsSearch: false, Sensitivity: null, Robustness: null };

        /// <summary>Whether the scenario file asks for a verdict. Otherwise the Answer only tells what
        /// happened.</summary>
        public bool AsksVerdict => result.JudgesMetrics || !LatencySubject.DescribesSets(result)
            || result.Scoreboard.Count > 0 || result.RuleRollouts is not null || result.Subject is AnswerSubject.Impact;

        /// <summary>Whether the file names what to judge its sets by: a metric, a limit, or a risk to
        /// estimate.</summary>
        public bool JudgesMetrics => result.HaltRisk is not null || result.Downtime is not null
            || (result.NamesMetric && result.Subject is not AnswerSubject.Liveness && !result.IsSingleUpgradeRun);

        /// <summary>Whether it is one run of an upgrade, and asks only what happens in it.</summary>
        public bool IsSingleUpgradeRun => result.Subject is not AnswerSubject.Impact
            && (result.Subject.IsUpgrade() || result.Subject is AnswerSubject.Rollout)
            && result is { Runs: 1, HaltRisk: null, RuleRollouts: null, Scoreboard.Count: 0, Limits.Count: 0 };
    }

    /// <summary>Whether the answer tells what an upgrade does to the nodes, and not only how sets perform.</summary>
    public static bool IsUpgrade(this AnswerSubject subject) =>
        subject is AnswerSubject.Risk or AnswerSubject.Price or AnswerSubject.Liveness or AnswerSubject.Rules
            or AnswerSubject.Impact;

    /// <summary>Whether the plan lets no node of a study diverge, and its runs confirm that.</summary>
    public static bool HasNoRisk(ScenarioResult result) =>
        result is { PlannedSubject: AnswerSubject.Price, Divergence: { } rates } && rates.Arms.All(HasNoRisk);

    /// <summary>Whether the release's impact was measured, and nothing more severe happened.</summary>
    public static bool HasOnlyImpact(DivergenceResult rates) => rates.Arms.Any(arm => arm.Impact?.Measures.Count > 0)
        && rates.Arms.All(arm => !HasDivergence(arm) && arm.Halts.Count == 0);

    private static AnswerSubject ClassifyUpgrade(ScenarioResult result, DivergenceResult rates)
    {
        // A result that a library caller has built has no planned subject.
        bool namesMetric = result is { PrimaryMetrics.Count: > 0, Arms.Count: 0 };
        AnswerSubject planned = result.PlannedSubject ?? (namesMetric ? AnswerSubject.Metrics : AnswerSubject.Risk);
        bool comparesSets = result.Decision is not null || result.Curve is not null;
        return planned switch
        {
            // Sets that are ranked by the periods of a disturbance keep that verdict.
            AnswerSubject.Risk when comparesSets && result.RankingMetrics.Any(RunPeriods.IsMetricByPeriod) => planned,
            AnswerSubject.Risk or AnswerSubject.Price when HasOnlyImpact(rates) => AnswerSubject.Impact,
            AnswerSubject.Rollout when rates.Arms.Any(HasDivergence) => AnswerSubject.Risk,
            // Whole runs mix the times before and after a rollout, which the impact of the release tells apart.
            AnswerSubject.Rollout when HasOnlyImpact(rates) => AnswerSubject.Impact,
            AnswerSubject.Price when !HasNoRisk(result) => AnswerSubject.Risk,
            _ => planned,
        };
    }

    private static bool HasDivergence(DivergenceArm arm) => arm.RunsWithDivergence.Events + arm.NodesOutsideWindow > 0;

    /// <summary>Whether no execution node of an arm can diverge by construction, and no run diverged, forked or was
    /// harmed. The runs must confirm it, as no plan can rule out a halt.</summary>
    private static bool HasNoRisk(DivergenceArm arm) => !HasDivergence(arm) && arm.RunsHarmed + arm.ForkedRuns == 0
        && arm.Find(Role.Execution)?.ByConstruction is not null;
}
