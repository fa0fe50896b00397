using FlowSim.HotStuff;
using FlowSim.ProtocolState;

namespace FlowSim.Epochs;

/// <summary>The committees and leaders of committed epochs, made once for all nodes of a run.</summary>
/// <param name="nodes">How many nodes the run has.</param>
public sealed class EpochCommittees(int nodes)
{
    private readonly Dictionary<ulong, (Committee Committee, ILeaders Leaders)> made = [];

    /// <summary>A committed epoch as the chain's core knows it.</summary>
    /// <remarks>A member without a place in the key generation has no share that others could verify.</remarks>
    public CommittedEpoch Of(EpochEntry epoch)
    {
        ulong key = Mix64.Then(epoch.Setup.Key, epoch.Commit!.Key);
        if (made.TryGetValue(key, out var known))
            return new CommittedEpoch(epoch.Timing, known.Committee, known.Leaders);
        HashSet<NodeId> holders = [.. epoch.Commit.ShareHolders.Select(holder => holder.Id)];
        Seat[] seats =
        [
            .. epoch.Setup.Participants.Where(member => member is { Role: Role.Consensus, InitialWeight: > 0 })
                .Select(member => new Seat(member.Id, member.InitialWeight, holders.Contains(member.Id))),
        ];
        CommittedEpoch committed = CommittedEpoch.Of(
            epoch.Timing, Committee.Of(seats, nodes), [.. epoch.Setup.RandomSource]);
        made.Add(key, (committed.Committee, committed.Leaders));
        return committed;
    }

    /// <summary>The epochs that a node knows whose last finalized block has a state.</summary>
    public KnownEpochs Known(CommittedState state)
    {
        EpochState epochs = ((KeyValueSnapshot)state).Epochs;
        List<CommittedEpoch> known = [];
        if (epochs.Previous is { } previous) known.Add(Of(previous));
        known.Add(Of(epochs.Current));
        if (epochs.Next is { Commit: not null } next) known.Add(Of(next));
        return new KnownEpochs(known);
    }
}

/// <summary>What the nodes of a run share about protocol state: pure functions of the chain, computed once.</summary>
/// <param name="Evolutions">What blocks make of their parents' states.</param>
/// <param name="Committees">Committees and leaders.</param>
public sealed record EpochCommons(Evolutions Evolutions, EpochCommittees Committees);

/// <summary>What each block makes of its parent's protocol state, computed once for all who ask.</summary>
/// <remarks>
/// A pure function of block and software. It is kept for the newest blocks and computed anew when somebody far behind
/// asks for an old one, because a block carries its parent's state by its own ancestors.
/// </remarks>
public sealed class Evolutions
{
    private const int Kept = 1 << 10;

    private readonly Dictionary<(BlockId, VersionSupport), Evolved> known = [];
    private readonly Queue<(BlockId, VersionSupport)> order = new();

    /// <summary>The last answers, by height: hundreds of nodes ask the same one after the other.</summary>
    private readonly (Block? Block, VersionSupport Support, Evolved Evolved)[] recent =
        new (Block?, VersionSupport, Evolved)[4];

    /// <summary>The state that a block should commit to.</summary>
    /// <param name="block">The block; it has a payload of the main chain.</param>
    /// <param name="parent">The state of its parent.</param>
    /// <param name="support">What the asking node's software can handle.</param>
    /// <exception cref="ProtocolStateException">The software cannot compute it.</exception>
    public Evolved Of(Block block, CommittedState parent, VersionSupport support)
    {
        ref (Block? Block, VersionSupport Support, Evolved Evolved) last = ref recent[block.Height.Value % 4];
        if (!ReferenceEquals(last.Block, block) || last.Support != support)
            last = (block, support, Find(block, parent, support));
        return last.Evolved;
    }

    private Evolved Find(Block block, CommittedState parent, VersionSupport support)
    {
        (BlockId, VersionSupport) key = (block.Id, support);
        if (known.TryGetValue(key, out Evolved evolved)) return evolved;
        var payload = (Payload.Main)block.Payload!;
        evolved = Next(parent, block.View, payload.Seals, support, new Signal(block.Proposer, payload.Signal));
        known.Add(key, evolved);
        order.Enqueue(key);
        if (order.Count > Kept) known.Remove(order.Dequeue());
        return evolved;
    }

    /// <summary>The state of a block that is being built.</summary>
    /// <exception cref="ProtocolStateException">The software cannot compute it.</exception>
    public static Evolved Next(CommittedState parent, View view, IReadOnlyList<Seal> seals, VersionSupport support,
        Signal signal = default)
    {
        var events = new SealedEvents[seals.Count];
        for (int i = 0; i < events.Length; i++)
            events[i] = new SealedEvents(seals[i].Height, seals[i].Result.ServiceEvents);
        return Evolution.Next((KeyValueSnapshot)parent, view, SealedEvents.InOrder(events), support, signal);
    }
}

/// <summary>When an ejected node stops being heard.</summary>
/// <remarks>Its receipts, and approvals of blocks above the one that seals the event, count for nobody whatever the
/// rule is.</remarks>
public enum EjectionRule : byte
{
    /// <summary>Nobody votes for its blocks from the one on that seals the event. All else that it says is dropped once
    /// the next phase of an epoch begins: flow-go, whose nodes renew their lists of peers only then.</summary>
    AtNextPhase,

    /// <summary>All is dropped once the block is final that seals the event, as flow-go's maintainers intend.</summary>
    AtSeal,

    /// <summary>It takes part until the next epoch, as before there was a dynamic protocol state.</summary>
    AtSwitchover,
}
