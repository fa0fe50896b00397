using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace FlowSim.Kernel;

/// <summary>A small list that stores a single item inline.</summary>
/// <remarks>A <c>List</c> takes two allocations and two cache misses. This is a mutable struct: keep it in a field that
/// is not <c>readonly</c>, and never copy it.</remarks>
internal struct SmallList<T>
    where T : class
{
    private T? firstItem;
    private T[]? allItems;

    public int Count { readonly get; private set; }

    /// <summary>The items in order of addition. Valid until the next addition.</summary>
    [UnscopedRef]
    public readonly ReadOnlySpan<T> Items
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Count == 1 ? new ReadOnlySpan<T>(in firstItem!) : new ReadOnlySpan<T>(allItems, 0, Count);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(T item)
    {
        if (Count == 0) firstItem = item;
        else AddToArray(item);
        Count++;
    }

    private void AddToArray(T item)
    {
        if (allItems is null) allItems = [firstItem!, null!, null!, null!];
        else if (Count == allItems.Length) Array.Resize(ref allItems, 2 * Count);
        allItems[Count] = item;
    }
}
