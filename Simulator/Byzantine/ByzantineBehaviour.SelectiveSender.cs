using FlowSim.Faults;
using FlowSim.HotStuff;

namespace FlowSim.Byzantine;

internal abstract partial record ByzantineBehaviour
{
    /// <summary>A Byzantine node that sends its broadcasts only to itself and selected nodes.</summary>
    /// <param name="Favoured">The nodes that receive them.</param>
    public sealed record SelectiveSender(NodeSet Nodes, NodeSet Favoured) : ByzantineBehaviour(Nodes)
    {
        public override bool WithholdsBlocks => true;

        /// <summary>For each node, the only peers to which it publishes; null for an honest node.</summary>
        internal static NodeSet?[] FirstHops(IReadOnlyList<ByzantineBehaviour> behaviours, int nodes)
        {
            var firstHops = new NodeSet?[nodes];
            foreach (SelectiveSender sender in behaviours.OfType<SelectiveSender>())
                foreach (int node in sender.Nodes.Members) firstHops[node] ??= sender.Favoured;
            return firstHops;
        }

        /// <summary>
        /// Restricts an honest core's broadcasts to the favoured nodes. With gossip it returns the core unchanged: the
        /// network restricts the first hop, and the favoured nodes relay.
        /// </summary>
        internal override ICore Around(ICore honest, int node, ByzantineFactory factory)
        {
            if (factory.HasGossip) return honest;
            List<NodeId> ofAllRoles = ListReceivers(node, factory, _ => true);
            List<NodeId> inConsensus =
                ListReceivers(node, factory, member => factory.Nodes[member].Role == Role.Consensus);
            return new Core(honest, ofAllRoles, inConsensus);
        }

        /// <summary>
        /// Lists the receivers' identities: the sender, then the favoured nodes that pass the filter. Twins, which
        /// share an identity, count once.
        /// </summary>
        private List<NodeId> ListReceivers(int node, ByzantineFactory factory, Func<int, bool> isIncluded)
        {
            List<NodeId> receivers = [factory.Identities[node]];
            foreach (int member in Favoured.Members)
            {
                NodeId identity = factory.Identities[member];
                if (isIncluded(member) && !receivers.Contains(identity)) receivers.Add(identity);
            }

            return receivers;
        }

        /// <summary>Turns the honest core's broadcasts into unicasts.</summary>
        private sealed class Core(
            ICore honest, IReadOnlyList<NodeId> proposalReceivers,
            IReadOnlyList<NodeId> timeoutReceivers) : ByzantineCore(honest)
        {
            protected override void Edit(SimTime now, in Input input, in Effect effect, Effects into)
            {
                if (effect.Kind == EffectKind.BroadcastToAll) Send(proposalReceivers, (Message)effect.Payload!, into);
                else if (effect.Kind == EffectKind.BroadcastToConsensus)
                    Send(timeoutReceivers, (Message)effect.Payload!, into);
                else into.Add(effect);
            }

            private static void Send(IReadOnlyList<NodeId> favoured, Message message, Effects into)
            {
                for (int i = 0; i < favoured.Count; i++) into.Send(favoured[i], message);
            }
        }
    }
}
