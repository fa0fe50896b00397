using FlowSim.Analysis.Measures;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Metrics;

/// <summary>Finds the rollouts and single restarts of a run, as its operators carry them out.</summary>
/// <remarks>A rollout lasts from the first stop of a node that gets its image until the last one is back. Random
/// crashes and restores hold for the whole run, and count only if they change a node's image.</remarks>
/// <param name="onBoundary">Called when a disturbance may begin or end, with the time and whether it affects consensus.
/// </param>
internal sealed class UpgradeDisturbances(RunSpec spec, UpgradeSpec upgrade, Action<SimTime, bool> onBoundary)
{
    private readonly int?[] runningImageByNode = new int?[spec.Nodes.Count];
    private readonly (SimTime At, StopCause Cause)?[] plannedStopByNode = new (SimTime, StopCause)?[spec.Nodes.Count];
    private readonly List<Disturbance> restarts = [];

    /// <summary>Each image's rollout among all nodes, and among the consensus nodes.</summary>
    private readonly SortedDictionary<(int Image, bool IsOfConsensus), Disturbance> rollouts = [];

    /// <summary>The outdated nodes that were still to get a release when the run ended.</summary>
    private readonly HashSet<int> awaitingRelease = [];

    /// <summary>The steps of rollouts that were still to come when the run ended.</summary>
    private readonly List<(int Rollout, int Node)> pendingSteps = [];

    /// <summary>Whether a node has not run since its planned stop.</summary>
    public bool IsStopped(int node) => plannedStopByNode[node] is not null;

    /// <summary>The disturbances of the ended run. A rollout with steps to come has no end, unless it waits for a node
    /// that is stuck for good.</summary>
    public IEnumerable<Disturbance> Conclude(RolloutHolds holds)
    {
        foreach ((int rollout, int node) in pendingSteps.Where(step => !holds.IsHeldPermanently(step.Rollout)))
        {
            Rollout plan = upgrade.Rollouts[rollout];
            SimTime from = rollouts.GetValueOrDefault((plan.Image, IsOfConsensus: false))?.From ?? plan.From;
            ExtendRollout(plan.Image, node, from, SimTime.Never);
        }

        return [.. rollouts.Values, .. restarts, .. ListStillStopped(holds)];
    }

    public void OnNotice(int node, Notice notice, SimTime at)
    {
        switch (notice)
        {
            case Notice.Ending { Cause: var cause } when plannedStopByNode[node] is null
                && IsPlannedStop(node, cause, at):
                plannedStopByNode[node] = (at, cause);
                onBoundary(at, AffectsConsensus(node));
                break;
            case Notice.Installed when plannedStopByNode[node] is { } stop:
                // An outdated node that gets an image is expected back.
                plannedStopByNode[node] = stop with { Cause = StopCause.Plan };
                break;
            case Notice.Runs runs:
                OnStarted(node, runs.Image, at);
                break;
            case Notice.Skipped { Reason: SkipReason.RunEnded or SkipReason.OfflineLimit, Action: var action }:
                RecordUnfinished(node, action);
                break;
        }
    }

    private bool AffectsConsensus(int node) => spec.Nodes[node].IsParticipant;

    private bool IsPlannedStop(int node, StopCause cause, SimTime at)
    {
        if (cause is StopCause.Fault or StopCause.Failure) return false;
        if (cause is StopCause.Outdated || upgrade.Acts.Any(act => act.At == at && act.Nodes.Contains(node)))
            return true;
        // Without a mean uptime, nodes go offline once, as planned, instead of at random.
        if (cause is StopCause.Outage) return upgrade.Operators.Restarts is { MeanUptime: null };
        if (cause is StopCause.Crash) return false;
        // A random restore has the same stop cause as a rollout. So with restores, a rollout must be due for the node.
        return upgrade.Operators.Restores is null
            || upgrade.Rollouts.Any(rollout => rollout.From <= at && rollout.Nodes.Contains(node)
                && rollout.Image > runningImageByNode[node]);
    }

    private void OnStarted(int node, int image, SimTime at)
    {
        bool hasNewImage = runningImageByNode[node] is { } previous && previous != image;
        runningImageByNode[node] = image;
        // An outdated node that starts unchanged only exits again.
        if (!hasNewImage && plannedStopByNode[node] is null or { Cause: StopCause.Outdated }) return;
        SimTime stoppedAt = plannedStopByNode[node]?.At ?? at;
        plannedStopByNode[node] = null;
        onBoundary(at, AffectsConsensus(node));
        if (hasNewImage) ExtendRollout(image, node, stoppedAt, at);
        else restarts.Add(new Disturbance(DisturbanceKind.Restart, stoppedAt, at, AffectsConsensus(node)));
    }

    private void RecordUnfinished(int node, OperatorAction action)
    {
        if (action.Kind is ActionKind.Release) awaitingRelease.Add(node);
        if (action.Kind is ActionKind.RolloutStep) pendingSteps.Add((action.Entry, node));
    }

    /// <summary>Adds a node's time offline to its image's rollout among all nodes and, for a consensus node, to the
    /// rollout among those.</summary>
    private void ExtendRollout(int image, int node, SimTime from, SimTime until)
    {
        foreach (bool isOfConsensus in (bool[])[false, AffectsConsensus(node)])
        {
            SimTime first = SimTime.Min(from, rollouts.GetValueOrDefault((image, isOfConsensus))?.From ?? from);
            rollouts[(image, isOfConsensus)] = new Disturbance(DisturbanceKind.Rollout, first, until, isOfConsensus);
        }
    }

    /// <summary>The disturbances of the nodes that are still stopped at the end. A node that never returns counts as an
    /// instant change: it is outdated and nobody upgrades it, or its new image refuses to start.</summary>
    private IEnumerable<Disturbance> ListStillStopped(RolloutHolds holds)
    {
        for (int node = 0; node < plannedStopByNode.Length; node++)
        {
            if (plannedStopByNode[node] is not var (at, cause)) continue;
            bool isAbandoned = cause is StopCause.Outdated && !awaitingRelease.Contains(node);
            DisturbanceKind kind = isAbandoned ? DisturbanceKind.Activation : DisturbanceKind.Restart;
            SimTime until = isAbandoned || holds.NeverReturns(node) ? at : SimTime.Never;
            yield return new Disturbance(kind, at, until, AffectsConsensus(node));
        }
    }
}
