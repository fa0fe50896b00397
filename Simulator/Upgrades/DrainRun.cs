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
/// <param name="toleratedVerifiers">How many verification nodes may refuse a chunk without preventing its seal.</param>
internal sealed class DrainRun(OperatorContext context, Drain drain, ReleaseSwaps releases, RunbookRun? runbook,
    Func<int, IExecutionDatabase?> databaseOf, Func<int> toleratedVerifiers, KeyedRandom random)
{
    /// <summary>How often operators poll the chain and their nodes.</summary>
    private static readonly SimDuration PollInterval = SimDuration.FromMilliseconds(500);

    private readonly ExecutorState[] executors = [.. context.Nodes.Select(_ => new ExecutorState())];

    /// <summary>The verification nodes that have yet to be stopped.</summary>
    private readonly List<(int Node, SimTime Due, OpenActions.Entry Action)> pendingVerifiers = [];

    private Phase phase;

    /// <summary>The block that first emitted a version beacon with the boundary; null if the newest beacon lacks
    /// it.</summary>
    private Height? announcedIn;

    private ulong newestBeaconSequence;
    private bool wereStopsLost;

    /// <summary>Whether an execution node started the release before it had executed all old blocks.</summary>
    private bool hasEarlyExecutor;

    private Height lastSealed;
    private SimTime stalledSince;
    private SimTime graceEnd;

    /// <summary>When operators stop waiting in the current phase.</summary>
    private SimTime deadline = SimTime.Never;

    /// <summary>In chronological order, on which comparisons with &lt; and &gt; rely.</summary>
    private enum Phase : byte { AwaitingSeal, AwaitingVerifiers, Upgrading, CalledOff }

    /// <summary>Until when operators keep execution stopped or a node down, as far as is known yet.</summary>
    public SimTime BusyUntil { get; private set; }

    /// <summary>Whether sealing stalls as planned, so that operators silence its alert.</summary>
    public bool IsStallPlanned => phase == Phase.AwaitingVerifiers && lastSealed.Next >= BoundaryHeight;

    /// <summary>Follows governance's changes to the boundary, which it may move or delete.</summary>
    public DrainChanges Changes =>
        field ??= new DrainChanges(context, drain, databaseOf, node => executors[node].HasManualStop = true);

    private Height BoundaryHeight => Changes.Height;

    private Release Release => context.Spec.Releases[0];

    public void Begin() => context.ScheduleCallback(SimTime.Zero + PollInterval, node: 0, Poll);

    public void On(Notice notice)
    {
        if (notice is not Notice.ServiceEventEmitted { Event: ServiceEvent.VersionBeacon beacon, Block: var block }
            || beacon.Sequence < newestBeaconSequence) return;
        newestBeaconSequence = beacon.Sequence;
        announcedIn = drain.BoundaryHeightIn(beacon) is null ? null : announcedIn ?? block.Height;
        Changes.OnBeaconEmitted(beacon, block.Height);
    }

    /// <summary>Applies the operator's admin command or flag to a starting node's stop control.</summary>
    public StopControl AdjustStopControl(int node, StopControl control) => StepAtStart(node) switch
    {
        DrainStep.StopSet => control.Set(BoundaryHeight, exits: false)!,
        DrainStep.Paused => control with { IsStopped = true },
        _ => control,
    };

    public void OnNodeStarted(SimTime now, int node)
    {
        hasEarlyExecutor |= context.Nodes[node].Role == Role.Execution && !RunsOldImage(node)
            && !HasExecutedAllOldBlocks(node);
        DrainStep? step = StepAtStart(node);
        executors[node].HasManualStop = step is DrainStep.StopSet;
        if (step is { } stepTaken) Report(now, stepTaken, node);
    }

    /// <summary>Handles a node that exited at the boundary: until its turn, it must serve chunk data.</summary>
    /// <returns>False if the node gets the release now.</returns>
    public bool TryRestartOnOldImage(SimTime now, int node)
    {
        if (phase > Phase.AwaitingVerifiers || context.Nodes[node].Role != Role.Execution) return false;
        if (executors[node].UpgradesAutomatically || IsNew(context.Installations.NextImageOf(node)))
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
        if (phase is Phase.Upgrading or Phase.CalledOff) return null;
        if (context.Nodes[node].Role != Role.Execution || !RunsOldImage(node)) return null;
        if (Changes.IsCancelled || !IsOperatorPresent(node)) return null;
        if (executors[node].HasExited && HasExecutedAllOldBlocks(node)) return DrainStep.Paused;
        // A restart erases the manual stop. Operators set it again while no version beacon announces the boundary.
        if (announcedIn is null && context.Chain.Final < BoundaryHeight && TakesPart(node)) return DrainStep.StopSet;
        return executors[node].HasManualStop ? DrainStep.StopLost : null;
    }

    private void Poll(SimTime now)
    {
        if (!wereStopsLost && announcedIn is { } announced && context.Chain.Sealed >= announced) LoseStops(now);
        if (phase == Phase.AwaitingSeal)
            Changes.Poll(now, OldNodes(Role.Execution).Where(TakesPart).Where(IsOperatorPresent));
        bool isUpgradeDue = !Changes.IsCancelled && context.Chain.Final >= BoundaryHeight && now >= Release.At;
        if (isUpgradeDue && runbook?.IsRepairing(now) != true)
        {
            if (phase == Phase.AwaitingSeal) AwaitSeal(now);
            RestartVerifiers(now);
            if (phase == Phase.AwaitingVerifiers) AwaitVerifiers(now);
            if (phase == Phase.Upgrading) UpgradeExecution(now);
        }

        bool hasWorkLeft =
            phase < Phase.Upgrading || pendingVerifiers.Count > 0
                || (phase == Phase.Upgrading && WaitingExecutors().Any());
        if (hasWorkLeft) context.ScheduleCallback(now + PollInterval, node: 0, Poll);
    }

    /// <summary>Crashes and restarts the execution nodes that the scenario makes lose their manual stop.</summary>
    private void LoseStops(SimTime now)
    {
        wereStopsLost = true;
        IEnumerable<int> candidates = OldNodes(Role.Execution).Where(TakesPart).Where(IsOperatorPresent).Reverse();
        foreach ((int rank, int node) in candidates.Take(drain.AutoUpgrades + drain.LostStops).Index())
        {
            executors[node].UpgradesAutomatically = rank < drain.AutoUpgrades;
            context.Restarts.Crash(now, node);
        }
    }

    /// <summary>Waits for the last old block's seal, or for the deadline. The deadline runs only while an execution
    /// node waits at the boundary, sealing stalls and no incident is open: while there is a backlog, acting sooner
    /// would not resume execution any sooner.</summary>
    private void AwaitSeal(SimTime now)
    {
        bool isExecutionWaiting = WaitingExecutors().Any(HasExecutedAllOldBlocks);
        if (!isExecutionWaiting || context.Chain.Sealed != lastSealed) stalledSince = now;
        // A wait that cannot succeed does not extend the run.
        if (isExecutionWaiting && !IsSealHopeless(now)) ExtendBusyUntil(now);
        if (!isExecutionWaiting || deadline == SimTime.Never || context.Chain.Sealed != lastSealed
            || runbook?.HasOpenIncident == true)
            (lastSealed, deadline) = (context.Chain.Sealed, now + drain.Deadline);
        bool isSealed = lastSealed.Next >= BoundaryHeight;
        if (!isSealed && now < deadline) return;
        if (announcedIn is null) CallOff(now);
        else OpenWindow(now, isSealed ? DrainStep.Sealed : DrainStep.SealOverdue);
    }

    /// <summary>Whether the runbook has given up or, without one, whether faults that never end prevent
    /// seals.</summary>
    private bool IsSealHopeless(SimTime now) =>
        runbook?.HasGivenUp ?? context.Lasting?.PreventSeals(now, stalledSince) ?? false;

    /// <summary>Draws the time at which each verification node is stopped for its upgrade.</summary>
    private void OpenWindow(SimTime now, DrainStep reason)
    {
        Report(now, reason);
        (phase, graceEnd) = (Phase.AwaitingVerifiers, now + drain.Window + drain.Grace);
        deadline = now + drain.LongestWait;
        KeyedRandom.Purpose turns = random.For("turn in a drain");
        ulong[] keys = NodeSpec.Keys(context.Nodes);
        foreach ((int rank, int node) in OldNodes(Role.Verification).Where(TakesPart).Reverse().Index())
        {
            long offsetNanoseconds = KeyedRandom.Below(turns.Draw(keys[node]), drain.Window.Nanoseconds + 1);
            SimTime due = now + new SimDuration(offsetNanoseconds);
            if (rank < drain.Absent) due += drain.AbsentFor;
            pendingVerifiers.Add((node, due, context.Actions.Open(node, new OperatorAction(ActionKind.Release))));
        }
    }

    private void RestartVerifiers(SimTime now)
    {
        foreach ((int node, _, OpenActions.Entry action) in
            pendingVerifiers.Where(verifier => IsDue(verifier.Node, verifier.Due)))
        {
            action.Done();
            if (!RunsOldImage(node)) continue;
            context.Restarts.RestartWith(now, node, [new NodeCommand.Install(Release.Image)]);
            ExtendBusyUntil(context.Restarts.DueAt(node));
        }

        pendingVerifiers.RemoveAll(verifier => IsDue(verifier.Node, verifier.Due));
        if (pendingVerifiers.Count > 0) ExtendBusyUntil(now);

        bool IsDue(int node, SimTime due) => (due <= now && IsOperatorPresent(node)) || !RunsOldImage(node);
    }

    /// <summary>Waits for the verification nodes that are not upgraded yet: until the deadline if they could halt
    /// sealing, or else until the grace period ends.</summary>
    private void AwaitVerifiers(SimTime now)
    {
        int[] lateVerifiers = [.. pendingVerifiers.Select(verifier => verifier.Node),
            .. OldNodes(Role.Verification).Where(node => !TakesPart(node))];
        bool couldHalt =
            lateVerifiers.Length > 0 && NodesOf(Role.Verification).Count(CannotApproveNewChunks) > toleratedVerifiers();
        ExtendBusyUntil(now);
        bool keepsWaiting = couldHalt ? now < deadline : pendingVerifiers.Count > 0 && now < graceEnd;
        if (keepsWaiting) return;
        phase = Phase.Upgrading;
        if (lateVerifiers.Length == 0) Report(now, DrainStep.VerifiersDown);
        foreach (int node in lateVerifiers) Report(now, DrainStep.VerifierOverdue, node);
        if (couldHalt || NodesOf(Role.Execution).Any(HasExecutedNewBlock)) EnableEmergencySealingIfSafe(now);

        bool CannotApproveNewChunks(int node) =>
            context.Nodes[node].Weight > 0 && (RunsOldImage(node) || !context.Restarts.IsUp(node));
    }

    /// <summary>Turns on emergency sealing, because old verifiers will meet new chunks. That could seal an incorrect
    /// result, so it is done only if the old blocks are sealed and every execution node ran the right version for
    /// them.</summary>
    private void EnableEmergencySealingIfSafe(SimTime now)
    {
        if (context.Chain.Sealed.Next < BoundaryHeight || hasEarlyExecutor || !OldNodes(Role.Execution).All(TakesPart))
            return;
        foreach (int node in Repairs.EmergencySealer(context))
        {
            context.Restarts.RestartWith(now, node, [new NodeCommand.Mend(Remedy.EmergencySealing)]);
            ExtendBusyUntil(context.Restarts.DueAt(node));
        }
    }

    /// <summary>Upgrades the nodes that have executed the last old block. One that lags keeps its image until then.
    /// </summary>
    private void UpgradeExecution(SimTime now)
    {
        foreach (int node in WaitingExecutors().Where(HasExecutedAllOldBlocks).Where(IsOperatorPresent))
        {
            bool isUp = context.Restarts.IsUp(node);
            // A node that is down for another reason than its exit at the stop is upgraded once it is back.
            if (!isUp && !executors[node].HasExited) continue;
            executors[node].IsUpgradeStarted = true;
            context.Schedule(now, node, new NodeCommand.Stop(StopCause.Outdated));
            if (!isUp) releases.OnStopped(now, node, IsNew);
            ExtendBusyUntil(now + context.Delays.SwapDelay(node, Release.Image));
        }
    }

    /// <summary>Abandons the drain. A stop that has taken effect cannot be lifted, so the execution nodes
    /// restart.</summary>
    private void CallOff(SimTime now)
    {
        phase = Phase.CalledOff;
        Report(now, DrainStep.Unannounced);
        foreach (int node in WaitingExecutors().Where(context.Restarts.IsUp).Where(IsOperatorPresent))
        {
            context.Restarts.RestartWith(now, node, []);
            ExtendBusyUntil(context.Restarts.DueAt(node));
        }
    }

    private IEnumerable<int> WaitingExecutors() =>
        OldNodes(Role.Execution).Where(node => !executors[node].IsUpgradeStarted);

    private IEnumerable<int> OldNodes(Role role) => NodesOf(role).Where(RunsOldImage);

    private IEnumerable<int> NodesOf(Role role) => Enumerable.Range(0, executors.Length)
        .Where(node => context.Nodes[node].Role == role && context.Chain.HasRoot(node));

    private bool IsNew(Image image) => image.Meets(drain.Boundary.Version);

    private bool RunsOldImage(int node) => !IsNew(context.Installations.ImageOf(node));

    /// <summary>False for a node on an older release than the run's first image.</summary>
    private bool TakesPart(int node) =>
        context.Installations.ImageOf(node).Version?.CompareTo(context.Spec.Images[0].Version) >= 0;

    private bool IsOperatorPresent(int node) => !context.Late.IsAbsent(node);

    private bool HasExecutedAllOldBlocks(int node) => databaseOf(node)?.LastExecuted.Next >= BoundaryHeight;

    private bool HasExecutedNewBlock(int node) => databaseOf(node)?.LastExecuted >= BoundaryHeight;

    private void ExtendBusyUntil(SimTime until) => BusyUntil = SimTime.Max(BusyUntil, until);

    private void Report(SimTime now, DrainStep step, int node = 0) =>
        context.Report(now, node, new Notice.Draining(step, BoundaryHeight));

    /// <summary>What an execution node's operator knows.</summary>
    private sealed class ExecutorState
    {
        public bool HasManualStop { get; set; }

        /// <summary>Whether the node exited at the boundary before its turn.</summary>
        public bool HasExited { get; set; }

        /// <summary>Whether automatic upgrades were left on.</summary>
        public bool UpgradesAutomatically { get; set; }

        /// <summary>Whether the node's upgrade has begun.</summary>
        public bool IsUpgradeStarted { get; set; }
    }
}
