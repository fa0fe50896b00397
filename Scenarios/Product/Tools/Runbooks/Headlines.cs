using FlowSim.Analysis.Divergence;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>What opens a runbook, besides the risk: the downtime, and the nodes that are ahead of the plan.</summary>
internal static class Headlines
{
    public const string Downtime = "Expected downtime", Bug = "Risk of incorrect seals";

    /// <summary>What a drain (execution nodes wait at the height while verifiers upgrade) costs if the release has a
    /// bug (Library/Studies/bug-plans.yaml). Every page that prescribes a drain includes this text.</summary>
    public const string DrainTrade = "If the release has a bug that verifiers share, incorrect results are sealed for "
        + "good, without an alarm, because a drain leaves no old verifier to reject them. Flow's guide halts in some "
        + "of these cases instead. So first replay sealed blocks with the release, and explain every mismatch.";

    /// <summary>How long sealing is delayed as planned, and in each variant that stands for a choice of the operators,
    /// such as restarting by script.</summary>
    /// <param name="outcomes">The simulated scenarios' outcomes, the plan's first.</param>
    /// <param name="halts">The probability of a halt; 0 if there is no estimate.</param>
    public static string DowntimeOf(RunbookRequest request, IReadOnlyList<RunbookResult> outcomes, double halts)
    {
        if (request.Factor > 1)
            return $"Compressed runs give no median. Longest stall of sealing: {outcomes[0].LongestSealingStall}.";
        string[] delays = [.. outcomes.Where((result, i) => i == 0 || result.Scenario.Choice.Length > 0).Select(Delay)];
        double added = halts * ProcedureStudy.Outage.TotalSeconds;
        string text = $"Sealing is delayed {string.Join("; ", delays)} (median{(delays.Length > 1 ? "s" : "")}).";
        if (request.Strategy is ByHeight) text += $" {Expiry(request)}";
        if (halts == 0) return text;
        return $"{text} A halt is assumed to last {Words.Time(ProcedureStudy.Outage)}, which at this risk is "
            + $"{(added < 1 ? "less than 1 s" : Words.Time(added))} per upgrade.";

        string Delay(RunbookResult outcome) => $"for {outcome.MedianText(DivergenceMetrics.SealingNormalAfter)}"
            + (outcome.Scenario.Choice is [var first, .. var rest] ? $" {char.ToLowerInvariant(first)}{rest}" : "");
    }

    /// <summary>A sentence on how long sealing may pause while finalization stays live.</summary>
    public static string Expiry(RunbookRequest request) => FormattableString.Invariant(
        $"After about {request.Lengths.SecondsOf(Access.AccessSpec.FlowGo.GreatestAge) / 60:0} min without a seal, ")
        + "transactions that refer to the latest sealed block are refused.";

    /// <summary>The nodes that already run the release, and what they do; empty if there are none.</summary>
    public static IEnumerable<(string Name, string Text)> Upgraded(FleetSchedule plan)
    {
        Inventory inventory = plan.Inventory;
        NodeSpec[] ahead = [.. inventory.Nodes.Except(inventory.Older)];
        if (ahead.Length == 0 || plan.IsDowngrade) yield break;
        NodeSpec[] reverting = [.. ahead.Intersect(plan.Nodes(StepKind.Revert))];
        NodeSpec[] kept = [.. ahead.Except(plan.Steps.SelectMany(step => step.Nodes))];
        NodeSpec[] comparing = [.. kept.Where(node => plan.InTurns is not null && node.Role == Role.Execution)];
        (NodeSpec[] Nodes, string Action)[] groups =
        [
            (reverting, $"return to {plan.Previous} first"), (comparing, "check at the end of every turn"),
            ([.. kept.Except(comparing)], "no upgrade needed"),
            ([.. ahead.Except(reverting).Except(kept)], "follow the table all the same"),
        ];
        IEnumerable<string> sentences = groups.Where(group => group.Nodes.Length > 0).Select(group =>
            $"{Words.List([.. group.Nodes.Select(node => $"{node.Name} ({node.Operator})")])}: {group.Action}.");
        string orNewer = inventory.Newer.Count > 0 ? " or newer" : "";
        yield return ($"Already on {inventory.To}{orNewer}", string.Join(' ', sentences));
    }
}
