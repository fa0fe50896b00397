using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>How the nodes in one step of an upgrade plan change their version.</summary>
internal enum StepKind : byte
{
    /// <summary>Each node restarts in the window: in its turn, in its batch, or at a random time.</summary>
    Restart,

    /// <summary>Nodes that were upgraded before the upgrade height restart with the previous version.</summary>
    Revert,

    /// <summary>Each node stops at the version boundary and is then started with the new version.</summary>
    AtHeight,

    /// <summary>All nodes stop when the window begins, and start from the new root snapshot when it ends.</summary>
    Spork,
}

/// <summary>One step of an upgrade plan: it is simulated as rollouts.</summary>
/// <param name="Nodes">The nodes; never empty.</param>
/// <param name="Version">The version that they start.</param>
/// <param name="From">The window's start, relative to the strategy's reference time.</param>
/// <param name="Until">The window's end.</param>
internal sealed record PlanStep(
    StepKind Kind, IReadOnlyList<NodeSpec> Nodes, SemanticVersion Version, SimDuration From, SimDuration Until)
{
    public IReadOnlyList<Role> Roles =>
        [.. NodesFormat.Roles.Select(entry => entry.Role).Where(role => Nodes.Any(node => node.Role == role))];

    /// <summary>The roles that restart batch by batch, across all operators.</summary>
    public IReadOnlyList<RestartBatches> Batches { get; init; } = [];

    /// <summary>Operators who must not restart all their nodes of a role at once, if no coordinator calls them.
    /// </summary>
    public IReadOnlyList<OperatorLimit> OperatorLimits { get; init; } = [];

    /// <summary>Whether scripts restart all of this step's nodes at once, at a block height.</summary>
    public bool IsScripted { get; init; }

    /// <summary>How execution nodes follow each other; null for other steps.</summary>
    public ExecutionTurns? Turns { get; init; }

    /// <summary>The check after each batch of a rolling upgrade.</summary>
    public RolloutGate Gate { get; init; } = RolloutGate.Exit;

    /// <summary>Whether the step waits until the one before has finished.</summary>
    public bool AwaitsPrevious { get; init; }
}

/// <summary>An operator's nodes of one role, of which only some may be offline at a time.</summary>
internal sealed record OperatorLimit(IReadOnlyList<NodeSpec> Nodes, int MaxOffline)
{
    /// <summary>The time for all batches. Each gets a little more than the mean downtime.</summary>
    public SimDuration LengthWith(SimDuration medianDowntime) =>
        medianDowntime.Times(5, 4).Times((Nodes.Count + MaxOffline - 1) / MaxOffline);
}

/// <summary>Which node starts which version, and when. The simulated scenario derives from this schedule.</summary>
/// <param name="Inventory">The nodes with their current versions.</param>
/// <param name="PreviousVersion">The version to return to if the change is cancelled.</param>
/// <param name="Steps">The steps. A node in no step keeps its version.</param>
internal sealed record FleetSchedule(Inventory Inventory, SemanticVersion PreviousVersion,
    IReadOnlyList<PlanStep> Steps)
{
    private const long Million = 1_000_000;

    /// <summary>Whether nodes move back from a newer version.</summary>
    public bool IsDowngrade { get; init; }

    /// <summary>The median downtime of a restart.</summary>
    public SimDuration Downtime { get; init; } = RestartTimes.DefaultDowntime;

    /// <summary>The version that the boundary of an HCU must name; null under other strategies.</summary>
    public SemanticVersion? Boundary { get; init; }

    /// <summary>
    /// The extra time that a run needs after a restart window, for the last batch of nodes to come back online.
    /// </summary>
    public SimDuration TimeAfterWindow => Steps.SelectMany(step => step.OperatorLimits,
            (step, limit) => limit.LengthWith(RestartTimes.DefaultDowntime) - (step.Until - step.From).Times(1, 2))
        .Aggregate(SimDuration.Zero, SimDuration.Max);

    /// <summary>When the last step ends.</summary>
    public SimDuration End => Steps.Select(step => step.Until).Aggregate(SimDuration.Zero, SimDuration.Max);

    /// <summary>The step in which execution nodes take turns; null for none.</summary>
    public PlanStep? StepWithTurns => Steps.FirstOrDefault(step => step.Turns is not null);

    /// <summary>The schedule in simulated time.</summary>
    public FleetSchedule Compressed(BriefClock clock) => this with
    {
        Steps = [.. Steps.Select(step => step with
        {
            From = clock.ToSimulated(step.From),
            Until = clock.ToSimulated(step.Until),
            Turns = step.Turns?.Compressed(clock),
        })],
    };

    /// <summary>The time until all nodes are back, even if the downtime is not the one that the steps allow for.
    /// </summary>
    public SimDuration LengthWith(RestartTimes restarts)
    {
        (SimDuration previousEnd, SimDuration latestEnd) = (SimDuration.Zero, End);
        foreach (PlanStep step in Steps)
        {
            SimDuration from = step.AwaitsPrevious ? SimDuration.Max(step.From, previousEnd) : step.From;
            previousEnd = from + TimeNeeded(step);
            latestEnd = SimDuration.Max(latestEnd, previousEnd);
        }

        return latestEnd + Downtime.Times(2);

        SimDuration TimeNeeded(PlanStep step)
        {
            SimDuration period = step.Until - step.From;
            if (step.Turns is not { } turns)
                return step.Batches.Select(role => role.LengthWith(Downtime)).Aggregate(period, SimDuration.Max);
            SimDuration delayPerTurn =
                SimDuration.Max(SimDuration.Zero, restarts.TimeUntilCaughtUp(Downtime) - turns.RestartTime);
            return period + delayPerTurn.Times(turns.SplitIntoTurns(step.Nodes).Length);
        }
    }

    /// <summary>The nodes that are newer than the target version and that the plan leaves unchanged.</summary>
    public IEnumerable<(NodeSpec Node, SemanticVersion Version)> KeptNewer =>
        Inventory.NewerNodes.Where(entry => !Steps.Any(step => step.Nodes.Contains(entry.Node)));

    public IEnumerable<NodeSpec> NodesIn(StepKind kind) =>
        Steps.Where(step => step.Kind == kind).SelectMany(step => step.Nodes);

    /// <summary>The nodes of a role that restart while the others stay online.</summary>
    public IReadOnlyList<NodeSpec> RestartingNodes(Role role) =>
        [.. NodesIn(StepKind.Restart).Where(node => node.Role == role)];

    /// <summary>
    /// Whether a version behaves like the target version. Newer versions do, unless this is a downgrade.
    /// </summary>
    public bool IsLikeTarget(SemanticVersion version) =>
        IsDowngrade ? version.CompareTo(Inventory.Target) == 0 : version.CompareTo(Inventory.Target) >= 0;

    /// <summary>
    /// The plan's restart and revert steps as rollouts. The upgrade strategy performs the other steps.
    /// </summary>
    /// <param name="referenceTime">The strategy's reference time in the simulation.</param>
    public IReadOnlyList<PlannedRollout> Rollouts(SimDuration referenceTime) =>
    [
        .. Steps.Where(step => step.Kind is StepKind.Restart or StepKind.Revert)
            .SelectMany(step => RolloutsOf(step, referenceTime)),
    ];

    private IEnumerable<PlannedRollout> RolloutsOf(PlanStep step, SimDuration referenceTime)
    {
        // The schedule allows for slow restarts, and nobody waits out the difference. Reverts go at their deadlines.
        SimDuration from = step is { AwaitsPrevious: true, Kind: StepKind.Restart } ? referenceTime
            : referenceTime + step.From;
        if (step.Turns is { } turns) return turns.Rollouts(RunbookScenario.ImageNameOf(step.Version), step, from);

        // In a rolling upgrade, a failed check stops all roles.
        RolloutGate? gate = IsDowngrade || Boundary is not null ? null : step.Gate;
        IEnumerable<PlannedRollout> inBatches = step.Batches.Select(batches =>
            batches.ApplyTo(Rollout([.. batches.Nodes], limit: null) with { Gate = gate }, Downtime));
        NodeSpec[] unlimited = [.. step.Nodes.Except(step.OperatorLimits.SelectMany(limit => limit.Nodes))
            .Except(step.Batches.SelectMany(batches => batches.Nodes))];
        IEnumerable<PlannedRollout> atRandomTimes =
            from role in step.Roles
            let ofRole = Array.FindAll(unlimited, node => node.Role == role)
            where ofRole.Length > 0
            select Rollout(ofRole, limit: null);
        IEnumerable<PlannedRollout> limitedByOperator =
            step.OperatorLimits.Select(limit => Rollout([.. limit.Nodes], OfflineShareOf(limit)));
        return inBatches.Concat(atRandomTimes).Concat(limitedByOperator);

        PlannedRollout Rollout(NodeSpec[] selectedNodes, long? limit) =>
            new(RunbookScenario.ImageNameOf(step.Version), SelectorOf(selectedNodes),
                from, step.Until - step.From, limit)
            { AwaitsPrevious = step.AwaitsPrevious };
    }

    private YamlMapping SelectorOf(NodeSpec[] nodes) => Inventory.NodesOf(nodes[0].Role).SequenceEqual(nodes)
        ? Yaml.Mapping(("role", NodesFormat.NameOf(nodes[0].Role)))
        : UpgradePlan.SelectorOfNames(nodes.Select(node => node.Name));

    /// <summary>
    /// Converts a limit on the number of offline nodes to a limit on their weight, in millionths of the role's weight.
    /// The limit admits only <c>MaxOffline</c> of the lightest nodes. A heavier node restarts alone.
    /// </summary>
    private long OfflineShareOf(OperatorLimit limit)
    {
        NodeSpec[] byWeight = [.. limit.Nodes.OrderBy(node => node.Weight)];
        ulong total = RestartRule.WeightOf(Inventory.NodesOf(byWeight[0].Role));
        ulong weight = RestartRule.WeightOf(byWeight.Take(limit.MaxOffline)) + byWeight[limit.MaxOffline].Weight / 2;
        return (long)(((UInt128)weight * Million + total - 1) / total);
    }
}
