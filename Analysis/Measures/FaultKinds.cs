namespace FlowSim.Analysis.Measures;

/// <summary>The kinds of a scenario's faults that disturb running nodes. Run records store the names.</summary>
[Flags]
internal enum FaultKinds : byte
{
    None = 0,
    PacketLoss = 1,
    MessageLoss = 2,
    SlowLinks = 4,
    Partition = 8,
    SlowNodes = 16,
    ByzantineNodes = 32,
}
