using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Chooses the one picture that accompanies an Answer in the report, in <c>watch</c> and in the figures.
/// </summary>
internal sealed class MainPicture(ScenarioResult result, StudyCharts charts, RecordedRuns runs)
{
    /// <summary>The name of the picture's file among the figures.</summary>
    public const string Name = "answer";

    /// <summary>The picture of the primary metric or outcome. If the runs lack its data, the next best is taken; null
    /// if nothing was measured.</summary>
    public Chart? Choose() => DrawSpecialStudy() ?? DrawSweep() ?? DrawDivergence() ?? DrawOverTime() ?? DrawSets();

    private Chart? DrawSpecialStudy()
    {
        if (result.IsSingleUpgradeRun && RunPicture.Draw(runs.Worst()) is { } run) return run;
        if (result.Limitations is { } orderings) return DivergencePicture.Draw(result.Scenario, orderings);
        if (charts.Heatmap is { } map) return map;
        return result.Sets is [_] ? charts.HaltRisk.FirstOrDefault() : null;
    }

    /// <summary>A sweep over numbers. A missed bound decides, unless it leaves several sets for a named metric to rank.
    /// </summary>
    private Curves? DrawSweep()
    {
        if (!charts.Table.Columns.Any(column => column.Levels is [{ Position: not null }, ..])) return null;
        bool isRanked = result is { NamesMetric: true, HasDefaultMetric: false, Curve: null, Decision: { } decision }
            && decision.Ranking.Count(set => set.IsEligible) > 1;
        return charts.DrawCurves(ListRows()
            .OrderByDescending(row => !isRanked && row.Kind is RowKind.MissedBound)).FirstOrDefault();
    }

    /// <summary>The runs by outcome, if nodes can diverge and the Answer is about that.</summary>
    private DivergencePicture? DrawDivergence()
    {
        if (result.Divergence is not { } rates) return null;
        bool isAboutIt = result.AsksVerdict ? RankingLeaders.IsAboutDivergence(result) : HasHarm(rates);
        bool isPossible =
            HasHarm(rates) || rates.Arms.Any(arm => arm.Find(rates.MainRole) is { ByConstruction: null });
        return isAboutIt && isPossible ? DivergencePicture.Draw(result, charts.Table, runs) : null;

        static bool HasHarm(DivergenceResult rates) =>
            rates.Arms.Any(arm => arm.RunsWithDivergence.Events + arm.NodesOutsideWindow + arm.RunsHarmed > 0);
    }

    private TimeCharts? DrawOverTime()
    {
        bool hasHarm = charts.Table.Columns.Any(column => ColumnHarm.List(charts.Table, column).Any());
        bool isWhatIf = !result.AsksVerdict && result.IsDisturbed && (hasHarm || result.Sets is [_]);
        if (isWhatIf && new SampleWaits(result).Tail is { } tail
            && ChangeChart.Build(result, charts.Table, tail.Name) is { } waits) return waits;
        if (MayShow(CruiseMetrics.IsScheduleMetric) && charts.Schedule is { } schedule)
            return SchedulePicture.ErrorPanesOf(schedule);
        if (result.Subject is AnswerSubject.Metrics && MayShow(LoadObserver.AlwaysReported.Contains)
            && charts.SealingLag is { } lag) return lag;
        bool isChanged = result.Samples.Where(sample => sample.Scope.Condition is null)
            .SelectMany(sample => sample.Runs)
            .Any(run => run.Change is not null || (run.IsDisturbed && MissingPeriods.AreNeeded(result)));
        // A scenario that names a period although its runs are undisturbed is asking about their switchovers.
        bool isOfSwitchovers = !result.IsDisturbed && result.PrimaryMetrics.Any(RunPeriods.IsMetricByPeriod)
            && charts.Latency is { Conditions: [{ Bands: not [] }, ..] };
        return isOfSwitchovers || (isChanged && LatencySubject.IsAboutLatency(result)) ? charts.Latency : null;
    }

    /// <summary>A trade-off, or the first row of the table. A lone set's stages say more than its one value.</summary>
    private Chart? DrawSets()
    {
        if (result.Decision?.Outcome is DecisionOutcome.TradeOff && charts.TradeOffs is [var first, ..]) return first;
        if (charts.Table.Columns is [_] && StageBudget.IsRequested(result) && charts.Stages is { } stages)
            return stages;
        // A value under a study's assumptions needs its worst case beside it.
        IEnumerable<Row> rows = ListRows().Take(result.Robustness is null ? 1 : 2);
        return charts.Drawing.DrawIntervals(rows, only: charts.ScreenColumns) ?? (Chart?)charts.Latency;
    }

    /// <summary>The rows that the picture may show. Of the stages' gaps, that is the one which the Answer tells of: a
    /// stall also stops the later stages, and for a little longer.</summary>
    private IEnumerable<Row> ListRows()
    {
        StageStalls? origin = result.Outcomes.SelectMany(sample => sample.Stalls)
            .Where(stalls => stalls.Longest.IsIndependent).MaxBy(stalls => stalls.Longest.Seconds);
        if (origin is null) return charts.TellingRows;
        string name = StallText.NameEvent(origin.Stage, origin.IsPlanned);
        return charts.TellingRows.FirstOrDefault(row => row.Cells.Any(cell => cell.Event == name)) is { } gap
            ? charts.TellingRows.Select(row => row.Gravity == gap.Gravity ? gap : row).Distinct()
            : charts.TellingRows;
    }

    /// <summary>Whether a chart may be the main one: it draws a primary metric, or the scenario file names
    /// none.</summary>
    private bool MayShow(Func<string, bool> isDrawn) =>
        !result.NamesMetric || result.HasDefaultMetric || result.PrimaryMetrics.Any(isDrawn);
}

/// <summary>Reads runs with their timelines, which a result does not keep.</summary>
/// <param name="Worst">Gives the run on which the replay opens; null without runs.</param>
/// <param name="Play">Reads a run; null if it is not available.</param>
internal sealed record RecordedRuns(Func<PlayedRun?> Worst, Func<RunKey, PlayedRun?> Play)
{
    public static RecordedRuns None { get; } = new(() => null, _ => null);
}
