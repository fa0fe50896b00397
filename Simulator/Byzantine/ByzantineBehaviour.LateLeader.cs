using FlowSim.Faults;
using FlowSim.HotStuff;

namespace FlowSim.Byzantine;

internal abstract partial record ByzantineBehaviour
{
    /// <summary>A Byzantine leader that publishes its proposals as late as it can without causing a timeout.</summary>
    /// <remarks>
    /// The leader estimates when the other nodes entered their view: on seeing the last block, or by a TC. It saw that
    /// block or TC at about the same time. From then on they wait at least the minimum timeout, which every node knows.
    /// </remarks>
    /// <param name="Margin">The time that it leaves for the proposal to arrive before the others time out.</param>
    public sealed record LateLeader(NodeSet Nodes, SimDuration Margin) : ByzantineBehaviour(Nodes)
    {
        public override bool WithholdsBlocks => false;

        internal override ICore Around(ICore honest, int node, ByzantineFactory factory) =>
            new Core(honest, factory.MinTimeout - Margin);

        /// <summary>Delays the honest core's proposals.</summary>
        /// <param name="publishDelay">The minimum timeout less the margin.</param>
        private sealed class Core(ICore honest, SimDuration publishDelay) : ByzantineCore(honest)
        {
            private View othersView = honest.Disk!.Liveness.CurrentView;
            private SimTime othersEnteredAt;
            private bool hasStarted;

            protected override void Edit(SimTime now, in Input input, in Effect effect, Effects into)
            {
                if (!hasStarted) (hasStarted, othersEnteredAt) = (true, now);
                if (effect.Payload is Notice.Incorporated(var block)) NoteOthersEntered(block.View, now);
                if (effect.Payload is Notice.EnteredView { ByTc: true } entered) NoteOthersEntered(entered.View, now);
                SimTime publishAt = SimTime.Max(effect.At, othersEnteredAt + publishDelay);
                into.Add(effect switch
                {
                    { Kind: EffectKind.Publish } => effect with { At = publishAt },
                    { Payload: Notice.Built(var ownBlock, var plannedAt) } =>
                        effect with { Payload = new Notice.Built(ownBlock, SimTime.Max(plannedAt, publishAt)) },
                    _ => effect,
                });
            }

            private void NoteOthersEntered(View view, SimTime at)
            {
                if (view > othersView) (othersView, othersEnteredAt) = (view, at);
            }
        }
    }
}
