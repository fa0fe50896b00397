using System.Runtime.CompilerServices;

namespace FlowSim.Chain;

/// <summary>A set of nodes as one bit each. A mutable struct; the default is empty.</summary>
internal struct NodeBits
{
    /// <summary>
    /// The 64-bit word that holds the first member, stored inline. Nodes of one role have adjacent indices, so they
    /// often fit in this word.
    /// </summary>
    private ulong near;
    private int nearWord;
    private ulong[]? words;

    public static NodeBits Of(IReadOnlyList<NodeId> nodes)
    {
        NodeBits set = default;
        foreach (NodeId node in nodes) set.Add(node);
        return set;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public readonly bool Contains(NodeId node) => node.Index >> 6 is var word && word == nearWord
        ? (near >> node.Index & 1) != 0
        : words is { } all && unchecked((uint)word < (uint)all.Length) && (all[word] >> node.Index & 1) != 0;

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

    private readonly ulong WordAt(int word) => word == nearWord ? near : word < words?.Length ? words[word] : 0;

    private bool Add(int word, ulong members)
    {
        if (near == 0) nearWord = word;
        if (word != nearWord && !(word < words?.Length)) Array.Resize(ref words, word + 3);
        ref ulong bits = ref word == nearWord ? ref near : ref words![word];
        ulong before = bits;
        return (bits |= members) != before;
    }
}
