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
    private ulong near;
    private int nearWord;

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
        int word = node.Index >> 6;
        if (word == nearWord) return (near >> node.Index & 1) != 0;
        return words is not null && unchecked((uint)word < (uint)words.Length) && (words[word] >> node.Index & 1) != 0;
    }

    /// <summary>Adds a node; false if it was already present.</summary>
    public bool Add(NodeId node) => Add(node.Index >> 6, 1UL << node.Index);

    public void UnionWith(in NodeBits other)
    {
        if (other.near != 0) Add(other.nearWord, other.near);
        for (int word = 0; word < other.words?.Length; word++)
            if (other.words[word] != 0) Add(word, other.words[word]);
    }

    public readonly bool IsSupersetOf(in NodeBits other)
    {
        ulong missing = other.near & ~WordAt(other.nearWord);
        for (int word = 0; word < other.words?.Length; word++) missing |= other.words[word] & ~WordAt(word);
        return missing == 0;
    }

    public readonly NodeBits Copy() => this with { words = words is null ? null : [.. words] };

    private readonly ulong WordAt(int word)
    {
        if (word == nearWord) return near;
        return word < words?.Length ? words[word] : 0;
    }

    private bool Add(int word, ulong members)
    {
        const int SpareWords = 2;
        if (near == 0) nearWord = word;
        bool hasRoom = word == nearWord || word < words?.Length;
        if (!hasRoom) Array.Resize(ref words, word + 1 + SpareWords);
        ref ulong bits = ref word == nearWord ? ref near : ref words![word];
        ulong before = bits;
        return (bits |= members) != before;
    }
}
