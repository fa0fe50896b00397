namespace FlowSim.Analysis.Divergence;

/// <summary>The height from which each node resumes: it processes only blocks above it.</summary>
/// <remarks>An execution node resumes from the block that it executed last. Verification and access nodes work on
/// results from the last seal on their disk onwards, and the other roles on blocks above their finalized head.
/// </remarks>
internal sealed class StateHeights(IReadOnlyList<NodeSpec> nodes)
{
    private readonly ulong[] heads = new ulong[nodes.Count];
    private readonly ulong[] executed = new ulong[nodes.Count];
    private readonly Dictionary<(int Node, int Backup), ulong> backups = [];

    /// <summary>The sealed height as of each finalized height.</summary>
    private readonly List<ulong> seals = [0];

    public ulong Get(int node) => nodes[node].Role switch
    {
        Role.Execution => executed[node],
        Role.Verification or Role.Access => SealedAt(heads[node]),
        _ => heads[node],
    };

    public void On(int node, Notice notice)
    {
        switch (notice)
        {
            case Notice.Finalized { Block: var block }:
                heads[node] = block.Height.Value;
                while ((ulong)seals.Count <= heads[node]) seals.Add(SealedBy(block));
                break;
            case Notice.Executed { Result.Height: var height }:
                executed[node] = height.Value;
                break;
            // A process starts. Height 0 means that its disk is empty.
            case Notice.Runs { Head: var head }:
                heads[node] = head.Value;
                if (head.Value == 0) executed[node] = 0;
                break;
            case Notice.Bootstrapped { Head: var head }:
                (heads[node], executed[node]) = (head.Height.Value, SealedBy(head));
                break;
            case Notice.Sporked { Root: var root }:
                while ((ulong)seals.Count <= root.Height.Value) seals.Add(SealedBy(root));
                seals[(int)root.Height.Value] = SealedBy(root);
                Array.Fill(heads, root.Height.Value);
                Array.Fill(executed, SealedBy(root));
                break;
            case Notice.BackedUp { Backup: var backup }:
                backups[(node, backup)] = executed[node];
                break;
            case Notice.Restored restored:
                heads[node] = restored.Head.Value;
                executed[node] = restored.Backup is { } number && backups.Remove((node, number), out ulong saved)
                    ? saved
                    : SealedAt(heads[node]);
                break;
            case Notice.Cloned { From: var from }:
                executed[node] = executed[from.Index];
                break;
            case Notice.Mended { What: Remedy.RollBack }:
                // The rollback may go further back; the node's next execution reveals how far.
                executed[node] = ulong.Min(executed[node], SealedAt(heads[node]));
                break;
        }
    }

    private static ulong SealedBy(Block block) => (block.Payload as Payload.Main)?.LastSeal.Height.Value ?? 0;

    private ulong SealedAt(ulong head) => seals[(int)ulong.Min(head, (ulong)seals.Count - 1)];
}
