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
    /// <param name="isOfOneSeed">False without a seed. A random entry then covers all its candidates, and would hide
    /// the earlier entries. So the settings under each shorter list of entries follow too.</param>
    /// <exception cref="ScenarioException">A node's switches contradict each other.</exception>
    public NodeSwitches[] Under(IReadOnlyList<WrittenImage> images, bool isOfOneSeed)
    {
        if (entries.Count == 0 && images.All(image => image.Switches is null)) return [];
        List<NodeSwitches> all = [.. images.DefaultIfEmpty().SelectMany(image => Resolve(image, entries.Count))];
        for (int count = 0; count < entries.Count && !isOfOneSeed; count++)
            all.AddRange(images.DefaultIfEmpty().SelectMany(image => Resolve(image, count)));
        return [.. all];
    }

    /// <param name="count">How many of the entries apply.</param>
    private IEnumerable<NodeSwitches> Resolve(WrittenImage? image, int count)
    {
        IEnumerable<int> EntriesOf(int node) => Enumerable.Range(0, count).Where(i => entries[i].Nodes.Contains(node));
        // Nodes have the same settings if they share their role, their emergency sealing and their entries.
        var groups = Enumerable.Range(0, nodes.Count).GroupBy(node =>
            (nodes[node].Role, shared.EmergencySealers?.Contains(node), string.Join(' ', EntriesOf(node))));
        foreach (IEnumerable<int> alike in groups)
        {
            int first = alike.First();
            YamlMapping[] layers = [.. EntriesOf(first).Select(i => entries[i].Switches)];
            if (image?.Switches is { } ofImage) layers = [.. layers, ofImage];
            if (layers.Length == 0) continue;
            YamlMapping merged = layers.Aggregate((lower, upper) => lower.With(upper) with { At = upper.At });
            PipelineSpec usual = shared with { Sealing = shared.SealingOf(first), EmergencySealers = null };
            PipelineSpec pipeline = OwnSwitchesFormat.Over(usual, merged, nodes[first].Role);
            if (pipeline != usual)
                yield return new NodeSwitches(new NodeSet(nodes.Count, alike), image?.Image.Name, pipeline);
        }
    }
}
