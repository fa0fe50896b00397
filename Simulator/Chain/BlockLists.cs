using System.Runtime.InteropServices;

namespace FlowSim.Chain;

/// <summary>Prunes the short lists of unfinalized blocks that nodes keep.</summary>
internal static class BlockLists
{
    /// <summary>Removes the blocks up to a view, and keeps the order of the others.</summary>
    public static void RemoveUpTo(this List<Block> blocks, View view)
    {
        Span<Block> items = CollectionsMarshal.AsSpan(blocks);
        int keptCount = 0;
        foreach (Block block in items)
            if (block.View > view) items[keptCount++] = block;
        // RemoveAt is cheaper than a bulk clear for one item, the usual case.
        for (int count = items.Length; count > keptCount; count--) blocks.RemoveAt(count - 1);
    }
}
