using FlowSim.Analysis.Measures;
using FlowSim.Oracles;
using MathNet.Numerics.Distributions;

namespace FlowSim.Analysis.Metrics;

/// <summary>Chain quality: whether each node proposes finalized blocks in proportion to its weight.</summary>
/// <remarks>
/// In 800 healthy views of 94 nodes, chance alone gives some node about 25% of its share. So a node's blocks are
/// compared with the views that the weighted lottery gave it, which removes that noise. Views also fail at random, so
/// only significant shortfalls count. A user's leader rule may ignore the lottery, and is also tested against the
/// weights themselves.
/// </remarks>
internal sealed class BlockShares(CheckedNodes checkedNodes, ObservedCommittee committee)
{
    public static readonly MetricDefinition LowestShare = new("block-share-min", "share",
        "The smallest ratio of a node's share of finalized blocks to its share of weight, among honest consensus nodes "
        + "that never go offline, after the warm-up. To remove sampling noise, the views that flow-go's weighted draw "
        + "gives a node represent its weight, and only significant shortfalls count (binomial test, 1% per run). It is "
        + "1 without any. It is not measured in runs with under five views per node, which could miss one.",
        Criterion.Absolute(PreferredDirection.Higher, 0.1, MarginReasons.Chosen), CensoringPolicy.Nothing, 2)
    { Label = "lowest block share by weight", IsHiddenIfUnmeasured = true };

    private const double Alpha = 0.01;
    private const int MinViewsPerNode = 5;

    private readonly Tally[] tallies = new Tally[checkedNodes.NodeCount];
    private readonly bool hasUserRule = checkedNodes.Spec.AllRules.Any(rules => rules.Leaders is not null);

    public void OnStartOrStop(int node, Notice notice)
    {
        tallies[node].HasStarted |= notice is Notice.Started;
        tallies[node].WasOffline |= notice is not Notice.Started { IsRestart: false };
    }

    /// <summary>Counts a block when the first node finalizes it, and the failed views since its parent.</summary>
    public void OnFinalized(Block block)
    {
        if (block.View.Value < committee.FirstViewAfterWarmup) return;
        tallies[block.Proposer.Index].Blocks++;
        View first = View.Max(block.Qc.View.Next, new View(committee.FirstViewAfterWarmup));
        for (View view = first; view <= block.View; view = view.Next)
        {
            if (checkedNodes.Epochs.Leader(view) is not { } drawnLeader) continue;
            tallies[drawnLeader.Index].DrawnViews++;
            if (view == block.View && drawnLeader == block.Proposer) tallies[drawnLeader.Index].SuccessfulViews++;
        }

        if (!hasUserRule || checkedNodes.CommitteeAt(block.View) is not { } members) return;
        for (int member = 0; member < members.Size; member++)
            tallies[members.Members[member].Index].Weight += members.WeightOf(member) / (double)members.TotalWeight;
    }

    public void Report(MetricSheet sheet)
    {
        Tally[] alwaysOnline =
            [.. tallies.Where((tally, node) => tally.HasStarted && !tally.WasOffline
                && checkedNodes.IsHonest(new NodeId(node)))];
        (int totalBlocks, double totalDrawn) =
            (alwaysOnline.Sum(tally => tally.Blocks), alwaysOnline.Sum(tally => tally.DrawnViews));
        if (totalBlocks == 0 || totalDrawn < MinViewsPerNode * alwaysOnline.Length) return;
        double successRate = alwaysOnline.Sum(tally => tally.SuccessfulViews) / totalDrawn;
        double totalWeight = alwaysOnline.Sum(tally => tally.Weight);
        // Bonferroni correction: each node has one test, or two under a user's leader rule.
        double level = Alpha / alwaysOnline.Length / (hasUserRule ? 2 : 1);
        sheet.Put(LowestShare, alwaysOnline.Min(RelativeShare));

        double RelativeShare(Tally tally)
        {
            if (IsSignificantlyBelow(tally.Blocks, tally.DrawnViews, successRate))
                return tally.Blocks / (totalBlocks * (tally.DrawnViews / totalDrawn));

            double weightShare = tally.Weight / totalWeight;
            bool isBelowWeight = hasUserRule && IsSignificantlyBelow(tally.Blocks, totalBlocks, weightShare);
            return isBelowWeight ? tally.Blocks / (totalBlocks * weightShare) : 1;
        }

        bool IsSignificantlyBelow(int count, int trials, double chance) =>
            count < trials * chance && Binomial.CDF(chance, trials, count) < level;
    }

    /// <summary>One node's counts.</summary>
    /// <param name="DrawnViews">The views for which flow-go's lottery drew it.</param>
    /// <param name="SuccessfulViews">The drawn views in which its block was finalized.</param>
    /// <param name="Weight">Its share of the weight, summed over all blocks.</param>
    private record struct Tally(int Blocks, int DrawnViews, int SuccessfulViews, double Weight, bool HasStarted,
        bool WasOffline);
}
