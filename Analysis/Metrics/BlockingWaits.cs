using FlowSim.Analysis.Causes;
using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>Finds where a stage of a finished run was blocked while it waited for an operator, for example to restart a
/// node. Such a wait is longer in real time than in a compressed run.</summary>
/// <remarks>A node may return near the end of a stall by coincidence. So its wait counts only if too few nodes of its
/// role were online without it, or if the stall's diagnosed cause names it.</remarks>
internal sealed class BlockingWaits(RunSpec spec, OfflineNodes offline, SimTime runEnd)
{
    /// <summary>Nodes that stop at one block or view do so within this time.</summary>
    private static readonly SimDuration SimultaneousWithin = SimDuration.FromSeconds(2);

    /// <summary>Execution stops, and resumes, within this time of the cluster that it waits for.</summary>
    private static readonly SimDuration ExecutionLag = SimDuration.FromSeconds(10);

    /// <summary>Finds, in order, the waits for a spork's preparation, for roles with too few nodes online, for the
    /// nodes that causes name, and for offline leaders.</summary>
    public IEnumerable<OperatorWait> FindAll(IReadOnlyList<Disruption> disruptions, IReadOnlyList<Stall> stalls)
    {
        List<OperatorWait> waits =
        [
            .. FindPreparation(),
            .. FindShortages(StalledStage.Finalization, Role.Consensus,
                weightOf: node => node.Weight, neededOf: totalWeight => 2 * totalWeight / 3 + 1),
            .. FindShortages(StalledStage.Execution, Role.Execution, weightOf: _ => 1,
                neededOf: nodes => ulong.Min((ulong)(spec.Pipeline?.Sealing.RequiredExecutors ?? 1), nodes)),
            .. FindShortages(StalledStage.Collection, Role.Access, weightOf: _ => 1, neededOf: _ => 1),
        ];
        // Each group is complete before it is added, as its filter reads the list.
        OperatorWait[] named =
            [.. disruptions.Where(disruption => !HasShortageWait(disruption)).Select(FindWaitOfNamedNode)
                .OfType<OperatorWait>()];
        waits.AddRange(named);
        // A cluster without a quorum also blocks execution, which needs its collections.
        waits.AddRange([.. from disruption in disruptions
            where disruption.Obstacle.Cause is StallCause.LostClusterQuorum
            let wait = FindWaitOfNamedNode(disruption)
            where wait is { } clusterWait && ExplainsExecutionStall(clusterWait)
            select wait!.Value with { Stage = StalledStage.Execution }]);
        return [.. waits, .. FindBackOffs(waits)];

        bool ExplainsExecutionStall(OperatorWait clusterWait) => stalls
            .Any(stall => MatchesClusterWait(stall, clusterWait))
            && !waits.Exists(other =>
                other.Stage is StalledStage.Execution && other.During.Overlaps(clusterWait.During));

        bool HasShortageWait(Disruption disruption) => disruption.Obstacle.Cause.HasTrait(CauseTrait.LacksNodes)
            && waits.Exists(wait => wait.During.Overlaps(disruption.During) && (wait.Stage == disruption.Stage
                || (wait.Stage, disruption.Stage) is (StalledStage.Execution, StalledStage.Sealing)));
    }

    /// <summary>The wait for a planned spork's root, which holds up every stage.</summary>
    private IEnumerable<OperatorWait> FindPreparation()
    {
        if (spec.Upgrade?.Strategy.Spork is not { Preparation.Nanoseconds: > 0 } spork || runEnd <= spork.At)
            yield break;
        SimTime ready = SimTime.Min(runEnd, spork.At + spork.Preparation);
        foreach (StalledStage stage in (StalledStage[])[StalledStage.Finalization, StalledStage.Collection])
            yield return new OperatorWait(stage, WaitKind.Preparation, WaitEffect.Blocks, spork.At, ready);
    }

    /// <summary>Whether execution stalled just as long as a cluster was down, so that it lacked a collection. Another
    /// obstacle can hide that in the stall of sealing.</summary>
    private static bool MatchesClusterWait(Stall stall, OperatorWait wait) =>
        stall is { Stage: StalledStage.Execution, During: { } during }
        && during.From <= wait.From + ExecutionLag && wait.Until <= during.Until
        && during.Until <= wait.Until + ExecutionLag;

    /// <summary>The waits that ended the periods in which a role had too few nodes online.</summary>
    private IEnumerable<OperatorWait> FindShortages(
        StalledStage stage, Role role, Func<NodeSpec, ulong> weightOf, Func<ulong, ulong> neededOf)
    {
        bool IsInitialMember(NodeSpec node) => node.Role == role && node.FirstEpoch == 0;
        ulong onlineWeight = spec.Nodes.Where(IsInitialMember).Aggregate(0UL, (sum, node) => sum + weightOf(node));
        (ulong totalWeight, ulong neededWeight) = (onlineWeight, neededOf(onlineWeight));
        SimTime? shortSince = null;
        OfflinePeriod[] periods =
            [.. offline.All.Concat(offline.ShortenedLoadings)
                .Where(period => IsInitialMember(spec.Nodes[period.Node]))];
        IEnumerable<(SimTime At, bool IsStop, OfflinePeriod Period)> stopsAndReturns = periods.SelectMany(absence =>
            new[] { (absence.From, IsStop: true, absence), (EndOf(absence), IsStop: false, absence) });
        foreach ((SimTime at, bool isStop, OfflinePeriod period) in stopsAndReturns.OrderBy(edge => edge.At))
        {
            ulong weight = weightOf(spec.Nodes[period.Node]);
            onlineWeight = isStop ? onlineWeight - weight : onlineWeight + weight;
            if (onlineWeight < neededWeight) shortSince ??= at;
            if (onlineWeight < neededWeight || shortSince is not { } from) continue;
            shortSince = null;
            if (WaitOf(stage, FindDecisiveReturn(period, from), from) is { } wait) yield return wait;
        }

        // Compression shortens an outage more than a restart. So in real time, restarts that caused a shortage also end
        // it, even if a node returns from its outage first in the run.
        OfflinePeriod FindDecisiveReturn(OfflinePeriod ending, SimTime from)
        {
            if (ending.Kind is not WaitKind.Outage) return ending;
            ulong weightInOutage = periods
                .Where(period => period.Kind is WaitKind.Outage && period.From <= from && from < EndOf(period))
                .Aggregate(0UL, (sum, period) => sum + weightOf(spec.Nodes[period.Node]));
            if (totalWeight - weightInOutage < neededWeight) return ending;
            return periods.Where(period => period.Kind is not WaitKind.Outage
                && period.From <= from && period.Until > ending.Until)
                .MinBy(period => period.Until) ?? ending;
        }
    }

    /// <summary>Among the nodes that a stall's cause names, the wait of the one whose return ended the stall.</summary>
    private OperatorWait? FindWaitOfNamedNode(Disruption stall)
    {
        if (stall.Stage is StalledStage.Epochs or StalledStage.Execution
            || stall.Obstacle.Cause.HasTrait(CauseTrait.LacksLeaders)
            || stall.Obstacle.Cause.HasTrait(CauseTrait.Residual)) return null;
        // A lagging member might have caught up during the longer, real wait for another.
        if (stall.Obstacle.Nodes.Any(node => node.How is NodeStallState.BehindCluster)) return null;
        HashSet<string> names = [.. stall.Obstacle.Nodes.Where(node => node.How
            is NodeStallState.Offline or NodeStallState.StoppedByOperator or NodeStallState.Outdated
                or NodeStallState.BrokenImage)
                .Select(node => node.Name)];
        OfflinePeriod[] periods = [.. offline.All.Where(period => names.Contains(spec.Nodes[period.Node].Name)
            && new Outage(period.From, period.Until).Overlaps(stall.During))];
        // The first node to return once the cause was last seen ended the stall, or else the last one before.
        SimTime causeEndedAt = stall.SeenAt + stall.Held - StallTracker.Onset;
        OfflinePeriod[] returned = [.. periods.Where(period => EndOf(period) <= (stall.During.Until ?? runEnd))
            .OrderBy(EndOf)];
        OfflinePeriod? decisive = returned.FirstOrDefault(period => period.Until is null
            || period.Until >= causeEndedAt)
            ?? returned.LastOrDefault();
        if (decisive is null) return null;
        SimTime since = periods.Select(period => period.From).Where(from => from <= stall.SeenAt)
            .Append(decisive.From).Max();
        // Execution needs a collection's guarantors, and sealing follows it.
        bool blocksExecution = stall.Stage is StalledStage.Sealing && spec.Nodes[decisive.Node].Role is Role.Collection;
        return WaitOf(blocksExecution ? StalledStage.Execution : stall.Stage, decisive, since);
    }

    /// <summary>The periods in which consensus nodes waited for their operators while the others kept a quorum, merged
    /// by the kind of wait. Timeouts back off then.</summary>
    private IEnumerable<OperatorWait> FindBackOffs(List<OperatorWait> blocking) =>
        from period in offline.All
        where spec.Nodes[period.Node].Role is Role.Consensus && period.Cause is not StopCause.Fault
        let during = new Outage(period.From, EndOf(period))
        where !blocking.Exists(wait => wait is { Stage: StalledStage.Finalization, Effect: WaitEffect.Blocks }
            && wait.From <= during.From + SimultaneousWithin && during.From <= wait.From + SimultaneousWithin)
        group during by OfflineNodes.KindOf(period) into kind
        from merged in Outage.Union(kind)
        select new OperatorWait(
            StalledStage.Finalization, kind.Key, WaitEffect.BacksOff, merged.From, merged.Until!.Value);

    private SimTime EndOf(OfflinePeriod period) => SimTime.Min(period.Until ?? runEnd, runEnd);

    /// <summary>The part of a node's wait for its operator from when a stage depended on it; null if a fault kept the
    /// node offline.</summary>
    private OperatorWait? WaitOf(StalledStage stage, OfflinePeriod period, SimTime since)
    {
        (SimTime from, SimTime until) = (SimTime.Max(since, period.WaitsFrom), period.LaunchedAt ?? EndOf(period));
        if (period.Cause is StopCause.Fault || until <= from) return null;
        return from - period.WaitsFrom <= SimultaneousWithin
            ? new OperatorWait(stage, OfflineNodes.KindOf(period), WaitEffect.Blocks, period.WaitsFrom, until)
            : new OperatorWait(stage, OfflineNodes.KindOf(period), WaitEffect.BlocksByOverlap, from, until);
    }
}
