using FlowSim.Network;
using FlowSim.Oracles;
using static System.FormattableString;

namespace FlowSim.Analysis.Timeline;

/// <summary>Describes the paths of messages through a gossip mesh.</summary>
internal static class HopText
{
    /// <summary>The hop counts of a view's proposal and its slowest path; nothing for direct delivery.</summary>
    public static IEnumerable<string> Describe(ViewFacts facts)
    {
        (int Node, MessageDelivery Proposal)[] receivers =
        [
            .. facts.Members.Select(node => (node, facts[node].Proposal))
                .Where(member => member.Proposal is { Path: not null, Latency: not null }),
        ];
        if (receivers.Length == 0) yield break;
        IEnumerable<string> nodesByHops = receivers.GroupBy(member => member.Proposal.Path!.Hops)
            .OrderBy(group => group.Key)
            .Select(group => $"{Count(group.Count(), "node")} in {Count(group.Key, "hop")}");
        int announcedCount = receivers.Count(member => member.Proposal.Path!.IsAnnounced);
        yield return $"Gossip delivers the proposal to {string.Join(", ", nodesByHops)}"
            + (announcedCount == 0 ? "." : $"; {Count(announcedCount, "node")} only after an announcement (IHAVE).");
        (int lastReceiver, MessageDelivery slowest) =
            receivers.MaxBy(member => member.Proposal.Latency!.Value.Nanoseconds);
        yield return $"It reaches {facts.Directory.Name(lastReceiver)} last, "
            + $"{Describe(slowest.Path!, facts.Directory)}.";
    }

    /// <summary>Formats a gossip path, such as "in 3 hops, via consensus-004 and consensus-017".</summary>
    public static string Describe(GossipPath path, NodeDirectory directory)
    {
        string[] relays = [.. path.Relays.Select(directory.Name)];
        string via = relays switch
        {
            [] => "",
            [var only] => $", via {only}",
            _ => $", via {string.Join(", ", relays[..^1])} and {relays[^1]}",
        };
        return $"in {Count(path.Hops, "hop")}{via}{(path.IsAnnounced ? ", after an announcement (IHAVE)" : "")}";
    }

    private static string Count(int number, string noun) => Invariant($"{number} {noun}{(number == 1 ? "" : "s")}");
}
