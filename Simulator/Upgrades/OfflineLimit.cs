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
    public static RolloutStep[] Keep(List<RolloutStep> steps, IReadOnlyList<NodeSpec> nodes, long perMillion)
    {
        var kept = new List<RolloutStep>();
        foreach (RolloutStep step in steps)
        {
            NodeSpec node = nodes[step.Node];
            UInt128 limit = WeightOf(node, nodes, perMillion);
            List<RolloutStep> beside = kept.FindAll(other => nodes[other.Node].Role == node.Role);
            SimDuration at = step.After;
            while (Blocker(step with { After = at }, beside, nodes, limit - node.Weight) is { } until) at = until;
            kept.Add(step with { After = at });
        }

        kept.Sort((a, b) => a.After != b.After ? a.After.CompareTo(b.After) : a.Node.CompareTo(b.Node));
        return [.. kept];
    }

    /// <summary>The weight of a node's role that may be offline when the node restarts, including its own
    /// weight.</summary>
    public static UInt128 WeightOf(NodeSpec node, IReadOnlyList<NodeSpec> nodes, long perMillion)
    {
        UInt128 total = 0;
        foreach (NodeSpec other in nodes) total += other.Role == node.Role ? other.Weight : 0;
        return UInt128.Max(node.Weight, total * (UInt128)perMillion / Million);
    }

    /// <summary>When to retry a restart that would exceed the offline limit: the earliest time at which one of the
    /// offline nodes is back. Null if the restart fits.</summary>
    /// <remarks>The offline weight peaks when this restart begins or when another begins during it.</remarks>
    private static SimDuration? Blocker(
        RolloutStep step, List<RolloutStep> beside, IReadOnlyList<NodeSpec> nodes, UInt128 room)
    {
        if (IsTooMuch(step.After, beside, nodes, room)) return FirstBack(step.After, beside);
        foreach (RolloutStep other in beside)
        {
            if (other.After > step.After && other.After < step.Back && IsTooMuch(other.After, beside, nodes, room))
                return FirstBack(other.After, beside);
        }

        return null;
    }

    private static bool IsTooMuch(
        SimDuration at, List<RolloutStep> beside, IReadOnlyList<NodeSpec> nodes, UInt128 room)
    {
        UInt128 down = 0;
        foreach (RolloutStep other in beside)
        {
            if (IsDown(other, at)) down += nodes[other.Node].Weight;
        }

        return down > room;
    }

    private static SimDuration FirstBack(SimDuration at, List<RolloutStep> beside)
    {
        var first = new SimDuration(long.MaxValue);
        foreach (RolloutStep other in beside)
        {
            if (IsDown(other, at)) first = SimDuration.Min(first, other.Back);
        }

        return first;
    }

    private static bool IsDown(RolloutStep step, SimDuration at) => step.After <= at && at < step.Back;
}
