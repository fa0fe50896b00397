using System.Text;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Output;

/// <summary>A results folder: the run cache and each scenario's reports.</summary>
/// <remarks>Each scenario file has a report folder, such as <c>results/nightly</c>, with a subfolder per scenario; the
/// HTML report and a CSV file lie next to it. Files are written to the scenario file's own folder
/// (<c>ReportPlace.Own</c>), and then published to the fixed path for the newest reports (<c>Newest</c>). The two
/// differ only if several scenario files have the same name. To reserve a file is to check, before simulating, that
/// FlowSim may replace it.</remarks>
internal sealed class ResultsFolder
{
    /// <summary>The default for <c>--out</c>.</summary>
    public const string Default = "results";

    internal const string AuditFile = "audit.md";

    /// <summary>All files that any command writes into a scenario's folder.</summary>
    private static readonly string[] ScenarioReports = [AuditFile, .. ReportFiles.NamesOf(ReportingCommands.Every)];

    private readonly string root;
    private readonly Action<string> warn;
    private readonly bool hasFigures;
    private readonly RunNames runNames;
    private readonly Dictionary<(SourceFiles Files, string Scenario), string> inputsHashes = [];

    /// <summary>The outdated reports that were removed, by scenario file and the name of the scenario's folder.
    /// </summary>
    private readonly HashSet<(string File, string Folder, string Report)> removedReports = [];

    /// <summary>Opens a results folder.</summary>
    /// <param name="root">The path as the user gave it.</param>
    /// <param name="report">Receives warnings about damaged records and failed writes.</param>
    /// <param name="hasFigures">Whether plots are written.</param>
    /// <param name="shard">The shard that this process simulates; null for none.</param>
    /// <exception cref="ScenarioException">The folder is not writable; nothing was written.</exception>
    public ResultsFolder(string root, Action<string> report, bool hasFigures, Shard? shard = null)
    {
        this.root = root;
        this.warn = report;
        this.hasFigures = hasFigures;
        runNames = new RunNames(root);
        Records = RecordStore.In(root, report, shard);
        EnsureWritable();
        NewFile.RemoveLeftovers(root, SearchOption.TopDirectoryOnly);
        NewFile.RemoveLeftovers(Path.Combine(root, RecordStore.FolderName), SearchOption.AllDirectories);
    }

    public RecordStore Records { get; }

    /// <summary>Whether a report could not be written.</summary>
    public bool HasFailed { get; private set; }

    /// <summary>Reserves the HTML report, its CSV file and some files in the report folder of a scenario file.
    /// </summary>
    /// <exception cref="ScenarioException">A file that FlowSim may not replace is in the way.</exception>
    internal void Reserve(string scenarioFile, params IEnumerable<string> files) =>
        ReportPlace.Reserve(root, scenarioFile, [.. files]);

    /// <summary>The HTML and Markdown file names of a document, such as a runbook.</summary>
    internal static string[] FilesOf(string document) => [$"{document}.html", $"{document}.md"];

    /// <summary>The paths of files in some scenarios' folders, relative to the report folder.</summary>
    internal static IEnumerable<string> FilesIn(IEnumerable<Scenario> scenarios, IEnumerable<string> files) =>
        scenarios.SelectMany(_ => files, (scenario, file) => Path.Combine(FileNames.FolderOf(scenario.Name), file));

    /// <summary>Updates the reports of an outcome's scenario.</summary>
    /// <param name="file">The file that has the scenario.</param>
    /// <returns>The scenario's folder.</returns>
    internal string Write(string scenarioFile, ScenarioOutcome outcome, ScenarioFile file) =>
        Write(scenarioFile, file, outcome.Result.Scenario, reports => new ReportFiles(outcome, reports).Update(),
            outcome.Source?.Scenario);

    /// <summary>Reserves reports in some scenarios' folders. Then removes the reports on other inputs from those and
    /// from their variants' folders, whichever command wrote them.</summary>
    /// <remarks>This precedes the simulation, so that a command that stops early leaves nothing outdated.</remarks>
    internal void Prepare(string scenarioFile, ScenarioFile file, Scenario[] scenarios, IEnumerable<string> reports)
    {
        Reserve(scenarioFile, FilesIn(scenarios, reports));
        HashSet<string> names = [.. scenarios.Select(scenario => scenario.NameInFile)];
        Dictionary<string, string> namesByFolder = names.ToDictionary(name => FileNames.FolderOf(name));
        try
        {
            foreach (string folder in ListScenarioFolders(scenarioFile))
            {
                string? name = namesByFolder.GetValueOrDefault(Path.GetFileName(folder)) ?? ScenarioOfFolder(folder);
                if (name is not null && names.Contains(ScenarioVariants.SplitName(name).Scenario))
                    RemoveOutdated(scenarioFile, folder, HashInputs(file, name));
            }

            CheckReports.RemoveOutdated(ReportPlace.Find(root, scenarioFile), file, names);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            Fail($"{root}: outdated reports were not removed ({InputFile.DescribeIoError(e, root, root)})");
        }
    }

    /// <summary>Removes the reports on scenarios that a file no longer has.</summary>
    internal void RemoveFormerScenarios(ScenarioFile file, string scenarioFile)
    {
        HashSet<string> current = [.. file.Scenarios.Select(scenario => scenario.NameInFile)];
        foreach (string folder in ListScenarioFolders(scenarioFile))
        {
            if (ScenarioOfFolder(folder) is not { } name || current.Contains(ScenarioVariants.SplitName(name).Scenario))
                continue;
            RemoveOutdated(scenarioFile, folder, inputsHash: null);
            OwnFiles.RemoveIfEmpty(folder);
            warn($"note: {scenarioFile} no longer has the scenario {name}, so the reports in {folder} were removed; "
                + "its runs stay cached");
        }
    }

    private IEnumerable<string> ListScenarioFolders(string scenarioFile) =>
        ReportPlace.Find(root, scenarioFile)?.Folders.SelectMany(Directory.GetDirectories) ?? [];

    /// <param name="inputsHash">The inputs whose reports stay; null for none.</param>
    /// <returns>The names of the removed reports.</returns>
    private string[] RemoveOutdated(string scenarioFile, string folder, string? inputsHash)
    {
        // Save the run names of another build before its table goes.
        runNames.Archive(Path.Combine(folder, ReportFiles.RunsCsvFile));
        string[] removed = OwnFiles.Delete(folder, ScenarioReports,
            isCurrent: source => inputsHash is not null && source.StartsWith(inputsHash, StringComparison.Ordinal));
        removedReports.UnionWith(removed.Select(report => (scenarioFile, Path.GetFileName(folder), report)));
        return removed;
    }

    /// <param name="scenario">The name of a scenario or of a variant.</param>
    private string HashInputs(ScenarioFile file, string scenario)
    {
        string name = ScenarioVariants.SplitName(scenario).Scenario;
        return inputsHashes.GetValueOrDefault((file.Files, name))
            ?? (inputsHashes[(file.Files, name)] = ReportSources.HashInputs(file, name));
    }

    /// <summary>The scenario for which a folder was written; null for any other, such as a user's copy of one.
    /// </summary>
    private static string? ScenarioOfFolder(string folder)
    {
        string json = Path.Combine(folder, ReportFiles.ResultJsonFile);
        if (!File.Exists(json) || !OwnFiles.IsOwn(json) || new DirectoryInfo(folder).LinkTarget is not null)
            return null;
        // An edited file may no longer be JSON, so this takes the string that follows the key "scenario".
        string? name = File.ReadLines(json).SelectMany(line => line.Split('"'))
            .SkipWhile(part => part is not "scenario").ElementAtOrDefault(2);
        return name is not null && FileNames.FolderOf(name) == Path.GetFileName(folder) ? name : null;
    }

    /// <summary>Writes an audit.</summary>
    /// <returns>The scenario's folder.</returns>
    public string Write(string scenarioFile, ScenarioFile file, string scenario, SummaryTable audit) =>
        Write(scenarioFile, file, scenario, reports => reports.WriteMarkdown(AuditFile, audit));

    /// <summary>Writes the HTML report and a CSV file of all values next to the scenario file's report folder.
    /// </summary>
    /// <returns>The path of the HTML report.</returns>
    public string Write(string scenarioFile, PageReport report)
    {
        string name = Path.GetFileName(scenarioFile);
        ReportPlace place = PlaceOf(scenarioFile);
        string page = $"{place.OwnFolder}.html";
        string oldPage = File.Exists(page) && !OwnFiles.IsEdited(page) ? File.ReadAllText(page) : "";
        // Keep the old page's sections for unchanged scenarios that this command did not report.
        PageBlock[] blocks = [.. report.MergeWith(PageBlock.ExtractFrom(oldPage))];
        TryWrite(page, stream => ResultPage.Write(stream, name, Build.Name, blocks, report.News));
        string table = $"{place.OwnFolder}.csv";
        if (report.Judged.Count > 0)
        {
            TryWrite(table, stream =>
            {
                using ReportText text = new(stream, name, Build.Name)
                {
                    Results = [.. report.EarlierResults, .. report.Results],
                };
                ValuesCsv.Write(text, [.. report.EarlierComparisons, .. report.Judged]);
            });
        }
        // This command compared nothing, so the table is stale unless all its rows belong to sections that were kept.
        else if (File.Exists(table) && !File.ReadLines(table).Skip(1).All(BelongsToKeptScenario))
        {
            NewFile.Delete(table);
        }

        place.Publish(".html", ".csv");
        return $"{place.NewestFolder}.html";

        bool BelongsToKeptScenario(string row) => blocks.Any(block =>
            !report.HasSectionFor(block.Scenario) && row.StartsWith($"{block.Scenario},", StringComparison.Ordinal));
    }

    /// <summary>
    /// Writes a document, such as a runbook, as HTML and Markdown into the scenario file's report folder.
    /// </summary>
    /// <param name="name">The file name without extension.</param>
    /// <returns>The path of the HTML file.</returns>
    public string Write(string scenarioFile, Sheet sheet, string name)
    {
        string page = Write(scenarioFile, $"{name}.html", stream => SheetHtml.Write(stream, sheet));
        Write(scenarioFile, $"{name}.md", stream =>
        {
            using StreamWriter text = new(stream, new UTF8Encoding(false), leaveOpen: true);
            SheetText.Write(text, sheet);
        });
        return page;
    }

    /// <summary>Removes files from the folder of a scenario file, if they exist.</summary>
    internal static void Remove(string root, string scenarioFile, params IEnumerable<string> files)
    {
        if (ReportPlace.Find(root, scenarioFile) is not { } place) return;
        foreach (string folder in place.Folders)
        {
            foreach (string file in files) NewFile.Delete(Path.Combine(folder, file));
        }
    }

    /// <summary>Writes a file into the folder of a scenario file.</summary>
    /// <returns>Its path.</returns>
    public string Write(string scenarioFile, string name, Action<Stream> write, string source = "")
    {
        ReportPlace place = PlaceOf(scenarioFile);
        TryWrite(Path.Combine(place.OwnFolder, name), write, source);
        place.Publish($"/{name}");
        return Path.Combine(place.NewestFolder, name);
    }

    /// <summary>The report folder owned by a scenario file.</summary>
    public string FolderOf(string scenarioFile) => PlaceOf(scenarioFile).OwnFolder;

    private ReportPlace PlaceOf(string scenarioFile) => ReportPlace.Of(root, scenarioFile, warn);

    /// <summary>Writes a file. A failure is reported, and the command continues.</summary>
    private void TryWrite(string path, Action<Stream> write, string source = "")
    {
        try
        {
            NewFile.Replace(path, write, source);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            Fail($"{path}: not written ({InputFile.DescribeIoError(e, path, path)})");
        }
    }

    private string Write(
        string scenarioFile, ScenarioFile file, string scenario, Action<ReportFolder> write, Scenario? planned = null)
    {
        try
        {
            ReportPlace place = PlaceOf(scenarioFile);
            string name = FileNames.FolderOf(scenario);
            string folder = Path.Combine(place.OwnFolder, name);
            Directory.CreateDirectory(folder);
            NewFile.RemoveLeftovers(folder, SearchOption.TopDirectoryOnly);
            // Another process may have written reports on other inputs while this one simulated.
            string inputsHash = HashInputs(file, scenario);
            string[] removed = RemoveOutdated(scenarioFile, folder, inputsHash);
            ReportFolder reports = new(folder, Path.GetFileName(scenarioFile), scenario, hasFigures)
            {
                Compression = planned?.Compression,
                InputsHash = inputsHash,
                RemovedFiles =
                    [.. ScenarioReports.Where(report => removedReports.Contains((scenarioFile, name, report)))],
            };
            write(reports);
            foreach (string warning in reports.Warnings) warn(warning);
            HasFailed |= reports.HasFailed;
            place.Publish(reports.UpdatedFiles.Union(removed).Select(report => $"/{name}/{report}"));
            return Path.Combine(place.NewestFolder, name);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            Fail($"{root}: the reports of {scenario} were not written ({InputFile.DescribeIoError(e, root, root)})");
            return root;
        }
    }

    private void Fail(string message)
    {
        HasFailed = true;
        FailedWrites.MarkFailed();
        warn(message);
    }

    /// <summary>The existing report folder of a scenario file; null for none.</summary>
    public static string? Find(string root, string scenarioFile) => ReportPlace.Find(root, scenarioFile)?.OwnFolder;

    private void EnsureWritable()
    {
        if (root.Length == 0) throw new ScenarioException("--out is empty; choose a folder");
        string probe = NewFile.TemporaryPathFor(Path.Combine(root, "probe"));
        try
        {
            Directory.CreateDirectory(root);
            File.WriteAllBytes(probe, []);
            File.Delete(probe);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new ScenarioException($"{root}: results cannot be written there "
                + $"({InputFile.DescribeIoError(e, root, root)}); choose another folder with --out");
        }
    }
}
