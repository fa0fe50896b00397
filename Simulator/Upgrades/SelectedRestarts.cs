using FlowSim.Faults;

namespace FlowSim.Upgrades;

/// <summary>A plan to take selected nodes offline: either repeatedly at random, or once, so that they return just at
/// the upgrade.</summary>
internal sealed record RestartPlan(NodeSet Nodes)
{
    /// <summary>A node's mean time online between two restarts; null if it goes offline once, so that it returns at
    /// the upgrade.</summary>
    public SimDuration? MeanUptime { get; init; }

    /// <summary>The time offline; null for an ordinary downtime.</summary>
    public SimDuration? Lasting { get; init; }

    /// <summary>Random restarts that would begin outside this period are skipped; the others keep their
    /// times.</summary>
    public Window During { get; init; } = new(SimTime.Zero, SimTime.Never);

    /// <summary>The first height under the new rules; null if only the upgrade's time is known.</summary>
    public Height? UpgradeHeight { get; init; }

    /// <summary>When the upgrade is planned, if it has no height.</summary>
    public SimTime UpgradeTime { get; init; }

    /// <summary>The image that operators install on an execution or verification node before it returns at or after
    /// the upgrade; null to start the one on its disk.</summary>
    public int? Image { get; init; }
}

/// <summary>Carries out a <see cref="RestartPlan"/>.</summary>
/// <remarks>All draws are keyed by node and count, so they depend on neither the strategy nor the run's length. A plain
/// restart is skipped if its node is already down, but an outage of a set length is not.</remarks>
/// <param name="blockTime">The target time between two blocks.</param>
/// <param name="skipsRestart">Whether to skip a role's random restart at a given time.</param>
internal sealed class SelectedRestarts(RestartPlan plan, OperatorContext context, SimDuration blockTime,
    KeyedRandom random, Func<Role, SimTime, bool> skipsRestart)
{
    private readonly ulong[] keys = NodeSpec.Keys(context.Nodes);

    /// <summary>The height after which each node goes offline; null if it does not wait for one.</summary>
    private readonly Height?[] lastOnlineHeights = new Height?[context.Nodes.Count];

    /// <summary>The length of each outage; zero for plain restarts.</summary>
    private SimDuration Lasting => plan.Lasting ?? SimDuration.Zero;

    public void Begin()
    {
        foreach (int node in plan.Nodes.Members)
        {
            if (plan.MeanUptime is { } uptime)
                ScheduleNextRestart(EventTimes.OfCrashes(uptime), node, FirstReturn(node, uptime), earlierRestarts: 0);
            else if (plan.UpgradeHeight is { } height)
                lastOnlineHeights[node] = LastOnlineHeight(node, height);
            else
                context.ScheduleCallback(RestoreRate.SubtractClamped(plan.UpgradeTime, Lasting), node,
                    now => Stop(now, node));
        }
    }

    /// <summary>Takes a node offline once it has processed its last height.</summary>
    public void On(in TraceEvent entry)
    {
        int node = entry.Node.Index;
        if (lastOnlineHeights[node] is not { } last) return;
        Height? processed = entry.Notice switch
        {
            Notice.Executed { Result.Height: var height } => height,
            Notice.Finalized { Block.Height: var height } when context.Nodes[node].Role != Role.Execution => height,
            _ => null,
        };
        if (!(processed >= last)) return;
        lastOnlineHeights[node] = null;
        context.ScheduleCallback(entry.At, node, now => Stop(now, node));
    }

    /// <summary>The last height that a node processes before it misses the blocks up to the upgrade.</summary>
    /// <remarks>A height is exact where a time is not: in a compressed run, the time offline may span a single block.
    /// A fraction of a block is rounded at random, which preserves the mean.</remarks>
    private Height LastOnlineHeight(int node, Height upgrade)
    {
        long rounding = KeyedRandom.Below(random.For("blocks missed in an outage").Draw(keys[node]),
            blockTime.Nanoseconds);
        ulong missedBlocks = (ulong)((Lasting.Nanoseconds + rounding) / blockTime.Nanoseconds);
        return new Height(upgrade.Value - ulong.Min(missedBlocks + 1, upgrade.Value));
    }

    /// <summary>When a node would return from an outage that began before the run; zero if it was online.</summary>
    /// <remarks>The first uptime counts from then. Outages are thus stationary: the chance that one spans the upgrade
    /// does not depend on how long before it the run begins.</remarks>
    private SimTime FirstReturn(int node, SimDuration uptime)
    {
        long phase = KeyedRandom.Below(random.For("phase of the outages").Draw(keys[node]),
            (uptime + Lasting).Nanoseconds);
        return phase < Lasting.Nanoseconds ? new SimTime(phase) : SimTime.Zero;
    }

    /// <summary>Schedules a node's next random restart, which in turn schedules the one after it.</summary>
    private void ScheduleNextRestart(EventTimes times, int node, SimTime onlineSince, ulong earlierRestarts)
    {
        SimTime at = times.Next(random, keys[node], onlineSince, earlierRestarts);
        if (at >= plan.During.Until) return;
        context.ScheduleCallback(at, node, now =>
        {
            ScheduleNextRestart(times, node, now + Lasting, earlierRestarts + 1);
            if (now >= plan.During.From && !skipsRestart(context.Nodes[node].Role, now)) Stop(now, node);
        });
    }

    private void Stop(SimTime now, int node)
    {
        if (plan.Lasting is not { } lasting)
        {
            context.Restarts.Crash(now, node);
            return;
        }

        // A node that waits for its operator keeps that reason for being down.
        if (!context.Restarts.IsAbandoned(node)) context.Schedule(now, node, new NodeCommand.Stop(StopCause.Outage));
        context.ScheduleCallback(now + lasting, node, returnedAt => UpgradeOnReturn(returnedAt, node));
        context.Restarts.KeepOffline(lasting, now, node);
    }

    /// <summary>Installs the new image on a returning node, if its operator considers the upgrade done.</summary>
    private void UpgradeOnReturn(SimTime now, int node)
    {
        if (plan.Image is not { } image) return;
        if (context.Nodes[node].Role is not (Role.Execution or Role.Verification)) return;
        bool returnsAtUpgrade = plan.MeanUptime is null;
        bool isDue = returnsAtUpgrade || context.Chain.Final >= plan.UpgradeHeight;
        if (!isDue || context.Late.IsAbsent(node) || context.Installations.OnDisk(node) == image) return;
        if (context.Announcements.TryFollow(node, image, SimTime.Zero))
            context.Schedule(now, node, new NodeCommand.Install(image));
    }
}
