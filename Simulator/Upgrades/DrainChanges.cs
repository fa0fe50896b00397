namespace FlowSim.Upgrades;

/// <summary>What an operator can see and do at a running execution node.</summary>
internal interface IAdminPort
{
    StopControl Control { get; }

    /// <summary>The newest version beacon that the stop control has logged; null for none.</summary>
    SealedBeacon? LoggedBeacon { get; }

    /// <summary>The admin command <c>stop-at-height</c> with <c>crash: false</c>; false if it is refused.</summary>
    bool TryStopAt(Height height);
}

/// <summary>What the operators of a <see cref="Drain"/> do when governance moves or deletes its boundary.</summary>
/// <remarks>They act once the change is sealed. Any earlier, the old image could execute past a boundary that stays.
/// </remarks>
/// <param name="databaseOf">An execution node's database; null until it has one.</param>
/// <param name="onStopSet">Called with each node that accepts a stop.</param>
internal sealed class DrainChanges(
    OperatorContext context, Drain drain, Func<int, IExecutionDatabase?> databaseOf, Action<int> onStopSet)
{
    /// <summary>An offset that keeps the random keys of these reaction times apart from those of incidents.</summary>
    private const int FirstRandomKey = 1 << 20;

    /// <summary>The version beacons that are not sealed yet, with the heights of the blocks that emitted
    /// them.</summary>
    private readonly List<(ServiceEvent.VersionBeacon Beacon, Height EmittedAt)> unsealedBeacons = [];

    private readonly List<PendingReaction> pendingReactions = [];
    private int changeCount;

    /// <summary>The height of the block that emitted the beacon with the latest announced change.</summary>
    private Height lastChangeEmittedAt;

    /// <summary>The node that restarted last, and the height that it must execute before the next one
    /// restarts.</summary>
    private (int Node, Height Until)? lastRestarted;

    /// <summary>What an operator does about a change: send the node a new stop, restart it, or miss the news until the
    /// node stops.</summary>
    private enum Reaction : byte { Resend, Restart, Miss }

    /// <summary>The first height under the new rules, as last sealed.</summary>
    public Height Height { get; private set; } = drain.Boundary.Height;

    public bool IsCancelled { get; private set; }

    /// <summary>The boundary's height; null once it is deleted.</summary>
    private Height? ActiveHeight => IsCancelled ? null : Height;

    public void OnBeaconEmitted(ServiceEvent.VersionBeacon beacon, Height block)
    {
        if (block <= lastChangeEmittedAt) return;
        unsealedBeacons.RemoveAll(entry => entry.Beacon.Sequence == beacon.Sequence);
        unsealedBeacons.Add((beacon, block));
    }

    /// <summary>Announces a sealed change, and lets the operators act on it.</summary>
    /// <param name="nodes">The execution nodes that take part.</param>
    public void Poll(SimTime now, IEnumerable<int> nodes)
    {
        int newestSealed = unsealedBeacons.FindLastIndex(entry => entry.EmittedAt <= context.Chain.Sealed);
        if (newestSealed >= 0)
        {
            (ServiceEvent.VersionBeacon beacon, Height block) = unsealedBeacons[newestSealed];
            unsealedBeacons.RemoveRange(0, newestSealed + 1);
            Height? height = drain.BoundaryHeightIn(beacon);
            if (height != ActiveHeight) Announce(now, height, block, nodes);
        }

        pendingReactions.RemoveAll(pending => Advance(now, pending));
    }

    private void Announce(SimTime now, Height? height, Height block, IEnumerable<int> nodes)
    {
        (Height, IsCancelled, lastChangeEmittedAt) = (height ?? Height, height is null, block);
        changeCount++;
        Report(now, IsCancelled ? DrainStep.Cancelled : DrainStep.Moved, node: 0);
        pendingReactions.Clear();
        foreach ((int rank, int node) in nodes.Reverse().Index())
        {
            Reaction reaction = ReactionOf(rank);
            pendingReactions.Add(new PendingReaction(node)
            {
                Reaction = reaction,
                Due = reaction is Reaction.Miss ? null : DueAt(now, node)
            });
        }
    }

    private Reaction ReactionOf(int rank)
    {
        if (rank < drain.RestartsOnChange) return Reaction.Restart;
        return rank < drain.RestartsOnChange + drain.MissedChanges ? Reaction.Miss : Reaction.Resend;
    }

    /// <summary>Lets an operator react, if that is due. Returns whether the operator has nothing more to do.</summary>
    private bool Advance(SimTime now, PendingReaction pending)
    {
        if (!context.Restarts.IsUp(pending.Node) || context.AdminPorts[pending.Node] is not { } port) return false;
        bool stoppedTooEarly = HasStoppedTooEarly(pending.Node, port.Control);
        if (stoppedTooEarly) pending.Due ??= DueAt(now, pending.Node);
        if (pending.Due is not { } due || now < due) return false;
        if (stoppedTooEarly)
        {
            Restart(now, pending.Node);
            return pending.Reaction is Reaction.Restart;
        }

        if (pending.Reaction is not Reaction.Restart) return Resend(now, pending.Node, port);
        bool isPreviousCatchingUp =
            lastRestarted is var (previous, until) && !(databaseOf(previous)?.LastExecuted >= until);
        if (isPreviousCatchingUp) return false;
        Restart(now, pending.Node);
        return true;
    }

    /// <summary>Whether a stop at an earlier boundary has taken effect. Only a restart lifts it.</summary>
    private bool HasStoppedTooEarly(int node, StopControl control) => (control.IsStopped || control.Boundary.IsFixed)
        && (IsCancelled || (control.Boundary.BeforeHeight ?? databaseOf(node)?.LastExecuted.Next) < Height);

    /// <summary>Moves a node's manual stop to the new height, or out of reach if the boundary was deleted.</summary>
    /// <returns>False if the operator must try again, because the node has not logged the change yet.</returns>
    private bool Resend(SimTime now, int node, IAdminPort port)
    {
        bool hasLoggedChange = port.LoggedBeacon?.SealHeight > lastChangeEmittedAt
            && drain.BoundaryHeightIn(port.LoggedBeacon.Beacon) == ActiveHeight;
        if (!hasLoggedChange) return false;
        Height stop = IsCancelled ? Drain.UnreachableHeight : Height;
        // A version beacon's stop can be replaced only by a lower manual stop, but a manual stop by any other. So if
        // the node refuses, the operator first sets a stop one block lower.
        bool isAccepted = port.TryStopAt(stop) || (port.TryStopAt(new Height(stop.Value - 1)) && port.TryStopAt(stop));
        if (!isAccepted) return true;
        onStopSet(node);
        Report(now, IsCancelled ? DrainStep.StopLifted : DrainStep.StopResent, node);
        return true;
    }

    private void Restart(SimTime now, int node)
    {
        (lastRestarted, context.AdminPorts[node]) = ((node, context.Chain.Final), null);
        Report(now, DrainStep.Restarted, node);
        context.Restarts.RestartWith(now, node, []);
    }

    private SimTime DueAt(SimTime now, int node) => now + context.Delays.Response(node, FirstRandomKey + changeCount);

    private void Report(SimTime now, DrainStep step, int node) =>
        context.Report(now, node, new Notice.Draining(step, Height));

    /// <summary>What an execution node's operator has yet to do about the latest change.</summary>
    private sealed class PendingReaction(int node)
    {
        public int Node => node;

        public Reaction Reaction { get; init; }

        /// <summary>When the operator acts; null while it is unaware of the change.</summary>
        public SimTime? Due { get; set; }
    }
}
