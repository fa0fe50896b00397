using System.Threading;
using System.Threading.Tasks;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;
using FlowSim.Scenarios.Workers;

namespace FlowSim.Scenarios.Watching;

/// <summary>
/// The <c>watch</c> command: serves the report with live controls and reloads the file when it is saved.
/// </summary>
/// <param name="port">The HTTP port; null for any free port.</param>
/// <param name="output">Receives the URL and the results.</param>
/// <param name="error">Receives errors.</param>
internal sealed class WatchCommand(RunOptions options, int? port, TextWriter output, TextWriter error)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);

    private readonly TextWriter error = TextWriter.Synchronized(error);

    /// <summary>Watches until cancelled; cancellation is the normal exit.</summary>
    public int Run(CancellationToken cancel)
    {
        if (!File.Exists(options.File)) throw new ScenarioException($"there is no file '{options.File}'");
        using LiveSession session = new(new SessionFiles(options.Out, options.File));
        using PageServer server = new(port, new LiveRoutes(session, Path.GetFileName(options.File)), error);
        output.Write($"Serving the report for {options.File} at {server.Address} (updates when you move a control or "
            + "save; Ctrl-C stops)\n");
        if (session.State.ResumableSessions is [var newest, ..])
            output.Write($"To continue the session in {newest.Path}, press Resume on the page.\n");
        foreach (string notice in session.State.Notices) error.Write($"warning: {notice}\n");
        using var shutdown = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        Task reloading = StartThread(() =>
        {
            try
            {
                ReloadOnChange(session, server, shutdown.Token);
            }
            finally
            {
                shutdown.Cancel();
            }
        });
        try
        {
            HandleChanges(session, server, shutdown.Token);
        }
        finally
        {
            shutdown.Cancel();
            reloading.GetAwaiter().GetResult();
        }

        if (session.State.SavedAs is { } saved) output.Write($"The session is saved in {saved}\n");
        if (session.State.SaveError is { } why) error.Write(why + "\n");
        return ExitCode.Ok;
    }

    /// <summary>Handles each change: updates the live page first, then the results folder.</summary>
    private void HandleChanges(LiveSession session, PageServer server, CancellationToken shutdown)
    {
        MemoryRuns records = new(options.Workers, RecordStore.In(options.Out, line => error.Write(line + "\n")));
        HashSet<string> warmedUp = [];
        FileReports? reports = null;
        Task writing = Task.CompletedTask;
        for (long handledGeneration = 0;
            WaitForChange(session, handledGeneration, shutdown) is { } state;
            handledGeneration = state.Generation)
        {
            if (state.FileError is not null) continue;
            using (var stop = CancellationTokenSource.CreateLinkedTokenSource(shutdown, state.OutdatedToken))
            {
                if (state is { IsValid: true, Scenario: { } scenario, Draft: { } draft })
                    ReportFailures(session, state, () =>
                    {
                        new LiveStudy(scenario, draft, records, options).Run(
                            (progress, screen) => session.ShowProgress(state.Generation, progress, screen), stop.Token);
                        // If this process has simulated nothing itself, the JIT has not compiled the simulator yet.
                        if (records.SimulatedCount == 0 && warmedUp.Add(scenario.Name))
                            LiveStudy.WarmUp(scenario, stop.Token);
                    });
                if (stop.IsCancellationRequested) continue;
            }

            if (!ReferenceEquals(reports?.Scenarios, state.Scenarios))
                reports = new FileReports(options, state.Scenarios, server, output, error);
            (FileReports currentReports, Task previousWriting) = (reports, writing);
            // Writing files cannot be cancelled, and the next change must not wait for it.
            writing = StartThread(() => ReportFailures(session, state, () =>
            {
                previousWriting.Wait(CancellationToken.None);
                using var stop = CancellationTokenSource.CreateLinkedTokenSource(shutdown, state.OutdatedToken);
                currentReports.Write(warning => session.Update(now => now with { FileWarning = warning }), stop.Token);
                session.Update(state.Generation, now => now with { IsIdle = true });
            }));
        }

        writing.Wait(CancellationToken.None);
    }

    /// <summary>Waits for the next planned change; null on shutdown.</summary>
    private static LiveState? WaitForChange(LiveSession session, long handledGeneration, CancellationToken shutdown)
    {
        try
        {
            shutdown.ThrowIfCancellationRequested();
            return session.WaitFor(state => state.Generation > handledGeneration && !state.IsPlanning, shutdown)
                .GetAwaiter().GetResult();
        }
        catch (OperationCanceledException)
        {
            return null;
        }
    }

    /// <summary>
    /// Runs work and reports any failure on the page and in the terminal, without ending the command.
    /// </summary>
    private void ReportFailures(LiveSession session, LiveState state, Action work)
    {
        try
        {
            work();
        }
        catch (OperationCanceledException)
        {
            // Superseded by a newer change, or shutting down.
        }
        catch (Exception failed)
        {
            if (failed is IOException or UnauthorizedAccessException) FailedWrites.MarkFailed();
            Failure failure = failed switch
            {
                WorkFailedException lost => lost.Failure,
                IOException or UnauthorizedAccessException =>
                    new Failure($"{options.Out}: results could not be written ({failed.Message})", Digest: null,
                        Details: ""),
                _ => Failure.Of(failed),
            };
            error.Write($"{failure.Line}\n{failure.Trace}");
            session.Update(state.Generation, now => now with { RunError = failure.Line });
        }
    }

    /// <summary>Reloads the scenario file whenever it or an included file changes.</summary>
    /// <remarks>Polls, because not every file system reports changes.</remarks>
    private void ReloadOnChange(LiveSession session, PageServer server, CancellationToken shutdown)
    {
        string folder = Path.GetDirectoryName(Path.GetFullPath(options.File))!;
        string[] includes = [];
        while (!shutdown.IsCancellationRequested)
        {
            // Take timestamps before reading, so that no save is missed.
            Dictionary<string, (DateTime, long)> stampsAtLoad = ReadStamps(withCsvFiles: true);
            server.SetStatus("loading the scenario file", isWrong: false);
            session.Load(() =>
            {
                var file = ScenarioFile.Load(options.File, options.Selection);
                includes = [.. file.Files.Pack().Included.Keys.Select(name => Path.GetFullPath(name, folder))];
                foreach (string path in includes) stampsAtLoad.TryAdd(path, StampOf(path));
                // Refuses a results folder that cannot be written to.
                _ = new ResultsFolder(options.Out, line => error.Write(line + "\n"), hasFigures: false);
                return file;
            }, options.Selection, options.ChecksInvariants);
            string? fileError = session.State.FileError;
            if (fileError is not null)
            {
                error.Write(fileError + "\n");
                server.SetStatus(fileError, isWrong: true);
            }

            // An invalid file's includes are unknown, so watch all CSV files in its folder.
            while (!shutdown.WaitHandle.WaitOne(PollInterval))
            {
                if (ReadStamps(withCsvFiles: fileError is not null).Except(stampsAtLoad).Any()) break;
            }
        }

        Dictionary<string, (DateTime, long)> ReadStamps(bool withCsvFiles) => includes.Append(options.File)
            .Concat(withCsvFiles && Directory.Exists(folder) ? Directory.EnumerateFiles(folder, "*.csv") : [])
            .Distinct().ToDictionary(path => path, StampOf);
    }

    private static (DateTime WrittenAt, long Length) StampOf(string path)
    {
        FileInfo file = new(path);
        return file.Exists ? (file.LastWriteTimeUtc, file.Length) : default;
    }

    private static Task StartThread(Action work) =>
        Task.Factory.StartNew(work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
}
