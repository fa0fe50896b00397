using FlowSim.Analysis.Metrics;
using FlowSim.Faults;
using FlowSim.HotStuff;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>Estimates how long a run must last before its drift from the epoch's schedule can be judged, if an image or
/// a live change sets consensus parameters.</summary>
/// <remarks>A verdict needs <see cref="DriftPeriods.MinViewsToJudge"/> views after the last change, apart from those
/// that are disturbed or make up lost time.</remarks>
internal sealed class ScheduleVerdictTime(PlannedRun run)
{
    /// <summary>The judged views, and as many again for timeouts to shrink and integrators to unwind.</summary>
    private const int QuietViews = 2 * DriftPeriods.MinViewsToJudge;

    /// <summary>A small drift, or one that comes in bursts, takes this many more views to show.</summary>
    private const int ViewsToShowDrift = 4 * DriftPeriods.MinViewsToJudge;

    /// <summary>The length of an undelayed view, as a share of the target. ASSUMPTION.</summary>
    private const double UndelayedShare = 0.6;

    /// <summary>The share of the target by which views exceed their minimum duration. ASSUMPTION.</summary>
    private const double OverrunShare = 0.07;

    /// <summary>The minimum timeouts that an offline leader costs, with their back-off. ASSUMPTION.</summary>
    private const double TimeoutsPerOfflineLeader = 1.5;

    private const double LongestCatchUpSeconds = 600;

    private readonly RunSpec spec = run.Spec;

    private double TargetSeconds => spec.Epochs[0].TargetViewTimeSeconds;

    private IEnumerable<Parameters> AllParameters =>
        spec.ImageParameters.Append(spec.Parameters).SelectMany(spec.WithLiveExtremes);

    private double TimeoutSeconds => AllParameters.Max(parameters => parameters.Pacemaker.MinTimeout.TotalSeconds);

    private IEnumerable<SimTime> LiveChangeEnds =>
        spec.LiveChanges.Where(change => change.ChangesCruiseControl).Select(change => change.Until);

    /// <summary>Whether a run has a bound on its schedule, and an image or a live change sets its parameters.</summary>
    public static bool IsNeeded(PlannedRun run) => run.HasSchedule
        && (run.Spec.ImageParameters.Count > 0 || run.Spec.LiveChanges.Any(change => change.ChangesCruiseControl))
        && run.Scenario.BoundedMetrics.Any(metric => RequestedPeriods.WholeRunOf(metric.Name) == HealthObserver.Symptoms
            || ScheduleDrift.IsDriftMetric(metric.Name));

    /// <summary>The time at which the drift can be judged: after the last change and the catching up, and then a quiet
    /// period.</summary>
    /// <param name="stepsEnd">When the script's last step is over.</param>
    public SimTime Estimate(SimTime stepsEnd)
    {
        SimTime? restartsEnd = EndOfRestarts(stepsEnd);
        SimTime lastChange = LiveChangeEnds.Append(restartsEnd ?? SimTime.Zero).Max();
        SimTime caughtUp = SimTime.Zero;
        double fastestViewSeconds = FastestViewSeconds();
        // The epoch drifts if cruise control cannot make views shorter than the target, or cannot make them longer.
        bool mayDrift = fastestViewSeconds >= TargetSeconds
            || AllParameters.Any(parameters => parameters.CruiseControl.MaxViewDuration.TotalSeconds <= TargetSeconds);
        SimDuration quietTime = RoundedUp((QuietViews + (mayDrift ? ViewsToShowDrift : 0)) * TargetSeconds);
        foreach ((Window during, double lostSeconds) in Delays(restartsEnd).OrderBy(entry => entry.During.From))
        {
            // The drift can be judged before this delay begins, and a later fault does not change that verdict.
            if (during.From >= SimTime.Max(lastChange, caughtUp) + quietTime) break;
            // Each fast view gains its difference from the target, so catching up takes lostSeconds / that difference
            // views. An epoch that drifts may never catch up, and gets the longer quiet period instead.
            double catchUpSeconds =
                mayDrift ? 0 : lostSeconds * fastestViewSeconds / (TargetSeconds - fastestViewSeconds);
            caughtUp = SimTime.Max(caughtUp, during.Until) + RoundedUp(Math.Min(catchUpSeconds, LongestCatchUpSeconds));
        }

        return SimTime.Max(lastChange, caughtUp) + quietTime;
    }

    private static bool IsLasting(Window fault) => fault.Until - fault.From >= TemporaryDisturbances.MinLastingDuration;

    private static SimDuration RoundedUp(double seconds) => SimDuration.FromSeconds((long)Math.Ceiling(seconds));

    /// <summary>When the last consensus node is back, or new rules activate; null if neither happens.</summary>
    private SimTime? EndOfRestarts(SimTime stepsEnd)
    {
        if (spec.Upgrade is not { } upgrade) return null;
        bool hasOtherSteps = PlannedDisturbances.MayRestartConsensusBesideRollouts(spec)
            || spec.RulesByImage.Any(rules => rules.Activation is not null);
        if (hasOtherSteps) return stepsEnd;
        return upgrade.Rollouts.Any(AffectsConsensus) ? PlannedWindow.EndOfRollouts(run, AffectsConsensus) : null;

        bool AffectsConsensus(Rollout rollout) => HeightDelay.IncludesConsensusNode(spec, rollout.Nodes);
    }

    /// <summary>The periods that put the epoch behind its schedule, each with the most seconds that it loses.</summary>
    private IEnumerable<(Window During, double LostSeconds)> Delays(SimTime? restartsEnd)
    {
        foreach (Window fault in HeightDelay.FaultsOfConsensus(spec).Distinct())
        {
            // Views count again as soon as a lasting fault has begun.
            Window during = IsLasting(fault) ? fault with { Until = fault.From } : fault;
            yield return (during, (during.Until - during.From).TotalSeconds);
        }

        if (restartsEnd is not { } restartsEndTime) yield break;
        // In turn or at once, all leaders together are offline for one downtime, and each of their views times out.
        SimDuration downtime = OperatorRules.MedianOf(spec.Upgrade!.Operators.DowntimeOf(Role.Consensus));
        // The time is already lost when the last node is back, so this period has no length.
        yield return (new Window(restartsEndTime, restartsEndTime),
            downtime.TotalSeconds * Math.Max(1, TimeoutSeconds / TargetSeconds));
    }

    /// <summary>The mean view time while cruise control makes up time, under the slowest of the settings.</summary>
    private double FastestViewSeconds()
    {
        double minViewSeconds = AllParameters.Max(parameters => parameters.CruiseControl.MinViewDuration.TotalSeconds);
        double onlineViewSeconds =
            Math.Max(UndelayedShare * TargetSeconds, minViewSeconds + OverrunShare * TargetSeconds);
        double offlineShare = OfflineShare();
        return (1 - offlineShare) * onlineViewSeconds + offlineShare * TimeoutsPerOfflineLeader * TimeoutSeconds;
    }

    /// <summary>The share of the consensus weight that lasting faults keep offline.</summary>
    private double OfflineShare()
    {
        NodeFault[] lasting =
            [.. spec.NodeFaults.Where(fault => fault.Effect.IsOffline && IsLasting(fault.During))];
        var voters = spec.Nodes.Index().Where(node => node.Item.IsParticipant).ToArray();
        return voters.Where(node => lasting.Any(fault => fault.Nodes.Contains(node.Index)))
            .Sum(node => (double)node.Item.Weight) / voters.Sum(node => (double)node.Item.Weight);
    }
}
