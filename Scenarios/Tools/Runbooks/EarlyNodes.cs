namespace FlowSim.Scenarios.Runbooks;

/// <summary>Plans how nodes that run an HCU's release too early return to the previous version. Nothing stops a node
/// that is too new for a block.</summary>
internal static class EarlyNodes
{
    /// <summary>The time allowed for a batch of execution nodes, without loading the state.</summary>
    private static readonly SimDuration TimePerBatch = SimDuration.FromSeconds(300);

    /// <summary>The steps, each at the latest time at which it may begin.</summary>
    /// <param name="deadline">When all nodes must be back, relative to the height.</param>
    public static PlanStep[] PlanReverts(RunbookRequest request, SemanticVersion previous, SimDuration deadline)
    {
        (RestartBatches Batches, SimDuration Length)[] steps =
            [.. ExecutorBatches(request), .. VerifierBatches(request)];
        return [.. steps.Select((step, index) =>
        {
            SimDuration latestStart = steps[index..].Aggregate(deadline, (time, later) => time - later.Length);
            return new PlanStep(StepKind.Revert, step.Batches.Nodes, previous, latestStart, latestStart)
            {
                Batches = [step.Batches],
                AwaitsPrevious = index > 0 && step.Batches.Role == Role.Execution,
            };
        })];
    }

    /// <summary>The execution nodes' batches, each with its length. Two early nodes can cause an execution fork, so all
    /// revert at once, except the two that a seal needs. A further batch waits until the previous one has loaded its
    /// state.</summary>
    private static IEnumerable<(RestartBatches, SimDuration)> ExecutorBatches(RunbookRequest request)
    {
        int batchSize = Math.Max(1, request.RestartRule.CommitteeSize(Role.Execution) - RestartRule.ReceiptsPerSeal);
        NodeSpec[][] batches = [.. AlreadyUpgraded(request, Role.Execution).Chunk(batchSize)];
        SimDuration stateLoadTime = RollingTimes.CeilingToMinutes(
            request.StateLoadTime ?? Planning.StudyNetwork.Percentile99(request.Processing.LoadState));
        return batches.Select((nodes, index) =>
            (new RestartBatches(nodes, batchSize), index + 1 < batches.Length ? TimePerBatch + stateLoadTime
                : TimePerBatch));
    }

    /// <summary>The verification nodes' batches with their total length; none if too few nodes are early to be all of a
    /// chunk's verifiers, or if sealing does not wait for them.</summary>
    private static IEnumerable<(RestartBatches, SimDuration)> VerifierBatches(RunbookRequest request) =>
        from batches in RestartBatches.ByRole(AlreadyUpgraded(request, Role.Verification), request.RestartRule)
        where request.RequiresApprovals && batches.Nodes.Count >= RestartRule.VerifiersPerChunk
        select (batches, RollingTimes.CeilingToMinutes(batches.LengthWith(RestartTimes.DefaultDowntime)));

    private static IEnumerable<NodeSpec> AlreadyUpgraded(RunbookRequest request, Role role) =>
        request.Inventory.NodesOf(role).Except(request.Inventory.OlderNodes);
}
