using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using FlowSim.Specs;

namespace FlowSim.Analysis.Comparison;

/// <summary>Measures the metrics that a run has only if its scenario names them: the divergence rates, and the counts
/// per upgrade.</summary>
internal sealed class RequestedValues(Measurement run, RunSpec plan, DivergenceWindow window)
{
    private readonly CountedRun counted = CountedRun.Of(run, plan, window);

    /// <summary>Adds some metrics to a run that has its window metrics.</summary>
    public static Measurement AddTo(
        Measurement run, RunSpec plan, DivergenceWindow window, IReadOnlyList<MetricDefinition> metrics)
    {
        if (metrics.Count == 0) return run;
        var counts = metrics.ToDictionary(metric => metric.Name, _ => default(RateCount));
        if (run is { Divergence: null } or { ForkedSince: not null }) return run with { Counts = counts };
        RequestedValues values = new(run, plan, window);
        foreach (MetricDefinition metric in metrics.Where(metric => RateMetrics.IsRate(metric.Name)))
            counts[metric.Name] = values.counted.Count(metric, plan);
        return run with
        {
            Values = [.. run.Values, .. metrics.SelectMany(metric => values.ValueOf(metric, counts[metric.Name]))],
            Counts = counts,
            HasMistimedRejoins = TimedRejoins.AreMistimed(plan),
            ZeroByConstruction =
                [.. run.ZeroByConstruction!, .. metrics.Select(metric => metric.Name).Where(values.IsRuledOut)],
        };
    }

    /// <summary>The run's value, unless the metric has no meaning under its plan. Without a case, a run's own rate is
    /// 0, and has no weight in its set's rate.</summary>
    private MetricValue[] ValueOf(MetricDefinition metric, RateCount count)
    {
        if (metric == ExposureMetrics.Risk.Metric && !counted.Rule.HasRiskPerStart) return [];
        if (!ExposureMetrics.IsCount(metric.Name))
            return [new MetricValue(metric.Name, (double)count.Events / Math.Max(1, count.Total))];
        int nodes = plan.Nodes.Count(node => node.Role == Role.Execution);
        if (UpgradeCounts.Count(counted, metric, nodes, IsRuledOut(metric.Name)) is not { } countAndWorst) return [];
        // Only a halt censors the value here. A node that was still to return must fail no expectation, so
        // CensoredValues marks that bound where it matters.
        return [new MetricValue(metric.Name, countAndWorst.Value.Value,
            counted.IsCutShort ? countAndWorst.Value.Censoring : CensoringKind.None)];
    }

    /// <summary>Whether the plan rules out every divergence that a metric counts, and the run does not contradict
    /// that.</summary>
    private bool IsRuledOut(string metric)
    {
        if (RateMetrics.Find(metric) is { } rate)
        {
            return counted.CasesOf(rate).GroupBy(windowed => windowed.Case.Kind)
                .Where(kind => kind.Any(windowed => windowed.Outcome is not CaseOutcome.OutsideWindow))
                .All(kind => IsZeroByConstruction(rate.Role, kind.Key, rate.Group, kind));
        }

        Role? countedRole = ExposureMetrics.IsCount(metric) ? Role.Execution : RateMetrics.RoleOfShare(metric);
        return countedRole is { } role
            && IsZeroByConstruction(role, kind: null, group: null,
                counted.Cases.Where(windowed => windowed.Case.Role == role));
    }

    private bool IsZeroByConstruction(Role role, CaseKind? kind, CaseGroup? group, IEnumerable<WindowedCase> cases)
    {
        // The plan says nothing about a run whose upgrade did not take effect.
        RunSpec[] plans = WindowValues.TookEffect(run) ? [plan] : [];
        return KindRate.UnlessContradicted(StructuralZeros.Find(plans, role, kind, group), cases) is not null;
    }
}
