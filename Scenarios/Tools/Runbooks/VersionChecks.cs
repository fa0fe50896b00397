using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The runbook's warnings that follow from the nodes' current versions.</summary>
internal static class VersionChecks
{
    /// <summary>The warnings that apply, most urgent first.</summary>
    public static IEnumerable<(string Name, string Text)> FindWarnings(RunbookRequest request, FleetSchedule plan)
    {
        Inventory inventory = plan.Inventory;
        if (Reverting(Role.Execution) is { Length: > 0 } earlyExecutors)
            yield return ("Upgraded too early",
                $"{NodesWithVerb(earlyExecutors)} {inventory.Target} or newer. "
                + "An execution node on the new version can diverge on any "
                + $"block before the height: the probability is {ChancePerHour(exposedShare: 1)} per hour "
                + "if the new rules change "
                + $"{request.ChangeText}. Compare it with the latest seal now, and then revert. If the height has "
                + "already passed, do not revert: finish with a rolling upgrade.");
        if (plan.Boundary is { } boundary && boundary.CompareTo(inventory.Target) != 0)
            yield return ("Version boundary", $"Set it to {boundary}, not {inventory.Target}. flow-go reads a build "
                + $"suffix as a pre-release, so a node on {boundary} would count as too old and stop again.");
        if (Reverting(Role.Verification) is { Length: > 0 } earlyVerifiers)
        {
            double shareAssignedToThem = Preparations
                .ChanceAllVerifiersAmong(earlyVerifiers.Count(node => node.Weight > 0),
                inventory.NodesOf(Role.Verification).Count(node => node.Weight > 0));
            string chunks = shareAssignedToThem switch
            {
                >= 1 => "every chunk is",
                > 0.5 => $"{Preparations.Percent(shareAssignedToThem)} of chunks are",
                _ => FormattableString.Invariant($"1 chunk in {1 / shareAssignedToThem:N0} is"),
            };
            yield return ("Verification nodes upgraded early",
                $"{NodesWithVerb(earlyVerifiers)} {inventory.Target} or newer. Until they revert, {chunks} assigned to "
                + "them alone. If the new rules change such a chunk, sealing halts: the probability is "
                + $"{ChancePerHour(shareAssignedToThem)} per hour.");
        }
        else if (request.Strategy is ByHeight
            && inventory.NodesOf(Role.Verification).Except(inventory.OlderNodes)
                .ToArray() is { Length: > 0 } keptVerifiers)
        {
            yield return ("Verification nodes upgraded early",
                $"{NodesWithVerb(keptVerifiers)} {inventory.Target} or newer. " + (request.RequiresApprovals
                    ? "Sealing can halt if three verification nodes run the wrong version, so upgrade no other before "
                        + "the time in the table."
                    : "Until the height, such a node reports a chunk fault for each chunk that the release changes."));
        }

        if (!plan.IsDowngrade && inventory.NodesLeftBehind.ToArray() is { Length: > 0 } leftBehind)
            yield return ("Missed the last upgrade",
                $"{NodesWithVerb(leftBehind)} a version older than {inventory.CommonVersion}. Confirm that "
                    + "their operators receive the announcements.");

        NodeSpec[] Reverting(Role role) => [.. plan.NodesIn(StepKind.Revert).Where(node => node.Role == role)];

        // The chance that at least one exposed chunk changes within an hour, if changes are a Poisson process.
        string ChancePerHour(double exposedShare) => Preparations.Percent(
            1 - Math.Exp(
                -3600 * Preparations.ChunksPerSecond(request, request.Clusters) * exposedShare
                    * request.ShareOfAllChunks));
    }

    /// <summary>The start of a sentence, such as "execution-001 (acme) runs".</summary>
    private static string NodesWithVerb(NodeSpec[] nodes) =>
        Words.List([.. nodes.Select(node => $"{node.Name} ({node.Operator})")])
            + (nodes.Length == 1 ? " runs" : " run");
}
