namespace FlowSim.Tests;

internal static class GossipSpecs
{
    /// <summary>The same run with flow-go's GossipSub parameters.</summary>
    public static RunSpec WithGossip(this RunSpec spec) =>
        spec with { Network = spec.Network with { Gossip = GossipSpec.FlowGo } };
}
