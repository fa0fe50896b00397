using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Fits runs to the written periods in a scenario's metrics, such as <c>block-rate:5m..</c>.</summary>
internal static class PeriodRules
{
    /// <summary>How long runs without a <c>duration</c> must last; zero without written periods. A period without an
    /// end gets at least two minutes.</summary>
    public static SimDuration FindNeededLength(WrittenScenario written) =>
        ListMetrics(written.Decides, written.Expectations.Concat(written.Limits), written.Map, written.Grid)
            .Select(entry => FindEnd(entry.Metric, openSeconds: SecondRange.WindowSeconds))
            .Append(SimTime.Zero).Max()!.Value - SimTime.Zero;

    /// <summary>The metric whose written period sets the length of runs without a <c>duration</c>; null for none.
    /// </summary>
    public static MetricDefinition? FindLengthSetter(Scenario scenario) => ListMetrics(scenario)
        .Select(entry => entry.Metric).FirstOrDefault(metric =>
            FindEnd(metric, SecondRange.WindowSeconds) is { } end && end - SimTime.Zero == scenario.Length.Time);

    /// <summary>Rejects a written period that no run can measure whole.</summary>
    public static void RejectOutsideRun(PlannedRun[] runs)
    {
        Scenario scenario = runs[0].Scenario;
        foreach ((SourcePosition at, MetricDefinition metric) in ListMetrics(scenario))
        {
            if (FindEnd(metric, openSeconds: 1) is not { } needed) continue;
            if (scenario.Compression is not null)
            {
                throw at.Error($"{metric.Name} has written times, but this scenario compresses time; write "
                    + "'time-compression: 1' in its study, or name the period 'before' or 'after'");
            }

            SimTime end = runs.DistinctBy(run => run.Set).Min(run => run.End);
            if (needed > end) throw at.Error(DescribeShortRun(metric, end));
        }
    }

    private static string DescribeShortRun(MetricDefinition metric, SimTime end)
    {
        (SimTime from, SimTime until) = MetricPeriod.Of(metric.Name)!.Value.Times!.Value;
        SimDuration tail = TailOf(metric);
        string problem = from >= end ? "begins too late"
            : until != SimTime.Never && until > end ? "ends too late"
            : $"needs {MetricPeriod.FormatTime(SimTime.Zero + tail)} more than its period, to judge what began in it";
        string length = MetricPeriod.FormatTime(FindEnd(metric, SecondRange.WindowSeconds)!.Value);
        string otherwise = from + tail < end ? $"{MetricPeriod.FormatTime(from)}.. for the rest of the run"
            : "an earlier period";
        return $"{metric.Name} {problem}: the runs end at {PlannedLength.Format(end)}; write 'duration: {length}' or "
            + $"longer, or {otherwise}";
    }

    /// <summary>When a metric's written period can be judged; null for other metrics.</summary>
    /// <param name="openSeconds">The length to allow for a period without an end.</param>
    private static SimTime? FindEnd(MetricDefinition metric, int openSeconds)
    {
        if (MetricPeriod.Of(metric.Name)?.Times is not var (from, until)) return null;
        return (until == SimTime.Never ? from + SimDuration.FromSeconds(openSeconds) : until) + TailOf(metric);
    }

    private static SimDuration TailOf(MetricDefinition metric) =>
        RequestedPeriods.TailOf(RequestedPeriods.WholeRunOf(metric.Name)!);

    private static IEnumerable<(SourcePosition At, MetricDefinition Metric)> ListMetrics(Scenario scenario) =>
        ListMetrics(scenario.Decides, scenario.Bounds, scenario.Map?.Map, scenario.Grid?.Grid);

    private static IEnumerable<(SourcePosition At, MetricDefinition Metric)> ListMetrics(
        IEnumerable<YamlScalar> decides, IEnumerable<WrittenBound> bounds, WrittenMap? map, WrittenGrid? grid)
    {
        foreach (YamlScalar name in decides) yield return (name.At, MetricCatalogue.Named(name.Text));
        foreach (WrittenBound bound in bounds) yield return (bound.At, bound.Limit.Metric);
        if (map is not null) yield return (map.OutcomeAt, map.Outcome.Metric);
        foreach (WrittenCondition condition in (grid?.Scoreboard ?? []).SelectMany(criterion => criterion.All))
            yield return (condition.Case.At, condition.Outcome.Metric);
    }
}
