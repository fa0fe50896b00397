using System.Runtime.CompilerServices;

namespace FlowSim.Chain;

/// <summary>A set of nodes as one bit each, in words of 64 nodes. A mutable struct; the default is empty.</summary>
/// <remarks>A node's word is <c>Index >> 6</c>. Shifts of a word use <c>Index</c> directly, as C# takes it modulo
/// 64.</remarks>
internal struct NodeBits
{
    /// <summary>
    /// The 64-bit word that holds the first member, stored inline. Nodes of one role have adjacent indices, so they
    /// often fit in this word.
    /// </summary>
    private ulong inlineBits;
    private int inlineWordIndex;

    /// <summary>All other words, by index; null until one is needed.</summary>
    private ulong[]? words;

    public static NodeBits Of(IReadOnlyList<NodeId> nodes)
    {
        NodeBits set = default;
        foreach (NodeId node in nodes) set.Add(node);
        return set;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public readonly bool Contains(NodeId node)
    {
        int wordIndex = node.Index >> 6;
        if (wordIndex == inlineWordIndex) return (inlineBits >> node.Index & 1) != 0;
        return words is not null && unchecked((uint)wordIndex < (uint)words.Length)
            && (words[wordIndex] >> node.Index & 1) != 0;
    }

    /// <summary>Adds a node; false if it was already present.</summary>
    public bool Add(NodeId node) => Add(node.Index >> 6, 1UL << node.Index);

    public void UnionWith(in NodeBits other)
    {
        if (other.inlineBits != 0) Add(other.inlineWordIndex, other.inlineBits);
        for (int wordIndex = 0; wordIndex < other.words?.Length; wordIndex++)
            if (other.words[wordIndex] != 0) Add(wordIndex, other.words[wordIndex]);
    }

    public readonly bool IsSupersetOf(in NodeBits other)
    {
        ulong missing = other.inlineBits & ~WordAt(other.inlineWordIndex);
        for (int wordIndex = 0; wordIndex < other.words?.Length; wordIndex++)
            missing |= other.words[wordIndex] & ~WordAt(wordIndex);
        return missing == 0;
    }

    public readonly NodeBits Copy() => this with { words = words is null ? null : [.. words] };

    private readonly ulong WordAt(int wordIndex)
    {
        if (wordIndex == inlineWordIndex) return inlineBits;
        return wordIndex < words?.Length ? words[wordIndex] : 0;
    }

    private bool Add(int wordIndex, ulong members)
    {
        const int SpareWords = 2;
        if (inlineBits == 0) inlineWordIndex = wordIndex;
        bool hasRoom = wordIndex == inlineWordIndex || wordIndex < words?.Length;
        if (!hasRoom) Array.Resize(ref words, wordIndex + 1 + SpareWords);
        ref ulong bits = ref wordIndex == inlineWordIndex ? ref inlineBits : ref words![wordIndex];
        ulong before = bits;
        return (bits |= members) != before;
    }
}
