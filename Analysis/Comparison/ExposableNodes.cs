using FlowSim.Analysis.Measures;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Comparison;

/// <summary>Counts the execution nodes that can diverge, if the plan rules that out for the others. Intervals allow for
/// a rare run in which these diverge together, and not all nodes.</summary>
internal static class ExposableNodes
{
    /// <summary>How many of a run's execution nodes can diverge; null if all or none can, or if another one did or was
    /// exposed.</summary>
    public static int? Count(Measurement run, RunSpec? plan)
    {
        // A recovery may give any node another image or state.
        if (plan?.Upgrade is not { Strategy: HeightCoordinatedUpgrade, Runbook: null }) return null;
        if (!WindowValues.TookEffect(run) || !HasOutagesOfExecutionOnly(plan)) return null;

        int[] executors =
            [.. Enumerable.Range(0, plan.Nodes.Count).Where(node => plan.Nodes[node].Role is Role.Execution)];
        HashSet<string> sparedNodes = new(executors.Where(node => StructuralZeros.Spares(plan, node))
            .Select(node => plan.Nodes[node].Name));
        if (sparedNodes.Count == 0 || sparedNodes.Count == executors.Length) return null;
        bool isContradicted =
            run.Divergence!.Cases.Any(nodeCase => KindRate.WasExposedOrDiverged(nodeCase)
                && sparedNodes.Contains(nodeCase.Node));
        return isContradicted ? null : executors.Length - sparedNodes.Count;
    }

    /// <summary>The count of a set's runs; null if they differ, as other seeds may then expose more.</summary>
    public static int? CommonCount(IEnumerable<int?> runs) =>
        runs.Distinct().Take(2).ToArray() is [var only] ? only : null;

    /// <summary>The worst case of a censored value, within the limit that the exposable nodes set, if any.</summary>
    public static double Limited(double observed, double worst, double? limit) =>
        limit is { } max ? Math.Max(observed, Math.Min(worst, max)) : worst;

    /// <summary>Whether the plan's outages take only execution nodes offline. If they may hit other roles, other seeds
    /// may expose more execution nodes.</summary>
    private static bool HasOutagesOfExecutionOnly(RunSpec plan) =>
        plan.Upgrade!.Operators.Restarts is { Lasting: not null } outages
        && plan.Nodes.Where((_, index) => outages.Nodes.Contains(index)).All(node => node.Role is Role.Execution);
}
