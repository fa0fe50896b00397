using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Planning;
using static System.FormattableString;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The runbook's text on the execution nodes' turns in a rolling upgrade or downgrade. In an upgrade, each
/// node runs for a while (the soak) before the next follows, and that time decides which bugs the plan finds.</summary>
internal static class RollingText
{
    public const string OrderHeading = "In which order do execution nodes restart?";

    /// <summary>Which bugs the soak finds in the window.</summary>
    public static IEnumerable<(string Name, string Text)> DescribeCoverage(RunbookRequest request, RollingTimes times)
    {
        string window = FormatDuration(request.Window);
        double chunks = times.Plan.Soak.TotalSeconds * times.ChunksPerSecond;
        string coverage =
            Invariant($"A soak of {FormatDuration(times.Plan.Soak)} has about {chunks:N0} chunks. With 98 % ")
            + "probability, it finds a bug that affects "
            + $"{FormatShare(times.Plan.SmallestDetectedShare(times.ChunksPerSecond))} of "
            + "them at random. It can miss a rarer bug, or one that needs a longer uptime or a periodic job. Such a "
            + "bug can halt the network, or get an incorrect result sealed.";
        string windowWarning = times.RequestedPlan is { } wanted && wanted != times.Plan
            ? $"{window} is too short to find a bug in {ProcedureComparison.FormatMillionths(request.BugShare!.Value)} "
                + $"of chunks, which needs a window of {FormatDuration(times.LengthOf(wanted))}. "
            : "";
        yield return ("Which bugs the plan finds", windowWarning + coverage);
        if (WhyUnprotected(request.Inventory) is { } why) yield return ("Finding a bug may not prevent a halt", why);
    }

    /// <summary>A share in percent, rounded up to two significant digits, so that it does not promise to find a rarer
    /// bug.</summary>
    public static string FormatShare(double share)
    {
        (decimal percent, decimal lastDigit) = (100 * (decimal)share, 1);
        while (percent < 10 * lastDigit) lastDigit /= 10;
        return Invariant($"{Math.Ceiling(percent / lastDigit) * lastDigit:0.##########} %");
    }

    /// <summary>A duration to the minute, as in <c>2 days 3 h 5 min</c>.</summary>
    public static string FormatDuration(SimDuration time)
    {
        var span = TimeSpan.FromSeconds(time.TotalSeconds);
        if (span.Days < 2) return Words.Time(time);
        double restSeconds = (span - TimeSpan.FromDays(span.Days)).TotalSeconds;
        return Words.Count(span.Days, "day") + (restSeconds > 0 ? $" {Words.Time(restSeconds)}" : "");
    }

    /// <summary>The section with every execution node's turn.</summary>
    public static SheetPart TurnsSection(RunbookRequest request, FleetSchedule plan, PlanStep step)
    {
        ExecutionTurns turns = step.Turns!;
        string timeBasis = request.At is null ? "time after the start" : "UTC";
        string Time(SimDuration at) => request.At is null ? FormatDuration(at) : request.Clock.Time(at);
        IReadOnlyList<string> Row(NodeSpec node, int turn)
        {
            SimDuration from = turns.TurnLength.Times(turn);
            string[] nodeCells = [Invariant($"{turn + 1}"), node.Name, node.Operator];
            return turns.SoakPlan is null ? [.. nodeCells, Time(from + turns.RestartTime)]
                : [.. nodeCells, Time(from), Time(from + turns.RestartTime), Time(from + turns.TurnLength)];
        }

        string[] timeHeadings = turns.SoakPlan is null ? [$"Caught up by ({timeBasis})"]
            : [$"Restart not before ({timeBasis})", "Caught up by", "End of the turn"];
        SheetPart part = new(OrderHeading, DescribeOrder(step, turns))
        {
            Table = [["Turn", "Node", "Operator", .. timeHeadings],
                .. turns.SplitIntoTurns(step.Nodes).SelectMany((nodes, turn) => nodes.Select(node => Row(node, turn)))],
        };
        return turns.SoakPlan is { } rolling
            ? part with { Steps = [.. RollingSteps.UpgradeTurnSteps(request, rolling)] }
            : part with { Steps = [.. RollingSteps.DowngradeTurnSteps(plan, request.RestartRule)] };
    }

    /// <summary>Why a bug can halt the network although the soak finds it; null if it cannot.</summary>
    private static string? WhyUnprotected(Inventory inventory)
    {
        NodeSpec[] executors = [.. inventory.NodesOf(Role.Execution).Where(node => node.Weight > 0)];
        if (executors.Length == 2) return "A seal needs both execution nodes, so sealing halts if one diverges.";
        NodeSpec[] alreadyUpgraded = [.. executors.Except(inventory.OlderNodes)];
        return alreadyUpgraded.Length == 0 ? null
            : "That needs a soak in which only one execution node has the release, and it is already on "
                + $"{Words.Nodes(alreadyUpgraded)}. Begin only after a full soak there, and HEALTHY. The simulated "
                + "bugs assume that there was no such soak.";
    }

    private static string DescribeOrder(PlanStep step, ExecutionTurns turns)
    {
        if (turns.SoakPlan is not null) return "One at a time in the whole network, each on the coordinator's word.";
        string condition = $"two nodes on {step.Version} are HEALTHY";
        return turns.SingleNodeTurns == 0 ? $"All together, on the coordinator's word, once {condition}."
            : $"One at a time until {condition}, and then all others together. The coordinator calls each turn.";
    }
}
