namespace FlowSim.Upgrades;

/// <summary>Executes the runbook, one incident at a time, and extends the run until the network has recovered. An alert
/// opens an incident, a diagnosis selects its steps, and each poll begins the next step once the last is over. After
/// the last step, the incident closes and paused rollouts resume.</summary>
internal sealed class RunbookRun
{
    /// <summary>How long a run continues after the last problem: enough for one state check of the execution nodes
    /// at its default interval, and one operator poll.</summary>
    public static readonly SimDuration FollowUpTime = SimDuration.FromSeconds(80);

    /// <summary>How long after an incident operators wait for nodes to catch up and for the upgrade to activate.
    /// </summary>
    private static readonly SimDuration SettlingTime = SimDuration.FromSeconds(3_600);

    /// <summary>The chain counts as sealing for this long after the last seal.</summary>
    private static readonly SimDuration MaxSealGap = SimDuration.FromSeconds(60);

    private readonly OperatorContext context;
    private readonly SimTime plannedEnd;
    private readonly Height? awaitedHeight;
    private readonly NodeLogs logs;
    private readonly IncidentDiagnosis diagnosis;
    private readonly RepairTurns turns;
    private readonly Repairs repairs;
    private readonly Queue<RunbookStep> remainingSteps = new();

    /// <summary>When the open incident was noticed; null without one.</summary>
    private SimTime? openSince;

    /// <summary>Null until the open incident is diagnosed.</summary>
    private IncidentCause? cause;

    /// <summary>When operators last saw a new seal.</summary>
    private SimTime lastSealSeenAt;

    /// <summary>Whether the network was down (a long stall of sealing, or an execution fork) during the latest
    /// incident.</summary>
    private bool wasDown;

    /// <summary>Whether an outage may have lost governance's transactions, so that they must be sent again.</summary>
    private bool mayHaveLostCalls;

    /// <summary>Whether the last diagnosis found an outage that cannot be repaired before the run has to end.</summary>
    private bool isHopeless;

    /// <summary>The sealed height at the last diagnosis; null before the first.</summary>
    private Height? sealedAtDiagnosis;

    /// <summary>Since when diagnoses at that height have led only to repairs that failed before.</summary>
    private SimTime exhaustedSince = SimTime.Never;

    private SimDuration timeInIncidents;

    /// <summary>When operators stop waiting for the network to settle after the last incident.</summary>
    private SimTime settlesBy;

    /// <summary>Sets up the runbook's logs, diagnosis and repairs.</summary>
    /// <param name="plannedEnd">When the run is planned to end.</param>
    /// <param name="awaitedHeight">The last block that the run waits for; null for none.</param>
    /// <param name="requiredReceipts">How many execution nodes must agree on a result for its seal.</param>
    public RunbookRun(OperatorContext context, VersionPlan plan, SimTime plannedEnd, Height? awaitedHeight,
        int requiredReceipts)
    {
        (this.context, Plan, this.plannedEnd, this.awaitedHeight) = (context, plan, plannedEnd, awaitedHeight);
        logs = new NodeLogs(Plan, context.Installations, context.Nodes.Count);
        diagnosis = new IncidentDiagnosis(context, Plan, logs, context.DatabaseOf);
        turns = new RepairTurns(context, diagnosis, requiredReceipts);
        repairs = new Repairs(context, Plan, logs, diagnosis, turns);
    }

    public VersionPlan Plan { get; }

    /// <summary>Resends the upgrade's announcement transactions, which an outage may have lost.</summary>
    public required Action<SimTime> AnnounceAgain { get; init; }

    /// <summary>The time until which the run must continue.</summary>
    public SimTime RunUntil { get; private set; }

    /// <summary>Whether an incident is being diagnosed or repaired.</summary>
    public bool HasOpenIncident => openSince is not null;

    /// <summary>Whether sealing has not advanced since a diagnosis that no repair can help.</summary>
    public bool HasGivenUp => isHopeless && context.Chain.Sealed == sealedAtDiagnosis;

    /// <summary>Whether operators are taking the runbook's steps, or awaiting a fixed release.</summary>
    public bool IsRepairing(SimTime now) => cause is not null || now < Plan.FixReleasedAt;

    /// <summary>Whether the exit of a node calls for a diagnosis.</summary>
    public bool HasNodeAlert(SimTime now) => !HasOpenIncident && diagnosis.HasFailedNodes && !repairs.IsBusy(now);

    /// <summary>Whether operators put off restores: while the network is down, and after the planned end.</summary>
    public bool SuspendsRestores(SimTime now) => (HasOpenIncident && wasDown) || now > plannedEnd;

    public void On(in TraceEvent entry)
    {
        Plan.On(entry.Notice);
        logs.On(entry.Node.Index, entry.Notice);
    }

    /// <summary>Opens an incident when an alert fires.</summary>
    public void OpenIncident(SimTime now) => (openSince, wasDown) = (now, false);

    /// <summary>Completes the diagnosis and starts the repair.</summary>
    /// <param name="isAlerted">Whether sealing has stalled for long enough to alert.</param>
    public void Diagnose(SimTime now, bool isAlerted)
    {
        wasDown = isAlerted || diagnosis.HasFork;
        cause = diagnosis.Diagnose(now, wasDown);
        JudgeProspects(now);
        if (cause is not { } diagnosedCause)
        {
            CloseIncident(now);
            return;
        }

        context.Report(now, 0, new Notice.Diagnosed(diagnosedCause, wasDown));
        foreach (RunbookStep step in StepsFor(now, diagnosedCause)) remainingSteps.Enqueue(step);
        BeginNextSteps(now);
    }

    /// <summary>The operators' periodic check of the network.</summary>
    /// <param name="isStalled">Whether nothing was sealed since the last check.</param>
    /// <param name="isAlerted">Whether sealing has stalled for long enough to alert.</param>
    public void Poll(SimTime now, bool isStalled, bool isAlerted)
    {
        logs.Prune(context.Chain.Sealed);
        wasDown |= isAlerted || diagnosis.HasFork;
        if (!isStalled) lastSealSeenAt = now;
        if (repairs.IsRepairingInTurn && (diagnosis.HasFork || (isAlerted && !turns.IsStallExpected(now))))
            Escalate(now);
        repairs.Poll(now, isStalled);
        if (cause is not null) BeginNextSteps(now);
        else if (!HasOpenIncident && !repairs.IsBusy(now)) repairs.FinishUpgrade(now, IsSealing(now));
        PauseOrResumeRollouts(now, isStalled);

        bool isSettled = !repairs.IsCatchingUp && !context.Chain.IsSealingLate && IsUpgradeOver;
        bool hasSettlingEnded = !HasOpenIncident && timeInIncidents > SimDuration.Zero && now >= settlesBy;
        if (hasSettlingEnded && !isStalled && !IsActivationResolved) repairs.CallOff(now);
        if (isHopeless && isStalled) return;
        bool isRecovering = HasOpenIncident || isStalled || diagnosis.HasFailedNodes || repairs.IsBusy(now)
            || now <= Plan.FixReleasedAt || repairs.IsFinishingInTurn || (now < settlesBy && !isSettled);
        if (isRecovering) RunUntil = SimTime.Min(now + FollowUpTime, plannedEnd + Runbook.LongestExtension);
    }

    /// <summary>An incident pauses rollouts, unless the activation is compiled in. Under a height-coordinated upgrade
    /// or a spork, only a network outage pauses them. Pausing for one failed node would delay the verification nodes'
    /// restarts, which would itself halt sealing.</summary>
    private void PauseOrResumeRollouts(SimTime now, bool isStalled)
    {
        bool rolloutsContinue = !HasOpenIncident || MustRollOut(now);
        if (!rolloutsContinue && !Plan.IsActivationCompiledIn && (wasDown || Plan.ReleaseHasOldRules))
            context.Pause.Begin(now);
        else if (rolloutsContinue && !isStalled) ResumeRollouts(now);
    }

    /// <summary>Whether no activation is left to wait for: it is sealed, was called off, or the upgrade has
    /// none.</summary>
    private bool IsActivationResolved => Plan.IsCalledOff || Plan.IsRolling || Plan.IsActive(context.Chain.Sealed);

    private bool IsUpgradeOver =>
        IsActivationResolved && !context.Pause.HasSteps && !(context.Chain.Sealed < awaitedHeight);

    private bool IsSealing(SimTime now) => now - lastSealSeenAt < MaxSealGap && !(HasOpenIncident && wasDown);

    /// <summary>Whether rollouts continue during an incident, since a pause would leave a live chain's nodes without
    /// the release at its activation. A withdrawn release no longer reaches the nodes that were reverted.</summary>
    private bool MustRollOut(SimTime now) => IsSealing(now) && Plan is { IsRolling: false, ReleaseHasOldRules: true }
        && (Plan.IsWithdrawn || repairs.IsActivationNear(now));

    private IReadOnlyList<RunbookStep> StepsFor(SimTime now, IncidentCause diagnosedCause)
    {
        if (IsSealing(now) && repairs.WouldStopSealing(diagnosedCause))
            return Runbook.StepsWhileSealing(diagnosedCause);
        return diagnosedCause is IncidentCause.RefusingVerifiers && repairs.MayEmergencySeal
            ? [RunbookStep.EmergencySeal, RunbookStep.FinishUpgrade]
            : Runbook.StepsFor(diagnosedCause);
    }

    /// <summary>Abandons a repair in turn for the steps of an outage. Operators are at work already, so this diagnosis
    /// takes no time.</summary>
    private void Escalate(SimTime now)
    {
        repairs.EndTurns(now);
        remainingSteps.Clear();
        Diagnose(now, isAlerted: true);
    }

    /// <summary>Decides after a diagnosis whether the outage is hopeless, so that the run need not be
    /// extended.</summary>
    private void JudgeProspects(SimTime now)
    {
        int[] returning =
            [.. diagnosis.OfflineNodes().Where(node => context.CanStart(node, plannedEnd + Runbook.LongestExtension))];
        bool awaitsChange = now < Plan.FixReleasedAt || returning.Any(node => !context.CanStart(node, now))
            || (context.Spec.Strategy.Spork is { } spork && now < spork.At + spork.Preparation);
        if (!wasDown || awaitsChange || !diagnosis.IsOutOfRemedies) exhaustedSince = SimTime.Never;
        else if (context.Chain.Sealed != sealedAtDiagnosis || exhaustedSince == SimTime.Never) exhaustedSince = now;
        sealedAtDiagnosis = context.Chain.Sealed;

        bool noNodeReturns = cause is IncidentCause.OfflineNodes && returning.Length == 0;
        // A spork is always awaited, as a run that ended during one would show a halt of finalization.
        bool isSporking = cause is IncidentCause.RepairFailed;
        isHopeless = noNodeReturns
            || (wasDown && !isSporking && context.Lasting?.PreventSeals(now, exhaustedSince) == true);
    }

    private void ResumeRollouts(SimTime now)
    {
        context.Pause.End(now);
        if (mayHaveLostCalls && Plan is { IsAnnounced: false, IsCalledOff: false }) AnnounceAgain(now);
        mayHaveLostCalls = false;
    }

    private void BeginNextSteps(SimTime now)
    {
        // A repair in turn begins even while a fix is awaited, as diverged nodes can be repaired without it.
        while (!repairs.IsBusy(now)
            || (remainingSteps.TryPeek(out RunbookStep next) && next is RunbookStep.RepairInTurn))
        {
            if (!remainingSteps.TryDequeue(out RunbookStep step))
            {
                CloseIncident(now);
                return;
            }

            repairs.Begin(now, step, cause!.Value, isSealing: remainingSteps.Contains(RunbookStep.RepairInTurn));
        }
    }

    private void CloseIncident(SimTime now)
    {
        timeInIncidents += now - openSince!.Value;
        (openSince, cause) = (null, null);
        mayHaveLostCalls |= wasDown;
        repairs.AwaitCatchUp();
        settlesBy =
            SimTime.Max(SimTime.Max(now, Plan.FixReleasedAt ?? now) + SettlingTime, plannedEnd + timeInIncidents);
    }
}
