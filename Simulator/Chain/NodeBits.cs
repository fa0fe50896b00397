using System.Runtime.CompilerServices;

namespace FlowSim.Chain;

/// <summary>A set of nodes as one bit each. A mutable struct; the default is empty.</summary>
internal struct NodeBits
{
    private ulong[]? words;

    public static NodeBits Of(IReadOnlyList<NodeId> nodes)
    {
        NodeBits set = default;
        foreach (NodeId node in nodes) set.Add(node);
        return set;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public readonly bool Contains(NodeId node) => words is { } all && node.Index >> 6 is var word
        && unchecked((uint)word < (uint)all.Length) && (all[word] >> node.Index & 1) != 0;

    /// <summary>Adds a node; false if it was there.</summary>
    public bool Add(NodeId node)
    {
        int word = node.Index >> 6;
        if (words is null) words = new ulong[word + 3];
        else if (word >= words.Length) Array.Resize(ref words, word + 3);
        ulong before = words[word];
        return (words[word] = before | (1UL << node.Index)) != before;
    }

    public readonly NodeBits Copy() => new() { words = words is null ? null : [.. words] };
}
