using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Result;

/// <summary>Detects the problems of an upgrade that a divergence rate alone would hide. Each detector is named after
/// its finding, and gives one finding per affected arm. "Late" means after the observation window, which no rate
/// covers.</summary>
internal static class UpgradeDetector
{
    public static IEnumerable<Finding> IncorrectSeals(ScenarioResult result) =>
        DetectInArms(result, arm => arm.RunsWithWrongSeal.Events + arm.LateWrongSeals, Harm.IncorrectSeal.IsIn,
            (arm, found) => found with { LateRuns = arm.LateWrongSeals });

    public static IEnumerable<Finding> EpochFallbacks(ScenarioResult result) =>
        SymptomDetector.Detect(result, SymptomKind.EpochFallback, DetectInArms(result,
            arm => arm.RunsInFallback.Events + arm.LateFallbacks,
            run => run is { ForkedSince: null, Divergence.FallbackAt: not null },
            (arm, found) => found with { LateRuns = arm.LateFallbacks },
            run => AffectedRun.Of(run).BlockedBy(
                Symptoms.Detect(run).FirstOrDefault(symptom => symptom.Kind is SymptomKind.EpochFallback)?.Cause)));

    public static IEnumerable<Finding> UnplannedChanges(ScenarioResult result) => DetectInArms(result,
        arm => arm.UnplannedChanges.Count, run => run.Divergence?.Heights?.UnplannedChange is not null);

    /// <summary>It is a consequence if the health gate stopped the rollout, or sealing halted first.</summary>
    public static IEnumerable<Finding> NotActivated(ScenarioResult result) =>
        DetectInArms(result, arm => arm.RunsNotActivated, WindowValues.IsNotActivated, (arm, found) => found with
        {
            IsByGate = arm.RunsStoppedByGate >= arm.RunsNotActivated,
            IsConsequence = arm.RunsStoppedByGate >= arm.RunsNotActivated
                || arm.RunsHaltedBeforeActivation == arm.RunsNotActivated,
        });

    public static IEnumerable<Finding> CalledOff(ScenarioResult result) => SymptomDetector.Detect(result,
        SymptomKind.CalledOff, DetectInArms(result, arm => arm.Recovery?.CalledOff ?? 0, Harm.CalledOff.IsIn));

    public static IEnumerable<Finding> Sporks(ScenarioResult result) =>
        DetectInArms(result, arm => arm.Recovery?.Sporks ?? 0, run => run[RecoveryMetrics.Sporks.Name] > 0);

    public static IEnumerable<Finding> Divergences(ScenarioResult result) =>
    [
        .. ProblemDetector.Detect(result, ProblemKind.Divergence),
        .. DetectByNodes(result, arm => arm.Cases.Where(windowed => windowed.DivergedInWindow),
                describe: WithDivergenceCauses)
            .Select(found => found with { IsInAnswer = result.Subject.IsUpgrade() || result.RareCause is not null }),
    ];

    /// <summary>A run with the kinds of case in which its nodes diverged.</summary>
    public static AffectedRun WithDivergenceCauses(Measurement run) => AffectedRun.Of(run) with
    {
        OwnCauses =
        [
            .. from nodeCase in run.Divergence?.Cases ?? []
               where nodeCase.Divergence is not null
               group nodeCase by nodeCase.Kind into same
               select new FindingCause(JsonName.Of(same.Key), 1, run.Key,
                   same.Min(diverged => diverged.Divergence!.Height),
                   [.. same.Select(diverged => new CauseNode(
                       diverged.Node, JsonName.Of(NodeStallState.Diverged), diverged.Image)).Distinct()]),
        ],
    };

    public static IEnumerable<Finding> StuckNodes(ScenarioResult result) =>
        SymptomDetector.Detect(result, SymptomKind.StuckNodes, DetectByNodes(result,
            arm => arm.Cases.Where(windowed => windowed.Case.IsStuck), windowed => !windowed.StuckInWindow))
            .Select(found => found with { Runs = [.. found.Runs.Select(run => run.WithStuckCauses())] });

    public static IEnumerable<Finding> OutsideWindow(ScenarioResult result) =>
        DetectByNodes(result, arm => arm.WindowMisleads ? arm.OutsideWindow : []);

    public static IEnumerable<Finding> WrongRules(ScenarioResult result) =>
        from arm in ListArms(result)
        where CountExposedButUndiverged(arm.Arm) > 0
        let exposed = arm.Arm.Cases.Where(windowed => windowed.Case.Exposure is not null).ToArray()
        let runs = exposed.DistinctBy(windowed => windowed.Run).Count()
        select arm.Place.WithRuns(result,
            run => run.Divergence?.Cases.Any(nodeCase => nodeCase.Exposure is not null) is true) with
        {
            Evidence = arm.Place.Evidence with { Runs = runs, Count = CountExposedButUndiverged(arm.Arm) },
            NodesInWorstRun = CountNodesInWorstRun(exposed),
        };

    /// <summary>Counts the nodes that processed blocks with the wrong software version, in an arm where by chance no
    /// node diverged.</summary>
    public static int CountExposedButUndiverged(DivergenceArm arm) =>
        arm is { HasHarmfulExposure: true, RunsWithDivergence.Events: 0, HasOlderBackups: false }
            ? arm.Roles.Sum(role => role.Exposed.Events)
            : 0;

    /// <summary>A run's size is the number of nodes that a procedure left on the old image; null if other actions
    /// were skipped too.</summary>
    public static IEnumerable<Finding> PlanDeviations(ScenarioResult result) =>
        from arm in ListArms(result)
        let runs = arm.Arm.RunsWithSkippedAction
        where runs.Count > 0
        select arm.Place.WithRuns(result, run => runs.Contains(run.Key), WithNodesLeftBehind) with
        {
            Evidence = arm.Place.Evidence with { Runs = runs.Count, Count = arm.Arm.SkippedActions },
            IsByGate = arm.Arm.RunsStoppedByGate == runs.Count,
        };

    /// <summary>Lists every arm of every stratum. Its <c>Place</c> is a template for findings, with the arm's set,
    /// condition and run count.</summary>
    public static IEnumerable<(DivergenceArm Arm, Finding Place)> ListArms(ScenarioResult result)
    {
        IEnumerable<StratumSample> samples = result.Divergence is { } whole
            ? [new StratumSample(Stratum: null, whole, Runs: [])]
            : result.RareCause?.Samples ?? [];
        return
            from sample in samples
            from arm in sample.Result.Arms
            let scope = new FindingScope(arm.Set, arm.Condition)
            { Stratum = sample.Stratum, LostNodes = sample.LostNodes }
            select (arm,
                new Finding(scope, new FindingEvidence(OfRuns: arm.Runs)) { SetName = arm.NameWithoutCondition });
    }

    /// <summary>One finding per arm with affected runs.</summary>
    public static IEnumerable<Finding> DetectInArms(ScenarioResult result, Func<DivergenceArm, int> countRuns,
        Func<Measurement, bool> isAffected, Func<DivergenceArm, Finding, Finding>? addDetails = null,
        Func<Measurement, AffectedRun>? describe = null) =>
        from arm in ListArms(result)
        where countRuns(arm.Arm) > 0
        let found = arm.Place.WithRuns(result, isAffected, describe) with
        { Evidence = arm.Place.Evidence with { Runs = countRuns(arm.Arm) } }
        select addDetails?.Invoke(arm.Arm, found) ?? found;

    private static AffectedRun WithNodesLeftBehind(Measurement run) =>
        run[ProcedureObserver.NodesLeftBehind.Name] is > 0 and var left && run[SkippedActions.Count.Name] == left
            ? AffectedRun.Of(run) with { Size = left }
            : AffectedRun.Of(run);

    /// <summary>One finding per arm that has matching nodes, with their count by role.</summary>
    private static IEnumerable<Finding> DetectByNodes(
        ScenarioResult result, Func<DivergenceArm, IEnumerable<WindowedCase>> cases,
        Func<WindowedCase, bool>? isLate = null, Func<Measurement, AffectedRun>? describe = null) =>
        from arm in ListArms(result)
        let nodes = cases(arm.Arm).DistinctBy(windowed => (windowed.Run, windowed.Case.Node)).ToArray()
        where nodes.Length > 0
        let runs = nodes.Select(windowed => windowed.Run).ToHashSet()
        select arm.Place.WithRuns(result, run => runs.Contains(run.Key), describe) with
        {
            Evidence = arm.Place.Evidence with { Runs = runs.Count, Count = nodes.Length },
            NodesInWorstRun = CountNodesInWorstRun(nodes),
            LateRuns = isLate is null ? 0 : nodes.Where(isLate).DistinctBy(windowed => windowed.Run).Count(),
        };

    private static (Role, int)[] CountNodesInWorstRun(WindowedCase[] cases) =>
    [
        .. cases.DistinctBy(windowed => (windowed.Run, windowed.Case.Node)).GroupBy(windowed => windowed.Run)
            .MaxBy(run => run.Count())!.CountBy(windowed => windowed.Case.Role).OrderBy(role => role.Key)
            .Select(role => (role.Key, role.Value)),
    ];
}
