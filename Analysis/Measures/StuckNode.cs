namespace FlowSim.Analysis.Measures;

/// <summary>Why a node stopped working for good. Run records and result.json have the name.</summary>
internal enum StuckCause : byte
{
    // It exits on the CrashCause of the same name and number.
    Bug, NoBeaconKey, NotInSnapshot, DivergedState, OtherError,

    /// <summary>Its image refuses to start on a database that a later one has migrated.</summary>
    SchemaTooNew,

    /// <summary>It exited as its image lacks a required version.</summary>
    Outdated,

    /// <summary>It has not exited since it last worked, but processes no block.</summary>
    NoProgress,

    /// <summary>Its image fails to start on it.</summary>
    BrokenImage,
}

/// <summary>A node that stopped working for good, and what its last process did.</summary>
/// <param name="After">The kind of its first failed start on its last image; null without an upgrade.</param>
/// <param name="Image">That image; null without an upgrade.</param>
internal sealed record StuckNode(string Node, StuckCause Cause, CaseKind? After, string? Image);
