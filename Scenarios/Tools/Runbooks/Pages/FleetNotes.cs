using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>What the coordinator must know of a plan that was written from a node list: why it has its procedure, what
/// its soak finds, and which nodes have unusual versions.</summary>
internal static class FleetNotes
{
    public static IEnumerable<(string Name, string Text)> FindAll(RunbookRequest request) =>
        OfProcedure(request).Concat(OfSchedule(request)).Concat(OfVersions(request));

    private static IEnumerable<(string, string)> OfProcedure(RunbookRequest request)
    {
        if (request.ReplaySummary is { } measured) yield return ("Release", measured);
        if (request.Comparison is { } comparison) yield return ("Procedure", comparison.Summary);
        if (request is { Strategy: ByHeight, Timing.Drains: true, RequiresApprovals: false })
            yield return ("Needless drain", "It prevents no halt on this network, and lengthens the pause.");
        if (request.Strategy is ByProtocolVersion)
            yield return ("May governance set the view today", new LateNodes(request).Verdict);
    }

    private static IEnumerable<(string, string)> OfSchedule(RunbookRequest request)
    {
        if (request.Strategy is not NodeByNode) yield break;
        string window = Clock.FormatDuration(request.Window);
        if (request.Plan.End > request.Window)
        {
            yield return ("Window", $"Allow {Clock.FormatDuration(request.Plan.End)}, not {window}. Keep every wait "
                + "and every limit all the same.");
        }

        if (NodeByNode.RollingTimesOf(request) is not { } times) yield break;
        string shortfall = times.RequestedPlan is { } wanted && wanted != times.Plan
            ? $" {Scalars.Percent.TextOf(request.BugShare!.Value)} needs a window of "
                + $"{Clock.FormatDuration(times.LengthOf(wanted))}." : "";
        yield return ("Soak", $"With 98% probability, {Clock.FormatDuration(times.Plan.Soak)} finds a bug in "
            + $"{FormatShare(times.Plan.SmallestDetectedShare(times.ChunksPerSecond))} of chunks. It can miss a rarer "
            + $"one, or one that needs a longer uptime.{shortfall}");
    }

    private static IEnumerable<(string, string)> OfVersions(RunbookRequest request)
    {
        (Inventory inventory, FleetSchedule plan) = (request.Inventory, request.Plan);
        if (plan.IsDowngrade)
        {
            if (plan.StepWithTurns is not null)
                yield return ("No soak", $"Two execution nodes on {plan.PreviousVersion} can halt the network.");
            yield break;
        }

        NodeSpec[] ahead = [.. inventory.Nodes.Except(inventory.OlderNodes)];
        NodeSpec[] executors = [.. ahead.Where(node => node.Role is Role.Execution)];
        if (plan.NodesIn(StepKind.Revert).ToArray() is [_, ..] early)
        {
            yield return ("Upgraded too early", $"{Named(early)} must return to {plan.PreviousVersion} now; the runs "
                + "assume no harm until then. If the height has passed, finish with a rolling upgrade instead.");
        }
        else if (executors.Length > 0 && plan.StepWithTurns is not null)
        {
            yield return ("Already upgraded", $"Begin only after a full soak, and HEALTHY, on {Named(executors)}.");
        }

        if (request is { Strategy: ByHeight, RequiresApprovals: true } && ahead.Except(plan.NodesIn(StepKind.Revert))
            .Where(node => node.Role is Role.Verification).ToArray() is [_, ..] verifiers)
            yield return ("Early verifiers", $"Upgrade none early besides {Named(verifiers)}: three can halt sealing.");
        if (request.Strategy is AfterHeight)
            yield return ("Height", "It is taken to have passed, as no execution or verification node is older.");
        if (plan.KeptNewer.Select(entry => entry.Node).ToArray() is [_, ..] newer)
            yield return ("Newer", $"The plan keeps {Named(newer)}, and assumes that they match {inventory.Target}.");
        if (inventory.NodesLeftBehind.ToArray() is [_, ..] behind)
            yield return ("Missed the last upgrade", $"Confirm that announcements reach {Named(behind)}.");
        if (inventory.BuildSuffixes.Count == 0) yield break;
        yield return ("Build suffixes", "Each node keeps its own, such as "
            + $"{inventory.BuildSuffixes.Values.Min(StringComparer.Ordinal)}."
            + (plan.Boundary is { } boundary && boundary.CompareTo(inventory.Target) != 0
                ? $" flow-go reads them as pre-releases, so the boundary is {boundary}, not {inventory.Target}." : ""));
    }

    private static string Named(NodeSpec[] nodes) =>
        Words.List([.. nodes.Select(node => $"{node.Name} ({node.Operator})")]);

    /// <summary>Rounds up to two significant digits, so that it does not promise to find a rarer bug.</summary>
    private static string FormatShare(double share)
    {
        (decimal percent, decimal lastDigit) = (100 * (decimal)share, 1);
        while (percent < 10 * lastDigit) lastDigit /= 10;
        return Invariant($"{Math.Ceiling(percent / lastDigit) * lastDigit:0.##########}%");
    }
}
