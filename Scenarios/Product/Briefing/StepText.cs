using FlowSim.Scenarios.Planning;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Briefing;

/// <summary>The wording of the runbook's steps. <see cref="Runbook.StepsFor"/> determines each cause's steps and their
/// order, for simulated operators too.</summary>
internal static class StepText
{
    public const string Emergency = "seal without approvals";

    /// <remarks>The tools are in flow-go's cmd/util/cmd.</remarks>
    private const string RollBackCommand = "If the node runs with --enable-storehouse, restore an earlier backup: the "
        + "tools do not roll that store back. Otherwise find LAST_GOOD (see below), and run 'util "
        + "rollback-executed-height --height LAST_GOOD --datadir PROTOCOL_DIR --chunk_data_pack_dir CHUNK_DIR', with "
        + "the node's --datadir and --chunk-data-pack-dir. Then trim the ledger (see below). 'util' is built from "
        + "flow-go's cmd/util.";

    /// <summary>The runbook's definitions of the named recovery steps.</summary>
    /// <remarks>flow-go has no command that makes a verification node verify a chunk again.</remarks>
    public static IReadOnlyList<(string Name, string Text)> Terms { get; } =
    [
        .. Enum.GetValues<RunbookStep>().Select(Of).OfType<(string Name, string Text)>()
            .Select(step => ($"To {step.Name}", step.Text)),
        ("To find LAST_GOOD", "On the stopped node, run 'util find-inconsistent-result --datadir PROTOCOL_DIR'. If it "
            + "prints 'first mismatch found at block N', LAST_GOOD is N minus 1. If it prints 'no mismatch found "
            + "between heights A and B', even as 'fatal', the node matches the seals, and LAST_GOOD is B. A node that "
            + "has executed nothing after LAST_GOOD needs no rollback. BLOCK_ID is in the tool's line 'block "
            + "LAST_GOOD (id: BLOCK_ID) match'."),
        ("To trim the ledger", "It keeps the states of only 500 chunks, or a few minutes. On the stopped node, "
            + "run 'util read-badger commits --block-id BLOCK_ID --datadir PROTOCOL_DIR', which reads Pebble. It "
            + "logs STATE after 'commit:'. Run 'util find-trie-root --execution-state-dir TRIE_DIR --root-hash "
            + "STATE --trim-as-latest-wal --backup-dir EMPTY_DIR'. TRIE_DIR is the --triedir of the node or its ledger "
            + "service, and EMPTY_DIR an empty folder on the same file system. Then move all checkpoint files out of "
            + "TRIE_DIR whose number is at least the segment that the tool printed. If it finds no state, or no older "
            + "checkpoint remains, restore an earlier backup."),
    ];

    /// <summary>Whether the runbook offers emergency sealing as a remedy.</summary>
    public static bool OffersEmergency(BriefOrder order) => order is { Playbook: ByHeight, EmergencySealing: not true };

    /// <summary>The definitions of the steps that a runbook offers.</summary>
    public static IReadOnlyList<(string Name, string Text)> TermsFor(BriefOrder order) =>
    [
        .. Terms.Where(term => OffersEmergency(order) || term.Name is not $"To {Emergency}")
            .Select(term => order.Playbook is NodeByNode and not AfterHeight ? WithoutHeight(term, order) : term),
    ];

    /// <summary>Lists a cause's recovery steps by name, as in <c>re-verify, and finish</c>.</summary>
    public static string Names(IncidentCause cause) => Names(Runbook.StepsFor(cause));

    /// <summary>Lists by name the steps for a cause that keep a live chain sealing.</summary>
    public static string NamesWhileSealing(IncidentCause cause) => Names(Runbook.StepsWhileSealing(cause));

    /// <summary>
    /// A sentence that lists a cause's named recovery steps, with a leading space; empty if there are none.
    /// </summary>
    public static string Then(IncidentCause cause) =>
        Runbook.StepsFor(cause).Any(step => Of(step) is not null) ? $" Steps: {Names(cause)}." : "";

    /// <summary>A step as it reads in a rolling plan, where no height says which version a block needs.</summary>
    private static (string, string) WithoutHeight((string Name, string Text) term, BriefOrder order)
    {
        string faulty = order.Suspicion.Faulty;
        return (term.Name, term.Name switch
        {
            "To roll back" => "Stop each execution node that diverged. After a stall, also stop those that ran "
                + $"{faulty}, unless only they match the seal. Stop their ledger services too, and copy their data. "
                + $"{RollBackCommand} Install {order.AfterRepair}, unless the coordinator names "
                + "another version. Leave the node stopped until 're-execute'.",
            "To finish" => "Compare every execution node with the seal again, and confirm that sealing is live.",
            _ => term.Text,
        });
    }

    private static string Names(IEnumerable<RunbookStep> steps) =>
        Words.List([.. steps.Select(step => Of(step)?.Name).OfType<string>()]);

    /// <summary>
    /// A recovery step's name and instructions. Null if they depend on the versions; the cause's remedy then describes
    /// the step.
    /// </summary>
    private static (string Name, string Text)? Of(RunbookStep step) => step switch
    {
        RunbookStep.WithdrawRelease or RunbookStep.StartNodes => null,
        RunbookStep.RollBack => ("roll back", "Stop each execution node that diverged or ran the wrong version, and "
            + $"its ledger service, and copy their data. {RollBackCommand} Install the version for the next block, and "
            + "leave the node stopped until 're-execute'."),
        RunbookStep.Reverify => ("re-verify", "Start each verification node from a copy of its --datadir that "
            + "predates the first unsealed block, so make one before the upgrade. Use the version for that block, and "
            + "--chunk-workers 10000, because chunks that were rolled back block the usual 15. Do not wait for "
            + "approvals."),
        RunbookStep.ClearForkEvidence => ("clear the fork", "During the DKG (distributed key generation), first get "
            + "governance's consent: this step makes the DKG fail, and governance must then recover the network from "
            + "epoch fallback mode (EFM). Restart all consensus nodes, so that they forget old approvals. Where one "
            + "logged a fork, first run 'util remove-execution-fork --datadir PROTOCOL_DIR'."),
        RunbookStep.Reexecute => ("re-execute", "Start the nodes that were rolled back, each after its ledger service "
            + "has logged 'ledger ready'. With or without a service, loading the state takes minutes: wait for it "
            + "before you repeat any step. If a node diverges again, copy the state of one that matches the seal."),
        RunbookStep.Spork =>
            ("spork", "Restart the network from the last sealed block, with a new epoch and new keys."),
        RunbookStep.FinishUpgrade => ("finish", "Unless the upgrade is called off, give the nodes that you reverted "
            + "the new or fixed version. Under an HCU, a "
            + "verification node re-verifies with it, from the same copy, once the block before the height is sealed. "
            + "An execution node gets it when it stops at the height, but in a drain only on the coordinator's signal: "
            + "until then, start it with the old version and --pause-execution."),
        RunbookStep.EmergencySeal => (Emergency, "First confirm that no execution node ran the wrong version for an "
            + "unsealed block, that two have results, and that all results agree. Otherwise this seals an incorrect "
            + "result for good. "
            + "Restart one consensus node with --emergency-sealing-active. Once the height is sealed, upgrade the "
            + "remaining verification nodes. Remove the flag when the lag is back to normal. During the DKG, restart "
            + "only that node: it gets no random beacon key for the next epoch, and too many such nodes cause EFM."),
        RunbookStep.RepairInTurn => ("repair in turn", "Roll back and re-execute each diverged execution node at once, "
            + "also while you wait for a fix. Restart the other execution and verification nodes that need another "
            + "version or a rollback one at a time in each role, each after the one before has caught up. Keep two "
            + "execution nodes that match the seal running, and leave consensus nodes alone. If sealing stops all the "
            + "same, take the steps for a stall."),
        _ => throw new ArgumentOutOfRangeException(nameof(step)),
    };
}
