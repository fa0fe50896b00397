using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The runbook's warnings that follow from the nodes' current versions.</summary>
internal static class VersionChecks
{
    /// <summary>The warnings that apply, most urgent first.</summary>
    public static IEnumerable<(string Name, string Text)> Select(RunbookRequest request, FleetSchedule plan)
    {
        Inventory inventory = plan.Inventory;
        if (Reverting(Role.Execution) is { Length: > 0 } early)
            yield return ("Upgraded too early",
                $"{NodesRun(early)} {inventory.To} or newer. An execution node on the new version can diverge on any "
                + $"block before the height: the probability is {PerHour(exposed: 1)} per hour if the new rules change "
                + $"{request.Change}. Compare it with the latest seal now, and then revert. If the height has already "
                + "passed, do not revert: finish with a rolling upgrade.");
        if (plan.Boundary is { } boundary && boundary.CompareTo(inventory.To) != 0)
            yield return ("Version boundary", $"Set it to {boundary}, not {inventory.To}. flow-go reads a build "
                + $"suffix as a pre-release, so a node on {boundary} would count as too old and stop again.");
        if (Reverting(Role.Verification) is { Length: > 0 } verifiers)
        {
            double share = Preparations.AllAmong(verifiers.Count(node => node.Weight > 0),
                inventory.NodesOf(Role.Verification).Count(node => node.Weight > 0));
            string chunks = share switch
            {
                >= 1 => "every chunk is",
                > 0.5 => $"{Preparations.Percent(share)} of chunks are",
                _ => FormattableString.Invariant($"1 chunk in {1 / share:N0} is"),
            };
            yield return ("Verification nodes upgraded early",
                $"{NodesRun(verifiers)} {inventory.To} or newer. Until they revert, {chunks} assigned to them alone. "
                + "If the new rules change such a chunk, sealing halts: the probability is "
                + $"{PerHour(share)} per hour.");
        }
        else if (request.Strategy is ByHeight
            && inventory.NodesOf(Role.Verification).Except(inventory.Older).ToArray() is { Length: > 0 } few)
        {
            yield return ("Verification nodes upgraded early",
                $"{NodesRun(few)} {inventory.To} or newer. Sealing can halt "
                + "if three verification nodes run the wrong version, so upgrade no other before the time in the "
                + "table.");
        }

        if (!plan.IsDowngrade && inventory.LeftBehind.ToArray() is { Length: > 0 } old)
            yield return ("Missed the last upgrade",
                $"{NodesRun(old)} a version older than {inventory.CommonVersion}. Confirm that "
                    + "their operators receive the announcements.");

        NodeSpec[] Reverting(Role role) => [.. plan.Nodes(StepKind.Revert).Where(node => node.Role == role)];

        // The chance that at least one exposed chunk changes within an hour, if changes are a Poisson process.
        string PerHour(double exposed) => Preparations.Percent(
            1 - Math.Exp(
                -3600 * Preparations.ChunksPerSecond(request, request.Clusters) * exposed * request.ShareOfAllChunks));
    }

    /// <summary>The start of a sentence, such as "execution-001 (acme) runs".</summary>
    private static string NodesRun(NodeSpec[] nodes) =>
        Words.List([.. nodes.Select(node => $"{node.Name} ({node.Operator})")])
            + (nodes.Length == 1 ? " runs" : " run");
}
