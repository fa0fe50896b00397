using System.Runtime.CompilerServices;

namespace FlowSim.Network;

/// <summary>The priority queue of a gossip route search: mesh members by arrival time, then by index.</summary>
/// <remarks>
/// A bucket queue, because a heap took as long as the rest of the search. Searches are frequent: at mainnet size,
/// restarts invalidate cached routes about once a second.
/// </remarks>
internal sealed class Frontier
{
    // A key is a time in nanoseconds, followed by the member's bits. A bucket spans 2^19 ns, about half a millisecond.
    private const int MemberBits = 18;
    private const int BucketBits = 19;
    private const int Buckets = 1024;

    /// <summary>Times beyond this, almost five hours, count as equal.</summary>
    private const long LatestNanoseconds = 1L << (63 - MemberBits - 1);

    /// <summary>Each bucket's first entry, as a one-based index. The last bucket holds all later times.</summary>
    private readonly int[] heads = new int[Buckets];

    /// <summary>The links of the buckets' unsorted lists. Index 0 ends a list.</summary>
    private (long Key, int Next)[] entries = new (long, int)[256];
    private int entriesUsed;
    private int entriesInLaterBuckets;

    /// <summary>The sorted keys of the current bucket, from <see cref="sortedStart"/> to
    /// <see cref="sortedEnd"/>.</summary>
    private long[] sorted = new long[256];
    private int sortedStart;
    private int sortedEnd;
    private int currentBucket = -1;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(long time, int member)
    {
        long key = (Math.Min(time, LatestNanoseconds) << MemberBits) | unchecked((uint)member);
        int bucket = unchecked((int)Math.Min(time >> BucketBits, Buckets - 1));
        int entry = entriesUsed = unchecked(entriesUsed + 1);
        if (entry == entries.Length) Grow();
        if (bucket <= currentBucket)
        {
            Insert(sorted, sortedStart, sortedEnd++, key);
            return;
        }

        ref int head = ref heads[bucket];
        entries[entry] = (key, head);
        head = entry;
        entriesInLaterBuckets = unchecked(entriesInLaterBuckets + 1);
    }

    /// <summary>Takes the earliest entry. If there is none, resets the queue for the next search.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool TryTake(out int member)
    {
        if (sortedStart == sortedEnd && !TryOpenNextBucket())
        {
            member = -1;
            return false;
        }

        member = (int)(sorted[sortedStart++] & ((1 << MemberBits) - 1));
        return true;
    }

    private bool TryOpenNextBucket()
    {
        (sortedStart, sortedEnd) = (0, 0);
        if (entriesInLaterBuckets == 0)
        {
            (entriesUsed, currentBucket) = (0, -1);
            return false;
        }

        currentBucket += 1 + heads.AsSpan(currentBucket + 1).IndexOfAnyExcept(0);
        (long Key, int Next)[] linked = entries;
        long[] keys = sorted;
        int count = 0;
        for (int entry = heads[currentBucket]; entry != 0; entry = linked[entry].Next)
            Insert(keys, 0, unchecked(count++), linked[entry].Key);
        heads[currentBucket] = 0;
        sortedEnd = count;
        entriesInLaterBuckets -= count;
        return true;
    }

    /// <summary>Doubles both arrays. Each has room for all keys of a search, so that sorting needs no check.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void Grow()
    {
        Array.Resize(ref entries, 2 * entriesUsed);
        Array.Resize(ref sorted, 2 * entriesUsed);
    }

    /// <summary>Inserts a key into the sorted range that ends before <paramref name="end"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Insert(long[] keys, int from, int end, long key)
    {
        unchecked
        {
            for (; end > from && keys[end - 1] > key; end--) keys[end] = keys[end - 1];
            keys[end] = key;
        }
    }
}
