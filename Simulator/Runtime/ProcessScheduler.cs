using FlowSim.Faults;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim;

/// <summary>Schedules every process's start, crashes and pauses.</summary>
internal static class ProcessScheduler
{
    /// <summary>Schedules the initial starts and the node faults. A node that is down at time zero starts when its
    /// fault ends.</summary>
    public static void Schedule(EventScheduler scheduler, int nodes, IReadOnlyList<NodeFault> faults)
    {
        for (int node = 0; node < nodes; node++)
        {
            if (!IsHeldDown(node, SimTime.Zero, faults))
                PushCommand(scheduler, SimTime.Zero, node, new NodeCommand.Start());
        }

        foreach (NodeFault fault in faults)
        {
            foreach (int node in fault.Nodes.Members) Schedule(scheduler, node, fault);
        }
    }

    /// <summary>Whether a fault keeps a node down at an instant, whatever its operator does.</summary>
    public static bool IsHeldDown(int node, SimTime at, IReadOnlyList<NodeFault> faults)
    {
        foreach (NodeFault fault in faults)
        {
            if (fault.Effect.IsDown && fault.During.Contains(at) && fault.Nodes.Contains(node))
                return true;
        }

        return false;
    }

    /// <summary>Whether a node is gone for good: a fault keeps it down until the run ends, and no disk copy or spork
    /// reads its disk.</summary>
    public static bool IsGone(int node, SimTime at, RunSpec spec)
    {
        if (!IsHeldDown(node, at, spec.NodeFaults) || spec.Upgrade is { MaySpork: true }) return false;
        bool restartsLater = spec.NodeFaults.Any(fault => fault.Effect.IsDown && fault.Nodes.Contains(node)
            && fault.During.Until >= at && fault.During.Until != SimTime.Never);
        if (restartsLater) return false;
        return spec.Upgrade?.Acts.Any(act => act is OperatorAct.CopyDisk copy && copy.From == node) != true;
    }

    private static void Schedule(EventScheduler scheduler, int node, NodeFault fault)
    {
        Impairment effect = fault.Effect;
        (SimTime from, SimTime until) = fault.During;
        if (effect.IsFrozen) PushCommand(scheduler, from, node, new NodeCommand.Freeze(until));
        if (!effect.IsDown) return;
        if (from > SimTime.Zero) PushCommand(scheduler, from, node, new NodeCommand.Stop(StopCause.Fault));
        if (until != SimTime.Never) PushCommand(scheduler, until, node, new NodeCommand.Start(effect.Loses));
    }

    private static void PushCommand(EventScheduler scheduler, SimTime at, int node, NodeCommand command) =>
        scheduler.Push(at, EventClass.Order, node, from: -1, command);
}
