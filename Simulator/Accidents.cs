using FlowSim.Faults;
using FlowSim.Upgrades;

namespace FlowSim;

/// <summary>Takes nodes down now and then, each by itself.</summary>
/// <remarks>The time until a node's next accident is a draw by its own key and count, so neither other nodes nor what
/// happens in the run change it. Where nodes have operators, those start it again; elsewhere it starts by itself.
/// </remarks>
/// <param name="nodes">The population.</param>
/// <param name="luck">The draws of the run.</param>
/// <param name="operations">The operators; null where there are none.</param>
/// <param name="give">Takes an order for a node, and when it is due.</param>
internal sealed class Accidents(
    IReadOnlyList<NodeSpec> nodes, Luck luck, Operations? operations, Action<SimTime, int, Order> give)
{
    private readonly ulong[] keys = NodeSpec.Keys(nodes);

    /// <summary>The run begins. Outages and crashes are drawn apart, so that a node may have both.</summary>
    /// <param name="outages">Who is down for a while then; null for nobody.</param>
    /// <param name="crashes">Whose operators take as long as for any restart.</param>
    /// <param name="isSpared">Whether a crash in a role at a time is left out; it moves none of the others.</param>
    public void Begin(Outages? outages, IReadOnlyList<CrashRate> crashes, Func<Role, SimTime, bool> isSpared)
    {
        foreach (CrashRate rate in crashes)
        {
            var crash = new Kind(EventTimes.OfCrashes(rate.MeanBetween), null, at => isSpared(rate.Role, at));
            for (int node = 0; node < nodes.Count; node++)
                if (nodes[node].Role == rate.Role) Await(crash, SimTime.Zero, node, 0);
        }

        if (outages is null) return;
        var outage = new Kind(EventTimes.OfOutages(outages.Every), outages.Lasting);
        foreach (int node in outages.Nodes.Members) Await(outage, SimTime.Zero, node, 0);
    }

    /// <param name="kind">What happens.</param>
    /// <param name="last">When the node's last one was over, or the start of the run.</param>
    /// <param name="node">The node.</param>
    /// <param name="count">How many it had before.</param>
    private void Await(Kind kind, SimTime last, int node, ulong count)
    {
        SimTime at = kind.Times.Next(luck, keys[node], last, count);
        SimTime end = at + (kind.Lasting ?? SimDuration.Zero);
        if (operations is null)
        {
            give(at, node, new Order.Stop(StopCause.Crash));
            give(end, node, new Order.Start());
            give(end, node, new Order.Attend(_ => Await(kind, end, node, count + 1)));
            return;
        }

        give(at, node, new Order.Attend(now =>
        {
            Await(kind, end, node, count + 1);
            if (kind.IsLeftOut?.Invoke(now) != true) operations.Crash(now, node, kind.Lasting);
        }));
    }

    /// <summary>What happens to nodes by accident.</summary>
    /// <param name="Times">When it happens.</param>
    /// <param name="Lasting">How long it is down; null for as long as a restart takes.</param>
    /// <param name="IsLeftOut">Whether one that is due at a time does not happen.</param>
    private sealed record Kind(EventTimes Times, SimDuration? Lasting, Predicate<SimTime>? IsLeftOut = null);
}
