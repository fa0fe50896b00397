namespace FlowSim.Tests.Upgrades;

/// <summary>Operators with a clock and processes that do nothing but run: what they do to whom, and when.</summary>
internal sealed class Operated
{
    private readonly PriorityQueue<Action, (SimTime At, int Order)> agenda = new();
    private readonly Operations operations;
    private readonly List<Notice> notices = [];
    private readonly NodeStatus status;
    private SimTime now;
    private int order;

    /// <param name="spec">What they mean to do.</param>
    /// <param name="nodes">The population.</param>
    /// <param name="seed">The seed.</param>
    /// <param name="chain">The chain that every node has; null for none.</param>
    public Operated(UpgradeSpec spec, IReadOnlyList<NodeSpec> nodes, ulong seed = 1, Ledger? chain = null)
    {
        Installations = new Installations(spec.Images, spec.Initial, nodes.Count);
        var luck = new KeyedRandom(seed);
        status = new NodeStatus(nodes, _ => chain, () => now);
        operations = new Operations(spec, nodes, Installations, status, node => Faults.GetValueOrDefault(node),
            (_, _) => true, luck, Give, (_, _, notice) => notices.Add(notice));
        for (int node = 0; node < nodes.Count; node++) Start(SimTime.Zero, node);
        operations.Begin();
        new RandomCrashes(nodes, luck, operations, Give).Begin(null, spec.Operators.Crashes, (_, _) => false);
        if (spec.Operators.Restores is { } rate)
            new RandomRestores(rate, spec, nodes, luck, operations, Give, (_, _) => false).Begin();
        operations.BeginRestarts(SimDuration.FromSeconds(1), luck, (_, _) => false);
    }

    public Installations Installations { get; }

    /// <summary>Starts, with the image that then runs.</summary>
    public List<(SimTime At, int Node, int Image)> Starts { get; } = [];

    public List<(SimTime At, int Node, StopCause Cause)> Stops { get; } = [];

    /// <summary>How many chunks verification nodes have found fault with.</summary>
    public Dictionary<int, int> Faults { get; } = [];

    public List<Notice.WaveReviewed> Reviews => [.. notices.OfType<Notice.WaveReviewed>()];

    /// <summary>A process will end by itself.</summary>
    public Operated Ending(SimTime at, int node, StopCause cause)
    {
        Add(at, () => Stop(at, node, cause));
        return this;
    }

    public Operated Until(SimTime end)
    {
        while (agenda.TryPeek(out Action? act, out (SimTime At, int Order) due) && due.At <= end)
        {
            agenda.Dequeue();
            now = due.At;
            act();
        }

        return this;
    }

    private void Give(SimTime at, int node, NodeCommand due) => Add(at, () => CarryOut(at, node, due));

    private void Add(SimTime at, Action act) => agenda.Enqueue(act, (at, order++));

    private void CarryOut(SimTime at, int node, NodeCommand due)
    {
        if (due is NodeCommand.Install) Install(at, node, due.Image);
        else if (due is NodeCommand.Start) Start(at, node);
        else if (due is NodeCommand.Stop stop) Stop(at, node, stop.Cause);
        else if (due is NodeCommand.Attend attend) attend.Act(at);
    }

    private void Install(SimTime at, int node, int image)
    {
        Installations.Install(node, image);
        operations.OnInstalled(at, node);
    }

    private void Start(SimTime at, int node)
    {
        Installations.RecordStart(node);
        Starts.Add((at, node, Installations.Running(node)));
        status.OnStarted(at, node);
        operations.OnStarted(at, node);
    }

    private void Stop(SimTime at, int node, StopCause cause)
    {
        Stops.Add((at, node, cause));
        status.OnStopped(at, node);
        operations.OnStopped(at, node, cause);
    }
}
