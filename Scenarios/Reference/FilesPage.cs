using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Regression;

namespace FlowSim.Scenarios.Reference;

/// <summary>The reference page of the CSV columns and JSON fields in a results folder. It has a section per file, whose
/// table comes from that file's column definitions or <see cref="DescriptionAttribute"/>s.</summary>
internal static class FilesPage
{
    public static string Text()
    {
        Page page = new("CSV and JSON files", """
            The columns of the files in `results/`. Points in time count from the start of the run. Each file also has
            `file` and `program`, which name the scenario file and the build. Select columns by name, as their order can
            change between releases. Tables of estimates have [`qualifiers`](../statistics.md#numbers),
            separated by spaces, and those of a row's difference (`difference-qualifiers`). In a sweep, a scenario's
            tables of estimates also have a column for each factor. If a fault ends within the runs, `run-length` gives
            the seconds that each latency covers. If a percentile reads ["never"](load-rules.md#losses-in-answers),
            `never-share` gives the share that was refused or lost. Reports on another build's runs may have
            [`not-stored`](../compatibility.md#open-an-earlier-releases-results). See also
            [Use the data](../read-results.md#use-the-data).
            """);
        page.Heading("The files of a scenario");
        page.Paragraph("In `results/FILE/SCENARIO/`, a command writes those of its files that apply to the study, and "
            + "[removes the others](reports.md#outdated-reports).");
        page.Table(["command", "its files"],
        [
            .. from command in (ReportingCommands[])[ReportingCommands.Run, ReportingCommands.Compare,
                   ReportingCommands.Sensitivity, ReportingCommands.Robustness]
               let names = ReportFiles.NamesOf(command).Where(name => Path.GetExtension(name) is not ".svg")
               select (string[])[$"`{command.ToString().ToLowerInvariant()}`", $"`{string.Join("`, `", names)}`"],
        ]);
        page.Paragraph("Each PNG file comes with an SVG file.");
        // A column that many files have is described once, in a section of its own.
        SharedRows sharedColumns = new(page, "Shared columns", minUses: 5);
        sharedColumns
            .AddSharedSection("column or field", "A file has these if the line below its own table names them.");
        AddCsv(AllRunsCsv.File, """
            The table to use: one row per run, under every condition and model variant. All numbers are plain, in
            seconds and in shares from 0 to 1. A column that is empty in every row is left out. Under time compression,
            factors and `finalization-stall` are real times, and the other metrics are simulated ones.
            """, [.. AllRunsCsv.LeadingColumns, .. AllRunsCsv.RunColumns, .. AllRunsCsv.ExposureColumns,
                .. AllRunsCsv.TrailingColumns([]),
                .. PeriodColumns.SettlingColumns]);
        page.Paragraph("These columns depend on the scenario:");
        page.Table(["columns", "meaning"],
        [
            ["a factor, such as `backup-age`", "One for each swept or tuned key, and each axis of a map or grid. "
                + "If only some levels are numbers, `FACTOR-text` has all of them as written. A factor that is named "
                + "like another column gets the prefix `factor-`."],
            ["`strategy`, `series`", "In an upgrade study, the strategy, and the set's name without its factors."],
            ["`ROLE-nodes`, `ROLE-nodes-diverged`", "The nodes of a role, and those that diverged in the window. "
                + "Without an upgrade, only a count that differs between sets or conditions has a column."],
            ["`ROLE-CASES`, `ROLE-CASES-diverged`, `ROLE-CASES-censored`", "The [cases](../divergence.md#cases) that "
                + "a rate counts, those that diverged, and those that still might have. `CASES` is "
                + Strings.Joined(RateMetrics.OfExecutionNodes.Select(rate => $"`{rate.Column}`"), "or")
                + ". Cases of one image and state, such as `restores-new-image-old-state`, have columns if any "
                + "diverged, or if the scenario names their rate. A rate is the sum of the second column over the sum "
                + "of the first. With censored cases it is a "
                + "lower bound. Cells of a grid that share their runs have the counts only once."],
            ["`symptom-KIND`", "1 if the run has the [symptom](../read-results.md#symptoms), even if a graver one "
                + "explains it. `symptom-off-schedule` is empty if the schedule could not be judged."],
            ["a metric, such as `finality-p50`", "One for each [metric](metrics.md) that any run measured, and "
                + "for `off-schedule` and `schedule-drift`."],
        ]);
        AddCsv(EstimatesCsv.File, "One row per set, condition and metric, with the confidence interval that reports "
            + "print. It has the answer's metrics, the share of runs with each symptom, the execution nodes' "
            + "[exposure and risk](../divergence.md#exposure-and-risk) and [rates](../divergence.md#cases), and every "
            + "other rate that has a divergence. "
            + "The factors follow `set`, as in `all-runs.csv`.",
            [.. EstimatesCsv.LeadingColumns, .. EstimatesCsv.TrailingColumns]);
        page.Paragraph("Every other estimate in an answer's table follows under a name of its own:");
        page.Table(["metric", "meaning"],
        [
            ["`METRIC:absolute`", "The median absolute value, by which sets are compared if the ideal is 0, as in "
                + "`epoch-end-error:absolute`."],
            ["`METRIC:vs-baseline`", "The paired difference from the baseline, of absolute values if the ideal is 0."],
            ["`METRIC:mean`", "The mean, where outliers move it away from the median."],
            ["`METRIC:runs-with-any`", "The share of runs with a value above 0."],
            ["`METRIC:min`, `METRIC:max`", "With late operators or a phase, the smallest and largest value of a run."],
            ["`schedule-drift:pooled`", "The drift of all runs together, if they are off schedule."],
            ["`METRIC:KIND`", "Exposure and risk by kind of start, such as `restore`, and for `other` starts."],
            ["`METRIC:calculated`", "The mean calculated risk of a rate's cases, if exposure ends without a bug."],
            ["`MEASURE:before`, `:during`, `:peak`, `:after`, `:change`", "The values of `rollout-impact.csv`."],
            ["`METRIC:PERIOD:vs-before`", "With a slower release, a latency's change from before the rollout, paired "
                + "by run."],
            ["`METRIC:as-written`", "The halt risk and downtime of a single set at the study's share of chunks."],
            ["`METRIC:at-SHARE`, `critical-chunks:cap`", "The halt risk and downtime by share of changed chunks, and "
                + "the most critical chunks that their intervals allow a run."],
            ["`rule-rollout:OUTCOME`", "The runs with a `dispute`, `divergence`, `stall` or `halt`."],
            ["`diverged-execution-share:from-schedule`", "The estimate without runs. `:INPUT=VALUE` follows for a "
                + "varied input."],
            ["`METRIC:within-limits`", "The runs of a map's cell that meet its limits."],
            ["`criterion:NAME`", "The seeds that meet a grid's criterion. `set` is the strategy."],
            ["`METRIC:as-assumed`, `METRIC:VARIANT`, `METRIC:VARIANT:shift`", "The values and paired shifts of "
                + "`sensitivity`. With several sets, they follow `METRIC:vs-baseline`."],
            ["`METRIC:worst-case`, `METRIC:worst-case:halted`, `cases-lost`", "The results of `robustness`."],
            ["`orderings:unsafe`, `orderings:stuck`, `METRIC:as-planned`", "The shares of all orderings, and the "
                + "pause of execution. `set` is the mechanism."],
            ["`risk:OUTCOME:STRATUM`", "The only rows with a [rare cause](../rare-causes.md). The value is the "
                + "weighted risk per upgrade, but `events` and `total` count runs without weights."],
        ]);
        AddCsv("FILE.csv",
            "Next to the scenario file's HTML report: one row per run and metric, for all scenarios that "
            + "the last `run` or `compare` compared. Maps and grids have their own files.", ValuesCsv.Columns);
        AddCsv("runs.csv", "One row per run, of the base case and of each condition with a `chance`.",
            RunsCsv.LeadingColumns);
        page.Paragraph("Then a column for each [metric](metrics.md), with its unit in brackets.");
        AddCsv(LatencyStagesCsv.File, "One row per run with transactions and stage of its "
            + "[latency budget](../load.md#where-the-time-to-seal-goes). A run's means add up to its mean time to "
            + "seal.",
            LatencyStagesCsv.Columns);
        page.Paragraph("Each stage begins where the previous one ends:");
        page.Table(["stage", "kind", "its end"], [.. StageText.All.Select(stage => (string[])
            [$"`{stage.Name}`", stage.KindName, stage.End])]);
        AddCsv("views.csv", "One row per run and view; a sample of the views in runs of over 20,000.",
            ViewsCsv.Columns);
        AddCsv("divergence-cases.csv", "One row per [case](../divergence.md#cases) of a scenario with an upgrade.",
            DivergenceCasesCsv.Columns);
        AddCsv(ArmsCsv.File, "One row per arm, condition and metric of an upgrade study. A column for each factor of "
            + "a sweep follows `verdict`, with durations in seconds and shares from 0 to 1.",
            [.. ArmsCsv.Columns, .. ArmsCsv.DowntimeColumns]);
        AddCsv(HaltRiskSweep.File, "The estimates from critical chunks, by share of changed chunks.",
            HaltRiskSweep.Columns);
        AddCsv(OrderingsCsv.File, "One row per mechanism and [ordering](../rare-causes.md#orderings).",
            OrderingsCsv.Columns);
        AddCsv("divergence-rates.csv", "One row per divergence rate.", DivergenceRatesCsv.Columns);
        AddCsv(DivergenceRatesCsv.GroupsFile,
            "The rates of restarts, restores, copies and joins by image and state. It "
            + "has the columns of `divergence-rates.csv`, and then these.", DivergenceRatesCsv.GroupColumns);
        AddCsv(RareCauseCsv.RisksFile, "One row per strategy, stratum and outcome of a study with a "
            + "[rare cause](../rare-causes.md).", RareCauseCsv.RiskColumns);
        AddCsv(RareCauseCsv.RunsFile, "One row per run of such a study.", RareCauseCsv.RunColumns);
        AddCsv(ImpactCsv.File, "The [latency before, during and after](upgrade-rules.md#latency-around-a-change) an "
            + "upgrade or a live change.", ImpactCsv.Columns);
        AddCsv("divergence.csv", "One row per process start. First starts are omitted unless the node executed a block "
            + "with the wrong rules or diverged. See the [classes](metrics.md#classes-of-starts).",
            DivergenceCsv.Columns);
        AddCsv("compare.csv", "One row per metric and parameter set.", CompareCsv.Columns);
        AddCsv("conditions.csv", "One row per primary metric, parameter set and condition.", CostTable.Columns);
        AddCsv("robustness.csv", "One row per parameter set and model variant.", RobustnessTable.Columns);
        AddCsv("sensitivity.csv", "One row per answer and model variant.", SensitivityCsv.Columns);
        AddCsv("map.csv", "One row per cell.", MapTable.Columns);
        AddCsv("grid.csv", "One row per cell. Each share and mean is followed by its 95 % confidence interval "
            + "(`-low95`, `-high95`) and its number of runs (`-n`).", GridCsv.CellColumns);
        AddCsv("scoreboard.csv", "One row per criterion and strategy.", GridCsv.ScoreColumns);
        page.Heading(CheckReports.Json);
        page.Paragraph("The result of the last [`flowsim check`](../run-nightly.md).");
        AddJsonFields(typeof(CheckJson));
        page.Paragraph("Each of `runs`:");
        AddJsonFields(typeof(CheckJson.Run));
        page.Paragraph("Each of `moved`:");
        AddJsonFields(typeof(CheckJson.Figure));
        page.Paragraph("Each of `safety`:");
        AddJsonFields(typeof(CheckJson.Count));
        page.Paragraph("Each of `newSeeds`:");
        AddJsonFields(typeof(CheckJson.NewSeed));
        page.Paragraph("Each of `pooled`:");
        AddJsonFields(typeof(CheckJson.Rate));
        page.Paragraph("Each of `findings`:");
        AddJsonFields(typeof(CheckJson.Warned));
        page.Paragraph(
            "The list `bounds` has each [expectation and limit](../statistics.md#bounds) in each set, accepted "
            + "or not:");
        AddJsonFields(typeof(CheckJson.Judged));
        page.Heading("history/DATE.json");
        page.Paragraph("One night in the [history of checks](../run-nightly.md#try-new-seeds).");
        AddJsonFields(typeof(HistoryEntry));
        page.Paragraph("Each of `scenarios`:");
        AddJsonFields(typeof(HistoryEntry.Checked));
        page.Paragraph("Each of `sets`:");
        AddJsonFields(typeof(HistoryEntry.OfSet));
        page.Paragraph("Each of a set's `newSeeds`:");
        AddJsonFields(typeof(HistoryEntry.Run));
        return page.ToString();

        // Internal properties are listed too if they have a description: they are in the file, but not in the C# API.
        void AddJsonFields([DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicProperties
            | DynamicallyAccessedMemberTypes.NonPublicProperties)] Type type) =>
            sharedColumns.AddTable("field", type
            .GetProperties(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
            .Where(field => field.GetMethod!.IsPublic || field.IsDefined(typeof(DescriptionAttribute)))
            .Select(field => (JsonNamingPolicy.CamelCase.ConvertName(field.Name),
                field.GetCustomAttribute<DescriptionAttribute>()!.Description)));

        void AddCsv<TRow>(string file, string description, IReadOnlyList<Column<TRow>> columns)
        {
            page.Heading(file);
            page.Paragraph(description);
            sharedColumns.AddTable("column",
                columns.Where(column => column.Meaning.Length > 0).Select(column => (column.Name, column.Meaning)));
        }
    }
}
