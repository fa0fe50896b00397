using System.Text;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Report.Page;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Running;

/// <summary>A folder of results: records, and per scenario what derives from them.</summary>
public sealed partial class ResultsFolder
{
    /// <summary>The folder that is meant if none is named.</summary>
    public const string Usual = "results";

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

    /// <summary>Whether a report could not be written.</summary>
    public bool HasFailed { get; private set; }

    /// <summary>Has some exporters write an outcome.</summary>
    /// <returns>The scenario's folder.</returns>
    internal string Write(string scenarioFile, ScenarioOutcome outcome,
        params IReadOnlyList<Action<ScenarioOutcome, ReportFolder>> exporters) =>
        Write(scenarioFile, outcome.Result.Scenario, reports =>
        {
            if (outcome.HasRunsFile) names.Keep(reports.PathOf("runs.csv"));
            foreach (Action<ScenarioOutcome, ReportFolder> export in exporters) export(outcome, reports);
        }, outcome.On?.Scenario);

    /// <summary>Writes an audit.</summary>
    /// <returns>The scenario's folder.</returns>
    public string Write(string scenarioFile, string scenario, SummaryTable audit) =>
        Write(scenarioFile, scenario, reports => reports.Page("audit.md", audit));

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
                using ReportText text = new(stream, name, Build.Name)
                {
                    Results = [.. report.EarlierResults, .. report.Results],
                };
                ValuesCsv.Write(text, [.. report.Earlier, .. report.Judged]);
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

    private string Write(string scenarioFile, string scenario, Action<ReportFolder> write, Scenario? planned = null)
    {
        try
        {
            ReportPlace place = PlaceOf(scenarioFile);
            string name = FileNames.FolderOf(scenario);
            string folder = Path.Combine(place.Own, name);
            Directory.CreateDirectory(folder);
            NewFile.RemoveLeftovers(folder, SearchOption.TopDirectoryOnly);
            ReportFolder reports = new(folder, Path.GetFileName(scenarioFile), scenario, hasFigures)
            {
                Compression = planned?.Compression,
                Csv = planned?.Format.CsvFiles(planned) ?? FilesOf(scenario),
            };
            write(reports);
            foreach (string warning in reports.Warnings) tell(warning);
            HasFailed |= reports.HasFailed;
            place.Publish(name);
            return Path.Combine(place.Newest, name);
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
        FailedWrites.Note();
        tell(what);
    }

    /// <summary>The folder that a scenario file has from earlier calls; null for none.</summary>
    public static string? Find(string root, string scenarioFile) => ReportPlace.Find(root, scenarioFile)?.Own;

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
