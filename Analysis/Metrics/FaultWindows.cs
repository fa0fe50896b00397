using FlowSim.Faults;

namespace FlowSim.Analysis.Metrics;

/// <summary>Reads the periods of faults as a run shows them, so that their spelling changes no symptom.</summary>
internal static class FaultWindows
{
    /// <summary>Whether a fault is active when a run ends. Nothing then tells it from one without an end.</summary>
    public static bool LastsUntil(this Window during, SimTime end) => during.From < end && end <= during.Until;

    /// <summary>The faults, with equal ones as one wherever their periods overlap or meet.</summary>
    public static NodeFault[] Joined(this IEnumerable<NodeFault> faults) =>
    [
        .. from same in faults.GroupBy(fault => fault with { During = default }, fault => fault.During)
           from during in Join(same)
           select same.Key with { During = during },
    ];

    /// <inheritdoc cref="Joined(IEnumerable{NodeFault})"/>
    public static LinkFault[] Joined(this IEnumerable<LinkFault> faults) =>
    [
        .. from same in faults.GroupBy(fault => fault with { During = default }, fault => fault.During)
           from during in Join(same)
           select same.Key with { During = during },
    ];

    private static List<Window> Join(IEnumerable<Window> periods)
    {
        List<Window> joined = [];
        foreach (Window next in periods.OrderBy(one => one.From))
        {
            if (joined is [.., var last] && next.From <= last.Until)
                joined[^1] = last with { Until = SimTime.Max(last.Until, next.Until) };
            else
                joined.Add(next);
        }

        return joined;
    }
}
