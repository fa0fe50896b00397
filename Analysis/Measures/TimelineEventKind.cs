namespace FlowSim.Analysis.Measures;

/// <summary>The kinds of <see cref="TimelineEvent"/>. Run records store the number, so a new kind goes last.</summary>
internal enum TimelineEventKind : byte
{
    Started, Stopped, FellBehind, CaughtUp, NotYetMember, Member, NoLongerMember,

    // The notices of the same names.
    Runs, Restored, Bootstrapped, StoppedAtBoundary, OutsideVersionRange, UnsupportedVersion, ChunkCrashed, Diverged,
    ChunkFault, ExecutionFork, RefusedToStart, IncidentNoticed, Diagnosed, Mended, CalledOff, Sporked, Skipped,
    WaveReviewed, Ending,

    // Changes of the finalized chain. An epoch precedes its phase.
    Epoch, Phase, Switchover, EpochSetUp, EpochCommitted, ProtocolVersion, EmergencySeal, IncorrectSeal,

    // The notices of the same names.
    Draining, NotInSnapshot, OperatorReturned,

    // The same, with the rollout's index as the block.
    ProcedureReached, ProcedureNote, PausePlanned,

    // A governance transaction that the version beacon contract reverts, or that nodes ignore.
    CallRejected,

    // The first seal of a leader that requires no approvals.
    UnapprovedSeal,

    // The notice of the same name, with the live change's index as the block.
    ConfigSet,

    // The notice of the same name.
    BeaconKeyMissing,

    // A member first lacks the key of the epoch that is the value. The block is its KeyLack.
    Keyless,
}
