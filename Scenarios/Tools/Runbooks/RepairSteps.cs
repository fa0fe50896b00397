using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Planning;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The steps of a repair, as the runbook words them: each has a name, who acts, the action, the command (or
/// null), the expected result, and what to do otherwise. <see cref="Runbook.StepsFor"/> determines each cause's steps
/// and their order, for simulated operators too.</summary>
/// <remarks>The tools and their output are in flow-go's cmd/util/cmd. None makes a node verify a chunk again.</remarks>
internal static class RepairSteps
{
    public const string EmergencySealStep = "seal without approvals";
    public const string FindMismatchCommand = "util find-inconsistent-result --datadir PROTOCOL_DIR";

    /// <summary>What a consensus node logs as it stores the evidence of an execution fork, and at each later start.
    /// </summary>
    public const string ForkLogLine = "inconsistent seals for the same block";

    private const string RestoreBackupAdvice = "Restore a backup from before the fault, and wait for 'Re-execute'.";

    /// <summary>Both results of a fork keep their receipts, which is all that such a node needs for a seal.</summary>
    private const string RepeatedForkAdvice = " A node that requires no approvals would find the same fork again, so "
        + $"start it with --{Format.ApprovalsFormat.RequiredKey} 1 until its finalized blocks are sealed.";

    /// <summary>Whether the runbook offers emergency sealing as a remedy.</summary>
    public static bool OffersEmergencySealing(RunbookRequest request) =>
        request is { Strategy: ByHeight, EmergencySealing: not true, RequiresApprovals: true };

    /// <summary>The steps that a runbook offers: first those for an unknown cause, in their order, then the repair in
    /// turn and emergency sealing, then all others.</summary>
    public static IEnumerable<SheetStep> OfferedSteps(RunbookRequest request) => Runbook.StepsFor(IncidentCause.Unknown)
        .Union([RunbookStep.RepairInTurn, RunbookStep.EmergencySeal]).Union(Enum.GetValues<RunbookStep>())
        .Where(step => step != RunbookStep.EmergencySeal || OffersEmergencySealing(request))
        .SelectMany(step => InstructionsFor(step, request));

    /// <summary>Lists a cause's recovery steps by name, as in <c>re-verify and finish</c>.</summary>
    public static string ListStepNames(IncidentCause cause) => ListStepNames(Runbook.StepsFor(cause));

    /// <summary>Lists by name the steps for a cause that keep a live chain sealing.</summary>
    public static string ListStepNamesWhileSealing(IncidentCause cause) =>
        ListStepNames(Runbook.StepsWhileSealing(cause));

    /// <summary>
    /// A sentence that lists a cause's named recovery steps, with a leading space; empty if there are none.
    /// </summary>
    public static string StepsSentence(IncidentCause cause) =>
        Runbook.StepsFor(cause).Any(step => NameOf(step) is not null) ? $" Steps: {ListStepNames(cause)}." : "";

    private static string ListStepNames(IEnumerable<RunbookStep> steps) =>
        Words.List([.. steps.Select(NameOf).OfType<string>()]);

    /// <summary>What follows a failed last check. A verifier may have been right to reject chunks, or have had the
    /// wrong version for them.</summary>
    public static string AfterLastCheck(RunbookRequest request) =>
        "A verification node that rejected chunks of a diverged "
        + $"node, or of the other version, '{NodeScripts.UnapprovedPhrase}' until it restarts. "
        + "Once those blocks are sealed, "
        + "restart such nodes one at a time on the coordinator's word, and call if one reports a new chunk fault."
        + $"{DescribeStopRule(request, Role.Verification)} Those that wait for this restart count as working. "
        + $"With any other node, repeat the check while LAGGING improves, or else go to '{StallSteps.Heading}'";

    /// <summary>When working nodes of some roles may stop, with a leading space.</summary>
    private static string DescribeStopRule(RunbookRequest request, params Role[] roles) =>
        string.Concat(roles.Select(role => $" {StopText.Condition(request.RestartRule, role)}"));

    /// <summary>Null for a step that depends on the versions, which the cause's remedy describes.</summary>
    private static string? NameOf(RunbookStep step) => step switch
    {
        RunbookStep.WithdrawRelease or RunbookStep.StartNodes => null,
        RunbookStep.RollBack => "roll back",
        RunbookStep.Reverify => "re-verify",
        RunbookStep.ClearForkEvidence => "clear the fork",
        RunbookStep.Reexecute => "re-execute",
        RunbookStep.Spork => "spork",
        RunbookStep.FinishUpgrade => "finish",
        RunbookStep.EmergencySeal => EmergencySealStep,
        RunbookStep.RepairInTurn => "repair in turn",
        _ => throw new ArgumentOutOfRangeException(nameof(step)),
    };

    /// <summary>Whether this is a rolling or protocol-version upgrade, in which no height says which version a block
    /// needs.</summary>
    /// <remarks><see cref="AfterHeight"/> derives from <see cref="NodeByNode"/> too, but is the end of an HCU, in which
    /// only access nodes restart.</remarks>
    public static bool IsRolling(RunbookRequest request) => request.Strategy is NodeByNode and not AfterHeight;

    private static string VersionFor(string block, RunbookRequest request) => IsRolling(request)
        ? $"{request.VersionAfterRepair}, unless the coordinator names another version"
        : $"the version for {block}, or its fix if the coordinator names one";

    private static SheetStep[] InstructionsFor(RunbookStep step, RunbookRequest request) => step switch
    {
        RunbookStep.RollBack => [.. RollBackSteps(request)],
        RunbookStep.Reverify => [new("Re-verify", Actor.Verification,
            "Start each node with --chunk-workers 10000, on a fresh copy of a --datadir backup that predates the first "
                + $"unsealed block. Use {VersionFor("that block", request)}.", NodeScripts.StateCommand,
            "Any answer but UNREACHABLE or UNKNOWN. Do not wait for approvals.", "Call.")],
        RunbookStep.ClearForkEvidence => [new("Clear the fork", Actor.Consensus,
            "In the epoch phase 'setup', first get governance's consent: this step then causes epoch fallback mode "
                + $"(EFM). Stop every consensus node once. If it has logged '{ForkLogLine}', run this. Start it again, "
                + "and restore its live settings. If finalization has halted, all nodes do so together. If it is live, "
                + $"they wait for the coordinator's word.{DescribeStopRule(request, Role.Consensus)}"
                + (request.RequiresApprovals ? "" : RepeatedForkAdvice),
            "util remove-execution-fork --datadir PROTOCOL_DIR",
            "'execution fork removed' or 'no execution fork was found', and the node stays up.",
            $"If it exits with '{ForkLogLine}', run this and start it again. After '{CommonSteps.MissingKeyLogLine}', "
                + $"go to '{CommonSteps.StartWithoutKeyStep}'. For anything else, call.")],
        RunbookStep.Reexecute => [new("Re-execute", Actor.Execution,
            "Start the nodes of the rollback, each after any ledger service has logged 'ledger ready'. Use "
                + $"{VersionFor("its next block", request)}.", NodeScripts.StateCommand,
            (request.Strategy is ByHeight ? "HEALTHY, or a node on the old version stops at the height." : "HEALTHY.")
                + " Loading the state takes minutes: wait for it before you repeat any step.",
            "After DIVERGED, copy the state of a node that matches the seal.")],
        RunbookStep.FinishUpgrade =>
            [new("Finish", Actor.All, DescribeFinish(request), NodeScripts.StateCommand, "HEALTHY.",
            AfterLastCheck(request))],
        RunbookStep.RepairInTurn => [new("Repair in turn", "execution and verification operators",
            "Roll back and re-execute each diverged node at once, also while you wait for a fix. Restart the others "
                + "that need another version or a rollback one at a time in each role."
                + DescribeStopRule(request, Role.Execution, Role.Verification), NodeScripts.StateCommand,
            "HEALTHY, before the next node stops.",
            "If sealing stops, take the steps for a stall.")],
        RunbookStep.EmergencySeal => [new("Seal without approvals", "one consensus operator",
            "This can seal an incorrect result for good. "
                + $"First have '{StallSteps.CompareResultsStep}' done: two execution "
                + "nodes must have unsealed results, none may print DISAGREES or DIVERGED, and none may have run the "
                + "wrong version for an unsealed block. Then restart one consensus node with "
                + $"--emergency-sealing-active.{DescribeStopRule(request, Role.Consensus)}",
            NodeScripts.StateCommand,
            "'seals without approvals' rises. Once the height is sealed, the remaining verification nodes upgrade. "
                + "Remove the flag only when all have, and that count has stopped rising. That restart has the same "
                + "condition.",
            "Call, and restart no other consensus node.")],
        RunbookStep.Spork => [new("Spork", Actor.Governance,
            "Restart the network from the last sealed block, with a new epoch, new keys and the same protocol "
                + $"version. Every node needs an empty database. Operators follow Flow's guide ({BySpork.GuideUrl}). "
                + "Then set any pending boundary or protocol version again.", null,
            $"{BySpork.SuccessCheck}.", StallSteps.GoToStallSection)],
        _ => [],
    };

    private static IEnumerable<SheetStep> RollBackSteps(RunbookRequest request)
    {
        string nodes = IsRolling(request)
            ? $"Stop each node that diverged. In a stall, also stop all that ran {request.Suspicion.Faulty}, unless "
                + "the coordinator says that only they match the seal."
            : "Stop each node that diverged, or ran a wrong or faulty version for an unsealed block.";
        yield return new("Roll back: stop", Actor.Execution,
            $"{nodes} Stop its ledger service too, and leave both stopped until 'Re-execute'. Copy their data, but not "
                + "over your backup.", null,
            "The node's flags do not include --enable-storehouse.", RestoreBackupAdvice);
        yield return new("Roll back: find the last good block", Actor.Owner,
            "Take BLOCK_ID from the line 'block LAST_GOOD (id: BLOCK_ID) match'.", FindMismatchCommand,
            "'first mismatch found at block N': LAST_GOOD is N minus 1. Or 'no mismatch found between heights A and "
                + "B', even as 'fatal': LAST_GOOD is B.", RestoreBackupAdvice);
        yield return new("Roll back: remove the results", Actor.Owner,
            "Do so also without a mismatch, as the tool sees only sealed blocks.",
            "util rollback-executed-height --height LAST_GOOD --datadir PROTOCOL_DIR --chunk_data_pack_dir CHUNK_DIR",
            "'executed height rolled back'.",
            "After 'expect the target height', the node has executed nothing after LAST_GOOD, and needs no rollback. "
                + $"After another error: {RestoreBackupAdvice}");
        yield return new("Roll back: find the state", Actor.Owner, "Run this.",
            "util read-badger commits --block-id BLOCK_ID --datadir PROTOCOL_DIR", "'commit:', and then STATE.",
            RestoreBackupAdvice);
        yield return new("Roll back: trim the ledger", Actor.Owner,
            "EMPTY_DIR is an empty folder on the same file system. Afterwards, move all checkpoint files out of "
                + "TRIE_DIR whose number is at least the printed segment.",
            "util find-trie-root --execution-state-dir TRIE_DIR --root-hash STATE --trim-as-latest-wal --backup-dir "
                + "EMPTY_DIR", "'successfully trimmed WAL', and an older checkpoint remains.", RestoreBackupAdvice);
    }

    private static string DescribeFinish(RunbookRequest request) => IsRolling(request)
        ? "Check every node that was restarted, and every execution node."
        : "Unless the upgrade is called off, give reverted nodes the new or fixed version. A verification node "
            + "re-verifies with it, on another fresh copy of that backup, once the block before the height is sealed. "
            + "An execution node gets it when it stops at the height" + (!request.MayDrain ? "."
                : ", but in a drain only on the coordinator's signal: until then, start it with the old version and "
                    + "--pause-execution.");
}
