using FlowSim.Analysis.Measures;
using FlowSim.Pipeline;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Tracks why an execution or verification node does not work on an unsealed block.</summary>
/// <remarks>In a drain, execution nodes stop at an upgrade's height and wait while the verification nodes
/// upgrade.</remarks>
internal sealed class WorkerConditions(RunSpec spec, NodeConditions nodes, UnsealedWork work, TimelineRecorder recorder)
{
    /// <summary>What has interrupted each node since it last worked on an unsealed block; null for nothing.</summary>
    private readonly NodeStallState?[] interruptions = new NodeStallState?[spec.Nodes.Count];

    /// <summary>The image with which each node last stopped at a version boundary.</summary>
    private readonly Dictionary<int, string?> imageAtBoundaryStop = [];

    /// <summary>The height at which each running node has stopped executing for a drain.</summary>
    private readonly Dictionary<int, Height> drainStops = [];

    /// <summary>The heights at which nodes have crashed with their current image.</summary>
    private readonly HashSet<(int Node, Height Height)> crashes = [];

    /// <summary>Each node's live status; null unless it is a running execution node.</summary>
    public IExecutorStatus?[] Executors { get; } = new IExecutorStatus?[spec.Nodes.Count];

    /// <summary>Each node's live status; null unless it is a running verification node.</summary>
    public IVerifierStatus?[] Verifiers { get; } = new IVerifierStatus?[spec.Nodes.Count];

    /// <summary>Where a drain is to stop; null once it is cancelled.</summary>
    public Height? DrainHeight { get; private set; } = spec.Upgrade?.Drain?.Boundary.Height;

    public Roster Roster => field ??= new Roster(spec.Nodes, NodeSpec.Keys(spec.Nodes));

    public void OnWorked(int node) => interruptions[node] = null;

    public void On(int node, Notice notice)
    {
        switch (notice)
        {
            case Notice.Started { IsRestart: true } or Notice.Bootstrapped:
                interruptions[node] ??= NodeStallState.CatchingUp;
                drainStops.Remove(node);
                break;
            case Notice.Stopped:
                (Executors[node], Verifiers[node]) = (null, null);
                break;
            // A node in a crash loop is often running when it is sampled.
            case Notice.ChunkCrashed crash:
                crashes.Add((node, crash.Height));
                interruptions[node] = NodeStallState.CrashedOnChunk;
                break;
            case Notice.Installed:
                if (interruptions[node] is not null) interruptions[node] = NodeStallState.CatchingUp;
                crashes.RemoveWhere(entry => entry.Node == node);
                break;
            case Notice.Draining { Step: DrainStep.Moved or DrainStep.Cancelled } change:
                DrainHeight = change.Step is DrainStep.Moved ? change.Boundary : null;
                break;
            case Notice.Draining { Step: DrainStep.Stopped or DrainStep.Paused, Boundary: var boundary }:
                drainStops[node] = boundary;
                break;
            case Notice.StoppedAtBoundary:
                imageAtBoundaryStop[node] = nodes.ImageOf(node);
                break;
        }
    }

    /// <summary>Why a node does not run, or does not reach the consensus nodes; null if it does both.</summary>
    public NodeStallState? WhyAbsent(int node, SimTime at) => nodes.Absence(node, at, Roster.NodesOf(Role.Consensus));

    /// <summary>Why a running node answers no request; null if it does.</summary>
    public NodeStallState? WhySilent(int node)
    {
        if (interruptions[node] is NodeStallState.CrashedOnChunk) return NodeStallState.CrashedOnChunk;
        return Executors[node] is { IsLoading: true } ? NodeStallState.LoadingState : null;
    }

    /// <summary>Why a running node does not process a block; null if no reason is known.</summary>
    /// <param name="assigningBlock">For a verifier, the later block that gives it this work.</param>
    public NodeStallState? WhyNotProcessing(int node, Height block, Height? assigningBlock = null)
    {
        if (crashes.Contains((node, block))) return NodeStallState.CrashedOnChunk;
        if (drainStops.TryGetValue(node, out Height stop) && block >= stop)
            // A stop at a height that the drain has since left is only the operator's doing.
            return stop == DrainHeight ? NodeStallState.Outdated : NodeStallState.StoppedByOperator;
        bool isVerifier = assigningBlock is not null;
        if (isVerifier && block >= StopFlagOf(node)) return NodeStallState.Outdated;
        if (interruptions[node] is null) return null;
        if (imageAtBoundaryStop.TryGetValue(node, out string? image) && image == nodes.ImageOf(node))
            return NodeStallState.Outdated;
        return WhySilent(node) ?? (IsCatchingUpTo(node, assigningBlock ?? block) ? NodeStallState.CatchingUp : null);
    }

    /// <summary>The result in a node's database; null for none. A stopped node is judged by its past work.</summary>
    public ExecutionResult? ResultOf(int node, BlockId block) => Executors[node] is { } running
        ? running.ResultOf(block)
        : work.KeptOn(block).LastOrDefault(candidate => candidate.Node == node).Result;

    /// <summary>The height from which a verifier's flag makes it skip chunks; null without a flag.</summary>
    private Height? StopFlagOf(int node) =>
        spec.Upgrade?.Strategy.VerifierStop(nodes.ImageOf(node) == spec.Upgrade.InitialImageOf(node).Name);

    /// <summary>Whether a node has yet to reach a height. A lag of one block does not count, as every node learns of a
    /// block a moment after the first.</summary>
    private bool IsCatchingUpTo(int node, Height needed) => recorder.LagOf(node) > 1
        && (!recorder.HasFinalized(node, needed) || Executors[node]?.NextBlock?.Height < needed);
}
