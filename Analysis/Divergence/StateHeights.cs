namespace FlowSim.Analysis.Divergence;

/// <summary>The height from which each node resumes: it processes only blocks above it.</summary>
/// <remarks>An execution node resumes from the block that it executed last. Verification and access nodes work on
/// results from the last seal on their disk onwards, and the other roles on blocks above their finalized head.
/// </remarks>
internal sealed class StateHeights(IReadOnlyList<NodeSpec> nodes)
{
    private readonly ulong[] finalizedHeights = new ulong[nodes.Count];
    private readonly ulong[] executedHeights = new ulong[nodes.Count];
    private readonly Dictionary<(int Node, int Backup), ulong> executedHeightsInBackups = [];

    /// <summary>The sealed height as of each finalized height.</summary>
    private readonly List<ulong> sealedHeights = [0];

    public ulong Get(int node) => nodes[node].Role switch
    {
        Role.Execution => executedHeights[node],
        Role.Verification or Role.Access => SealedHeightAsOf(finalizedHeights[node]),
        _ => finalizedHeights[node],
    };

    public void On(int node, Notice notice)
    {
        switch (notice)
        {
            case Notice.Finalized { Block: var block }:
                finalizedHeights[node] = block.Height.Value;
                while ((ulong)sealedHeights.Count <= finalizedHeights[node])
                    sealedHeights.Add(LastSealedHeightIn(block));
                break;
            case Notice.Executed { Result.Height: var height }:
                executedHeights[node] = height.Value;
                break;
            // A process starts. Height 0 means that its disk is empty.
            case Notice.Runs { Head: var head }:
                finalizedHeights[node] = head.Value;
                if (head.Value == 0) executedHeights[node] = 0;
                break;
            case Notice.Bootstrapped { Head: var head }:
                (finalizedHeights[node], executedHeights[node]) = (head.Height.Value, LastSealedHeightIn(head));
                break;
            case Notice.Sporked { Root: var root }:
                while ((ulong)sealedHeights.Count <= root.Height.Value) sealedHeights.Add(LastSealedHeightIn(root));
                sealedHeights[(int)root.Height.Value] = LastSealedHeightIn(root);
                Array.Fill(finalizedHeights, root.Height.Value);
                Array.Fill(executedHeights, LastSealedHeightIn(root));
                break;
            case Notice.BackedUp { Backup: var backupNumber }:
                executedHeightsInBackups[(node, backupNumber)] = executedHeights[node];
                break;
            case Notice.Restored restored:
                finalizedHeights[node] = restored.Head.Value;
                executedHeights[node] =
                    restored.Backup is { } backup && executedHeightsInBackups.Remove((node, backup), out ulong saved)
                    ? saved
                    : SealedHeightAsOf(finalizedHeights[node]);
                break;
            case Notice.Cloned { From: var from }:
                executedHeights[node] = executedHeights[from.Index];
                break;
            case Notice.Mended { What: Remedy.RollBack }:
                // The rollback may go further back; the node's next execution reveals how far.
                executedHeights[node] = ulong.Min(executedHeights[node], SealedHeightAsOf(finalizedHeights[node]));
                break;
        }
    }

    private static ulong LastSealedHeightIn(Block block) => (block.Payload as Payload.Main)?.LastSeal.Height.Value ?? 0;

    private ulong SealedHeightAsOf(ulong head) => sealedHeights[(int)ulong.Min(head, (ulong)sealedHeights.Count - 1)];
}
