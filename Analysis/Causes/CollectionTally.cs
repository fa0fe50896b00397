using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Causes;

/// <summary>Counts a cluster's proposed blocks over some period, and those whose collection reached a limit and so left
/// transactions waiting.</summary>
internal struct CollectionTally
{
    private int blocksAtLimit;
    private CollectionLimit lastLimit;

    public int Blocks { get; private set; }

    public int Transactions { get; private set; }

    /// <summary>The last limit that was reached, if at least half of the blocks reached one; otherwise null.</summary>
    public readonly StallCause? LimitingCause => 2 * blocksAtLimit < Blocks ? null : lastLimit switch
    {
        CollectionLimit.Size => StallCause.CollectionSizeLimit,
        CollectionLimit.Bytes => StallCause.CollectionByteLimit,
        CollectionLimit.Gas => StallCause.CollectionGasLimit,
        CollectionLimit.Throttle => StallCause.Throttle,
        _ => null,
    };

    public void Add(Payload.OfCluster payload)
    {
        Blocks++;
        Transactions += payload.Collection.Transactions.Count;
        if (payload.Limit is CollectionLimit.None) return;
        blocksAtLimit++;
        lastLimit = payload.Limit;
    }
}
