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

    public IEnumerable<EstimateRow> All() =>
    [
        .. result.Conditions.SelectMany(condition => result.Sets.SelectMany(set => OfArm(set, condition))),
        .. result.Samples.SelectMany(Liveness),
        .. result.HaltRisk?.Estimated.SelectMany(HaltRisks) ?? [],
        .. result.RuleRollouts?.SelectMany(Outcomes) ?? [],
        .. result.ScheduleEstimates?.SelectMany(FromSchedule) ?? [],
        .. LatencySubject.IsAboutLatency(result) ? ChangeLatency.All(result).SelectMany(Phases) : [],
        .. result.Conditions.SelectMany(condition => result.Sets.SelectMany(set => Calculated(set, condition))),
        .. OfPeriodChanges(result),
        .. AsWritten(HaltRiskText.Only(result)),
    ];

    private IEnumerable<EstimateRow> Calculated(string set, string condition)
    {
        if (PrintedRates.ArmOf(result, set, condition) is not { } arm) return [];
        return from risk in CalculatedRisk.Compute(arm)
               where risk.Value > 0
               let mean = new IntervalEstimate(risk.Value, Statistic.Mean, arm.Runs) { Censoring = risk.Censoring }
               select Of(set, condition, MetricCatalogue.Named(risk.Metric)).Part("calculated", mean);
    }

    private IEnumerable<EstimateRow> OfArm(string set, string condition)
    {
        if (PrintedRates.ArmOf(result, set, condition) is not { } arm) return [];
        Role role = result.Divergence!.MainRole;
        RateResult? nodes = arm.Find(role) is { } main ? RateResult.Of(main.Nodes) : null;
        return
        [
            // The share of execution nodes is a metric, and so has its row already.
            OfShare(set, condition, $"diverged-{Strings.NameOf(role)}-share", role is Role.Execution ? null : nodes),
            .. KindsOfStart(arm, condition),
            .. ImpactResult.Of(arm.Impact)?.Measures.SelectMany(measure => Impact(set, condition, measure)) ?? [],
        ];
    }

    private static IEnumerable<EstimateRow> KindsOfStart(DivergenceArm arm, string condition)
    {
        if (arm.Exposure is not { HasRisk: true, Kinds.Count: > 0 } exposure) yield break;
        foreach ((CaseKind kind, KindRate risk, int nodes, int starts) in exposure.Kinds)
        {
            string name = Strings.NameOf(kind);
            yield return PerUpgrade(ExposureMetrics.Diverged, name, nodes);
            if (exposure.IsSplit) yield return PerUpgrade(ExposureMetrics.Starts, name, starts);
            yield return Of(arm.Set, condition, ExposureMetrics.Risk.Metric).Share(name, RateResult.Of(risk));
        }

        yield return PerUpgrade(ExposureMetrics.Diverged, "other", ExposureTable.OtherNodes(arm));

        EstimateRow PerUpgrade(MetricDefinition metric, string name, int count) => Of(arm.Set, condition, metric)
            .Part(name,
                new((double)count / arm.Runs, Statistic.Mean, arm.Runs) { Censoring = exposure.Diverged.Censoring });
    }

    private static EstimateRow[] Impact(string set, string condition, ImpactEstimate measure)
    {
        EstimateRow row = new(set, condition, measure.Name, measure.Unit, Estimate: null) { IsTimed = true };
        return
        [
            row.Part("before", measure.Before), row.Part("peak", measure.Peak), row.Part("after", measure.After),
            row.Part("change", measure.Change),
        ];
    }

    private IEnumerable<EstimateRow> Phases(ChangeLatency sample) =>
        from measure in sample.Measures
        let row = new EstimateRow(sample.Set, sample.Condition ?? BaseCase, measure.Name, measure.Unit, Estimate: null)
        from part in (EstimateRow[])
            [row.Part("before", measure.Before), row.Part("during", measure.During), row.Part("after", measure.After)]
        select part with { IsTimed = true };

    private IEnumerable<EstimateRow> Liveness(ScopedRuns sample)
    {
        Measurement[] runs = [.. sample.Runs.Where(run => run[WindowMetrics.FinalizationStall.Name] is not null)];
        if (runs is []) yield break;
        LivenessRow liveness = new(sample.Scope.Set!, runs);
        FormattedValue longest =
            FormattedValue.Longest(liveness.Stalls is [] ? runs.Select(LivenessRow.StallOf) : liveness.Stalls);
        yield return Extreme(WindowMetrics.FinalizationStall, "max", longest.Value, longest.Censoring);
        yield return WithAny(WindowMetrics.FinalizationStall, liveness.Stalls.Length);
        if (liveness.HasSwitchover) yield return WithAny(WindowMetrics.MissedEpoch, liveness.Missed);
        foreach (MetricDefinition late in (MetricDefinition[])[WindowMetrics.LateNodes, WindowMetrics.LateWeight])
        {
            double[] values = [.. runs.Select(run => run[late.Name]).OfType<double>()];
            if (values is []) continue;
            yield return Extreme(late, "min", values.Min());
            yield return Extreme(late, "max", values.Max());
        }

        EstimateRow RowOf(MetricDefinition metric) => Of(liveness.Set, sample.Scope.Condition ?? BaseCase, metric);

        EstimateRow WithAny(MetricDefinition metric, int affected) =>
            RowOf(metric).Share("runs-with-any", AmongRuns(affected, runs.Length));

        EstimateRow Extreme(MetricDefinition metric, string end, double value,
            CensoringKind censoring = CensoringKind.None) =>
            RowOf(metric).Part(end, new(value, default, runs.Length) { Censoring = censoring }) with { Extreme = end };
    }

    private static IEnumerable<EstimateRow> HaltRisks(ArmHaltRisk arm)
    {
        EstimateRow chunks = Of(arm.Set, arm.Condition, CriticalChunks.Count);
        IntervalEstimate mean = new(arm.CriticalChunks!.Value, Statistic.Mean, arm.Halts.Total);
        yield return chunks.Part("mean", mean);
        yield return chunks.Part("cap", mean with { Value = arm.MostCriticalChunks!.Value }) with { Extreme = "max" };
        foreach (ShareRisk at in arm.ByShare)
        {
            string share = Invariant($"at-{100 * at.Share:0.##}%");
            yield return Of(arm.Set, arm.Condition, WindowMetrics.HaltRisk).Part(share, at.Risk);
            yield return Of(arm.Set, arm.Condition, WindowMetrics.Downtime).Part(share, at.DowntimeSeconds);
        }
    }

    private static EstimateRow[] AsWritten(ArmHaltRisk? arm) => arm?.AsWritten is not { } at ? [] :
    [
        Of(arm.Set, arm.Condition, WindowMetrics.HaltRisk).Part("as-written", at.Risk),
        Of(arm.Set, arm.Condition, WindowMetrics.Downtime).Part("as-written", at.DowntimeSeconds),
    ];

    private IEnumerable<EstimateRow> Outcomes(RuleRollout rollout)
    {
        (string Name, int Runs)[] outcomes =
        [
            ("dispute", rollout.RunsWithDispute), ("divergence", rollout.RunsWithDivergence),
            ("stall", rollout.RunsWithStall), ("halt", rollout.RunsWithHalt),
        ];
        return outcomes.Select(outcome =>
            OfShare(rollout.Set, BaseCase, $"rule-rollout:{outcome.Name}", AmongRuns(outcome.Runs, rollout.Runs)));
    }

    private IEnumerable<EstimateRow> FromSchedule(ScheduleEstimate estimate)
    {
        EstimateRow row = new(
            estimate.Set, BaseCase, $"{WindowMetrics.Diverged.Name}:from-schedule",
            "share", WithoutRuns(estimate.Share));
        return estimate.Inputs.SelectMany(input => input.Levels,
            (input, level) => row.Part($"{input.Name}={level.Name}", WithoutRuns(level.Share))).Prepend(row);

        static IntervalEstimate WithoutRuns(double share) => new(share, Statistic.Share, Runs: 0);
    }

    /// <summary>The rows for each latency's change from before the disturbance to a later period.</summary>
    public static IEnumerable<EstimateRow> OfPeriodChanges(ScenarioResult result) =>
        from sample in PeriodChanges.SamplesOf(result)
        from latency in LatencySubject.OfImpact(result)
        from period in PeriodChanges.Later
        select EstimateRow.Of(sample.Set, sample.Condition, PeriodMetrics.In(latency, period))
            .Part("vs-before", sample.Change(latency, period));
}
