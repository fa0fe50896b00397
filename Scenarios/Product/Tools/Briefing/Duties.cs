using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Briefing;

/// <summary>The runbook's table: a column per step of the plan, and a row per operator.</summary>
internal static class Duties
{
    /// <summary>The number of header rows in the runbook's task table.</summary>
    public const int Heads = 4;

    public static IReadOnlyList<IReadOnlyList<string>> List(RunbookRequest order)
    {
        IReadOnlyList<OperatorTask> chores = order.Strategy.Day(order);
        NodeSpec[][] members = [.. chores.Select(chore => MembersOf(chore, order))];
        return
        [
            ["Operator", .. chores.Select(chore => chore.Nodes)],
            ["Action", .. chores.Select(chore => chore.What)],
            [order.At is null ? "When" : "When (UTC)", .. chores.Select(chore => chore.When)],
            ["Success check", .. chores.Select(chore => chore.Worked)],
            .. members.SelectMany(nodes => nodes).Select(node => node.Operator).Distinct()
                .Order(StringComparer.OrdinalIgnoreCase).Select(IReadOnlyList<string> (name) =>
                [
                    name,
                    .. chores.Zip(members, (chore, nodes) => Cell(chore, order.Inventory,
                        [.. nodes.Where(node => node.Operator == name)])),
                ]),
        ];
    }

    /// <summary>
    /// A task's nodes. Tasks of a user-defined <c>StrategyRunbook</c> list none, so they get all outdated nodes of their
    /// roles.
    /// </summary>
    private static NodeSpec[] MembersOf(OperatorTask chore, RunbookRequest order) =>
        [.. chore.Step?.Nodes ?? order.Inventory.Older.Where(node => chore.Roles.Contains(node.Role))];

    private static string Cell(OperatorTask chore, Inventory inventory, NodeSpec[] own) => string.Join("; ",
        from role in chore.Roles
        let nodes = own.Where(node => node.Role == role).ToArray()
        where nodes.Length > 0
        let limit = chore.Step?.Limits.FirstOrDefault(one => one.Nodes.Contains(nodes[0]))
        select string.Join(", ", nodes.GroupBy(inventory.FlavourOf)
                .OrderBy(build => build.Key, StringComparer.Ordinal)
                .Select(build => Words.Nodes(build) + (build.Key.Length == 0 ? ""
                    : $" (tag v{chore.Step?.Version ?? inventory.To}{build.Key})")))
            + (limit is null ? ""
                : FormattableString.Invariant($" (at most {limit.MaxOffline} offline at a time)")));
}
