namespace FlowSim.Upgrades;

/// <summary>Carries out the steps of the runbook at the nodes.</summary>
/// <remarks>Each operator acts after a response time. From then on the node follows no rollout.
/// <see cref="RunbookRun"/> begins each step, and polls until it is over. Repairs.InTurn.cs has the repairs that
/// restart one node at a time, while the chain keeps sealing.</remarks>
internal sealed partial class Repairs(
    OperatorContext context, VersionPlan plan, NodeLogs logs, IncidentDiagnosis diagnosis, RepairTurns turns)
{
    /// <summary>The time that operators allow for installing a fix on all nodes, one at a time.</summary>
    private static readonly SimDuration FixRollout = SimDuration.FromSeconds(3_600);

    /// <summary>When the operator acts on each node that is being repaired; null once the node is back.</summary>
    private readonly SimTime?[] actsAt = new SimTime?[context.Nodes.Count];

    /// <summary>The nodes that no longer follow a rollout, so that the runbook must upgrade them.</summary>
    private readonly SortedSet<int> managed = [];

    /// <summary>Execution nodes that are rolled back, and stay down until the other roles are ready.</summary>
    private readonly SortedSet<int> held = [];

    /// <summary>Execution nodes that were rolled back. One that diverges again gets a copy of another node's
    /// state.</summary>
    private readonly SortedSet<int> rolledBack = [];

    /// <summary>Execution nodes that have not caught up since an incident.</summary>
    private readonly SortedSet<int> behind = [];

    /// <summary>Until when the current step waits for a fix.</summary>
    private SimTime busyUntil;

    private bool finishes;
    private bool startsOutdated;
    private bool hasEmergencySealer;

    /// <summary>The number of steps begun, which keys the draws of operators' response times.</summary>
    private int occasion;

    /// <summary>Whether an execution node has yet to catch up with the seals.</summary>
    public bool IsCatchingUp => behind.Count > 0;

    /// <summary>Whether emergency sealing is allowed, and has not been tried yet.</summary>
    public bool MayEmergencySeal => context.Spec.Runbook!.TriesEmergencySealing && !hasEmergencySealer;

    private IEnumerable<int> Executing =>
        diagnosis.NodesOf(Role.Execution).Concat(diagnosis.NodesOf(Role.Verification));

    /// <summary>The consensus node to restart with emergency sealing, if any is up. The heaviest leads, and so proposes
    /// seals, most often.</summary>
    public static IEnumerable<int> EmergencySealer(OperatorContext context) => Enumerable.Range(0, context.Nodes.Count)
        .Where(node => context.Nodes[node].Role == Role.Consensus && context.Restarts.IsUp(node))
        .Where(node => !context.Late.IsAbsent(node)).OrderByDescending(node => context.Nodes[node].Weight).Take(1);

    /// <summary>The node commands that apply a remedy, in the runbook and in scripted recoveries.</summary>
    /// <remarks>Verifying again needs more workers, as each chunk of a deleted result blocks one.</remarks>
    public static NodeCommand[] OrdersFor(Remedy remedy) => remedy is Remedy.VerifyAgain
        ? [new NodeCommand.Mend(remedy), new NodeCommand.Mend(Remedy.MoreChunkWorkers)]
        : [new NodeCommand.Mend(remedy)];

    /// <summary>Whether a runbook step is still under way at some node.</summary>
    public bool IsBusy(SimTime now)
    {
        for (int node = 0; node < actsAt.Length; node++)
        {
            if (actsAt[node] is { } at && at < now && HasEnded(node, at, now)) actsAt[node] = null;
        }

        return now < busyUntil || IsInTurn || Array.Exists(actsAt, at => at is not null);
    }

    /// <summary>Whether a release that may process the old blocks could activate before its fix is installed, so that
    /// nodes without it would stop.</summary>
    public bool IsActivationNear(SimTime now) => plan is { IsRolling: false, HasOldRules: true }
        && plan.MayActivateWithin(context.Spec.Runbook!.FixAfter + FixRollout, now, context.Chain);

    /// <summary>Begins a runbook step at all nodes that it concerns.</summary>
    /// <param name="isSealing">Whether the chain is still sealing, and must not be stopped.</param>
    public void Begin(SimTime now, RunbookStep step, IncidentCause cause, bool isSealing)
    {
        occasion++;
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
                    if (diagnosis.IsSuspect(node)) Act(now, node, due => RollBack(due, node), isHeld: true);
                    else if (cause != IncidentCause.DivergedNode) Align(now, node);
                }

                break;
            case RunbookStep.Reverify:
                logs.LastFault = default;
                foreach (int node in diagnosis.NodesOf(Role.Verification)) Reverify(now, node);
                break;
            case RunbookStep.ClearForkEvidence:
                foreach (int node in diagnosis.NodesOf(Role.Consensus).Where(context.Chain.HasRoot))
                    Act(now, node, _ => OrdersFor(Remedy.ClearForkEvidence));
                break;
            case RunbookStep.Reexecute:
                foreach (int node in held) Act(now, node, _ => []);
                rolledBack.UnionWith(held);
                held.Clear();
                break;
            case RunbookStep.StartNodes:
                foreach (int node in diagnosis.Offline()) Start(now, node);
                startsOutdated = true;
                break;
            case RunbookStep.Spork:
                Spork(now);
                break;
            case RunbookStep.FinishUpgrade:
                finishes = true;
                break;
            case RunbookStep.EmergencySeal:
                hasEmergencySealer = true;
                foreach (int node in EmergencySealer(context))
                    Act(now, node, _ => OrdersFor(Remedy.EmergencySealing));
                break;
            default:
                throw new ArgumentOutOfRangeException(nameof(step));
        }
    }

    /// <summary>Takes the steps that need no diagnosis: copies state after a failed rollback, and starts further nodes
    /// that stop as outdated.</summary>
    /// <param name="isStalled">Whether nothing was sealed since the last check.</param>
    public void Watch(SimTime now, bool isStalled)
    {
        turns.Look(now);
        foreach (int node in diagnosis.Outdated().Where(node => startsOutdated && actsAt[node] is null).ToList())
        {
            if (Install(now, node).Image != context.Installations.OnDisk(node)) Start(now, node);
        }

        behind.RemoveWhere(node => actsAt[node] is null && logs[node].Executed >= context.Chain.Sealed);
        foreach (int node in rolledBack.Where(node => actsAt[node] is null && logs[node].HasDiverged).ToList())
            CopyState(now, node);
        if (IsInTurn) TakeTurns(now, isStalled);
    }

    /// <summary>Upgrades the repaired nodes that are now allowed to run the release or its fix.</summary>
    /// <param name="isSealing">Whether the chain is still sealing.</param>
    public void FinishUpgrade(SimTime now, bool isSealing)
    {
        if (!finishes || now < plan.FixAt) return;
        if (hasEmergencySealer && plan.IsActive(context.Chain.Sealed))
            managed.UnionWith(diagnosis.NodesOf(Role.Verification).Where(node => IsDue(now, node)));
        int[] due = [.. managed.Where(node => IsDue(now, node))];
        // From the activation on, a node without the release is of no use to sealing.
        bool takesTurns = isSealing && plan.HasOldRules && !plan.IsActive(context.Chain.Final);
        int[] chosen = takesTurns ? NextToFinish(now, due) : due;
        IsFinishingInTurn = chosen.Length < due.Length;
        foreach (int node in chosen)
        {
            if (context.Nodes[node].Role == Role.Verification) Reverify(now, node);
            else Align(now, node);
        }
    }

    /// <summary>After an incident, marks every execution node as having to catch up with the seals.</summary>
    public void AwaitCatchUp() => behind.UnionWith(diagnosis.NodesOf(Role.Execution).Where(context.Chain.HasRoot));

    public void CallOff(SimTime now)
    {
        plan.CallOff();
        context.Report(now, 0, new Notice.CalledOff());
        context.Pause.CallOff(now);
    }

    private bool HasEnded(int node, SimTime since, SimTime now) => context.Restarts.HasReturned(node, since, now)
        || (context.Restarts.DueAt(node) < now && context.Restarts.IsStuck(node, now))
        || context.Restarts.IsAbandoned(node);

    /// <summary>Whether the runbook must upgrade a node now. False for a node that stops by itself at the height of a
    /// height-coordinated upgrade, because it gets the release at that stop.</summary>
    private bool IsDue(SimTime now, int node)
    {
        Strategy strategy = context.Spec.Strategy;
        bool stops = strategy.InitialRange is not null
            || strategy.StopOf(context.Nodes[node].Role, context.Spec.Images[0], rank: default) is not null;
        return (plan.HasOldRules || !stops) && context.Installations.OnDisk(node) != Install(now, node).Image;
    }

    /// <summary>Withdraws a faulty release: calls off a rolling upgrade, or else orders a fix.</summary>
    private void Withdraw(SimTime now, bool isSealing)
    {
        // Nodes keep the release until its fix if they would soon be useless without it.
        bool keepsRelease =
            plan.HasDeadline || (isSealing && (plan.IsActive(context.Chain.Final) || IsActivationNear(now)));
        if (!keepsRelease)
        {
            foreach (int node in Executing) Manage(node);
        }

        if (plan.IsRolling && !plan.IsCalledOff) CallOff(now);
        if (plan.IsCalledOff && !diagnosis.IsPreviousFaulty) return;
        plan.Withdraw(now);
        bool mustAwaitFix = keepsRelease || plan.IsActive(context.Chain.Final) || diagnosis.IsPreviousFaulty;
        if (mustAwaitFix) busyUntil = plan.FixAt!.Value;
    }

    private void Spork(SimTime now)
    {
        foreach (int node in Executing) Manage(node);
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
        behind.Add(node);
        Act(now, node, due => diagnosis.BestMatch(except: node) is { } from
            ? [new NodeCommand.CopyDisk(from), .. RollBack(due, from)]
            : null);
    }

    /// <summary>Starts a node once its operator responds, unless it is already back or cannot start.</summary>
    private void Start(SimTime now, int node) => Act(now, node, due =>
        diagnosis.Offline().Contains(node) && context.CanStart(node, due) ? [Install(due, node)] : null);

    private void Reverify(SimTime now, int node) => Act(now, node, due => context.Chain.HasRoot(node)
        ? [Install(due, node), .. OrdersFor(Remedy.VerifyAgain)]
        : [Install(due, node)]);

    /// <summary>Installs the version that a node's next block needs. Restarts the node only if it runs another version
    /// or was left down.</summary>
    private void Align(SimTime now, int node)
    {
        if (!context.Chain.HasRoot(node) && !plan.HasOldRules && !plan.IsWithdrawn) return;
        NodeCommand.Install install = Install(now, node);
        Manage(node);
        if (context.Installations.Running(node) != install.Image || context.Restarts.IsAbandoned(node))
            Act(now, node, due => [Install(due, node)]);
        else if (context.Installations.OnDisk(node) != install.Image) context.Give(now, node, install);
    }

    /// <summary>The command that installs the image that a node should run now.</summary>
    private NodeCommand.Install Install(SimTime now, int node)
    {
        if (context.Nodes[node].Role is Role.Execution or Role.Verification)
            return new(plan.ImageFor(diagnosis.NextOf(node), now));
        return new(logs[node].IsOutdated ? context.Spec.Runbook!.Release : context.Installations.OnDisk(node));
    }

    /// <summary>The operations that roll back a node's database (or a copy of it) and install the image for its next
    /// block.</summary>
    private NodeCommand[] RollBack(SimTime now, int node)
    {
        bool keepsRelease = IsInTurn && now < busyUntil && plan is { IsRolling: false, HasOldRules: true };
        int image = keepsRelease ? context.Spec.Runbook!.Release : plan.ImageFor(diagnosis.AfterRollBack(node), now);
        return [.. OrdersFor(Remedy.RollBack), new NodeCommand.Install(image)];
    }

    /// <summary>After the operator's response time, stops a node, applies some commands, and restarts it.</summary>
    /// <param name="orders">Returns the commands, given the time of the stop; or null to leave the node
    /// untouched.</param>
    private void Act(SimTime now, int node, Func<SimTime, NodeCommand[]?> orders, bool isHeld = false) =>
        ActAt(now + context.Delays.Response(node, occasion), node, orders, isHeld);

    /// <summary>As <see cref="Act"/>, but at a given time.</summary>
    /// <param name="keepsLog">Whether the node keeps its results, so that what its log says of them stays true.</param>
    private void ActAt(SimTime at, int node, Func<SimTime, NodeCommand[]?> orders,
        bool isHeld = false, bool keepsLog = false)
    {
        actsAt[node] = at;
        turns.Stops(node, at);
        if (isHeld) held.Add(node);
        if (context.Nodes[node].Role is Role.Execution or Role.Verification) Manage(node);
        context.Attend(at, node, due =>
        {
            if (orders(due) is not { } chosen)
            {
                actsAt[node] = null;
                return;
            }

            context.Report(due, node, new Notice.StepTaken());
            if (isHeld) context.Restarts.Hold(due, node, chosen);
            else context.Restarts.Rework(due, node, chosen);
            // Clear the log after the commands, as the old process runs until then.
            if (!keepsLog) context.Attend(due, node, _ => logs.Clear(node));
        });
    }

    private void Manage(int node)
    {
        managed.Add(node);
        context.Announcements.Revoke(node, SimTime.Never);
    }
}
