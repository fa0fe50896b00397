using System.Diagnostics.CodeAnalysis;

namespace FlowSim.Chain;

/// <summary>A priority queue by height, then by insertion, for items that come in nearly ascending order.</summary>
internal sealed class HeightQueue<T>
{
    /// <summary>A sorted ring buffer, whose length is a power of two.</summary>
    private (Height Height, T Item)[] ring = new (Height, T)[16];
    private int first;
    private int count;

    public void Add(Height height, T item)
    {
        if (count == ring.Length) DoubleCapacity();
        int index = count++;
        for (; index > 0 && At(index - 1).Height > height; index--) At(index) = At(index - 1);
        At(index) = (height, item);
    }

    /// <summary>Removes the lowest item, if it is below a height.</summary>
    public bool TryTakeBelow(Height height, [MaybeNullWhen(false)] out T item)
    {
        item = ring[first].Item;
        if (count == 0 || ring[first].Height >= height) return false;
        ring[first] = default;
        (first, count) = ((first + 1) & (ring.Length - 1), count - 1);
        return true;
    }

    /// <summary>Whether an item of a height passes a test.</summary>
    public bool Any<TState>(Height height, TState state, Func<T, TState, bool> test)
    {
        (int low, int high) = (0, count);
        while (low < high)
        {
            int middle = (low + high) / 2;
            if (At(middle).Height < height) low = middle + 1;
            else high = middle;
        }

        for (; low < count && At(low).Height == height; low++)
        {
            if (test(At(low).Item, state)) return true;
        }

        return false;
    }

    private void DoubleCapacity()
    {
        ring = [.. ring[first..], .. ring[..first], .. new (Height, T)[count]];
        first = 0;
    }

    private ref (Height Height, T Item) At(int index) => ref ring[(first + index) & (ring.Length - 1)];
}
