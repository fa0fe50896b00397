using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Upkeep;

/// <summary>Prints and writes the reports on another build's runs.</summary>
/// <remarks>Each scenario and variant gets tables of all its named runs, which need no plan. A scenario whose plan is
/// known also gets the reports that <c>run</c> writes.</remarks>
/// <param name="results">The results folder.</param>
/// <param name="build">What the build has stored.</param>
/// <param name="names">The names of its runs.</param>
/// <param name="output">Gets the answers.</param>
/// <param name="error">Told of files that cannot be written.</param>
internal sealed class StoredReports(
    string results, StoredBuild build, OlderNames names, TextWriter output, TextWriter error)
{
    /// <summary>The value of the column <c>file</c>.</summary>
    private const string Origin = "records";

    private readonly List<ReportFolder> written = [];
    private readonly HashSet<string?> reported = new(StringComparer.Ordinal);

    /// <summary>The digests of the runs that only shards have.</summary>
    private readonly HashSet<string?> packed =
        new(build.Records.Where(record => record.IsPacked).Select(record => record.Digest), StringComparer.Ordinal);

    public string Folder { get; } = Path.Combine(results, $"by-{Build.ShortOf(build.Hash)}");

    public string Program { get; } = $"flowsim build {Build.ShortOf(build.Hash)}";

    /// <summary>Whether a file could not be written.</summary>
    public bool HasFailed { get; private set; }

    /// <summary>Time compression came with the divergence log, in release 0.2.0.</summary>
    public static bool MayBeCompressed(Measurement run) => run.Divergence is not null;

    public static string Count(int number, string what) =>
        FormattableString.Invariant($"{number:N0} {what}{(number == 1 ? "" : "s")}");

    /// <summary>Reports one scenario.</summary>
    /// <param name="runs">Its named runs, in the base case and in any variants.</param>
    /// <param name="scenario">Its plan; null if no file has it.</param>
    public void Write(Measurement[] runs, StoredScenario? scenario)
    {
        ScenarioOutcome? own = scenario is { Runs: var on } && on.Runs.Count + on.Failures.Count > 0
            ? Evaluation.Of(on)
            : null;
        // The scenario's own runs have the metrics of its window.
        Dictionary<RunKey, Measurement> evaluated = (own?.On!.Others.Prepend(own.On) ?? [])
            .SelectMany(there => there.Measured).ToDictionary(run => run.Key);
        runs = [.. runs.Select(run => evaluated.TryGetValue(run.Key, out Measurement? same)
            ? same with { Views = run.Views, Finality = run.Finality, CompressionFactor = run.CompressionFactor }
            : run)];
        Measurement[][] variants = [.. runs.GroupBy(run => run.Key.Scenario, StringComparer.Ordinal)
            .OrderBy(variant => variant.Key, StringComparer.Ordinal).Select(variant => variant.ToArray())];
        foreach (Measurement[] variant in variants)
            WriteTables(variant, scenario, isShown: !variant.Any(run => evaluated.ContainsKey(run.Key)));
        reported.UnionWith(runs.Select(run => run.Digest));
        if (own is not null) WriteAnswer(own, scenario!, runs, evaluated);
        TellFailures();
    }

    /// <summary>Accounts for the runs that no scenario has reported. Those whose names are unknown are exported,
    /// without a set or a seed and without any comparison.</summary>
    public void WriteRest()
    {
        int replaced = build.Records.Count(record => names.Of(record).Any() && !reported.Contains(record.Digest));
        if (replaced > 0)
            output.Write($"\n{Count(replaced, "run")} not shown, as other runs have the same scenario, set and seed. "
                + "To show them instead, name their scenario file with --file.\n");
        Measurement[] runs = [.. build.Records.Where(record => !names.Of(record).Any())
            .OrderBy(record => record.Id, StringComparer.Ordinal).Select(record => record.Measurement)];
        if (runs.Length == 0) return;
        ReportFolder reports = Reports("unnamed", Origin, null, GapsOf(runs, isPlanned: false));
        reports.Text("runs.csv", text => CsvFormat.Write(text, Anonymous(RunsCsv.Columns, run => run), runs));
        reports.Text("views.csv", text => ViewsCsv.Write(text, runs, first => Anonymous(first, row => row.Run)));
        reports.Delete("summary.md", "compare.csv");
        output.Write($"\n{Count(runs.Length, "run")} not compared: no runs.csv, baseline file or scenario file here "
            + "gives the scenario, set and seed (trials of a 'tune' search have none). Name their scenario file "
            + "with --file, or first write their report with the build that simulated them. "
            + $"Metrics by record id: {reports.PathOf("runs.csv")}\n");
        TellFailures();
    }

    /// <summary>The reports of the scenario's kind, for the sets and seeds in its file.</summary>
    private void WriteAnswer(
        ScenarioOutcome own, StoredScenario scenario, Measurement[] all, Dictionary<RunKey, Measurement> evaluated)
    {
        string name = own.Result.Scenario;
        NotStored[] gaps = [.. GapsOf([.. all.Where(run => evaluated.ContainsKey(run.Key))], isPlanned: true)
            .Concat(scenario.HasViolations ? [NotStored.ViolationCause] : [])
            .Where(gap => own.Report is ReportKind.Summary || gap is not NotStored.Views).Order()];
        own = WithGaps(own, gaps);
        output.Write("\n");
        new TerminalExporter(output, columns: null).Export(own);
        ReportFiles.Json(own, Reports(name, scenario.File, scenario.Compression, gaps));
        ReportFolder reports = Reports(name, Origin, scenario.Compression, gaps);
        ReportFiles.Markdown(own, reports);
        ReportFiles.Csv(own, reports);

        Measurement[] runs = [.. all.Where(run => run.Key.Scenario.Equals(name, StringComparison.Ordinal))];
        int others = runs.Count(run => !evaluated.ContainsKey(run.Key));
        if (others == 0) return;
        reports = FolderOf(runs, scenario);
        reports.Text("runs.csv", text => reports.Csv.Runs(text, runs));
        if (own.Report is ReportKind.Summary) reports.Text("views.csv", text => reports.Csv.Views(text, runs));
        output.Write($"This answer leaves out {Count(others, "run")} that {scenario.File} does not plan, as their "
            + $"seeds or sets differ. All runs: {reports.PathOf("runs.csv")}\n");
    }

    /// <summary>The metrics of one variant's runs, and their comparison by set.</summary>
    private void WriteTables(Measurement[] runs, StoredScenario? scenario, bool isShown)
    {
        string name = runs[0].Key.Scenario;
        ReportFolder reports = FolderOf(runs, scenario);
        if (scenario is null ? names.IsScreened(name) : scenario.Runs.Scenario.Strata is not null)
        {
            // Medians and verdicts over screened seeds would be taken for those of all upgrades.
            reports.Text("runs.csv", text => reports.Csv.Runs(text, runs));
            if (isShown)
                output.Write($"\n{name}: {Count(runs.Length, "run")} not compared, as their seeds were screened for a "
                    + $"rare cause. Metrics by run: {reports.PathOf("runs.csv")}\n{Lines(reports.NotStored)}");
            return;
        }

        ScenarioOutcome outcome = Evaluation.OfStored(
            runs, scenario?.Runs.Scenario.Criteria ?? names.CriteriaOf(name) ?? Criteria.Usual);
        SummaryTable table = ReportFiles.TableOf(outcome.Judged!);
        if (reports.Compression is { Factor: var factor })
            table = table with
            {
                Notes = [FormattableString.Invariant($"times are simulated, with operator time compressed {factor}-")
                    + "fold; divergence.md has real times", .. table.Notes],
            };
        if (isShown)
        {
            output.Write("\n");
            table.WriteText(output);
            output.Write(Lines(NotStoredText.In(reports.NotStored, "summary.md")));
        }

        ReportFiles.Markdown(outcome with { Tables = [table] }, reports);
        ReportFiles.Csv(outcome, reports);
        if (scenario is null) ReportFiles.Json(WithGaps(outcome, reports.NotStored), reports);
    }

    private ReportFolder FolderOf(Measurement[] runs, StoredScenario? scenario)
    {
        bool isPlanned = runs.All(run => scenario?.Planned(run.Key) is not null);
        return Reports(runs[0].Key.Scenario, Origin, isPlanned ? scenario!.Compression : null, GapsOf(runs, isPlanned));
    }

    private NotStored[] GapsOf(Measurement[] runs, bool isPlanned) =>
    [
        .. Enum.GetValues<NotStored>().Where(gap => runs.Any(run => gap switch
        {
            NotStored.ScenarioFile => !isPlanned,
            NotStored.TimeCompression => !isPlanned && MayBeCompressed(run),
            NotStored.DivergenceCases => run is { Upgrade: not null, Divergence: null },
            NotStored.CaseStates => run.Divergence?.Cases.Any(one => one.Group is null) == true,
            NotStored.Views => packed.Contains(run.Digest),
            NotStored.ControllerTerms => run.Views.Rows is [_, ..] rows && rows.All(row => row.Timeouts is null),
            _ => false,
        })),
    ];

    private static ScenarioOutcome WithGaps(ScenarioOutcome outcome, IReadOnlyList<NotStored> all) =>
        NotStoredText.In(all, "result.json") is not [_, ..] gaps ? outcome : outcome with
        {
            Result = outcome.Result with { NotStored = gaps },
            Rates = (outcome.Rates.Result is { } rates ? rates with { NotStored = gaps } : null, outcome.Rates.Runs),
        };

    private static string Lines(IEnumerable<NotStored> gaps) =>
        string.Concat(NotStoredText.Lines(gaps).Select(line => line + "\n"));

    /// <remarks><see cref="Records.StoredFile.Read"/> puts the start of the record's id in the place of the set.
    /// </remarks>
    private static Column<TRow>[] Anonymous<TRow>(IReadOnlyList<Column<TRow>> columns, Func<TRow, Measurement> run) =>
    [
        .. columns.Select(column =>
            column.Name is "set" or "seed" ? new Column<TRow>(column.Name, "", _ => "") : column),
        new("record", "", row => run(row).Key.Set),
    ];

    private ReportFolder Reports(string scenario, string file, TimeCompression? compression, NotStored[] gaps)
    {
        string path = Path.Combine(Folder, FileNames.FolderOf(scenario));
        Directory.CreateDirectory(path);
        written.Add(new ReportFolder(path, file, scenario, hasFigures: false)
        {
            Program = Program,
            Compression = compression,
            NotStored = gaps,
        });
        return written[^1];
    }

    private void TellFailures()
    {
        foreach (string warning in written.SelectMany(one => one.Warnings).Distinct(StringComparer.Ordinal))
            error.Write(warning + "\n");
        HasFailed |= written.Exists(one => one.HasFailed);
        written.Clear();
    }
}
