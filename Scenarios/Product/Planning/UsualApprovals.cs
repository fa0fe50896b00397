using FlowSim.Faults;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Planning;

/// <summary>Applies a pipeline's <c>without-approvals</c>: the share of the consensus nodes that usually require no
/// approvals, as on mainnet.</summary>
/// <param name="nodes">The run's nodes, with their first and last epochs.</param>
internal sealed class UsualApprovals(WrittenPipeline written, IReadOnlyList<NodeSpec> nodes)
{
    private const long Million = 1_000_000;

    private int[] Committee => [.. Enumerable.Range(0, nodes.Count).Where(node => nodes[node].IsParticipant)];

    /// <summary>The share in nodes: rounded to the nearest, and at least one, so that a scaled-down network still seals
    /// without its verifiers.</summary>
    public int Count => InNodes(written.ShareWithoutApprovals, Committee.Length);

    /// <summary>The least and the most of its usual share that a run has without approvals, as its images and live
    /// changes add or remove nodes. It is in terms of the written share, so that rounding does not tell sizes apart.
    /// </summary>
    public static (long Least, long Most) MeasureShare(RunSpec spec)
    {
        if (spec.Pipeline is not { UsualShareWithoutApprovals: > 0 and var share } pipeline) return (0, 0);
        string?[] images = spec.Upgrade is null ? [null] : [.. spec.Upgrade.Images.Select(image => image.Name)];
        long[][] requiredByNode =
        [
            .. from node in spec.Nodes.Index()
               where node.Item.IsParticipant
               select images.Select(image => (long)pipeline.ForNode(node.Index, image).Sealing.RequiredApprovals)
                   .Concat(ApprovalsFormat.RequiredBy(spec.LiveChanges, node.Index)).ToArray(),
        ];
        int usualCount = InNodes(share, requiredByNode.Length);
        return (share * requiredByNode.Count(required => required.Max() == 0) / usualCount,
            share * requiredByNode.Count(required => required.Contains(0)) / usualCount);
    }

    /// <summary>The entry of <c>node-switches</c> that the share stands for; null if it does not apply.</summary>
    /// <param name="entries">The written entries. The nodes whose approvals they set are not drawn, so that every seed
    /// has the same number.</param>
    /// <param name="areNodesKnown">False if random entries cover all their candidates.</param>
    public (NodeSet Nodes, YamlMapping Switches)? Draw(NodeSelection selection,
        IReadOnlyList<(NodeSet Nodes, YamlMapping Switches)> entries, bool areNodesKnown)
    {
        if (Count == 0 || entries.Any(entry => ApprovalsFormat.RequiredBy(entry.Switches) == 0)) return null;
        NodeSet[] named = [.. entries.Where(entry => areNodesKnown && ApprovalsFormat.RequiredBy(entry.Switches) > 0)
            .Select(entry => entry.Nodes)];
        int[] free = [.. Committee.Where(node => !named.Any(set => set.Contains(node)))];
        // A lone node that joins or leaves would take the setting out of some epochs, in some seeds only.
        NodeSet drawn = selection.DrawAmong(free, Count, "choice of nodes: without approvals",
            isPreferred: node => node is { FirstEpoch: 0, LastEpoch: int.MaxValue });
        return (drawn, ApprovalsFormat.RequiringNone(written.At));
    }

    /// <summary>Marks a pipeline whose unverified seals are the network's usual ones: some nodes require no approvals,
    /// but at no time more than the share.</summary>
    public PipelineSpec Mark(PipelineSpec pipeline, IReadOnlyList<LiveChange> changes)
    {
        if (Count == 0) return pipeline;
        int count = Committee.Count(node => ApprovalsFormat.RequiredBy(changes, node).Contains(0)
            || pipeline.OfNodes.Any(own => own.Spec.Sealing.RequiredApprovals == 0 && own.Nodes.Contains(node)));
        return count > 0 && count <= Count
            ? pipeline with { UsualShareWithoutApprovals = written.ShareWithoutApprovals }
            : pipeline;
    }

    private static int InNodes(long share, int committeeSize) =>
        share == 0 ? 0 : int.Max(1, (int)((committeeSize * share + Million / 2) / Million));
}
