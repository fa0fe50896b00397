using FlowSim.Faults;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Planning;

/// <summary>Computes each node's switches under each image: the run's, then its <c>node-switches</c> in order, then the
/// image's.</summary>
/// <param name="shared">The run-wide pipeline.</param>
/// <param name="entries">The resolved <c>node-switches</c>.</param>
internal sealed class ResolvedSwitches(
    PipelineSpec shared, IReadOnlyList<NodeSpec> nodes, IReadOnlyList<(NodeSet Nodes, YamlMapping Switches)> entries)
{
    /// <summary>The nodes whose pipeline settings differ from the run's, under each image.</summary>
    /// <param name="areNodesKnown">False without a seed. A random entry then covers all its candidates, and would hide
    /// the earlier entries. So the settings under each shorter list of entries follow too.</param>
    /// <exception cref="ScenarioException">A node's switches contradict each other.</exception>
    public NodeSwitches[] ListDifferences(IReadOnlyList<WrittenImage> images, bool areNodesKnown)
    {
        if (entries.Count == 0 && images.All(image => image.Switches is null)) return [];
        List<NodeSwitches> differences =
            [.. images.DefaultIfEmpty().SelectMany(image => Resolve(image, entries.Count))];
        for (int entryCount = 0; entryCount < entries.Count && !areNodesKnown; entryCount++)
            differences.AddRange(images.DefaultIfEmpty().SelectMany(image => Resolve(image, entryCount)));
        return [.. differences];
    }

    /// <param name="entryCount">How many of the entries apply.</param>
    private IEnumerable<NodeSwitches> Resolve(WrittenImage? image, int entryCount)
    {
        IEnumerable<int> EntriesOf(int node) =>
            Enumerable.Range(0, entryCount).Where(i => entries[i].Nodes.Contains(node));
        // Nodes have the same settings if they share their role, their emergency sealing and their entries.
        var groups = Enumerable.Range(0, nodes.Count).GroupBy(node =>
            (nodes[node].Role, shared.EmergencySealers?.Contains(node), string.Join(' ', EntriesOf(node))));
        foreach (IEnumerable<int> sameNodes in groups)
        {
            int first = sameNodes.First();
            YamlMapping[] layers = [.. EntriesOf(first).Select(i => entries[i].Switches)];
            if (image?.Switches is { } imageSwitches) layers = [.. layers, imageSwitches];
            if (layers.Length == 0) continue;
            YamlMapping merged = layers.Aggregate((lower, upper) => lower.With(upper) with { At = upper.At });
            PipelineSpec runWide = shared with { Sealing = shared.SealingOf(first), EmergencySealers = null };
            PipelineSpec pipeline = OwnSwitchesFormat.Apply(runWide, merged, nodes[first].Role);
            if (pipeline != runWide)
                yield return new NodeSwitches(new NodeSet(nodes.Count, sameNodes), image?.Image.Name, pipeline);
        }
    }
}
