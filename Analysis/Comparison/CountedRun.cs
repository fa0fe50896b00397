using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Specs;

namespace FlowSim.Analysis.Comparison;

/// <summary>What the rates of a divergence result count in one run.</summary>
/// <param name="IsHalted">Whether the run was halted when the window closed, or operators had to repair it.</param>
/// <param name="IsCutShort">Whether a halt ended the observation early.</param>
internal sealed record CountedRun(RunKey Key, IReadOnlyList<WindowedCase> Cases, bool IsHalted, bool IsCutShort,
    bool IsInFallback, bool HasIncorrectSeal)
{
    public bool HasDiverged => Cases.Any(one => one.DivergedInWindow);

    /// <summary>Tells which of the cases are exposed starts.</summary>
    public ExposureRule Rule { get; private init; } = ExposureRule.Unknown;

    public static CountedRun Of(
        Measurement run, IReadOnlyList<WindowedCase> cases, DivergenceWindow window, ExposureRule rule)
    {
        RunHalt? halt = RunHalt.Of(run, window);
        return new CountedRun(run.Key, cases, halt is { IsInWindow: true }, halt is { CutsWindowShort: true },
            run.Divergence!.FallbackAt <= window.Until, window.HasIncorrectSeal(run.Divergence))
        { Rule = rule };
    }

    public IEnumerable<WindowedCase> CasesOf(RatePerCase rate) =>
        Cases.Where(one => rate.IsOfExposed ? Rule.Exposes(one.Case) : rate.Counts(one.Case));

    public RateCount Count(RatePerCase rate)
    {
        CaseOutcome[] counted = [.. CasesOf(rate).Where(one => one.IsCounted).Select(one => one.Outcome)];
        return new RateCount(counted.Count(one => one is CaseOutcome.Diverged), counted.Length,
            counted.Count(one => one is CaseOutcome.Censored));
    }

    /// <summary>The count behind one of the <see cref="RateMetrics"/>.</summary>
    public RateCount Count(MetricDefinition metric, RunSpec plan)
    {
        if (RateMetrics.Find(metric.Name) is { } rate) return Count(rate);
        bool isSo = metric == RateMetrics.DivergedRun ? HasDiverged : IsInFallback;
        (int events, int total) = RateMetrics.RoleOfShare(metric.Name) is { } role
            ? (DivergedNodes(role), plan.Nodes.Count(node => node.Role == role))
            : (isSo ? 1 : 0, 1);
        return new RateCount(events, total, IsCutShort ? total - events : 0);
    }

    public int DivergedNodes(Role role) => FirstDivergences(role).Count();

    /// <summary>For each node of a role that diverged in the window, the case in which it first did.</summary>
    public IEnumerable<WindowedCase> FirstDivergences(Role role) =>
        Cases.Where(one => one.DivergedInWindow && one.Case.Role == role).OrderBy(one => one.Case.Divergence!.At)
            .DistinctBy(one => one.Case.Node, StringComparer.Ordinal);
}
