namespace FlowSim.Upgrades;

/// <summary>Carries out a <see cref="Drain"/>, in three phases. Execution nodes stop at the boundary, and operators
/// wait for the last old block's seal. Then they upgrade the verification nodes within a window. Last, they upgrade the
/// execution nodes. If governance has not announced the boundary by the end of the first phase, they call the drain
/// off.</summary>
/// <remarks>Operators see the finalized and sealed heights, the version beacons and their own node's executed height,
/// and tell each other when a verification node is down or upgraded. Nodes on an older release than the first image
/// take no part. A runbook's repair suspends the drain.</remarks>
/// <param name="releases">Gives the release to an execution node that is stopped as outdated.</param>
/// <param name="runbook">The runbook's executor; null without a runbook.</param>
/// <param name="databaseOf">An execution node's database; null until it has one.</param>
/// <param name="tolerated">How many verification nodes may refuse a chunk without preventing its seal.</param>
internal sealed class DrainRun(OperatorContext context, Drain drain, ReleaseSwaps releases, RunbookRun? runbook,
    Func<int, IExecutionDatabase?> databaseOf, Func<int> tolerated, KeyedRandom random)
{
    /// <summary>How often operators poll the chain and their nodes.</summary>
    private static readonly SimDuration Interval = SimDuration.FromMilliseconds(500);

    private readonly Executor[] executors = [.. context.Nodes.Select(_ => new Executor())];

    /// <summary>The verification nodes that have yet to be stopped.</summary>
    private readonly List<(int Node, SimTime Due, OpenActions.Entry Action)> verifiers = [];

    private Phase phase;

    /// <summary>The block that first emitted a beacon with the boundary; null if the newest beacon lacks it.</summary>
    private Height? announcedIn;

    private ulong newestBeacon;
    private bool haveHazardsStruck;

    /// <summary>Whether an execution node started the release before it had executed all old blocks.</summary>
    private bool hasEarlyExecutor;

    private Height lastSealed;
    private SimTime stalledSince;
    private SimTime graceEnd;

    /// <summary>When operators stop waiting in the current phase.</summary>
    private SimTime deadline = SimTime.Never;

    private enum Phase : byte { AwaitingSeal, AwaitingVerifiers, Upgrading, CalledOff }

    /// <summary>Until when operators keep execution stopped or a node down, as far as is known yet.</summary>
    public SimTime BusyUntil { get; private set; }

    /// <summary>Whether sealing stalls as planned, so that operators silence its alert.</summary>
    public bool IsStallPlanned => phase == Phase.AwaitingVerifiers && lastSealed.Next >= Height;

    /// <summary>Follows governance's changes to the boundary, which it may move or delete.</summary>
    public DrainChanges Changes =>
        field ??= new DrainChanges(context, drain, databaseOf, node => executors[node].HasStop = true);

    private Height Height => Changes.Height;

    private Release Release => context.Spec.Releases[0];

    public void Begin() => context.Attend(SimTime.Zero + Interval, node: 0, Look);

    public void On(Notice notice)
    {
        if (notice is not Notice.ServiceEventEmitted { Event: ServiceEvent.VersionBeacon beacon, Block: var block }
            || beacon.Sequence < newestBeacon) return;
        newestBeacon = beacon.Sequence;
        announcedIn = drain.HeightIn(beacon) is null ? null : announcedIn ?? block.Height;
        Changes.Emitted(beacon, block.Height);
    }

    /// <summary>Applies the operator's admin command or flag to a starting node's stop control.</summary>
    public StopControl Adjusted(int node, StopControl control) => StepAtStart(node) switch
    {
        DrainStep.StopSet => control.Set(Height, exits: false)!,
        DrainStep.Paused => control with { IsStopped = true },
        _ => control,
    };

    public void Started(SimTime now, int node)
    {
        hasEarlyExecutor |= context.Nodes[node].Role == Role.Execution && !IsOld(node) && !IsAtHeight(node);
        DrainStep? step = StepAtStart(node);
        executors[node].HasStop = step is DrainStep.StopSet;
        if (step is { } taken) Report(now, taken, node);
    }

    /// <summary>Handles a node that exited at the boundary: until its turn, it must serve chunk data.</summary>
    /// <returns>False if the node gets the release now.</returns>
    public bool Holds(SimTime now, int node)
    {
        if (phase > Phase.AwaitingVerifiers || context.Nodes[node].Role != Role.Execution) return false;
        if (executors[node].IsAutomatic || IsNew(context.Installations.NextOf(node)))
        {
            Report(now, DrainStep.AutoUpgrade, node);
            return false;
        }

        executors[node].HasExited = true;
        context.Restarts.StartAfter(context.Delays.SwapDelay(node, context.Installations.OnDisk(node)), now, node);
        return true;
    }

    /// <summary>What happens to a starting execution node's stop: the node is started paused, is given the manual stop,
    /// or has lost it. Null if none of these applies.</summary>
    private DrainStep? StepAtStart(int node)
    {
        if (phase > Phase.AwaitingVerifiers || context.Nodes[node].Role != Role.Execution || !IsOld(node)) return null;
        if (Changes.IsCancelled || !IsPresent(node)) return null;
        if (executors[node].HasExited && IsAtHeight(node)) return DrainStep.Paused;
        if (announcedIn is null && context.Chain.Final < Height && TakesPart(node)) return DrainStep.StopSet;
        return executors[node].HasStop ? DrainStep.StopLost : null;
    }

    private void Look(SimTime now)
    {
        if (!haveHazardsStruck && context.Chain.Sealed >= announcedIn) LoseStops(now);
        if (phase == Phase.AwaitingSeal) Changes.Look(now, Old(Role.Execution).Where(TakesPart).Where(IsPresent));
        bool isUpgradeDue = !Changes.IsCancelled && context.Chain.Final >= Height && now >= Release.At;
        if (isUpgradeDue && runbook?.IsRepairing(now) != true)
        {
            if (phase == Phase.AwaitingSeal) AwaitSeal(now);
            RestartVerifiers(now);
            if (phase == Phase.AwaitingVerifiers) AwaitVerifiers(now);
            if (phase == Phase.Upgrading) UpgradeExecution(now);
        }

        bool hasWorkLeft =
            phase < Phase.Upgrading || verifiers.Count > 0 || (phase == Phase.Upgrading && Waiting().Any());
        if (hasWorkLeft) context.Attend(now + Interval, node: 0, Look);
    }

    /// <summary>Crashes and restarts the execution nodes that the scenario makes lose their manual stop.</summary>
    private void LoseStops(SimTime now)
    {
        haveHazardsStruck = true;
        IEnumerable<int> candidates = Old(Role.Execution).Where(TakesPart).Where(IsPresent).Reverse();
        foreach ((int place, int node) in candidates.Take(drain.AutoUpgrades + drain.LostStops).Index())
        {
            executors[node].IsAutomatic = place < drain.AutoUpgrades;
            if (!context.Restarts.IsUp(node)) continue;
            context.Give(now, node, new NodeCommand.Stop(StopCause.Crash));
            context.Restarts.StartAfter(context.Delays.Downtime(node), now, node);
        }
    }

    /// <summary>Waits for the last old block's seal, or for the deadline. The deadline runs only while an execution
    /// node waits at the boundary, sealing stalls and no incident is open: while there is a backlog, acting sooner
    /// would not resume execution any sooner.</summary>
    private void AwaitSeal(SimTime now)
    {
        bool holdsUp = Waiting().Any(IsAtHeight);
        if (!holdsUp || context.Chain.Sealed != lastSealed) stalledSince = now;
        // A wait that cannot succeed does not extend the run.
        if (holdsUp && !IsSealHopeless(now)) Busy(now);
        if (!holdsUp || deadline == SimTime.Never || context.Chain.Sealed != lastSealed || runbook?.IsOpen == true)
            (lastSealed, deadline) = (context.Chain.Sealed, now + drain.Deadline);
        bool isSealed = lastSealed.Next >= Height;
        if (!isSealed && now < deadline) return;
        if (announcedIn is null) CallOff(now);
        else OpenWindow(now, isSealed ? DrainStep.Sealed : DrainStep.SealOverdue);
    }

    /// <summary>Whether the runbook has given up or, without one, whether faults that never end prevent
    /// seals.</summary>
    private bool IsSealHopeless(SimTime now) =>
        runbook?.HasGivenUp ?? context.Lasting?.PreventSeals(now, stalledSince) ?? false;

    /// <summary>Draws the time at which each verification node is stopped for its upgrade.</summary>
    private void OpenWindow(SimTime now, DrainStep why)
    {
        Report(now, why);
        (phase, graceEnd) = (Phase.AwaitingVerifiers, now + drain.Window + drain.Grace);
        deadline = now + drain.LongestWait;
        KeyedRandom.Purpose turns = random.For("turn in a drain");
        ulong[] keys = NodeSpec.Keys(context.Nodes);
        foreach ((int place, int node) in Old(Role.Verification).Where(TakesPart).Reverse().Index())
        {
            long offsetNanoseconds = KeyedRandom.Below(turns.Draw(keys[node]), drain.Window.Nanoseconds + 1);
            SimTime due = now + new SimDuration(offsetNanoseconds);
            if (place < drain.Absent) due += drain.AbsentFor;
            verifiers.Add((node, due, context.Actions.Open(node, new OperatorAction(ActionKind.Release))));
        }
    }

    private void RestartVerifiers(SimTime now)
    {
        foreach ((int node, _, OpenActions.Entry action) in
            verifiers.Where(verifier => IsDue(verifier.Node, verifier.Due)))
        {
            action.Done();
            if (!IsOld(node)) continue;
            context.Restarts.Rework(now, node, [new NodeCommand.Install(Release.Image)]);
            Busy(context.Restarts.DueAt(node));
        }

        verifiers.RemoveAll(verifier => IsDue(verifier.Node, verifier.Due));
        if (verifiers.Count > 0) Busy(now);

        bool IsDue(int node, SimTime due) => (due <= now && IsPresent(node)) || !IsOld(node);
    }

    /// <summary>Waits for the verification nodes that are not upgraded yet: until the deadline if they could halt
    /// sealing, or else until the grace period ends.</summary>
    private void AwaitVerifiers(SimTime now)
    {
        int[] old = [.. verifiers.Select(verifier => verifier.Node),
            .. Old(Role.Verification).Where(node => !TakesPart(node))];
        bool couldHalt = old.Length > 0 && NodesOf(Role.Verification).Count(CannotApproveNewChunks) > tolerated();
        Busy(now);
        bool keepsWaiting = couldHalt ? now < deadline : verifiers.Count > 0 && now < graceEnd;
        if (keepsWaiting) return;
        phase = Phase.Upgrading;
        if (old.Length == 0) Report(now, DrainStep.VerifiersDown);
        foreach (int node in old) Report(now, DrainStep.VerifierOverdue, node);
        if (couldHalt || NodesOf(Role.Execution).Any(IsPastHeight)) SealUnverified(now);

        bool CannotApproveNewChunks(int node) =>
            context.Nodes[node].Weight > 0 && (IsOld(node) || !context.Restarts.IsUp(node));
    }

    /// <summary>Turns on emergency sealing, because old verifiers will meet new chunks. That could seal an incorrect
    /// result, so it is done only if the old blocks are sealed and every execution node ran the right version for
    /// them.</summary>
    private void SealUnverified(SimTime now)
    {
        if (context.Chain.Sealed.Next < Height || hasEarlyExecutor || !Old(Role.Execution).All(TakesPart)) return;
        foreach (int node in Repairs.EmergencySealer(context))
        {
            context.Restarts.Rework(now, node, [new NodeCommand.Mend(Remedy.EmergencySealing)]);
            Busy(context.Restarts.DueAt(node));
        }
    }

    /// <summary>Upgrades the nodes that have executed the last old block. One that lags keeps its image until then.
    /// </summary>
    private void UpgradeExecution(SimTime now)
    {
        foreach (int node in Waiting().Where(IsAtHeight).Where(IsPresent))
        {
            bool isUp = context.Restarts.IsUp(node);
            if (!isUp && !executors[node].HasExited) continue;
            executors[node].IsReleased = true;
            context.Give(now, node, new NodeCommand.Stop(StopCause.Outdated));
            if (!isUp) releases.Stopped(now, node, IsNew);
            Busy(now + context.Delays.SwapDelay(node, Release.Image));
        }
    }

    /// <summary>Abandons the drain. A stop that has taken effect cannot be lifted, so the execution nodes
    /// restart.</summary>
    private void CallOff(SimTime now)
    {
        phase = Phase.CalledOff;
        Report(now, DrainStep.Unannounced);
        foreach (int node in Waiting().Where(context.Restarts.IsUp).Where(IsPresent))
        {
            context.Restarts.Rework(now, node, []);
            Busy(context.Restarts.DueAt(node));
        }
    }

    private IEnumerable<int> Waiting() => Old(Role.Execution).Where(node => !executors[node].IsReleased);

    private IEnumerable<int> Old(Role role) => NodesOf(role).Where(IsOld);

    private IEnumerable<int> NodesOf(Role role) => Enumerable.Range(0, executors.Length)
        .Where(node => context.Nodes[node].Role == role && context.Chain.HasRoot(node));

    private bool IsNew(Image image) => image.Meets(drain.Boundary.Version);

    private bool IsOld(int node) => !IsNew(context.Installations.ImageOf(node));

    /// <summary>False for a node on an older release than the run's first image.</summary>
    private bool TakesPart(int node) =>
        context.Installations.ImageOf(node).Version?.CompareTo(context.Spec.Images[0].Version) >= 0;

    private bool IsPresent(int node) => !context.Late.IsAbsent(node);

    private bool IsAtHeight(int node) => databaseOf(node)?.LastExecuted.Next >= Height;

    private bool IsPastHeight(int node) => databaseOf(node)?.LastExecuted >= Height;

    private void Busy(SimTime until) => BusyUntil = SimTime.Max(BusyUntil, until);

    private void Report(SimTime now, DrainStep step, int node = 0) =>
        context.Report(now, node, new Notice.Draining(step, Height));

    /// <summary>What an execution node's operator knows.</summary>
    private sealed class Executor
    {
        public bool HasStop { get; set; }

        /// <summary>Whether the node exited at the boundary before its turn.</summary>
        public bool HasExited { get; set; }

        /// <summary>Whether automatic upgrades were left on.</summary>
        public bool IsAutomatic { get; set; }

        /// <summary>Whether the node's upgrade has begun.</summary>
        public bool IsReleased { get; set; }
    }
}
