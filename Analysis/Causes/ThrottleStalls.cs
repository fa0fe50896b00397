using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Causes;

/// <summary>Records the periods in which a cluster's collections stay empty while transactions wait, because of the
/// throttle: collection nodes shrink their collections when sealing lags.</summary>
internal sealed class ThrottleStalls(FinalityBlockers chain, List<Disruption> disruptions)
{
    /// <summary>The empty blocks of the current period. Only their children can end it, as other clusters may not be
    /// throttled.</summary>
    private readonly HashSet<BlockId> emptyBlocks = [];

    private Disruption? currentStall;
    private SimTime lastThrottledAt;

    /// <summary>Handles a proposed cluster block.</summary>
    public void OnClusterBlock(Block block, SimTime at)
    {
        if (block.Payload is not Payload.OfCluster payload) return;
        bool isEmpty = payload.Collection.Transactions.Count == 0;
        if (isEmpty && payload.Limit is CollectionLimit.Throttle)
        {
            currentStall ??= new Disruption(StalledStage.Collection, new Outage(at, Until: null), chain.View.Value,
                new Blocker(StallCause.Throttle, chain.FinalBlock.Height.Next.Value, Nodes: []), Held: default);
            lastThrottledAt = at;
            emptyBlocks.Add(block.Id);
        }
        else if (currentStall is not null) OnUnthrottledBlock(block, isEmpty, at);
    }

    /// <summary>Ends the current period, and records it if it was long enough.</summary>
    /// <param name="until">The period's end; null if it lasts to the end of the run.</param>
    public void End(SimTime at, SimTime? until)
    {
        if (currentStall is { During.From: var from } && at - from > StageGaps.Tolerance)
            disruptions.Add(currentStall with { During = new Outage(from, until), Held = at - from });
        currentStall = null;
        emptyBlocks.Clear();
    }

    /// <summary>Ends the period if a throttled cluster collects again, or nothing has been throttled for long. An empty
    /// block does not end it, as its leader may lack the waiting transactions.</summary>
    private void OnUnthrottledBlock(Block block, bool isEmpty, SimTime at)
    {
        bool isOfThrottledCluster = emptyBlocks.Contains(block.ParentId);
        if (at - lastThrottledAt > StageGaps.Tolerance) End(lastThrottledAt, lastThrottledAt);
        else if (isOfThrottledCluster && isEmpty) emptyBlocks.Add(block.Id);
        else if (isOfThrottledCluster) End(at, at);
    }
}
