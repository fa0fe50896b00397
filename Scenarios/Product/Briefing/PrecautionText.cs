using FlowSim.Analysis.Report.Page;
using FlowSim.Scenarios.Planning;
using static System.FormattableString;

namespace FlowSim.Scenarios.Briefing;

/// <summary>What operators and their coordinator must do around an upgrade besides restarting nodes.</summary>
/// <remarks>The metrics are in flow-go's module/metrics, the admin commands in its admin/README.md, and the log lines
/// in its stop_control.go. Flow's guide runs nodes at --loglevel ERROR, which hides those lines.</remarks>
internal static class PrecautionText
{
    /// <summary>The script that is saved beside an HCU's runbook.</summary>
    public const string Script = "watch-height.sh";

    /// <summary>The flag that turns a node's admin server on, for its own machine only.</summary>
    public const string AdminFlag = $"--admin-addr {AdminAddress}";

    private const string AdminAddress = "localhost:9002";

    private const string SealedHeight = "consensus_compliance_sealed_height";

    private const string Boundary = "Check the boundary", Stop = "Set the stop", Lag = "Check the sealing lag";
    private const string Verifier = "To restart a verification node", Executor = "To upgrade an execution node";

    /// <summary>The sealing lag that counts as a backlog, in blocks. ASSUMPTION: about twice the usual.</summary>
    private const int MostLag = 25;

    /// <summary>When a drain's stops are set, relative to the height. That leaves time to set the boundary, to check
    /// it, and to cancel.</summary>
    private static readonly SimDuration StopsSet = SimDuration.Zero - SimDuration.FromSeconds(3_600);

    /// <summary>When they are checked for the last time. That leaves time to set a lost one.</summary>
    private static readonly SimDuration StopsChecked = SimDuration.Zero - SimDuration.FromSeconds(600);

    public static (string Name, string Text) BackUp => BackUpWith("");

    public static (string Name, string Text) BackUpForAdmin => BackUpWith($" (an execution node with {AdminFlag})");

    /// <remarks>flow-go's units in deploy/systemd-docker use the host's network.</remarks>
    public static (string Name, string Text) AdminPort => ("Keep the admin port local", "Anyone who reaches it can "
        + "stop the node. Bind it to localhost in Docker too: Flow's setup uses --network host, which ignores -p. With "
        + "another network, run the commands in the container's network namespace.");

    public static (string Name, string Text) KeepBackups => ("Keep your backups", "A recovery needs a backup of each "
        + "execution and verification node from before the faulty version. Do not overwrite those.");

    public static (string Name, string Text) WatchSealing => ("Watch sealing",
        $"Call if {SealedHeight} does not rise for 2 min. Say which of your nodes are restarting.");

    /// <summary>An operator's steps in an HCU, in chronological order.</summary>
    /// <remarks>A version boundary stops only execution nodes that are too old, so nothing else prevents these
    /// mistakes.</remarks>
    public static IEnumerable<(string Name, string Text)> OfHcu(BriefOrder order, FleetSchedule plan)
    {
        (bool drains, var target) = (order.Timing.Drains, order.Inventory.To);
        yield return ("Do not stage", $"Download {target}, but make sure that a crash or reboot does not start it "
            + $"before the time in the table. {(drains ? "Turn automatic upgrades off. " : "")}Confirm which version "
            + "each node runs.");
        yield return BackUpForAdmin;
        yield return AdminPort;
        if (drains)
        {
            yield return (Stop, $"By {order.Clock.Time(StopsSet)}, send this to each execution node's --admin-addr "
                + "(off by default), and report its 'ok'. If the upgrade is moved or cancelled, do not restart the "
                + $"node: see '{ChangeText.Question}'");
        }

        yield return (Boundary, "Before governance sets it, raise each execution node's log level at its --admin-addr. "
            + "Once it is sealed, the node must log 'New version beacon found' with the upgrade height as stop_height. "
            + "If it does not, upgrade no node, start no script, and call.");
        if (drains)
        {
            yield return ("Check the stop", "The next two log lines look like errors, but confirm the stop: 'cannot "
                + $"set stopHeight', whose old_stop must be stop@{Height(order, 0)}[manual], and 'Cannot change stop "
                + "boundary when detecting new version beacon'. A restart erases the stop. Unless the upgrade was "
                + "moved or cancelled, send it again after any restart before the height, and as a last check "
                + $"{order.Clock.Text(StopsChecked)}: 'ok' shows that it is set. If it is refused, send it with "
                + $"{Height(order, 1)}, and at once with {Height(order, 0)}; call unless both answer 'ok'. "
                + UntilSignal(plan));
        }

        if (plan.Steps.Any(step => step.IsScripted))
        {
            yield return (Verifier, $"It does not stop by itself. Start {Script} beforehand, on the node's own "
                + $"--metricport. RESTART is your command that stops the node and starts {target}. "
                + (drains ? "Tell the coordinator at once when the old version is down, and when the new is up."
                    : "Do not go by the clock: stopping late risks a halt."));
        }

        if (drains)
            yield return (Executor, "Run this only on the coordinator's signal: one earlier node can halt sealing. "
                + "Leave out --pause-execution.");
        yield return (WatchSealing.Name,
            WatchSealing.Text + (drains ? " The pause at the height is planned: count from the signal." : ""));
    }

    /// <summary>What an execution node that has lost its stop does in a drain.</summary>
    public static string UntilSignal(FleetSchedule plan) => "Before the coordinator's signal, start an execution node "
        + $"that exits at the height only with {plan.Previous} and --pause-execution.";

    /// <summary>The commands of an HCU's steps, by the step's name.</summary>
    public static Dictionary<string, string> Commands(BriefOrder order) => new(StringComparer.Ordinal)
    {
        [Stop] = StopAt(Height(order, 0)),
        [Boundary] = Admin("set-log-level", "\"info\""),
        [Verifier] = Watch(order.Timing.Drains ? $"sealed {Height(order, 1)} && RESTART"
            : $"finalized {Height(order, ByHeight.Lead(order))} && RESTART"),
        [Executor] = Watch($"executed {Height(order, 1)} && RESTART"),
        [Lag] = Watch(Invariant($"lag {MostLag}")),
    };

    /// <summary>The command that sets a stop at which the process stays up.</summary>
    public static string StopAt(string height) =>
        Admin("stop-at-height", $$"""{"height": {{height}}, "crash": false}""");

    /// <summary>The sections of an HCU's runbook that follow the operators' page.</summary>
    public static SheetPart[] Later(BriefOrder order, FleetSchedule plan) =>
    [
        new("What does the coordinator do?", "") { Points = [.. Coordinator(order, plan)], Commands = Commands(order) },
        ChangeText.Part(order, plan),
        new("How to restore or add a node?", "")
        {
            Points =
            [
                ("To restore an execution node", $"Never start {order.Inventory.To} on a backup from before the "
                    + "height, even days later: the node would execute old blocks with the new rules. Start "
                    + $"{plan.Previous}, wait until it stops at the height, and then start {order.Inventory.To}"
                    + $"{(order.Drains ? ", but not before the signal" : "")}. Take a new backup once the height "
                    + "is sealed."),
                ("To join, or to restore a verification node", "Wait until the height is sealed. Then start "
                    + $"{order.Inventory.To} from a root snapshot or backup that was taken after that."),
            ],
        },
    ];

    private static IEnumerable<(string, string)> Coordinator(BriefOrder order, FleetSchedule plan)
    {
        bool drains = order.Timing.Drains;
        Upgrades.Drain waits = VerifierTiming.DrainTimes;
        yield return ("Tell the operators of EVM gateways", Gateways(order));
        yield return ("The day before", "Let one node back up at a time, and the next only once it has caught up."
            + (StepText.OffersEmergency(order)
                ? " Name a consensus operator who stands by during the upgrade, to restart one node." : ""));
        yield return ("Set the boundary", $"Governance sets the version boundary to {plan.Boundary} for the upgrade "
            + $"height, once the execution nodes have {(drains ? "their stop and " : "")}the higher log level. "
            + (drains ? "Each of their operators must first confirm that automatic upgrades are off. " : "")
            + "Set it well before the deadline for cancelling.");
        yield return (Lag, "Run this at a node that is up to date, shortly before that deadline and again until the "
            + Invariant($"height. More than {MostLag} unsealed blocks are a backlog."));
        if (drains)
        {
            yield return ("Confirm the scripts and stops", "Before that deadline, each verification node's script must "
                + "run, and each execution node must have confirmed its stop.");
        }

        yield return ("When to cancel", "Governance cancels or moves the upgrade, by the deadline, if sealing goes on "
            + "with a backlog, or if fewer than two execution nodes are ready. It deletes the boundary. For a move, it "
            + Invariant($"also sets the new one, at least {ByHeight.Frozen:N0} blocks ahead, and you send a new ")
            + "runbook. Tell the operators once all of that is sealed.");
        yield return ("If the lag rises later", drains ? "Keep to the plan: it waits until the backlog is sealed."
            : "Upgraded verification nodes would reject the backlog, so drain it first. If three have already "
                + "restarted, it is too late: keep to the plan, and expect a stall. Otherwise operators turn off all "
                + "restart scripts and automatic upgrades. When an execution node exits at the height, they start it "
                + $"with {plan.Previous} and --pause-execution. Once the block before the height is sealed, they "
                + $"restart the verification nodes with {order.Inventory.To} within {Words.Time(waits.Window)}.");
        yield return (drains ? "Give the signal" : "To end that drain", "Tell the execution nodes to upgrade once all "
            + $"old verification nodes are down, or {Words.Time(waits.Window + waits.Grace)} after the seal of the "
            + "last old block if at most two are old or offline. Three can halt sealing, so call their operators, and "
            + $"wait until {Words.Time(waits.LongestWait)} after that seal, but no longer. {Headlines.Expiry(order)} "
            + "If nothing is sealed for "
            + $"{Words.Time(waits.Deadline)} before that block, and you find no cause, have the verification nodes "
            + "restart anyway."
            + (drains ? "" : " An execution node upgrades only after its exit at the height, and drops that flag."));
        yield return ("If old verifiers meet new blocks", "They do if that wait runs out, or if an "
            + "execution node has already executed the height. First give the signal. "
            + (StepText.OffersEmergency(order)
                ? $"Wait until the last old block is sealed, and two execution nodes on {order.Inventory.To} log "
                    + "'block executed' for the height with the same result_id. Then have the consensus operator who "
                    + $"stands by {StepText.Emergency} (see below), until the verification nodes are upgraded."
                : "Emergency sealing then seals the blocks that they reject, unverified, until they are upgraded."));
    }

    /// <remarks>The keys are in flow-evm-gateway's services/requester/keystore.</remarks>
    private static string Gateways(BriefOrder order) => "A gateway locks a signing key for each transaction that it "
        + "submits, until that is sealed. So each minute of the pause needs 60 free keys per transaction per second; "
        + "see evm_gateway_available_signing_keys. Plan for the longest expected downtime on the first page"
        + (order.Drains ? $", plus {Words.Time(VerifierTiming.DrainTimes.LongestWait)} for a late signal. " : ". ")
        + "Without a key, submissions fail with 'no signing keys available'. Gateways also re-execute EVM "
        + "transactions, so ask whether they need a new release. They are not simulated.";

    private static (string Name, string Text) BackUpWith(string flags) => ("Back up", "A recovery needs a backup of "
        + "each execution and verification node. Take it the day before, on the coordinator's word, and only after "
        + "the previous node has caught up. Stop the node, copy its data (with a ledger service, also stop that "
        + $"and copy its --triedir), restart it with the same version{flags}, and report once it has caught up.");

    /// <summary>A height before the upgrade height, or a blank that no command accepts.</summary>
    private static string Height(BriefOrder order, long lead) => (order.Height, lead) switch
    {
        ({ } known, _) => Invariant($"{Math.Max(1, known - lead)}"),
        (_, 0) => "HEIGHT",
        _ => Invariant($"HEIGHT_MINUS_{lead}"),
    };

    private static string Watch(string arguments) => $"sh {Script} http://localhost:8080/metrics {arguments}";

    public static string Admin(string command, string data) => $"curl {AdminAddress}/admin/run_command -H "
        + $$"""'Content-Type: application/json' -d '{"commandName": "{{command}}", "data": {{data}}}'""";
}
