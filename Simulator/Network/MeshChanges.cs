namespace FlowSim.Network;

/// <summary>A bounded log of the members whose mesh edges changed, from which cached routes are repaired.</summary>
/// <param name="capacity">How many of the latest entries can be read.</param>
internal sealed class MeshChanges(int capacity)
{
    /// <summary>A ring buffer that holds each entry twice, so that the latest entries are contiguous.</summary>
    private readonly int[] ring = new int[2 * capacity];

    /// <summary>The position of the next entry.</summary>
    public long End { get; private set; }

    public void Add(int member)
    {
        int index = (int)(End++ % capacity);
        ring[index] = ring[index + capacity] = member;
    }

    /// <summary>Makes all earlier positions unreadable, after a change that the log cannot describe.</summary>
    public void InvalidateAll() => End += capacity + 1;

    public bool ReachesBackTo(long position) => End - position <= capacity;

    public ReadOnlySpan<int> Since(long position) => ring.AsSpan((int)(position % capacity), (int)(End - position));
}
