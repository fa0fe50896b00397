namespace FlowSim.Analysis.Metrics;

/// <summary>Dates the end of the warm-up, for what is measured by time and not by view.</summary>
/// <remarks>The views end it, and not a finalized block, so that a stall right after them is measured.</remarks>
internal sealed class WarmUp(ObservedCommittee committee)
{
    /// <summary>When a block was first built in a view after the warm-up; never, until then.</summary>
    public SimTime End { get; private set; } =
        committee.FirstViewAfterWarmup == committee.FirstView ? SimTime.Zero : SimTime.Never;

    /// <summary>Handles a block that a consensus node built.</summary>
    public void OnBuilt(Block block, SimTime at)
    {
        if (block.View.Value >= committee.FirstViewAfterWarmup) End = SimTime.Min(End, at);
    }
}
