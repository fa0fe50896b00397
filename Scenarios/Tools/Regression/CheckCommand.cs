using System.Runtime.CompilerServices;
using System.Text;
using System.Threading;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Replaying;
using FlowSim.Scenarios.Running;
using FlowSim.Scenarios.Workers;
using static System.FormattableString;

namespace FlowSim.Scenarios.Regression;

/// <summary>The options specific to <c>flowsim check</c>.</summary>
/// <param name="AcceptReason">The reason for accepting the current results as the baseline; null to accept
/// nothing.</param>
/// <param name="NewSeeds">The number of additional, date-derived seeds per set.</param>
/// <param name="Budget">The wall-clock limit; null for none.</param>
/// <param name="Date">The date of the check.</param>
internal sealed record CheckOptions(string? AcceptReason, int NewSeeds, TimeSpan? Budget, DateOnly Date);

/// <summary>The <c>check</c> command: simulates a file's runs and compares each with the baseline.</summary>
/// <remarks>Only what needs attention goes to stderr, so a passing cron job sends no mail.</remarks>
/// <param name="run">What to simulate, and where results are stored.</param>
/// <param name="output">Receives progress, and the verdict if nothing changed.</param>
/// <param name="error">Receives the changes.</param>
/// <param name="columns">The terminal width; null if output is redirected.</param>
internal sealed class CheckCommand(
    RunOptions run, CheckOptions options, TextWriter output, TextWriter error, int? columns)
{
    /// <summary>Limits the edits shown, so that a rewritten file is not listed in full.</summary>
    private const int MaxEdits = 12;

    private readonly TextWriter error = TextWriter.Synchronized(error);

    /// <summary>Simulates the file's seeds and then any new ones, compares them with the baseline, updates the history,
    /// prints the verdict, accepts it if asked to, and writes the reports.</summary>
    /// <returns>An <see cref="ExitCode"/>. Those above <c>ExpectationMissed</c> mean that runs are missing.</returns>
    /// <exception cref="ScenarioException">The input is invalid; nothing was written.</exception>
    public int Run(CancellationToken cancel)
    {
        CheckFiles.Delete(run);
        // A selected condition shares the baseline of its whole scenario, so both must judge it alike.
        var file = ScenarioFile.Load(run.File, run.Selection);
        string baselinePath = Baseline.PathOf(run.File);
        ReportPlace.Reserve(run.Out, run.File, [.. CheckReports.All, ReportPlace.AcceptedCopyFile]);
        string source = CheckReports.SourceOf(file);
        // --accept may overwrite any baseline file that can be read, even if somebody has edited it.
        if (options.AcceptReason is not null) NewFile.RejectIfInput(baselinePath, option: null);
        Baseline baseline = File.Exists(baselinePath)
            ? BaselineText.Read(InputFile.Read(baselinePath, baselinePath, problem => new ScenarioException(problem)))
            : Baseline.None;
        using var budget = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        if (options.Budget is { } max) budget.CancelAfter(max);
        CurrentResults current = new(file, run, baseline, output, error, columns);
        int fileSeedCode = current.Simulate(budget.Token);
        NewSeeds newSeeds = new(file, run, current.AsBaseline, output, error, columns);
        // Higher exit codes mean that the simulation itself failed or was interrupted.
        bool hasAllFileRuns = fileSeedCode <= ExitCode.ExpectationMissed;
        int newSeedCode = hasAllFileRuns && options.NewSeeds > 0
            ? newSeeds.Simulate(options.Date, options.NewSeeds, budget.Token)
            : ExitCode.Ok;
        bool hasInternalError = fileSeedCode is ExitCode.Inconsistent || newSeedCode is ExitCode.Inconsistent;
        bool wasStopped = fileSeedCode is ExitCode.Interrupted || newSeedCode is ExitCode.Interrupted;
        bool isInterrupted = wasStopped && cancel.IsCancellationRequested;
        if (isInterrupted && fileSeedCode is ExitCode.Interrupted) return ExitCode.Interrupted;
        if (wasStopped && !isInterrupted)
            error.Write("the time limit (--budget) was reached; repeat the command to resume\n");

        string? whyIncomplete = hasAllFileRuns ? null : IncompleteReason.RunsMissing;
        Check check = RequireFinishedSeeds(current.CompareWith(options.Date, baseline) with
        {
            NewSeedFailures = newSeeds.FailureNotes,
            NewSeedRuns = newSeeds.Runs,
            UnfinishedNewSeeds = newSeeds.Unfinished,
            RunsWithoutResult = [.. current.Failed.Concat(newSeeds.Failed).Select(RunNote.Of)],
            WhyIncomplete = hasInternalError ? IncompleteReason.InternalError : whyIncomplete,
        });
        string? folder = ResultsFolder.Find(run.Out, run.File);
        if (isInterrupted)
        {
            // Save the history even when interrupted: runs that halt are slow to simulate, so dropping interrupted
            // checks would undercount halts.
            if (folder is not null && TrySave(() => WithHistory(check, file, current, folder)) is { } problem)
                error.Write($"{problem}\n");
            return ExitCode.Interrupted;
        }

        LastPassingBuild? lastPassing = folder is null ? null : new LastPassingBuild(Path.Combine(folder, "program"));
        AcceptedFile? acceptedFile = folder is null ? null
            : new AcceptedFile(Path.Combine(folder, ReportPlace.AcceptedCopyFile));
        byte[] scenarioBytes = file.Files.Pack().Root;
        if (acceptedFile is not null)
            check = check with { Edits = acceptedFile.Edits(Path.GetFileName(run.File), scenarioBytes) };
        if (lastPassing?.Older is { } older && check.RunToReplay is { } first)
            check = check with
            {
                FirstDifferenceLines = DescribeFirstDifference(current.FindPlanned(first.Key), first, older, cancel),
            };
        // Update the history even if runs with new seeds did not finish. Skip the update if runs with the file's seeds
        // are missing, as their median would be partial.
        string? saveError = null;
        if (folder is not null && hasAllFileRuns)
            saveError = TrySave(() => check = WithHistory(check, file, current, folder));
        // A failing check prints current.Notes with its changes, so do not print them here too.
        IEnumerable<string> commaNotes = current.CommaNotes.Except(check.HasPassed ? [] : current.Notes);
        foreach (string note in commaNotes.Concat(current.ScopeIn(baseline).Notes())) output.Write($"{note}\n");
        if (!wasStopped && !check.HasPassed)
            check = CheckStory.AddTo(check, options.AcceptReason is null ? current
                : null, newSeeds, run, error, budget.Token);
        Print(check, current.Notes);
        if (check.WhyIncomplete is null && options.AcceptReason is { } why)
            check =
                RequireFinishedSeeds(current.CompareWith(options.Date, Accept(baselinePath, current, check, why)) with
                {
                    NewSeedFailures = newSeeds.FailureNotes,
                    NewSeedRuns = newSeeds.Runs,
                    UnfinishedNewSeeds = newSeeds.Unfinished,
                    Story = check.Story,
                    History = check.History,
                    HistoryNotes = check.HistoryNotes,
                });
        if (options.AcceptReason is not null && check.HasPassed && check.Bounds.Any(bound => bound.IsUnmetExpectation))
            output.Write("note: the expectations that are not met no longer fail this check; they still fail 'run'\n");
        saveError = TrySave(() =>
        {
            current.SaveSnapshot(options.Date);
            if (check is not { WhyIncomplete: null, HasChanged: false } || !run.Selection.HasAllScenarios) return;
            lastPassing?.Save();
            acceptedFile?.Save(scenarioBytes);
        }) ?? saveError;
        if (saveError is not null && check.HasPassed) check = check with { WhyIncomplete = saveError };
        else if (saveError is not null) error.Write($"{saveError}\n");
        check = CheckFiles.Write(run, check, current.Page!, source, line => error.Write(line + "\n"));
        if (check.WhyIncomplete is { } reason) error.Write(IncompleteReason.Text(reason) + "\n");
        if (hasInternalError) return ExitCode.Inconsistent;
        if (check.WhyIncomplete is not null) return ExitCode.InputOutputFailure;
        return check.HasPassed ? ExitCode.Ok : ExitCode.ExpectationMissed;

        // A check cannot pass with unfinished new seeds, even after --accept.
        Check RequireFinishedSeeds(Check candidate) => candidate.HasPassed && newSeedCode > ExitCode.ExpectationMissed
            ? candidate with { WhyIncomplete = IncompleteReason.SeedsMissing }
            : candidate;
    }

    /// <summary>Adds a check to the history in the scenario file's results folder.</summary>
    private Check WithHistory(Check check, ScenarioFile file, CurrentResults current, string folder)
    {
        PlannedRun[][] scenarios =
            [.. current.SelectedRuns.GroupBy(planned => planned.Scenario).Select(group => group.ToArray())];
        IReadOnlyList<BaselineRun> results = current.AsBaseline.Runs;
        HistoryFolder history = new(Path.Combine(folder, HistoryFolder.Name));
        PastChecks pastChecks = new(history.Add(check.Date,
            [.. scenarios.Select(planned => HistoryEntry.Checked.Of(file, planned, results, check))]));
        ScenarioHistory[] histories = [.. scenarios.Select(planned => new ScenarioHistory(planned, pastChecks))];
        return check with
        {
            History = histories,
            HistoryNotes = [.. history.Notes, .. history.IsNew ? AdviseOnNewHistory(check, folder) : [],
                .. histories.SelectMany(pool => pool.Notes)],
        };
    }

    /// <summary>Advice to copy the old history, in case a new one starts only because the file moved.</summary>
    private IEnumerable<string> AdviseOnNewHistory(Check check, string folder)
    {
        string path = Path.Combine(folder, HistoryFolder.Name);
        (string Folder, string Owner)[] others = [.. ReportPlace.Namesakes(run.Out, run.File)
            .Select(entry => entry with { Folder = Path.Combine(entry.Folder, HistoryFolder.Name) })
            .Where(entry => Directory.Exists(entry.Folder))];
        if (others is [.., var (other, owner)])
            yield return $"a new history starts in {path}. If {run.File} was moved from {owner}, copy the files of "
                + $"{other} there to keep that history";
        else if (check.Baseline.Runs.Count > 0 && options.NewSeeds > 0)
            yield return $"a new history starts in {path}. If {run.File} or the results folder was moved or renamed, "
                + "copy the files of the old history folder there to keep that history";
    }

    /// <summary>Saves state for later checks, and returns the error message, or null on success.</summary>
    private string? TrySave(Action write)
    {
        try
        {
            write();
            return null;
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
        {
            return $"{run.Out}: the check could not be saved ({InputFile.DescribeIoError(failed, run.Out, run.Out)})";
        }
    }

    private IReadOnlyList<string> DescribeFirstDifference(
        PlannedRun first, ComparedRun compared, OlderBuild older, CancellationToken cancel)
    {
        if (compared.Before!.IsDigestOld) return [$"{first.Name}: the baseline's build is too old to compare traces"];
        try
        {
            return FirstDifference.Of(run.File, first, older, cancel) is { } difference
                ? [$"{first.Name}: {difference}", .. difference.ReportLines(run.File, older, cancel)]
                : [$"{first.Name}: the build of the last passing check agrees, so FlowSim is not the cause"];
        }
        catch (Exception unreported) when (unreported is ScenarioException or WorkFailedException)
        {
            return [unreported.Message];
        }
    }

    private Baseline Accept(string path, CurrentResults current, Check check, string why)
    {
        Baseline accepted = current.ScopeIn(check.Baseline).WithAccepted(current.AsBaseline, new(options.Date, why));
        NewFile.Update(path, stream =>
        {
            using StreamWriter text = new(stream, new UTF8Encoding(false), leaveOpen: true);
            BaselineText.Write(text, accepted);
        });
        output.Write($"\naccepted: {path} has the current results; commit it\n");
        return accepted;
    }

    private void Print(Check check, IEnumerable<string> notes)
    {
        string answer = $"{CheckText.Answer(check)}\n";
        foreach (string line in check.SearchNotes) output.Write($"{line}\n");
        string[] bounds = [.. CheckText.Bounds(check)];
        if (bounds.Length > 0) output.Write("\nBounds:\n");
        foreach (string line in bounds) output.Write($"  {line}\n");
        if (check.HasPassed)
        {
            foreach (string line in NewSeedText.TerminalLines(check)) output.Write($"{line}\n");
            output.Write($"\n{answer}");
            return;
        }

        bool hasPlanNotes = notes.Any();
        TextWriter writer = options.AcceptReason is null || check.NewSeedFailures.Count > 0 ? error : output;
        writer.Write($"\n{run.File}: {answer}");
        foreach (string line in CheckText.Warnings(check).Concat(CheckText.Changes(check)))
            writer.Write($"  {line}\n");
        foreach (string edit in check.Edits.Take(MaxEdits)) writer.Write($"  {edit}\n");
        foreach (string note in notes) writer.Write($"{note}\n");
        if (CheckText.TabulateChanges(check) is { } changeTable)
        {
            writer.Write("\nMetrics that changed by more than their margin:\n");
            changeTable.WriteText(writer);
        }

        foreach (string line in check.NewlyMissed.Concat(check.NewSeedFailures).Select(note => note.Line)
            .Concat(check.ReversedVerdicts))
            writer.Write($"{line}\n");
        foreach (string line in NewSeedText.TerminalLines(check)) writer.Write($"{line}\n");
        if (check.Story is { } story) writer.Write($"\n{string.Join('\n', story.LinesAtWidth(columns))}\n");
        if (options.AcceptReason is not null || check is not { WhyIncomplete: null, HasChanged: true }) return;
        writer.Write("\n");
        foreach (string line in check.FirstDifferenceLines) writer.Write($"{line}\n");
        if (check.FirstDifferenceLines.Count == 0 && CheckText.DiffCommandFor(check) is { } command)
        {
            bool isBuildTheCause = !hasPlanNotes && check.EarliestDifferingRun is { HostChange: null }
                && !check.Runs.Any(comparedRun => comparedRun.IsCauseUnknown);
            writer.Write((isBuildTheCause
                ? "The scenario file is unchanged, so the cause is the FlowSim build; see its release notes.\n"
                : "") + $"To find the first difference: {command}\n");
        }
        writer.Write($"To accept the change: {CheckText.AcceptCommand(check)}\n");
    }
}

/// <summary>A copy of the scenario file from the last passing check, used to list later edits.</summary>
internal sealed class AcceptedFile(string path)
{
    public void Save(byte[] text) => NewFile.Replace(path, stream => stream.Write(text));

    /// <summary>Describes each changed line, ignoring comments; empty if no copy was saved.</summary>
    public IReadOnlyList<string> Edits(string name, byte[] text) =>
        File.Exists(path) ? [.. CompareLines(name, NonCommentLines(File.ReadAllBytes(path)), NonCommentLines(text))]
            : [];

    /// <summary>A line diff based on the longest common subsequence.</summary>
    private static IEnumerable<string> CompareLines(
        string name, (int Number, string Text)[] old, (int Number, string Text)[] current)
    {
        Queue<string> removed = [];
        Queue<(int Number, string Text)> added = [];
        int index = 0;
        string[] older = [.. old.Select(line => line.Text)], newer = [.. current.Select(line => line.Text)];
        foreach (string marked in LineDifference.Compare(older, newer))
        {
            if (marked[0] is '-') removed.Enqueue(marked[2..]);
            else if (marked[0] is '+') added.Enqueue(current[index++]);
            else foreach (string edit in FlushEdits(current[index++].Number)) yield return edit;
        }

        foreach (string edit in FlushEdits(current.Length == 0 ? 1 : current[^1].Number)) yield return edit;

        IEnumerable<string> FlushEdits(int nextLineNumber)
        {
            while (added.TryDequeue(out (int Number, string Text) line))
                yield return Invariant($"{name}:{line.Number} is now '{line.Text}'")
                    + (removed.TryDequeue(out string? before) ? $" (was '{before}')" : "");
            while (removed.TryDequeue(out string? before))
                yield return Invariant($"{name}:{nextLineNumber}: removed '{before}'");
        }
    }

    private static (int Number, string Text)[] NonCommentLines(byte[] text) =>
    [
        .. Encoding.UTF8.GetString(text).ReplaceLineEndings("\n").Split('\n')
            .Select((line, i) => (Number: i + 1, Text: line.Split(" #")[0].Trim()))
            .Where(line => line.Text.Length > 0 && line.Text[0] != '#'),
    ];
}

/// <summary>A copy of the build that ran the last passing check, so that a failing check can find where its traces
/// first differ.</summary>
/// <param name="folder">Contains the copy, in a subfolder named after the build id.</param>
internal sealed class LastPassingBuild(string folder)
{
    private const string Name = Build.Executable;

    private static readonly string RunningBuildId = Build.Id;

    /// <summary>The saved build, if it differs from the running one; otherwise null.</summary>
    public OlderBuild? Older => (
        from savedCopy in SavedCopies
        where !HasName(savedCopy, RunningBuildId)
        from file in (string[])[$"{Name}.dll", Name]
        let program = Path.GetFullPath(Path.Combine(savedCopy, file))
        where File.Exists(program)
        select new OlderBuild(savedCopy, program)).FirstOrDefault();

    /// <summary>The folders of complete copies, which are named by their build.</summary>
    private string[] SavedCopies => !Directory.Exists(folder) ? [] :
    [
        .. Directory.EnumerateDirectories(folder).Order(StringComparer.Ordinal)
            .Where(savedCopy => Signatures.IsDataFile(Path.Combine(savedCopy, Name))),
    ];

    /// <summary>Replaces the saved build with the running one.</summary>
    public void Save()
    {
        // Save nothing if FlowSim is used as a library: the host program has different files.
        if (!Build.IsFlowSimExecutable) return;
        string destination = Path.Combine(folder, RunningBuildId);
        if (Directory.Exists(destination)) return;
        string[] previousCopies = SavedCopies;
        string temporaryCopy = NewFile.TemporaryPathFor(destination);
        Directory.CreateDirectory(temporaryCopy);
        try
        {
            // A native AOT build is a single file.
            if (!RuntimeFeature.IsDynamicCodeSupported)
                File.Copy(Environment.ProcessPath!, Path.Combine(temporaryCopy, Name));
            else CopyFiles(temporaryCopy);
            Directory.Move(temporaryCopy, destination);
            foreach (string older in previousCopies) Directory.Delete(older, recursive: true);
        }
        catch (IOException) when (Directory.Exists(destination))
        {
            // A concurrent check of this file saved the build first.
        }
        finally
        {
            if (Directory.Exists(temporaryCopy)) Directory.Delete(temporaryCopy, recursive: true);
        }
    }

    /// <summary>Copies the files listed in deps.json, since the program's folder may contain unrelated files.</summary>
    private static void CopyFiles(string temporaryCopy)
    {
        string depsFile = $"{Name}.deps.json";
        using JsonDocument dependencies =
            JsonDocument.Parse(File.ReadAllBytes(Path.Combine(AppContext.BaseDirectory, depsFile)));
        string[] libraries =
        [
            .. from target in dependencies.RootElement.GetProperty("targets").EnumerateObject()
               from library in target.Value.EnumerateObject()
               from kind in library.Value.EnumerateObject()
               where kind.Name is "runtime" or "native"
               from file in kind.Value.EnumerateObject()
               select Path.GetFileName(file.Name),
        ];
        foreach (string file in libraries.Where(file => File.Exists(Path.Combine(AppContext.BaseDirectory, file)))
            .Concat([depsFile, $"{Name}.runtimeconfig.json"]).Distinct())
            File.Copy(Path.Combine(AppContext.BaseDirectory, file), Path.Combine(temporaryCopy, file));
    }

    private static bool HasName(string path, string name) => Path.GetFileName(path) == name;
}
