using System.Security.Cryptography;
using System.Text;
using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Output;

/// <summary>
/// The saved result of a <c>tune</c> parameter search, so that other commands can report it without searching again.
/// </summary>
/// <remarks>Stored as <c>SCENARIO-search.txt</c> next to the proposals. Line 1 has the format version and a hash of the
/// search's inputs, line 2 its HTML report key; each further line is a run id.</remarks>
/// <param name="Name">The scenario.</param>
/// <param name="Path">The path of the saved file.</param>
/// <param name="PageKey">Identifies the search's section of the HTML report.</param>
/// <param name="RunIds">The runs that the search used.</param>
/// <param name="Proposals">The scenario file with the sets that the search proposed.</param>
internal sealed record SavedSearch(
    string Name, string Path, string PageKey, IReadOnlyList<string> RunIds, ScenarioFile Proposals)
{
    private const string Format = "flowsim-search/1";

    private const string ProposalsEnding = "-proposals.yaml", SearchEnding = "-search.txt";

    /// <summary>The runs of the proposed sets and the scenario's original sets.</summary>
    public IReadOnlyList<PlannedRun> Runs => field ??= Plan.Of(Proposals);

    /// <summary>The name of the scenario file with a search's proposals.</summary>
    public static string ProposalsFileName(Scenario scenario) => scenario.Name + ProposalsEnding;

    private static string SearchFileName(Scenario scenario) => scenario.Name + SearchEnding;

    /// <summary>Whether a path has the name of a saved search or of its proposals.</summary>
    public static bool IsFileOfSearch(string path) => path.EndsWith(ProposalsEnding, StringComparison.Ordinal)
        || path.EndsWith(SearchEnding, StringComparison.Ordinal);

    /// <summary>Checks, before searching, that FlowSim may write the search's files and the reports on its
    /// proposals.</summary>
    public static void Reserve(ResultsFolder folder, string scenarioFile, Scenario scenario)
    {
        string[] reports = [.. ResultsFolder.FilesIn([scenario], ReportFiles.NamesOf(ReportingCommands.Run))];
        folder.Reserve(scenarioFile, [ProposalsFileName(scenario), SearchFileName(scenario), .. reports]);
        folder.Reserve(System.IO.Path.Combine(folder.FolderOf(scenarioFile), ProposalsFileName(scenario)), reports);
    }

    /// <summary>Performs a search and, if it finishes, saves which runs it used.</summary>
    /// <param name="file">The user's file.</param>
    /// <param name="error">Receives write errors.</param>
    /// <param name="search">Searches, writes the proposals and the report, and returns the exit code.</param>
    public static int RunAndSave(
        RunOptions options, ScenarioFile file, Scenario scenario, TextWriter error, Func<int> search)
    {
        HashSet<string> ids = ParallelRunner.UsedRunIds.Value = new HashSet<string>();
        int code;
        try
        {
            code = search();
        }
        finally
        {
            ParallelRunner.UsedRunIds.Value = null;
        }

        // Higher exit codes mean that the search did not finish.
        if (code > ExitCode.ExpectationMissed) return code;
        ResultsFolder folder = new(options.Out, line => error.Write(line + "\n"), hasFigures: false);
        string page = $"{folder.FolderOf(options.File)}.html";
        string? key = PageBlock.ExtractFrom(File.Exists(page) ? File.ReadAllText(page) : "")
            .FirstOrDefault(block => block.Scenario == scenario.Name)?.Key;
        string[] lines = [FormatHeader(file, scenario), key ?? "-", .. ids.Order(StringComparer.Ordinal)];
        folder.Write(options.File, SearchFileName(scenario),
            stream => stream.Write(Encoding.ASCII.GetBytes(string.Join('\n', lines) + "\n")));
        return folder.HasFailed ? ExitCode.InputOutputFailure : code;
    }

    /// <summary>The scenarios of a file that have a <c>tune</c> section, excluding their model variants.</summary>
    public static IEnumerable<Scenario> ScenariosWithSearch(ScenarioFile file) =>
        file.Scenarios.Where(scenario => scenario is { Tune: not null, Variant: null });

    /// <summary>The saved <c>tune</c> search for the current scenario text and build; null if there is none.</summary>
    public static SavedSearch? Find(string resultsFolder, ScenarioFile file, Scenario scenario)
    {
        if (scenario.Tune is null || ResultsFolder.Find(resultsFolder, file.Name) is not { } folder) return null;
        string path = System.IO.Path.Combine(folder, SearchFileName(scenario));
        if (!File.Exists(path) || File.ReadAllLines(path) is not [var header, var key, .. var ids]
            || header != FormatHeader(file, scenario)
            || !ids.All(StoredFile.IsHash)) return null;
        try
        {
            return new SavedSearch(scenario.Name, path, key, ids,
                ScenarioFile.Load(System.IO.Path.Combine(folder, ProposalsFileName(scenario))));
        }
        catch (ScenarioException)
        {
            // The proposals were deleted or edited; the next search writes them again.
            return null;
        }
    }

    /// <summary>The message that a scenario has no cached <c>tune</c> search, with the command to run one.</summary>
    public static string DescribeMissing(string resultsFolder, ScenarioFile file, Scenario scenario) =>
        $"{scenario.Name}: no 'tune' search is cached for this scenario and build, so only the sets in the file are "
        + $"included. To search: {CommandHint.Executable} run {Quote.Argument(file.Name)}"
        + CommandHint.Options(new Selection(scenario.Name, Set: null, Seed: null) { Seeds = file.SeedCount },
            resultsFolder);

    /// <summary>Loads the cached runs of the proposed and original parameter sets.</summary>
    public ScenarioRuns LoadRuns(RecordStore store) =>
        // The proposals file has one scenario, followed by its variants.
        ScenarioRuns.LoadWithVariants(Proposals.Scenarios[0], Proposals.Scenarios.Skip(1), Runs, store.Find,
            [.. FinishedRun.FromStoredViolations(Runs, store)], requested: null);

    /// <summary>The file's first line: format and input hash. The hash ignores comments and other scenarios.</summary>
    private static string FormatHeader(ScenarioFile file, Scenario scenario)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(Encoding.UTF8.GetBytes(Build.ProgramHash
            + BlockText.Format(SeedChoice.WithSeedsWritten(file, LoneScenario.Read(file.Files.Root, scenario.Name)))));
        foreach (string reference in file.Files.Pack().Included.Keys.Order(StringComparer.Ordinal))
            hash.AppendData(file.Files.Excerpt(reference, scenario.NameInFile));
        return $"{Format} {Convert.ToHexStringLower(hash.GetHashAndReset())}";
    }
}
