namespace FlowSim.HotStuff;

/// <summary>A protocol participant as a machine: input in, effects out.</summary>
/// <remarks>It has no clock, network, chance, disk or statistics; a liar is a core that wraps a core.</remarks>
public interface ICore
{
    /// <summary>Takes one input and states what should happen in the world.</summary>
    /// <param name="now">The node's own clock, and so are the times in its effects.</param>
    /// <param name="input">What happened.</param>
    /// <param name="into">Collects what should happen.</param>
    void Step(SimTime now, in Input input, Effects into);

    /// <summary>Whether the node takes messages from a sender; only a protocol state says that somebody is ejected.
    /// </summary>
    bool Admits(NodeId sender, Message message) => true;

    /// <summary>What a message is worth that nobody has read yet: a pure look at its outside.</summary>
    Worth WorthOf(Message message);

    /// <summary>Whether a message is worth nothing, and never will be: asked for each copy before it is sent.</summary>
    bool IsPast(Message message) => WorthOf(message) == Worth.NothingEver;

    /// <summary>The view whose timeout objects, if they are valid, the core only counts until there are enough; null if
    /// one alone may make it act.</summary>
    View? CountsTimeoutsOf => null;

    /// <summary>Whether one of them may bring it a certificate that is newer than all it knows.</summary>
    bool LearnsFromTimeouts => true;

    /// <summary>How many more of them it counts at least before it acts.</summary>
    int TimeoutsToSpare => 0;

    /// <summary>What would be left of it if its process died now; null before it has written anything.</summary>
    Disk? Disk { get; }
}

/// <summary>What an unread message is worth to its receiver.</summary>
public enum Worth : byte
{
    /// <summary>It has to be checked and handled.</summary>
    Reading,

    /// <summary>It says what is known: it is thrown away without a check, as things stand.</summary>
    Nothing,

    /// <summary>It is past, and will be whatever happens, a restart included.</summary>
    NothingEver,

    /// <summary>A proposal without its parent: it is handled without a check, which comes after the parent.</summary>
    Caching,
}

/// <summary>What reaches a core.</summary>
public enum InputKind : byte
{
    /// <summary>The process is up.</summary>
    Started,

    /// <summary>A checked message from a peer, or the node's own.</summary>
    Received,

    /// <summary>The view timer asked for last has expired.</summary>
    TimerFired,

    /// <summary>The synchronisation timer asked for last has expired.</summary>
    SyncTimerFired,

    /// <summary>A proposal's publication time has come.</summary>
    PublicationDue,

    /// <summary>One of the other timers has expired; the payload says which.</summary>
    EngineTimerFired,

    /// <summary>Work that the core began is done.</summary>
    JobDone,

    /// <summary>A client calls.</summary>
    Called,
}

/// <summary>The timers of a node.</summary>
public enum TimerKind : byte
{
    /// <summary>The main chain's view.</summary>
    View,

    /// <summary>Synchronisation of the main chain.</summary>
    Sync,

    /// <summary>Whatever the role's own engine waits for.</summary>
    Engine,

    /// <summary>The view of the cluster of an epoch with an even number.</summary>
    EvenClusterView,

    /// <summary>Synchronisation of that cluster.</summary>
    EvenClusterSync,

    /// <summary>The view of the cluster of an epoch with an odd number; two clusters of a node overlap.</summary>
    OddClusterView,

    /// <summary>Synchronisation of that cluster.</summary>
    OddClusterSync,

    /// <summary>What a node does for the epoch to come, or to join.</summary>
    Epoch,
}

/// <summary>One input of a core.</summary>
/// <param name="Kind">Which kind.</param>
/// <param name="From">The sender, for a message.</param>
/// <param name="Payload">The message, publication, timer, job or call.</param>
public readonly record struct Input(InputKind Kind, NodeId From, object? Payload);

/// <summary>A proposal on its way out.</summary>
/// <param name="Proposal">The proposal.</param>
/// <param name="Target">When the controller wants it published.</param>
/// <param name="Ready">When it is built, signed and persisted.</param>
public sealed record Publication(Message.Proposal Proposal, SimTime Target, SimTime Ready);

/// <summary>What a core asks the world for.</summary>
public enum EffectKind : byte
{
    /// <summary>One copy to one node, once the safety data is on disk.</summary>
    Send,

    /// <summary>A copy to every consensus node, itself included, once the safety data is on disk.</summary>
    BroadcastToConsensus,

    /// <summary>A copy to every node of any role, itself included, at once.</summary>
    BroadcastToAll,

    /// <summary>Publish a proposal at its target, or when it is built if that is later.</summary>
    Publish,

    /// <summary>Replace the node's view timer.</summary>
    SetTimer,

    /// <summary>Replace the node's synchronisation timer.</summary>
    SetSyncTimer,

    /// <summary>Check a proposal that came with others as if it had arrived by itself.</summary>
    Check,

    /// <summary>State something for observers.</summary>
    Report,

    /// <summary>A copy to each of an audience, the sender left out, at once.</summary>
    Multicast,

    /// <summary>Replace another of the node's timers; the payload says which.</summary>
    SetEngineTimer,

    /// <summary>Begin a piece of work.</summary>
    Begin,

    /// <summary>End the process, as an error that nobody handles does.</summary>
    Exit,

    /// <summary>Check a cached proposal whose parent has come, ahead of those that wait.</summary>
    CheckFirst,
}

/// <summary>One effect of a step.</summary>
/// <param name="Kind">What is asked for.</param>
/// <param name="To">The receiver; for a multicast, the number of the audience.</param>
/// <param name="At">When, by the node's own clock.</param>
/// <param name="Payload">The message, notice, timer, job or cause.</param>
public readonly record struct Effect(EffectKind Kind, NodeId To, SimTime At, object? Payload);

/// <summary>The effects of a step in order; re-used, so nothing is allocated per step.</summary>
public sealed class Effects
{
    private Effect[] list = new Effect[64];

    public int Count { get; private set; }

    /// <summary>What other nodes of the run may have just stated in the same words.</summary>
    internal CommonNotices Common { get; } = new();

    public ref readonly Effect this[int index] => ref list[index];

    public void Send(NodeId to, Message message) => Put(EffectKind.Send, to, default, message);

    public void BroadcastToConsensus(Message message) =>
        Put(EffectKind.BroadcastToConsensus, default, default, message);

    public void BroadcastToAll(Message message) =>
        Put(EffectKind.BroadcastToAll, default, default, message);

    public void Publish(Message.Proposal proposal, SimTime target) =>
        Put(EffectKind.Publish, default, target, proposal);

    public void SetTimer(SimTime at) => Put(EffectKind.SetTimer, default, at, null);

    public void SetSyncTimer(SimTime at) => Put(EffectKind.SetSyncTimer, default, at, null);

    public void Multicast(Audience to, Message message) =>
        Put(EffectKind.Multicast, new NodeId(to.Index), default, message);

    public void SetTimer(TimerKind timer, SimTime at) =>
        Put(EffectKind.SetEngineTimer, default, at, TimerNames.Of(timer));

    public void Begin(Job job) => Put(EffectKind.Begin, default, default, job);

    /// <param name="cause">Why: what the one who runs the node reads in its log.</param>
    public void Exit(StopCause cause = StopCause.Failure) =>
        Put(EffectKind.Exit, default, default, cause);

    /// <param name="from">Who sent it among others.</param>
    /// <param name="proposal">A proposal, or a cluster's proposal in its envelope.</param>
    public void Check(NodeId from, Message proposal) =>
        Put(EffectKind.Check, from, default, proposal);

    /// <inheritdoc cref="Check"/>
    internal void CheckFirst(NodeId from, Message proposal) => Put(EffectKind.CheckFirst, from, default, proposal);

    public void Report(Notice notice) => Put(EffectKind.Report, default, default, notice);

    /// <summary>Passes on an effect that another core asked for.</summary>
    public void Add(in Effect effect) => Put(effect.Kind, effect.To, effect.At, effect.Payload);

    /// <remarks>What was there is written over by the steps to come.</remarks>
    public void Clear() => Count = 0;

    private void Put(EffectKind kind, NodeId to, SimTime at, object? payload)
    {
        if (Count == list.Length) Array.Resize(ref list, Count * 2);
        list[Count++] = new Effect(kind, to, at, payload);
    }
}

/// <summary>Timers as payloads; made once, so that setting a timer allocates nothing.</summary>
public static class TimerNames
{
    public const int Count = (int)TimerKind.Epoch + 1;

    private static readonly object[] Names = Make();

    public static object Of(TimerKind timer) => Names[(int)timer];

    private static object[] Make()
    {
        object[] names = new object[Count];
        for (int i = 0; i < Count; i++) names[i] = (TimerKind)i;
        return names;
    }
}

/// <summary>Notices that one node after the other states in the same words, each made once while they do.</summary>
/// <remarks>A notice never changes, so nobody can tell whether it was made anew.</remarks>
internal sealed class CommonNotices
{
    /// <summary>Followers are a block behind participants, and distant nodes behind near ones.</summary>
    private const int Heights = 4;

    private readonly Notice.Incorporated?[] incorporated = new Notice.Incorporated?[Heights];
    private readonly Notice.Finalized?[] finalized = new Notice.Finalized?[Heights];
    private Notice.EnteredView? entered;

    /// <summary>A block joined the tree.</summary>
    public Notice.Incorporated Incorporated(Block block) =>
        incorporated[block.Height.Value % Heights] is { } last && ReferenceEquals(last.Block, block)
            ? last : incorporated[block.Height.Value % Heights] = new(block);

    /// <summary>A block became final.</summary>
    public Notice.Finalized Finalized(Block block) =>
        finalized[block.Height.Value % Heights] is { } last && ReferenceEquals(last.Block, block)
            ? last : finalized[block.Height.Value % Heights] = new(block);

    /// <summary>A view was entered.</summary>
    public Notice.EnteredView Entered(ViewChange change) =>
        entered is { } last && last.View == change.To && last.From == change.From && last.ByTc == change.ByTc
            && last.Timeout == change.Timeout
            ? last : entered = new(change.To, change.From, change.ByTc, change.Timeout);
}
