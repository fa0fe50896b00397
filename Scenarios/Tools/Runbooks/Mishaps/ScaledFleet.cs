using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>Moves a plan to a smaller fleet, on which mishaps are faster to search. It keeps all execution nodes, and
/// of each other role the same share of every group that the plan names.</summary>
internal static class ScaledFleet
{
    /// <summary>A fleet of this size would hardly shrink.</summary>
    private const int MaxUnscaledNodes = 64;

    private static readonly string[] NameLists = ["nodes", "except"];

    /// <summary>The plan on the smaller fleet, or the plan itself if it is small or needs all its nodes.</summary>
    public static TestedPlan Scale(TestedPlan plan, MishapFile file)
    {
        if (plan.Nodes.Count <= MaxUnscaledNodes) return plan;
        YamlMapping keys = plan.Keys.With("nodes", null);
        NodeSpec[] kept = ChooseNodes(plan, keys);
        if (kept.Length == plan.Nodes.Count) return plan;

        HashSet<string> dropped = [.. plan.Nodes.Except(kept).Select(node => node.Name)];
        IEnumerable<YamlMapping> rollouts = plan.Entries("upgrade", "rollouts").Zip(plan.Upgrade.Rollouts,
            (entry, rollout) => ScaleWaves(entry, rollout, plan.NodesIn(rollout.Nodes), dropped));
        keys = keys.Put(Yaml.List(rollouts), "upgrade", "rollouts");
        keys = (YamlMapping)MapMappings(keys, selector => ScaleSelector(selector, plan.Nodes, dropped));
        YamlScalar list = file.WriteNodes(MishapFile.ScaledList, kept, plan.Run.Spec.Network.Regions);
        try
        {
            return new TestedPlan(keys.With("nodes", list), file);
        }
        catch (ScenarioException)
        {
            // The plan selects more nodes than remain, in a way that has no share.
            return plan;
        }
    }

    /// <summary>Enough nodes that a size has a step of 5%, and that a cluster can spare one.</summary>
    private static int MaxNodesOf(Role role, TestedPlan plan) => role switch
    {
        Role.Consensus or Role.Verification => 20,
        Role.Collection => RestartRule.SmallestCommittee * (plan.Run.Spec.Pipeline?.Clusters.Count ?? 1),
        Role.Access => 4,
        _ => int.MaxValue,
    };

    private static NodeSpec[] ChooseNodes(TestedPlan plan, YamlMapping keys)
    {
        List<HashSet<string>> groups = [];
        MapMappings(keys, selector =>
        {
            groups.AddRange(NameLists.Concat(["operator", "region"]).Select(selector.Find).OfType<YamlNode>()
                .Select(names => names.ItemsOrSelf.OfType<YamlScalar>().Select(name => name.Text).ToHashSet()));
            return selector;
        });
        return
        [
            .. from ofRole in plan.Nodes.Where(node => node.TwinOf is null).GroupBy(node => node.Role)
               let total = ofRole.Count()
               from alike in ofRole.GroupBy(GroupsOf, (_, nodes) => nodes.OrderBy(node => node.Weight).ToArray())
               let count = Scaled(alike.Length, Math.Min(total, MaxNodesOf(ofRole.Key, plan)), total)
               from index in Enumerable.Range(0, count)
               select alike[((2 * index) + 1) * alike.Length / (2 * count)],
        ];

        string GroupsOf(NodeSpec node) => string.Concat(groups.Select(group =>
            group.Overlaps([node.Name, node.Operator, plan.Run.Spec.Network.Regions[node.Region]]) ? '1' : '0'));
    }

    private static YamlMapping ScaleSelector(YamlMapping selector, IReadOnlyList<NodeSpec> all, HashSet<string> dropped)
    {
        foreach (string key in NameLists.Where(key => selector.Find(key) is not null))
        {
            selector = selector.With(key, selector.Find(key)!.ItemsOrSelf
                .Where(name => name is not YamlScalar scalar || !dropped.Contains(scalar.Text)));
        }

        if (selector.Find("count") is not YamlScalar count || selector.Find("role") is not YamlScalar role
            || !int.TryParse(count.Text, CultureInfo.InvariantCulture, out int nodes)) return selector;
        NodeSpec[] ofRole = [.. all.Where(node => Format.NodesFormat.NameOf(node.Role) == role.Text)];
        return ofRole.Length == 0 ? selector
            : selector.With("count", Scaled(nodes, ofRole.Count(node => !dropped.Contains(node.Name)), ofRole.Length));
    }

    /// <summary>Gives the batches of one role the same shares of its nodes, and leaves out those that are empty then.
    /// </summary>
    private static YamlMapping ScaleWaves(YamlMapping entry, Rollout rollout, NodeSpec[] nodes, HashSet<string> dropped)
    {
        if (entry.Find("waves") is not { } waves || nodes.DistinctBy(node => node.Role).Count() != 1) return entry;
        int kept = nodes.Count(node => !dropped.Contains(node.Name)), done = 0;
        List<YamlNode> scaled = [];
        foreach ((YamlNode keys, Wave wave) in waves.ItemsOrSelf.Zip(rollout.Waves))
        {
            if (wave is not Wave.Canaries { PerRole: var size })
            {
                scaled.Add(keys);
                continue;
            }

            int before = Scaled(done, kept, nodes.Length);
            done = Math.Min(done + size, nodes.Length);
            int count = Scaled(done, kept, nodes.Length) - before;
            if (count > 0) scaled.Add(((YamlMapping)keys).With("canaries", count));
        }

        return entry.With("waves", scaled);
    }

    /// <summary>Rounds up, so that no group is lost.</summary>
    private static int Scaled(int count, int kept, int total) => (int)((((long)count * kept) + total - 1) / total);

    private static YamlNode MapMappings(YamlNode node, Func<YamlMapping, YamlMapping> change) => node switch
    {
        YamlList list => list with { Items = [.. list.Items.Select(item => MapMappings(item, change))] },
        YamlMapping mapping => change(mapping with
        {
            Entries = [.. mapping.Entries.Select(entry => entry with { Value = MapMappings(entry.Value, change) })],
        }),
        _ => node,
    };
}
