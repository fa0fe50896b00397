using FlowSim.Analysis.Timeline;
using FlowSim.Network;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

internal static class NetworkRules
{
    /// <summary>Any two regions with nodes need a round-trip time. That includes joiners and twins.</summary>
    public static void Unmeasured(ResolvedScenario resolved)
    {
        (Scenario scenario, NetworkSpec network) = (resolved.Scenario, resolved.Scenario.Network);
        if (network.UnmeasuredAmong(resolved.Nodes).ToArray() is not [var (number, other), .. var rest]) return;
        throw scenario.RegionsAt[other].Error(
            $"the round-trip time between '{network.Regions[number]}' and '{network.Regions[other]}' is missing in "
            + $"both directions, and {NodeIn(number)} and {NodeIn(other)} are there; add it"
            + (rest.Length > 0 ? $" and those of {Words.Count(rest.Length, "more pair")}" : "")
            + ", or place the nodes elsewhere");

        string NodeIn(int region) => resolved.Nodes.First(node => node.Region == region).Name;
    }

    /// <summary>Warns about proposals or timeout objects too large for flow-go to publish.</summary>
    public static IEnumerable<Note> Oversized(PlannedRun run)
    {
        NetworkSpec network = run.Spec.Network;
        (MessageKind Kind, string Key, long Bytes)[] published =
        [
            (MessageKind.Proposal, "proposal", network.Sizes.Proposal),
            (MessageKind.Timeout, "timeout", network.Sizes.Timeout),
        ];
        return published.Where(entry => entry.Bytes > GossipSpec.MaxMessageBytes).Select(entry => new Note(
            $"oversized {entry.Key}", $"nodes cannot publish {GossipText.Oversized(entry.Kind, entry.Bytes)}; "
            + (network.Gossip is null ? "direct delivery ignores this, so write 'broadcast: gossip' or " : "write ")
            + $"a smaller 'sizes.{entry.Key}'"));
    }
}
