namespace FlowSim.Upgrades;

/// <summary>Carries out the steps of the runbook at the nodes.</summary>
/// <remarks>Each operator acts after a response time. From then on the node follows no rollout.
/// <see cref="RunbookRun"/> begins each step, and polls until it is over. Repairs.InTurn.cs has the repairs that
/// restart one node at a time, while the chain keeps sealing.</remarks>
internal sealed partial class Repairs(
    OperatorContext context, VersionPlan plan, NodeLogs logs, IncidentDiagnosis diagnosis, RepairTurns turns)
{
    /// <summary>The time that operators allow for installing a fix on all nodes, one at a time.</summary>
    private static readonly SimDuration FixRolloutTime = SimDuration.FromSeconds(3_600);

    /// <summary>When the operator acts on each node that is being repaired; null once the node is back.</summary>
    private readonly SimTime?[] actsAt = new SimTime?[context.Nodes.Count];

    /// <summary>The nodes that no longer follow a rollout, so that the runbook must upgrade them.</summary>
    private readonly SortedSet<int> managed = [];

    /// <summary>Execution nodes that are rolled back, and stay down until the other roles are ready.</summary>
    private readonly SortedSet<int> heldDown = [];

    /// <summary>Execution nodes that were rolled back. One that diverges again gets a copy of another node's
    /// state.</summary>
    private readonly SortedSet<int> rolledBack = [];

    /// <summary>Execution nodes that have not caught up since an incident.</summary>
    private readonly SortedSet<int> catchingUp = [];

    /// <summary>Until when the current step waits for a fix.</summary>
    private SimTime busyUntil;

    private bool isFinishingUpgrade;
    private bool startsOutdatedNodes;
    private bool hasEmergencySealer;

    /// <summary>The number of steps begun, which keys the draws of operators' response times.</summary>
    private int stepCount;

    /// <summary>Whether an execution node has yet to catch up with the seals.</summary>
    public bool IsCatchingUp => catchingUp.Count > 0;

    /// <summary>Whether emergency sealing is allowed, and has not been tried yet.</summary>
    public bool MayEmergencySeal => context.Spec.Runbook!.TriesEmergencySealing && !hasEmergencySealer;

    private IEnumerable<int> ExecutorsAndVerifiers =>
        diagnosis.NodesOf(Role.Execution).Concat(diagnosis.NodesOf(Role.Verification));

    /// <summary>The consensus node to restart with emergency sealing, if any is up. The heaviest leads, and so proposes
    /// seals, most often.</summary>
    public static IEnumerable<int> EmergencySealer(OperatorContext context) => Enumerable.Range(0, context.Nodes.Count)
        .Where(node => context.Nodes[node].Role == Role.Consensus && context.Restarts.IsUp(node))
        .Where(node => !context.Late.IsAbsent(node)).OrderByDescending(node => context.Nodes[node].Weight).Take(1);

    /// <summary>The node commands that apply a remedy, in the runbook and in scripted recoveries.</summary>
    /// <remarks>Verifying again needs more workers, as each chunk of a deleted result blocks one.</remarks>
    public static NodeCommand[] CommandsFor(Remedy remedy) => remedy is Remedy.VerifyAgain
        ? [new NodeCommand.Mend(remedy), new NodeCommand.Mend(Remedy.MoreChunkWorkers)]
        : [new NodeCommand.Mend(remedy)];

    /// <summary>Whether a runbook step is still under way at some node.</summary>
    public bool IsBusy(SimTime now)
    {
        for (int node = 0; node < actsAt.Length; node++)
        {
            if (actsAt[node] is { } at && at < now && IsRepairOver(node, at, now)) actsAt[node] = null;
        }

        return now < busyUntil || IsRepairingInTurn || Array.Exists(actsAt, at => at is not null);
    }

    /// <summary>Whether a release that may process the old blocks could activate before its fix is installed, so that
    /// nodes without it would stop.</summary>
    public bool IsActivationNear(SimTime now) => plan is { IsRolling: false, ReleaseHasOldRules: true }
        && plan.MayActivateWithin(context.Spec.Runbook!.FixAfter + FixRolloutTime, now, context.Chain);

    /// <summary>Begins a runbook step at all nodes that it concerns.</summary>
    /// <param name="isSealing">Whether the chain is still sealing, and must not be stopped.</param>
    public void Begin(SimTime now, RunbookStep step, IncidentCause cause, bool isSealing)
    {
        stepCount++;
        switch (step)
        {
            case RunbookStep.WithdrawRelease:
                Withdraw(now, isSealing);
                break;
            case RunbookStep.RepairInTurn:
                BeginTurns(now, cause);
                break;
            case RunbookStep.RollBack:
                foreach (int node in diagnosis.NodesOf(Role.Execution))
                {
                    if (diagnosis.IsSuspect(node))
                        ActAfterResponse(now, node, due => RollBackCommands(due, node), staysDown: true);
                    else if (cause != IncidentCause.DivergedNode) InstallNeededImage(now, node);
                }

                break;
            case RunbookStep.Reverify:
                logs.LastFaultHeight = default;
                foreach (int node in diagnosis.NodesOf(Role.Verification)) Reverify(now, node);
                break;
            case RunbookStep.ClearForkEvidence:
                foreach (int node in diagnosis.NodesOf(Role.Consensus).Where(context.Chain.HasRoot))
                    ActAfterResponse(now, node, _ => CommandsFor(Remedy.ClearForkEvidence));
                break;
            case RunbookStep.Reexecute:
                foreach (int node in heldDown) ActAfterResponse(now, node, _ => []);
                rolledBack.UnionWith(heldDown);
                heldDown.Clear();
                break;
            case RunbookStep.StartNodes:
                foreach (int node in diagnosis.OfflineNodes()) Start(now, node);
                startsOutdatedNodes = true;
                break;
            case RunbookStep.Spork:
                Spork(now);
                break;
            case RunbookStep.FinishUpgrade:
                isFinishingUpgrade = true;
                break;
            case RunbookStep.EmergencySeal:
                hasEmergencySealer = true;
                foreach (int node in EmergencySealer(context))
                    ActAfterResponse(now, node, _ => CommandsFor(Remedy.EmergencySealing));
                break;
            default:
                throw new ArgumentOutOfRangeException(nameof(step));
        }
    }

    /// <summary>Takes the steps that need no diagnosis: copies state after a failed rollback, and starts further nodes
    /// that stop as outdated.</summary>
    /// <param name="isStalled">Whether nothing was sealed since the last check.</param>
    public void Poll(SimTime now, bool isStalled)
    {
        turns.Poll(now);
        foreach (int node in diagnosis.OutdatedNodes().Where(node => startsOutdatedNodes && actsAt[node] is null)
            .ToList())
        {
            if (InstallCommand(now, node).Image != context.Installations.OnDisk(node)) Start(now, node);
        }

        catchingUp.RemoveWhere(node => actsAt[node] is null && logs[node].LastExecuted >= context.Chain.Sealed);
        foreach (int node in rolledBack.Where(node => actsAt[node] is null && logs[node].HasDiverged).ToList())
            CopyState(now, node);
        if (IsRepairingInTurn) TakeTurns(now, isStalled);
    }

    /// <summary>Upgrades the repaired nodes that are now allowed to run the release or its fix.</summary>
    /// <param name="isSealing">Whether the chain is still sealing.</param>
    public void FinishUpgrade(SimTime now, bool isSealing)
    {
        if (!isFinishingUpgrade || now < plan.FixReleasedAt) return;
        if (hasEmergencySealer && plan.IsActive(context.Chain.Sealed))
            managed.UnionWith(diagnosis.NodesOf(Role.Verification).Where(node => IsUpgradeDue(now, node)));
        int[] due = [.. managed.Where(node => IsUpgradeDue(now, node))];
        // From the activation on, a node without the release is of no use to sealing.
        bool takesTurns = isSealing && plan.ReleaseHasOldRules && !plan.IsActive(context.Chain.Final);
        int[] chosen = takesTurns ? NextToFinish(now, due) : due;
        IsFinishingInTurn = chosen.Length < due.Length;
        foreach (int node in chosen)
        {
            if (context.Nodes[node].Role == Role.Verification) Reverify(now, node);
            else InstallNeededImage(now, node);
        }
    }

    /// <summary>After an incident, marks every execution node as having to catch up with the seals.</summary>
    public void AwaitCatchUp() => catchingUp.UnionWith(diagnosis.NodesOf(Role.Execution).Where(context.Chain.HasRoot));

    public void CallOff(SimTime now)
    {
        plan.CallOff();
        context.Report(now, 0, new Notice.CalledOff());
        context.Pause.CallOff(now);
    }

    private bool IsRepairOver(int node, SimTime since, SimTime now) => context.Restarts.HasReturned(node, since, now)
        || (context.Restarts.DueAt(node) < now && context.Restarts.IsStuck(node, now))
        || context.Restarts.IsAbandoned(node);

    /// <summary>Whether the runbook must upgrade a node now. False for a node that stops by itself at the height of a
    /// height-coordinated upgrade, because it gets the release at that stop.</summary>
    private bool IsUpgradeDue(SimTime now, int node)
    {
        Strategy strategy = context.Spec.Strategy;
        bool stopsByItself = strategy.InitialRange is not null
            || strategy.StopOf(context.Nodes[node].Role, context.Spec.Images[0], rank: default) is not null;
        return (plan.ReleaseHasOldRules || !stopsByItself)
            && context.Installations.OnDisk(node) != InstallCommand(now, node).Image;
    }

    /// <summary>Withdraws a faulty release: calls off a rolling upgrade, or else orders a fix.</summary>
    private void Withdraw(SimTime now, bool isSealing)
    {
        // Nodes keep the release until its fix if they would soon be useless without it.
        bool keepsRelease =
            plan.IsActivationCompiledIn || (isSealing && (plan.IsActive(context.Chain.Final) || IsActivationNear(now)));
        if (!keepsRelease)
        {
            foreach (int node in ExecutorsAndVerifiers) TakeOverFromRollouts(node);
        }

        if (plan.IsRolling && !plan.IsCalledOff) CallOff(now);
        if (plan.IsCalledOff && !diagnosis.IsPreviousFaulty) return;
        plan.Withdraw(now);
        bool mustAwaitFix = keepsRelease || plan.IsActive(context.Chain.Final) || diagnosis.IsPreviousFaulty;
        if (mustAwaitFix) busyUntil = plan.FixReleasedAt!.Value;
    }

    private void Spork(SimTime now)
    {
        foreach (int node in ExecutorsAndVerifiers) TakeOverFromRollouts(node);
        int image = plan.ImageFor(context.Chain.Sealed.Next, now);
        context.Spork(now, context.Spec.Runbook!.SporkAfter,
            node => managed.Contains(node) ? image : context.Installations.OnDisk(node));
        Array.Fill(actsAt, now);
    }

    /// <summary>Gives a node that diverged again after its rollback the state of a node that matches the seals.
    /// </summary>
    private void CopyState(SimTime now, int node)
    {
        rolledBack.Remove(node);
        catchingUp.Add(node);
        ActAfterResponse(now, node, due => diagnosis.BestMatchingExecutor(except: node) is { } source
            ? [new NodeCommand.CopyDisk(source), .. RollBackCommands(due, source)]
            : null);
    }

    /// <summary>Starts a node once its operator responds, unless it is already back or cannot start.</summary>
    private void Start(SimTime now, int node) => ActAfterResponse(now, node, due =>
        diagnosis.OfflineNodes().Contains(node) && context.CanStart(node, due) ? [InstallCommand(due, node)] : null);

    private void Reverify(SimTime now, int node) => ActAfterResponse(now, node, due => context.Chain.HasRoot(node)
        ? [InstallCommand(due, node), .. CommandsFor(Remedy.VerifyAgain)]
        : [InstallCommand(due, node)]);

    /// <summary>Installs the version that a node's next block needs. Restarts the node only if it runs another version
    /// or was left down.</summary>
    private void InstallNeededImage(SimTime now, int node)
    {
        // If the release cannot process old blocks, the right image depends on the next block, which a node without a
        // root does not have yet.
        if (!context.Chain.HasRoot(node) && !plan.ReleaseHasOldRules && !plan.IsWithdrawn) return;
        NodeCommand.Install install = InstallCommand(now, node);
        TakeOverFromRollouts(node);
        if (context.Installations.Running(node) != install.Image || context.Restarts.IsAbandoned(node))
            ActAfterResponse(now, node, due => [InstallCommand(due, node)]);
        else if (context.Installations.OnDisk(node) != install.Image) context.Schedule(now, node, install);
    }

    /// <summary>The command that installs the image that a node should run now.</summary>
    private NodeCommand.Install InstallCommand(SimTime now, int node)
    {
        if (context.Nodes[node].Role is Role.Execution or Role.Verification)
            return new(plan.ImageFor(diagnosis.NextHeightOf(node), now));
        return new(logs[node].IsOutdated ? context.Spec.Runbook!.Release : context.Installations.OnDisk(node));
    }

    /// <summary>The operations that roll back a node's database (or a copy of it) and install the image for its next
    /// block.</summary>
    private NodeCommand[] RollBackCommands(SimTime now, int node)
    {
        bool keepsRelease =
            IsRepairingInTurn && now < busyUntil && plan is { IsRolling: false, ReleaseHasOldRules: true };
        int image =
            keepsRelease ? context.Spec.Runbook!.Release : plan.ImageFor(diagnosis.FirstHeightAfterRollBack(node), now);
        return [.. CommandsFor(Remedy.RollBack), new NodeCommand.Install(image)];
    }

    /// <summary>After the operator's response time, stops a node, applies some commands, and restarts it.</summary>
    /// <param name="commandsAt">Returns the commands, given the time of the stop; or null to leave the node
    /// untouched.</param>
    private void ActAfterResponse(
        SimTime now, int node, Func<SimTime, NodeCommand[]?> commandsAt, bool staysDown = false) =>
        ActAt(now + context.Delays.Response(node, stepCount), node, commandsAt, staysDown);

    /// <summary>As <see cref="ActAfterResponse"/>, but at a given time.</summary>
    /// <param name="keepsLog">Whether the node keeps its results, so that what its log says of them stays true.</param>
    private void ActAt(SimTime at, int node, Func<SimTime, NodeCommand[]?> commandsAt,
        bool staysDown = false, bool keepsLog = false)
    {
        actsAt[node] = at;
        turns.RecordStop(node, at);
        if (staysDown) heldDown.Add(node);
        if (context.Nodes[node].Role is Role.Execution or Role.Verification) TakeOverFromRollouts(node);
        context.ScheduleCallback(at, node, due =>
        {
            if (commandsAt(due) is not { } chosen)
            {
                actsAt[node] = null;
                return;
            }

            context.Report(due, node, new Notice.StepTaken());
            if (staysDown) context.Restarts.StopAndHold(due, node, chosen);
            else context.Restarts.RestartWith(due, node, chosen);
            // Clear the log after the commands, as the old process runs until then.
            if (!keepsLog) context.ScheduleCallback(due, node, _ => logs.Clear(node));
        });
    }

    private void TakeOverFromRollouts(int node)
    {
        managed.Add(node);
        context.Announcements.IgnoreBefore(node, SimTime.Never);
    }
}
