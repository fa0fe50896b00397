using FlowSim.Faults;
using FlowSim.HotStuff;

namespace FlowSim.Byzantine;

internal abstract partial record ByzantineBehaviour
{
    /// <summary>A Byzantine node that times out on entering each view, and keeps rebroadcasting its timeout.</summary>
    /// <remarks>
    /// The node runs honest logic with a wrong view timer. So its timeout objects are well-formed and their ticks
    /// increase: no receiver can reject them.
    /// </remarks>
    /// <param name="Interval">The rebroadcast interval.</param>
    public sealed record TimeoutSpammer(NodeSet Nodes, SimDuration Interval) : ByzantineBehaviour(Nodes)
    {
        public override bool WithholdsBlocks => false;

        internal override ICore Around(ICore honest, int node, ByzantineFactory factory) => new Core(honest, Interval);

        private sealed class Core(ICore honest, SimDuration interval) : ByzantineCore(honest)
        {
            protected override void Edit(SimTime now, in Input input, in Effect effect, Effects into)
            {
                if (effect.Kind != EffectKind.SetTimer) into.Add(effect);
                else into.SetTimer(input.Kind == InputKind.TimerFired ? now + interval : now);
            }
        }
    }
}
