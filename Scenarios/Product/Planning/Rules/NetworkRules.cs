using FlowSim.Analysis.Timeline;
using FlowSim.Network;

namespace FlowSim.Scenarios.Planning;

internal static class NetworkRules
{
    /// <summary>Warns about proposals or timeout objects too large for flow-go to publish.</summary>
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
