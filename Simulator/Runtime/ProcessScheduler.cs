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
                scheduler.Push(SimTime.Zero, EventClass.Order, node, -1, new NodeCommand.Start());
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
    public static bool IsGone(int node, SimTime at, RunSpec spec) => IsHeldDown(node, at, spec.NodeFaults)
        && spec.NodeFaults.All(fault => !fault.Effect.IsDown || !fault.Nodes.Contains(node)
            || fault.During.Until == SimTime.Never || fault.During.Until < at)
        && spec.Upgrade is not { MaySpork: true }
        && spec.Upgrade?.Acts.Any(act => act is OperatorAct.CopyDisk copy && copy.From == node) != true;

    private static void Schedule(EventScheduler scheduler, int node, NodeFault fault)
    {
        Impairment effect = fault.Effect;
        if (effect.IsFrozen)
            scheduler.Push(fault.During.From, EventClass.Order, node, -1, new NodeCommand.Freeze(fault.During.Until));
        if (!effect.IsDown) return;
        if (fault.During.From > SimTime.Zero)
            scheduler.Push(fault.During.From, EventClass.Order, node, -1, new NodeCommand.Stop(StopCause.Fault));
        if (fault.During.Until != SimTime.Never)
            scheduler.Push(fault.During.Until, EventClass.Order, node, -1, new NodeCommand.Start(effect.Loses));
    }
}
