using FlowSim.Faults;

namespace FlowSim.Analysis.Metrics;

/// <summary>Normalizes the periods of faults, so that equivalent ways to write them give the same symptoms. For
/// example, two crashes of a node from 10 s to 20 s and from 20 s to 30 s are one crash.</summary>
internal static class FaultWindows
{
    /// <summary>Whether a fault is still active when a run ends, which makes it indistinguishable from a permanent
    /// one.</summary>
    public static bool LastsUntil(this Window during, SimTime end) => during.From < end && end <= during.Until;

    /// <summary>Merges equal faults whose periods meet.</summary>
    public static NodeFault[] Merged(this IEnumerable<NodeFault> faults) =>
    [
        .. from periods in faults.GroupBy(fault => fault with { During = default }, fault => fault.During)
           from during in MergePeriods(periods, addsUp: periods.Key is not (NodeFault.Crash or NodeFault.Pause))
           select periods.Key with { During = during },
    ];

    /// <summary>Merges equal link faults whose periods meet, after splitting added delays into layers.</summary>
    public static LinkFault[] Merged(this IEnumerable<LinkFault> faults) =>
    [
        .. from periods in SplitDelaysIntoLayers([.. faults])
            .GroupBy(fault => fault with { During = default }, fault => fault.During)
           from during in MergePeriods(periods, addsUp: periods.Key is not LinkFault.Cut)
           select periods.Key with { During = during },
    ];

    /// <summary>Splits each fixed added delay into layers, at the smaller delays of the same links. So 400 ms followed
    /// by 200 ms become a layer of 200 ms throughout, and another 200 ms in the first period.</summary>
    private static IEnumerable<LinkFault> SplitDelaysIntoLayers(LinkFault[] faults)
    {
        foreach (LinkFault fault in faults)
        {
            if (fault is not LinkFault.Slow { OnlyAdds: true } slow)
            {
                yield return fault;
                continue;
            }

            IEnumerable<LinkFault.Slow> onSameLinks = faults.OfType<LinkFault.Slow>()
                .Where(other => (other with { During = slow.During, Extra = slow.Extra }) == slow);
            SimDuration[] levels = [.. onSameLinks.Select(other => other.Extra).Where(extra => extra <= slow.Extra)
                .Distinct().OrderBy(extra => extra.Nanoseconds)];
            foreach ((SimDuration level, SimDuration lowerLevel) in levels.Zip(levels.Prepend(SimDuration.Zero)))
                yield return slow with { Extra = level - lowerLevel };
        }
    }

    /// <summary>Merges the periods of one fault that touch or overlap.</summary>
    /// <param name="addsUp">Whether two such faults at once do more than one, as two delays do. Overlapping periods
    /// then stay apart, and only touching ones are merged.</param>
    private static List<Window> MergePeriods(IEnumerable<Window> periods, bool addsUp)
    {
        List<Window> joined = [];
        foreach (Window next in periods.OrderBy(window => window.From))
        {
            int index = joined.FindLastIndex(window => addsUp ? next.From == window.Until : next.From <= window.Until);
            if (index < 0) joined.Add(next);
            else joined[index] = joined[index] with { Until = SimTime.Max(joined[index].Until, next.Until) };
        }

        return joined;
    }
}
