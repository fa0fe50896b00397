namespace FlowSim.Upgrades;

/// <summary>What an operator can see and do at a running execution node.</summary>
internal interface IAdminPort
{
    StopControl Control { get; }

    /// <summary>The newest beacon that the stop control has logged; null for none.</summary>
    SealedBeacon? LoggedBeacon { get; }

    /// <summary>The admin command <c>stop-at-height</c> with <c>crash: false</c>; false if it is refused.</summary>
    bool TryStopAt(Height height);
}

/// <summary>What the operators of a <see cref="Drain"/> do when governance moves or deletes its boundary.</summary>
/// <remarks>They act once the change is sealed. Any earlier, the old image could execute past a boundary that stays.
/// </remarks>
/// <param name="databaseOf">An execution node's database; null until it has one.</param>
/// <param name="stopSet">Called with each node that accepts a stop.</param>
internal sealed class DrainChanges(
    OperatorContext context, Drain drain, Func<int, IExecutionDatabase?> databaseOf, Action<int> stopSet)
{
    /// <summary>Tells the reaction times to changes from those to incidents.</summary>
    private const int FirstRandomKey = 1 << 20;

    /// <summary>The beacons that are not sealed yet, with the heights of the blocks that emitted them.</summary>
    private readonly List<(ServiceEvent.VersionBeacon Beacon, Height In)> unsealed = [];

    private readonly List<Job> jobs = [];
    private int changes;
    private Height changedIn;

    /// <summary>The node that restarted last, and the height at which it counts as back.</summary>
    private (int Node, Height Until)? restarted;

    private enum Reaction : byte { Resend, Restart, Miss }

    /// <summary>The first height under the new rules, as last sealed.</summary>
    public Height Height { get; private set; } = drain.Boundary.Height;

    public bool IsCancelled { get; private set; }

    public void Emitted(ServiceEvent.VersionBeacon beacon, Height block)
    {
        if (block <= changedIn) return;
        unsealed.RemoveAll(entry => entry.Beacon.Sequence == beacon.Sequence);
        unsealed.Add((beacon, block));
    }

    /// <summary>Announces a sealed change, and lets the operators act on it.</summary>
    /// <param name="nodes">The execution nodes that take part.</param>
    public void Look(SimTime now, IEnumerable<int> nodes)
    {
        if (unsealed.FindLastIndex(entry => entry.In <= context.Chain.Sealed) is >= 0 and var last)
        {
            (ServiceEvent.VersionBeacon beacon, Height block) = unsealed[last];
            unsealed.RemoveRange(0, last + 1);
            if (drain.HeightIn(beacon) is var height && height != (IsCancelled ? null : Height))
                Announce(now, height, block, nodes);
        }

        jobs.RemoveAll(job => Advance(now, job));
    }

    private void Announce(SimTime now, Height? height, Height block, IEnumerable<int> nodes)
    {
        (Height, IsCancelled, changedIn) = (height ?? Height, height is null, block);
        changes++;
        Report(now, IsCancelled ? DrainStep.Cancelled : DrainStep.Moved, 0);
        jobs.Clear();
        foreach ((int place, int node) in nodes.Reverse().Index())
        {
            Reaction reaction = ReactionOf(place);
            jobs.Add(new Job(node) { Reaction = reaction, Due = reaction is Reaction.Miss ? null : DueAt(now, node) });
        }
    }

    private Reaction ReactionOf(int place)
    {
        if (place < drain.RestartsOnChange) return Reaction.Restart;
        return place < drain.RestartsOnChange + drain.MissedChanges ? Reaction.Miss : Reaction.Resend;
    }

    /// <returns>Whether the operator has nothing more to do.</returns>
    private bool Advance(SimTime now, Job job)
    {
        if (!context.Restarts.IsUp(job.Node) || context.AdminPorts[job.Node] is not { } port) return false;
        bool isStale = HasStoppedTooEarly(job.Node, port.Control);
        if (isStale) job.Due ??= DueAt(now, job.Node);
        if (job.Due is not { } due || now < due) return false;
        if (isStale)
        {
            Restart(now, job.Node);
            return job.Reaction is Reaction.Restart;
        }

        if (job.Reaction is not Reaction.Restart) return Resend(now, job.Node, port);
        if (restarted is var (previous, until) && !(databaseOf(previous)?.LastExecuted >= until)) return false;
        Restart(now, job.Node);
        return true;
    }

    /// <summary>Whether a stop at an earlier boundary has taken effect. Only a restart lifts it.</summary>
    private bool HasStoppedTooEarly(int node, StopControl control) => (control.IsStopped || control.Boundary.IsFixed)
        && (IsCancelled || (control.Boundary.BeforeHeight ?? databaseOf(node)?.LastExecuted.Next) < Height);

    /// <summary>A beacon's stop yields only to a lower manual one, which any manual one then replaces.</summary>
    /// <returns>False until the node has logged the change.</returns>
    private bool Resend(SimTime now, int node, IAdminPort port)
    {
        if (!(port.LoggedBeacon?.SealHeight > changedIn)
            || drain.HeightIn(port.LoggedBeacon.Beacon) != (IsCancelled ? null : Height)) return false;
        Height stop = IsCancelled ? Drain.Never : Height;
        if (!port.TryStopAt(stop) && !(port.TryStopAt(new Height(stop.Value - 1)) && port.TryStopAt(stop))) return true;
        stopSet(node);
        Report(now, IsCancelled ? DrainStep.StopLifted : DrainStep.StopResent, node);
        return true;
    }

    private void Restart(SimTime now, int node)
    {
        (restarted, context.AdminPorts[node]) = ((node, context.Chain.Final), null);
        Report(now, DrainStep.Restarted, node);
        context.Restarts.Rework(now, node, []);
    }

    private SimTime DueAt(SimTime now, int node) => now + context.Delays.Response(node, FirstRandomKey + changes);

    private void Report(SimTime now, DrainStep step, int node) =>
        context.Report(now, node, new Notice.Draining(step, Height));

    /// <summary>What an execution node's operator has yet to do about the latest change.</summary>
    private sealed class Job(int node)
    {
        public int Node => node;

        public Reaction Reaction { get; init; }

        /// <summary>When the operator acts; null while it is unaware of the change.</summary>
        public SimTime? Due { get; set; }
    }
}
