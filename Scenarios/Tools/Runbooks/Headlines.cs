using FlowSim.Analysis.Divergence;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>What opens a runbook, besides the risk: the downtime, and the nodes that are ahead of the plan.</summary>
internal static class Headlines
{
    public const string DowntimeLabel = "Expected downtime", IncorrectSealLabel = "Risk of incorrect seals";

    /// <summary>What a drain (execution nodes wait at the height while verifiers upgrade) costs if the release has a
    /// bug (Library/Studies/bug-plans.yaml), where all consensus nodes require approvals.</summary>
    public const string DrainTradeOff =
        "If the release has a bug that verifiers share, incorrect results are sealed for "
        + "good, without an alarm, because a drain leaves no old verifier to reject them. Flow's guide halts in some "
        + "of these cases instead. So first replay sealed blocks with the release, and explain every mismatch.";

    /// <summary>What protects a network in which some consensus nodes require no approvals.</summary>
    public const string UnverifiedSealing =
        "Some consensus nodes require no approvals, so verifiers cannot stop an incorrect seal. "
        + "An incorrect result that all execution nodes, or all but one, share is sealed for good. So first replay "
        + "sealed blocks with the release, and explain every mismatch.";

    /// <summary>Why an HCU can seal an incorrect result, and whether its drain is of use; empty if old verifiers may
    /// stop such a seal.</summary>
    public static IEnumerable<(string Name, string Text)> DescribeSealing(RunbookRequest request) => request switch
    {
        { Drains: true, RequiresApprovals: true } => [(IncorrectSealLabel, DrainTradeOff)],
        { Drains: true } =>
        [
            (IncorrectSealLabel, UnverifiedSealing),
            ("Needless drain", "It prevents no halt on this network, and lengthens the pause. Leave out --procedure."),
        ],
        { Strategy: ByHeight, RequiresApprovals: false } => [(IncorrectSealLabel, UnverifiedSealing)],
        _ => [],
    };

    /// <summary>How long sealing is delayed as planned, and in each variant that stands for a choice of the operators,
    /// such as restarting by script.</summary>
    /// <param name="outcomes">The simulated scenarios' outcomes, the plan's first.</param>
    /// <param name="haltProbability">The probability of a halt; 0 if there is no estimate.</param>
    public static string DescribeDowntime(RunbookRequest request, IReadOnlyList<RunbookResult> outcomes,
        double haltProbability)
    {
        if (request.CompressionFactor > 1)
            return $"Compressed runs give no median. Longest stall of sealing: {outcomes[0].LongestSealingStall}.";
        string[] delays = [.. outcomes.Where((result, i) => i == 0 || result.Scenario.OperatorChoice.Length > 0)
            .Select(DescribeDelay)];
        double expectedHaltSeconds = haltProbability * ProcedureStudy.AssumedHaltLength.TotalSeconds;
        string text = $"Sealing is delayed {string.Join("; ", delays)} (median{(delays.Length > 1 ? "s" : "")}).";
        if (request.Strategy is ByHeight) text += $" {DescribeTransactionExpiry(request)}";
        if (haltProbability == 0) return text;
        return $"{text} A halt is assumed to last {Words.Time(ProcedureStudy.AssumedHaltLength)}, which at this risk "
            + $"is {(expectedHaltSeconds < 1 ? "less than 1 s" : Words.Time(expectedHaltSeconds))} per upgrade.";

        string DescribeDelay(
            RunbookResult outcome) => $"for {outcome.MedianText(DivergenceMetrics.SealingRecoveryTime)}"
            + (outcome.Scenario.OperatorChoice is [var first, .. var rest] ? $" {char.ToLowerInvariant(first)}{rest}"
                : "");
    }

    /// <summary>A sentence on how long sealing may pause while finalization stays live.</summary>
    public static string DescribeTransactionExpiry(RunbookRequest request) => FormattableString.Invariant(
        $"After about {request.ProfileLengths.SecondsOf(Access.AccessSpec.FlowGo.GreatestAge) / 60:0} min without a ")
        + "seal, "
        + "transactions that refer to the latest sealed block are refused.";

    /// <summary>The nodes that already run the release, and what they do; empty if there are none.</summary>
    public static IEnumerable<(string Name, string Text)> DescribeUpgradedNodes(FleetSchedule plan)
    {
        Inventory inventory = plan.Inventory;
        NodeSpec[] alreadyUpgraded = [.. inventory.Nodes.Except(inventory.OlderNodes)];
        if (alreadyUpgraded.Length == 0 || plan.IsDowngrade) yield break;
        NodeSpec[] reverting = [.. alreadyUpgraded.Intersect(plan.NodesIn(StepKind.Revert))];
        NodeSpec[] kept = [.. alreadyUpgraded.Except(plan.Steps.SelectMany(step => step.Nodes))];
        NodeSpec[] comparing = [.. kept.Where(node => plan.StepWithTurns is not null && node.Role == Role.Execution)];
        (NodeSpec[] Nodes, string Action)[] groups =
        [
            (reverting, $"return to {plan.PreviousVersion} first"), (comparing, "check at the end of every turn"),
            ([.. kept.Except(comparing)], "no upgrade needed"),
            ([.. alreadyUpgraded.Except(reverting).Except(kept)], "follow the table all the same"),
        ];
        IEnumerable<string> sentences = groups.Where(group => group.Nodes.Length > 0).Select(group =>
            $"{Words.List([.. group.Nodes.Select(node => $"{node.Name} ({node.Operator})")])}: {group.Action}.");
        string orNewer = inventory.NewerNodes.Count > 0 ? " or newer" : "";
        yield return ($"Already on {inventory.Target}{orNewer}", string.Join(' ', sentences));
    }
}
