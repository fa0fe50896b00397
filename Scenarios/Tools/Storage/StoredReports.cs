using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Storage;

/// <summary>Prints and writes the reports on runs cached by another FlowSim build.</summary>
/// <remarks>Each scenario and variant gets tables of the runs known to belong to it. A scenario whose plan is stored,
/// or whose file matches the runs, also gets the reports that <c>run</c> writes. Each report lists its gaps
/// (<see cref="NotStored"/>): what that build did not store.</remarks>
/// <param name="names">The scenario, set and seed of the build's runs.</param>
/// <param name="output">Receives the printed reports.</param>
/// <param name="error">Receives write errors.</param>
internal sealed class StoredReports(
    string resultsFolder, StoredBuild build, OlderNames names, TextWriter output, TextWriter error)
{
    /// <summary>The value of the reports' <c>file</c> column.</summary>
    private const string FileColumnValue = "records";

    private const string PageFileName = "report.html";

    private readonly List<ReportFolder> openFolders = [];
    private readonly HashSet<string> clearedPaths = [];
    private readonly HashSet<string?> reportedDigests = [], controlDigests = [];

    /// <summary>The digests of the runs that are stored only in shard files.</summary>
    private readonly HashSet<string?> shardOnlyDigests =
        new(build.Records.Where(record => record.IsPacked).Select(record => record.Digest));

    public string Folder { get; } = Path.Combine(resultsFolder, $"by-{Build.ShortOf(build.Hash)}");

    public string BuildName { get; } = $"flowsim build {Build.ShortOf(build.Hash)}";

    /// <summary>Whether a file could not be written.</summary>
    public bool HasFailed { get; private set; }

    public static string CountOf(int number, string what) => Words.LargeCount(number, what);

    /// <summary>Reports one version of a scenario.</summary>
    public void Write(StoredVersion version)
    {
        (Measurement[] runs, StoredScenario? scenario, _) = version;
        ScenarioRuns? stored = scenario?.Runs;
        bool hasPlannedRuns = stored is not null && stored.Completed.Count + stored.Failures.Count > 0;
        ScenarioOutcome? plannedOutcome = hasPlannedRuns ? Evaluator.Evaluate(stored!) : null;
        // Prefer runs evaluated with their scenario file: some divergence metrics need the time window that it sets.
        Dictionary<RunKey, Measurement> evaluated =
            (plannedOutcome?.Source!.Variants.Prepend(plannedOutcome.Source) ?? [])
            .SelectMany(variant => variant.Measured).ToDictionary(run => run.Key);
        runs = [.. runs.Select(run => evaluated.TryGetValue(run.Key, out Measurement? evaluatedRun)
            ? evaluatedRun with
            {
                Views = run.Views,
                Finality = run.Finality,
                CompressionFactor = run.CompressionFactor,
            }
            : run)];
        Measurement[][] variants = [.. runs.GroupBy(run => run.Key.Scenario)
            .OrderBy(variant => variant.Key, StringComparer.Ordinal).Select(variant => variant.ToArray())];
        if (version.Number > 1)
            output.Write($"\nOther runs are also called {variants[0][0].Key.Scenario}, but have other inputs. Their "
                + $"reports are in {FolderOf(variants[0][0].Key.Scenario, version.Number)}.\n");
        foreach (Measurement[] variant in variants)
            WriteTables(variant, version,
                isShown: version.IsPrinted && !variant.Any(run => evaluated.ContainsKey(run.Key)));
        reportedDigests.UnionWith(runs.Select(run => run.Digest));
        controlDigests.UnionWith((plannedOutcome?.Source!.Control?.Measured ?? []).Select(run => run.Digest));
        if (plannedOutcome is not null) WriteAnswer(plannedOutcome, version with { Runs = runs }, evaluated);
        PrintFailures();
    }

    /// <summary>
    /// Reports the remaining runs, which no scenario's report covers. Runs whose scenario, set and seed are unknown are
    /// exported, but not compared.
    /// </summary>
    public void WriteRemainingRuns()
    {
        int shadowedRuns =
            build.Records.Count(record => names.KeysOf(record).Any() && !reportedDigests.Contains(record.Digest));
        if (shadowedRuns > 0)
            output.Write(
                $"\n{CountOf(shadowedRuns, "run")} not shown, as other runs have the same scenario, set and seed. "
                + "To show them instead, name their scenario file with --file.\n");
        Measurement[] runs = [.. build.Records
            .Where(record => !names.KeysOf(record).Any() && !controlDigests.Contains(record.Digest))
            .OrderBy(record => record.Id, StringComparer.Ordinal).Select(record => record.Measurement)];
        if (runs.Length == 0) return;
        ReportFolder reports =
            OpenFolder("unnamed", new StoredVersion(runs, Scenario: null, Number: 1), GapsOf(runs, isPlanned: false));
        reports.WriteText("runs.csv",
            text => CsvFormat.Write(text, ColumnsWithoutNames(RunsCsv.ListColumns(requested: []), run => run), runs));
        reports.WriteText("views.csv", text =>
            CsvFormat.Write(text, ColumnsWithoutNames(ViewsCsv.Columns, row => row.Run), ViewsCsv.Rows(runs)));
        output.Write($"\n{CountOf(runs.Length, "run")} not compared: no runs.csv, baseline file or scenario file here "
            + "gives the scenario, set and seed. Trials of a 'tune' search have none; for other runs, name their file "
            + "with --file, or first write their report with the build that simulated them. "
            + $"Metrics by record id: {reports.PathOf("runs.csv")}\n");
        PrintFailures();
    }

    /// <summary>Writes the reports that <c>run</c> would write, for the sets and seeds in the scenario file.</summary>
    private void WriteAnswer(ScenarioOutcome outcome, StoredVersion version, Dictionary<RunKey, Measurement> evaluated)
    {
        (string name, StoredScenario scenario) = (outcome.Result.Scenario, version.Scenario!);
        Measurement[] runs = [.. version.Runs.Where(run => run.Key.Scenario == name)];
        bool hasOtherSeeds = !runs.All(run => evaluated.ContainsKey(run.Key));
        (NotStored Gap, bool Applies)[] answerGaps =
        [
            (NotStored.Search, names.IsSearch(name)), (NotStored.Seeds, hasOtherSeeds),
            (NotStored.Runs, outcome.Result.Runs + scenario.ViolationCount < outcome.Result.PlannedRuns),
            (NotStored.ViolationCause, scenario.ViolationCount > 0),
            (NotStored.BlockShares, outcome.Result.Divergence is null
                && outcome.Source?.Scenario.Sets.Any(set => set.Parameters.Rules is not null) is true
                && runs.All(run => run.Lacks(NotStored.BlockShares))),
            (NotStored.TransactionFates, runs.Any(run => run.Lacks(NotStored.TransactionFates))),
            (NotStored.UnfinishedWaits, runs.Any(run => run.IsDisturbed && run.Lacks(NotStored.UnfinishedWaits))),
            (NotStored.RunInputs, OldPlanning.HasUnknownRunIds),
        ];
        // Maps, grids and upgrade studies have another main report, and no views.csv.
        bool hasViews = outcome.ReportFile is ScenarioOutcome.SummaryFile;
        NotStored[] gaps = [.. GapsOf(version.Runs, isPlanned: true)
            .Where(gap => hasViews || gap is not NotStored.Views)
            .Concat(answerGaps.Where(entry => entry.Applies).Select(entry => entry.Gap)).Order()];
        outcome = WithGaps(outcome, gaps);
        TextWriter writer = version.IsPrinted ? output : TextWriter.Null;
        writer.Write($"\nFrom {scenario.FileName}{(scenario.SourcePath is null ? ", as it was simulated" : "")}:\n");
        PlanNotes.Print(outcome.Source!.Completed.Select(run => run.Run), writer);
        new TerminalExporter(writer, columns: null).Export(outcome);
        new ReportFiles(outcome, OpenFolder(name, version, gaps, scenario.FileName)).WriteOnly(".json");
        ReportFolder reports = OpenFolder(name, version, gaps);
        new ReportFiles(outcome, reports).WriteOnly(".md", ".csv");
        if (outcome.Runs.Count > 0) writer.Write($"Report: {WritePage(outcome, scenario.FileName, reports)}\n");
        if (!hasOtherSeeds) return;
        reports.WriteText("runs.csv", text => RunsCsv.Write(text, runs));
        if (hasViews) reports.WriteText("views.csv", text => ViewsCsv.Write(text, runs));
    }

    /// <summary>Writes a scenario's HTML report, and returns its path.</summary>
    private string WritePage(ScenarioOutcome outcome, string file, ReportFolder reports)
    {
        PageReport page = new([.. outcome.Source!.Completed.Select(run => run.Run)],
            new PageCommand(Quote.Argument(file), ""));
        page.Add(outcome);
        using MemoryStream html = new();
        ResultPage.Write(html, Path.GetFileName(file), BuildName, page.MergeWith([]));
        reports.WriteBytes(PageFileName, html.ToArray());
        return reports.PathOf(PageFileName);
    }

    /// <summary>Writes the metrics of one scenario variant's runs, and their comparison by parameter set.</summary>
    private void WriteTables(Measurement[] runs, StoredVersion version, bool isShown)
    {
        (string name, StoredScenario? scenario) = (runs[0].Key.Scenario, version.Scenario);
        ReportFolder reports = OpenFolder(name, version, GapsOf(runs, isPlanned: scenario is not null));
        bool isRareCauseStudy =
            scenario is null ? names.IsRareCauseSample(name, runs) : scenario.Runs.Scenario.Study?.Strata is not null;
        if (isRareCauseStudy)
        {
            // Skip medians and verdicts: a rare-cause study's seeds are a stratified sample, so they do not represent
            // all upgrades.
            reports.WriteText("runs.csv", text => RunsCsv.Write(text, runs));
            reports.WriteText(AllRunsCsv.File, text => AllRunsCsv.Write(text, RunRows.List(runs)));
            if (isShown)
                output
                    .Write($"\n{name}: {CountOf(runs.Length, "run")} not compared, as their seeds were screened for a "
                    + $"rare cause. Metrics by run: {reports.PathOf("runs.csv")}\n{GapLines(reports.NotStored)}");
            return;
        }

        ScenarioOutcome outcome = Evaluator.EvaluateStored(RunCompletion.CompleteUnplanned(runs, reports.Compression),
            scenario?.Runs.Scenario.Criteria ?? names.CriteriaOf(name) ?? Criteria.Default);
        SummaryTable table = ReportFiles.CreateMetricTable(outcome.Comparison!);
        if (reports.Compression is { Factor: var factor })
            table = table with
            {
                Title = FormattableString.Invariant($"{table.Title}. Times are simulated, with operator time ")
                    + FormattableString.Invariant($"compressed {factor}-fold; ") + "the answer has real times",
            };
        new ReportFiles(outcome with { Tables = [table] }, reports).WriteOnly(".md");
        new ReportFiles(outcome, reports).WriteOnly(".csv");
        outcome = WithGaps(outcome, reports.NotStored);
        if (scenario is null) new ReportFiles(outcome, reports).WriteOnly(".json");
        if (!isShown) return;
        output.Write("\n");
        if (scenario is null) new TerminalExporter(output, columns: null).Export(outcome);
        output.Write($"{name}: {CountOf(runs.Length, "run")}. All metrics by set: {reports.PathOf("summary.md")}\n");
    }

    private NotStored[] GapsOf(Measurement[] runs, bool isPlanned) =>
    [
        .. Enum.GetValues<NotStored>().Where(gap => runs.Any(run => gap switch
        {
            NotStored.ScenarioFile => !isPlanned,
            NotStored.TimeCompression => !isPlanned && StoredVersion.MayBeCompressed(run),
            NotStored.Views => shardOnlyDigests.Contains(run.Digest),
            NotStored.DivergenceCases or NotStored.CaseStates or NotStored.ControllerTerms => run.Lacks(gap),
            _ => false,
        })),
    ];

    /// <summary>The outcome with those gaps that concern result.json.</summary>
    private static ScenarioOutcome WithGaps(ScenarioOutcome outcome, IReadOnlyList<NotStored> allGaps)
    {
        if (NotStoredText.SelectForFile(allGaps, "result.json") is not [_, ..] gaps) return outcome;
        var (rates, runs) = outcome.DivergenceReport;
        return outcome with
        {
            Result = outcome.Result with { NotStored = gaps },
            DivergenceReport = (rates is null ? null : rates with { NotStored = gaps }, runs),
        };
    }

    private static string GapLines(IEnumerable<NotStored> gaps) =>
        string.Concat(NotStoredText.Lines(gaps).Select(line => line + "\n"));

    /// <summary>
    /// The CSV columns for runs whose set and seed are unknown. An extra column holds a prefix of the record's id,
    /// which <see cref="Records.StoredFile.Read"/> stores as the set name.
    /// </summary>
    private static Column<TRow>[] ColumnsWithoutNames<TRow>(
        IReadOnlyList<Column<TRow>> columns, Func<TRow, Measurement> run) =>
    [
        .. columns.Select(column =>
            column.Name is "set" or "seed" ? new Column<TRow>(column.Name, "", _ => "") : column),
        new("record", "", row => run(row).Key.Set),
    ];

    private string FolderOf(string scenario, int version) => Path.Combine(
        Folder, FileNames.FolderOf(scenario), version == 1 ? "" : FormattableString.Invariant($"version-{version}"));

    private ReportFolder OpenFolder(
        string scenario, StoredVersion version, NotStored[] gaps, string file = FileColumnValue)
    {
        string path = FolderOf(scenario, version.Number);
        Directory.CreateDirectory(path);
        openFolders.Add(new ReportFolder(path, file, scenario, arePlotsRequested: false)
        {
            BuildName = BuildName,
            Compression = version.Scenario?.Compression,
            NotStored = gaps,
        });
        // Several outcomes share the folder, so delete an earlier command's reports only before the first is written.
        if (clearedPaths.Add(path))
            openFolders[^1].Delete(ReportFiles.NamesOf(ReportingCommands.RunAndCompare).Append(PageFileName));
        return openFolders[^1];
    }

    private void PrintFailures()
    {
        foreach (string warning in openFolders.SelectMany(folder => folder.Warnings).Distinct())
            error.Write(warning + "\n");
        HasFailed |= openFolders.Exists(folder => folder.HasFailed);
        openFolders.Clear();
    }
}
