namespace FlowSim.Upgrades;

/// <content>The repairs that restart nodes in turn (one per role at a time), so that a live chain keeps sealing: the
/// step <see cref="RunbookStep.RepairInTurn"/>, and the end of the upgrade. Repairs.cs has the other steps and the
/// shared state, such as <c>actsAt</c>, which is null for a node that is not being repaired.</content>
internal sealed partial class Repairs
{
    /// <summary>Once the right version is available, a diverged node gets two repairs: a rollback, and then a copy of
    /// another node's state.</summary>
    private const int MaxRepairsPerNode = 2;

    /// <summary>The nodes that have had their turn in the step.</summary>
    private readonly SortedSet<int> hadTurn = [];

    /// <summary>How often the step has repaired each node since the right version became available.</summary>
    private readonly int[] repairCounts = new int[context.Nodes.Count];

    /// <summary>The cause that is being repaired in turn; null for none.</summary>
    private IncidentCause? causeInTurn;

    /// <summary>When operators are told which version to install.</summary>
    private SimTime versionAnnouncedAt;

    /// <summary>Whether nodes are being repaired in turn.</summary>
    public bool IsRepairingInTurn => causeInTurn is not null;

    /// <summary>Whether repaired nodes still await their turn to finish the upgrade.</summary>
    public bool IsFinishingInTurn { get; private set; }

    /// <summary>Whether the usual steps for a cause would stop a chain that is still sealing.</summary>
    public bool WouldStopSealing(IncidentCause cause) => cause is IncidentCause.FaultyRelease
        || !turns.CanSpare([.. diagnosis.NodesOf(Role.Execution).Where(diagnosis.IsSuspect)]);

    /// <summary>Abandons the repair in turn, because the network is down.</summary>
    public void EndTurns(SimTime now) => (causeInTurn, busyUntil) = (null, now);

    private void BeginTurns(SimTime now, IncidentCause cause)
    {
        (causeInTurn, versionAnnouncedAt) = (cause, SimTime.Max(now, busyUntil));
        hadTurn.Clear();
        Array.Clear(repairCounts);
        TakeTurns(now, isStalled: false);
    }

    /// <summary>Repairs the diverged nodes, also while a fix is awaited, and gives the next nodes their turn. No node
    /// gets a turn while sealing stalls.</summary>
    private void TakeTurns(SimTime now, bool isStalled)
    {
        bool awaitsFix = now < versionAnnouncedAt;
        foreach (int node in diagnosis.NodesOf(Role.Execution).Where(IsBroken).ToList())
        {
            if (awaitsFix || repairCounts[node]++ < MaxRepairsPerNode) Repair(now, node);
        }

        if (awaitsFix || isStalled) return;
        int[] due = [.. ExecutorsAndVerifiers.Where(node => actsAt[node] is null && AwaitsTurn(now, node))];
        foreach (Role role in (Role[])[Role.Execution, Role.Verification])
        {
            int[] ready = Array.FindAll(due, node =>
                context.Nodes[node].Role == role && versionAnnouncedAt
                    + context.Delays.Response(node, stepCount) <= now);
            foreach (int node in turns.SelectNext(now, role, ready)) TakeTurn(now, node);
        }

        if (causeInTurn is IncidentCause.FaultyRelease) ReplaceStagedImages(now);
        if (due.Length == 0 && !turns.IsAnyOffline) causeInTurn = null;
    }

    /// <summary>Whether an execution node needs a rollback, is of no use to sealing, and is not being repaired
    /// yet.</summary>
    private bool IsBroken(int node) =>
        actsAt[node] is null && diagnosis.NeedsRollBack(node) && !turns.Contributes(node);

    /// <summary>Rolls a node back or, if that was already tried, gives it a copy of another node's state.</summary>
    private void Repair(SimTime now, int node)
    {
        if (rolledBack.Add(node)) ActAfterResponse(now, node, due => RollBackCommands(due, node));
        else CopyState(now, node);
    }

    /// <summary>Whether a node still needs its restart. After a faulty release, that is any node that does not run the
    /// right image; otherwise, a working node with suspect results.</summary>
    private bool AwaitsTurn(SimTime now, int node)
    {
        if (hadTurn.Contains(node)) return false;
        if (causeInTurn is not IncidentCause.FaultyRelease) return diagnosis.IsSuspect(node) && turns.Contributes(node);
        return context.Installations.Running(node) != InstallCommand(now, node).Image
            || context.Restarts.IsAbandoned(node)
            || diagnosis.HasFailed(node);
    }

    private void TakeTurn(SimTime now, int node)
    {
        hadTurn.Add(node);
        bool rollsBack = causeInTurn is not IncidentCause.FaultyRelease || diagnosis.NeedsRollBack(node);
        if (rollsBack) rolledBack.Add(node);
        bool keepsLog = !rollsBack && !diagnosis.HasFailed(node);
        ActAt(now, node, due => rollsBack ? RollBackCommands(due, node)
            : [InstallCommand(due, node)], keepsLog: keepsLog);
    }

    /// <summary>Takes a faulty release off the disks of nodes that run the right version, which needs no restart.
    /// </summary>
    private void ReplaceStagedImages(SimTime now)
    {
        foreach (int node in ExecutorsAndVerifiers.Where(node => actsAt[node] is null))
        {
            NodeCommand.Install install = InstallCommand(now, node);
            bool isRunning = context.Installations.Running(node) == install.Image;
            if (isRunning && context.Installations.OnDisk(node) != install.Image) context.Schedule(now, node, install);
        }
    }

    /// <summary>Which of the due nodes may finish the upgrade now. Execution nodes go together if sealing can spare
    /// them all from the start.</summary>
    private int[] NextToFinish(SimTime now, int[] dueNodes)
    {
        int[] executors = Array.FindAll(dueNodes, node => context.Nodes[node].Role == Role.Execution);
        bool goTogether = !IsFinishingInTurn && turns.CanSpare(executors);
        IEnumerable<int> next = goTogether ? executors : turns.SelectNext(now, Role.Execution, executors);
        IEnumerable<int> oneOfOtherRoles = dueNodes.Except(executors).Take(1);
        return [.. next.Concat(oneOfOtherRoles).Order()];
    }
}
