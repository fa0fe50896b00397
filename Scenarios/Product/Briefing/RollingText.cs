using FlowSim.Analysis.Report.Page;
using FlowSim.Scenarios.Planning;
using static System.FormattableString;

namespace FlowSim.Scenarios.Briefing;

/// <summary>The instructions of a rolling upgrade or downgrade that concern its execution nodes.</summary>
/// <remarks>The admin commands are in flow-go's admin/commands/storage, and the metrics in its module/metrics.
/// </remarks>
internal static class RollingText
{
    /// <summary>The script that compares a node's own result with the seal. It is saved beside the runbook.</summary>
    public const string Script = "compare-result.sh";

    public const string Comparison = $"sh {Script} http://localhost:9002";

    public const string Order = "In which order do execution nodes restart?";
    public const string CompareFirst = "First, which execution nodes have diverged?";

    private const string Compare = "Compare", ByHand = "To compare without the script";

    private static readonly string CaughtUp = $"A node has caught up when its {RestartRule.CaughtUp(Role.Execution)}.";

    private const string Answers = "The script waits up to a minute for a new seal, and prints its height. A node that "
        + "hangs or lags gives UNKNOWN: try again, and then call. While sealing is stalled, no node gives MATCH. One "
        + "then counts as matching if it 'agrees with the seal' at the network's last sealed height.";

    private static readonly (string, string) ByHandStep = (ByHand, "Send this command to the execution node, with "
        + "'read-seals' and the block 'final'. The BlockHeight under LastSeal must be the network's current sealed "
        + "height. Send 'read-seals' again, with that answer's SealID as 'seal' instead of 'block'. Then send the "
        + "command as printed, with the seal's BlockID. The ID in the answer must equal the seal's ResultID.");

    private static readonly Dictionary<string, string> Commands = new(StringComparer.Ordinal)
    {
        [Compare] = Comparison,
        [ByHand] = PrecautionText.Admin("read-results", """{"block": "BLOCK_ID"}"""),
    };

    /// <summary>What operators must know to run the script, if no other section says it.</summary>
    public static (string Name, string Text)[] AboutScript =>
        [("The script", $"It needs {PrecautionText.AdminFlag}. {Answers}"), PrecautionText.AdminPort];

    /// <summary>Which bugs the soak finds in the window.</summary>
    public static IEnumerable<(string Name, string Text)> Reach(BriefOrder order, RollingTimes times)
    {
        string window = Exact(order.Window);
        double chunks = times.Plan.Soak.TotalSeconds * times.ChunksPerSecond;
        string finds = Invariant($"A soak of {Exact(times.Plan.Soak)} has about {chunks:N0} chunks. With 98 % ")
            + $"probability, it finds a bug that affects {Share(times.Plan.ShareFound(times.ChunksPerSecond))} of "
            + "them at random. It can miss a rarer bug, or one that needs a longer uptime or a periodic job. Such a "
            + "bug can halt the network, or get an incorrect result sealed.";
        string missed = times.Wanted is { } wanted && wanted != times.Plan
            ? $"{window} is too short to find a bug in {ProcedureComparison.Percent(order.BugShare!.Value)} of "
                + $"chunks, which needs a window of {Exact(times.LengthOf(wanted))}. "
            : "";
        yield return ("Which bugs the plan finds", missed + finds);
        if (Unprotected(order.Inventory) is { } why) yield return ("Finding a bug may not prevent a halt", why);
    }

    /// <summary>A share, rounded up to two digits, so that it promises no more than is found.</summary>
    public static string Share(double share)
    {
        (decimal percent, decimal unit) = (100 * (decimal)share, 1);
        while (percent < 10 * unit) unit /= 10;
        return Invariant($"{Math.Ceiling(percent / unit) * unit:0.##########} %");
    }

    /// <summary>A duration to the minute, as in <c>2 days 3 h 5 min</c>.</summary>
    public static string Exact(SimDuration time)
    {
        var span = TimeSpan.FromSeconds(time.TotalSeconds);
        if (span.Days < 2) return Words.Time(time);
        double rest = (span - TimeSpan.FromDays(span.Days)).TotalSeconds;
        return Words.Count(span.Days, "day") + (rest > 0 ? $" {Words.Time(rest)}" : "");
    }

    /// <summary>The section with every execution node's turn.</summary>
    public static SheetPart Turns(BriefOrder order, FleetSchedule plan, PlanStep step)
    {
        ExecutionTurns turns = step.Turns!;
        string unit = order.At is null ? "time after the start" : "UTC";
        string Time(SimDuration at) => order.At is null ? Exact(at) : order.Clock.Time(at);
        IReadOnlyList<string> Row(NodeSpec node, int turn)
        {
            SimDuration from = turns.Length.Times(turn);
            string[] who = [Invariant($"{turn + 1}"), node.Name, node.Operator];
            return turns.Plan is null ? [.. who, Time(from + turns.Restart)]
                : [.. who, Time(from), Time(from + turns.Restart), Time(from + turns.Length)];
        }

        string[] heads = turns.Plan is null ? [$"Caught up by ({unit})"]
            : [$"Restart not before ({unit})", "Caught up by", "Compare"];
        SheetPart part = new(Order, Pace(step, turns))
        {
            Table = [["Turn", "Node", "Operator", .. heads],
                .. turns.Of(step.Nodes).SelectMany((nodes, turn) => nodes.Select(node => Row(node, turn)))],
        };
        return turns.Plan is { } rolling
            ? part with { Points = [.. UpgradeSteps(order, plan, rolling)], Commands = Commands }
            : part with { Points = [.. DowngradeSteps(plan)] };
    }

    /// <summary>The section with which a downgrade begins.</summary>
    public static SheetPart BeforeDowngrade(FleetSchedule plan, bool isSpork) =>
        BeforeLeaving(plan.Abandoned, plan.Inventory.To, $"Assume that {plan.Abandoned} is faulty.", isSpork);

    /// <summary>The section with which an HCU begins if execution nodes run its release too early.</summary>
    public static SheetPart BeforeRevert(FleetSchedule plan)
    {
        string release = plan.Inventory.To.ToString();
        SheetPart part =
            BeforeLeaving(release, plan.Previous, $"{release} has executed blocks before the height.", isSpork: false);
        string spare = HasSpare(plan.Inventory) ? "Begin a batch only if two other execution nodes match. " : "";
        return part with { Points = [.. part.Points, ("Revert", $"{spare}Compare again afterwards. {CaughtUp}")] };
    }

    private static SheetPart BeforeLeaving(string faulty, Upgrades.SemanticVersion target, string why, bool isSpork)
    {
        (string, string) compare = (Compare, "Run this on every execution node, whatever its version, and report the "
            + "answer to the coordinator. It needs the node's --admin-addr. If a node lacks that flag, or keeps "
            + "exiting, stop it and run 'util find-inconsistent-result --datadir PROTOCOL_DIR' instead. Stop only one "
            + "working node at a time. If the tool prints 'no mismatch found', even as 'fatal', restart the node with "
            + $"{PrecautionText.AdminFlag}, and let it catch up before you stop another. {Answers}");
        (string, string)[] remedies = isSpork
            ? [("If a node differs", "Extract the root state only from a node that matches the last seal.")]
            :
            [
                ($"If a node that never ran {faulty} differs", $"Stop here, and call. Results of {faulty} may have "
                    + $"been sealed, and {target} cannot reproduce them. Keep the nodes that match the seal running, "
                    + "and roll back none."),
                ("If only other nodes differ", $"Roll them back at once, and re-execute with {target} (see 'To roll "
                    + "back'). They then skip their turn."),
            ];
        return new SheetPart(CompareFirst, $"{why} Reinstalling {target} repairs no diverged "
            + "node, because the node keeps its incorrect results and builds on them.")
        { Points = [compare, PrecautionText.AdminPort, ByHandStep, .. remedies], Commands = Commands };
    }

    /// <summary>Why a bug can halt the network although the soak finds it; null if it cannot.</summary>
    private static string? Unprotected(Inventory inventory)
    {
        NodeSpec[] all = [.. inventory.Of(Role.Execution).Where(node => node.Weight > 0)];
        if (all.Length == 2) return "A seal needs both execution nodes, so sealing halts if one diverges.";
        NodeSpec[] ahead = [.. all.Except(inventory.Older)];
        return ahead.Length == 0 ? null
            : "That needs a soak in which only one execution node has the release, and it is already on "
                + $"{Words.Nodes(ahead)}. Begin only after a full soak there, and a MATCH. The simulated bugs assume "
                + "that there was no such soak.";
    }

    private static string Pace(PlanStep step, ExecutionTurns turns)
    {
        if (turns.Plan is not null) return "One at a time in the whole network, each on the coordinator's word.";
        string trusted = $"two nodes on {step.Version} report MATCH";
        return turns.Alone == 0 ? $"All together, on the coordinator's word, once {trusted}."
            : $"One at a time until {trusted}, and then all others together. The coordinator calls each turn.";
    }

    private static IEnumerable<(string, string)> UpgradeSteps(BriefOrder order, FleetSchedule plan, RollingPlan rolling)
    {
        (var target, string soak) = (plan.Inventory.To, Exact(rolling.Soak));
        yield return ("Before the first turn", "Turn automatic upgrades off, and make sure that a crash or reboot does "
            + $"not start {target} before a node's turn. Every execution node needs {PrecautionText.AdminFlag}. Add "
            + "it at the backup, one node at a time. Then run the comparison on every execution node: all must match.");
        yield return PrecautionText.AdminPort;
        string spare = HasSpare(plan.Inventory)
            ? "Begin only if two other execution nodes have caught up and match the seal. " : "";
        yield return ("Restart", $"{spare}Start {target}, and report when the node has caught up. {CaughtUp}");
        yield return ("Soak", $"Let it run until its time to compare, and for at least {soak} after it has caught up. "
            + "If a turn ends late, all later times move by as much.");
        yield return (Compare, "At the end of each turn, run this on every execution node, whatever its version, and "
            + "report the answer. It compares the node's own result with the latest seal. A diverged node can follow "
            + $"new blocks and log no error. {Answers}");
        yield return ByHandStep;
        yield return ("Who stops the rollout", $"The coordinator ({order.Contact ?? BriefSheet.Blank}) calls the next "
            + "turn only after a MATCH from every execution node. The coordinator stops all roles if one "
            + "differs, if an upgraded node has exited or stays offline, or if over 100 finalized blocks are unsealed. "
            + "Without the coordinator's word, nobody restarts a node.");
        yield return ("If an upgraded node differs or exits", "Call at once. On the coordinator's word, roll it back, "
            + $"and re-execute with {order.AfterRepair}; see 'To repair in turn'. Reinstalling alone repairs no "
            + "diverged execution node. A node of another role needs only that version.");
        yield return ($"If a node that never ran {target} differs", "Call, and roll back no node until the coordinator "
            + $"names the version: {target}'s results may have been sealed.");
    }

    private static IEnumerable<(string, string)> DowngradeSteps(FleetSchedule plan)
    {
        yield return ("Do not wait", $"Restart with {plan.Inventory.To} as soon as your turn is called, without a "
            + $"soak. While two execution nodes run {plan.Abandoned}, its bug can halt the network. {CaughtUp}");
        yield return ("Compare again", "Do so once the node has caught up, as it may have diverged while it waited. "
            + "If it differs or exits, roll it back. If it then differs again, pause the downgrade and call: results "
            + $"of {plan.Abandoned} may have been sealed.");
        if (!HasSpare(plan.Inventory)) yield break;
        yield return ("Keep sealing live", "Begin a turn only if two other nodes run and match the seal. If a node is "
            + "being rolled back, that can mean waiting for it.");
    }

    /// <summary>Whether sealing can do without one execution node.</summary>
    private static bool HasSpare(Inventory inventory) =>
        inventory.Of(Role.Execution).Count(node => node.Weight > 0) > 2;
}
