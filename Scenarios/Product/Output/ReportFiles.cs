using System.Text;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;

namespace FlowSim.Scenarios.Running;

/// <summary>The exporters that write into the folder of a scenario, one for each format.</summary>
internal static class ReportFiles
{
    /// <summary>
    /// The reports that count process starts. The counts depend on run length, so these reports are omitted under time
    /// compression.
    /// </summary>
    private static readonly string[] OfStarts = ["grid.md", "grid.csv", "divergence.csv"];

    /// <summary>
    /// The reports that assume a random sample of seeds. A <c>rare-cause</c> study selects its seeds, so it deletes
    /// these reports.
    /// </summary>
    private static readonly string[] Unweighted =
    [
        .. OfStarts, "scoreboard.csv", "divergence-rates.csv", ImpactCsv.File, DivergenceRatesCsv.GroupsFile,
        ArmsCsv.File,
    ];

    public static IReadOnlyList<Action<ScenarioOutcome, ReportFolder>> All { get; } =
        [Json, Markdown, Csv, FigureFiles.Write];

    public static void Json(ScenarioOutcome outcome, ReportFolder reports)
    {
        // The JSON writer composes any Answer that needs no story.
        ScenarioResult result = outcome.Result;
        FileResult file = new(reports.Source, reports.Program, [result]) { SelectedStatus = result.SelectedStatus };
        reports.Bytes("result.json", Encoding.UTF8.GetBytes(ResultJson.Of(file)));
    }

    public static void Markdown(ScenarioOutcome outcome, ReportFolder reports)
    {
        ComparedInputs.DeleteStale(outcome, reports);
        string head = outcome.Tables is null ? HeadOf(outcome.Result, outcome) + ComparedInputs.Mark(outcome) : "";
        // Without runs, overwrite any earlier report with just the summary statement.
        if (outcome.Runs.Count == 0 && outcome.Tables is null)
        {
            reports.Text(outcome.ReportFile, text => text.Write(head));
            return;
        }

        if (outcome.Report is not ReportKind.Grid)
            reports.Page(outcome.ReportFile, head, outcome.Tables ?? TablesOf(outcome));
        if (outcome.IsOfVariants || outcome.Report is ReportKind.Divergence) return;
        if (outcome.Grid is { } grid && reports.Compression is null)
            reports.Page("grid.md", head, outcome.Tables ?? [.. GridTables.Of(grid).Select(outcome.On!.WithLength)]);
        reports.Results = [outcome.Result];
        Conditions(outcome.Costs, outcome.Judged?.Shortlist, reports);
        SummaryTable[] starts = StartsOf(outcome, reports) is { } table ? [table] : [];
        if (outcome.Rates.Result is { Divergence: { } rates } result)
            reports.Page("divergence.md", HeadOf(result, outcome), [.. DivergenceTable.Details(rates),
                .. outcome.On!.IsStudy ? [] : starts.Select(DivergenceTable.OfStarts)]);
        else if (starts.Length > 0) reports.Page("divergence.md", starts);
    }

    /// <summary>Writes conditions.md and conditions.csv, if there are conditions or limits.</summary>
    public static void Conditions(IReadOnlyList<CostStudy> costs, Shortlist? shortlist, ReportFolder reports)
    {
        if (costs.Count == 0) return;
        reports.Page("conditions.md", [.. costs.Select(cost => CostTable.Of(cost, shortlist, isShort: false))]);
        reports.Text("conditions.csv", text => CostTable.WriteCsv(text, costs));
    }

    /// <summary>Writes the tables that every kind of outcome has, if it has rows for them.</summary>
    public static void TidyTables(ScenarioOutcome outcome, ReportFolder reports)
    {
        reports.Results = [outcome.Result];
        IReadOnlyList<RunRow> rows = RunRows.Of(outcome);
        if (rows.Count > 0) reports.Text(AllRunsCsv.File, text => AllRunsCsv.Write(text, rows));
        else reports.Delete(AllRunsCsv.File);
        if (EstimatesCsv.HasRows(outcome.Result))
            reports.Text(EstimatesCsv.File, text => EstimatesCsv.Write(text, outcome.Result, rows));
        else reports.Delete(EstimatesCsv.File);
        if (LatencyStagesCsv.Rows(outcome.Result).Any())
            reports.Text(LatencyStagesCsv.File, text => LatencyStagesCsv.Write(text, outcome.Result));
        else reports.Delete(LatencyStagesCsv.File);
    }

    public static void Csv(ScenarioOutcome outcome, ReportFolder reports)
    {
        (CsvFiles files, IReadOnlyList<Measurement> runs) = (reports.Csv, outcome.Runs);
        TidyTables(outcome, reports);
        if (outcome.Sensitivity is { } varied)
            reports.Text("sensitivity.csv", text => SensitivityCsv.Write(text, varied));
        if (outcome.Robustness is { } tested)
            reports.Text("robustness.csv", text => RobustnessTable.WriteCsv(text, tested));
        if (runs.Count == 0 || outcome.IsOfVariants) return;
        // Include the runs of conditions that have a probability, so that readers can recompute the expected downtime.
        if (outcome.HasRunsFile)
            reports.Text("runs.csv", text => files.Runs(text, [.. runs, .. outcome.On?.RunsWithChance ?? []]));
        if (outcome.Result.HaltRisk?.Estimated is [_, ..])
            reports.Text(HaltRiskSweep.File, text => HaltRiskSweep.Write(text, outcome.Result));
        else reports.Delete(HaltRiskSweep.File);
        if (outcome.Result.RareCause is { } risks)
        {
            reports.Text(RareCauseCsv.RisksFile, text => RareCauseCsv.WriteRisks(text, risks));
            reports.Text(RareCauseCsv.RunsFile, text => RareCauseCsv.WriteRuns(text, risks));
            reports.Text("divergence-cases.csv", text => RareCauseCsv.WriteCases(text, risks));
            reports.Delete(Unweighted);
            return;
        }

        reports.Delete([RareCauseCsv.RisksFile, RareCauseCsv.RunsFile, .. reports.Compression is null ? [] : OfStarts]);
        if (outcome.Report is ReportKind.Summary) reports.Text("views.csv", text => files.Views(text, runs));
        // Also write compare.csv for another build's runs, because the 'compare' command cannot read those runs.
        // Its verdicts are against one baseline, which a curve lacks.
        if (outcome is ({ Report: ReportKind.Compare } or { On: null, Tables: null, Result.Sets.Count: > 1 })
            and { Judged: { } judged, Result.Curve: not { IsRanked: false } })
            reports.Text("compare.csv", text => files.Compare(text, judged, runs));
        if (outcome.Result.Arms.Count > 0) reports.Text(ArmsCsv.File, text => ArmsCsv.Write(text, outcome.Result));
        if (outcome.Result.Limitations is not null)
            reports.Text(OrderingsCsv.File, text => OrderingsCsv.Write(text, outcome.Result));
        if (outcome.Map is { } map) reports.Text("map.csv", text => files.Map(text, map));
        if (outcome.Grid is { } grid)
        {
            reports.Text("scoreboard.csv", text => files.Scores(text, grid));
            if (reports.Compression is null) reports.Text("grid.csv", text => files.Cells(text, grid));
        }

        if (StartsOf(outcome, reports) is not null)
            reports.Text("divergence.csv", text => files.Divergence(text, outcome.Rates.Runs));
        if (ImpactCsv.HasRows(outcome.Result))
            reports.Text(ImpactCsv.File, text => ImpactCsv.Write(text, outcome.Result));
        else reports.Delete(ImpactCsv.File);
        if (outcome.Rates.Result?.Divergence is not { } rates) return;
        reports.Text("divergence-cases.csv", text => DivergenceCasesCsv.Write(text, rates));
        reports.Text("divergence-rates.csv", text => DivergenceRatesCsv.Write(text, rates));
        reports.Text(DivergenceRatesCsv.GroupsFile, text => DivergenceRatesCsv.WriteGroups(text, rates));
    }

    /// <summary>The table of all metrics that some set measured.</summary>
    public static SummaryTable TableOf(JudgedStudy judged) =>
        judged.Study.Sets.Count == 1 || judged.Committees.Count > 0 ? SummaryTable.Of(judged.Study)
        : CompareTable.Of(judged, Listed(judged).Contains);

    public static HashSet<MetricDefinition> Listed(JudgedStudy judged) =>
        [.. judged.Study.Metrics.Where(SummaryTable.IsListed).Select(comparison => comparison.Metric),
            .. judged.Metrics.Select(one => one.Metric).Where(metric => RunPeriods.Has(metric.Name))];

    private static string HeadOf(ScenarioResult result, ScenarioOutcome outcome) => StatementWriter.Markdown(
        ResultText.Of(result, new AnswerContext { Story = result.Runs == 1 ? outcome.Story : null }));

    private static SummaryTable? StartsOf(ScenarioOutcome outcome, ReportFolder reports) =>
        reports.Compression is null && outcome.Result.Limitations is null ? RatesTable.Of(outcome.Rates.Runs) : null;

    private static SummaryTable[] TablesOf(ScenarioOutcome outcome) => outcome.Result.Subject switch
    {
        AnswerSubject.Map => [outcome.On!.WithLength(MapTable.Of(outcome.Map!))],
        AnswerSubject.Sensitivity =>
            [SummaryTable.Of(outcome.Judged!.Study) with { Title = "All metrics under the assumed model" }],
        AnswerSubject.Robustness =>
        [
            SummaryTable.Of(outcome.Judged!.Study) with
            {
                Title = "All metrics in the base case, under the assumed model",
            },
            RobustnessTable.OfWorlds(outcome.Robustness!),
        ],
        _ when outcome.Result.Curve is not null => [outcome.On!.WithLength(SummaryTable.Of(outcome.Judged!.Study))],
        _ => outcome.Judged is { } judged ? [outcome.On!.WithLength(TableOf(judged))] : [],
    };
}
