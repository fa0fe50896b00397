using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Upkeep;

/// <summary>What another version of FlowSim has simulated: its runs are shown, compared and exported as its work, and
/// never mixed with others.</summary>
/// <param name="results">The results folder.</param>
/// <param name="output">Gets the tables.</param>
/// <param name="error">Told of records that cannot be read.</param>
public sealed class OlderRuns(string results, TextWriter output, TextWriter error)
{
    private const string Unnamed = "unnamed";

    /// <summary>The scenario file of runs that have no report; null to look for it.</summary>
    internal string? Source { get; init; }

    /// <summary>Shows the runs of a program, scenario by scenario, and writes their figures as files.</summary>
    /// <param name="build">The program's fingerprint.</param>
    /// <param name="files">What it has left.</param>
    public int Show(string build, IReadOnlyList<StoredFile> files)
    {
        string program = $"flowsim build {Build.ShortOf(build)}";
        OlderNames names = NamesOf(build, files);
        (IReadOnlyList<RunRecord> records, IReadOnlyList<Measurement> runs) = (names.Records, names.Named);
        string folder = Path.Combine(results, $"by-{Build.ShortOf(build)}");
        output.Write($"{results}: {Count(records.Count, "cached run")} by {program}\n");
        TellInferred(names);
        foreach (IGrouping<string, Measurement> scenario in runs
            .GroupBy(run => run.Key.Scenario, StringComparer.Ordinal)
            .OrderBy(scenario => scenario.Key, StringComparer.Ordinal))
        {
            ReportFolder reports = Reports(folder, scenario.Key, program);
            if (names.IsScreened(scenario.Key)) ListScreened(reports, [.. scenario]);
            else Show(reports, [.. scenario], names.CriteriaOf(scenario.Key));
        }

        Measurement[] unnamed = [.. records.Where(record => !names.Of(record).Any())
            .OrderBy(record => record.Id, StringComparer.Ordinal).Select(record => record.Measurement)];
        if (unnamed.Length > 0) List(Reports(folder, Unnamed, program), unnamed);
        foreach (StoredFile broken in files.Where(file => file.Kind == Stored.Violation))
        {
            using JsonDocument said = JsonDocument.Parse(File.ReadAllBytes(broken.Path));
            output.Write($"\n{said.RootElement.GetProperty("violation").GetString()}\n"
                + $"  to reproduce with that build: {said.RootElement.GetProperty("replay").GetString()}\n");
        }

        if (records.Count > 0) output.Write($"\nReports and CSV files: {folder}\n");
        return ExitCode.Ok;
    }

    /// <summary>The runs of a program whose names are known.</summary>
    internal IReadOnlyList<Measurement> Named(string build, IReadOnlyList<StoredFile> files)
    {
        OlderNames names = NamesOf(build, files);
        TellInferred(names);
        return names.Named;
    }

    private OlderNames NamesOf(string build, IReadOnlyList<StoredFile> files) => new(results, build,
        [.. files.Where(file => file.Kind == Stored.Run).Select(file => (file, Read(file)))],
        Source is null ? null : ScenarioFile.Load(Source));

    private void TellInferred(OlderNames names)
    {
        if (names.InferredFrom.Count > 0)
            output.Write($"Runs without a report were matched to {Words.List(names.InferredFrom)} by their rollout "
                + "times, strategy and shard. This assumes that they were simulated from that file, unedited.\n");
    }

    private RunRecord[] Read(StoredFile file)
    {
        try
        {
            return [.. file.Read()];
        }
        catch (InvalidDataException unreadable)
        {
            error.Write($"{file.Path}: skipped ({unreadable.Message})\n");
            return [];
        }
    }

    private void Show(ReportFolder reports, Measurement[] runs, Criteria? criteria)
    {
        ScenarioOutcome outcome = Evaluation.OfStored(runs, criteria ?? Criteria.Usual);
        bool isComparison = outcome.Result.Sets.Count > 1;
        SummaryTable table = ReportFiles.TableOf(outcome.Judged!);
        const string Defaults = "the scenario file was not found, so the verdicts use default margins and no primary "
            + "metric; they may differ from the original report";
        if (isComparison && criteria is null) table = table with { Notes = [Defaults, .. table.Notes] };
        output.Write("\n");
        table.WriteText(output);
        ReportFiles.Markdown(outcome with { Tables = [table] }, reports);
        ReportFiles.Csv(outcome, reports);
        foreach (string warning in reports.Warnings) error.Write(warning + "\n");
    }

    /// <summary>Medians and verdicts over screened seeds would be taken for those of all upgrades.</summary>
    private void ListScreened(ReportFolder reports, Measurement[] runs)
    {
        reports.Text("runs.csv", text => CsvFiles.Today.Runs(text, runs));
        output.Write($"\n{runs[0].Key.Scenario}: {Count(runs.Length, "run")} not compared, as their seeds were "
            + $"screened for a rare cause. Metrics by run: {reports.PathOf("runs.csv")}\n");
        foreach (string warning in reports.Warnings) error.Write(warning + "\n");
    }

    /// <summary>Exports runs whose names are unknown, without a set or a seed and without any comparison.</summary>
    private void List(ReportFolder reports, Measurement[] runs)
    {
        reports.Text("runs.csv", text => CsvFormat.Write(text, Anonymous(RunsCsv.Columns, run => run), runs));
        reports.Text("views.csv", text => ViewsCsv.Write(text, runs, first => Anonymous(first, row => row.Run)));
        reports.Delete("summary.md", "compare.csv");
        output.Write($"\n{Count(runs.Length, "run")} not compared: no runs.csv, baseline file or scenario file here "
            + "gives the scenario, set and seed (trials of a 'tune' search have none). Name their scenario file "
            + "with --file, or first write their report with the build that simulated them. "
            + $"Metrics by record id: {reports.PathOf("runs.csv")}\n");
        foreach (string warning in reports.Warnings) error.Write(warning + "\n");
    }

    /// <remarks><see cref="StoredFile.Read"/> puts the start of the record's id in the place of the set.</remarks>
    private static Column<TRow>[] Anonymous<TRow>(IReadOnlyList<Column<TRow>> columns, Func<TRow, Measurement> run) =>
    [
        .. columns.Select(column =>
            column.Name is "set" or "seed" ? new Column<TRow>(column.Name, "", _ => "") : column),
        new("record", "", row => run(row).Key.Set),
    ];

    private static ReportFolder Reports(string folder, string scenario, string program)
    {
        string path = Path.Combine(folder, scenario);
        Directory.CreateDirectory(path);
        return new ReportFolder(path, "records", scenario, hasFigures: false) { Program = program };
    }

    private static string Count(int number, string what) =>
        FormattableString.Invariant($"{number:N0} {what}{(number == 1 ? "" : "s")}");
}
