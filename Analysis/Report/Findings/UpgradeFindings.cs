using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Detects the problems of an upgrade that a divergence rate alone would hide. Each detector is named after
/// its finding, and gives one occurrence per affected arm. "Late" means after the observation window, which no rate
/// covers.</summary>
internal static class UpgradeFindings
{
    public static IEnumerable<Occurrence> IncorrectSeals(ScenarioResult result) => DetectInArms(result,
        arm => arm.RunsWithWrongSeal.Events + arm.LateWrongSeals,
        (arm, occurrence) => Late(occurrence, arm.LateWrongSeals));

    public static IEnumerable<Occurrence> EpochFallbacks(ScenarioResult result) => DetectInArms(result,
        arm => arm.RunsInFallback.Events + arm.LateFallbacks, (arm, occurrence) => Late(occurrence, arm.LateFallbacks));

    public static IEnumerable<Occurrence> UnplannedChanges(ScenarioResult result) =>
        DetectInArms(result, arm => arm.UnplannedChanges.Count);

    public static IEnumerable<Occurrence> NotActivated(ScenarioResult result) =>
        DetectInArms(result, arm => arm.RunsNotActivated, (arm, occurrence) =>
            WhyNotActivated(arm) is { } why ? occurrence with { Detail = why, IsConsequence = true } : occurrence);

    private static string? WhyNotActivated(DivergenceArm arm)
    {
        if (arm.RunsStoppedByGate >= arm.RunsNotActivated) return "the health gate stopped the rollout";
        return arm.RunsHaltedBeforeActivation == arm.RunsNotActivated ? "sealing halted first" : null;
    }

    public static IEnumerable<Occurrence> CalledOff(ScenarioResult result) =>
        DetectInArms(result, arm => arm.Recovery?.CalledOff ?? 0);

    public static IEnumerable<Occurrence> Sporks(ScenarioResult result) =>
        DetectInArms(result, arm => arm.Recovery?.Sporks ?? 0);

    public static IEnumerable<Occurrence> Divergences(ScenarioResult result) =>
    [
        .. ProblemFindings.ProblemsOfKind(result, ProblemKind.Divergence)
            .Select(problem => ProblemFindings.Detect(problem) with
        {
            Detail = "they reported chunk faults, or a state that differs from the seals",
        }),
        .. DetectByNodes(result, arm => arm.Cases.Where(windowed => windowed.DivergedInWindow))
            .Select(occurrence => occurrence with
        {
            IsInAnswer = result.Subject.IsUpgrade() || result.RareCause is not null,
        }),
    ];

    /// <summary>The kinds of case in which a run's nodes diverged.</summary>
    public static IEnumerable<FindingCause> DivergenceCauses(Measurement run) =>
        from nodeCase in run.Divergence?.Cases ?? []
        where nodeCase.Divergence is not null
        group nodeCase by nodeCase.Kind into same
        select new FindingCause(NameOf(same.Key), 1, run.Key, same.Min(diverged => diverged.Divergence!.Height),
            [.. same.Select(diverged =>
                new CauseNode(diverged.Node, NameOf(NodeStallState.Diverged), diverged.Image)).Distinct()]);

    public static IEnumerable<Occurrence> StuckNodes(ScenarioResult result) =>
        DetectByNodes(result, arm => arm.Cases.Where(windowed => windowed.Case.IsStuck),
            windowed => !windowed.StuckInWindow);

    public static IEnumerable<Occurrence> OutsideWindow(ScenarioResult result) =>
        DetectByNodes(result, arm => arm.WindowMisleads ? arm.OutsideWindow : []);

    public static IEnumerable<Occurrence> WrongRules(ScenarioResult result) =>
        from arm in ListArms(result)
        where CountExposedButUndiverged(arm.Arm) > 0
        let exposed = arm.Arm.Cases.Where(windowed => windowed.Case.Exposure is not null).ToArray()
        let runs = exposed.DistinctBy(windowed => windowed.Run).Count()
        select arm.Place with
        {
            Evidence = arm.Place.Evidence with { Runs = runs, Count = CountExposedButUndiverged(arm.Arm) },
            Detail = DescribeNodesInWorstRun(exposed),
        };

    /// <summary>
    /// Counts the nodes that processed blocks with the wrong software version, in an arm where by chance no node
    /// diverged.
    /// </summary>
    public static int CountExposedButUndiverged(DivergenceArm arm) =>
        arm is { HasHarmfulExposure: true, RunsWithDivergence.Events: 0, HasOlderBackups: false }
            ? arm.Roles.Sum(role => role.Exposed.Events)
            : 0;

    public static IEnumerable<Occurrence> PlanDeviations(ScenarioResult result) =>
        DetectInArms(result, arm => arm.RunsWithSkippedAction.Count, (arm, occurrence) => occurrence with
        {
            Evidence = occurrence.Evidence with { Count = arm.SkippedActions },
            Detail = IsStoppedByGate(arm) || occurrence.Evidence.Runs > 1 ? null : Count(arm.SkippedActions, "action"),
            IsByGate = IsStoppedByGate(arm),
            AffectsRun = run => arm.RunsWithSkippedAction.Contains(run.Key),
        });

    /// <summary>One sentence for each kind of deviation from the plan.</summary>
    public static RichText SayPlanDeviations(FindingText text) => RichText
        .Join(" ", text.Occurrences.Select(DescribeDeviation)
        .GroupBy(entry => entry.What, entry => entry.Where)
        .Select(same => text.ForOnly(same).SentenceWithRuns(same.Key)));

    public static IEnumerable<Occurrence> CompressionBias(ScenarioResult result) =>
        (result.TimeCompression ?? result.Divergence?.Compression) is { ExceedsRule: true, Factor: var factor }
            ? [new Occurrence(new FindingScope(), new FindingEvidence { Value = factor })
            {
                Detail = Invariant($"Time is compressed {factor}x, which is too much for this study, so any rate may ")
                    + "be biased; lower 'time-compression'.",
            }]
            : [];

    /// <summary>Lists every arm of every stratum. Its <c>Place</c> is a template for occurrences, with the arm's set,
    /// condition and run count.</summary>
    public static IEnumerable<(DivergenceArm Arm, Occurrence Place)> ListArms(ScenarioResult result)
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
                new Occurrence(scope, new FindingEvidence(OfRuns: arm.Runs)) { SetName = arm.NameWithoutCondition });
    }

    /// <summary>One occurrence per arm with affected runs.</summary>
    public static IEnumerable<Occurrence> DetectInArms(ScenarioResult result, Func<DivergenceArm, int> countRuns,
        Func<DivergenceArm, Occurrence, Occurrence>? addDetails = null) =>
        from arm in ListArms(result)
        where countRuns(arm.Arm) > 0
        let occurrence = arm.Place with { Evidence = arm.Place.Evidence with { Runs = countRuns(arm.Arm) } }
        select addDetails?.Invoke(arm.Arm, occurrence) ?? occurrence;

    /// <summary>The sentence opening for a deviation from the plan, and the occurrence with the detail that goes with
    /// it.</summary>
    public static (string What, Occurrence Where) DescribeDeviation(Occurrence occurrence) => occurrence switch
    {
        { IsByGate: true } => ("An upgraded node failed, so the health gate stopped the rollout", occurrence),
        _ when ProcedureFindings.MostNodesLeftOnOldImage(occurrence.Runs) is { } left =>
            ("The procedure left nodes on the old image",
            occurrence with { Detail = $"up to {Count(left, "node")} in a run" }),
        _ => ("Operators did not carry out planned actions", occurrence),
    };

    /// <summary>One occurrence per arm that has matching nodes, with their count by role.</summary>
    private static IEnumerable<Occurrence> DetectByNodes(
        ScenarioResult result, Func<DivergenceArm, IEnumerable<WindowedCase>> cases,
        Func<WindowedCase, bool>? isLate = null) =>
        from arm in ListArms(result)
        let nodes = cases(arm.Arm).DistinctBy(windowed => (windowed.Run, windowed.Case.Node)).ToArray()
        where nodes.Length > 0
        let runs = nodes.Select(windowed => windowed.Run).ToHashSet()
        let lateRuns = isLate is null ? 0 : nodes.Where(isLate).DistinctBy(windowed => windowed.Run).Count()
        select arm.Place with
        {
            Evidence = arm.Place.Evidence with { Runs = runs.Count, Count = nodes.Length },
            AffectsRun = run => runs.Contains(run.Key),
            Detail = DescribeNodesInWorstRun(nodes) + (lateRuns > 0 ? $"; {Late(lateRuns)}" : ""),
        };

    /// <summary>The nodes of each role in the run that has the most of some cases.</summary>
    private static string DescribeNodesInWorstRun(WindowedCase[] cases)
    {
        var runs = cases.DistinctBy(windowed => (windowed.Run, windowed.Case.Node)).ToLookup(windowed => windowed.Run);
        IEnumerable<string> roles = runs.MaxBy(run => run.Count())!.CountBy(windowed => windowed.Case.Role)
            .OrderBy(role => role.Key).Select(role => Count(role.Value, $"{Strings.NameOf(role.Key)} node"));
        return Joined(roles, "and") + (runs.Count > 1 ? " in the worst run" : "");
    }

    /// <summary>The finding's text for events after the observation window, which no rate counts.</summary>
    public static string Late(int runs) => $"after the counted period in {Count(runs, "run")}";

    private static bool IsStoppedByGate(DivergenceArm arm) => arm.RunsStoppedByGate == arm.RunsWithSkippedAction.Count;

    private static Occurrence Late(Occurrence occurrence, int runs) =>
        runs == 0 ? occurrence : occurrence with { Detail = Late(runs) };
}
