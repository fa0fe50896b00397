using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Comparison;

/// <summary>The returns of nodes from an outage that is timed to end at the planned activation (<c>every: upgrade</c>),
/// in one strategy or parameter set.</summary>
/// <param name="IsMistimed">True for a rolling upgrade, which has no activation time at which outages could
/// end.</param>
/// <param name="OldBlocks">The median number of real blocks under the old rules that a returning execution node had
/// yet to execute; null if the rules changed in no run with such a return.</param>
internal sealed record TimedRejoins(bool IsMistimed, long? OldBlocks)
{
    /// <summary>Evaluates an arm; null without such outages.</summary>
    public static TimedRejoins? Of(RunSpec? plan, IEnumerable<Measurement> runs)
    {
        // Restarts without a mean uptime are that single outage.
        if (plan?.Upgrade?.Operators.Restarts is not { MeanUptime: null } outages) return null;
        string[] returningExecutors =
            [.. plan.Nodes.Where((node, index) => node.Role is Role.Execution && outages.Nodes.Contains(index))
            .Select(node => node.Name)];
        long[] missed = [.. runs.SelectMany(run => returningExecutors, MissedOldBlocks).OfType<long>().Order()];
        long? median = missed is [] ? null : (missed[(missed.Length - 1) / 2] + missed[missed.Length / 2]) / 2;
        return new TimedRejoins(AreMistimed(plan), median);
    }

    /// <summary>Whether a plan has such an outage in a rolling upgrade.</summary>
    public static bool AreMistimed(RunSpec plan) =>
        plan.Upgrade is { Strategy: RollingUpgrade, Operators.Restarts: { MeanUptime: null } };

    /// <summary>Whether a metric is a rate per case that counts the returns from outages.</summary>
    public static bool AreCountedIn(string metric) =>
        RateMetrics.Find(metric) is { CountsOnlyExposed: false } rate && rate.Kinds.Contains(CaseKind.Restart);

    /// <summary>Whether a set must not be compared in a metric, because its nodes miss fewer old blocks than was
    /// asked for.</summary>
    public static bool IsUnranked(SetSample set, MetricDefinition metric) =>
        AreCountedIn(metric.Name) && set.Runs.Any(run => run.HasMistimedRejoins);

    private static long? MissedOldBlocks(Measurement run, string node)
    {
        if (run.Upgrade?.Changes is not [{ Height: { } activation }]) return null;
        DivergenceCase? rejoin = run.Divergence!.Cases
            .FirstOrDefault(nodeCase => nodeCase.Kind is CaseKind.Restart && nodeCase.Node == node);
        if (rejoin?.StateHeight is not { } stateHeight) return null;
        return long.Max(0, (long)activation - (long)stateHeight - 1) * (run.Clock?.Factor ?? 1);
    }
}
