using System.Text;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Regression;

namespace FlowSim.Scenarios.Storage;

/// <summary>The <c>pack</c> command: zips a scenario file with its referenced files, baseline file and cached runs.
/// </summary>
/// <param name="resultsFolder">The results folder with the cached runs.</param>
/// <param name="output">Receives a summary.</param>
/// <param name="error">Receives warnings about damaged records.</param>
internal sealed class PackCommand(string file, string resultsFolder, TextWriter output, TextWriter error)
{
    private readonly RecordStore store = RecordStore.In(resultsFolder, line => error.Write(line + "\n"));

    /// <summary>Finds the runs that the file and its <c>tune</c> searches plan, and zips the cached ones with the
    /// inputs, the runs' names and the plans.</summary>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    /// <exception cref="ScenarioException">There is nothing to pack, or the destination is invalid.</exception>
    public int Run(string zipPath)
    {
        if (!zipPath.EndsWith(".zip", StringComparison.OrdinalIgnoreCase))
            throw new ScenarioException($"--to: '{zipPath}' does not end in .zip; write '{zipPath}.zip'");
        var loaded = ScenarioFile.Load(file);
        InputPaths.Add(Baseline.PathOf(file));
        NewFile.EnsureWritable("--to", zipPath);
        (Scenario Scenario, SavedSearch? Search)[] tuned =
            [.. SavedSearch.ScenariosWithSearch(loaded)
                .Select(candidate => (candidate, SavedSearch.Find(resultsFolder, loaded, candidate)))];
        SavedSearch[] searches = [.. tuned.Select(entry => entry.Search).OfType<SavedSearch>()];
        IReadOnlyList<PlannedRun> filePlan = Plan.Of(loaded);
        PlannedRun[] plannedRuns =
            [.. filePlan.Concat(searches.SelectMany(search => search.Runs)).DistinctBy(run => run.Key)];
        string[] trialIds = [.. searches.SelectMany(search => search.RunIds)];
        string[] plannedIds = [.. plannedRuns.Select(run => run.Id).Union(trialIds)];
        (string Id, string Digest, RunKey Key)[] cachedRuns =
        [
            .. from run in plannedRuns
               let record = store.Find(run)
               where record is not null
               select (run.Id, record.Digest, run.Key),
        ];
        string[] cachedIds =
            [.. cachedRuns.Select(run => run.Id).Union(trialIds.Where(id => store.Find(id, key: default) is not null))];
        IEnumerable<string> runPaths =
            cachedIds.Union(Controls.Derive(filePlan).Select(control => control.Id)).Select(store.PathOf);
        string[] recordPaths =
        [
            .. runPaths.Concat(plannedIds.Select(store.ViolationPathOf)).Where(File.Exists),
            .. ShardFile.Containing(store.Folder, cachedIds).Select(shard => shard.Path),
        ];
        if (recordPaths.Length == 0)
            throw new ScenarioException($"{resultsFolder} has no runs of {file} by this build. "
                + $"Simulate them first: {CommandHint.Executable} run {Quote.Argument(file)}"
                + $"{CommandHint.Options(null, resultsFolder)}");
        (string scenario, IReadOnlyList<(string Name, Func<byte[]>)> inputs) = CollectInputs(loaded.Files.Pack());
        Bundle bundle = new(scenario, cachedIds.Length, plannedIds.Length, Build.Name, Build.Hash);
        // Pack each run's scenario, set and seed: records lack them, and a later build cannot derive them.
        byte[] runNamesFile =
            Encoding.UTF8.GetBytes(string.Concat(RunNames.Lines(cachedRuns.Select(run => (run.Digest, run.Key)))));
        PlanFiles planFiles = new(bundle.ResultsPath, Build.Hash);
        StoredPlan[] plans = [.. StoredPlan.Create(loaded, filePlan),
            .. searches.SelectMany(search => StoredPlan.Create(search.Proposals, search.Runs, isSearch: true))];
        NewFile.Overwrite(zipPath, stream => bundle.Write(stream,
        [
            .. inputs, ($"{bundle.ResultsPath}/{RunNames.ArchiveName}", () => runNamesFile),
            .. SearchFiles(searches, bundle),
            .. plans.Select(storedPlan =>
                (WithForwardSlashes(planFiles.PathOf(storedPlan)), (Func<byte[]>)storedPlan.Serialize)),
            .. recordPaths.Select(path =>
                ($"{bundle.ResultsPath}/{WithForwardSlashes(Path.GetRelativePath(resultsFolder, path))}",
                    LazyReader(path))),
        ]));
        output.Write(FormattableString.Invariant(
            $"{zipPath}: {file} with {bundle.RunsText}, {new FileInfo(zipPath).Length / 1e6:F1} MB\n")
            + $"Inputs, as whole files: {string.Join(", ", inputs.Select(input => input.Name))}\n"
            + $"To open it: flowsim unpack {Quote.Argument(zipPath)}\n");
        if (OwnRules.UsedByRuns(plannedRuns) is [_, ..] rules)
            output.Write(
                $"The results open without {OwnRules.Describe(rules)}, which the bundle lacks. Send your program "
                + "too if others should simulate.\n");
        foreach ((Scenario candidate, SavedSearch? search) in tuned)
            output.Write(search is null
                ? $"{SavedSearch.DescribeMissing(resultsFolder, loaded, candidate)}\n"
                : $"{candidate.Name}: includes the 'tune' search and its proposals\n");
        return ExitCode.Ok;
    }

    /// <summary>
    /// The files of the saved <c>tune</c> searches in the scenario file's report folder, with paths rebased to the
    /// bundle.
    /// </summary>
    private IEnumerable<(string, Func<byte[]>)> SearchFiles(SavedSearch[] searches, Bundle bundle)
    {
        if (searches.Length == 0) yield break;
        string name = Path.GetFileName(ReportPlace.Find(resultsFolder, file)!.NewestFolder);
        string folder = $"{bundle.ResultsPath}/{name}";
        // A report folder's made.txt names the scenario file that it belongs to.
        yield return ($"{folder}/made.txt", () => Encoding.UTF8.GetBytes($"../{Path.GetFileName(file)}\n"));
        foreach (SavedSearch search in searches)
        {
            ScenarioFile proposals = search.Proposals;
            string proposalsPath = Path.Combine(Path.GetDirectoryName(Path.GetFullPath(file))!, ResultsFolder.Default,
                name,
                Path.GetFileName(proposals.Name));
            yield return ($"{folder}/{Path.GetFileName(search.Path)}", LazyReader(search.Path));
            yield return ($"{folder}/{Path.GetFileName(proposalsPath)}",
                () => Encoding.UTF8.GetBytes(LoneScenario.TextOf(
                LoneScenario.Read(proposals.Files.Root, search.Name), proposals.Files.Pack(), proposals.Name,
                proposalsPath)));
        }
    }

    /// <summary>The input files, relative to their deepest common folder so that references between them still resolve.
    /// </summary>
    private (string Scenario, IReadOnlyList<(string, Func<byte[]>)> Files) CollectInputs(PackedFiles packed)
    {
        string scenario = Path.GetFullPath(file);
        string folder = Path.GetDirectoryName(scenario)!;
        List<(string Path, Func<byte[]> Read)> files = [(scenario, () => packed.Root)];
        foreach ((string reference, byte[] bytes) in packed.Included)
        {
            if (Path.IsPathRooted(reference))
                throw new ScenarioException($"{file}: '{reference}' is an absolute path, which will not exist on "
                    + "another machine; write it relative to this file");
            files.Add((Path.GetFullPath(reference, folder), () => bytes));
        }

        string baseline = Baseline.PathOf(scenario);
        if (File.Exists(baseline)) files.Add((baseline, LazyReader(baseline)));
        string commonFolder = folder;
        string parentPrefix = $"..{Path.DirectorySeparatorChar}";
        while (files.Any(entry =>
            Path.GetRelativePath(commonFolder, entry.Path).StartsWith(parentPrefix, StringComparison.Ordinal)))
            commonFolder = Path.GetDirectoryName(commonFolder)!;
        string NameOf(string path) => WithForwardSlashes(Path.GetRelativePath(commonFolder, path));
        return (NameOf(scenario),
            [.. files.DistinctBy(entry => entry.Path).Select(entry => (NameOf(entry.Path), entry.Read))]);
    }

    private static Func<byte[]> LazyReader(string path) => () => File.ReadAllBytes(path);

    private static string WithForwardSlashes(string path) => path.Replace('\\', '/');
}
