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
    private readonly bool hasSeed;
    private readonly List<NodeGroup> drawnGroups = [];
    private readonly List<WrittenSelector> undrawnDefinitions;
    private readonly NodeSelection selection;

    private NodeGroups(Scenario scenario, KeyedRandom? random, List<string>? draws)
    {
        (this.scenario, hasSeed) = (scenario, random is not null);
        selection = new(scenario.Nodes, scenario.Network.Regions, random)
        {
            Groups = drawnGroups,
            Clusters = random is { } seed ? new(scenario, seed, drawnGroups) : null,
            Draws = draws,
        };
        undrawnDefinitions =
            [.. GroupSelectors(scenario).GroupBy(selector => selector.Group!.Text)
                .Select(uses => FindDefinition([.. uses]))];
    }

    public static bool AreUsedIn(Scenario scenario) => GroupSelectors(scenario).Any();

    /// <param name="random">Null to rank the candidates by their position.</param>
    /// <param name="draws">Receives a line for each random choice; null to record none.</param>
    /// <exception cref="ScenarioException">A group has no definition, two, or a circular one.</exception>
    public static IReadOnlyList<NodeGroup> DrawAll(Scenario scenario, KeyedRandom? random, List<string>? draws)
    {
        NodeGroups groups = new(scenario, random, draws);
        while (groups.undrawnDefinitions.Count > 0) groups.DrawNext();
        return groups.drawnGroups;
    }

    private static IEnumerable<WrittenSelector> GroupSelectors(Scenario scenario) =>
        Selectors.AllIn(scenario).Where(selector => selector.Group is not null);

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
            [] => throw UndefinedError(name),
            [var only] => only,
            [var first, var second, ..] => throw second.At.Error(
                Invariant($"line {first.At.Line} selects other nodes for the group '{name.Text}'; define it once, ")
                + $"and write only '{{ group: {name.Text} }}' elsewhere"),
        };
    }

    private ScenarioException UndefinedError(YamlScalar name)
    {
        string[] others = [.. GroupSelectors(scenario).Select(selector => selector.Group!.Text).Except([name.Text])];
        string advice = Suggestions.FindClosest(name.Text, others) is { } meant ? $"did you mean '{meant}'?"
            : $"write for instance '{{ group: {name.Text}, role: execution, count: 2 }}' once, and again in each set "
                + "that replaces that list";
        return name.At.Error($"nothing in this run says which nodes the group '{name.Text}' has; {advice}");
    }

    private void DrawNext()
    {
        WrittenSelector next = undrawnDefinitions.Find(selector => !AwaitsGroup(selector)) ?? throw CircularError();
        string name = next.Group!.Text;
        Pick pick = selection.RankCandidates(next with { Group = null }, $"choice of nodes: group {name}");
        HashSet<int> avoided = hasSeed ? [.. FindConflicting(name).Where(HasKnownMembers).SelectMany(MembersOf)] : [];
        bool isRandom = !pick.IsFixed || next.Cluster is not null
            || next.Except.Any(other => selection.FindGroup(other) is { IsRandom: true });
        // Nodes that would conflict with another entry of the plan are ranked last.
        drawnGroups
            .Add(new NodeGroup(name, pick with { Ranked = [.. pick.Ranked.OrderBy(avoided.Contains)] }, isRandom));
        undrawnDefinitions.Remove(next);
    }

    private bool IsUndrawn(YamlScalar name) =>
        undrawnDefinitions.Exists(selector => Suggestions.IsSame(selector.Group!.Text, name.Text));

    /// <summary>Whether a selector's candidates depend on a group that is not drawn yet.</summary>
    private bool AwaitsGroup(WrittenSelector selector) => selector.Except.Any(IsUndrawn) || AwaitsMembers(selector);

    /// <summary>Whether a group that is not drawn yet decides the members of the epoch in which a selector's cluster is
    /// formed.</summary>
    private bool AwaitsMembers(WrittenSelector selector) => selector.Cluster is not null
        && ClusterSelection.EntriesThatDecideMembers(ClusterSelection.EpochOf(selector, scenario), scenario)
            .Any(entry => entry.Selector.Except.Append(entry.Selector.Group).OfType<YamlScalar>().Any(IsUndrawn));

    private ScenarioException CircularError() => undrawnDefinitions.Find(AwaitsMembers) is { } ofCluster
        ? ClusterSelection.CircularError(ofCluster)
        : undrawnDefinitions[0].At
            .Error("a group excludes itself, directly or through another; remove one name from 'except'");

    private bool HasKnownMembers(WrittenSelector selector) =>
        (selector.Group is { } name ? !IsUndrawn(name) : !selector.HasSize) && !AwaitsGroup(selector);

    private int[] MembersOf(WrittenSelector selector) => selection.Resolve(selector, purpose: "").Members.ToArray();

    /// <summary>The selectors with which a group should share no node, as that could make the plan invalid.</summary>
    private IEnumerable<WrittenSelector> FindConflicting(string group)
    {
        IReadOnlyList<WrittenAct> acts = scenario.Upgrade?.Acts ?? [];
        return
        [
            .. SelectorsThatClash(scenario.Faults.OfType<WrittenFault.AtNodes>(), nodes => nodes.Selector,
                FaultRules.Collide),
            .. scenario.Faults.OfType<WrittenFault.Partition>()
                .SelectMany(partition => SelectorsThatClash(partition.Sides, side => side, (_, _) => true)),
            .. SelectorsThatClash(scenario.Protocol?.Members ?? [], membership => membership.Selector, (_, _) => true),
            .. SelectorsThatClash(scenario.Upgrade?.Initial ?? [], initial => initial.Nodes, (_, _) => true),
            .. SelectorsThatClash(scenario.Upgrade?.Rollouts ?? [], rollout => rollout.Nodes,
                (rollout, other) => rollout.Plan.From == other.Plan.From || rollout.Image.Text == other.Image.Text),
            .. SelectorsThatClash(acts, act => act.Nodes, (act, other) => act.At == other.At),
            .. acts.Where(act => act.From is not null && act.Nodes.Group?.Text == group)
                .Select(clone => new WrittenSelector(clone.From!.At, [clone.From], Role: null, Region: null,
                    Operator: null, Count: null, SharePerMillion: null)),
        ];

        // The selectors of the entries that clash with an entry that uses the group.
        IEnumerable<WrittenSelector> SelectorsThatClash<T>(IEnumerable<T> entries, Func<T, WrittenSelector?> selectorOf,
            Func<T, T, bool> clash) =>
            entries.Where(item => selectorOf(item)?.Group?.Text == group)
                .SelectMany(item => entries.Where(other => clash(item, other))).Select(selectorOf)
                .OfType<WrittenSelector>();
    }
}
