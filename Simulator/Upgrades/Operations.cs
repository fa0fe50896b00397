namespace FlowSim.Upgrades;

/// <summary>All operators of a run: from their plans, and from how processes come and go, they give orders.</summary>
/// <remarks>
/// Of the protocol they see what is final on the chain. An order replaces the start that was meant for the node before.
/// A node skips a step of a rollout if it already follows a newer rollout or release; only a later one, or an act,
/// takes it back to an older image.
/// </remarks>
internal sealed class Operations
{
    private readonly UpgradeSpec spec;
    private readonly Installations installations;
    private readonly ChainView chain;
    private readonly Action<SimTime, int, Order> give;
    private readonly Action<SimTime, int, Notice> report;
    private readonly Reactions reactions;
    private readonly RolloutPlan[] plans;
    private readonly HealthGate[] gates;
    private readonly Incidents incidents;
    private readonly int[] fates;
    private readonly bool[] isUp;

    /// <summary>Of what each node's operator has followed, when the newest was announced.</summary>
    private readonly SimTime[] followed;

    /// <param name="spec">What operators mean to do.</param>
    /// <param name="nodes">The population.</param>
    /// <param name="installations">Which image is where; only read.</param>
    /// <param name="chainOf">A node's finalized chain; null as long as it has none.</param>
    /// <param name="faultsOf">How many chunks a verification node has found fault with.</param>
    /// <param name="luck">The draws of the run.</param>
    /// <param name="give">Takes an order for a node, and when it is due.</param>
    /// <param name="report">Takes what observers may know.</param>
    public Operations(UpgradeSpec spec, IReadOnlyList<NodeSpec> nodes, Installations installations,
        Func<int, Ledger?> chainOf, Func<int, int> faultsOf, Luck luck,
        Action<SimTime, int, Order> give, Action<SimTime, int, Notice> report)
    {
        (this.spec, this.installations, this.give, this.report) = (spec, installations, give, report);
        chain = new ChainView(chainOf, nodes.Count);
        reactions = new Reactions(spec.Operators, nodes, luck);
        plans = new RolloutPlan[spec.Rollouts.Count];
        gates = new HealthGate[plans.Length];
        for (int i = 0; i < plans.Length; i++)
        {
            Rollout rollout = spec.Rollouts[i];
            plans[i] = new RolloutPlan(rollout, spec, nodes, luck);
            gates[i] = new HealthGate(nodes.Count, faultsOf);
        }

        incidents = new Incidents(spec, installations, chain, reactions, nodes.Count, Attend, Recover, report);
        fates = new int[nodes.Count];
        isUp = new bool[nodes.Count];
        followed = new SimTime[nodes.Count];
    }

    /// <summary>The run begins.</summary>
    public void Begin()
    {
        for (int i = 0; i < plans.Length; i++) BeginWave(spec.Rollouts[i].From, SimTime.Zero, i, 0);
        for (int act = 0; act < spec.Acts.Count; act++)
        {
            foreach (int node in spec.Acts[act].Nodes.Members) Plan(spec.Acts[act], act, node);
        }

        incidents.Begin();
        if (spec.Strategy.Spork is { } spork) Attend(spork.At, 0, now => Spork(now, spork));
    }

    /// <summary>A process is up.</summary>
    public void Started(int node) => isUp[node] = true;

    /// <summary>A process is down.</summary>
    public void Stopped(SimTime now, int node, StopCause cause)
    {
        isUp[node] = false;
        if (cause is not (StopCause.Failure or StopCause.Outdated)) return;
        foreach (HealthGate gate in gates) gate.Ended(node);
        if (cause == StopCause.Failure) incidents.Failed(now, node);
        if (cause == StopCause.Outdated && NewestRelease(now) is { } newest
            && newest.Image != installations.OnDisk(node))
            StartAfter(reactions.SwapDelay(node, newest.Image), now, node, newest);
        else if (cause == StopCause.Outdated || spec.Operators.RestartsAfterFailure)
            StartAfter(reactions.Downtime(node), now, node);
    }

    /// <summary>A process dies, if it is up, and is started again.</summary>
    /// <param name="now">The time.</param>
    /// <param name="node">Whose.</param>
    /// <param name="lasting">How long it is down; null for as long as a restart takes.</param>
    public void Crash(SimTime now, int node, SimDuration? lasting = null)
    {
        if (!isUp[node]) return;
        give(now, node, new Order.Stop(StopCause.Crash));
        StartAfter(lasting ?? reactions.Downtime(node), now, node);
    }

    /// <summary>A random restore: it takes place if the node is up and has joined.</summary>
    public void Restore(SimTime now, int node, int backup, SimDuration downtime)
    {
        if (isUp[node] && chain.HasRoot(node)) Rework(now, node, [new Order.Restore(backup)], downtime);
        else give(now, node, new Order.DropBackup(backup));
    }

    /// <remarks>How long a swap takes is drawn ahead. A backup has the number of its act.</remarks>
    private void Plan(OperatorAct act, int number, int node)
    {
        if (act is OperatorAct.Restore { Backup: var backup })
            Attend(backup, node, now => give(now, node, new Order.BackUp(number)));
        SimDuration? downtime = act is OperatorAct.Swap ? reactions.Downtime(node) : null;
        Attend(act.At, node, act switch
        {
            OperatorAct.Swap { Image: var image } => now => Rework(now, node, [new Order.Install(image)], downtime),
            OperatorAct.Stage { Image: var image } => now => give(now, node, new Order.Install(image)),
            OperatorAct.ForgetMigration { Image: var image } =>
                now => give(now, node, new Order.ForgetMigration(image)),
            OperatorAct.Crash => now => Crash(now, node),
            OperatorAct.Restore { Image: var image } =>
                now => Rework(now, node, With(image, new Order.Restore(number))),
            OperatorAct.CopyDisk { Image: var image, From: var from } =>
                now => Rework(now, node, With(image, new Order.CopyDisk(from))),
            _ => throw new ArgumentOutOfRangeException(nameof(act), act, "no operator knows how to do this"),
        });
    }

    private static Order[] With(int? image, Order disk) =>
        image is { } also ? [disk, new Order.Install(also)] : [disk];

    /// <param name="from">When the wave begins.</param>
    /// <param name="now">When it is planned.</param>
    /// <param name="index">Which rollout.</param>
    /// <param name="wave">Which wave.</param>
    private void BeginWave(SimTime from, SimTime now, int index, int wave)
    {
        Rollout rollout = spec.Rollouts[index];
        RolloutPlan plan = plans[index];
        foreach (RolloutStep step in plan.Wave(wave))
        {
            SimTime at = from + step.After;
            SimTime staged = SimTime.Max(now, at - rollout.Lead);
            if (staged < at || !rollout.Restarts) Attend(staged, step.Node, due => Stage(due, step, rollout.From));
            if (rollout.Restarts) Attend(at, step.Node, due => Follow(due, step, index));
        }

        int speaker = plan.Wave(wave).Count > 0 ? plan.Wave(wave)[0].Node : rollout.Nodes.Members[0];
        Attend(from + plan.LengthOf(wave) + plan.SoakOf(wave), speaker, due => Review(due, speaker, index, wave));
    }

    private void Stage(SimTime now, RolloutStep step, SimTime announced)
    {
        if (Follows(step.Node, step.Image, announced)) give(now, step.Node, new Order.Install(step.Image));
    }

    private void Follow(SimTime now, RolloutStep step, int rollout)
    {
        if (!Follows(step.Node, step.Image, spec.Rollouts[rollout].From)) return;
        Rework(now, step.Node, [new Order.Install(step.Image)], step.Downtime);
        gates[rollout].Changed(step.Node, chain.Final);
    }

    private void Review(SimTime now, int speaker, int rollout, int wave)
    {
        bool goesOn = !(spec.Rollouts[rollout].IsGated && gates[rollout].HasFailed(chain));
        report(now, speaker, new Notice.WaveReviewed(rollout, wave, goesOn));
        if (goesOn && wave + 1 < plans[rollout].Waves) BeginWave(now, now, rollout, wave + 1);
    }

    /// <summary>Does something to a node while it is down, and starts it again.</summary>
    /// <param name="now">The time.</param>
    /// <param name="node">The node.</param>
    /// <param name="orders">What is done.</param>
    /// <param name="downtime">How long it is down; null for a draw.</param>
    private void Rework(SimTime now, int node, IReadOnlyList<Order> orders, SimDuration? downtime = null)
    {
        give(now, node, new Order.Stop(StopCause.Plan));
        foreach (Order order in orders) give(now, node, order);
        StartAfter(downtime ?? reactions.Downtime(node), now, node);
    }

    /// <remarks>What was announced before the incident the operator follows no more.</remarks>
    private void Recover(SimTime now, int node, IReadOnlyList<Order> orders)
    {
        followed[node] = now;
        Rework(now, node, orders);
    }

    /// <remarks>The image is on every disk at once, so that a node that is up again for some other reason runs it.
    /// </remarks>
    private void Spork(SimTime now, SporkPlan plan)
    {
        for (int node = 0; node < fates.Length; node++) give(now, node, new Order.Stop(StopCause.Plan));
        give(now, 0, new Order.BeginAnew());
        for (int node = 0; node < fates.Length; node++) give(now, node, new Order.Install(plan.Image));
        for (int node = 0; node < fates.Length; node++)
            StartAfter(plan.Preparation + reactions.SwapDelay(node, plan.Image), now, node);
    }

    /// <summary>Starts a node later, unless something else is done to it until then.</summary>
    /// <param name="delay">How much later.</param>
    /// <param name="now">The time.</param>
    /// <param name="node">The node.</param>
    /// <param name="release">What to install before; null to leave what is there.</param>
    private void StartAfter(SimDuration delay, SimTime now, int node, Release? release = null)
    {
        int fate = ++fates[node];
        Attend(now + delay, node, due =>
        {
            if (fate != fates[node] || isUp[node]) return;
            if (release is not null && Follows(node, release.Image, release.At))
                give(due, node, new Order.Install(release.Image));
            give(due, node, new Order.Start());
        });
    }

    private void Attend(SimTime at, int node, Action<SimTime> act) => give(at, node, new Order.Attend(act));

    private Release? NewestRelease(SimTime now)
    {
        Release? newest = null;
        foreach (Release release in spec.Releases)
        {
            if (release.At <= now) newest = release;
        }

        return newest;
    }

    /// <summary>Whether an operator follows what was announced at a time; a newer one counts from then on.</summary>
    /// <remarks>What is installed already may be asked for again: then there is only a restart.</remarks>
    private bool Follows(int node, int image, SimTime announced)
    {
        if (announced < followed[node] && image != installations.OnDisk(node)) return false;
        followed[node] = SimTime.Max(followed[node], announced);
        return true;
    }
}

/// <summary>What tells whether a rollout goes well.</summary>
/// <remarks>
/// It does not if a node whom it has changed ended by itself, signed another result than others did or, as a
/// verification node, found fault with a result; or if sealing lags. Operators see that at the node and on the chain.
/// </remarks>
/// <param name="nodes">How many nodes there are.</param>
/// <param name="faultsOf">How many chunks a verification node has found fault with.</param>
internal sealed class HealthGate(int nodes, Func<int, int> faultsOf)
{
    /// <summary>Final heights without a seal from which on sealing lags: where flow-go's emergency sealing would begin
    /// (approvals/verifying_assignment_collector.go).</summary>
    private const ulong LongestLag = 100;

    private readonly bool[] isChanged = new bool[nodes];
    private readonly int[] faultsBefore = new int[nodes];
    private Height? from;
    private bool hasEnded;

    /// <summary>A node is changed while the chain is final up to a height.</summary>
    public void Changed(int node, Height final)
    {
        isChanged[node] = true;
        faultsBefore[node] = faultsOf(node);
        from ??= final;
    }

    public void Ended(int node) => hasEnded |= isChanged[node];

    public bool HasFailed(ChainView chain) => hasEnded || FoundFault()
        || chain.Final.Value > chain.Sealed.Value + LongestLag
        || (from is { } since && chain.Contradicts(node => isChanged[node], since));

    private bool FoundFault()
    {
        for (int node = 0; node < isChanged.Length; node++)
        {
            if (isChanged[node] && faultsOf(node) > faultsBefore[node]) return true;
        }

        return false;
    }
}
