namespace FlowSim.Upgrades;

/// <summary>Stops and restarts nodes, and tracks which are back up.</summary>
/// <remarks>Scheduling a start cancels the node's pending one.</remarks>
internal sealed class Restarts
{
    /// <summary>After this many starts of a node in one instant, a zero restart delay becomes one second, so that time
    /// advances.</summary>
    private const int MaxStartsPerInstant = 10;

    private readonly OperatorDelays delays;
    private readonly Func<int, SimTime, bool> canStart;
    private readonly Action<SimTime, int, NodeCommand> schedule;

    /// <summary>Per node, a counter that rises whenever its pending start is cancelled. A start takes place only if the
    /// counter is still as it was when the start was scheduled.</summary>
    private readonly int[] startGenerations;

    private readonly bool[] isUp;
    private readonly SimTime[] lastStart;
    private readonly int[] startsInLastInstant;

    /// <summary>When each node's latest outage ends. It cannot start earlier.</summary>
    private readonly SimTime[] offlineUntil;

    /// <summary>When each node's latest start is or was due; never if it stays down until an operator
    /// intervenes.</summary>
    private readonly SimTime[] startDueAt;

    /// <param name="canStart">Whether a node can start at a given time.</param>
    /// <param name="schedule">Schedules a command for a node.</param>
    public Restarts(
        int nodeCount, OperatorDelays delays, Func<int, SimTime, bool> canStart,
        Action<SimTime, int, NodeCommand> schedule)
    {
        (this.delays, this.canStart, this.schedule) = (delays, canStart, schedule);
        (startGenerations, isUp, lastStart, startDueAt) =
            (new int[nodeCount], new bool[nodeCount], new SimTime[nodeCount], new SimTime[nodeCount]);
        (startsInLastInstant, offlineUntil) = (new int[nodeCount], new SimTime[nodeCount]);
    }

    /// <summary>Whether a node started at a given time must still wait for its image's start-up; null for
    /// never.</summary>
    public Func<int, SimTime, bool>? IsStartingUp { get; init; }

    public bool IsUp(int node) => isUp[node];

    public bool IsKeptOffline(int node, SimTime at) => at < offlineUntil[node];

    public bool CanStart(int node, SimTime at) => !IsKeptOffline(node, at) && canStart(node, at);

    public SimTime OfflineUntil(int node) => offlineUntil[node];

    /// <summary>When a node's latest start is or was due; never if none is planned.</summary>
    public SimTime DueAt(int node) => startDueAt[node];

    public SimTime StartedAt(int node) => lastStart[node];

    public void OnStarted(SimTime now, int node)
    {
        startsInLastInstant[node] = lastStart[node] == now ? startsInLastInstant[node] + 1 : 1;
        (isUp[node], lastStart[node]) = (true, now);
    }

    public void OnStopped(int node) => isUp[node] = false;

    /// <summary>Marks a stopped node as having no planned restart.</summary>
    public void Abandon(int node) => startDueAt[node] = SimTime.Never;

    /// <summary>Stops a node, applies the given operations, and leaves it down.</summary>
    public void StopAndHold(SimTime now, int node, IReadOnlyList<NodeCommand> commands)
    {
        if (commands.Any(command => command is NodeCommand.Mend { What: Remedy.RollBack })) RolledBack.Add(node);
        schedule(now, node, new NodeCommand.Stop(StopCause.Plan));
        foreach (NodeCommand command in commands) schedule(now, node, command);
        startGenerations[node]++;
        Abandon(node);
    }

    /// <summary>The rolled-back nodes that operators have not seen working yet.</summary>
    public SortedSet<int> RolledBack { get; } = [];

    /// <summary>Whether a node has come up since the given restart time, or does so in this instant.</summary>
    public bool HasReturned(int node, SimTime since, SimTime now)
    {
        if (lastStart[node] > since) return true;
        if (startDueAt[node] > now) return false;
        return isUp[node] || (CanStart(node, now) && IsStartingUp?.Invoke(node, now) != true);
    }

    /// <summary>Whether a node is down with no planned restart.</summary>
    public bool IsAbandoned(int node) => !isUp[node] && startDueAt[node] == SimTime.Never;

    /// <summary>Whether a node is down and either has no planned restart or cannot start now.</summary>
    public bool IsStuck(int node, SimTime now) => IsAbandoned(node) || (!isUp[node] && !CanStart(node, now));

    /// <summary>Stops a node, applies the given operations, and schedules its restart.</summary>
    /// <param name="downtime">Null to draw one.</param>
    public void RestartWith(SimTime now, int node, IReadOnlyList<NodeCommand> commands, SimDuration? downtime = null)
    {
        StopAndHold(now, node, commands);
        StartAfter(downtime ?? delays.Downtime(node), now, node);
    }

    /// <summary>Crashes a process, if it is running, and schedules its restart.</summary>
    /// <param name="downtime">Null to draw one.</param>
    public void Crash(SimTime now, int node, SimDuration? downtime = null)
    {
        if (!isUp[node]) return;
        schedule(now, node, new NodeCommand.Stop(StopCause.Crash));
        StartAfter(downtime ?? delays.Downtime(node), now, node);
    }

    /// <summary>Schedules the return from an outage. Any other start of the node waits for it.</summary>
    public void KeepOffline(SimDuration duration, SimTime now, int node)
    {
        offlineUntil[node] = now + duration;
        // A node that is down already keeps its pending start, or its wait for an operator.
        if (!isUp[node] && startDueAt[node] > now) startDueAt[node] = SimTime.Max(startDueAt[node], offlineUntil[node]);
        else StartAfter(duration, now, node);
    }

    /// <summary>Schedules a node's start, unless another start scheduled later replaces it.</summary>
    /// <param name="beforeStart">Called when the start is due; its flag says whether the start takes place.</param>
    public void StartAfter(SimDuration delay, SimTime now, int node, Action<SimTime, bool>? beforeStart = null)
    {
        if (delay == SimDuration.Zero && lastStart[node] == now && startsInLastInstant[node] >= MaxStartsPerInstant)
            delay = SimDuration.FromSeconds(1);
        int generation = ++startGenerations[node];
        startDueAt[node] = SimTime.Max(now + delay, offlineUntil[node]);
        schedule(startDueAt[node], node, new NodeCommand.Attend(Start));

        void Start(SimTime at)
        {
            bool starts = generation == startGenerations[node] && !isUp[node];
            if (starts && IsKeptOffline(node, at))
            {
                schedule(offlineUntil[node], node, new NodeCommand.Attend(Start));
                return;
            }

            beforeStart?.Invoke(at, starts);
            if (starts) schedule(at, node, new NodeCommand.Start());
        }
    }
}

/// <summary>Which announcement each node's operator follows: a rollout, a release or a recovery.</summary>
internal sealed class Announcements(Installations installations, int nodeCount)
{
    private readonly SimTime[] followedAnnouncementTimes = new SimTime[nodeCount];

    /// <summary>The image about to be installed on each node in this instant.</summary>
    private readonly int?[] pendingImages = new int?[nodeCount];

    /// <summary>Records an ordered install, which takes effect after the other decisions of the same instant.</summary>
    public void OnOrdered(int node, int image) => pendingImages[node] = image;

    /// <summary>Clears a node's pending install once it has taken effect.</summary>
    public void OnInstalled(int node)
    {
        if (pendingImages[node] == installations.OnDisk(node)) pendingImages[node] = null;
    }

    /// <summary>Makes a node follow an upgrade announcement; false if it already follows a newer one.</summary>
    /// <remarks>An older announcement of the installed image is still followed, as it causes only a restart.</remarks>
    public bool TryFollow(int node, int image, SimTime announced)
    {
        if (announced < followedAnnouncementTimes[node] && image != (pendingImages[node] ?? installations.OnDisk(node)))
            return false;
        followedAnnouncementTimes[node] = SimTime.Max(followedAnnouncementTimes[node], announced);
        return true;
    }

    /// <summary>Makes a node's operator ignore all announcements before the given time.</summary>
    public void IgnoreBefore(int node, SimTime cutoff) => followedAnnouncementTimes[node] = cutoff;
}
