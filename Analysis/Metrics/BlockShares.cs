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
    public static readonly MetricDefinition Min = new("block-share-min", "share",
        "The smallest ratio of a node's share of finalized blocks to its share of weight, among honest consensus nodes "
        + "that never go offline, after the warm-up. To remove sampling noise, the views that flow-go's weighted draw "
        + "gives a node represent its weight, and only significant shortfalls count (binomial test, 1% per run). It is "
        + "1 without any. It is not measured in runs with under five views per node, which could miss one.",
        Criterion.Absolute(PreferredDirection.Higher, 0.1, MarginReasons.Chosen), CensoringPolicy.Nothing, 2)
    { Label = "lowest block share by weight", IsHiddenIfUnmeasured = true };

    private const double Alpha = 0.01;
    private const int MinViews = 5;

    private readonly Tally[] nodes = new Tally[checkedNodes.Nodes];
    private readonly bool hasUserRule = checkedNodes.Spec.AllRules.Any(rules => rules.Leaders is not null);

    public void Heard(int node, Notice notice)
    {
        nodes[node].HasStarted |= notice is Notice.Started;
        nodes[node].WasOffline |= notice is not Notice.Started { IsRestart: false };
    }

    /// <summary>Counts a block when the first node finalizes it, and the failed views since its parent.</summary>
    public void Finalized(Block block)
    {
        if (block.View.Value < committee.FirstCounted) return;
        nodes[block.Proposer.Index].Blocks++;
        View first = View.Max(block.Qc.View.Next, new View(committee.FirstCounted));
        for (View view = first; view <= block.View; view = view.Next)
        {
            if (checkedNodes.Epochs.Leader(view) is not { } drawn) continue;
            nodes[drawn.Index].Drawn++;
            if (view == block.View && drawn == block.Proposer) nodes[drawn.Index].Kept++;
        }

        if (!hasUserRule || checkedNodes.CommitteeAt(block.View) is not { } members) return;
        for (int member = 0; member < members.Size; member++)
            nodes[members.Members[member].Index].Weight += members.WeightOf(member) / (double)members.TotalWeight;
    }

    public void Report(MetricSheet sheet)
    {
        Tally[] online =
            [.. nodes.Where((tally, node) => tally.HasStarted && !tally.WasOffline
                && checkedNodes.IsHonest(new NodeId(node)))];
        (int blocks, double drawn) = (online.Sum(tally => tally.Blocks), online.Sum(tally => tally.Drawn));
        if (blocks == 0 || drawn < MinViews * online.Length) return;
        double successRate = online.Sum(tally => tally.Kept) / drawn;
        double weight = online.Sum(tally => tally.Weight);
        // Bonferroni correction: each node has one test, or two under a user's leader rule.
        double level = Alpha / online.Length / (hasUserRule ? 2 : 1);
        sheet.Put(Min, online.Min(RelativeShare));

        double RelativeShare(Tally tally)
        {
            if (IsSignificantlyBelow(tally.Blocks, tally.Drawn, successRate))
                return tally.Blocks / (blocks * (tally.Drawn / drawn));

            double weightShare = tally.Weight / weight;
            bool isBelowWeight = hasUserRule && IsSignificantlyBelow(tally.Blocks, blocks, weightShare);
            return isBelowWeight ? tally.Blocks / (blocks * weightShare) : 1;
        }

        bool IsSignificantlyBelow(int count, int trials, double chance) =>
            count < trials * chance && Binomial.CDF(chance, trials, count) < level;
    }

    /// <summary>One node's counts.</summary>
    /// <param name="Drawn">The views for which flow-go's lottery drew it.</param>
    /// <param name="Kept">Those of them in which its block was finalized.</param>
    /// <param name="Weight">Its share of the weight, summed over all blocks.</param>
    private record struct Tally(int Blocks, int Drawn, int Kept, double Weight, bool HasStarted, bool WasOffline);
}
