namespace FlowSim.Scenarios.Runbooks;

/// <summary>Plans how nodes that run an HCU's release too early return to the previous version. Nothing stops a node
/// that is too new for a block.</summary>
internal static class EarlyNodes
{
    /// <summary>The time allowed for a batch of execution nodes, without loading the state.</summary>
    private static readonly SimDuration Slot = SimDuration.FromSeconds(300);

    /// <summary>The steps, each at the latest time at which it may begin.</summary>
    /// <param name="deadline">When all nodes must be back, relative to the height.</param>
    public static PlanStep[] Reverts(RunbookRequest request, SemanticVersion previous, SimDuration deadline)
    {
        (RestartBatches Batches, SimDuration Length)[] steps = [.. Executors(request), .. Verifiers(request)];
        return [.. steps.Select((step, index) =>
        {
            SimDuration at = steps[index..].Aggregate(deadline, (time, later) => time - later.Length);
            return new PlanStep(StepKind.Revert, step.Batches.Nodes, previous, at, at)
            {
                Batches = [step.Batches],
                AwaitsPrevious = index > 0 && step.Batches.Role == Role.Execution,
            };
        })];
    }

    /// <summary>The execution nodes' batches, each with its length. Two early nodes can cause an execution fork, so all
    /// revert at once, except the two that a seal needs. A further batch waits until the previous one has loaded its
    /// state.</summary>
    private static IEnumerable<(RestartBatches, SimDuration)> Executors(RunbookRequest request)
    {
        int size = Math.Max(1, request.RestartRule.Count(Role.Execution) - 2);
        NodeSpec[][] batches = [.. Select(request, Role.Execution).Chunk(size)];
        SimDuration loading = RollingTimes.Minutes(Planning.StudyNetwork.Long(request.Processing.LoadState));
        return batches.Select((nodes, index) =>
            (new RestartBatches(nodes, size), index + 1 < batches.Length ? Slot + loading : Slot));
    }

    /// <summary>The verification nodes' batches with their total length; none if too few nodes are early to be all of a
    /// chunk's verifiers.</summary>
    private static IEnumerable<(RestartBatches, SimDuration)> Verifiers(RunbookRequest request) =>
        from batches in RestartBatches.Split(Select(request, Role.Verification), request.RestartRule)
        where batches.Nodes.Count >= Preparations.PerChunk
        select (batches, RollingTimes.Minutes(batches.LengthWith(RestartTimes.DefaultDowntime)));

    private static IEnumerable<NodeSpec> Select(RunbookRequest request, Role role) =>
        request.Inventory.NodesOf(role).Except(request.Inventory.Older);
}
