namespace FlowSim.Upgrades;

/// <summary>State shared by the components of <see cref="Operations"/>.</summary>
/// <param name="Installations">Each node's image; read-only here.</param>
/// <param name="Schedule">Schedules a command for a node.</param>
/// <param name="Report">Emits a trace event.</param>
internal sealed record OperatorContext(
    UpgradeSpec Spec, IReadOnlyList<NodeSpec> Nodes, Installations Installations, NodeStatus Status,
    OperatorDelays Delays, Restarts Restarts, Action<SimTime, int, NodeCommand> Schedule,
    Action<SimTime, int, Notice> Report)
{
    public ChainView Chain => Status.Chain;

    public Announcements Announcements { get; } = new(Installations, Nodes.Count);

    /// <summary>Governance's planned contract calls, from which operators know the upgrade heights.</summary>
    public IReadOnlyList<ContractCall> Governance { get; init; } = [];

    /// <summary>The faults that never end; null for none.</summary>
    public LastingFaults? Lasting { get; init; }

    /// <summary>An execution node's database; null until it has one, and for other roles.</summary>
    public Func<int, IExecutionDatabase?> DatabaseOf { get; init; } = _ => null;

    /// <summary>A test's own judgement of whether a working node has caught up; null for the usual one.</summary>
    public Func<int, bool>? CaughtUpOverride { private get; init; }

    public RolloutSuccession Succession { get; } = new(Spec.Rollouts);

    public LateOperators Late => field ??= new LateOperators(this, Spec.Late);

    /// <summary>The admin port of each execution node's latest process.</summary>
    public IAdminPort?[] AdminPorts { get; } = new IAdminPort?[Nodes.Count];

    public OpenActions Actions { get; } = new(Report);

    public RolloutPause Pause { get; } = new((at, node, act) => Schedule(at, node, new NodeCommand.Attend(act)));

    /// <summary>Schedules an operator's callback, as an event of the given node. Callbacks that concern no particular
    /// node use node 0.</summary>
    public void ScheduleCallback(SimTime at, int node, Action<SimTime> act) =>
        Schedule(at, node, new NodeCommand.Attend(act));

    public bool HasCaughtUp(int node) =>
        CaughtUpOverride is { } judge ? Status.IsWorking(node) && judge(node) : Status.HasCaughtUp(node);

    /// <summary>Forgets the rolled-back nodes that work again, and returns whether another is still loading its
    /// state.</summary>
    public bool CheckReloading()
    {
        Restarts.RolledBack.RemoveWhere(Status.IsWorking);
        return Restarts.RolledBack.Any(node => Restarts.IsUp(node) && Chain.HasRoot(node));
    }

    /// <summary>Whether a node can start at a given time, and its operator is there to start it.</summary>
    public bool CanStart(int node, SimTime at) => Restarts.CanStart(node, at) && !Late.IsAbsent(node, at);

    /// <summary>Stops all nodes, and starts them from a new root with the given images.</summary>
    /// <remarks>The images are installed at once, so that a node that restarts for another reason also runs its new
    /// image.</remarks>
    public void Spork(SimTime now, SimDuration preparation, Func<int, int> imageOf)
    {
        for (int node = 0; node < Nodes.Count; node++) Schedule(now, node, new NodeCommand.Stop(StopCause.Plan));
        Schedule(now, 0, new NodeCommand.BeginAnew(preparation));
        ILookup<bool, int> byAbsence = Enumerable.Range(0, Nodes.Count).ToLookup(Late.IsAbsent);
        (IEnumerable<int> attended, IEnumerable<int> unattended) = (byAbsence[false], byAbsence[true]);
        foreach (int node in attended) Schedule(now, node, new NodeCommand.Install(imageOf(node)));
        foreach (int node in attended)
            Restarts.StartAfter(preparation + Delays.SwapDelay(node, imageOf(node)), now, node);
        foreach (int node in unattended)
        {
            int image = imageOf(node);
            Restarts.StopAndHold(now, node, []);
            Late.WhenPresent(now, node, returnedAt =>
            {
                SimDuration waitForRoot = SimTime.Max(returnedAt, now + preparation) - returnedAt;
                NodeCommand install = new NodeCommand.Install(image);
                Restarts.RestartWith(returnedAt, node, [install], waitForRoot + Delays.Downtime(node));
            });
        }
    }
}
