namespace FlowSim.ProtocolState;

/// <summary>A block's protocol state, and the outcomes of its service events.</summary>
/// <param name="Snapshot">The state; the parent's own object when nothing changed.</param>
/// <param name="Outcomes">Ordered by state machine, then by event.</param>
internal readonly record struct TransitionResult(KeyValueSnapshot Snapshot, IReadOnlyList<EventOutcome> Outcomes);

/// <summary>Derives a block's protocol state from its parent's (flow-go
/// protocol_state/state/protocol_state.go).</summary>
internal static class StateTransition
{
    /// <summary>Evolves the state over one block.</summary>
    /// <param name="events">The service events of its seals, in order.</param>
    /// <param name="support">The versions that the software supports.</param>
    /// <param name="signal">The proposer's readiness signal.</param>
    /// <exception cref="ProtocolStateException">The state cannot be computed.</exception>
    public static TransitionResult Next(
        KeyValueSnapshot parent, View view, IReadOnlyList<ServiceEvent> events, VersionSupport support,
        Signal signal = default)
    {
        if (!support.Reads(parent.Version))
            throw new ProtocolStateException(ProtocolStateFault.UndecodableVersion, string.Create(
                CultureInfo.InvariantCulture, $"cannot read protocol state version {parent.Version}"));
        KeyValueSnapshot atNewVersion = parent.Replicate(parent.VersionAt(view), support);

        List<EventOutcome> outcomes = [];
        ulong threshold = parent.FinalizationSafetyThreshold;
        VersionUpgrade? requested = VersionUpgradeMachine.Evolve<ServiceEvent.ProtocolStateVersionUpgrade>(
            new ComponentVersion(parent.Version, parent.Upgrade), threshold, view, events, outcomes);
        (Readiness? readiness, VersionUpgrade? upgrade) = Readiness.Evolve(parent, view, signal, requested);
        VersionUpgrade? executionUpgrade = VersionUpgradeMachine.Evolve<ServiceEvent.ExecutionVersionUpgrade>(
            parent.Execution, threshold, view, events, outcomes);
        KeyValueSnapshot next = atNewVersion with
        {
            Upgrade = upgrade,
            Readiness = readiness,
            Execution = new ComponentVersion(parent.Execution.VersionAt(view), executionUpgrade),
            Epochs = HappyPathOrFallback.Evolve(parent, view, events, outcomes),
            EpochExtensionViewCount = SetValueMachine.Evolve(parent, events, outcomes),
            Parameters = ParameterMachine.Evolve(parent, view, events, outcomes),
        };
        return new TransitionResult(next == parent ? parent : next, outcomes);
    }
}

/// <summary>The protocol state of every known block, on every fork.</summary>
/// <remarks>A state depends on the block and its ancestors only, so nodes that run the same software may share
/// one.</remarks>
internal sealed class Snapshots
{
    private readonly Dictionary<BlockId, KeyValueSnapshot> byBlock = [];
    private readonly VersionSupport support;

    public Snapshots(BlockId root, KeyValueSnapshot rootState, VersionSupport support)
    {
        byBlock.Add(root, rootState);
        this.support = support;
    }

    /// <summary>The state after a block; null if the block is unknown.</summary>
    public KeyValueSnapshot? Find(BlockId block) => byBlock.GetValueOrDefault(block);

    /// <summary>Computes and stores a block's state.</summary>
    /// <remarks>flow-go orders the seals before it looks for the parent.</remarks>
    /// <exception cref="ProtocolStateException">The parent is unknown, or the state cannot be computed.</exception>
    public TransitionResult Add(BlockId block, BlockId parent, View view, IReadOnlyList<SealedEvents> seals)
    {
        IReadOnlyList<ServiceEvent> events = SealedEvents.InOrder(seals);
        if (!byBlock.TryGetValue(parent, out KeyValueSnapshot? before))
            throw new ProtocolStateException(ProtocolStateFault.ParentNotFound, string.Create(
                CultureInfo.InvariantCulture, $"no protocol state of parent {parent.Value:x16}"));
        TransitionResult transition = StateTransition.Next(before, view, events, support);
        byBlock[block] = transition.Snapshot;
        return transition;
    }
}

/// <summary>The service events that one seal delivers.</summary>
/// <param name="Height">Height of the sealed block.</param>
/// <param name="Events">Service events of its result, in order of emission.</param>
internal readonly record struct SealedEvents(Height Height, IReadOnlyList<ServiceEvent> Events)
{
    /// <summary>The events of a block's seals, by ascending height.</summary>
    /// <remarks>Of several errors, the first in the payload is reported (flow-go state/protocol/util.go,
    /// OrderedSeals).</remarks>
    /// <exception cref="ProtocolStateException">Two seals have the same height, or the heights have a gap.</exception>
    public static IReadOnlyList<ServiceEvent> InOrder(IReadOnlyList<SealedEvents> seals)
    {
        if (seals.Count == 0) return [];
        ulong lowest = ulong.MaxValue;
        foreach (SealedEvents seal in seals.Items()) lowest = ulong.Min(lowest, seal.Height.Value);
        var ordered = new IReadOnlyList<ServiceEvent>?[seals.Count];
        foreach ((Height height, IReadOnlyList<ServiceEvent> events) in seals.Items())
        {
            ulong index = height.Value - lowest;
            if (index >= (ulong)ordered.Length)
                throw Fault(ProtocolStateFault.DiscontinuousSeals, "no seal for a height below", height);
            if (ordered[index] is not null)
                throw Fault(ProtocolStateFault.DuplicateSealHeight, "two seals for height", height);
            ordered[index] = events;
        }

        List<ServiceEvent> all = [];
        foreach (IReadOnlyList<ServiceEvent>? events in ordered) all.AddRange(events.Items());
        return all;
    }

    private static ProtocolStateException Fault(ProtocolStateFault fault, string what, Height height) =>
        new(fault, string.Create(CultureInfo.InvariantCulture, $"{what} {height.Value}"));
}

/// <summary>Why a block has no protocol state.</summary>
internal enum ProtocolStateFault : byte
{
    /// <summary>The parent's state is unknown.</summary>
    ParentNotFound,

    /// <summary>This software cannot upgrade the parent's state to the version that the block needs.</summary>
    IncompatibleVersionChange,

    /// <summary>This software cannot decode the parent's state version.</summary>
    UndecodableVersion,

    /// <summary>Two of the block's seals have the same height.</summary>
    DuplicateSealHeight,

    /// <summary>The block's seals skip a height.</summary>
    DiscontinuousSeals,
}

/// <summary>A block's protocol state cannot be computed; flow-go's node stops.</summary>
/// <remarks>Duplicate or skipped seal heights only make the block invalid.</remarks>
internal sealed class ProtocolStateException(ProtocolStateFault fault, string message) : Exception(message)
{
    public ProtocolStateFault Fault { get; } = fault;
}
