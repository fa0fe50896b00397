using FlowSim.Specs;

namespace FlowSim.Analysis.Divergence;

/// <summary>The progress of execution: the highest block that enough nodes have executed for a seal.</summary>
internal sealed class SealableHeight(int requiredExecutors)
{
    private readonly Dictionary<int, Height> heightByNode = [];

    public SealableHeight(RunSpec spec)
        : this(spec.Pipeline?.Sealing.RequiredExecutors ?? 1)
    {
    }

    public Height Value { get; private set; }

    /// <summary>Handles a node's result, and says whether <see cref="Value"/> rose.</summary>
    public bool Advance(int node, Height height)
    {
        if (height <= Value || height <= heightByNode.GetValueOrDefault(node)) return false;
        heightByNode[node] = height;
        Height reached = heightByNode.Values.OrderDescending().ElementAtOrDefault(requiredExecutors - 1);
        if (reached <= Value) return false;
        Value = reached;
        return true;
    }

    /// <summary>Handles a spork: all execution nodes restart from one height.</summary>
    public void OnSpork(Height firstExecuted)
    {
        heightByNode.Clear();
        Value = new Height(firstExecuted.Value - 1);
    }
}
