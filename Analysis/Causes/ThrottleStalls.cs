using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Causes;

/// <summary>Records the periods in which the throttle keeps a cluster's collections empty while transactions wait.
/// </summary>
internal sealed class ThrottleStalls(FinalityBlockers chain, List<Disruption> found)
{
    /// <summary>The period's empty blocks. Only their own clusters can end it, as others may not be throttled.
    /// </summary>
    private readonly HashSet<BlockId> empty = [];

    private Disruption? open;
    private SimTime lastThrottled;

    /// <summary>Handles a proposed cluster block.</summary>
    public void Collected(Block block, SimTime at)
    {
        if (block.Payload is not Payload.OfCluster payload) return;
        bool isEmpty = payload.Collection.Transactions.Count == 0;
        if (isEmpty && payload.Limit is CollectionLimit.Throttle)
        {
            open ??= new Disruption(StalledStage.Collection, new Outage(at, null), chain.View.Value,
                new Blocker(StallCause.Throttle, chain.Final.Height.Next.Value, []), default);
            lastThrottled = at;
            empty.Add(block.Id);
        }
        else if (open is not null) Continue(block, isEmpty, at);
    }

    public void End(SimTime at, SimTime? until)
    {
        if (open is { During.From: var from } && at - from > StageProgress.Tolerance)
            found.Add(open with { During = new Outage(from, until), Held = at - from });
        open = null;
        empty.Clear();
    }

    /// <summary>One leader may lack the waiting transactions, so its empty block does not end the period.</summary>
    private void Continue(Block block, bool isEmpty, SimTime at)
    {
        bool isOfThrottledCluster = empty.Contains(block.ParentId);
        if (at - lastThrottled > StageProgress.Tolerance) End(lastThrottled, lastThrottled);
        else if (isOfThrottledCluster && isEmpty) empty.Add(block.Id);
        else if (isOfThrottledCluster) End(at, at);
    }
}
