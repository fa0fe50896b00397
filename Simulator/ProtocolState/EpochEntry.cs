namespace FlowSim.ProtocolState;

/// <summary>Views appended to an epoch in fallback mode (model/flow/protocol_state.go, EpochExtension).</summary>
/// <param name="FirstView">First appended view.</param>
/// <param name="FinalView">Last appended view.</param>
public readonly record struct EpochExtension(View FirstView, View FinalView);

/// <summary>One epoch as the protocol state knows it: as set up, and what happened to it since.</summary>
/// <remarks>Never changed: each change is another object. flow-go model/flow/protocol_state.go.</remarks>
public sealed class EpochEntry
{
    private static readonly NodeId[] Nobody = [];

    private readonly NodeId[]?[] active = new NodeId[(int)Role.Access + 1][];
    private readonly NodeBits?[] activeSets = new NodeBits?[(int)Role.Access + 1];

    private EpochEntry(ServiceEvent.EpochSetup setup, ulong setupKey, ServiceEvent.EpochCommit? commit,
        ulong commitKey, IReadOnlyList<EpochExtension> extensions, IReadOnlyList<NodeId> ejected)
    {
        (Setup, SetupKey, Commit, CommitKey, Extensions, Ejected) =
            (setup, setupKey, commit, commitKey, extensions, ejected);
        Id = Mix64.Then(Mix64.Then(61, setupKey), commitKey);
        foreach (EpochExtension extension in extensions)
            Id = Mix64.Then(Mix64.Then(Id, extension.FirstView.Value), extension.FinalView.Value);
        foreach (NodeId node in ejected) Id = Mix64.Then(Id, (ulong)node.Index);
    }

    /// <summary>The key of the content.</summary>
    public ulong Id { get; }

    public ServiceEvent.EpochSetup Setup { get; }

    /// <summary>What makes the epoch sure to come; none before.</summary>
    public ServiceEvent.EpochCommit? Commit { get; }

    /// <summary>Contiguous, from the setup's final view on.</summary>
    public IReadOnlyList<EpochExtension> Extensions { get; }

    /// <summary>Members that may not take part any longer, ascending.</summary>
    public IReadOnlyList<NodeId> Ejected { get; }

    public ulong Counter => Setup.Counter;

    public View FirstView => Setup.Views.FirstView;

    /// <summary>Last view, extensions included.</summary>
    public View FinalView => Extensions.Count == 0 ? Setup.Views.FinalView : Extensions[^1].FinalView;

    /// <summary>Range and planned end, extensions included (state/protocol/inmem/epoch.go).</summary>
    /// <remarks>All extensions count together, at the view time of the setup.</remarks>
    public EpochTiming Timing
    {
        get
        {
            var planned = new EpochTiming(FirstView, Setup.Views.FinalView, Setup.TargetDurationSeconds,
                Setup.TargetEndTimeSeconds);
            return Extensions.Count == 0 ? planned : planned.Extended(FinalView);
        }
    }

    private ulong SetupKey { get; }

    private ulong CommitKey { get; }

    /// <summary>An epoch to come.</summary>
    public static EpochEntry Of(ServiceEvent.EpochSetup setup) => new(setup, setup.Key, null, 0, [], Nobody);

    /// <summary>An epoch that is sure to come, or that a chain starts with.</summary>
    public static EpochEntry Of(ServiceEvent.EpochSetup setup, ServiceEvent.EpochCommit commit) =>
        Of(setup).With(commit);

    /// <summary>Whether a node was set up as a member, ejected since or not.</summary>
    public bool HasMember(NodeId node)
    {
        foreach (Participant participant in Setup.Participants.Items())
            if (participant.Id == node) return true;
        return false;
    }

    public bool HasEjected(NodeId node)
    {
        foreach (NodeId ejected in Ejected.Items())
            if (ejected == node) return true;
        return false;
    }

    /// <summary>The members of a role with weight that are not ejected, ascending; made once.</summary>
    public IReadOnlyList<NodeId> Active(Role role) => active[(int)role] ??= [.. Setup.Participants
        .Where(member => member.Role == role && member.InitialWeight > 0 && !HasEjected(member.Id))
        .Select(member => member.Id)];

    internal bool IsActive(NodeId node, Role role) =>
        (activeSets[(int)role] ??= NodeBits.Of(Active(role))).Contains(node);

    internal EpochEntry With(ServiceEvent.EpochCommit commit) =>
        new(Setup, SetupKey, commit, commit.Key, Extensions, Ejected);

    internal EpochEntry With(EpochExtension extension) =>
        new(Setup, SetupKey, Commit, CommitKey, [.. Extensions, extension], Ejected);

    /// <summary>The epoch without a member; the same object if the node is none or is ejected already.</summary>
    internal EpochEntry Without(NodeId node)
    {
        if (!HasMember(node) || HasEjected(node)) return this;
        List<NodeId> ejected = [.. Ejected, node];
        ejected.Sort();
        return new EpochEntry(Setup, SetupKey, Commit, CommitKey, Extensions, ejected);
    }
}

/// <summary>How far the next epoch is prepared (model/flow/epoch.go).</summary>
public enum EpochPhase : byte
{
    /// <summary>It is not set up.</summary>
    Staking,

    /// <summary>It is set up, its members make keys and certificates.</summary>
    Setup,

    /// <summary>It is sure to come.</summary>
    Committed,

    /// <summary>It failed to be prepared; the current epoch goes on until governance makes one up.</summary>
    Fallback,
}

/// <summary>The epochs as of a block, on its fork (model/flow/protocol_state.go).</summary>
/// <param name="Previous">The epoch before; none in a chain's first.</param>
/// <param name="Current">The epoch of the block.</param>
/// <param name="Next">The epoch to come; none before it is set up.</param>
/// <param name="IsFallback">Whether epoch fallback mode is on; it survives the change to a committed next epoch.
/// </param>
public sealed record EpochState(EpochEntry? Previous, EpochEntry Current, EpochEntry? Next, bool IsFallback)
{
    public EpochPhase Phase =>
        Next?.Commit is not null ? EpochPhase.Committed
        : IsFallback ? EpochPhase.Fallback
        : Next is null ? EpochPhase.Staking
        : EpochPhase.Setup;

    /// <summary>The key of the content.</summary>
    public ulong Id => Mix64.Then(
        Mix64.Then(Mix64.Then(Mix64.Then(62, Previous?.Id ?? 0), Current.Id), Next?.Id ?? 0), IsFallback ? 1UL : 0);
}

/// <summary>What a node tells its own parts about epochs (state/protocol/events.go).</summary>
public enum EpochChange : byte
{
    FallbackTriggered,
    FallbackExited,
    Transition,
    Extended,
    SetupPhaseStarted,
    CommittedPhaseStarted,

    /// <summary>The next epoch is committed by a block whose parent had not even set it up. flow-go takes that for
    /// impossible: each node ends when it finalizes the block.</summary>
    CommittedWithoutSetup,
}

/// <summary>What a block changed in the epochs; told when it is finalized (badger/mutator.go).</summary>
public static class EpochChanges
{
    /// <summary>The changes between a parent's epochs and its child's.</summary>
    public static IReadOnlyList<EpochChange> Between(EpochState parent, EpochState child)
    {
        List<EpochChange> changes = [];
        if (!parent.IsFallback && child.IsFallback) changes.Add(EpochChange.FallbackTriggered);
        if (parent.IsFallback && !child.IsFallback) changes.Add(EpochChange.FallbackExited);
        if (parent.Current.Counter != child.Current.Counter)
        {
            changes.Add(EpochChange.Transition);
            return changes;
        }

        for (int i = parent.Current.Extensions.Count; i < child.Current.Extensions.Count; i++)
            changes.Add(EpochChange.Extended);
        switch (parent.Phase, child.Phase)
        {
            case (EpochPhase.Staking, EpochPhase.Setup):
                changes.Add(EpochChange.SetupPhaseStarted);
                break;
            case (EpochPhase.Setup or EpochPhase.Fallback, EpochPhase.Committed):
                changes.Add(EpochChange.CommittedPhaseStarted);
                break;
            case (EpochPhase.Staking, EpochPhase.Committed):
                changes.Add(EpochChange.CommittedWithoutSetup);
                break;
        }

        return changes;
    }
}

/// <summary>What a node may do (model/flow/identity.go, EpochParticipationStatus).</summary>
public enum ParticipationStatus : byte
{
    /// <summary>It is of the current epoch and takes part.</summary>
    Active,

    /// <summary>It is of the next epoch only: it listens, and is told everything.</summary>
    Joining,

    /// <summary>It was of the previous epoch only and still listens.</summary>
    Leaving,

    /// <summary>It is nobody's partner any longer.</summary>
    Ejected,
}

/// <summary>A node's standing as of a block.</summary>
public readonly record struct Identity(Participant Participant, ParticipationStatus Status);

/// <summary>Who is who as of a block (model/flow/protocol_state.go, BuildIdentityTable).</summary>
public static class IdentityTable
{
    /// <summary>The members of the current epoch, and of the one next to it, ascending.</summary>
    /// <remarks>Once the next epoch is set up its members join, and those of the previous one are gone.</remarks>
    public static IReadOnlyList<Identity> Of(EpochState epochs)
    {
        List<Identity> identities = [];
        Add(identities, epochs.Current, ParticipationStatus.Active, except: null);
        if (epochs.Next is not null) Add(identities, epochs.Next, ParticipationStatus.Joining, epochs.Current);
        else if (epochs.Previous is not null)
            Add(identities, epochs.Previous, ParticipationStatus.Leaving, epochs.Current);
        identities.Sort((a, b) => a.Participant.Id.CompareTo(b.Participant.Id));
        return identities;
    }

    private static void Add(
        List<Identity> into, EpochEntry epoch, ParticipationStatus status, EpochEntry? except)
    {
        var elsewhere = new HashSet<NodeId>();
        foreach (Participant participant in except?.Setup.Participants ?? []) elsewhere.Add(participant.Id);
        foreach (Participant participant in epoch.Setup.Participants)
            if (!elsewhere.Contains(participant.Id))
                into.Add(new Identity(participant,
                    epoch.HasEjected(participant.Id) ? ParticipationStatus.Ejected : status));
    }
}
