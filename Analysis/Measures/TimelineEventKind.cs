namespace FlowSim.Analysis.Measures;

/// <summary>The kinds of <see cref="TimelineEvent"/>. Run records store the number, so a new kind goes last.</summary>
internal enum TimelineEventKind : byte
{
    // A node's process, its lag behind the chain, and its membership.
    Started, Stopped, FellBehind, CaughtUp, NotYetMember, Member, NoLongerMember,

    // The notices of the same names.
    Runs, Restored, Bootstrapped, StoppedAtBoundary, OutsideVersionRange, UnsupportedVersion, ChunkCrashed, Diverged,
    ChunkFault, ExecutionFork, RefusedToStart, IncidentNoticed, Diagnosed, Mended, CalledOff, Sporked, Skipped,
    WaveReviewed, Ending,

    // Changes of the finalized chain. An Epoch event is recorded before its Phase event.
    Epoch, Phase, Switchover, EpochSetUp, EpochCommitted, ProtocolVersion, EmergencySeal, IncorrectSeal,

    // The notices of the same names.
    Draining, NotInSnapshot, OperatorReturned,

    // The notices of the same names. The event's Block holds the rollout's index.
    ProcedureReached, ProcedureNote, PausePlanned,

    // A governance transaction that a contract reverts, or that nodes ignore.
    CallRejected,

    // The first seal of a leader that requires no approvals.
    UnapprovedSeal,

    // The notice of the same name. The event's Block holds the live change's index.
    ConfigSet,

    // The notice of the same name.
    BeaconKeyMissing,

    // A consensus node first lacks an epoch's random beacon key. The event's Value is the epoch, and its Block the
    // KeyLack.
    Keyless,

    // A governance transaction is sent, and sealed. Both events' Value is the index of the text that names it.
    CallSent, CallSealed,

    // A transaction is refused for the old reference block that an access node has, as it trails the chain.
    OldReference,
}
