namespace FlowSim.Upgrades;

/// <summary>Takes nodes down and starts them again, and knows which have come back.</summary>
/// <remarks>A start replaces the one that was planned for the node before.</remarks>
internal sealed class Restarts
{
    /// <summary>Starts of a node in one instant after which a delay of zero becomes a second, so that time passes.
    /// </summary>
    private const int MostAtOnce = 10;

    private readonly Reactions reactions;
    private readonly Func<int, SimTime, bool> canStart;
    private readonly Action<SimTime, int, Order> give;
    private readonly int[] planned;
    private readonly bool[] isUp;
    private readonly SimTime[] lastStart;
    private readonly int[] startsThen;

    /// <summary>When each node's newest start is or was due; never if it stays down until somebody sees to it.
    /// </summary>
    private readonly SimTime[] due;

    /// <param name="nodes">How many nodes there are.</param>
    /// <param name="reactions">How long operators take.</param>
    /// <param name="canStart">Whether a node that is started at a time would come up then.</param>
    /// <param name="give">Takes an order for a node, and when it is due.</param>
    public Restarts(int nodes, Reactions reactions, Func<int, SimTime, bool> canStart, Action<SimTime, int, Order> give)
    {
        (this.reactions, this.canStart, this.give) = (reactions, canStart, give);
        (planned, isUp, lastStart, due) = (new int[nodes], new bool[nodes], new SimTime[nodes], new SimTime[nodes]);
        startsThen = new int[nodes];
    }

    /// <summary>Whether a node that is started at a time has its image's start-up ahead of it; null for never.
    /// </summary>
    public Func<int, SimTime, bool>? IsStartingUp { get; init; }

    public bool IsUp(int node) => isUp[node];

    /// <summary>Whether a node that is started at a time would come up then.</summary>
    public bool CanStart(int node, SimTime at) => canStart(node, at);

    /// <summary>When a node's newest start is due.</summary>
    public SimTime DueAt(int node) => due[node];

    public void Started(SimTime now, int node)
    {
        startsThen[node] = lastStart[node] == now ? startsThen[node] + 1 : 1;
        (isUp[node], lastStart[node]) = (true, now);
    }

    public void Stopped(int node) => isUp[node] = false;

    /// <summary>A node is down, and nobody is going to start it.</summary>
    public void Abandon(int node) => due[node] = SimTime.Never;

    /// <summary>Stops a node, does something to it, and leaves it down until somebody starts it.</summary>
    public void Hold(SimTime now, int node, IReadOnlyList<Order> orders)
    {
        give(now, node, new Order.Stop(StopCause.Plan));
        foreach (Order order in orders) give(now, node, order);
        planned[node]++;
        Abandon(node);
    }

    /// <summary>Whether a node that was restarted at a time has come up since, or does so in this instant.</summary>
    public bool HasReturned(int node, SimTime since, SimTime now) =>
        lastStart[node] > since
        || (due[node] <= now && (isUp[node] || (canStart(node, now) && IsStartingUp?.Invoke(node, now) != true)));

    /// <summary>Whether a node is down, and nobody is going to start it.</summary>
    public bool IsAbandoned(int node) => !isUp[node] && due[node] == SimTime.Never;

    /// <summary>Whether a node is down for more than an ordinary restart.</summary>
    public bool IsStuck(int node, SimTime now) => IsAbandoned(node) || (!isUp[node] && !canStart(node, now));

    /// <summary>Does something to a node while it is down, and starts it again.</summary>
    /// <param name="now">The time.</param>
    /// <param name="node">The node.</param>
    /// <param name="orders">What is done.</param>
    /// <param name="downtime">How long it is down; null for a draw.</param>
    public void Rework(SimTime now, int node, IReadOnlyList<Order> orders, SimDuration? downtime = null)
    {
        Hold(now, node, orders);
        StartAfter(downtime ?? reactions.Downtime(node), now, node);
    }

    /// <summary>Starts a node later, unless something else is done to it until then.</summary>
    /// <param name="delay">How much later.</param>
    /// <param name="now">The time.</param>
    /// <param name="node">The node.</param>
    /// <param name="before">Called when it is due, with whether the start takes place.</param>
    public void StartAfter(SimDuration delay, SimTime now, int node, Action<SimTime, bool>? before = null)
    {
        if (delay == SimDuration.Zero && lastStart[node] == now && startsThen[node] >= MostAtOnce)
            delay = SimDuration.FromSeconds(1);
        int own = ++planned[node];
        due[node] = now + delay;
        give(now + delay, node, new Order.Attend(at =>
        {
            bool starts = own == planned[node] && !isUp[node];
            before?.Invoke(at, starts);
            if (starts) give(at, node, new Order.Start());
        }));
    }
}

/// <summary>Which announcement each node's operator follows: a rollout, a release or a recovery.</summary>
/// <param name="installations">Which image is where.</param>
/// <param name="nodes">How many nodes there are.</param>
internal sealed class Announcements(Installations installations, int nodes)
{
    private readonly SimTime[] followed = new SimTime[nodes];

    /// <summary>The image that an order of this instant is about to put on each disk.</summary>
    private readonly int?[] pending = new int?[nodes];

    /// <summary>An install is ordered. It takes effect after the other decisions of the same instant.</summary>
    public void Ordered(int node, int image) => pending[node] = image;

    /// <summary>An install has taken effect.</summary>
    public void Installed(int node)
    {
        if (pending[node] == installations.OnDisk(node)) pending[node] = null;
    }

    /// <summary>Whether an operator follows what was announced at a time; a newer one counts from then on.</summary>
    /// <remarks>What is installed already may be asked for again: then there is only a restart.</remarks>
    public bool TryFollow(int node, int image, SimTime announced)
    {
        if (announced < followed[node] && image != (pending[node] ?? installations.OnDisk(node))) return false;
        followed[node] = SimTime.Max(followed[node], announced);
        return true;
    }

    /// <summary>An operator follows nothing any more that was announced before now.</summary>
    public void Revoke(int node, SimTime now) => followed[node] = now;
}

/// <summary>What the parts of <see cref="Operations"/> share.</summary>
/// <param name="Spec">What operators mean to do.</param>
/// <param name="Nodes">The population.</param>
/// <param name="Installations">Which image is where; only read.</param>
/// <param name="Chain">What operators read of the chain.</param>
/// <param name="Reactions">How long they take.</param>
/// <param name="Restarts">Which nodes are up.</param>
/// <param name="Give">Takes an order for a node, and when it is due.</param>
/// <param name="Report">Takes what observers may know.</param>
internal sealed record OperatorContext(
    UpgradeSpec Spec, IReadOnlyList<NodeSpec> Nodes, Installations Installations, ChainView Chain, Reactions Reactions,
    Restarts Restarts, Action<SimTime, int, Order> Give, Action<SimTime, int, Notice> Report)
{
    public Announcements Announcements { get; } = new(Installations, Nodes.Count);

    public OpenActions Actions { get; } = new(Report);

    public RolloutPause Pause { get; } = new((at, node, act) => Give(at, node, new Order.Attend(act)));

    /// <summary>Has something decided at a time, about a node.</summary>
    public void Attend(SimTime at, int node, Action<SimTime> act) => Give(at, node, new Order.Attend(act));

    /// <summary>Stops all nodes, and starts them from a new root with the given images.</summary>
    /// <remarks>The image is on every disk at once, so that a node that is up again for some other reason runs it.
    /// </remarks>
    public void Spork(SimTime now, SimDuration preparation, Func<int, int> imageOf)
    {
        for (int node = 0; node < Nodes.Count; node++) Give(now, node, new Order.Stop(StopCause.Plan));
        Give(now, 0, new Order.BeginAnew(preparation));
        for (int node = 0; node < Nodes.Count; node++) Give(now, node, new Order.Install(imageOf(node)));
        for (int node = 0; node < Nodes.Count; node++)
            Restarts.StartAfter(preparation + Reactions.SwapDelay(node, imageOf(node)), now, node);
    }
}
