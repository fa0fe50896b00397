using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace FlowSim.Kernel;

/// <summary>A small list that stores a single item inline.</summary>
/// <remarks>A <c>List</c> takes two allocations and two cache misses. This is a mutable struct: keep it in a field that
/// is not <c>readonly</c>, and never copy it.</remarks>
internal struct SmallList<T>
    where T : class
{
    private T? only;
    private T[]? all;

    public int Count { readonly get; private set; }

    /// <summary>The items in order of addition. Valid until the next addition.</summary>
    [UnscopedRef]
    public readonly ReadOnlySpan<T> Items
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Count == 1 ? new ReadOnlySpan<T>(in only!) : new ReadOnlySpan<T>(all, 0, Count);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(T item)
    {
        if (Count == 0) only = item;
        else AddFurther(item);
        Count++;
    }

    private void AddFurther(T item)
    {
        if (all is null) all = [only!, null!, null!, null!];
        else if (Count == all.Length) Array.Resize(ref all, 2 * Count);
        all[Count] = item;
    }
}
