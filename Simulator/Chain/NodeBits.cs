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
    public bool Add(NodeId node)
    {
        int word = node.Index >> 6;
        if (near == 0) nearWord = word;
        if (word != nearWord && !(word < words?.Length)) Array.Resize(ref words, word + 3);
        ref ulong bits = ref word == nearWord ? ref near : ref words![word];
        ulong before = bits;
        return (bits |= 1UL << node.Index) != before;
    }

    public readonly NodeBits Copy() => this with { words = words is null ? null : [.. words] };
}
