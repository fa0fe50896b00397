namespace FlowSim.Upgrades;

/// <summary>Detects incidents and starts their recovery. Operators poll the chain for stalls, and notice when a node
/// fails. A recovery is either scripted (a <see cref="RecoveryPlan"/> with fixed steps, which this class carries out)
/// or follows the runbook (<see cref="RunbookRun"/>).</summary>
/// <remarks>
/// After an alert, further alerts are suppressed for the usual repair time. That time assumes that operators are
/// available. If the chain resumes before the diagnosis is complete, nothing is done. A spork is not an incident, and
/// ends any open incident.
/// </remarks>
internal sealed class Incidents
{
    /// <summary>How often operators poll the chain.</summary>
    private static readonly SimDuration PollInterval = SimDuration.FromSeconds(10);

    private readonly OperatorContext context;
    private readonly AlertState[] alerts;
    private readonly Installations installations;
    private readonly ChainView chain;
    private readonly OperatorDelays delays;

    /// <summary>The logs that scripted recoveries read. The runbook has its own.</summary>
    private readonly NodeLogs logs;

    private readonly RollBackDiagnosis rollBack;
    private readonly bool[] isAwaitingRecovery;

    /// <summary>When the planned spork stops all nodes, and when they are usually back; never if no spork is
    /// planned.</summary>
    private readonly (SimTime Stop, SimTime Back) spork = (SimTime.Never, SimTime.Never);

    /// <summary>The runbook's executor; null if the recoveries are scripted.</summary>
    private readonly RunbookRun? runbook;

    /// <summary>The scripted recoveries that were tried, each with the height of its stall or with its failed node.
    /// </summary>
    private readonly HashSet<(int Plan, ulong Subject)> attempts = [];

    private int incidentCount;

    public Incidents(OperatorContext context, RunbookRun? runbook)
    {
        (this.context, installations, chain) = (context, context.Installations, context.Chain);
        (delays, this.runbook) = (context.Delays, runbook);
        IReadOnlyList<RecoveryPlan> plans = runbook is null ? context.Spec.Recoveries : [context.Spec.Runbook!.Alert];
        alerts = [.. plans.Select((plan, index) => new AlertState(plan, index))];
        isAwaitingRecovery = new bool[context.Nodes.Count];
        logs = new NodeLogs(plan: null, installations, context.Nodes.Count);
        rollBack = new RollBackDiagnosis(context, logs);
        if (context.Spec.Strategy.Spork is { } plan) spork = (plan.At, plan.At + plan.Preparation + delays.Allowance);
    }

    /// <summary>The drain, whose planned stall is not an incident; null for none.</summary>
    public DrainRun? Drain { get; init; }

    /// <summary>Whether a repair is still to come. A runbook that has had no incident yet counts too, as it would
    /// attend to any stuck node in time.</summary>
    public bool IsRepairDue(SimTime now) =>
        runbook is null ? Array.Exists(alerts, alert => now < alert.SuppressedUntil) : runbook.HasOpenIncident
            || incidentCount == 0;

    /// <summary>When the last step of a scripted recovery is due, as far as is known. A repeated attempt does not
    /// count, as operators never give up.</summary>
    public SimTime LastStepAt { get; private set; }

    /// <summary>Whether the chain has stalled since the last poll, and a scripted recovery has yet to try its steps.
    /// </summary>
    public bool IsAlertDue(SimTime now) => runbook is null && Array.Exists(alerts, alert =>
        alert.Plan.When != Alarm.NodeFailure && !attempts.Contains((alert.Index, ObservedBy(alert).Value))
        && (alert.Plan.When == Alarm.NoSeal || (ObservedBy(alert) == alert.ObservedHeight
            && now > alert.StalledSince + PollInterval)));

    public void Begin()
    {
        if (Array.Exists(alerts, alert => alert.Plan.When != Alarm.NodeFailure))
            context.ScheduleCallback(SimTime.Zero + PollInterval, node: 0, Poll);
    }

    /// <summary>Keeps the nodes' logs for scripted recoveries.</summary>
    public void On(in TraceEvent entry)
    {
        if (entry.Notice is Notice.Mended { What: Remedy.RollBack }) logs.Clear(entry.Node.Index);
        else logs.On(entry.Node.Index, entry.Notice);
    }

    public void OnNodeFailed(SimTime now, int node)
    {
        if (isAwaitingRecovery[node]) return;
        foreach (AlertState alert in alerts)
        {
            if (alert.Plan.When != Alarm.NodeFailure) continue;
            isAwaitingRecovery[node] = true;
            OpenScriptedIncident(now, alert, [node]);
        }
    }

    private void Poll(SimTime now)
    {
        bool isReloading = context.CheckReloading();
        foreach (AlertState alert in alerts)
        {
            if (alert.Plan.When == Alarm.NodeFailure) continue;
            Height observedHeight = ObservedBy(alert);
            // A planned stall raises no alert: that of a spork, of a drain, or of a user's procedure.
            if (now >= spork.Stop) alert.StalledSince = SimTime.Max(alert.StalledSince, spork.Back);
            if (alert.Plan.When == Alarm.NoSeal && Drain is { IsStallPlanned: true }) alert.StalledSince = now;
            if (context.Pause.Procedures.Any(run => run.Silences(alert.Plan.When, now))) alert.StalledSince = now;
            bool isStalled = observedHeight == alert.ObservedHeight;
            if (!isStalled) (alert.ObservedHeight, alert.StalledSince) = (observedHeight, now);
            if (isReloading && isStalled) PostponeRepeatedAlert(now, alert);
            if (runbook is not null) PollRunbook(now, alert, runbook, isStalled);
            else if (alert.IsFiring(now) && now >= alert.SuppressedUntil)
                OpenScriptedIncident(now, alert, [.. Enumerable.Range(0, context.Nodes.Count)]);
        }

        context.ScheduleCallback(now + PollInterval, node: 0, Poll);
    }

    private Height ObservedBy(AlertState alert) => alert.Plan.When == Alarm.NoFinalBlock ? chain.Final : chain.Sealed;

    /// <summary>Postpones a second alert for the same stall of sealing while rolled-back nodes load their state, as the
    /// repair cannot have taken effect yet.</summary>
    private static void PostponeRepeatedAlert(SimTime now, AlertState alert)
    {
        if (alert.Plan.When != Alarm.NoSeal || alert.SuppressedUntil <= alert.StalledSince) return;
        alert.SuppressedUntil = SimTime.Max(alert.SuppressedUntil, now + alert.Plan.For);
    }

    /// <summary>Runs the runbook's periodic check, and opens an incident on an alert. If a stall outlasts an incident,
    /// the next alert waits for the full alert delay again.</summary>
    private void PollRunbook(SimTime now, AlertState alert, RunbookRun operators, bool isStalled)
    {
        bool wasOpen = operators.HasOpenIncident;
        operators.Poll(now, isStalled, alert.IsFiring(now));
        if (wasOpen) alert.SuppressedUntil = now + alert.Plan.For;
        if (operators.HasOpenIncident) return;
        bool hasAlert = operators.HasNodeAlert(now) || (alert.IsFiring(now) && now >= alert.SuppressedUntil);
        if (!hasAlert) return;
        operators.OpenIncident(now);
        (_, SimTime diagnosedAt) = ReportIncident(now, alert, node: 0);
        context.ScheduleCallback(diagnosedAt, node: 0, due => operators.Diagnose(due, alert.IsFiring(due)));
    }

    /// <summary>Reports a new incident and draws its diagnosis time.</summary>
    /// <returns>The incident's number, and when its diagnosis is complete.</returns>
    private (int Incident, SimTime DiagnosedAt) ReportIncident(SimTime now, AlertState alert, int node)
    {
        int incident = incidentCount++;
        context.Report(now, node, new Notice.IncidentNoticed(incident));
        return (incident, now + delays.Diagnosis(alert.Plan.Diagnosis, incident));
    }

    private void OpenScriptedIncident(SimTime now, AlertState alert, int[] nodes)
    {
        (int incident, SimTime diagnosedAt) = ReportIncident(now, alert, nodes[0]);
        alert.SuppressedUntil =
            diagnosedAt + alert.Plan.Steps.Max(step => step.After) + delays.Allowance + alert.Plan.For;
        ulong subject = alert.Plan.When == Alarm.NodeFailure ? (ulong)nodes[0] : alert.ObservedHeight.Value;
        bool isFirstAttempt = attempts.Add((alert.Index, subject));
        if (isFirstAttempt) LastStepAt = SimTime.Max(LastStepAt, diagnosedAt);
        OpenActions.Entry action = context.Actions.Open(nodes[0], new OperatorAction(ActionKind.Recovery, alert.Index));
        context.ScheduleCallback(diagnosedAt, nodes[0], due =>
        {
            bool isSameStall = alert.StalledSince <= now;
            if (isSameStall)
            {
                action.Done();
                foreach (int node in nodes) ScheduleSteps(now, due, alert, node, incident, isFirstAttempt);
                return;
            }

            action.Skip(due, now < spork.Stop && due >= spork.Stop ? SkipReason.Sporked : SkipReason.ChainResumed);
            alert.SuppressedUntil = due;
        });
    }

    /// <summary>Schedules a node's recovery steps. Steps due at the same time share one restart.</summary>
    private void ScheduleSteps(SimTime noticedAt, SimTime now, AlertState alert, int node, int incident,
        bool isFirstAttempt)
    {
        List<Duty> pendingDuties = [.. alert.Plan.Steps.Index().Where(step => step.Item.Nodes.Contains(node))
            .Select(step => new Duty(step.Item,
                context.Actions.Open(node, new OperatorAction(ActionKind.RecoveryStep, alert.Index, step.Index))))];
        foreach (SimDuration after in pendingDuties.Select(duty => duty.Step.After).Distinct())
        {
            SimTime respondsAt = now + after + delays.Response(node, incident);
            if (isFirstAttempt) LastStepAt = SimTime.Max(LastStepAt, respondsAt);
            context.ScheduleCallback(respondsAt, node, at => context.Late.WhenPresent(at, node, due =>
            {
                List<Duty> duties = pendingDuties.FindAll(duty => duty.Step.After == after);
                pendingDuties.RemoveAll(duties.Contains);
                if (pendingDuties.Count == 0) isAwaitingRecovery[node] = false;
                bool hasSporkIntervened = noticedAt < spork.Stop && due >= spork.Stop;
                if (!hasSporkIntervened)
                {
                    CarryOut(due, node, duties, pendingDuties);
                    return;
                }

                foreach (Duty duty in duties) duty.Action.Skip(due, SkipReason.Sporked);
            }));
        }
    }

    /// <summary>Carries out the recovery steps that are due at a node.</summary>
    /// <remarks>After an install or restart, its operator ignores earlier upgrade announcements.</remarks>
    private void CarryOut(SimTime now, int node, List<Duty> duties, List<Duty> laterDuties)
    {
        List<NodeCommand> commands = [];
        foreach (int image in duties.Select(duty => duty.Step.Image).OfType<int>())
        {
            context.Announcements.IgnoreBefore(node, now);
            if (commands.Count > 0 || NeedsInstall(node, image)) commands.Add(new NodeCommand.Install(image));
        }

        int lastImage = duties.Concat(laterDuties.OrderBy(duty => duty.Step.After)).Select(duty => duty.Step.Image)
            .OfType<int>().LastOrDefault(installations.OnDisk(node));
        foreach (Duty duty in duties)
        {
            commands.AddRange(RepairOf(now, node, duty, lastImage));
            duty.Action.Done();
        }

        if (commands.Count == 0) return;
        context.Announcements.IgnoreBefore(node, now);
        context.Restarts.RestartWith(now, node, commands);
    }

    /// <summary>The operations of a step's remedy, if it has one. Reports a step that cannot take effect.</summary>
    /// <param name="lastImage">The image that the node has after all steps.</param>
    private NodeCommand[] RepairOf(SimTime now, int node, Duty duty, int lastImage)
    {
        if (duty.Step.What is not { } remedy) return [];
        if (remedy is Remedy.RollBack && !rollBack.IsNeededToContinueWith(node, lastImage))
        {
            duty.Action.Skip(now, chain.HasRoot(node) ? SkipReason.NothingToRollBack : SkipReason.NoData);
            return [];
        }

        if (!chain.HasRoot(node)) duty.Action.Skip(now, SkipReason.NoData);
        return Repairs.CommandsFor(remedy);
    }

    private bool NeedsInstall(int node, int image) =>
        installations.OnDisk(node) != image || installations.Running(node) != image;

    /// <summary>A node's pending recovery step.</summary>
    private sealed record Duty(RecoveryStep Step, OpenActions.Entry Action);

    /// <summary>The alert state of one recovery plan.</summary>
    private sealed class AlertState(RecoveryPlan plan, int index)
    {
        public int Index => index;

        public RecoveryPlan Plan => plan;

        /// <summary>The last observed finalized or sealed height.</summary>
        public Height ObservedHeight { get; set; }

        /// <summary>When the observed height last advanced.</summary>
        public SimTime StalledSince { get; set; }

        /// <summary>New alerts are suppressed until this time, because of the last incident.</summary>
        public SimTime SuppressedUntil { get; set; }

        /// <summary>Whether the chain has stalled for long enough to alert.</summary>
        public bool IsFiring(SimTime now) => now >= StalledSince + plan.For;
    }
}
