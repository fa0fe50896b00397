using FlowSim.HotStuff;
using FlowSim.Pipeline;
using FlowSim.ProtocolState;
using FlowSim.Upgrades;

namespace FlowSim.Epochs;

/// <summary>Maintains a node's protocol state, and wraps the engine of its role.</summary>
/// <remarks>
/// If a block commits to a different state than the node computes, a replica rejects the block; a follower, which sees
/// only certified blocks, exits (state/protocol/badger/mutator.go). Epoch changes are applied at finalization.
/// </remarks>
internal sealed class ProtocolStateEngine : IEngine, IPayloads, IEjectionStatus, IBeaconKeys, IAgreedParameters
{
    private readonly IEngine role;
    private readonly IPayloads? payloads; // Null except at a consensus node.
    private readonly IEpochPart[] parts;
    private readonly KnownEpochs epochs;
    private readonly TransitionCache transitions;
    private readonly VersionSupport support;
    private readonly VersionSupport? executionSupport;
    private readonly IReadOnlyList<Parameters> parameters;
    private readonly EjectionRule ejection;
    private readonly KnownPeers peers;
    private readonly NodeId self;
    private readonly DkgPart? dkg;
    private readonly EpochCommittees committees;
    private readonly SnapshotServer? snapshotServer;
    private readonly Disk startDisk;
    private readonly BlockStates states;
    private readonly SealedBeacons beacons;
    private readonly Ledger ledger;

    /// <summary>Restores a node's protocol state from its disk.</summary>
    /// <param name="start">The node's startup state; its last finalized block has a protocol state.</param>
    /// <param name="parts">The components that prepare the next epoch.</param>
    /// <param name="epochs">The epochs known to this node's consensus core.</param>
    public ProtocolStateEngine(EngineStart start, IEngine role, IReadOnlyList<IEpochPart> parts, ProtocolStateSpec spec,
        KnownEpochs epochs, SharedEpochState shared)
    {
        (this.role, this.parts, this.epochs) = (role, [.. parts], epochs);
        (self, support, ejection, parameters) = (start.Self, spec.Support, spec.Ejection, spec.Parameters);
        executionSupport = spec.Execution;
        foreach (IEpochPart part in parts) dkg ??= part as DkgPart;
        payloads = role as IPayloads;
        (transitions, committees) = (shared.Transitions, shared.Committees);
        (startDisk, ledger) = (start.Disk, start.Ledger);
        states = new BlockStates(startDisk);
        peers = new KnownPeers(ejection, ((KeyValueSnapshot)states.Final).Epochs);
        beacons = start.Beacons ?? new SealedBeacons();
        if (start.Roster.RoleOf(start.Self) == Role.Access)
            snapshotServer = new SnapshotServer(start.Ledger, beacons, spec.Knowledge);
    }

    public object? Saved
    {
        get
        {
            object?[] savedParts = new object?[parts.Length];
            for (int i = 0; i < savedParts.Length; i++) savedParts[i] = parts[i].Saved;
            return new ProtocolStateDisk(role.Saved, savedParts, beacons.ToList());
        }
    }

    internal IEngine RoleEngine => role;

    /// <summary>Whether this class or its epoch components read a message kind. Other kinds go only to the role's
    /// engine.</summary>
    internal static bool ReadsItself(MessageKind kind) =>
        kind is MessageKind.SnapshotRequest or MessageKind.DkgShare or MessageKind.ContractAnswer;

    public void Start(SimTime now, Effects into)
    {
        if (!CheckDiskAtStart(into)) return;
        role.Start(now, into);
        foreach (IEpochPart part in parts) part.Start(now, into);
    }

    public void Receive(SimTime now, NodeId from, Message message, Effects into)
    {
        if (message is Message.Pipeline.SnapshotRequest request)
        {
            snapshotServer?.Answer(from, request, into);
            return;
        }

        foreach (IEpochPart part in parts) part.Receive(now, from, message, into);
        role.Receive(now, from, message, into);
    }

    public void OnTimer(SimTime now, TimerKind timer, Effects into)
    {
        if (timer != TimerKind.Epoch) role.OnTimer(now, timer, into);
        else foreach (IEpochPart part in parts) part.OnTimer(now, into);
    }

    public void Done(SimTime now, Job job, Effects into) => role.Done(now, job, into);

    public void OnCall(SimTime now, ClientCall call, Effects into) => role.OnCall(now, call, into);

    public bool Admits(NodeId sender, Message message) => sender == self || peers.Admits(sender, message);

    public FilterResult Filter(Message message) => message switch
    {
        Message.Pipeline.SnapshotRequest => snapshotServer is null ? FilterResult.NothingEver : FilterResult.Reading,
        Message.Pipeline.DkgShare or Message.Pipeline.ContractAnswer =>
            parts.Length == 0 ? FilterResult.NothingEver : FilterResult.Reading,
        _ => role.Filter(message),
    };

    public void Incorporated(SimTime now, Block block, Effects into)
    {
        if (payloads is null && !TryAddState(block, into))
        {
            // If the node has already exited on an unsupported version, that cause is kept.
            into.Exit();
            return;
        }

        role.Incorporated(now, block, into);
    }

    public void Finalized(SimTime now, Block block, Effects into)
    {
        CommittedState before = states.Final;
        states.Finalize(block);
        if (!ReferenceEquals(before, states.Final))
            ApplyStateChange(block, (KeyValueSnapshot)before, (KeyValueSnapshot)states.Final, into);
        ProcessSealedEvents(block, before, into);
        role.Finalized(now, block, into);
        foreach (IEpochPart part in parts) part.Finalized(now, block, before, into);
    }

    public Payload? Build(View view, Block parent, Effects into)
    {
        if (payloads!.Build(view, parent, into) is not Payload.Main built) return null;
        CommittedState before = StateOf(parent);
        try
        {
            ulong signal = ((KeyValueSnapshot)before).Readiness is null ? 0 : support.NewestRead;
            TransitionResult transition =
                TransitionCache.Compute(before, view, built.Seals, support, new Signal(self, signal));
            return new Payload.Main(
                built.Guarantees, built.Receipts, built.Seals, built.LastSeal, transition.Snapshot, signal);
        }
        catch (ProtocolStateException)
        {
            ExitAsOutdated(before, view, into);
            return null;
        }
    }

    public bool IsValid(Block block) => payloads!.IsValid(block);

    public bool IsAccepted(Block block, Effects into) => IsValid(block) && TryAddState(block, into);

    /// <summary>Whether a node is ejected as of a block, which is the last finalized block or a later one.</summary>
    public bool IsEjected(NodeId node, Block asOf) =>
        ejection != EjectionRule.AtSwitchover && StateOf(asOf).IsEjected(node);

    /// <summary>Whether the node has the beacon key of a view's epoch.</summary>
    public bool Holds(View view)
    {
        if (dkg is null) return false;
        EpochState finalEpochs = ((KeyValueSnapshot)states.Final).Epochs;
        ulong counter = finalEpochs.Current.Counter;
        if (view > finalEpochs.Current.FinalView) return dkg.HoldsKey(counter + 1);
        return dkg.HoldsKey(view < finalEpochs.Current.FirstView ? counter - 1 : counter);
    }

    /// <summary>The consensus parameters that governance set for a view, if any. A change is accepted only if it is
    /// scheduled far enough ahead to be finalized before it applies.</summary>
    public AgreedParameters? ParametersIn(View view) =>
        ((KeyValueSnapshot)states.Final).Parameters?.NumberAt(view) is { } number
            ? new AgreedParameters(number, parameters[number])
            : null;

    /// <summary>The state that a block commits to.</summary>
    public static CommittedState StateOf(Block block) => ((Payload.Main)block.Payload!).State!;

    /// <summary>Stores a block's state, if it is the one that the node computes.</summary>
    private bool TryAddState(Block block, Effects into)
    {
        if (states.Find(block.ParentId) is not { } parent
            || TransitionOrExit(block, parent, into) is not { } transition)
            return false;
        KeyValueSnapshot snapshot = transition.Snapshot;
        if (block.State is { } claimed && (ReferenceEquals(claimed, snapshot) || claimed.Id == snapshot.Id))
        {
            states.Add(block);
            return true;
        }

        into.Report(new Notice.StateMismatch(block, snapshot.Id));
        return false;
    }

    /// <summary>A block's state transition; null if the software does not support the version, in which case the
    /// process exits.</summary>
    private TransitionResult? TransitionOrExit(Block block, CommittedState parent, Effects into)
    {
        try
        {
            TransitionResult transition = transitions.Get(block, parent, support);
            return CheckExecutionVersion(transition.Snapshot, block.View, into) ? transition : null;
        }
        catch (ProtocolStateException)
        {
            ExitAsOutdated(parent, block.View, into);
            return null;
        }
    }

    /// <summary>Checks that the node supports a block's execution version, and exits if not. Only execution and
    /// verification nodes with an image are checked.</summary>
    private bool CheckExecutionVersion(KeyValueSnapshot state, View view, Effects into)
    {
        if (executionSupport is not { } versions || versions.Reads(state.Execution.Version)) return true;
        into.Report(new Notice.UnsupportedVersion(view, state.Execution.Version, IsOfExecution: true));
        into.Exit(StopCause.Outdated);
        return false;
    }

    /// <summary>Whether a starting node can continue from the blocks on its disk. It exits if its software cannot
    /// process their protocol states, for example because of an unsupported version.</summary>
    /// <remarks>flow-go does not persist the block that caused an exit, but it too exits after a restart, as it
    /// receives that block again at once.</remarks>
    private bool CheckDiskAtStart(Effects into)
    {
        var last = (KeyValueSnapshot)states.Final;
        if (!support.Reads(last.Version))
        {
            into.Report(new Notice.UnsupportedVersion(startDisk.Finalized.View, last.Version));
            into.Exit(StopCause.Outdated);
            return false;
        }

        if (!CheckExecutionVersion(last, startDisk.Finalized.View, into)) return false;
        // A node that exited on finalizing a commit without a setup phase exits again.
        if (ledger.Find(startDisk.Finalized.ParentId) is { Block: var parentOfLast }
            && EpochChanges.Between(((KeyValueSnapshot)StateOf(parentOfLast)).Epochs, last.Epochs)
                .Contains(EpochChange.CommittedWithoutSetup))
        {
            into.Exit();
            return false;
        }

        foreach (Message.Proposal proposal in startDisk.Proposals)
        {
            if (states.Find(proposal.Block.ParentId) is { } parent
                && TransitionOrExit(proposal.Block, parent, into) is null) return false;
        }

        return true;
    }

    private static void ExitAsOutdated(CommittedState parent, View view, Effects into)
    {
        into.Report(new Notice.UnsupportedVersion(view, ((KeyValueSnapshot)parent).VersionAt(view)));
        into.Exit(StopCause.Outdated);
    }

    private void ApplyStateChange(Block block, KeyValueSnapshot before, KeyValueSnapshot after, Effects into)
    {
        into.Report(new Notice.StateChanged(block, before, after));
        IReadOnlyList<EpochChange> changes = EpochChanges.Between(before.Epochs, after.Epochs);
        peers.Refresh(after.Epochs, changes);
        foreach (EpochChange change in changes)
        {
            if (change == EpochChange.CommittedPhaseStarted) epochs.Add(committees.Get(after.Epochs.Next!));
            else if (change == EpochChange.Extended) epochs.Extend(after.Epochs.Current.Timing);
            else if (change == EpochChange.CommittedWithoutSetup) into.Exit();
        }
    }

    /// <summary>Processes the service events that a finalized block seals.</summary>
    private void ProcessSealedEvents(Block block, CommittedState before, Effects into)
    {
        IReadOnlyList<Seal> seals = ((Payload.Main)block.Payload!).Seals;
        List<ServiceEvent>? events = null;
        foreach (Seal seal in seals.Items())
            if (!seal.Result.ServiceEvents.Items().IsEmpty) (events ??= []).AddRange(seal.Result.ServiceEvents);
        if (events is null) return;
        beacons.AddLastOf(block.Height, events);
        if (TransitionOrExit(block, before, into) is not { } transition) return;
        foreach (EventOutcome outcome in transition.Outcomes)
            into.Report(new Notice.ServiceEventJudged(
                block, events[outcome.Event], (byte)outcome.Verdict, (byte)outcome.Fault));
    }
}

/// <summary>The settings of a node's protocol state maintenance.</summary>
/// <param name="Support">The versions that the node's software supports.</param>
/// <param name="Ejection">When nodes start to ignore an ejected node.</param>
/// <param name="Knowledge">Which version beacons snapshots include.</param>
/// <param name="Parameters">The parameter sets that governance can select, by number.</param>
internal sealed record ProtocolStateSpec(VersionSupport Support, EjectionRule Ejection, BeaconKnowledge Knowledge,
    IReadOnlyList<Parameters> Parameters)
{
    /// <summary>The execution versions that the software supports; null if they are not checked.</summary>
    public VersionSupport? Execution { get; init; }
}

/// <summary>A node's persisted state apart from its consensus core, in runs with a protocol state.</summary>
/// <param name="Role">The role engine's state.</param>
/// <param name="Parts">Each epoch component's state, in order.</param>
/// <param name="Beacons">The version beacons that it indexed.</param>
internal sealed record ProtocolStateDisk(
    object? Role, IReadOnlyList<object?> Parts, IReadOnlyList<SealedBeacon> Beacons)
{
    /// <summary>A copy without the private random beacon keys.</summary>
    public ProtocolStateDisk WithoutKeys() =>
        this with { Parts = [.. Parts.Select(part => part is BeaconKeys ? BeaconKeys.None : part)] };
}

/// <summary>The protocol states of a node's last finalized block and of those above it, by block.</summary>
/// <remarks>
/// A follower's disk may hold blocks that it has not validated yet; it validates them once they are certified.
/// </remarks>
internal sealed class BlockStates
{
    private readonly List<Block> unfinalized = new(4);
    private IdMap<CommittedState> states = new();
    private BlockId finalId;

    public BlockStates(Disk disk)
    {
        finalId = disk.Finalized.Id;
        Final = states.GetOrAdd(finalId.Value) = ProtocolStateEngine.StateOf(disk.Finalized);
        foreach (Message.Proposal proposal in disk.Proposals) Add(proposal.Block);
    }

    /// <summary>The state of the last finalized block.</summary>
    public CommittedState Final { get; private set; }

    public CommittedState? Find(BlockId block) => states.Find(block.Value);

    /// <summary>Stores the validated state that a block commits to.</summary>
    public void Add(Block block)
    {
        if (states.TryAdd(block.Id.Value, ProtocolStateEngine.StateOf(block))) unfinalized.Add(block);
    }

    /// <summary>Prunes the states of a finalized block's ancestors and of orphaned blocks in earlier views.</summary>
    public void Finalize(Block block)
    {
        Add(block);
        states.Remove(finalId.Value);
        (finalId, Final) = (block.Id, ProtocolStateEngine.StateOf(block));
        foreach (Block earlier in unfinalized.Items())
            if (earlier.View < block.View) states.Remove(earlier.Id.Value);
        unfinalized.RemoveUpTo(block.View);
    }
}

/// <summary>Filters senders: drops messages from nodes that the local identity list marks as ejected.</summary>
/// <remarks>
/// flow-go network/validator/authorized_sender_validator.go. The list is built at startup and refreshed when an epoch
/// phase begins (network/p2p/cache/protocol_state_provider.go). gRPC requests are served to any node. flow-go also
/// disconnects from an ejected node. Here that node still receives messages, including requests for blocks and
/// collections: its response is dropped, and the retry may go to another peer.
/// </remarks>
internal sealed class KnownPeers
{
    private readonly EjectionRule rule;
    private readonly HashSet<NodeId> ejected = [];

    public KnownPeers(EjectionRule rule, EpochState atStart)
    {
        this.rule = rule;
        AddEjected(atStart);
    }

    public bool Admits(NodeId sender, Message message) =>
        ejected.Count == 0 || !ejected.Contains(sender) || message.IsCall;

    /// <summary>Refreshes the list of ejected nodes after a finalized state change, if the ejection rule requires
    /// it.</summary>
    public void Refresh(EpochState epochs, IReadOnlyList<EpochChange> changes)
    {
        if (rule == EjectionRule.AtSeal || changes.Contains(EpochChange.Transition)
            || changes.Contains(EpochChange.SetupPhaseStarted) || changes.Contains(EpochChange.CommittedPhaseStarted))
            AddEjected(epochs);
    }

    private void AddEjected(EpochState epochs)
    {
        if (rule == EjectionRule.AtSwitchover) return;
        ejected.UnionWith(epochs.Current.Ejected);
        ejected.UnionWith(epochs.Previous?.Ejected ?? []);
        ejected.UnionWith(epochs.Next?.Ejected ?? []);
    }
}
