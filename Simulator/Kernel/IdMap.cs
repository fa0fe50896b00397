using System.Diagnostics.CodeAnalysis;
using System.Numerics;
using System.Runtime.CompilerServices;

namespace FlowSim.Kernel;

/// <summary>A hash table for 64-bit ids, with open addressing and linear probing.</summary>
/// <remarks>
/// With hundreds of nodes, a node's tables are rarely in the CPU cache when its next event comes. A look-up here reads
/// one cache line besides the object that holds the table; in a <c>Dictionary</c> it reads three. This is a mutable
/// struct: keep it in a field that is not <c>readonly</c>, and never copy it.
/// </remarks>
internal struct IdMap<TValue>
{
    private Entry[] entries;

    /// <summary>A hash shifted right by this many bits is its home slot.</summary>
    private int shift;

    public IdMap()
    {
        entries = new Entry[8];
        shift = 64 - BitOperations.Log2((uint)entries.Length);
    }

    public int Count { readonly get; private set; }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public readonly bool Contains(ulong id) => Count > 0 && entries[SlotOf(HashOf(id))].Hash != 0;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public readonly TValue? Find(ulong id) => Count > 0 ? entries[SlotOf(HashOf(id))].Value : default;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public readonly bool TryGet(ulong id, [MaybeNullWhen(false)] out TValue value)
    {
        ref Entry entry = ref entries[SlotOf(HashOf(id))];
        value = entry.Value;
        return entry.Hash != 0;
    }

    /// <summary>The value of an id, added as the default if there is none. Valid until the table changes.</summary>
    public ref TValue? GetOrAdd(ulong id)
    {
        ulong hash = HashOf(id);
        int slot = SlotOf(hash);
        if (entries[slot].Hash != 0) return ref entries[slot].Value;
        if (2 * ++Count > entries.Length)
        {
            Grow();
            slot = SlotOf(hash);
        }

        entries[slot].Hash = hash;
        return ref entries[slot].Value;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool TryAdd(ulong id, TValue value)
    {
        int countBefore = Count;
        ref TValue? slot = ref GetOrAdd(id);
        if (Count == countBefore) return false;
        slot = value;
        return true;
    }

    /// <summary>Removes an id and returns its value, or the default.</summary>
    public TValue? Remove(ulong id)
    {
        if (Count == 0) return default;
        Entry[] table = entries;
        int gap = SlotOf(HashOf(id));
        if (table[gap].Hash == 0) return default;
        TValue? removed = table[gap].Value;
        int mask = table.Length - 1;
        // Entries that were displaced past the gap move into it, so that no probe ends too early.
        for (int slot = (gap + 1) & mask; table[slot].Hash != 0; slot = (slot + 1) & mask)
        {
            int home = (int)(table[slot].Hash >> shift);
            if (((slot - home) & mask) < ((slot - gap) & mask)) continue;
            table[gap] = table[slot];
            gap = slot;
        }

        table[gap] = default;
        Count--;
        return removed;
    }

    /// <summary>All values, in an order that must not affect a run.</summary>
    public readonly List<TValue> Values()
    {
        var values = new List<TValue>(Count);
        foreach (Entry entry in entries)
            if (entry.Hash != 0) values.Add(entry.Value!);
        return values;
    }

    /// <summary>
    /// Hashes an ID bijectively. Hash 0 marks a free slot; the one ID that maps to 0 is as unlikely as an ID collision.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ulong HashOf(ulong id) => unchecked((id ^ 0xD6E8FEB86659FD93) * 0x9E3779B97F4A7C15);

    /// <summary>The slot that holds a hash, or the free slot where it would be inserted.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly int SlotOf(ulong hash)
    {
        unchecked
        {
            Entry[] table = entries;
            int slot = (int)(hash >> shift);
            while (table[slot].Hash != hash && table[slot].Hash != 0) slot = (slot + 1) & (table.Length - 1);
            return slot;
        }
    }

    private void Grow()
    {
        Entry[] old = entries;
        entries = new Entry[2 * old.Length];
        shift--;
        foreach (Entry entry in old)
            if (entry.Hash != 0) entries[SlotOf(entry.Hash)] = entry;
    }

    private struct Entry
    {
        public ulong Hash;
        public TValue? Value;
    }
}
