using FlowSim.Faults;
using FlowSim.HotStuff;

namespace FlowSim.Byzantine;

/// <summary>The configuration of a Byzantine behaviour. Each kind has its own file.</summary>
/// <param name="Nodes">The Byzantine nodes.</param>
[StoredAs("Liar")]
internal abstract partial record ByzantineBehaviour(NodeSet Nodes)
{
    /// <summary>
    /// Whether the behaviour may keep messages from honest nodes, so that liveness is not guaranteed.
    /// </summary>
    public abstract bool WithholdsBlocks { get; }

    /// <summary>Whether the node votes only for its own blocks.</summary>
    public virtual bool WithholdsVotes => false;

    /// <summary>Wraps an honest core in this behaviour.</summary>
    /// <param name="factory">Provides the population and the run's settings.</param>
    internal abstract ICore Around(ICore honest, int node, ByzantineFactory factory);
}

/// <summary>Wraps a node's state machine in each of its Byzantine behaviours, in the configured order.</summary>
/// <param name="identities">The identity under which each node signs.</param>
/// <param name="behaviours">The run's Byzantine behaviours.</param>
/// <param name="minTimeout">The minimum view timeout of every node.</param>
internal sealed class ByzantineFactory(
    IReadOnlyList<NodeSpec> nodes, IReadOnlyList<NodeId> identities,
    IReadOnlyList<ByzantineBehaviour> behaviours, SimDuration minTimeout)
{
    public IReadOnlyList<NodeSpec> Nodes => nodes;

    public IReadOnlyList<NodeId> Identities => identities;

    public SimDuration MinTimeout => minTimeout;

    public bool HasGossip { get; init; }

    /// <summary>Wraps a node's state machine in its twin and Byzantine behaviours, if any.</summary>
    public ICore Wrap(int node, ICore core)
    {
        if (nodes[node].TwinOf is not null) core = new Twin(core, Mix64.OfText(nodes[node].Name));
        foreach (ByzantineBehaviour behaviour in behaviours)
        {
            if (behaviour.Nodes.Contains(node)) core = behaviour.Around(core, node, this);
        }

        return core;
    }
}

/// <summary>A second process with the same identity. It follows the protocol but is unaware of the first.</summary>
/// <remarks>Two processes never build the same payload at the same instant, so when both lead a view they equivocate,
/// even with the same parent and certificate.</remarks>
/// <param name="salt">Gives this process's blocks other IDs than those of the first.</param>
internal sealed class Twin(ICore honest, ulong salt) : ByzantineCore(honest)
{
    public override Disk? Disk => base.Disk is { } disk
        ? disk with
        {
            Unpublished =
                [.. disk.Unpublished
                    .Select(proposal => proposal with { Block = proposal.Block.ConflictingVersion(salt) })]
        }
        : null;

    protected override void Edit(SimTime now, in Input input, in Effect effect, Effects into) =>
        into.Add(effect switch
        {
            { Kind: EffectKind.Publish, Payload: Message.Proposal proposal } =>
                effect with { Payload = proposal with { Block = proposal.Block.ConflictingVersion(salt) } },
            { Payload: Notice.Built(var block, var target) } =>
                effect with { Payload = new Notice.Built(block.ConflictingVersion(salt), target) },
            _ => effect,
        });
}
