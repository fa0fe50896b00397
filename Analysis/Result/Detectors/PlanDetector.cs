using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Result;

/// <summary>Detects where runs fell short of their plan: in a rollout, a user's procedure or the epochs.</summary>
internal static class PlanDetector
{
    /// <summary>The cause of held rollouts that all met a node that is stuck for good.</summary>
    public const string StuckNode = "stuck-node";

    /// <summary>The rollouts that wait for a node which does not return.</summary>
    public static IEnumerable<Finding> DetectHeldRollouts(ScenarioResult result) =>
        from found in Detect(result, run => run.HeldRollouts is not [])
        let isPermanent = found.Runs.SelectMany(run => run.HeldRollouts).All(rollout => rollout.IsPermanent)
        select found with { Evidence = found.Evidence with { Cause = isPermanent ? StuckNode : "lagging-node" } };

    public static IEnumerable<Finding> DetectUnfinishedRollouts(ScenarioResult result) =>
        Detect(result, PlanSteps.EndsInRollout);

    public static IEnumerable<Finding> DetectLastingFallbacks(ScenarioResult result) =>
        Detect(result, run => HealthIndicators.StaysInFallback(run) && !RunStalls.HasHalt(run));

    /// <summary>The runs whose next epoch did not start. Epoch fallback mode and halts have findings of their own.
    /// </summary>
    public static IEnumerable<Finding> DetectMissedEpochs(ScenarioResult result) => Detect(result, run =>
        run[WindowMetrics.MissedEpoch.Name] > 0 && run.Health?.FallbackSeconds is null && !RunStalls.HasHalt(run));

    public static IEnumerable<Finding> DetectOverruns(ScenarioResult result) => FindingRuns.FindInRuns(result,
        run => run[ProcedureObserver.Overrun.Name] > 0, run => run[ProcedureObserver.Overrun.Name]!.Value);

    /// <summary>The consensus nodes that lack an epoch's random beacon key.</summary>
    public static IEnumerable<Finding> DetectMissingKeys(ScenarioResult result) =>
        FindingRuns.FindInRuns(result, run => KeylessShareOf(run) > 0, run => KeylessShareOf(run))
            .Select(found => found with { Runs = [.. found.Runs.Select(run => run.WithKeylessCauses())] });

    /// <summary>The share of consensus nodes without a key in a run's worst epoch. If that is not stored, it is the
    /// share over all the run's DKGs.</summary>
    private static double KeylessShareOf(Measurement run) => run.Lacks(NotStored.KeylessNodes)
        ? 1 - run[EpochMetrics.DkgShares.Name]!.Value
        : run.Health?.Keyless?.Share ?? 0;

    private static IEnumerable<Finding> Detect(ScenarioResult result, Func<Measurement, bool> fallsShort) =>
        FindingRuns.FindInRuns(result, run => run.ForkedSince is null && fallsShort(run));
}
