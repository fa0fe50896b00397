using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.EstimateRow;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The rows of <see cref="EstimatesCsv"/> that only upgrade studies have, such as halt risks and exposed
/// starts.</summary>
internal sealed class UpgradeEstimateRows(ScenarioResult result)
{
    private string BaseCase => result.Conditions[0];

    public IEnumerable<EstimateRow> ListRows() =>
    [
        .. result.Conditions.SelectMany(condition => result.Sets.SelectMany(set => ArmRows(set, condition))),
        .. result.Samples.SelectMany(LivenessRows),
        .. result.HaltRisk?.Estimated.SelectMany(HaltRiskRows) ?? [],
        .. result.RuleRollouts?.SelectMany(RuleRolloutRows) ?? [],
        .. result.ScheduleEstimates?.SelectMany(ScheduleEstimateRows) ?? [],
        .. LatencySubject.IsAboutLatency(result) ? ChangeLatency.FindAll(result).SelectMany(PhaseRows) : [],
        .. result.Conditions.SelectMany(condition => result.Sets.SelectMany(set => CalculatedRiskRows(set, condition))),
        .. PeriodChangeRows(result),
        .. RowsAtWrittenShare(HaltRiskText.FindOnlyArm(result)),
    ];

    private IEnumerable<EstimateRow> CalculatedRiskRows(string set, string condition)
    {
        if (PrintedRates.ArmOf(result, set, condition) is not { } arm) return [];
        return from risk in CalculatedRisk.Compute(arm)
               where risk.Value > 0
               let mean = new IntervalEstimate(risk.Value, Statistic.Mean, arm.Runs) { Censoring = risk.Censoring }
               select Of(set, condition, MetricCatalogue.Named(risk.Metric)).DerivedRow("calculated", mean);
    }

    private IEnumerable<EstimateRow> ArmRows(string set, string condition)
    {
        if (PrintedRates.ArmOf(result, set, condition) is not { } arm) return [];
        Role role = result.Divergence!.MainRole;
        RateResult? nodes = arm.Find(role) is { } main ? RateResult.Of(main.Nodes) : null;
        return
        [
            // The share of execution nodes is a metric, and so has its row already.
            OfShare(set, condition, $"diverged-{Strings.NameOf(role)}-share", role is Role.Execution ? null : nodes),
            .. RowsByKindOfStart(arm, condition),
            .. ImpactResult.Of(arm.Impact)?.Measures.SelectMany(measure => ImpactRows(set, condition, measure)) ?? [],
        ];
    }

    private static IEnumerable<EstimateRow> RowsByKindOfStart(DivergenceArm arm, string condition)
    {
        if (arm.Exposure is not { HasRisk: true, Kinds.Count: > 0 } exposure) yield break;
        foreach ((CaseKind kind, KindRate risk, int nodes, int starts) in exposure.Kinds)
        {
            string name = Strings.NameOf(kind);
            yield return PerUpgrade(ExposureMetrics.DivergedPerUpgrade, name, nodes);
            if (exposure.IsExposureTimesRisk) yield return PerUpgrade(ExposureMetrics.ExposedStarts, name, starts);
            yield return Of(arm.Set, condition, ExposureMetrics.Risk.Metric).DerivedShareRow(name, RateResult.Of(risk));
        }

        yield return PerUpgrade(ExposureMetrics.DivergedPerUpgrade, "other", ExposureTable.CountOtherNodes(arm));

        EstimateRow PerUpgrade(MetricDefinition metric, string name, int count) =>
            Of(arm.Set, condition, metric).DerivedRow(name, new((double)count / arm.Runs, Statistic.Mean, arm.Runs)
            {
                Censoring = exposure.DivergedPerUpgrade.Censoring
            });
    }

    private static EstimateRow[] ImpactRows(string set, string condition, ImpactEstimate measure)
    {
        EstimateRow row = new(set, condition, measure.Name, measure.Unit, Estimate: null) { IsTimed = true };
        return
        [
            row.DerivedRow("before", measure.Before), row.DerivedRow("peak", measure.Peak),
            row.DerivedRow("after", measure.After),
            row.DerivedRow("change", measure.Change),
        ];
    }

    private IEnumerable<EstimateRow> PhaseRows(ChangeLatency sample) =>
        from measure in sample.Measures
        let row = new EstimateRow(sample.Set, sample.Condition ?? BaseCase, measure.Name, measure.Unit, Estimate: null)
        from part in (EstimateRow[])
            [row.DerivedRow("before", measure.Before), row.DerivedRow("during", measure.During),
                row.DerivedRow("after", measure.After)]
        select part with { IsTimed = true };

    private IEnumerable<EstimateRow> LivenessRows(ScopedRuns sample)
    {
        Measurement[] runs = [.. sample.Runs.Where(run => run[WindowMetrics.FinalizationStall.Name] is not null)];
        if (runs is []) yield break;
        LivenessRow liveness = new(sample.Scope.Set!, runs);
        FormattedValue longest =
            FormattedValue.Longest(liveness.Stalls is [] ? runs.Select(LivenessRow.StallOf) : liveness.Stalls);
        yield return ExtremeRow(WindowMetrics.FinalizationStall, "max", longest.Value, longest.Censoring);
        yield return RunsWithAnyRow(WindowMetrics.FinalizationStall, liveness.Stalls.Length);
        if (liveness.HasSwitchover)
            yield return RunsWithAnyRow(WindowMetrics.MissedEpoch, liveness.RunsThatMissedEpoch);
        foreach (MetricDefinition lateMetric in (MetricDefinition[])[WindowMetrics.LateNodes, WindowMetrics.LateWeight])
        {
            double[] values = [.. runs.Select(run => run[lateMetric.Name]).OfType<double>()];
            if (values is []) continue;
            yield return ExtremeRow(lateMetric, "min", values.Min());
            yield return ExtremeRow(lateMetric, "max", values.Max());
        }

        EstimateRow RowOf(MetricDefinition metric) => Of(liveness.Set, sample.Scope.Condition ?? BaseCase, metric);

        EstimateRow RunsWithAnyRow(MetricDefinition metric, int affected) =>
            RowOf(metric).DerivedShareRow("runs-with-any", ShareOfRuns(affected, runs.Length));

        EstimateRow ExtremeRow(MetricDefinition metric, string extremeName, double value,
            CensoringKind censoring = CensoringKind.None) =>
            RowOf(metric).DerivedRow(extremeName, new(value, default, runs.Length) { Censoring = censoring }) with
            {
                ExtremeName = extremeName
            };
    }

    private static IEnumerable<EstimateRow> HaltRiskRows(ArmHaltRisk arm)
    {
        EstimateRow chunks = Of(arm.Set, arm.Condition, CriticalChunks.CriticalCount);
        IntervalEstimate mean = new(arm.CriticalChunks!.Value, Statistic.Mean, arm.Halts.Total);
        yield return chunks.DerivedRow("mean", mean);
        yield return chunks.DerivedRow("cap", mean with { Value = arm.MostCriticalChunks!.Value }) with
        {
            ExtremeName = "max"
        };
        foreach (ShareRisk shareRisk in arm.ByShare)
        {
            string share = Invariant($"at-{100 * shareRisk.Share:0.##}%");
            yield return Of(arm.Set, arm.Condition, WindowMetrics.HaltRisk).DerivedRow(share, shareRisk.Risk);
            yield return Of(arm.Set, arm.Condition, WindowMetrics.Downtime)
                .DerivedRow(share, shareRisk.DowntimeSeconds);
        }
    }

    private static EstimateRow[] RowsAtWrittenShare(ArmHaltRisk? arm) => arm?.AsWritten is not { } shareRisk ? [] :
    [
        Of(arm.Set, arm.Condition, WindowMetrics.HaltRisk).DerivedRow("as-written", shareRisk.Risk),
        Of(arm.Set, arm.Condition, WindowMetrics.Downtime).DerivedRow("as-written", shareRisk.DowntimeSeconds),
    ];

    private IEnumerable<EstimateRow> RuleRolloutRows(RuleRollout rollout)
    {
        (string Name, int Runs)[] outcomes =
        [
            ("dispute", rollout.RunsWithDispute), ("divergence", rollout.RunsWithDivergence),
            ("stall", rollout.RunsWithStall), ("halt", rollout.RunsWithHalt),
        ];
        return outcomes.Select(outcome =>
            OfShare(rollout.Set, BaseCase, $"rule-rollout:{outcome.Name}", ShareOfRuns(outcome.Runs, rollout.Runs)));
    }

    private IEnumerable<EstimateRow> ScheduleEstimateRows(ScheduleEstimate estimate)
    {
        EstimateRow row = new(
            estimate.Set, BaseCase, $"{WindowMetrics.DivergedExecutionShare.Name}:from-schedule",
            "share", WithoutRuns(estimate.Share));
        return estimate.Inputs.SelectMany(input => input.Levels,
            (input, level) => row.DerivedRow($"{input.Name}={level.Name}", WithoutRuns(level.Share))).Prepend(row);

        static IntervalEstimate WithoutRuns(double share) => new(share, Statistic.Share, Runs: 0);
    }

    /// <summary>The rows for each latency's change from before the disturbance to a later period.</summary>
    public static IEnumerable<EstimateRow> PeriodChangeRows(ScenarioResult result) =>
        from sample in PeriodChanges.SamplesOf(result)
        from latency in LatencySubject.ImpactLatencies(result)
        from period in PeriodChanges.PeriodsFromRollout
        select EstimateRow.Of(sample.Set, sample.Condition, PeriodMetrics.In(latency, period))
            .DerivedRow("vs-before", sample.ChangeFromBefore(latency, period));
}
