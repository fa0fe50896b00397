using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Metrics;

/// <summary>Finds the rollouts that would never finish, however long the run, as they wait for a node that does not
/// return.</summary>
/// <remarks>A stuck node alone ends no rollout: one that does not wait for it still has restarts to come.</remarks>
/// <param name="rollouts">The state of each rollout at the end of the run; none if that is unknown.</param>
/// <param name="isStopped">Whether a node has not run since operators stopped it.</param>
internal sealed class RolloutHolds(
    RunSpec spec, IReadOnlyList<RolloutState> rollouts, DivergenceObserver? divergence, Predicate<int> isStopped)
{
    /// <summary>The nodes that are stuck permanently. There are none while a repair may still bring them
    /// back.</summary>
    private HashSet<string> StuckNames => field ??=
        divergence is null || rollouts.Any(state => state.IsRepairDue) ? [] : FindStuck(divergence);

    /// <summary>Whether a rollout will take no further step, because it waits for a permanently stuck node.</summary>
    public bool IsHeldPermanently(int rollout) => rollout < rollouts.Count && IsBlockedBy(rollouts[rollout], IsStuck);

    /// <summary>Whether a rollout stopped a node whose image then refused to start.</summary>
    public bool NeverReturns(int node) =>
        isStopped(node) && rollouts.Any(state => state.Restarted.Contains(node)) && IsStuck(node);

    /// <summary>The rollouts that have begun and are held up.</summary>
    /// <param name="fallsBehind">Whether a node works, but falls further behind.</param>
    public IEnumerable<HeldRollout> Find(Predicate<int> fallsBehind) =>
        from entry in rollouts.Index()
        let state = entry.Item
        where state.Restarted.Count > 0 && !state.IsRepairDue
        let hasStepsLeft = state.NextSteps is not []
        let isPermanent = hasStepsLeft ? IsHeldPermanently(entry.Index) : state.NotBack.Any(NeverReturns)
        where isPermanent || (hasStepsLeft && IsBlockedBy(state, node => IsStuck(node) || fallsBehind(node)))
        let image = spec.Upgrade!.Images[spec.Upgrade.Rollouts[entry.Index].Image]
        select new HeldRollout(image.Name, state.Restarted.Count, state.PlannedSteps, isPermanent);

    private bool IsStuck(int node) => StuckNames.Contains(spec.Nodes[node].Name);

    /// <summary>Whether a rollout can take no further step unless one of some nodes returns.</summary>
    private bool IsBlockedBy(RolloutState rollout, Func<int, bool> isLost)
    {
        if (rollout.AwaitedRollout is { } previous) return IsBlockedBy(rollouts[previous], isLost);
        if (rollout.AwaitedNodes.Any(isLost)) return true;
        // Every remaining step would exceed the rollout's limit on the weight that may be offline.
        return rollout.NextSteps.Count > 0
            && rollout.NextSteps.All(step => WeightOf(step.Offline.Where(isLost)) > step.WeightAllowedForOthers);
    }

    private bool HasFaultAfter(SimTime since) => spec.LinkFaults.Select(fault => fault.During)
        .Concat(spec.NodeFaults.Select(fault => fault.During)).Any(during => during.Until > since);

    private UInt128 WeightOf(IEnumerable<int> nodes) =>
        nodes.Aggregate(UInt128.Zero, (sum, node) => sum + spec.Nodes[node].Weight);

    /// <summary>The nodes that are stuck on their image, and the diverged ones that keep exiting, which their cases
    /// never mark as stuck.</summary>
    private HashSet<string> FindStuck(DivergenceObserver observer)
    {
        int exitsUntilStuck = spec.Upgrade!.Operators.RestartsAfterFailure ? 2 : 1;
        ProcessStart[] failedStarts = [.. observer.Starts.Where(start => start.EndedBy is StopCause.Failure)];
        return [.. observer.Log.Cases.Where(nodeCase => IsStuckOnImage(nodeCase) || KeepsExiting(nodeCase))
            .Select(nodeCase => nodeCase.Node)];

        // A node that runs without progress may only lack what a fault withholds, and would resume after it.
        bool IsStuckOnImage(DivergenceCase nodeCase) => nodeCase is { IsStuck: true, Idle.From: var since }
            && (!HasRunSince(nodeCase.Node, since) || !HasFaultAfter(since));

        bool HasRunSince(string node, SimTime since) =>
            observer.Starts.LastOrDefault(start => start.Node == node) is { EndedBy: null }
            && !failedStarts.Any(start => start.Node == node && start.EndedAtSeconds >= since.TotalSeconds);

        bool KeepsExiting(DivergenceCase nodeCase) => nodeCase.Divergence is { RepairedAt: null, At: var since }
            && failedStarts.Count(start => start.Node == nodeCase.Node && start.EndedAtSeconds >= since.TotalSeconds)
                >= exitsUntilStuck;
    }
}
