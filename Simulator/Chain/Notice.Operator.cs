namespace FlowSim.Chain;

/// <summary>Which part of an upgrade plan an operator action comes from.</summary>
public enum ActionKind : byte
{
    /// <summary>An entry in the upgrade plan's list of one-off actions (acts).</summary>
    Act,

    /// <summary>A node's step in a rollout.</summary>
    RolloutStep,

    /// <summary>The installation of a release at a node that stopped as outdated.</summary>
    Release,

    /// <summary>An incident recovery as a whole, before the diagnosis has assigned steps to nodes.</summary>
    Recovery,

    /// <summary>A step of an incident recovery at one node.</summary>
    RecoveryStep,

    /// <summary>The start of a node that is down.</summary>
    Start,

    Spork,

    /// <summary>At a stopped node, the operator installs an image whose version is allowed for the node's next block.
    /// Used only when version boundaries have a maximum version.</summary>
    VersionSwap,
}

/// <summary>Something that an operator is to do at a node.</summary>
/// <param name="Kind">The part of the upgrade plan that it comes from.</param>
/// <param name="Entry">The index of its act, rollout, release or recovery.</param>
/// <param name="Step">The index of its wave or recovery step.</param>
public readonly record struct OperatorAction(ActionKind Kind, int Entry = 0, int Step = 0);

/// <summary>Why an operator action is not carried out.</summary>
public enum SkipReason : byte
{
    /// <summary>The run ended first.</summary>
    RunEnded,

    /// <summary>The node is down already.</summary>
    NodeDown,

    /// <summary>The node, or the node whose disk is to be copied, has never run or has not joined.</summary>
    NoData,

    /// <summary>A fault keeps the node down.</summary>
    HeldDown,

    /// <summary>A later rollout, release, recovery or action has superseded this one.</summary>
    Superseded,

    /// <summary>The image already installed on the node is sufficient, or newer.</summary>
    ImageOnDisk,

    /// <summary>The rollout was halted by its gate, the health check between waves.</summary>
    GateClosed,

    /// <summary>
    /// The rollout has reached its limit of offline nodes, and the nodes that it stopped remain offline.
    /// </summary>
    OfflineLimit,

    /// <summary>The node has not failed, matches the seals, and has no unsealed results to replace.</summary>
    NothingToRollBack,

    /// <summary>The plan has the operator skip a database migration, but none was needed.</summary>
    NoMigration,

    /// <summary>The chain resumed before the diagnosis was complete.</summary>
    ChainResumed,

    /// <summary>A spork has ended the incident.</summary>
    Sporked,

    /// <summary>The operator has no image within the version range of the node's next block, and none will be released.
    /// </summary>
    NoSuitableImage,

    /// <summary>Operators have cancelled the upgrade.</summary>
    CalledOff,

    /// <summary>A user's procedure ended without upgrading the node, or rolled it back.</summary>
    Left,
}

/// <content>Trace events for skipped and late operator actions. Each <c>Into</c> adds an arbitrary tag of its type and
/// three values to a digest.</content>
public abstract partial record Notice
{
    /// <summary>An operator action is not carried out. Not part of the digest.</summary>
    public sealed record Skipped(OperatorAction Action, SkipReason Reason) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(121, (ulong)Action.Kind,
            ((ulong)Action.Entry << 32) | (uint)Action.Step, (ulong)Reason);
    }

    /// <summary>The node's operator, who was late, begins to act.</summary>
    public sealed record OperatorReturned : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(181, 0, 0, 0);
    }
}
