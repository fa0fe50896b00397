using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.DivergenceText;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The tables and assumptions of an upgrade, which hold with or without a verdict.</summary>
internal sealed class UpgradeEvidence(ScenarioResult result, DivergenceResult rates)
{
    private readonly DowntimeText downtime = new(result);

    private bool ComparesStrategies =>
        result.Arms.All(arm => arm.Label == arm.Strategy) && result.Conditions.Count == 1;

    /// <summary>Null without an upgrade.</summary>
    public static AnswerContent? Describe(ScenarioResult result) =>
        result.Divergence is { } rates ? new UpgradeEvidence(result, rates).Collect() : null;

    /// <summary>The rates, with the names that tables give their sets.</summary>
    public static DivergenceResult RatesNamedBySet(ScenarioResult result) =>
        result.Divergence! with { Arms = [.. result.Divergence.Arms.Select(arm => arm with { Name = arm.Set })] };

    private AnswerContent Collect()
    {
        AnswerContent common = new()
        {
            Assumptions = ListUnobservedRisks(rates).Select(gap => ("period", (RichText?)gap)),
            Drawbacks = [.. Drawbacks(rates)],
            Values = RecoveryText.Values(result),
        };
        if (!result.Subject.IsUpgrade())
            return common with { Tables = [DivergenceTable.Build(rates)], Notes = [.. ListCaveats(rates)] };

        bool isCompared = result.Decision is not null || result.Curve is not null;
        SweepTable? sweep =
            isCompared && result.IsArmStudy && SweepTrend.IsReportedAsTrend(result) ? new(result) : null;

        // A study shows the rates by kind of start only under one condition, and only if any comparison is of
        // strategies.
        bool showsKinds = !result.IsArmStudy || (isCompared ? ComparesStrategies : result.Conditions.Count == 1);
        string setCount = Invariant($"{result.Sets.Count} {(ComparesStrategies ? "strategies" : "sets")}");
        if (result.Conditions.Count > 1) setCount += $" x {Count(result.Conditions.Count, "condition")}";
        return common + new AnswerContent
        {
            Size = isCompared ? Size(rates, setCount) : Size(rates),
            Assumptions =
            [
                ("divergence", !AnswerSubjects.HasNoRisk(result) ? null
                    : $"Divergence is zero {DivergenceRows.ByConstruction}, whatever the number of seeds."),
                ("rejoins", isCompared ? RejoinText.Describe(RatesNamedBySet(result)) : null),
                .. downtime.BreakEvens().Select(text => ("chances", (RichText?)text)),
            ],
            Evidence = [.. downtime.LeftOut()],
            KeyTableSource = sweep?.BuildKeyTable(),
            Tables = [.. sweep?.BuildAll() ?? ListTables(showsKinds)],
            Notes = [.. isCompared ? Notes(sweep) : downtime.Notes(), .. ListCaveats(rates, showsKinds)],
        };
    }

    /// <param name="showsKinds">Whether to give the rates by kind of start. That table has the recoveries too.</param>
    private IEnumerable<SummaryTable> ListTables(bool showsKinds)
    {
        IEnumerable<SummaryTable> tables =
            showsKinds ? [DivergenceTable.Build(rates)] : DowntimeTable.Recoveries(rates);
        return result.Downtime is null ? tables : tables.Prepend(DowntimeTable.Build(result));
    }

    private IEnumerable<RichText> Notes(SweepTable? sweep)
    {
        if (sweep is null)
        {
            yield return "Execution pause: the longest stall of execution that ended. A node that gets the new image "
                + "too early does not pause. Operator actions: image swaps, restarts, restores and repairs.";
        }
        else if (sweep is { HasLowerBounds: true })
        {
            yield return DivergenceTable.CensoredNote
                + (CompressionText.ExplainLowerBound(result, ReportedMetrics.MainMetric(result)) is { } why
                    ? $" Also, {why}." : "");
        }

        if (result.RankingMetrics.Concat(result.Limits.Select(limit => limit.Metric)).Any(IsPause)
            && result.Estimates.Any(metricEstimate => IsPause(metricEstimate.Metric)
                && metricEstimate.Estimate?.Value == 0))
        {
            yield return "Even where no run paused, the interval allows for a pause of the operators' swap delay plus "
                + "downtime, and of at least 10 s.";
        }

        foreach (RichText note in downtime.Notes()) yield return note;
        if (result.Limits.Count > 0)
            yield return "A limit is met if the confidence interval is within it, and broken if it is beyond it.";

        static bool IsPause(string metric) => metric == WindowMetrics.ExecutionPause.Name;
    }
}
