using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The runbook's table: a column per step of the plan, and a row per operator.</summary>
internal static class Duties
{
    public const int HeaderRowCount = 4;

    public static IReadOnlyList<IReadOnlyList<string>> BuildTable(RunbookRequest request)
    {
        IReadOnlyList<OperatorTask> tasks = request.Strategy.Day(request);
        NodeSpec[][] nodesByTask = [.. tasks.Select(task => NodesOf(task, request))];
        return
        [
            ["Operator", .. tasks.Select(task => task.NodesHeading)],
            ["Action", .. tasks.Select(task => task.Action)],
            [request.At is null ? "When" : "When (UTC)", .. tasks.Select(task => task.When)],
            ["Success check", .. tasks.Select(task => task.SuccessCheck)],
            .. nodesByTask.SelectMany(nodes => nodes).Select(node => node.Operator).Distinct()
                .Order(StringComparer.OrdinalIgnoreCase).Select(OperatorRow),
        ];

        IReadOnlyList<string> OperatorRow(string name) =>
        [
            name,
            .. tasks.Zip(nodesByTask, (task, nodes) =>
                Cell(task, request.Inventory, [.. nodes.Where(node => node.Operator == name)])),
        ];
    }

    /// <summary>
    /// A task's nodes. Tasks of a user-defined <c>StrategyRunbook</c> list none, so they get all outdated nodes of
    /// their roles.
    /// </summary>
    private static NodeSpec[] NodesOf(OperatorTask task, RunbookRequest request) =>
        [.. task.Step?.Nodes ?? request.Inventory.OlderNodes.Where(node => task.Roles.Contains(node.Role))];

    /// <summary>An operator's nodes in a task, by role, with any special image tag and any limit on restarts.</summary>
    private static string Cell(OperatorTask task, Inventory inventory, NodeSpec[] ownNodes)
    {
        return string.Join("; ", task.Roles.Select(role => ownNodes.Where(node => node.Role == role).ToArray())
            .Where(nodes => nodes.Length > 0).Select(DescribeRole));

        string DescribeRole(NodeSpec[] nodes)
        {
            string names = string.Join(", ", nodes.GroupBy(inventory.BuildSuffixOf)
                .OrderBy(build => build.Key, StringComparer.Ordinal)
                .Select(build => Words.Nodes(build) + TagNote(build.Key)));
            OperatorLimit? limit =
                task.Step?.OperatorLimits.FirstOrDefault(candidate => candidate.Nodes.Contains(nodes[0]));
            return limit is null ? names
                : FormattableString.Invariant($"{names} (at most {limit.MaxOffline} offline at a time)");
        }

        string TagNote(string buildSuffix) =>
            buildSuffix.Length == 0 ? "" : $" (tag v{task.Step?.Version ?? inventory.Target}{buildSuffix})";
    }
}
