namespace FlowSim.Chain;

/// <summary>Why a process is down.</summary>
public enum StopCause : byte
{
    /// <summary>An injected fault stopped the process.</summary>
    Fault,

    /// <summary>The node's operator stopped the process.</summary>
    Plan,

    /// <summary>The process crashed by accident.</summary>
    Crash,

    /// <summary>The process exited on an unrecoverable error.</summary>
    Failure,

    /// <summary>The process exited because its software does not support the required version.</summary>
    Outdated,

    /// <summary>The node went offline for a set time, and its operator can start it no earlier.</summary>
    Outage,
}

/// <summary>What operators change on the disk of a node that is down, to end an incident.</summary>
public enum Remedy : byte
{
    /// <summary>An execution node discards its results above the last seal that it agrees with, and re-executes those
    /// blocks (cmd/util/cmd/rollback-executed-height).</summary>
    RollBack,

    /// <summary>A verification node discards its verdicts on unsealed results, and verifies its chunks again.</summary>
    /// <remarks>
    /// flow-go has no tool for this remedy. The node verifies the lowest heights first. Chunks of rolled-back
    /// results block its workers again, unless it also gets <see cref="MoreChunkWorkers"/>.
    /// </remarks>
    VerifyAgain,

    /// <summary>A consensus node deletes its evidence of an execution fork (cmd/util/cmd/remove-execution-fork).
    /// </summary>
    /// <remarks>
    /// A node without such evidence must restart too, as it may hold both conflicting seals in memory. One that
    /// requires no approvals requires one until the blocks that it has finalized are sealed.
    /// </remarks>
    ClearForkEvidence,

    /// <summary>A consensus node seals old results without approvals from now on (emergency-sealing-active).</summary>
    EmergencySealing,

    /// <summary>A verification node works on any number of chunks at once from now on (chunk-workers).</summary>
    MoreChunkWorkers,
}

/// <content>The event loop's trace events about images and processes; only in runs with upgrades. Each <c>Into</c> adds
/// an arbitrary tag of its type and three values to the run's digest.</content>
public abstract partial record Notice
{
    /// <summary>The image and finalized height with which a process has just started.</summary>
    /// <param name="Image">The image's number in the run.</param>
    /// <param name="Head">The last height that the node has finalized; 0 when it has yet to get a snapshot.</param>
    public sealed record Runs(int Image, Height Head) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(60, (ulong)Image, Head.Value, 0);
    }

    /// <summary>An image is installed; the node runs it from its next start.</summary>
    /// <param name="Image">The image's number in the run.</param>
    public sealed record Installed(int Image) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(61, (ulong)Image, 0, 0);
    }

    /// <summary>Why the process is about to stop.</summary>
    public sealed record Ending(StopCause Cause) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(62, (ulong)Cause, 0, 0);
    }

    /// <summary>The node's disk is copied for a later restore. Not part of the digest.</summary>
    /// <param name="Backup">Numbers the node's backups; each is restored at most once.</param>
    public sealed record BackedUp(int Backup) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(120, (ulong)Backup, 0, 0);
    }

    /// <summary>The node's disk is replaced by a backup or by another node's disk.</summary>
    /// <param name="Head">The finalized height of the restored disk.</param>
    /// <param name="Lost">The node's finalized height before the restore.</param>
    public sealed record Restored(Height Head, Height Lost) : Notice
    {
        /// <summary>
        /// The number of the backup that was restored; null if the source is another node's disk or a spork's root.
        /// </summary>
        /// <remarks>The backup can have a greater finalized height than the disk that it replaces, if an earlier
        /// restore set that disk back.</remarks>
        public int? Backup { get; init; }

        public override void Into(TraceDigest digest) => digest.Add(63, Head.Value, Lost.Value, 0);
    }

    /// <summary>The restored disk is a copy of another node's.</summary>
    /// <param name="From">The source node.</param>
    public sealed record Cloned(NodeId From) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(72, (ulong)From.Index, 0, 0);
    }

    /// <summary>The node drops a message, as its image does not read the format.</summary>
    public sealed record Unreadable(NodeId From, MessageKind Kind) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(81, (ulong)From.Index, (ulong)Kind, 0);
    }

    /// <summary>Operators detect an incident. Reported at one of the affected nodes.</summary>
    /// <param name="Number">Counts the incidents of a run.</param>
    public sealed record IncidentNoticed(int Number) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(82, (ulong)Number, 0, 0);
    }

    /// <summary>The node's operator has applied a remedy.</summary>
    public sealed record Mended(Remedy What) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(83, (ulong)What, 0, 0);
    }

    /// <summary>An image does not start, because it is broken or the database schema is newer than it supports.
    /// </summary>
    /// <param name="Image">The image's number in the run.</param>
    public sealed record RefusedToStart(int Image) : Notice
    {
        /// <summary>Whether the image itself fails on this node, whatever its database.</summary>
        internal bool IsBroken { get; init; }

        public override void Into(TraceDigest digest) => digest.Add(64, (ulong)Image, IsBroken ? 1UL : 0, 0);
    }

    /// <summary>The node migrates its database to an image's schema, and then starts.</summary>
    /// <param name="Image">The number of the image in the run.</param>
    /// <param name="Time">How long it takes.</param>
    public sealed record Migrates(int Image, SimDuration Time) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(75, (ulong)Image, (ulong)Time.Nanoseconds, 0);
    }

    /// <summary>A process is launched, and is offline until its image has started up.</summary>
    /// <param name="Image">The number of the image in the run.</param>
    /// <param name="Time">How long it takes.</param>
    public sealed record StartsUp(int Image, SimDuration Time) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(131, (ulong)Image, (ulong)Time.Nanoseconds, 0);
    }

    /// <summary>The process exits at a version beacon's boundary, because its software is too old.</summary>
    /// <param name="Boundary">The first height that it does not process.</param>
    public sealed record StoppedAtBoundary(Height Boundary) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(70, Boundary.Value, 0, 0);
    }

    /// <summary>
    /// The process exits instead of executing or verifying a block, because its image is outside the block's version
    /// range. Occurs only when boundaries have a maximum version.
    /// </summary>
    /// <param name="Height">The block's height.</param>
    /// <param name="InForce">The boundary whose version range the image is outside of.</param>
    /// <param name="IsTooNew">Whether the image is above the maximum; else it is below the minimum.</param>
    public sealed record OutsideVersionRange(Height Height, VersionBoundary InForce, bool IsTooNew) : Notice
    {
        public override void Into(TraceDigest digest) =>
            digest.Add(132, Height.Value, InForce.MixInto(0), IsTooNew ? 1UL : 0);
    }

    /// <summary>The process exits because its software cannot compute a block's protocol state, or cannot execute the
    /// block.</summary>
    /// <param name="View">The block's view.</param>
    /// <param name="Version">The version that the block requires.</param>
    /// <param name="IsOfExecution">True for the execution version, false for the protocol state version.</param>
    public sealed record UnsupportedVersion(View View, ulong Version, bool IsOfExecution = false) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(71, View.Value, Version, IsOfExecution ? 1UL : 0);
    }

    /// <summary>A spork: all nodes are offline and will restart from a new root. Reported at the node whose chain the
    /// root extends.</summary>
    /// <param name="Root">
    /// The new root block, finalized at all nodes. Its latest seal is the last seal before the spork.
    /// </param>
    public sealed record Sporked(Block Root) : Notice
    {
        /// <summary>The lowest height that is executed after the spork.</summary>
        public Height FirstExecuted => ((Payload.Main)Root.Payload!).LastSeal.Height.Next;

        public override void Into(TraceDigest digest) =>
            digest.Add(66, Root.Id.Value, Root.Height.Value, Root.View.Value);
    }

    /// <summary>A wave of a rollout has ended. Reported at one of its nodes.</summary>
    /// <param name="Rollout">The rollout's number in the run.</param>
    /// <param name="Wave">The wave's number in the rollout.</param>
    /// <param name="GoesOn">Whether the next wave may begin.</param>
    public sealed record WaveReviewed(int Rollout, int Wave, bool GoesOn) : Notice
    {
        public override void Into(TraceDigest digest) =>
            digest.Add(65, (ulong)Rollout, (ulong)Wave, GoesOn ? 1UL : 0);
    }
}
