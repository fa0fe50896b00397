namespace FlowSim.Chain;

/// <summary>Why a starting execution node must load its state from disk, even if an external ledger process has kept it
/// in memory.</summary>
internal enum StateReload : byte
{
    None,

    /// <summary>The disk was restored, copied or lost.</summary>
    NewDisk,

    /// <summary>Its operator has rolled its results back.</summary>
    RollBack,
}
