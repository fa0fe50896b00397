using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.EstimateRow;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The further rows of <see cref="EstimatesCsv"/>: the differences and other values beside each estimate, and
/// the results of maps, grids, rare causes, sensitivity, robustness and orderings.</summary>
internal sealed class StudyEstimateRows(ScenarioResult result)
{
    private const string VsBaseline = "vs-baseline";

    private string BaseCase => result.Conditions[0];

    public IEnumerable<EstimateRow> ListRows() =>
    [
        .. result.Estimates.SelectMany(RowsBeside),
        .. result.Map?.Cells
            .Select(cell => RowOf(cell.Set, result.Map.Metric).DerivedShareRow("within-limits", cell.Met)) ?? [],
        .. result.Scoreboard.Select(score =>
            OfShare(score.Strategy, BaseCase, $"criterion:{score.Criterion}", ShareOfRuns(score.Met, score.Seeds))),
        .. result.Sensitivity?.Answers.SelectMany(SensitivityRows) ?? [],
        .. result.Robustness?.WorstCases.SelectMany(worst => WorstCaseRows(result.Robustness, worst)) ?? [],
        .. result.Limitations?.Mechanisms.SelectMany(OrderingRows) ?? [],
    ];

    /// <summary>The risks per upgrade, each weighted by the probability of its stratum.</summary>
    public IEnumerable<EstimateRow> RareCauseRows(RareCauseResult rare) =>
        from risk in rare.Risks.Concat(rare.Totals ?? [])
        let stratum = risk.LostNodes is { } lost ? Invariant($"lost-from-{lost.Min}") : Strings.NameOf(risk.Stratum)
        let estimate = rare.IsTruncated ? risk.Risk with { Censoring = CensoringKind.AtLeast } : risk.Risk
        let rate = new RateResult(risk.Events, risk.Runs, estimate) { Censored = risk.ForkedRuns + risk.UnfinishedRuns }
        select OfShare(risk.Set, BaseCase, $"risk:{Strings.NameOf(risk.Outcome)}:{stratum}", rate) with
        {
            IsTimed = risk.Outcome is RiskOutcome.IncorrectSeal,
        };

    private EstimateRow RowOf(string set, string metric) => Of(set, BaseCase, MetricCatalogue.Named(metric));

    /// <summary>What the table can print beside a metric's estimate, or instead of it.</summary>
    private IEnumerable<EstimateRow> RowsBeside(MetricEstimate estimate)
    {
        EstimateRow row = Of(estimate);
        if (row.Definition!.Criterion.Preferred is PreferredDirection.Zero)
            yield return row.DerivedRow("absolute", estimate.Compared);
        if (estimate is { SkewedMean: { } mean, Estimate: { } median })
            yield return row.DerivedRow("mean",
                new(mean, Statistic.Mean, median.Runs) { Censoring = estimate.MeanCensoring });
        yield return row.DerivedShareRow("runs-with-any", estimate.RunsWithAny);
        bool isKeyMetric = result.KeyMetrics.Select(PeriodMetrics.WithoutPeriod)
            .Contains(PeriodMetrics.WithoutPeriod(estimate.Metric));
        if (isKeyMetric) yield return row.DerivedRow(VsBaseline, estimate.VersusBaseline?.Difference);
        if (row.Definition != ScheduleDrift.Drift) yield break;

        Measurement[] runs = result.RunsOf(estimate.Set, estimate.Condition);
        if (ScheduleDrift.DriftOfSet(runs) is { } drift)
            yield return row.DerivedRow("pooled", new(drift, Statistic.Mean, runs.Length));
    }

    private IEnumerable<EstimateRow> SensitivityRows(SensitivityAnswer answer)
    {
        EstimateRow row = RowOf(answer.Set, answer.Metric);
        if (answer.Reference is not null) row = row.DerivedRow(VsBaseline, estimate: null);
        yield return row.DerivedRow("as-assumed", answer.Assumed.Estimate);
        foreach (VariantEffect variant in answer.Variants)
        {
            yield return row.DerivedRow(variant.Name, variant.Estimate);
            yield return row.DerivedRow($"{variant.Name}:shift", variant.Shift);
        }
    }

    private IEnumerable<EstimateRow> WorstCaseRows(RobustnessResult robustness, WorstCase worst)
    {
        string condition = robustness.Cases.First(variant => variant.Name == worst.Case).Condition;
        EstimateRow row = RowOf(worst.Set, worst.Metric) with { Condition = condition };
        yield return row.DerivedRow("worst-case", worst.Estimate);
        yield return row.DerivedShareRow("worst-case:halted", ShareOfRuns(worst.HaltedRuns, worst.Runs));
        yield return ExactShareRow(worst.Set, "cases-lost", robustness.LossesOf(worst.Set).Count(),
            robustness.Cases.Count);
    }

    private IEnumerable<EstimateRow> OrderingRows(MechanismResult mechanism)
    {
        int orderingCount = mechanism.Orderings.Count;
        yield return ExactShareRow(mechanism.Name, "orderings:unsafe",
            mechanism.OrderingsWith(OrderingOutcome.Diverges).Length, orderingCount);
        yield return ExactShareRow(mechanism.Name, "orderings:stuck",
            mechanism.OrderingsWith(OrderingOutcome.Stuck).Length, orderingCount);
        if (mechanism.ExecutionPausedSeconds is { } paused)
            yield return RowOf(mechanism.Name, WindowMetrics.ExecutionPause.Name)
                .DerivedRow("as-planned", new(paused, Statistic.Mean, Runs: 1));
    }

    /// <summary>A share of cases that were all tried. They are no random sample, so it has no interval.</summary>
    private EstimateRow ExactShareRow(string set, string name, int events, int total)
    {
        if (total == 0) return OfShare(set, BaseCase, name, rate: null);
        IntervalEstimate share = new((double)events / total, Statistic.Share, result.Seeds);
        return OfShare(set, BaseCase, name, new RateResult(events, total, share));
    }
}
