using FlowSim.HotStuff;
using FlowSim.Upgrades;

namespace FlowSim.Pipeline;

/// <summary>What an engine starts from.</summary>
/// <param name="Self">Under which identity its node signs.</param>
/// <param name="Root">The block that everybody trusts from the start.</param>
/// <param name="Disk">What the node finds: the last finalized block, those above it, and what the engine wrote. The
/// chain's core puts its tree back without telling the engine of it.</param>
/// <param name="IsRestart">Whether the node has run before.</param>
/// <param name="Ledger">The node's finalized chain.</param>
/// <param name="Roster">Who is who.</param>
/// <param name="Luck">The draws of the run; an engine's are about <see cref="Key"/>.</param>
/// <param name="Snapshot">What a new node starts from instead of the root; null at every other start.</param>
/// <param name="Image">The image that the process runs; null in worlds without any.</param>
/// <param name="Beacons">The version beacons that the node has indexed, the newest finalized block's included; null in
/// worlds without a protocol state.</param>
public sealed record EngineStart(
    NodeId Self, Block Root, Disk Disk, bool IsRestart, Ledger Ledger, Roster Roster, Luck Luck,
    Snapshot? Snapshot = null, Image? Image = null, SealedBeacons? Beacons = null)
{
    /// <summary>The key of the node's name.</summary>
    public ulong Key => Roster.KeyOf(Self);

    /// <summary>Which blocks the process may execute or verify; null without a maximum version.</summary>
    internal VersionRanges? Ranges { get; init; }
}

/// <summary>The one timer of an engine, shared by its parts: it expires at the earliest of their deadlines or before.
/// </summary>
/// <remarks>A deadline that is gone is not taken back: the timer expires once for nothing.</remarks>
public sealed class EngineAlarm(TimerKind timer = TimerKind.Engine)
{
    private SimTime set = SimTime.Never;

    /// <summary>Makes the timer expire at a deadline at the latest; <see cref="SimTime.Never"/> asks for nothing.
    /// </summary>
    public void Within(SimTime deadline, Effects into)
    {
        if (deadline >= set) return;
        set = deadline;
        into.SetTimer(timer, deadline);
    }

    /// <summary>The timer has expired: all deadlines have to be named again.</summary>
    public void Fired() => set = SimTime.Never;
}

/// <summary>What a node does beside its role's work, above all for the epoch to come: a machine like an engine.
/// </summary>
public interface IEpochPart
{
    /// <summary>The process is up, its last finalized block known.</summary>
    void Start(SimTime now, Effects into);

    /// <summary>A block became final.</summary>
    /// <param name="now">The node's clock.</param>
    /// <param name="block">The block; its payload has the protocol state.</param>
    /// <param name="before">The state of its parent; the same object as the block's when nothing changed.</param>
    /// <param name="into">Takes what the part does.</param>
    void Finalized(SimTime now, Block block, CommittedState before, Effects into);

    /// <summary>A message of the pipeline; parts leave alone what is not theirs.</summary>
    void Receive(SimTime now, NodeId from, Message message, Effects into);

    /// <summary>The timer <see cref="TimerKind.Epoch"/> has expired.</summary>
    void OnTimer(SimTime now, Effects into);

    /// <summary>What is left of it if its process dies now; null when nothing is written.</summary>
    object? Saved { get; }
}

/// <summary>What an engine has written, where operators can change it while the node is down.</summary>
public interface IMendable
{
    /// <summary>The same after a remedy; itself if that means nothing to its role.</summary>
    object Mended(Remedy what);
}

/// <summary>Executes chunks for one process: by the rules of its image, unless a bug strikes.</summary>
/// <param name="rules">By which behaviour it executes which block.</param>
/// <param name="chance">The draws of the run that decide on chunks, the same for all nodes.</param>
public sealed class VirtualMachine(IBehaviours rules, Luck.Purpose chance)
{
    /// <summary>The bugs of the image.</summary>
    public IReadOnlyList<Bug> Bugs { get; init; } = [];

    /// <summary>Names the process, for what comes out otherwise in each.</summary>
    public ulong Process { get; init; }

    /// <inheritdoc cref="UpgradeSpec.DrawsChunksByHeight"/>
    internal bool DrawsChunksByHeight { get; init; }

    /// <summary>The state after a chunk; null if the process dies over it.</summary>
    /// <param name="height">The block's height.</param>
    /// <param name="state">The protocol state that the block commits to; null in worlds without one.</param>
    /// <param name="start">The state before.</param>
    /// <param name="content">What the chunk executes.</param>
    public Commitment? Execute(Height height, CommittedState? state, Commitment start, ulong content) =>
        Execute(height, state, SimTime.Zero, start, content);

    /// <summary>The same for a block with a timestamp.</summary>
    public Commitment? Execute(
        Height height, CommittedState? state, SimTime timestamp, Commitment start, ulong content) =>
        Outcome(height, state, timestamp, start, content)?.End;

    /// <summary>The same with the chunk's events and registers.</summary>
    internal ChunkOutcome? Outcome(
        Height height, CommittedState? state, SimTime timestamp, Commitment start, ulong content)
    {
        ChunkOutcome? outcome = rules.Of(height, state, timestamp).Outcome(chance, start, content);
        for (int i = 0; i < Bugs.Count && outcome is { } right; i++)
        {
            if (Bugs[i].Strikes(chance, height, state, content)) outcome = Bugs[i].OutcomeOf(right, Process);
        }

        return outcome;
    }
}
