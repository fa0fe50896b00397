using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Metrics;

/// <summary>Measures, in a period, the indicators that a run's <see cref="Health"/> has only for the whole run. The
/// period's symptoms are counted from them later, as only the plan knows real durations.</summary>
internal static class SymptomSigns
{
    /// <summary>Separates a sign from the metric that it is stored for, as in <c>symptoms:5m../overloads</c>.</summary>
    private const char Separator = '/';

    public static readonly MetricDefinition UnverifiedSeals = Define("unverified-seals"),
        TransactionLoss = Define("transaction-loss"), ScriptLoss = Define("script-loss"),
        Overloads = Define("overloads"), RepeatedCrashes = Define("repeated-crashes"),
        StuckNodes = Define("stuck-nodes"), NodesBehind = Define("nodes-behind");

    public static readonly IReadOnlyList<MetricDefinition> All =
        [UnverifiedSeals, TransactionLoss, ScriptLoss, Overloads, RepeatedCrashes, StuckNodes, NodesBehind];

    /// <summary>The times that the period in a name such as <c>symptoms:5m..</c> covers, with any warm-up; null if the
    /// run lacks that period.</summary>
    public static TimeSpans? SpansOf(string metric, RunPeriods periods) =>
        periods.SpansOf(MetricPeriod.Of(metric)!.Value, warmUpEnd: SimTime.Zero, TransactionTimes.Horizon);

    /// <summary>Every sign in a metric's period. One that nothing in the run can raise is 0.</summary>
    public static IEnumerable<MetricValue> Measure(string metric, RunPeriods periods, PeriodSamples samples) =>
        SpansOf(metric, periods) is not { } spans ? []
            : All.Select(sign => new MetricValue(metric + sign.Name, samples.Measure(sign, spans)?.Value ?? 0));

    /// <summary>The metrics, such as <c>symptoms:5m..</c>, for which a run has stored its signs.</summary>
    public static IEnumerable<string> ListMetrics(RunPeriods periods) =>
        from value in periods.Values
        where value.Name.EndsWith(Overloads.Name, StringComparison.Ordinal)
        select value.Name[..^Overloads.Name.Length];

    /// <summary>A sign for one of the metrics of <see cref="ListMetrics"/>.</summary>
    public static double Read(MetricDefinition sign, string metric, RunPeriods periods) =>
        MetricIndex.Find(periods.Values, metric + sign.Name)!.Value.Value;

    /// <summary>The largest share of failed calls in any two minutes of a period.</summary>
    public static CensoredValue? FindWorstLoss(TimedShares calls, TimeSpans period) =>
        LossWindows.FindWorst(calls.Within(period), period.Length).Share;

    private static MetricDefinition Define(string name) =>
        new(Separator + name, Unit: "", Meaning: "", Criterion.NoneIsBest, CensoringPolicy.Nothing, Decimals: 2);
}
