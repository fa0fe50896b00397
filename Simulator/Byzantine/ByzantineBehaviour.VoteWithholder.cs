using FlowSim.Faults;
using FlowSim.HotStuff;

namespace FlowSim.Byzantine;

internal abstract partial record ByzantineBehaviour
{
    /// <summary>A Byzantine node that never votes. It still proposes, and a proposer's signature counts as its
    /// vote.</summary>
    /// <remarks>The node's safety data still record each vote, so its timeout objects match an honest node's.</remarks>
    public sealed record VoteWithholder(NodeSet Nodes) : ByzantineBehaviour(Nodes)
    {
        public override bool WithholdsBlocks => false;

        public override bool WithholdsVotes => true;

        internal override ICore Around(ICore honest, int node, ByzantineFactory factory) => new Core(honest);

        private sealed class Core(ICore honest) : ByzantineCore(honest)
        {
            protected override void Edit(SimTime now, in Input input, in Effect effect, Effects into)
            {
                if (effect.Payload is not (Message.Vote or Notice.Voted)) into.Add(effect);
            }
        }
    }
}
