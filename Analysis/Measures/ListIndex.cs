using System.Runtime.CompilerServices;

namespace FlowSim.Analysis.Measures;

/// <summary>Finds items by key in lists that never change. It indexes each list once, as scanning it for each of a
/// sweep's sets would be slow.</summary>
/// <remarks>An index lives as long as its list. It is kept outside the records that own the lists: as a field, it would
/// take part in their equality, and be stale after a <c>with</c> that replaces the list.</remarks>
internal sealed class ListIndex<TItem, TKey>(Func<TItem, TKey> keyOf)
{
    private readonly ConditionalWeakTable<IReadOnlyList<TItem>, ILookup<TKey, int>> indexByList = [];

    /// <summary>The position of the first item with a key; -1 for none.</summary>
    public int IndexOf(IReadOnlyList<TItem> list, TKey key) => PositionsByKey(list)[key].FirstOrDefault(-1);

    /// <summary>The items with a key, in the order of the list.</summary>
    public IEnumerable<TItem> Find(IReadOnlyList<TItem> list, TKey key) =>
        PositionsByKey(list)[key].Select(position => list[position]);

    private ILookup<TKey, int> PositionsByKey(IReadOnlyList<TItem> list) => indexByList
        .TryGetValue(list, out var positions) ? positions
        : indexByList.GetValue(list, items => Enumerable.Range(0, items.Count)
            .ToLookup(position => keyOf(items[position])));
}
