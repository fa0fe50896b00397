using System.Diagnostics;
using System.Threading;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Report.Page;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Running;

/// <summary>Makes runs of a file and has what is on record reported, scenario by scenario.</summary>
/// <param name="file">The file.</param>
/// <param name="options">What was asked of it.</param>
/// <param name="output">Gets progress and results.</param>
/// <param name="error">Gets everything that is wrong; synchronized.</param>
/// <param name="columns">Width of the terminal; null if output goes elsewhere.</param>
public sealed class Batch(
    ScenarioFile file, RunOptions options, TextWriter output, TextWriter error, int? columns)
{
    private readonly List<FinishedRun> broken = [];
    private readonly Dictionary<string, OnRecord> reported = new(StringComparer.Ordinal);

    /// <summary>Prints and stores the results.</summary>
    internal Reporter Reporter => field ??= new Reporter(this, options, output, columns);

    /// <summary>All runs of the file, under the names that watched or unwatched runs have.</summary>
    /// <remarks>A shard is given its own runs instead.</remarks>
    public IReadOnlyList<PlannedRun> Plan
    {
        get
        {
            if (field is null) RunLimits.RefuseReport(file, options.Selection);
            return field ??= Planning.Plan.Of(file, options.IsWatched);
        }

        internal init;
    }

    /// <summary>The file as its user wrote it.</summary>
    public string File => options.File;

    /// <summary>The other worlds that are wanted; null for all that the file names.</summary>
    public IReadOnlyList<string>? Worlds { get; init; }

    /// <summary>The page of the file.</summary>
    public PageReport Page => field ??= NewPage();

    /// <summary>Told how far the runs are; null for nobody.</summary>
    public Action<string>? Progressed { get; init; }

    /// <summary>The file whose page it is; null for that of the runs.</summary>
    public string? PageOf { get; init; }

    /// <summary>Whether the page is named in the output.</summary>
    public bool TellsPage { get; init; } = true;

    /// <summary>The page that was written; null for none.</summary>
    public string? PageFile { get; private set; }

    /// <summary>Whether it is known of a run that the protocol breaks there, so that it need not be told.</summary>
    public Predicate<PlannedRun> IsKnownToBreak { get; init; } = _ => false;

    /// <summary>Runs in which the protocol broke, as more nodes are at fault than it tolerates.</summary>
    public IReadOnlyList<FinishedRun> Broken => broken;

    /// <summary>Runs that have no result, as a worker was lost or FlowSim made a mistake.</summary>
    public IReadOnlyList<FinishedRun> Failed { get; private set; } = [];

    /// <summary>Whether notes on the plan and runs on record were told before.</summary>
    public bool IsContinued { get; init; }

    /// <summary>Whether what is on record is reported. A part of a study says nothing by itself.</summary>
    public bool IsReported { get; init; } = true;

    /// <summary>Whether it ends with a line for each scenario.</summary>
    internal bool HasSummary { get; init; }

    /// <summary>Whether a scenario whose runs all failed gets a result too.</summary>
    internal bool PublishesFailures { get; init; }

    /// <summary>Notes what is likely not meant, makes what is missing, reports, and tells what failed.</summary>
    /// <param name="chosen">The runs that are asked for. What the plan has of them in other worlds is made too.</param>
    /// <param name="report">Tells of one scenario, and returns a line for every missed expectation.</param>
    /// <param name="cancel">Stops soon; finished runs stay.</param>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    public int Make(IReadOnlyList<PlannedRun> chosen, Func<OnRecord, ResultsFolder, IReadOnlyList<string>> report,
        CancellationToken cancel)
    {
        IReadOnlyList<PlannedRun> elsewhere = [.. OtherWorlds.Of(chosen, Plan).Where(run =>
            Worlds?.Contains(run.Scenario.World, StringComparer.Ordinal) ?? true)];
        IReadOnlyList<PlannedRun> runs = [.. chosen, .. elsewhere];
        if (!IsContinued)
        {
            RecordStore.TellOthers(options.Out, runs.Select(run => run.Id), output);
            PlanNotes.Tell(runs, error);
        }

        ILookup<string, Scenario> scenarios = file.Scenarios.ToLookup(one => one.Name, StringComparer.Ordinal);
        var folder = new ResultsFolder(options.Out, line => error.Write(line + "\n"),
            options.HasFigures || file.Scenarios.Any(one => one.Format.HasFigures), options.Shard)
        {
            FilesOf = name => scenarios[name].First() is var one ? one.Format.CsvFiles(one) : null!,
            RunsOf = reported.GetValueOrDefault,
        };
        long begun = Stopwatch.GetTimestamp();
        TimeSpan before = Environment.CpuUsage.TotalTime;
        try
        {
            if (options.Shard is null) KeepNames(runs);
            else folder.Records.NameShardRuns(runs);
            Execution execution = new(folder.Records, file, options.Workers, options.IsFresh, options.IsWatched,
                options.Engine);
            // Whoever repeats a part of a study need not see its runs break again.
            bool takesBroken = options.Shard is null || options.IsFresh;
            List<FinishedRun> finished = Execute(execution,
                [.. runs.Where(run => takesBroken || !folder.Records.HasViolation(run.Id))], folder, cancel);
            broken.AddRange(finished.Where(done => done.Failure is { IsResult: true }));
            Failed = [.. finished.Where(done => done.Failure is { IsResult: false })];
            List<string> missed = [];
            HashSet<RunKey> asked = [.. runs.Select(run => run.Key)];
            ILookup<string, Scenario> others = elsewhere.Select(run => run.Scenario).Distinct()
                .ToLookup(scenario => scenario.NameInFile, StringComparer.Ordinal);
            foreach (Scenario scenario in chosen.Select(run => run.Scenario).Distinct().Where(_ => IsReported))
            {
                OnRecord records =
                    OnRecord.Of(scenario, others[scenario.Name], Plan, folder.Records.Find, finished, asked);
                reported.Clear();
                reported.Add(scenario.Name, records);
                if (records.Runs.Count > 0) missed.AddRange(report(records, folder));
                else if (PublishesFailures && records.Failures.Count > 0) Reporter.PublishFailure(records, folder);
                else if (records.Violated.Count > 0) Head(records);
            }

            if (!Page.IsEmpty)
            {
                PageFile = folder.Write(PageOf ?? options.File, Page);
                if (TellsPage) output.Write($"Report: {PageFile}\n");
            }

            int code = Conclude(finished, missed, folder);
            if (options.TellsCost)
                output.Write(Cost.Line(finished, Environment.CpuUsage.TotalTime - before, execution.CpuBeside,
                    Stopwatch.GetElapsedTime(begun)));
            if (HasSummary) FileSummary.Write(output, Reporter.Results);
            return code;
        }
        catch (OperationCanceledException)
        {
            int known = runs.Count(run => folder.Records.Has(run.Id));
            error.Write(FormattableString.Invariant(
                $"interrupted: {known} of {runs.Count} runs are cached in {options.Out}; ")
                + "run the same command again to resume\n");
            return ExitCode.Interrupted;
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
        {
            error.Write($"{options.Out}: results could not be written "
                + $"({InputFile.Reason(failed, options.Out, options.Out)}); cached runs are kept\n");
            return ExitCode.InputOutputFailure;
        }
    }

    /// <summary>Stores the names of all planned runs in the scenarios of some.</summary>
    private void KeepNames(IReadOnlyList<PlannedRun> runs)
    {
        ILookup<string, PlannedRun> planned = Plan.ToLookup(run => run.Scenario.Name, StringComparer.Ordinal);
        foreach (string scenario in runs.Select(run => run.Scenario.Name).Distinct(StringComparer.Ordinal))
            new NameFiles(options.Out).Write(scenario, planned[scenario]);
    }

    private List<FinishedRun> Execute(
        Execution execution, IReadOnlyList<PlannedRun> runs, ResultsFolder folder, CancellationToken cancel)
    {
        List<FinishedRun> finished = [];
        using var progress = new Progress(runs.Count, output, columns is not null, options.Workers, Progressed);
        execution.Run(runs, done =>
        {
            if (ViolationOf(done) is { } violation) folder.Records.Publish(violation);
            finished.Add(done);
            progress.Finished(done);
        }, progress.Within, cancel);
        return finished;
    }

    private int Conclude(List<FinishedRun> finished, List<string> missed, ResultsFolder folder)
    {
        foreach (FinishedRun done in finished)
        {
            if (!broken.Contains(done) || !IsKnownToBreak(done.Run)) Tell(done, folder);
        }

        if (options.Engine != QueueKind.Wheel)
        {
            int agree = finished.Count(done => done.Failure is null);
            output.Write(FormattableString.Invariant(
                $"\n{agree} of {finished.Count} runs have the same digests on {options.Engine}\n"));
        }

        foreach (string line in missed) error.Write(line + "\n");
        // Reports read the records again: what somebody deleted or damaged meanwhile they know nothing of.
        int gone = finished.Count(done => done.Failure is null && !folder.Records.Has(done.Run.Id));
        if (gone > 0)
            error.Write(FormattableString.Invariant($"{options.Out}: {gone} cached runs were deleted or damaged ")
                + "meanwhile; run the same command again\n");
        // Commands without a typed result, such as audit and check, report their own failures.
        ResultStatus own = Failed.Any(done => !done.Failure!.IsLost) ? ResultStatus.InternalError
            : Failed.Count > 0 || gone > 0 || folder.HasFailed ? ResultStatus.Incomplete
            : missed.Count > 0 ? ResultStatus.CheckFailed : ResultStatus.Ok;
        return FileResult.ExitCodeOf(Reporter.Results.Select(result => result.Status).Append(own).Max());
    }

    private void Tell(FinishedRun done, ResultsFolder folder)
    {
        if (done.Failure is not { } failure) return;
        error.Write(failure.Line + "\n");
        if (!failure.IsLost)
        {
            error.Write($"  repeat: {ReplayLine(done.Run)}\n");
            error.Write($"  timeline: {TimelineLine(done.Run)}\n");
        }

        if (ViolationOf(done) is not null)
        {
            error.Write($"  minimal scenario: {ShrinkLine(done.Run)}\n");
            error.Write($"  saved in: {folder.Records.ViolationPathOf(done.Run.Id)}\n");
        }

        error.Write(failure.Trace);
    }

    /// <summary>A page of the file that has nothing yet.</summary>
    public PageReport NewPage() => new(Plan, new PageCommand(Quote.Shell(options.File),
        options.Out is ResultsFolder.Usual ? "" : $" --out {Quote.Shell(options.Out)}"));

    /// <summary>Begins what is said of a scenario: with what makes its runs others than were asked for.</summary>
    /// <returns>Puts the same before a table that goes to a file.</returns>
    public Func<SummaryTable, SummaryTable> Head(OnRecord on) => Reporter.Head(on);

    /// <summary>Prints a result, writes it to result.json, and counts it towards the exit code.</summary>
    /// <returns>Puts its statement before a table that goes to a Markdown file.</returns>
    internal Func<SummaryTable, SummaryTable> Publish(ScenarioResult result, ResultsFolder folder) =>
        Reporter.Publish(result, folder);

    /// <summary>Shows a table as its width allows.</summary>
    /// <param name="table">The table.</param>
    /// <param name="list">What a terminal that is too narrow for it gets as a list; null for the same.</param>
    public void Show(SummaryTable table, SummaryTable? list = null)
    {
        if (table.Width > columns) (list ?? table).WriteList(output);
        else table.WriteText(output);
    }

    /// <summary>Shows what a study answers, and the few figures beside it.</summary>
    /// <param name="on">Its runs.</param>
    /// <param name="judged">The study.</param>
    /// <param name="folder">Where what conditions cost is written.</param>
    public void ShowAnswer(OnRecord on, JudgedStudy judged, ResultsFolder folder)
    {
        StatementWriter.WriteTerminal(output,
            ResultText.Of(SetEvaluation.Of(judged, on.ExpectedMetrics)) with { Title = "", Size = "" }, columns);
        Reporter.WriteCosts(on, judged, folder);
    }

    /// <summary>Writes and shows what a scenario's conditions cost, and which sets keep to its limits.</summary>
    /// <returns>Whether it has conditions or limits.</returns>
    public bool ReportCosts(OnRecord on, Shortlist? shortlist, ResultsFolder folder)
    {
        IReadOnlyList<CostStudy> costs = on.Costs;
        if (costs.Count == 0) return false;
        foreach (CostStudy cost in costs) Show(CostTable.Of(cost, shortlist, isShort: true));
        folder.Write(options.File, costs, shortlist);
        return true;
    }

    /// <summary>Writes and shows the map of a scenario that is one.</summary>
    public void ReportMap(OnRecord on, ScenarioMap map, ResultsFolder folder) => Reporter.Map(on, map, folder);

    /// <summary>Writes and shows the grid of a scenario that is one.</summary>
    public void ReportGrid(OnRecord on, ScenarioGrid grid, ResultsFolder folder) => Reporter.Grid(on, grid, folder);

    /// <summary>How to see one of the runs again.</summary>
    public void WriteReplay(PlannedRun run) => output.Write($"Timeline of one run: {TimelineLine(run)}\n");

    /// <summary>What a failed run leaves behind, if the simulation itself found the fault.</summary>
    private Violation? ViolationOf(FinishedRun done) => done.Failure is { Digest: { } digest }
        ? new Violation(done.Run.Id, done.Run.Key, done.Failure.Line, digest, ReplayLine(done.Run))
        : null;

    private string ReplayLine(PlannedRun run) => $"flowsim run {Words(run)} --fresh"
        + (options.Engine == QueueKind.Wheel ? "" : $" --engine {options.Engine.ToString().ToLowerInvariant()}");

    /// <summary>The command that makes a failing run small.</summary>
    public string ShrinkLine(PlannedRun run) => $"flowsim shrink {Which(run)}";

    /// <summary>The command that shows a run as a timeline.</summary>
    public string TimelineLine(PlannedRun run) => $"flowsim replay {Words(run)}";

    private string Words(PlannedRun run) => $"{Which(run)} --out {Quote.Shell(options.Out)}";

    private string Which(PlannedRun run) => $"{Quote.Shell(options.File)} --scenario {Quote.Shell(run.Scenario.Name)} "
        + FormattableString.Invariant($"--set {Quote.Shell(run.Set.Name)} --seed {run.Spec.Seed}");

    /// <summary>A word as a shell takes it.</summary>
    public static string Quoted(string word) => Quote.Shell(word);
}
