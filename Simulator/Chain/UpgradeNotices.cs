namespace FlowSim.Chain;

/// <summary>Why a process is down.</summary>
public enum StopCause : byte
{
    /// <summary>Trouble from outside, as the run's faults say.</summary>
    Fault,

    /// <summary>Its operator stopped it.</summary>
    Plan,

    /// <summary>It died by accident.</summary>
    Crash,

    /// <summary>It ended itself over something that it cannot go on with.</summary>
    Failure,

    /// <summary>It ended itself because its software is not the one for what comes.</summary>
    Outdated,
}

/// <summary>What operators change on the disk of a node that is down, to end an incident.</summary>
public enum Remedy : byte
{
    /// <summary>An execution node forgets what it executed beyond the last seal that it agrees with, and executes it
    /// again (cmd/util/cmd/rollback-executed-height).</summary>
    RollBack,

    /// <summary>A verification node forgets its verdicts on unsealed results, and verifies its chunks again.</summary>
    /// <remarks>flow-go has no tool for that. The node takes the lowest heights first, which also frees chunk workers
    /// that wait for the data of results that were rolled back.</remarks>
    VerifyAgain,

    /// <summary>A consensus node forgets the execution fork that it found (cmd/util/cmd/remove-execution-fork).
    /// </summary>
    /// <remarks>One that found none needs the restart too: it may hold both seals in memory.</remarks>
    ClearForkEvidence,

    /// <summary>A consensus node seals old results without approvals from now on (emergency-sealing-active).</summary>
    EmergencySealing,

    /// <summary>A verification node works on any number of chunks at once from now on (chunk-workers).</summary>
    MoreChunkWorkers,
}

/// <content>What the world states about images and processes; only in worlds with upgrades.</content>
public abstract partial record Notice
{
    /// <summary>The process that has just started runs an image, from a disk of some height.</summary>
    /// <param name="Image">Its number in the run.</param>
    /// <param name="Head">The last height that the node has finalized; 0 when it has yet to get a snapshot.</param>
    public sealed record Runs(int Image, Height Head) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(60, (ulong)Image, Head.Value, 0);
    }

    /// <summary>An image is on the node's disk: its next process runs it.</summary>
    /// <param name="Image">Its number in the run.</param>
    public sealed record Installed(int Image) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(61, (ulong)Image, 0, 0);
    }

    /// <summary>Why the process is about to be down.</summary>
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

    /// <summary>The disk of an earlier time, or of another node, takes the place of the node's.</summary>
    /// <param name="Head">The last height that is final by that disk.</param>
    /// <param name="Lost">The last height that it had finalized before it was put back.</param>
    public sealed record Restored(Height Head, Height Lost) : Notice
    {
        /// <summary>The number of the node's backup; null for another node's disk or a spork's root.</summary>
        /// <remarks>A backup from before an earlier restore can be ahead of the disk that it replaces.</remarks>
        public int? Backup { get; init; }

        public override void Into(TraceDigest digest) => digest.Add(63, Head.Value, Lost.Value, 0);
    }

    /// <summary>The disk that was put back is a copy of another node's.</summary>
    /// <param name="From">Whose.</param>
    public sealed record Cloned(NodeId From) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(72, (ulong)From.Index, 0, 0);
    }

    /// <summary>The node drops a message, as its image does not read the format.</summary>
    /// <param name="From">Who sent it.</param>
    /// <param name="Kind">What it is.</param>
    public sealed record Unreadable(NodeId From, MessageKind Kind) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(81, (ulong)From.Index, (ulong)Kind, 0);
    }

    /// <summary>Operators notice that something is wrong. Stated at one of the nodes that it is about.</summary>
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

    /// <summary>An image does not start, as the disk has a newer layout than it knows.</summary>
    /// <param name="Image">Its number in the run.</param>
    public sealed record RefusedToStart(int Image) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(64, (ulong)Image, 0, 0);
    }

    /// <summary>The node brings its database to the layout of an image, and starts when that is done.</summary>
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

    /// <summary>The process ends at the boundary that a version beacon announced: its software is too old for what
    /// comes.</summary>
    /// <param name="Boundary">The first height that it leaves to others.</param>
    public sealed record StoppedAtBoundary(Height Boundary) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(70, Boundary.Value, 0, 0);
    }

    /// <summary>Under a maximum version: the process exits instead of executing or verifying a block.</summary>
    /// <param name="Height">The block's height.</param>
    /// <param name="InForce">The boundary whose version range the image is outside of.</param>
    /// <param name="IsTooNew">Whether the image is above the maximum; else it is below the minimum.</param>
    public sealed record OutsideVersionRange(Height Height, VersionBoundary InForce, bool IsTooNew) : Notice
    {
        public override void Into(TraceDigest digest) =>
            digest.Add(132, Height.Value, InForce.After(0), IsTooNew ? 1UL : 0);
    }

    /// <summary>The process ends as its software cannot tell the protocol state of a block, or not execute it.
    /// </summary>
    /// <param name="View">The block's view.</param>
    /// <param name="Version">The version that the block requires.</param>
    /// <param name="IsOfExecution">Whether it is that of execution, not that of the protocol state.</param>
    public sealed record UnsupportedVersion(View View, ulong Version, bool IsOfExecution = false) : Notice
    {
        public override void Into(TraceDigest digest) => digest.Add(71, View.Value, Version, IsOfExecution ? 1UL : 0);
    }

    /// <summary>A spork: everybody is down, and will begin anew from a root. Stated at the node whose chain it goes on
    /// from.</summary>
    /// <param name="Root">The new root, final at all. Its last seal is of the last block that was sealed before.
    /// </param>
    public sealed record Sporked(Block Root) : Notice
    {
        /// <summary>The lowest height that is executed after the spork.</summary>
        public Height FirstExecuted => ((Payload.Main)Root.Payload!).LastSeal.Height.Next;

        public override void Into(TraceDigest digest) =>
            digest.Add(66, Root.Id.Value, Root.Height.Value, Root.View.Value);
    }

    /// <summary>A wave of a rollout is over. Stated at one of its nodes.</summary>
    /// <param name="Rollout">Its number in the run.</param>
    /// <param name="Wave">Its number in the rollout.</param>
    /// <param name="GoesOn">Whether the next one may begin.</param>
    public sealed record WaveReviewed(int Rollout, int Wave, bool GoesOn) : Notice
    {
        public override void Into(TraceDigest digest) =>
            digest.Add(65, (ulong)Rollout, (ulong)Wave, GoesOn ? 1UL : 0);
    }
}
