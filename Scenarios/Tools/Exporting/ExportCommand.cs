using System.Text;
using System.Threading;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Replaying;
using FlowSim.Scenarios.Running;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Exporting;

/// <summary>The <c>export</c> command. It writes cached runs as Parquet tables, or simulates runs again to write their
/// Prometheus metrics (OpenMetrics) or a Perfetto trace. Each public method returns the exit code.</summary>
/// <param name="destination">A folder for Parquet, otherwise a file.</param>
/// <param name="output">Receives a summary.</param>
/// <param name="error">Receives warnings about damaged records.</param>
internal sealed class ExportCommand(RunOptions options, string destination, TextWriter output, TextWriter error)
{
    private readonly ScenarioFile file = ScenarioFile.Load(options.File, options.Selection);

    /// <summary>The planned runs. If a seed is selected, only that seed of a large study is planned.</summary>
    private IReadOnlyList<PlannedRun> PlannedRuns => field ??=
        options.Selection.Seed is { } seed ? Plan.Sample(file, seed) : Plan.Of(file);

    /// <summary>The cached <c>tune</c> searches of the selected scenarios; null where a scenario has none.</summary>
    private IReadOnlyList<(Scenario Scenario, SavedSearch? Search)> Searches => field ??=
    [
        .. SavedSearch.ScenariosWithSearch(file).Where(options.Selection.IsTagged)
            .Where(scenario => options.Selection.Scenario is not { } name
                || ScenarioVariants.SplitName(name).Scenario == scenario.Name)
            .Select(scenario => (scenario, SavedSearch.Find(options.Out, file, scenario))),
    ];

    private IReadOnlyList<PlannedRun> SelectedRuns =>
        options.Selection.Filter(options.Selection.Set is null ? PlannedRuns : WithTunedRuns(PlannedRuns));

    /// <summary>Writes the cached runs as tables. An earlier export is replaced completely or not at all.</summary>
    public int WriteParquet(CancellationToken cancel)
    {
        RejectFileAsDestination();
        var store = RecordStore.In(options.Out, line => error.Write(line + "\n"));
        IReadOnlyList<PlannedRun> plan = WithTunedRuns(PlannedRuns);
        IReadOnlyList<PlannedRun> runs = options.Selection.Filter(plan);
        runs = [.. runs, .. ScenarioVariants.FindRepeatsUnderVariants(runs, plan)];
        PlannedRun[] cached = [.. UntilCancelled(runs, cancel).Where(run => store.Has(run.Id))];
        string simulateCommand = $"{CommandHint.Executable} run {CommandHint.Arguments(options)}";
        if (cached.Length == 0)
            throw new ScenarioException(
                $"{options.Out} has no runs of {options.File} by this build. Simulate them first: {simulateCommand}"
                + OtherBuildHint(store));
        // Metrics of a scenario's time window are not computed, as the tables have no columns for them.
        (long rows, long views) = WriteTables(
            from scenario in cached.GroupBy(run => run.Scenario)
            let evaluation = EvaluationPlan.For(scenario.Key) with { HasWindowMetrics = false }
            from completed in new RunCompletion(evaluation).CompleteStreaming([.. scenario], Find)
            select completed.Measurement with { CompressionFactor = scenario.Key.Compression?.Factor ?? 1 },
            RequestedPeriods.Among(
                cached.Select(run => run.Scenario).Distinct().SelectMany(scenario => scenario.RequestedPeriods)),
            cancel);
        output.Write(FormattableString.Invariant($"{destination}: runs.parquet with {rows:N0} of ")
            + $"{Words.LargeCount(runs.Count, "run")}, "
            + FormattableString.Invariant($"views.parquet with {views:N0} views, and dictionary.csv\n"));
        foreach (Scenario screenedScenario in cached.Select(run => run.Scenario).Distinct()
            .Where(scenario => scenario.Study?.Strata is not null))
            output.Write(DescribeScreening(screenedScenario));
        if (cached.Length < runs.Count)
            output.Write(
                $"not cached: {DescribeUncached([.. runs.Except(cached)])}. To simulate them: {simulateCommand}\n");
        if (options.Selection.Set is null)
        {
            foreach ((Scenario scenario, SavedSearch? search) in Searches)
                output.Write(search is null
                    ? $"{SavedSearch.DescribeMissing(options.Out, file, scenario)}\n"
                    : $"{scenario.Name}: includes the sets that 'tune' proposed, but not the trials of its search\n");
        }

        return ExitCode.Ok;

        RunRecord? Find(PlannedRun run)
        {
            cancel.ThrowIfCancellationRequested();
            return store.Find(run);
        }
    }

    /// <summary>Writes the selected runs of another build as tables.</summary>
    /// <param name="build">The build's name as the user typed it.</param>
    /// <param name="runs">The build's runs whose names are known.</param>
    /// <exception cref="ScenarioException">No run is selected; nothing was written.</exception>
    public int WriteParquet(string build, IReadOnlyList<Measurement> runs, CancellationToken cancel)
    {
        RejectFileAsDestination();
        (string? scenario, string? set, ulong? seed) = options.Selection;
        string[] names = scenario is null ? [.. file.Scenarios.Select(candidate => candidate.Name)] : [scenario];
        Measurement[] selected = [.. runs.Where(run => seed is null || seed == run.Key.Seed)
            .Where(run => set is null || set == run.Key.Set)
            .Where(run => names.Contains(run.Key.Scenario) || names.Contains(run.Key.Origin.NameInFile))
            .OrderBy(run => run.Key.Scenario, StringComparer.Ordinal)];
        if (selected.Length == 0)
            throw new ScenarioException($"{options.Out} has no selected run of {options.File} by build {build}. To see "
                + $"what it has: flowsim records --out {Quote.Argument(options.Out)} --program {build}");
        (long rows, long views) = WriteTables(selected, RequestedPeriods.MeasuredIn(selected), cancel);
        output.Write($"{destination}: runs.parquet with {Words.LargeCount(rows, "run")} of build {build}, "
            + FormattableString.Invariant($"views.parquet with {views:N0} views, and dictionary.csv\n"));
        foreach (Scenario screenedScenario in file.Scenarios.Where(candidate => candidate.Study?.Strata is not null
            && selected.Any(run => run.Key.Scenario == candidate.Name)))
            output.Write(DescribeScreening(screenedScenario));
        return ExitCode.Ok;
    }

    /// <summary>Simulates the runs again and writes what Prometheus would have scraped from their nodes.</summary>
    /// <param name="node">The node to scrape; null for all.</param>
    /// <param name="startTime">The runs' start time in UTC.</param>
    public int WriteOpenMetrics(string? node, SimDuration interval, DateTime startTime, CancellationToken cancel)
    {
        IReadOnlyList<PlannedRun> runs = SelectedRuns;
        List<(RunKey, IReadOnlyList<ScrapedNode>)> scraped = [];
        foreach (PlannedRun run in runs)
        {
            Scrape scrape = new(run.Spec, SelectNodeIndexes(run.Spec, node), interval);
            Simulation.Run(run.Spec, [scrape], cancel: cancel);
            scraped.Add((run.Key, scrape.Answers));
        }

        long samples = 0;
        NewFile.Overwrite(destination, stream =>
        {
            using StreamWriter text = new(stream, new UTF8Encoding(false), leaveOpen: true);
            samples = new OpenMetrics(startTime).Write(text, scraped);
        });
        output.Write(
            $"{destination}: {Words.LargeCount(samples, "sample")} of "
            + $"{Words.LargeCount(runs.Count, "run")}, starting at "
            + FormattableString.Invariant($"{startTime:yyyy-MM-dd HH:mm} UTC\n")
            + "To import them into Prometheus's data folder DATA: "
            + $"promtool tsdb create-blocks-from openmetrics {Quote.Argument(destination)} DATA\n");
        return ExitCode.Ok;
    }

    /// <summary>Simulates a run again and writes its trace.</summary>
    /// <param name="node">The node that is shown; null for all.</param>
    public int WritePerfettoTrace(string? node, CancellationToken cancel)
    {
        IReadOnlyList<PlannedRun> sample = Plan.Sample(file, options.Selection.Seed);
        IReadOnlyList<PlannedRun> candidates = options.Selection.Set is null ? sample : WithTunedRuns(sample);
        OneRun oneRun = new(OneRun.RequireSingle(options.Selection.Filter(candidates)), options.Out);
        RunTrace trace = new(oneRun.Run.Spec, SelectNodeIndexes(oneRun.Run.Spec, node));
        string digestNote = oneRun.SimulateAgain(trace, error, cancel);
        NewFile.Overwrite(destination, trace.Write);
        output.Write(
            FormattableString
                .Invariant($"{destination}: {trace.EventCount:N0} events of {oneRun.Run.Name}; open it in ")
            + $"ui.perfetto.dev, which does not upload it\n{digestNote}\n");
        return ExitCode.Ok;
    }

    private void RejectFileAsDestination()
    {
        if (File.Exists(destination)) throw new ScenarioException($"--to: '{destination}' is a file; name a folder");
    }

    /// <summary>The end of an error message that names another build with cached runs; empty if there is
    /// none.</summary>
    private static string OtherBuildHint(RecordStore store)
    {
        string? otherBuild = store.Files().Where(storedFile => storedFile.Kind == CacheFileKind.Run)
            .Select(storedFile => storedFile.Build).Except([Build.Hash]).Order(StringComparer.Ordinal).FirstOrDefault();
        return otherBuild is null ? "" : $"; for those of another build, add --program {Build.ShortOf(otherBuild)}";
    }

    private (long RunRows, long ViewRows) WriteTables(
        IEnumerable<Measurement> measured, MetricDefinition[] requested, CancellationToken cancel)
    {
        ParquetTable<Measurement> runs = RunTables.CreateRuns(requested);
        Directory.CreateDirectory(destination);
        (long rows, long views) = (0, 0);
        NewFile.ReplaceAll(
            (Path.Combine(destination, "runs.parquet"),
                stream => rows = WriteTable(stream, runs, measured, cancel)),
            (Path.Combine(destination, "views.parquet"),
                stream => views = WriteTable(stream, RunTables.Views, ViewsCsv.Rows(measured), cancel)),
            (Path.Combine(destination, "dictionary.csv"), stream => WriteDictionary(stream, runs)));
        return (rows, views);
    }

    /// <summary>A warning for a study of a rare cause, whose seeds are a stratified sample and so need
    /// weights.</summary>
    private static string DescribeScreening(Scenario scenario) =>
        $"{scenario.Name}: seeds are screened; weight its runs by {RareCauseCsv.RunsFile}\n";

    /// <summary>The plan plus the runs of the parameter sets that <c>tune</c> proposed.</summary>
    private IReadOnlyList<PlannedRun> WithTunedRuns(IReadOnlyList<PlannedRun> plan) =>
        [.. plan.Concat(Searches.SelectMany(tuned => tuned.Search?.Runs ?? [])).DistinctBy(run => run.Key)];

    /// <summary>Lists uncached runs by scenario and set; truncated, as a sweep may have hundreds.</summary>
    private static string DescribeUncached(IReadOnlyList<PlannedRun> runs)
    {
        const int MaxSets = 6;
        string[] sets = [.. runs.GroupBy(run => (Scenario: run.Scenario.Name, Set: run.Set.Name)).Select(set =>
            $"{set.Key.Scenario}, set {set.Key.Set} ({Words.Count(set.Count(), "run")})")];
        return string.Join("; ", sets.Take(MaxSets))
            + (sets.Length > MaxSets ? $"; and {Words.Count(sets.Length - MaxSets, "other set")}" : "");
    }

    private static long WriteTable<TRow>(
        Stream stream, ParquetTable<TRow> table, IEnumerable<TRow> rows, CancellationToken cancel)
    {
        long written = table.Write(stream, rows).GetAwaiter().GetResult();
        cancel.ThrowIfCancellationRequested();
        return written;
    }

    private static IEnumerable<PlannedRun> UntilCancelled(IEnumerable<PlannedRun> runs, CancellationToken cancel)
    {
        foreach (PlannedRun run in runs)
        {
            cancel.ThrowIfCancellationRequested();
            yield return run;
        }
    }

    private static void WriteDictionary(Stream stream, ParquetTable<Measurement> runs)
    {
        using StreamWriter text = new(stream, new UTF8Encoding(false), leaveOpen: true);
        CsvFormat.Write(text,
            [
                new("table", "", line => line.Table), new("column", "", line => line.Column),
                new("unit", "", line => line.Unit), new("meaning", "", line => line.Meaning),
            ],
            runs.Dictionary.Concat(RunTables.Views.Dictionary));
    }

    private static IReadOnlyList<int> SelectNodeIndexes(RunSpec run, string? node) =>
        node is null ? [.. run.Nodes.Select((_, index) => index)] : [ReplayCommand.IndexOfNode(run, node)];
}
