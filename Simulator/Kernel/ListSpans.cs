using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace FlowSim.Kernel;

/// <summary>Lists as spans, for loops that run once per message or per node and block.</summary>
/// <remarks>Enumerating through an interface allocates and makes two indirect calls per item. The list must not change
/// while its span is in use.</remarks>
internal static class ListSpans
{
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static ReadOnlySpan<T> Items<T>(this List<T>? list) => CollectionsMarshal.AsSpan(list);

    /// <summary>
    /// The list as a span; empty for null. A list that is neither an array nor a <c>List</c> is copied.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static ReadOnlySpan<T> Items<T>(this IReadOnlyList<T>? list)
    {
        if (list is null) return default;
        if (list.GetType() == typeof(T[])) return Unsafe.As<T[]>(list);
        if (list.GetType() == typeof(List<T>)) return CollectionsMarshal.AsSpan(Unsafe.As<List<T>>(list));
        return Copy(list);
    }

    private static T[] Copy<T>(IReadOnlyList<T> list) => [.. list];
}
