using FlowSim.Faults;
using FlowSim.HotStuff;

namespace FlowSim.Liars;

/// <summary>A node that departs from the protocol, as data. Each kind has a file of its own.</summary>
/// <param name="Nodes">Which nodes do it.</param>
public abstract partial record Liar(NodeSet Nodes)
{
    /// <summary>Whether honest nodes may lack messages because of it, so that nobody owes progress.</summary>
    public abstract bool WithholdsBlocks { get; }

    /// <summary>Whether it never votes, but for its own blocks.</summary>
    public virtual bool WithholdsVotes => false;

    /// <summary>What the world meets instead of an honest node.</summary>
    /// <param name="honest">The core that keeps to the protocol.</param>
    /// <param name="node">Whose core it is.</param>
    /// <param name="factory">The other nodes.</param>
    internal abstract ICore Around(ICore honest, int node, LiarFactory factory);
}

/// <summary>Wraps a liar's core in everything that the spec says it does, in the order of the spec.</summary>
/// <param name="nodes">The population.</param>
/// <param name="identities">Under which identity each node signs.</param>
/// <param name="liars">Who lies, and how.</param>
/// <param name="minTimeout">How long every node waits in a view at least.</param>
internal sealed class LiarFactory(
    IReadOnlyList<NodeSpec> nodes, IReadOnlyList<NodeId> identities, IReadOnlyList<Liar> liars, SimDuration minTimeout)
{
    public IReadOnlyList<NodeSpec> Nodes => nodes;

    public IReadOnlyList<NodeId> Identities => identities;

    public SimDuration MinTimeout => minTimeout;

    public bool HasGossip { get; init; }

    /// <summary>The core as the world shall meet it.</summary>
    public ICore Disguised(int node, ICore core)
    {
        if (nodes[node].TwinOf is not null) core = new Twin(core, Mix64.OfText(nodes[node].Name));
        foreach (Liar liar in liars)
        {
            if (liar.Nodes.Contains(node)) core = liar.Around(core, node, this);
        }

        return core;
    }
}

/// <summary>A core that stands between an honest core and the world and edits what passes.</summary>
/// <remarks>
/// What is on disk is the honest core's: whoever boots a liar's process again wraps its core again.
/// </remarks>
internal abstract class LyingCore(ICore honest) : ICore
{
    private readonly Effects meant = new();

    public virtual Disk? Disk => honest.Disk;

    public Worth WorthOf(Message message) => honest.WorthOf(message);

    public void Step(SimTime now, in Input input, Effects into)
    {
        honest.Step(now, input, meant);
        for (int i = 0; i < meant.Count; i++) Edit(now, input, meant[i], into);
        meant.Clear();
    }

    /// <summary>Lets an effect of the honest core pass, changes it, or drops it.</summary>
    /// <param name="now">The node's own clock.</param>
    /// <param name="input">What the honest core answered.</param>
    /// <param name="effect">One of its effects, in order.</param>
    /// <param name="into">Collects what the world is asked for.</param>
    protected abstract void Edit(SimTime now, in Input input, in Effect effect, Effects into);
}

/// <summary>The second process of one identity: honest in itself, and ignorant of the first.</summary>
/// <remarks>
/// Two processes never build the same payload at the same instant, so where both lead a view they propose different
/// blocks, even upon the same parent and certificate.
/// </remarks>
internal sealed class Twin(ICore honest, ulong salt) : LyingCore(honest)
{
    public override Disk? Disk => base.Disk is { } disk
        ? disk with { Unpublished = [.. disk.Unpublished.Select(own => own with { Block = own.Block.Version(salt) })] }
        : null;

    protected override void Edit(SimTime now, in Input input, in Effect effect, Effects into) =>
        into.Add(effect switch
        {
            { Kind: EffectKind.Publish, Payload: Message.Proposal proposal } =>
                effect with { Payload = proposal with { Block = proposal.Block.Version(salt) } },
            { Payload: Notice.Built(var block, var target) } =>
                effect with { Payload = new Notice.Built(block.Version(salt), target) },
            _ => effect,
        });
}
