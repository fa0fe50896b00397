namespace FlowSim.Oracles;

/// <summary>
/// Checks, every few heights, that healthy and lagging nodes finalize a block by a deadline. A node that missed no
/// message is allowed one maximum view duration. A lagging node is allowed the time that sync may need for its missing
/// blocks. It may stay behind by the sync tolerance, as a follower does not request a smaller gap, and a participant
/// abandons requests by ID after some attempts. Finalization at an ejected node sets no deadline: it collects votes,
/// but its proposals are rejected, so the others may lack the QC. A node is checked only for blocks whose epoch it knew
/// when they were finalized.
/// </summary>
internal sealed class LaggardsCatchUp(CheckedNodes checkedNodes, Stabilization stabilization) : Oracle(
    "Once the network is stable, every healthy node soon finalizes what one node has finalized.", checkedNodes)
{
    private const ulong HeightsBetweenDeadlines = 16;

    private readonly Block[] finalized = Repeated(checkedNodes.Root, checkedNodes.NodeCount);
    private readonly SimTime[] joinedAt = new SimTime[checkedNodes.NodeCount];
    private readonly Queue<(Block Block, SimTime FinalizedAt, SimTime By)> healthyDeadlines = new();
    private readonly Queue<(Block Block, SimTime FinalizedAt, SimTime By)> laggardDeadlines = new();
    private readonly ulong tolerance = (ulong)(checkedNodes.Spec.Sync?.Tolerance ?? 0);
    private ulong lastDeadlineHeight;
    private SimTime lastStableFrom;

    public override IReadOnlyList<Type> ObservedNotices { get; } =
        [typeof(Notice.Finalized), typeof(Notice.Bootstrapped)];

    /// <summary>How often a lagging node was checked against a deadline.</summary>
    internal int JudgedAfterAbsence { get; private set; }

    public override void On(in TraceEvent entry)
    {
        if (entry.Notice is Notice.Bootstrapped { Head: var head })
        {
            finalized[entry.Node.Index] = head;
            joinedAt[entry.Node.Index] = entry.At;
            return;
        }

        Block block = ((Notice.Finalized)entry.Notice).Block;
        bool hasStabilityMoved = stabilization.LivenessRequiredFrom > lastStableFrom;
        lastStableFrom = stabilization.LivenessRequiredFrom;
        if (!stabilization.IsLivenessRequired || hasStabilityMoved)
        {
            finalized[entry.Node.Index] = block;
            healthyDeadlines.Clear();
            laggardDeadlines.Clear();
            return;
        }

        Judge(entry.At);
        finalized[entry.Node.Index] = block;
        if (block.Height.Value < lastDeadlineHeight + HeightsBetweenDeadlines || !SetsDeadlines(entry.Node)) return;
        lastDeadlineHeight = block.Height.Value;
        SimTime from = SimTime.Max(entry.At, stabilization.LivenessRequiredFrom);
        healthyDeadlines.Enqueue((block, entry.At, from + stabilization.LongestView));
        if (stabilization.CatchUp is { } catchUp)
            laggardDeadlines
                .Enqueue((block, entry.At, from + catchUp.TimeFor(block.Height.Value - LowestLaggardHeight())));
    }

    public override void End(SimTime at) => Judge(at);

    private void Judge(SimTime at)
    {
        while (healthyDeadlines.TryPeek(out var deadline) && deadline.By < at)
        {
            (Block block, SimTime finalizedAt, _) = healthyDeadlines.Dequeue();
            for (int node = 0; node < finalized.Length; node++)
            {
                if (stabilization.MissedNothing(new NodeId(node))
                    && CheckedNodes.KnownSince(new NodeId(node), block.View) <= finalizedAt
                    && finalized[node].View < block.View) throw Behind(at, node, block);
            }
        }

        while (laggardDeadlines.TryPeek(out var deadline) && deadline.By < at)
        {
            (Block block, SimTime finalizedAt, _) = laggardDeadlines.Dequeue();
            for (int node = 0; node < finalized.Length; node++)
            {
                if (!stabilization.MayLag(new NodeId(node)) || joinedAt[node] > finalizedAt
                    || CheckedNodes.KnownSince(new NodeId(node), block.View) > finalizedAt) continue;
                JudgedAfterAbsence++;
                if (finalized[node].Height.Value + tolerance < block.Height.Value) throw Behind(at, node, block);
            }
        }
    }

    private bool SetsDeadlines(NodeId node) => stabilization.MissedNothing(node) || stabilization.MayLag(node);

    /// <summary>
    /// The lowest finalized height among lagging nodes, capped at the latest height that has a deadline.
    /// </summary>
    private ulong LowestLaggardHeight()
    {
        ulong min = lastDeadlineHeight;
        for (int node = 0; node < finalized.Length; node++)
        {
            if (stabilization.MayLag(new NodeId(node))) min = ulong.Min(min, finalized[node].Height.Value);
        }

        return min;
    }

    private InvariantViolation Behind(SimTime at, int node, Block block) => Violation(at,
        CheckedNodes.NameOf(new NodeId(node)),
        block.View, "another node finalized it", $"this node's finalized view is {finalized[node].View}");

    private static Block[] Repeated(Block block, int count)
    {
        var blocks = new Block[count];
        Array.Fill(blocks, block);
        return blocks;
    }
}
