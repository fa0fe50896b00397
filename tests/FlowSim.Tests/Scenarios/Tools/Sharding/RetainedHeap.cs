using System.Reflection;
using System.Runtime.CompilerServices;

namespace FlowSim.Tests.Sharding;

/// <summary>The objects that are reachable from some roots through instance fields.</summary>
/// <remarks>Unlike the size of the process's heap, this depends on neither garbage collections nor other tests.
/// </remarks>
internal sealed class RetainedHeap
{
    private const int HeaderBytes = 16;

    private readonly HashSet<object> objects = new(ReferenceEqualityComparer.Instance);
    private readonly Stack<object> pending = new();
    private readonly Dictionary<Type, Layout> layouts = [];

    public RetainedHeap(params object[] roots)
    {
        foreach (object root in roots) Reach(root);
        while (pending.TryPop(out object? next))
        {
            Bytes += HeaderBytes + ContentBytes(next);
            if (next is Array array) FollowElements(array);
            else FollowFields(next);
        }
    }

    /// <summary>The objects' size, without padding.</summary>
    public long Bytes { get; }

    public int Count<T>() => objects.Count(item => item is T);

    private static int SlotBytes(Type type) => RuntimeHelpers.SizeOf(type.TypeHandle);

    private static FieldInfo[] FieldsOf(Type? type)
    {
        const BindingFlags flags =
            BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;
        return type is null ? [] : [.. type.GetFields(flags), .. FieldsOf(type.BaseType)];
    }

    private long ContentBytes(object item) => item switch
    {
        string text => sizeof(char) * text.Length,
        Array array => sizeof(long) + (array.LongLength * SlotBytes(array.GetType().GetElementType()!)),
        _ => LayoutOf(item.GetType()).Bytes,
    };

    private void Reach(object? item)
    {
        // Reflection objects lead to the runtime's caches, which all tests share.
        if (item is null or MemberInfo) return;
        if (objects.Add(item)) pending.Push(item);
    }

    private void Follow(Type slot, object? value)
    {
        if (!slot.IsValueType) Reach(value);
        else if (value is not null) FollowFields(value);
    }

    private void FollowFields(object item)
    {
        foreach (FieldInfo field in LayoutOf(item.GetType()).WithReferences)
            Follow(field.FieldType, field.GetValue(item));
    }

    private void FollowElements(Array array)
    {
        Type slot = array.GetType().GetElementType()!;
        if (!HoldsReferences(slot)) return;
        foreach (object? element in array) Follow(slot, element);
    }

    private bool HoldsReferences(Type slot)
    {
        if (slot.IsPrimitive || slot.IsPointer) return false;
        return !slot.IsValueType || LayoutOf(slot).WithReferences.Length > 0;
    }

    private Layout LayoutOf(Type type)
    {
        if (layouts.TryGetValue(type, out Layout? known)) return known;
        FieldInfo[] fields = FieldsOf(type);
        return layouts[type] = new Layout(fields.Sum(field => SlotBytes(field.FieldType)),
            [.. fields.Where(field => HoldsReferences(field.FieldType))]);
    }

    private sealed record Layout(int Bytes, FieldInfo[] WithReferences);
}
