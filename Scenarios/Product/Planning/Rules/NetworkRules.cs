using FlowSim.Analysis.Timeline;
using FlowSim.Network;

namespace FlowSim.Scenarios.Planning;

/// <summary>Rules about the network.</summary>
internal static class NetworkRules
{
    /// <summary>Proposals or timeout objects that flow-go would not publish.</summary>
    public static IEnumerable<Note> Oversized(PlannedRun run)
    {
        NetworkSpec network = run.Spec.Network;
        (MessageKind Kind, string Key, long Bytes)[] published =
        [
            (MessageKind.Proposal, "proposal", network.Sizes.Proposal),
            (MessageKind.Timeout, "timeout", network.Sizes.Timeout),
        ];
        return published.Where(one => one.Bytes > GossipSpec.MaxMessageBytes).Select(one => new Note(
            $"oversized {one.Key}", $"nodes cannot publish {GossipText.Oversized(one.Kind, one.Bytes)}; "
            + (network.Gossip is null ? "direct delivery ignores this, so write 'broadcast: gossip' or " : "write ")
            + $"a smaller 'sizes.{one.Key}'"));
    }
}
