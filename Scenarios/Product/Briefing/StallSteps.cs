using FlowSim.Analysis.Report.Page;

namespace FlowSim.Scenarios.Briefing;

/// <summary>The sections that lead from a stall or a failed node to its repair.</summary>
internal static class StallSteps
{
    public const string Question = "What if a node fails, or the network stalls?";
    public const string GoThere = $"Go to '{Question}'";
    public const string WaitOrGo = $"Repeat the check while LAGGING improves, or else go to '{Question}'";
    public const string Comparing = "Compare the unsealed results";

    public static SheetPart[] Parts(BriefOrder order, IReadOnlyList<Outcome> outcomes) =>
    [
        new(Question, "Change no software until the coordinator has chosen a repair.")
        {
            Steps =
            [
                new("Report", Who.All, "Send each node's output to the coordinator, and say which are restarting.",
                    NodeScripts.State, "In a stall, execution nodes add their first unsealed and their newest result.",
                    "If the node has exited or lacks --admin-addr, send the end of its log."),
                new(Comparing, "execution operators, in a stall",
                    "The coordinator sends you every other node's 'newest result'. Use each as RESULT.",
                    NodeScripts.Result, "AGREES, or LAGGING for a block that your node has not executed.",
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
                .. Trouble.Of(order, outcomes)
                    .Select(one => (string[])[one.Cause.Seen(order), one.Cause.Remedy(order)]),
                [
                    "Anything else", $"Call {order.Contact ?? BriefSheet.Blank}, who may order all nodes to "
                        + $"{RepairSteps.Names(IncidentCause.Unknown)}. If two repairs fail, "
                        + $"{RepairSteps.Names(IncidentCause.RepairFailed)}.",
                ],
            ],
        },
        new("How to repair?", "Take only the steps that the coordinator announces. In a stall, do not wait for "
            + "HEALTHY until the execution nodes run again. 'util' is flow-go's cmd/util. "
            + "PROTOCOL_DIR, CHUNK_DIR and TRIE_DIR are your --datadir, --chunk-data-pack-dir and --triedir.")
        { Steps = [.. RepairSteps.For(order)] },
    ];
}
