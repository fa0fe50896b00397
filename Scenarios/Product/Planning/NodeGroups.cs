using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>The nodes of a named selector.</summary>
/// <param name="Pick">Its candidates in draw order, and its size.</param>
/// <param name="IsRandom">Whether its members depend on the seed.</param>
internal sealed record NodeGroup(string Name, Pick Pick, bool IsRandom)
{
    public IEnumerable<int> Members => Pick.Ranked.Take(Pick.Count);
}

/// <summary>Draws the groups of a run, before any other selector. A group is a named node selector: one use defines its
/// nodes, and the others refer to it by name.</summary>
/// <remarks>A group's random stream has its name, so all sets of a seed share it, and a larger group includes a smaller
/// one.</remarks>
internal sealed class NodeGroups
{
    private readonly Scenario scenario;
    private readonly bool isOfOneSeed;
    private readonly List<NodeGroup> drawn = [];
    private readonly List<WrittenSelector> pending;
    private readonly NodeSelection selection;

    private NodeGroups(Scenario scenario, KeyedRandom? random, List<string>? draws)
    {
        (this.scenario, isOfOneSeed) = (scenario, random is not null);
        selection = new(scenario.Nodes, scenario.Network.Regions, random)
        {
            Groups = drawn,
            Clusters = random is { } seed ? new(scenario, seed, drawn) : null,
            Draws = draws,
        };
        pending =
            [.. GroupSelectors(scenario).GroupBy(selector => selector.Group!.Text)
                .Select(uses => FindDefinition([.. uses]))];
    }

    public static bool AreIn(Scenario scenario) => GroupSelectors(scenario).Any();

    /// <param name="random">Null to rank the candidates by their position.</param>
    /// <param name="draws">Receives a line for each random choice; null to record none.</param>
    /// <exception cref="ScenarioException">A group has no definition, two, or a circular one.</exception>
    public static IReadOnlyList<NodeGroup> List(Scenario scenario, KeyedRandom? random, List<string>? draws)
    {
        NodeGroups groups = new(scenario, random, draws);
        while (groups.pending.Count > 0) groups.DrawNext();
        return groups.drawn;
    }

    private static IEnumerable<WrittenSelector> GroupSelectors(Scenario scenario) =>
        Selectors.In(scenario).Where(selector => selector.Group is not null);

    /// <summary>The use that defines a group: the one with a count or share, or else the one with a filter.</summary>
    private WrittenSelector FindDefinition(WrittenSelector[] uses)
    {
        YamlScalar name = uses[0].Group!;
        if (scenario.Nodes.Any(node => Suggestions.IsSame(node.Name, name.Text)))
            throw name.At.Error($"'{name.Text}' is the name of a node; give the group another");
        bool isRandom = uses.Any(selector => selector.HasSize);
        WrittenSelector[] definitions = [.. uses.Where(selector => isRandom ? selector.HasSize : selector.HasFilter)
            .DistinctBy(selector => selector.Content)];
        return definitions switch
        {
            [] => throw Undefined(name),
            [var only] => only,
            [var first, var second, ..] => throw second.At.Error(
                Invariant($"line {first.At.Line} selects other nodes for the group '{name.Text}'; define it once, ")
                + $"and write only '{{ group: {name.Text} }}' elsewhere"),
        };
    }

    private ScenarioException Undefined(YamlScalar name)
    {
        string[] others = [.. GroupSelectors(scenario).Select(selector => selector.Group!.Text).Except([name.Text])];
        string advice = Suggestions.Closest(name.Text, others) is { } meant ? $"did you mean '{meant}'?"
            : $"write for instance '{{ group: {name.Text}, role: execution, count: 2 }}' once, and again in each set "
                + "that replaces that list";
        return name.At.Error($"nothing in this run says which nodes the group '{name.Text}' has; {advice}");
    }

    private void DrawNext()
    {
        WrittenSelector next = pending.Find(selector => !AwaitsGroup(selector)) ?? throw Circular();
        string name = next.Group!.Text;
        Pick pick = selection.Ranked(next with { Group = null }, $"choice of nodes: group {name}");
        HashSet<int> avoided = isOfOneSeed ? [.. FindConflicting(name).Where(IsKnown).SelectMany(MembersOf)] : [];
        bool isRandom = !pick.IsFixed || next.Cluster is not null
            || next.Except.Any(other => selection.FindGroup(other) is { IsRandom: true });
        // Nodes that would conflict with another entry of the plan are ranked last.
        drawn.Add(new NodeGroup(name, pick with { Ranked = [.. pick.Ranked.OrderBy(avoided.Contains)] }, isRandom));
        pending.Remove(next);
    }

    private bool IsWaiting(YamlScalar name) =>
        pending.Exists(selector => Suggestions.IsSame(selector.Group!.Text, name.Text));

    /// <summary>Whether a selector's candidates depend on a group that is not drawn yet.</summary>
    private bool AwaitsGroup(WrittenSelector selector) => selector.Except.Any(IsWaiting) || AwaitsMembers(selector);

    /// <summary>Whether a group that is not drawn yet decides the members of the epoch in which a selector's cluster is
    /// formed.</summary>
    private bool AwaitsMembers(WrittenSelector selector) => selector.Cluster is not null
        && ClusterSelection.Deciding(ClusterSelection.EpochOf(selector, scenario), scenario)
            .Any(entry => entry.Selector.Except.Append(entry.Selector.Group).OfType<YamlScalar>().Any(IsWaiting));

    private ScenarioException Circular() => pending.Find(AwaitsMembers) is { } ofCluster
        ? ClusterSelection.Circular(ofCluster)
        : pending[0].At.Error("a group excludes itself, directly or through another; remove one name from 'except'");

    private bool IsKnown(WrittenSelector selector) =>
        (selector.Group is { } name ? !IsWaiting(name) : !selector.HasSize) && !AwaitsGroup(selector);

    private int[] MembersOf(WrittenSelector selector) => selection.Resolve(selector, purpose: "").Members.ToArray();

    /// <summary>The selectors with which a group should share no node, as that could make the plan invalid.</summary>
    private IEnumerable<WrittenSelector> FindConflicting(string group)
    {
        IReadOnlyList<WrittenAct> acts = scenario.Upgrade?.Acts ?? [];
        return
        [
            .. Among(scenario.Faults.OfType<WrittenFault.AtNodes>(), nodes => nodes.Who, FaultRules.Collide),
            .. scenario.Faults.OfType<WrittenFault.Partition>()
                .SelectMany(partition => Among(partition.Sides, side => side, (_, _) => true)),
            .. Among(scenario.Protocol?.Members ?? [], membership => membership.Selector, (_, _) => true),
            .. Among(scenario.Upgrade?.Initial ?? [], initial => initial.Nodes, (_, _) => true),
            .. Among(scenario.Upgrade?.Rollouts ?? [], rollout => rollout.Nodes,
                (rollout, other) => rollout.Plan.From == other.Plan.From || rollout.Image.Text == other.Image.Text),
            .. Among(acts, act => act.Nodes, (act, other) => act.At == other.At),
            .. acts.Where(act => act.From is not null && act.Nodes.Group?.Text == group)
                .Select(clone => new WrittenSelector(clone.From!.At, [clone.From], Role: null, Region: null,
                    Operator: null, Count: null, SharePerMillion: null)),
        ];

        // The selectors of the entries that clash with an entry that uses the group.
        IEnumerable<WrittenSelector> Among<T>(IEnumerable<T> all, Func<T, WrittenSelector?> selector,
            Func<T, T, bool> clash) =>
            all.Where(item => selector(item)?.Group?.Text == group)
                .SelectMany(item => all.Where(other => clash(item, other))).Select(selector).OfType<WrittenSelector>();
    }
}
