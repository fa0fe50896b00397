using FlowSim.Analysis.Result;
using FlowSim.Faults;
using FlowSim.HotStuff;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>Chooses the nodes of late operators.</summary>
/// <remarks>The order of the operators depends only on the seed and their names. So the sets of a seed share it, and a
/// larger share includes the operators of a smaller one.</remarks>
internal static class LateSelection
{
    /// <summary>Whether a node list names operators. Otherwise each node has its own.</summary>
    public static bool HasOperators(IEnumerable<NodeSpec> nodes) =>
        nodes.Any(node => node.TwinOf is null && node.Operator != node.Name);

    /// <summary>Whether a node's operator can be late.</summary>
    public static bool IsCandidate(WrittenLate late, NodeSpec node) =>
        node is { FirstEpoch: 0, TwinOf: null } && late.Roles.Contains(node.Role);

    /// <summary>The late nodes: the share of all operators, or without operators, of each role.</summary>
    /// <param name="random">Null to take the first by name.</param>
    public static NodeSet Select(WrittenLate late, IReadOnlyList<NodeSpec> nodes, KeyedRandom? random)
    {
        IEnumerable<IGrouping<string, int>> DrawOperators(IGrouping<string, int>[] pool) => pool
            .OrderBy(group => random?.For("late operators").Draw(Mix64.OfText(group.Key)))
            .ThenBy(group => group.Key, StringComparer.Ordinal)
            .Take(CountDrawn(late, pool.Length));
        return new(nodes.Count, Pools(late, nodes).SelectMany(DrawOperators).SelectMany(ownNodes => ownNodes));
    }

    /// <summary>The number of late operators, which is the same for every seed.</summary>
    public static int CountFor(WrittenLate late, IReadOnlyList<NodeSpec> nodes) =>
        Pools(late, nodes).Sum(operators => CountDrawn(late, operators.Length));

    /// <summary>For each set with late operators, the operators that are so large that each alone can cost the quorum.
    /// </summary>
    public static IEnumerable<LargeOperators> FindLargeOperators(IEnumerable<PlannedRun> runs) =>
        runs.Where(run => run.Spec.Upgrade?.Late is not null).GroupBy(run => run.Set.Name)
            .Select(set => FindLargeOperators([.. set])).OfType<LargeOperators>();

    private static LargeOperators? FindLargeOperators(PlannedRun[] runs)
    {
        (WrittenLate late, IReadOnlyList<NodeSpec> nodes) =
            (runs[0].EffectiveScenario.Upgrade!.Late!, runs[0].Spec.Nodes);
        if (!late.Roles.Contains(Role.Consensus)) return null;
        (string Name, double Share)[] largeOperators = [.. FindQuorumBlockers(nodes, isAbsent: _ => true)];
        if (largeOperators.Length == 0) return null;
        PlannedRun[] withoutQuorum =
            [.. runs.Where(run => FindQuorumBlockers(run.Spec.Nodes, run.Spec.Upgrade!.Late!.Nodes.Contains).Any())];
        // The chance that a large operator is late: computed for a share, 0 or 1 for fixed nodes, and else unknown.
        double? chance = late.Selector switch
        {
            null => ChanceOfAny(late, nodes, largeOperators.Length),
            { Selector: var selector } when !Selectors.DependsOnSeed(selector, runs[0].EffectiveScenario) =>
                withoutQuorum.Length > 0 ? 1 : 0,
            _ => null,
        };
        return new LargeOperators(runs[0].Set.Name, runs[0].Scenario.Variant, largeOperators, chance,
            withoutQuorum.Length,
            runs.Length)
        {
            Example = withoutQuorum.FirstOrDefault()?.Key,
        };
    }

    /// <summary>The operators whose absent nodes alone leave the first epoch's committee without a quorum, with their
    /// shares of the weight.</summary>
    private static IEnumerable<(string Name, double Share)> FindQuorumBlockers(
        IReadOnlyList<NodeSpec> nodes, Func<int, bool> isAbsent)
    {
        (int Index, NodeSpec Item)[] committee =
            [.. nodes.Index().Where(node => node.Item is { Role: Role.Consensus, FirstEpoch: 0, TwinOf: null })];
        ulong totalWeight = WeightOf(committee);
        return from ofOperator in committee.GroupBy(node => node.Item.Operator)
               let absentWeight = WeightOf(ofOperator.Where(node => isAbsent(node.Index)))
               where totalWeight - absentWeight < Quorum.ToCertify(totalWeight)
               orderby absentWeight descending
               select (ofOperator.Key, (double)absentWeight / totalWeight);

        static ulong WeightOf(IEnumerable<(int Index, NodeSpec Item)> entries) =>
            entries.Aggregate(0UL, (sum, node) => sum + node.Item.Weight);
    }

    /// <summary>The chance that a draw without replacement includes any of the large operators.</summary>
    private static double ChanceOfAny(WrittenLate late, IReadOnlyList<NodeSpec> nodes, int largeCount)
    {
        int poolSize = Pools(late, nodes)
            .First(pool => pool.Any(group => group.Any(node => nodes[node].Role is Role.Consensus))).Length;
        int drawn = CountDrawn(late, poolSize);
        return 1 - Enumerable.Range(0, largeCount)
            .Aggregate(1.0, (chanceOfNone, i) => chanceOfNone * Math.Max(0, poolSize - drawn - i) / (poolSize - i));
    }

    /// <summary>The pools from which the share is drawn: one with all operators, or without operators, one per role.
    /// Each operator comes with its nodes' indexes.</summary>
    private static IEnumerable<IGrouping<string, int>[]> Pools(WrittenLate late, IReadOnlyList<NodeSpec> nodes)
    {
        bool hasOperators = HasOperators(nodes);
        return Enumerable.Range(0, nodes.Count).Where(node => IsCandidate(late, nodes[node]))
            .GroupBy(node => hasOperators ? default : nodes[node].Role)
            .Select(pool => pool.GroupBy(node => nodes[node].Operator).ToArray());
    }

    private static int CountDrawn(WrittenLate late, int operatorCount) =>
        (int)(operatorCount * late.Share / StudyFormat.OneInMillionths);
}
