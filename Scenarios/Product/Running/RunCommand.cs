using System.Runtime.InteropServices;
using System.Threading;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Running;

/// <summary>The verb <c>run</c>: makes runs, derives results from records, holds them against expectations.</summary>
/// <param name="options">What was asked.</param>
/// <param name="output">Gets progress and results.</param>
/// <param name="error">Gets everything that is wrong.</param>
/// <param name="columns">Width of the terminal; null if output goes elsewhere.</param>
public sealed class RunCommand(RunOptions options, TextWriter output, TextWriter error, int? columns)
{
    /// <summary>More scenarios than these get short answers, unless details are asked for.</summary>
    private const int MostInFull = 3;

    private readonly TextWriter error = TextWriter.Synchronized(error);

    /// <summary>Told how far the runs are; null for nobody.</summary>
    public Action<string>? Progressed { get; init; }

    /// <summary>Makes the search of a scenario that has one; null to make the runs of its sets instead.</summary>
    public Func<ScenarioFile, Scenario, CancellationToken, int>? Search { get; init; }

    /// <summary>Throws a <see cref="ScenarioException"/> for a search that cannot start, before anything is simulated.
    /// </summary>
    public Action<Scenario>? CheckSearch { get; init; }

    /// <summary>Whether every scenario is printed in full, however many there are.</summary>
    public bool HasDetails { get; init; }

    /// <summary>The page that was written; null for none.</summary>
    public string? PageFile { get; private set; }

    /// <summary>Runs to the end, or until the token is cancelled.</summary>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    /// <exception cref="ScenarioException">A mistake in the input; nothing was written.</exception>
    public int Run(CancellationToken cancel)
    {
        var file = ScenarioFile.Load(options.File, options.Selection);
        if (options.Shard is { } shard) return RunShard(file, shard, cancel);
        // The caller gets the results on its own thread, and none of an interrupted batch.
        List<ScenarioResult> results = [];
        Batch batch = new(file, options with { OnResult = results.Add }, output, error, columns)
        {
            Progressed = Progressed,
            HasSummary = true,
            IsShort = !HasDetails && options.Selection.Scenario is null
                && file.Scenarios.Count(scenario => scenario.World is null) > MostInFull,
            PublishesFailures = true,
        };
        IReadOnlyList<PlannedRun> asked = options.Selection.Of(batch.Plan);
        ILookup<bool, PlannedRun> chosen = asked.ToLookup(run =>
            Search is not null && run.Scenario is { Tune: not null, World: null }
            && options.Selection is { Set: null, Seed: null });
        PlannedRun[] runs = [.. chosen[false]];
        Scenario[] searched = [.. chosen[true].Select(run => run.Scenario).Distinct()];
        foreach (Scenario scenario in searched) CheckSearch?.Invoke(scenario);
        int code = ExitCode.Ok;
        if (runs.Length > 0)
        {
            foreach (OnRecord on in batch.Simulate(runs, cancel, early: Answer)) Answer(on);
            if (!batch.IsStopped && options.OnResult is { } told) results.ForEach(told);
            code = batch.Finish();
        }

        PageFile = batch.PageFile;
        options.Reports.Clear();
        if (searched.Length > 0) options.Reports.Add(batch.Page);
        foreach (Scenario scenario in searched)
        {
            if (code > ExitCode.ExpectationMissed) return code;
            code = Math.Max(code,
                SavedSearch.Record(options, file, scenario, error, () => Search!(file, scenario, cancel)));
        }

        return code;

        void Answer(OnRecord on) => batch.Export(Evaluation.Of(on));
    }

    private int RunShard(ScenarioFile file, Shard shard, CancellationToken cancel)
    {
        IndexedPlan plan = new(file, options.Selection, options.IsWatched);
        Shard.RefuseSearches(plan.Sample);
        PlannedRun[][] runs = plan.Of(shard);
        Batch batch = new(file, options, output, error, columns)
        {
            Plan = [.. runs.SelectMany(variants => variants)],
            Progressed = Progressed,
            IsReported = false,
            IsContinued = true,
        };
        batch.Simulate([.. runs.Select(variants => variants[0])], cancel);
        return batch.Finish();
    }
}

/// <summary>What the user asked of a command that makes runs.</summary>
/// <param name="File">The scenario file as written.</param>
/// <param name="Selection">Which of its runs.</param>
/// <param name="Out">The results folder.</param>
/// <param name="Workers">Runs at a time.</param>
/// <param name="IsFresh">Simulate even what is on record, and compare.</param>
/// <param name="IsWatched">Whether the oracles watch.</param>
/// <param name="Engine">Repeats each run, unless it is the wheel, which makes the runs.</param>
/// <param name="HasFigures">Whether figures are drawn as files of their own, which takes longer than a short run.
/// </param>
/// <param name="Shard">The part of the runs to make, without a report; null for all.</param>
public sealed record RunOptions(
    string File, Selection Selection, string Out, int Workers, bool IsFresh, bool IsWatched,
    QueueKind Engine = QueueKind.Wheel, bool HasFigures = false, Shard? Shard = null)
{
    /// <summary>Gets the result of each scenario once all runs have ended; null for nobody.</summary>
    public Action<ScenarioResult>? OnResult { get; init; }

    /// <summary>Where progress is shown; null for the command's output.</summary>
    public ProgressOutput? ProgressOutput { get; init; }

    /// <summary>The reports of this command so far. Its searches follow its other scenarios, and add to their CSV file.
    /// </summary>
    internal List<PageReport> Reports { get; } = [];

    /// <summary>Whether the output ends with the number of runs and their CPU time.</summary>
    internal bool TellsCost { get; init; } = true;
}

/// <summary>Ctrl-C or a polite kill: the first asks the runs to stop, the second ends the process as usual.</summary>
public sealed class Interruption : IDisposable
{
    private readonly CancellationTokenSource source = new();
    private readonly PosixSignalRegistration[] registrations;

    public Interruption() => registrations =
    [
        PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop),
        PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop),
    ];

    /// <summary>Cancelled by the first signal.</summary>
    public CancellationToken Token => source.Token;

    /// <summary>Does what may be interrupted, and says so if it was.</summary>
    /// <returns>What the work returns, or <see cref="ExitCode.Interrupted"/>.</returns>
    public static int Guard(TextWriter error, Func<CancellationToken, int> work)
    {
        using Interruption interruption = new();
        try
        {
            return work(interruption.Token);
        }
        catch (OperationCanceledException)
        {
            error.Write("interrupted\n");
            return ExitCode.Interrupted;
        }
    }

    public void Dispose()
    {
        foreach (PosixSignalRegistration registration in registrations) registration.Dispose();
        source.Dispose();
    }

    private void Stop(PosixSignalContext signal)
    {
        try
        {
            signal.Cancel = !source.IsCancellationRequested;
            source.Cancel();
        }
        catch (ObjectDisposedException)
        {
            // The signal came as the last run was reported; it takes its usual course.
        }
    }
}

/// <summary>What runs cost, in one line.</summary>
internal static class Cost
{
    /// <summary>How many runs there were, and what they took.</summary>
    /// <param name="finished">The runs.</param>
    /// <param name="here">CPU time of this process.</param>
    /// <param name="beside">CPU time of its workers.</param>
    /// <param name="elapsed">How long it took.</param>
    public static string Line(List<FinishedRun> finished, TimeSpan here, TimeSpan beside, TimeSpan elapsed)
    {
        double cpu = (here + beside).TotalSeconds;
        int reused = finished.Count(run => run.IsReused);
        long messages = finished.Sum(run => run.Deliveries);
        return FormattableString.Invariant(
            $"\n{finished.Count - reused} runs simulated, {reused} cached; ")
            + FormattableString.Invariant(
            $"{messages:N0} messages in {cpu:F1} CPU-seconds ({elapsed.TotalSeconds:F1} s of wall-clock time)\n");
    }
}
