namespace FlowSim.Chain;

/// <summary>Why an execution node loads its state at a start, even if a ledger service holds it.</summary>
internal enum StateReload : byte
{
    None,

    /// <summary>The disk was restored, copied or lost.</summary>
    NewDisk,

    RollBack,
}
