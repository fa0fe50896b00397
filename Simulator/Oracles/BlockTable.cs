using System.Runtime.InteropServices;

namespace FlowSim.Oracles;

/// <summary>A value for each block of a range of heights.</summary>
/// <remarks>
/// The first block of each height is stored in an array, so that following the chain reads memory in order. A hash
/// table would have a cache miss per look-up on a long chain.
/// </remarks>
internal sealed class BlockTable<T>
    where T : struct
{
    private readonly Dictionary<(Height Height, BlockId Id), T> forkBlocks = [];
    private readonly List<(bool IsUsed, BlockId Id, T Value)> firstByHeight = [];
    private Height lowest;

    /// <summary>Blocks below this height are pruned.</summary>
    public Height KeptFrom { get; private set; }

    public T? Find(Height height, BlockId id)
    {
        if (height >= lowest && height.Value - lowest.Value < (ulong)firstByHeight.Count)
        {
            (bool isUsed, BlockId firstId, T value) = firstByHeight[(int)(height.Value - lowest.Value)];
            if (isUsed && firstId == id) return value;
        }

        return forkBlocks.Count > 0 && forkBlocks.TryGetValue((height, id), out T other) ? other : null;
    }

    /// <summary>The value of a block, added as the default if there is none. Valid until the table changes.</summary>
    public ref T GetOrAdd(Height height, BlockId id)
    {
        if (firstByHeight.Count == 0) lowest = height;
        if (height >= lowest)
        {
            int index = (int)(height.Value - lowest.Value);
            while (firstByHeight.Count <= index) firstByHeight.Add(default);
            ref (bool IsUsed, BlockId Id, T Value) first = ref CollectionsMarshal.AsSpan(firstByHeight)[index];
            if (!first.IsUsed) first = (true, id, default);
            if (first.Id == id) return ref first.Value;
        }

        return ref CollectionsMarshal.GetValueRefOrAddDefault(forkBlocks, (height, id), out _);
    }

    /// <summary>Prunes to the given number of heights once twice as many are stored.</summary>
    public void PruneTo(int heights)
    {
        if (firstByHeight.Count < 2 * heights) return;
        KeptFrom = lowest = new Height(lowest.Value + (ulong)(firstByHeight.Count - heights));
        firstByHeight.RemoveRange(0, firstByHeight.Count - heights);
        foreach ((Height Height, BlockId Id) key in forkBlocks.Keys)
            if (key.Height < lowest) forkBlocks.Remove(key);
    }

    public bool Any(Predicate<T> matches) =>
        firstByHeight.FindLastIndex(first => first.IsUsed && matches(first.Value)) >= 0
            || forkBlocks.Values.Any(matches.Invoke);

    public BlockTable<T> Copy()
    {
        var copy = new BlockTable<T> { lowest = lowest, KeptFrom = KeptFrom };
        copy.firstByHeight.AddRange(firstByHeight);
        foreach (((Height, BlockId) key, T value) in forkBlocks) copy.forkBlocks.Add(key, value);
        return copy;
    }
}
