using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.DivergenceText;
using static FlowSim.Analysis.Text.Strings;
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
            // These qualify rates, which only a verdict gives.
            Reasons = result.JudgesMetrics ? [.. ListUnobservedRisks(rates)] : [],
            Drawbacks = [.. Drawbacks(rates)],
            Values = RecoveryText.Values(result),
        };
        if (!result.Subject.IsUpgrade())
            return common with { Tables = [DivergenceTable.Build(rates)], Notes = [.. ListCaveats(rates)] };

        bool isCompared = result.Decision is not null || result.Curve is not null;

        // A study shows the rates by kind of start only under one condition, and only if any comparison is of
        // strategies.
        bool showsKinds = !result.IsArmStudy || (isCompared ? ComparesStrategies : result.Conditions.Count == 1);
        string setCount = Invariant($"{result.Sets.Count} {(ComparesStrategies ? "strategies" : "sets")}");
        if (result.Conditions.Count > 1) setCount += $" x {Count(result.Conditions.Count, "condition")}";
        return common + new AnswerContent
        {
            Size = isCompared ? Size(rates, setCount) : Size(rates),
            Details = [isCompared ? RejoinText.Describe(RatesNamedBySet(result)) : null, .. downtime.BreakEvens()],
            Evidence = [.. downtime.LeftOut()],
            Tables = showsKinds ? [DivergenceTable.Build(rates)] : ListRecoveries(),
            Notes = [.. isCompared ? Notes() : downtime.Notes(), .. ListCaveats(rates, showsKinds)],
        };
    }

    /// <summary>The outages and repairs, with a row for each arm; no table without a recovery runbook.</summary>
    private SummaryTable[] ListRecoveries()
    {
        if (RecoveryText.ListColumns(rates.Arms).ToArray() is not [_, ..] columns) return [];
        IEnumerable<RichText[]> rows = rates.Arms.Where(arm => arm.Recovery is not null).Select(arm =>
            columns.Select(column => column.Cell(arm.Recovery!)).Prepend(arm.Name).ToArray());
        string[] header = ["", .. columns.Select(column => column.Heading)];
        return [new SummaryTable("Outages and recoveries", header, [.. rows], RecoveryText.Legend(rates.Arms))];
    }

    private IEnumerable<RichText> Notes()
    {
        yield return "Execution pause: the longest stall of execution that ended. A node that gets the new image too "
            + "early does not pause. Operator actions: image swaps, restarts, restores and repairs.";
        if (result.RankingMetrics is [var main, ..] && CompressionText.ExplainLowerBound(result, main) is { } why)
            yield return $"Values with ≥ are lower bounds. One reason is that {why}.";
        if (result.RankingMetrics.Concat(result.JudgedBounds.Breaches.Select(limit => limit.Metric)).Any(IsPause)
            && result.Estimates.Any(metricEstimate => IsPause(metricEstimate.Metric)
                && metricEstimate.Estimate?.Value == 0))
        {
            yield return "Even where no run paused, the interval allows for a pause of the operators' swap delay plus "
                + "downtime, and of at least 10 s.";
        }

        foreach (RichText note in downtime.Notes()) yield return note;
        if (result.JudgedBounds.Breaches.Count > 0)
            yield return "A limit is met if the confidence interval is within it, and broken if it is beyond it.";

        static bool IsPause(string metric) => metric == WindowMetrics.ExecutionPause.Name;
    }
}
