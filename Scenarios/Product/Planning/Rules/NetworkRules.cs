using FlowSim.Analysis.Timeline;
using FlowSim.Network;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>Checks that the network model has a latency for all nodes, and can carry the consensus messages.</summary>
internal static class NetworkRules
{
    /// <summary>Rejects a network in which two regions have nodes, in any epoch, but no round-trip time.</summary>
    public static void RejectMissingRoundTrips(ResolvedScenario resolved)
    {
        (Scenario scenario, NetworkSpec network) = (resolved.Scenario, resolved.Scenario.Network);
        (int, int)[] unmeasuredPairs = [.. network.UnmeasuredAmong(resolved.Nodes)];
        if (unmeasuredPairs.Length == 0) return;
        (int first, int second) = unmeasuredPairs[0];
        int morePairs = unmeasuredPairs.Length - 1;
        throw scenario.RegionsAt[second].Error(
            $"the round-trip time between '{network.Regions[first]}' and '{network.Regions[second]}' is missing in "
            + $"both directions, and {NodeIn(first)} and {NodeIn(second)} are there; add it"
            + (morePairs > 0 ? $" and those of {Words.Count(morePairs, "more pair")}" : "")
            + ", or place the nodes elsewhere");

        string NodeIn(int region) => resolved.Nodes.First(node => node.Region == region).Name;
    }

    /// <summary>Warns about proposals or timeout objects too large for flow-go to publish.</summary>
    public static IEnumerable<Note> WarnOfOversizedMessages(PlannedRun run)
    {
        NetworkSpec network = run.Spec.Network;
        (MessageKind Kind, string Key, long Bytes)[] published =
        [
            (MessageKind.Proposal, "proposal", network.Sizes.Proposal),
            (MessageKind.Timeout, "timeout", network.Sizes.Timeout),
        ];
        return published.Where(entry => entry.Bytes > GossipSpec.MaxMessageBytes).Select(entry => new Note(
            $"oversized {entry.Key}", $"nodes {OversizedText.Describe(entry.Kind, entry.Bytes)}; "
            + (network.Gossip is null ? "direct delivery ignores this, so write 'broadcast: gossip' or " : "write ")
            + $"a smaller 'sizes.{entry.Key}'"));
    }
}
