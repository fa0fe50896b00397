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

    public IEnumerable<EstimateRow> All() =>
    [
        .. result.Estimates.SelectMany(RowsBeside),
        .. result.Map?.Cells.Select(cell => RowOf(cell.Set, result.Map.Metric).Share("within-limits", cell.Met)) ?? [],
        .. result.Scoreboard.Select(score =>
            OfShare(score.Strategy, BaseCase, $"criterion:{score.Criterion}", AmongRuns(score.Met, score.Seeds))),
        .. result.Sensitivity?.Answers.SelectMany(Variants) ?? [],
        .. result.Robustness?.WorstCases.SelectMany(worst => WorstCases(result.Robustness, worst)) ?? [],
        .. result.Limitations?.Mechanisms.SelectMany(Orderings) ?? [],
    ];

    /// <summary>The risks per upgrade, each weighted by the probability of its stratum.</summary>
    public IEnumerable<EstimateRow> Weighted(RareCauseResult rare) =>
        from risk in rare.Risks.Concat(rare.Totals ?? [])
        let stratum = risk.LostNodes is { } lost ? Invariant($"lost-from-{lost.Min}") : Strings.NameOf(risk.Stratum)
        let estimate = rare.IsTruncated ? risk.Risk with { Censoring = CensoringKind.AtLeast } : risk.Risk
        let rate = new RateResult(risk.Events, risk.Runs, estimate) { Censored = risk.ForkedRuns + risk.UnfinishedRuns }
        select OfShare(risk.Set, BaseCase, $"risk:{Strings.NameOf(risk.Outcome)}:{stratum}", rate) with
        {
            IsTimed = risk.Outcome is RiskOutcome.IncorrectSeal,
        };

    private EstimateRow RowOf(string set, string metric) => Of(set, BaseCase, MetricCatalogue.Named(metric));

    /// <summary>What Results can print beside a metric's estimate, or instead of it.</summary>
    private IEnumerable<EstimateRow> RowsBeside(MetricEstimate estimate)
    {
        EstimateRow row = Of(estimate);
        if (row.Source!.Criterion.Preferred is PreferredDirection.Zero)
            yield return row.Part("absolute", estimate.Compared);
        if (estimate is { SkewedMean: { } mean, Estimate: { } median })
            yield return row.Part("mean",
                new(mean, Statistic.Mean, median.Runs) { Censoring = estimate.MeanCensoring });
        yield return row.Share("runs-with-any", estimate.RunsWithAny);
        bool isKeyMetric = result.KeyMetrics.Select(PeriodMetrics.Plain).Contains(PeriodMetrics.Plain(estimate.Metric));
        if (isKeyMetric) yield return row.Part(VsBaseline, estimate.VersusBaseline?.Difference);
        if (row.Source != ScheduleDrift.Drift) yield break;

        Measurement[] runs = KeyMetricText.RunsOf(result, estimate.Set, estimate.Condition);
        if (ScheduleDrift.Compute(runs) is { } drift)
            yield return row.Part("pooled", new(drift, Statistic.Mean, runs.Length));
    }

    private IEnumerable<EstimateRow> Variants(SensitivityAnswer answer)
    {
        EstimateRow row = RowOf(answer.Set, answer.Metric);
        if (answer.Reference is not null) row = row.Part(VsBaseline, estimate: null);
        yield return row.Part("as-assumed", answer.Assumed.Estimate);
        foreach (VariantEffect variant in answer.Variants)
        {
            yield return row.Part(variant.Name, variant.Estimate);
            yield return row.Part($"{variant.Name}:shift", variant.Shift);
        }
    }

    private IEnumerable<EstimateRow> WorstCases(RobustnessResult robustness, WorstCase worst)
    {
        string condition = robustness.Cases.First(variant => variant.Name == worst.Case).Condition;
        EstimateRow row = RowOf(worst.Set, worst.Metric) with { Condition = condition };
        yield return row.Part("worst-case", worst.Estimate);
        yield return row.Share("worst-case:halted", AmongRuns(worst.HaltedRuns, worst.Runs));
        yield return Fraction(worst.Set, "cases-lost", robustness.LossesOf(worst.Set).Count(), robustness.Cases.Count);
    }

    private IEnumerable<EstimateRow> Orderings(MechanismResult mechanism)
    {
        int all = mechanism.Orderings.Count;
        yield return Fraction(mechanism.Name, "orderings:unsafe", mechanism.With(OrderingOutcome.Diverges).Length, all);
        yield return Fraction(mechanism.Name, "orderings:stuck", mechanism.With(OrderingOutcome.Stuck).Length, all);
        if (mechanism.ExecutionPausedSeconds is { } paused)
            yield return RowOf(mechanism.Name, WindowMetrics.Paused.Name)
                .Part("as-planned", new(paused, Statistic.Mean, Runs: 1));
    }

    /// <summary>A share of cases that were all tried. They are no random sample, so it has no interval.</summary>
    private EstimateRow Fraction(string set, string name, int events, int total)
    {
        if (total == 0) return OfShare(set, BaseCase, name, rate: null);
        IntervalEstimate share = new((double)events / total, Statistic.Share, result.Seeds);
        return OfShare(set, BaseCase, name, new RateResult(events, total, share));
    }
}
