using FlowSim.Faults;
using FlowSim.Upgrades;

namespace FlowSim;

/// <summary>Injects random crashes and outages, independently per node.</summary>
/// <remarks>The time to a node's next failure depends only on the seed, the node's key and its failure count.
/// Operators, if any, restart the node; otherwise it restarts automatically.</remarks>
/// <param name="operations">The operators; null where there are none.</param>
/// <param name="schedule">Schedules an operation on a node, such as a stop or start.</param>
internal sealed class RandomCrashes(
    IReadOnlyList<NodeSpec> nodes, KeyedRandom random, Operations? operations,
    Action<SimTime, int, NodeCommand> schedule)
{
    private readonly ulong[] keys = NodeSpec.Keys(nodes);

    /// <summary>Schedules the first failures. Outages and crashes are drawn separately, so a node may have
    /// both.</summary>
    /// <param name="outages">Fixed-length outages; null for none.</param>
    /// <param name="crashes">Crash rates; a crashed node is down for an ordinary restart.</param>
    /// <param name="isSkipped">Whether to skip a role's crash at a given time; later crashes keep their times.
    /// </param>
    public void Begin(Outages? outages, IReadOnlyList<CrashRate> crashes, Func<Role, SimTime, bool> isSkipped)
    {
        foreach (CrashRate rate in crashes)
        {
            EventTimes times = EventTimes.OfCrashes(rate.MeanBetween);
            var crash = new Kind(times, Downtime: null, at => isSkipped(rate.Role, at));
            for (int node = 0; node < nodes.Count; node++)
                if (nodes[node].Role == rate.Role) ScheduleFailure(crash, SimTime.Zero, node, count: 0);
        }

        if (outages is null) return;
        var outage = new Kind(EventTimes.OfOutages(outages.Every), outages.Lasting);
        foreach (int node in outages.Nodes.Members) ScheduleFailure(outage, SimTime.Zero, node, count: 0);
    }

    /// <summary>Schedules a node's next random failure, which in turn schedules the one after it.</summary>
    /// <param name="previousEnd">When the node's previous failure ended, or the start of the run.</param>
    /// <param name="count">The number of its earlier failures.</param>
    private void ScheduleFailure(Kind kind, SimTime previousEnd, int node, ulong count)
    {
        SimTime at = kind.Times.Next(random, keys[node], previousEnd, count);
        SimTime end = at + (kind.Downtime ?? SimDuration.Zero);
        if (operations is null)
        {
            schedule(at, node, new NodeCommand.Stop(StopCause.Crash));
            schedule(end, node, new NodeCommand.Start());

            // An Attend command only runs its callback when it is due.
            schedule(end, node, new NodeCommand.Attend(_ => ScheduleFailure(kind, end, node, count + 1)));
            return;
        }

        schedule(at, node, new NodeCommand.Attend(now =>
        {
            ScheduleFailure(kind, end, node, count + 1);
            if (kind.IsSkipped?.Invoke(now) != true) operations.Crash(now, node, kind.Downtime);
        }));
    }

    /// <summary>A kind of random failure.</summary>
    /// <param name="Times">When it happens.</param>
    /// <param name="Downtime">The downtime; null for the duration of a restart.</param>
    /// <param name="IsSkipped">Whether to skip a failure due at a time.</param>
    private sealed record Kind(EventTimes Times, SimDuration? Downtime, Predicate<SimTime>? IsSkipped = null);
}
