namespace FlowSim.Upgrades;

/// <summary>Postpones planned restarts to keep each role's offline weight within a limit. A node that exceeds the
/// limit by itself restarts alone.</summary>
internal static class OfflineLimit
{
    private const long Million = 1_000_000;

    /// <summary>Postpones each restart, in order, until the offline limit allows it.</summary>
    /// <param name="steps">The planned restarts in time order. Their times, here and in the result, are relative to the
    /// wave's start.</param>
    /// <param name="perMillion">Share of a role's weight that may be down.</param>
    public static RolloutStep[] Enforce(List<RolloutStep> steps, IReadOnlyList<NodeSpec> nodes, long perMillion)
    {
        var scheduled = new List<RolloutStep>();
        foreach (RolloutStep step in steps)
        {
            NodeSpec node = nodes[step.Node];
            UInt128 limit = MaxOfflineWeight(node, nodes, perMillion);
            List<RolloutStep> sameRoleSteps = scheduled.FindAll(other => nodes[other.Node].Role == node.Role);
            SimDuration start = step.After;
            while (RetryTime(step with { After = start }, sameRoleSteps, nodes, limit - node.Weight) is { } retryAt)
                start = retryAt;
            scheduled.Add(step with { After = start });
        }

        scheduled.Sort((a, b) => a.After != b.After ? a.After.CompareTo(b.After) : a.Node.CompareTo(b.Node));
        return [.. scheduled];
    }

    /// <summary>The weight of a node's role that may be offline when the node restarts, including its own
    /// weight.</summary>
    public static UInt128 MaxOfflineWeight(NodeSpec node, IReadOnlyList<NodeSpec> nodes, long perMillion)
    {
        UInt128 total = 0;
        foreach (NodeSpec other in nodes) total += other.Role == node.Role ? other.Weight : 0;
        return UInt128.Max(node.Weight, total * (UInt128)perMillion / Million);
    }

    /// <summary>When to retry a restart that would exceed the offline limit: the earliest time at which one of the
    /// offline nodes is back. Null if the restart fits.</summary>
    /// <remarks>The offline weight peaks when this restart begins or when another begins during it.</remarks>
    private static SimDuration? RetryTime(
        RolloutStep step, List<RolloutStep> sameRoleSteps, IReadOnlyList<NodeSpec> nodes,
        UInt128 weightAllowedForOthers)
    {
        if (ExceedsLimit(step.After, sameRoleSteps, nodes, weightAllowedForOthers))
            return FirstReturn(step.After, sameRoleSteps);
        foreach (RolloutStep other in sameRoleSteps)
        {
            if (other.After > step.After && other.After < step.BackAfter
                && ExceedsLimit(other.After, sameRoleSteps, nodes, weightAllowedForOthers))
                return FirstReturn(other.After, sameRoleSteps);
        }

        return null;
    }

    private static bool ExceedsLimit(
        SimDuration at, List<RolloutStep> sameRoleSteps, IReadOnlyList<NodeSpec> nodes, UInt128 weightAllowedForOthers)
    {
        UInt128 offlineWeight = 0;
        foreach (RolloutStep other in sameRoleSteps)
        {
            if (IsDown(other, at)) offlineWeight += nodes[other.Node].Weight;
        }

        return offlineWeight > weightAllowedForOthers;
    }

    private static SimDuration FirstReturn(SimDuration at, List<RolloutStep> sameRoleSteps)
    {
        var first = new SimDuration(long.MaxValue);
        foreach (RolloutStep other in sameRoleSteps)
        {
            if (IsDown(other, at)) first = SimDuration.Min(first, other.BackAfter);
        }

        return first;
    }

    private static bool IsDown(RolloutStep step, SimDuration at) => step.After <= at && at < step.BackAfter;
}
