using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The runbook's three sections for a stall or a failed node: what operators report, which repair fits each
/// symptom, and the repair steps.</summary>
internal static class StallSteps
{
    public const string Heading = "What if a node fails, or the network stalls?";
    public const string GoToStallSection = $"Go to '{Heading}'";
    public const string CompareResultsStep = "Compare the unsealed results";
    public const string NoTransactionsSymptom = "Blocks are sealed, but new transactions are not.";

    public static SheetPart[] Sections(RunbookRequest request, IReadOnlyList<RunbookResult> outcomes) =>
    [
        new(Heading, "Change no software until the coordinator has chosen a repair.")
        {
            Steps =
            [
                new("Report", Actor.All, "Send each node's output to the coordinator, and say which are restarting. "
                        + $"From a verification node's log, add the lines with {NodeScripts.FaultLines}.",
                    NodeScripts.StateCommand,
                    "In a stall, execution nodes add their first unsealed and their newest result.",
                    "If the node has exited or lacks --admin-addr, send the end of its log."),
                new(CompareResultsStep, "execution operators, in a stall",
                    "The coordinator sends you every other node's 'newest result'. Use each as RESULT.",
                    NodeScripts.ResultCommand, "AGREES, or LAGGING for a block that your node has not executed.",
                    "Report it. DISAGREES does not say which node is right, and neither does a majority."),
            ],
            IsOnNewSheet = true,
        },
        new("Which repair?", "If no results differ, first wait for nodes that are still starting. The coordinator "
            + "announces each step, once all nodes have finished the previous one.")
        {
            Table =
            [
                ["Symptom", "Steps, in order"],
                [
                    $"A consensus node exits with '{CommonSteps.MissingKeyLogLine}'.",
                    $"Change no version. Go to '{CommonSteps.StartWithoutKeyStep}'.",
                ],
                .. NotVotingRow(request), .. LostTransactionsRow(request),
                .. FailureCause.FindAll(request, outcomes)
                    .Select(failureCause =>
                        (string[])[failureCause.Cause.DescribeSymptom(request), failureCause.Cause.Remedy(request)]),
                [
                    "Anything else", $"Call {request.Contact ?? BriefSheet.Blank}, who may order all nodes to "
                        + $"{RepairSteps.ListStepNames(IncidentCause.Unknown)}. If two repairs fail, "
                        + $"{RepairSteps.ListStepNames(IncidentCause.RepairFailed)}.",
                ],
            ],
        },
        new("How to repair?", "Take only the steps that the coordinator announces. In a stall, do not wait for "
            + "HEALTHY until the execution nodes run again. While sealing is live, every step has the conditions of "
            + "'Repair in turn'. If offline nodes or missing keys rule out a step's stops, the coordinator announces "
            + "a stall, and has one node stop at a time. Use the 'util' of the version that the node ran last. "
            + "PROTOCOL_DIR, CHUNK_DIR and TRIE_DIR are your --datadir, --chunk-data-pack-dir and --triedir.")
        { Steps = [.. RepairSteps.OfferedSteps(request)] },
    ];

    /// <summary>The row for a version on which consensus nodes do not vote; none unless the plan installs one.
    /// </summary>
    private static IEnumerable<string[]> NotVotingRow(RunbookRequest request)
    {
        if (request.Plan.RestartingNodes(Role.Consensus).Count == 0) yield break;
        string returnVersion = VersionToReturnTo(request);
        yield return
        [
            $"A consensus node on {request.Inventory.Target} {NodeScripts.NotVotingPhrase}, or finalization has halted "
                + "since such nodes restarted, and none has exited.",
            $"Stop the rollout. Return each node that does not vote to {returnVersion}. After a halt, return every "
                + $"{(request.Plan.IsDowngrade ? "downgraded" : "upgraded")} consensus node to {returnVersion}. If "
                + "they still do not vote, check their network, clock and weight.",
        ];
    }

    /// <summary>The row for a version that loses transactions before they reach a block; none unless the plan restarts
    /// access, collection or consensus nodes.</summary>
    private static IEnumerable<string[]> LostTransactionsRow(RunbookRequest request)
    {
        Role[] roles = [.. ((Role[])[Role.Access, Role.Collection, Role.Consensus])
            .Where(role => request.Plan.RestartingNodes(role).Count > 0)];
        if (roles.Length == 0) yield break;
        string nodes = $"{Words.List([.. roles.Select(NodesFormat.NameOf)])} nodes";
        string revert = $"Stop the rollout. Return the restarted {nodes} to {VersionToReturnTo(request)}, one at a time"
            + $"{(roles.Length > 1 ? " and in that order" : "")}, until transactions are sealed."
            + (roles.Contains(Role.Consensus) ? StopText.BeaconKeyRule(request.RestartRule) : "");
        string remedy = revert;
        if (request.Strategy is ByHeight or AfterHeight)
            remedy = "Restart no access node that still runs, and ask for a fixed release. "
                + "Do not roll back the upgrade.";
        else if (request.Plan.IsDowngrade)
            remedy = $"If that began before the downgrade, continue with the {nodes}. If it began later: {revert}";
        yield return [NoTransactionsSymptom, remedy];
    }

    /// <summary>The version to which a rollout's nodes return.</summary>
    private static string VersionToReturnTo(RunbookRequest request) =>
        request.Plan.IsDowngrade ? request.Plan.AbandonedVersions : request.VersionAfterRepair;
}
