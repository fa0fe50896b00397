using System.Text;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Report.Page;
using FlowSim.Analysis.Report.Plots;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Running;

/// <summary>A folder of results: records, and per scenario what derives from them.</summary>
public sealed class ResultsFolder
{
    /// <summary>The folder that is meant if none is named.</summary>
    public const string Usual = "results";

    /// <summary>Reports of process starts. They depend on the length of a run, so a compressed scenario has none.
    /// </summary>
    private static readonly string[] OfStarts = ["grid.md", "grid.csv", "divergence.csv"];

    private readonly string root;
    private readonly Action<string> tell;
    private readonly bool hasFigures;
    private readonly RunNames names;

    /// <param name="root">The folder as its user wrote it.</param>
    /// <param name="tell">Told of every damaged record, and of reports that cannot be written.</param>
    /// <param name="hasFigures">Whether it gets figures.</param>
    /// <param name="shard">The part of a study that this process makes; null for none.</param>
    /// <exception cref="ScenarioException">The folder cannot be written to; nothing was.</exception>
    public ResultsFolder(string root, Action<string> tell, bool hasFigures, Shard? shard = null)
    {
        this.root = root;
        this.tell = tell;
        this.hasFigures = hasFigures;
        names = new RunNames(root);
        Records = RecordStore.In(root, tell, shard);
        EnsureWritable();
        NewFile.RemoveLeftovers(root, SearchOption.TopDirectoryOnly);
        NewFile.RemoveLeftovers(Path.Combine(root, RecordStore.Name), SearchOption.AllDirectories);
    }

    public RecordStore Records { get; }

    /// <summary>The CSV files that a scenario was promised.</summary>
    public Func<string, CsvFiles> FilesOf { get; init; } = _ => CsvFiles.Today;

    /// <summary>The runs of the scenario that is being reported, by its name; null for any other.</summary>
    internal Func<string, OnRecord?> RunsOf { get; init; } = _ => null;

    /// <summary>Whether a report could not be written.</summary>
    public bool HasFailed { get; private set; }

    /// <summary>Writes tables, files and figures of one scenario.</summary>
    /// <returns>The scenario's folder.</returns>
    public string Write(
        string scenarioFile, JudgedStudy judged, SummaryTable summary, IReadOnlyList<Measurement> runs) =>
        Write(scenarioFile, judged.Study.Scenario, reports =>
        {
            CsvFiles files = FilesOf(judged.Study.Scenario);
            WriteRuns(reports, files, runs);
            reports.Text("views.csv", text => files.Views(text, runs));
            reports.Page("summary.md", summary);
            WriteDivergence(reports, files, runs);
            reports.Figure("decides", () => DecidesPlot.Of(judged, runs));
            reports.Figure("view-duration", () => ScenarioPlots.ViewDuration(runs));
            reports.Figure("controller-error", () => ScenarioPlots.ControllerError(runs));
            reports.Figure("finality", () => ScenarioPlots.Finality(runs));
        });

    /// <summary>Writes what a comparison of one scenario came to.</summary>
    /// <returns>The scenario's folder.</returns>
    public string Write(string scenarioFile, JudgedStudy judged, SummaryTable table, Func<Picture> differences,
        IReadOnlyList<Measurement> runs) =>
        Write(scenarioFile, judged.Study.Scenario, reports =>
        {
            reports.Page("compare.md", table);
            reports.Text("compare.csv", text => FilesOf(judged.Study.Scenario).Compare(text, judged, runs));
            reports.Figure("decides", () => DecidesPlot.Of(judged, runs));
            WriteDivergence(reports, FilesOf(judged.Study.Scenario), RunsOf(judged.Study.Scenario)?.Measured ?? []);
            reports.Figure("compare", differences);
        });

    /// <summary>Writes what conditions cost, and which sets keep to the limits.</summary>
    /// <returns>The scenario's folder.</returns>
    public string Write(string scenarioFile, IReadOnlyList<CostStudy> costs, Shortlist? shortlist) =>
        Write(scenarioFile, costs[0].Scenario, reports =>
        {
            reports.Page("conditions.md", [.. costs.Select(cost => CostTable.Of(cost, shortlist, isShort: false))]);
            reports.Text("conditions.csv", text => CostTable.WriteCsv(text, costs));
        });

    /// <summary>Writes what an answer hangs on.</summary>
    /// <returns>The scenario's folder.</returns>
    public string Write(string scenarioFile, SensitivityStudy study, SummaryTable table) =>
        Write(scenarioFile, study.Scenario, reports =>
        {
            reports.Page("sensitivity.md", table);
            reports.Text("sensitivity.csv", text => SensitivityCsv.Write(text, study));
        });

    /// <summary>Writes the sets in all worlds.</summary>
    /// <returns>The scenario's folder.</returns>
    public string Write(string scenarioFile, RobustnessStudy study, SummaryTable sets) =>
        Write(scenarioFile, study.Scenario, reports =>
        {
            reports.Page("robustness.md", sets, RobustnessTable.OfWorlds(study));
            reports.Text("robustness.csv", text => RobustnessTable.WriteCsv(text, study));
        });

    /// <summary>Writes result.json.</summary>
    /// <returns>The scenario's folder.</returns>
    internal string Write(string scenarioFile, ScenarioResult result) =>
        Write(scenarioFile, result.Scenario, reports => reports.Bytes("result.json", Encoding.UTF8.GetBytes(
            ResultJson.Of(new FileResult(Path.GetFileName(scenarioFile), Build.Name, [result])))));

    /// <summary>Writes the reports of a study with a rare cause.</summary>
    /// <returns>The scenario's folder.</returns>
    internal string Write(string scenarioFile, ScenarioResult risks, IReadOnlyList<Measurement> runs) =>
        Write(scenarioFile, risks.Scenario, reports =>
        {
            WriteRuns(reports, FilesOf(risks.Scenario), runs);
            RareCauseEvaluation.Write(reports, risks);
        });

    /// <summary>Replaces a Markdown report by the statement of a result that has no runs.</summary>
    internal void WriteStatement(string scenarioFile, ScenarioResult result, string name) =>
        Write(scenarioFile, result.Scenario, reports =>
            reports.Text(name, text => text.Write(StatementWriter.Markdown(ResultText.Of(result, isShort: false)))));

    /// <summary>Writes an audit.</summary>
    /// <returns>The scenario's folder.</returns>
    public string Write(string scenarioFile, string scenario, SummaryTable audit) =>
        Write(scenarioFile, scenario, reports => reports.Page("audit.md", audit));

    /// <summary>Writes what a map came to.</summary>
    /// <returns>The scenario's folder.</returns>
    public string Write(string scenarioFile, MapStudy map, SummaryTable table, IReadOnlyList<Measurement> runs) =>
        Write(scenarioFile, map.Scenario, reports =>
        {
            CsvFiles files = FilesOf(map.Scenario);
            WriteRuns(reports, files, runs);
            reports.Text("map.csv", text => files.Map(text, map));
            reports.Page("map.md", table);
            WriteDivergence(reports, files, runs);
            reports.Figure("map", () => new HeatMap(map));
        });

    /// <summary>Writes what a grid came to.</summary>
    /// <returns>The scenario's folder.</returns>
    public string Write(
        string scenarioFile, GridStudy grid, IReadOnlyList<SummaryTable> tables, IReadOnlyList<Measurement> runs) =>
        Write(scenarioFile, grid.Scenario, reports =>
        {
            CsvFiles files = FilesOf(grid.Scenario);
            WriteRuns(reports, files, runs);
            reports.Text("scoreboard.csv", text => files.Scores(text, grid));
            if (reports.Compression is null)
            {
                reports.Text("grid.csv", text => files.Cells(text, grid));
                reports.Page("grid.md", tables);
            }

            WriteDivergence(reports, files, runs);
        });

    /// <summary>Writes the page of a scenario file beside the folder of its reports, and all figures as a table.
    /// </summary>
    /// <returns>The page.</returns>
    public string Write(string scenarioFile, PageReport report)
    {
        string name = Path.GetFileName(scenarioFile);
        ReportPlace place = PlaceOf(scenarioFile);
        string page = $"{place.Own}.html";
        string before = File.Exists(page) ? File.ReadAllText(page) : "";
        Attempt(page, stream => ResultPage.Write(stream, name, Build.Name, report.Beside(PageBlock.In(before)),
            report.News));
        if (report.Judged.Count > 0)
        {
            Attempt(Path.ChangeExtension(page, "csv"), stream =>
            {
                using ReportText text = new(stream, name, Build.Name);
                ValuesCsv.Write(text, report.Judged);
            });
        }

        place.Publish("");
        return $"{place.Newest}.html";
    }

    /// <summary>Writes a sheet of a scenario file beside its reports, as a page and as Markdown.</summary>
    /// <param name="scenarioFile">The scenario file.</param>
    /// <param name="sheet">The sheet.</param>
    /// <param name="name">What its files are called.</param>
    /// <returns>The page.</returns>
    public string Write(string scenarioFile, Sheet sheet, string name)
    {
        ReportPlace place = PlaceOf(scenarioFile);
        string page = Path.Combine(place.Own, $"{name}.html");
        Attempt(page, stream => SheetHtml.Write(stream, sheet));
        Attempt(Path.ChangeExtension(page, "md"), stream =>
        {
            using StreamWriter text = new(stream, new UTF8Encoding(false), leaveOpen: true);
            SheetText.Write(text, sheet);
        });
        place.Publish(".");
        return Path.Combine(place.Newest, $"{name}.html");
    }

    /// <summary>Writes a file into the folder of a scenario file.</summary>
    public void Write(string scenarioFile, string name, Action<Stream> write)
    {
        ReportPlace place = PlaceOf(scenarioFile);
        Attempt(Path.Combine(place.Own, name), write);
        place.Publish(".");
    }

    /// <summary>The folder that a scenario file has for itself.</summary>
    public string FolderOf(string scenarioFile) => PlaceOf(scenarioFile).Own;

    private ReportPlace PlaceOf(string scenarioFile) => ReportPlace.Of(root, scenarioFile, tell);

    private void Attempt(string path, Action<Stream> write)
    {
        try
        {
            NewFile.Replace(path, write);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            Fail($"{path}: not written ({InputFile.Reason(e, path, path)})");
        }
    }

    private string Write(string scenarioFile, string scenario, Action<ReportFolder> write)
    {
        try
        {
            ReportPlace place = PlaceOf(scenarioFile);
            string folder = Path.Combine(place.Own, scenario);
            Directory.CreateDirectory(folder);
            NewFile.RemoveLeftovers(folder, SearchOption.TopDirectoryOnly);
            ReportFolder reports = new(folder, Path.GetFileName(scenarioFile), scenario, hasFigures)
            {
                Compression = RunsOf(scenario)?.Scenario.Compression,
            };
            write(reports);
            foreach (string warning in reports.Warnings) tell(warning);
            HasFailed |= reports.HasFailed;
            place.Publish(scenario);
            return Path.Combine(place.Newest, scenario);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            Fail($"{root}: the reports of {scenario} were not written ({InputFile.Reason(e, root, root)})");
            return root;
        }
    }

    private void Fail(string what)
    {
        HasFailed = true;
        tell(what);
    }

    /// <summary>The folder that a scenario file has from earlier calls; null for none.</summary>
    public static string? Find(string root, string scenarioFile) => ReportPlace.Find(root, scenarioFile)?.Own;

    private void WriteRuns(ReportFolder reports, CsvFiles files, IReadOnlyList<Measurement> runs)
    {
        names.Keep(reports.PathOf("runs.csv"));
        reports.Text("runs.csv", text => files.Runs(text, runs));
    }

    /// <remarks>The files of starts only where processes started again, or first ones were exposed.</remarks>
    private void WriteDivergence(ReportFolder reports, CsvFiles files, IReadOnlyList<Measurement> runs)
    {
        SummaryTable[] tables = reports.Compression is null && RatesTable.Of(runs) is { } starts ? [starts] : [];
        foreach (string name in reports.Compression is null ? [] : OfStarts) File.Delete(reports.PathOf(name));
        RareCauseEvaluation.DeleteReports(reports);
        if (tables.Length > 0) reports.Text("divergence.csv", text => files.Divergence(text, runs));
        if (runs.Count > 0 && RunsOf(runs[0].Key.Scenario) is { Divergence: { } result } on)
        {
            tables = [.. DivergenceTable.Details(result), .. on.IsStudy ? [] : tables.Select(DivergenceTable.OfStarts)];
            tables[0] = tables[0] with
            {
                Title = StatementWriter.Markdown(
                    ResultText.Of(Evaluation.Frame(on, StudyKind.Divergence), isShort: false)) + tables[0].Title,
            };
            reports.Text("divergence-cases.csv", text => DivergenceCasesCsv.Write(text, result));
            reports.Text("divergence-rates.csv", text => DivergenceRatesCsv.Write(text, result));
            reports.Text(DivergenceRatesCsv.GroupsFile, text => DivergenceRatesCsv.WriteGroups(text, result));
            if (ImpactCsv.HasRows(result)) reports.Text("rollout-impact.csv", text => ImpactCsv.Write(text, result));
            else File.Delete(reports.PathOf("rollout-impact.csv"));
            reports.Figure("divergence", () => new DivergencePlot(result));
        }

        if (tables.Length > 0) reports.Page("divergence.md", tables);
    }

    private void EnsureWritable()
    {
        if (root.Length == 0) throw new ScenarioException("--out is empty; choose a folder");
        string probe = NewFile.Beside(Path.Combine(root, "probe"));
        try
        {
            Directory.CreateDirectory(root);
            File.WriteAllBytes(probe, []);
            File.Delete(probe);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new ScenarioException($"{root}: results cannot be written there "
                + $"({InputFile.Reason(e, root, root)}); choose another folder with --out");
        }
    }
}
