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
    private readonly Dictionary<(Height Height, BlockId Id), T> others = [];
    private readonly List<(bool IsUsed, BlockId Id, T Value)> firsts = [];
    private Height lowest;

    /// <summary>Blocks below this height are pruned.</summary>
    public Height KeptFrom { get; private set; }

    public T? Find(Height height, BlockId id)
    {
        if (height >= lowest && height.Value - lowest.Value < (ulong)firsts.Count)
        {
            (bool isUsed, BlockId firstId, T value) = firsts[(int)(height.Value - lowest.Value)];
            if (isUsed && firstId == id) return value;
        }

        return others.Count > 0 && others.TryGetValue((height, id), out T other) ? other : null;
    }

    /// <summary>The value of a block, added as the default if there is none. Valid until the table changes.</summary>
    public ref T At(Height height, BlockId id)
    {
        if (firsts.Count == 0) lowest = height;
        if (height >= lowest)
        {
            int place = (int)(height.Value - lowest.Value);
            while (firsts.Count <= place) firsts.Add(default);
            ref (bool IsUsed, BlockId Id, T Value) first = ref CollectionsMarshal.AsSpan(firsts)[place];
            if (!first.IsUsed) first = (true, id, default);
            if (first.Id == id) return ref first.Value;
        }

        return ref CollectionsMarshal.GetValueRefOrAddDefault(others, (height, id), out _);
    }

    /// <summary>Prunes to the given number of heights once twice as many are stored.</summary>
    public void Keep(int heights)
    {
        if (firsts.Count < 2 * heights) return;
        KeptFrom = lowest = new Height(lowest.Value + (ulong)(firsts.Count - heights));
        firsts.RemoveRange(0, firsts.Count - heights);
        foreach ((Height Height, BlockId Id) key in others.Keys)
            if (key.Height < lowest) others.Remove(key);
    }

    public bool Any(Predicate<T> matches) =>
        firsts.FindLastIndex(first => first.IsUsed && matches(first.Value)) >= 0 || others.Values.Any(matches.Invoke);

    public BlockTable<T> Copy()
    {
        var copy = new BlockTable<T> { lowest = lowest, KeptFrom = KeptFrom };
        copy.firsts.AddRange(firsts);
        foreach (((Height, BlockId) key, T value) in others) copy.others.Add(key, value);
        return copy;
    }
}
