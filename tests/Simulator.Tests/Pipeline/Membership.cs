using FlowSim.Tests.ProtocolState;

namespace FlowSim.Tests.Pipeline;

/// <summary>A protocol state that says who may act in which role, and nothing else.</summary>
internal sealed record Membership(ulong Epoch, params (Role Role, int[] Nodes)[] Members) : CommittedState
{
    public override ulong Id => Epoch + 1;

    public override ulong EpochCounter => Epoch;

    public override IReadOnlyList<NodeId> Active(Role role) =>
        [.. Members.Where(m => m.Role == role).SelectMany(m => m.Nodes).Select(i => new NodeId(i))];

    public override IReadOnlyList<IReadOnlyList<NodeId>> Clusters => [Active(Role.Collection)];

    public override bool IsEjected(NodeId node) => false;

    /// <summary>A real protocol state whose identity table has only some execution nodes.</summary>
    public static KeyValueSnapshot OfExecutors(int[] active, int[]? leaving = null, int[]? joining = null)
    {
        EpochState epochs = new(Entry(0, leaving), Entry(1, active)!, Entry(2, joining), IsFallback: false);
        return SomeEpochs.In(EpochPhase.Staking) with { Epochs = epochs };

        static EpochEntry? Entry(ulong counter, int[]? nodes) => nodes is null ? null : EpochEntry.Of(SomeEpochs.Setup(
            counter, 100, [.. nodes.Select(node => new Participant(new NodeId(node), Role.Execution, 100))]));
    }
}
