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
    private static readonly SimDuration Interval = SimDuration.FromSeconds(10);

    private readonly OperatorContext context;
    private readonly Watch[] watches;
    private readonly Installations installations;
    private readonly ChainView chain;
    private readonly OperatorDelays delays;

    /// <summary>The logs that scripted recoveries read. The runbook has its own.</summary>
    private readonly NodeLogs logs;

    private readonly RollBackDiagnosis rollBack;
    private readonly bool[] isSeenTo;

    /// <summary>When the planned spork stops all nodes, and when they are usually back; never if no spork is
    /// planned.</summary>
    private readonly (SimTime Stop, SimTime Back) spork = (SimTime.Never, SimTime.Never);

    /// <summary>The runbook's executor; null if the recoveries are scripted.</summary>
    private readonly RunbookRun? runbook;

    private int count;

    public Incidents(OperatorContext context, RunbookRun? runbook)
    {
        (this.context, installations, chain) = (context, context.Installations, context.Chain);
        (delays, this.runbook) = (context.Delays, runbook);
        IReadOnlyList<RecoveryPlan> plans = runbook is null ? context.Spec.Recoveries : [context.Spec.Runbook!.Alert];
        watches = [.. plans.Select((plan, index) => new Watch(plan, index))];
        isSeenTo = new bool[context.Nodes.Count];
        logs = new NodeLogs(plan: null, installations, context.Nodes.Count);
        rollBack = new RollBackDiagnosis(context, logs);
        if (context.Spec.Strategy.Spork is { } plan) spork = (plan.At, plan.At + plan.Preparation + delays.Allowance);
    }

    /// <summary>The drain, whose planned stall is not an incident; null for none.</summary>
    public DrainRun? Drain { get; init; }

    /// <summary>Whether a repair is still to come. A runbook that has had no incident yet counts too, as it would
    /// attend to any stuck node in time.</summary>
    public bool IsRepairDue(SimTime now) =>
        runbook is null ? Array.Exists(watches, watch => now < watch.OpenUntil) : runbook.IsOpen || count == 0;

    public void Begin()
    {
        if (Array.Exists(watches, watch => watch.Plan.When != Alarm.NodeFailure))
            context.Attend(SimTime.Zero + Interval, node: 0, Look);
    }

    /// <summary>Keeps the nodes' logs for scripted recoveries.</summary>
    public void On(in TraceEvent entry)
    {
        if (entry.Notice is Notice.Mended { What: Remedy.RollBack }) logs.Clear(entry.Node.Index);
        else logs.On(entry.Node.Index, entry.Notice);
    }

    public void Failed(SimTime now, int node)
    {
        if (isSeenTo[node]) return;
        foreach (Watch watch in watches)
        {
            if (watch.Plan.When != Alarm.NodeFailure) continue;
            isSeenTo[node] = true;
            Open(now, watch, [node]);
        }
    }

    private void Look(SimTime now)
    {
        bool isReloading = context.Status.CheckReloading();
        foreach (Watch watch in watches)
        {
            if (watch.Plan.When == Alarm.NodeFailure) continue;
            Height reached = watch.Plan.When == Alarm.NoFinalBlock ? chain.Final : chain.Sealed;
            // A planned stall raises no alert: that of a spork, of a drain, or of a user's procedure.
            if (now >= spork.Stop) watch.Since = SimTime.Max(watch.Since, spork.Back);
            if (watch.Plan.When == Alarm.NoSeal && Drain is { IsStallPlanned: true }) watch.Since = now;
            if (context.Pause.Procedures.Any(run => run.Silences(watch.Plan.When, now))) watch.Since = now;
            bool isStalled = reached == watch.Reached;
            if (!isStalled) (watch.Reached, watch.Since) = (reached, now);
            if (isReloading && isStalled) AwaitLoading(now, watch);
            if (runbook is not null) Follow(now, watch, runbook, isStalled);
            else if (watch.IsAlerted(now) && now >= watch.OpenUntil)
                Open(now, watch, [.. Enumerable.Range(0, context.Nodes.Count)]);
        }

        context.Attend(now + Interval, node: 0, Look);
    }

    /// <summary>Postpones a second alert for the same stall of sealing while rolled-back nodes load their state, as the
    /// repair cannot have taken effect yet.</summary>
    private static void AwaitLoading(SimTime now, Watch watch)
    {
        if (watch.Plan.When != Alarm.NoSeal || watch.OpenUntil <= watch.Since) return;
        watch.OpenUntil = SimTime.Max(watch.OpenUntil, now + watch.Plan.For);
    }

    /// <summary>Runs the runbook's periodic check, and opens an incident on an alert. If a stall outlasts an incident,
    /// the next alert waits for the full alert delay again.</summary>
    private void Follow(SimTime now, Watch watch, RunbookRun operators, bool isStalled)
    {
        bool wasOpen = operators.IsOpen;
        operators.Look(now, isStalled, watch.IsAlerted(now));
        if (wasOpen) watch.OpenUntil = now + watch.Plan.For;
        if (operators.IsOpen) return;
        bool hasAlert = operators.HasNodeAlert(now) || (watch.IsAlerted(now) && now >= watch.OpenUntil);
        if (!hasAlert) return;
        operators.Open(now);
        (_, SimTime known) = Alert(now, watch, node: 0);
        context.Attend(known, node: 0, due => operators.Diagnose(due, watch.IsAlerted(due)));
    }

    /// <summary>Reports a new incident and draws its diagnosis time.</summary>
    /// <returns>The incident's number, and when its diagnosis is complete.</returns>
    private (int Incident, SimTime DiagnosedAt) Alert(SimTime now, Watch watch, int node)
    {
        int incident = count++;
        context.Report(now, node, new Notice.IncidentNoticed(incident));
        return (incident, now + delays.Diagnosis(watch.Plan.Diagnosis, incident));
    }

    private void Open(SimTime now, Watch watch, int[] nodes)
    {
        (int incident, SimTime known) = Alert(now, watch, nodes[0]);
        watch.OpenUntil = known + watch.Plan.Steps.Max(step => step.After) + delays.Allowance + watch.Plan.For;
        OpenActions.Entry action = context.Actions.Open(nodes[0], new OperatorAction(ActionKind.Recovery, watch.Index));
        context.Attend(known, nodes[0], due =>
        {
            bool isSameStall = watch.Since <= now;
            if (isSameStall)
            {
                action.Done();
                foreach (int node in nodes) Assign(now, due, watch, node, incident);
                return;
            }

            action.Skip(due, now < spork.Stop && due >= spork.Stop ? SkipReason.Sporked : SkipReason.ChainResumed);
            watch.OpenUntil = due;
        });
    }

    /// <summary>Schedules a node's recovery steps. Steps due at the same time share one restart.</summary>
    private void Assign(SimTime noticed, SimTime now, Watch watch, int node, int incident)
    {
        List<Duty> left = [.. watch.Plan.Steps.Index().Where(step => step.Item.Nodes.Contains(node))
            .Select(step => new Duty(step.Item,
                context.Actions.Open(node, new OperatorAction(ActionKind.RecoveryStep, watch.Index, step.Index))))];
        foreach (SimDuration after in left.Select(duty => duty.Step.After).Distinct())
        {
            SimTime responds = now + after + delays.Response(node, incident);
            context.Attend(responds, node, at => context.Late.WhenPresent(at, node, due =>
            {
                List<Duty> duties = left.FindAll(duty => duty.Step.After == after);
                left.RemoveAll(duties.Contains);
                if (left.Count == 0) isSeenTo[node] = false;
                bool hasSporkIntervened = noticed < spork.Stop && due >= spork.Stop;
                if (!hasSporkIntervened)
                {
                    Act(due, node, duties, left);
                    return;
                }

                foreach (Duty duty in duties) duty.Action.Skip(due, SkipReason.Sporked);
            }));
        }
    }

    /// <summary>Carries out the recovery steps that are due at a node.</summary>
    /// <remarks>After an install or restart, its operator ignores earlier upgrade announcements.</remarks>
    private void Act(SimTime now, int node, List<Duty> duties, List<Duty> later)
    {
        List<NodeCommand> commands = [];
        foreach (int image in duties.Select(duty => duty.Step.Image).OfType<int>())
        {
            context.Announcements.Revoke(node, now);
            if (commands.Count > 0 || IsOther(node, image)) commands.Add(new NodeCommand.Install(image));
        }

        int lastImage = duties.Concat(later.OrderBy(duty => duty.Step.After)).Select(duty => duty.Step.Image)
            .OfType<int>().LastOrDefault(installations.OnDisk(node));
        foreach (Duty duty in duties)
        {
            commands.AddRange(RepairOf(now, node, duty, lastImage));
            duty.Action.Done();
        }

        if (commands.Count == 0) return;
        context.Announcements.Revoke(node, now);
        context.Restarts.Rework(now, node, commands);
    }

    /// <summary>The operations of a step's remedy, if it has one. Reports a step that cannot take effect.</summary>
    /// <param name="lastImage">The image that the node has after all steps.</param>
    private NodeCommand[] RepairOf(SimTime now, int node, Duty duty, int lastImage)
    {
        if (duty.Step.What is not { } remedy) return [];
        if (remedy is Remedy.RollBack && !rollBack.IsNeededFor(node, lastImage))
        {
            duty.Action.Skip(now, chain.HasRoot(node) ? SkipReason.NothingToRollBack : SkipReason.NoData);
            return [];
        }

        if (!chain.HasRoot(node)) duty.Action.Skip(now, SkipReason.NoData);
        return Repairs.OrdersFor(remedy);
    }

    private bool IsOther(int node, int image) =>
        installations.OnDisk(node) != image || installations.Running(node) != image;

    /// <summary>A node's pending recovery step.</summary>
    private sealed record Duty(RecoveryStep Step, OpenActions.Entry Action);

    /// <summary>The alert state of one recovery plan.</summary>
    private sealed class Watch(RecoveryPlan plan, int index)
    {
        public int Index => index;

        public RecoveryPlan Plan => plan;

        /// <summary>The last observed finalized or sealed height.</summary>
        public Height Reached { get; set; }

        /// <summary>When the observed height last advanced.</summary>
        public SimTime Since { get; set; }

        /// <summary>New alerts are suppressed until this time, because of the last incident.</summary>
        public SimTime OpenUntil { get; set; }

        /// <summary>Whether the chain has stalled for long enough to alert.</summary>
        public bool IsAlerted(SimTime now) => now >= Since + plan.For;
    }
}
