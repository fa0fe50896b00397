using System.ComponentModel;
using System.Diagnostics;
using System.Threading;
using System.Threading.Tasks;
using FlowSim.Oracles;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Workers;

namespace FlowSim.Scenarios.Replaying;

/// <summary>The <c>diff</c> command: finds where runs first differ from an older build's.</summary>
/// <param name="file">The scenario file's path.</param>
internal sealed class DiffCommand(
    string file, IReadOnlyList<PlannedRun> runs, OlderBuild older, TextWriter output)
{
    /// <summary>Compares the runs in order, and reports the first that differs.</summary>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    public int Run(CancellationToken cancel)
    {
        for (int i = 0; i < runs.Count; i++)
        {
            if (FirstDifference.Of(file, runs[i], older, cancel) is not { } difference) continue;
            output.Write($"{runs[i].Name}: {difference}\n");
            foreach (string line in difference.ReportLines(file, older, cancel)) output.Write($"{line}\n");
            if (runs.Count > 1)
                output.Write(FormattableString.Invariant(
                    $"\nThis is the first run that differs; {i + 1} of {runs.Count} were compared.\n"));
            return ExitCode.Ok;
        }

        output.Write(
            $"no difference in {Words.Count(runs.Count, "run")}: both builds give the same traces and metrics\n");
        return ExitCode.Ok;
    }
}

/// <summary>An older build of FlowSim, to compare runs with.</summary>
/// <param name="Name">Its path as the user wrote it.</param>
/// <param name="Path">Its executable or its library.</param>
internal sealed record OlderBuild(string Name, string Path)
{
    private const string Library = "flowsim.dll";

    private static readonly string[] Executables = ["flowsim", "flowsim.exe"];

    /// <summary>Locates the build.</summary>
    /// <param name="path">An executable, a library, the folder of either, or a built checkout.</param>
    /// <exception cref="ScenarioException">There is none.</exception>
    public static OlderBuild Locate(string path)
    {
        if (File.Exists(path)) return new OlderBuild(path, System.IO.Path.GetFullPath(path));
        if (!Directory.Exists(path)) throw new ScenarioException($"--older: '{path}' not found");
        string releaseFolder = System.IO.Path.Combine(path, "Scenarios", "bin", "Release");
        // Look in a built checkout, in the folder, and in its subfolders; then for a native executable.
        string program = (Directory.Exists(releaseFolder) ? FindLibrary(releaseFolder, SearchOption.AllDirectories)
            : null)
            ?? FindLibrary(path, SearchOption.TopDirectoryOnly)
            ?? Directory.EnumerateDirectories(path).Select(folder => FindLibrary(folder, SearchOption.TopDirectoryOnly))
                .FirstOrDefault(library => library is not null)
            ?? Executables.Select(name => System.IO.Path.GetFullPath(name, System.IO.Path.GetFullPath(path)))
                .FirstOrDefault(executable => File.Exists(executable) && !IsScript(executable))
            ?? throw new ScenarioException($"--older: {path} has no {Library} or native program; build it there "
                + "with 'dotnet build -c Release Scenarios'");
        return new OlderBuild(path, program);
    }

    /// <summary>Starts a run in the older build.</summary>
    /// <param name="view">The view to trace in detail; null for the whole run's checkpoints.</param>
    /// <exception cref="ScenarioException">It is too old, or cannot read the file.</exception>
    public OlderBuildReply StartRun(string file, PlannedRun run, View? view)
    {
        string seed = run.Spec.Seed.ToString(CultureInfo.InvariantCulture);
        string[] viewOption = view is null ? [] : ["--view", $"{view}"];
        return new OlderBuildReply(this,
            [CheckpointEmitter.CommandName, file, "--scenario", run.Scenario.Name, "--set", run.Set.Name, "--seed",
                seed,
                .. viewOption]);
    }

    /// <summary>Whether a path is a checkout's flowsim script, which builds FlowSim first.</summary>
    private static bool IsScript(string path) => Directory.Exists(
        System.IO.Path.Combine(System.IO.Path.GetDirectoryName(path)!, "Scenarios"));

    /// <summary>Finds flowsim.dll in a folder. It is runnable only beside its runtimeconfig.json.</summary>
    private static string? FindLibrary(string folder, SearchOption depth) =>
        Directory.EnumerateFiles(folder, Library, depth)
        .Where(path => File.Exists(System.IO.Path.ChangeExtension(path, "runtimeconfig.json")))
        .Order(StringComparer.Ordinal).FirstOrDefault();
}

/// <summary>The line-by-line output of an older build's process.</summary>
internal sealed class OlderBuildReply : IDisposable
{
    private readonly OlderBuild build;
    private readonly Process process;
    private readonly Task<string> errorOutput;

    /// <summary>Starts the older build.</summary>
    /// <exception cref="WorkFailedException">It cannot be started.</exception>
    public OlderBuildReply(OlderBuild build, IReadOnlyList<string> arguments)
    {
        this.build = build;
        try
        {
            process = ChildProcess.Start(build.Path, arguments);
        }
        catch (Win32Exception failed)
        {
            throw CreateFailure($"could not be started ({failed.Message})", details: "");
        }

        errorOutput = process.StandardError.ReadToEndAsync();
    }

    /// <summary>Waits for the next line; null at the end of the output.</summary>
    /// <exception cref="ScenarioException">The build rejects the request.</exception>
    /// <exception cref="WorkFailedException">The process failed.</exception>
    public string? ReadLine()
    {
        if (process.StandardOutput.ReadLine() is { } line) return line;
        process.WaitForExit();
        return process.ExitCode switch
        {
            ExitCode.Ok => null,
            ExitCode.BadInput when errorOutput.Result.Contains($"unknown verb '{CheckpointEmitter.CommandName}'") =>
                throw new ScenarioException($"--older: {build.Name} is too old to be compared; "
                    + "use a build that has 'flowsim diff'"),
            ExitCode.BadInput =>
                throw new ScenarioException($"--older: {build.Name} failed: {errorOutput.Result.Trim()}"),
            int code =>
                throw CreateFailure(FormattableString.Invariant($"ended with exit code {code}"), errorOutput.Result),
        };
    }

    public IReadOnlyList<string> ReadToEnd()
    {
        List<string> lines = [];
        while (ReadLine() is { } line) lines.Add(line);
        return lines;
    }

    public void Dispose()
    {
        process.Kill();
        process.WaitForExit();
        process.Dispose();
    }

    private WorkFailedException CreateFailure(string whatHappened, string details) => new(new Failure(
        ScenarioException.OneLine($"the older build {build.Name} {whatHappened}: {details.Trim()}".TrimEnd(' ', ':')),
        null, details, IsLost: true));
}

/// <summary>The first difference in a run between an older build and this one.</summary>
/// <param name="View">The highest view when the traces first differ; null if they are identical.</param>
/// <param name="ChangedFields">The recorded values that differ; empty unless <c>View</c> is null.</param>
internal sealed record FirstDifference(PlannedRun Run, View? View, IReadOnlyList<ChangedRecordField> ChangedFields)
{
    /// <summary>Simulates the run in both builds until they differ.</summary>
    /// <param name="file">The scenario file that has the run.</param>
    /// <returns>Null if both produce the same record.</returns>
    /// <exception cref="ScenarioException">The older build rejects the request.</exception>
    /// <exception cref="WorkFailedException">Its process failed.</exception>
    public static FirstDifference? Of(string file, PlannedRun run, OlderBuild older, CancellationToken cancel)
    {
        using OlderBuildReply reply = older.StartRun(file, run, view: null);
        DigestCheckpoint? lastAgreed = null;
        bool tracesDiffer = false;
        RunRecord? record = new CheckpointEmitter(run).SimulateByView(checkpoint =>
        {
            tracesDiffer = reply.ReadLine() != checkpoint.ToString();
            if (!tracesDiffer) lastAgreed = checkpoint;
            return !tracesDiffer;
        }, cancel);
        if (tracesDiffer)
        {
            // A checkpoint's name is the view that begins there.
            View view = lastAgreed is { } agreed
                ? new View(ulong.Parse(agreed.Name, CultureInfo.InvariantCulture))
                : new NodeDirectory(run.Spec).FirstView;
            return new FirstDifference(run, view, ChangedFields: []);
        }

        if (record is null) return null;
        IReadOnlyList<ChangedRecordField> changedFields =
            ChangedRecordField.CompareKnownFields(RecordMigration.MigrateText(reply.ReadLine()!),
                RecordText.Write(record));
        return changedFields.Count == 0 ? null : new FirstDifference(run, View: null, changedFields);
    }

    public override string ToString() => View is { } view ? $"the traces first differ in view {view}"
        : "the traces are identical, but these values differ";

    /// <summary>The changed fields or, if the traces differ, both builds' accounts of the view, for which both simulate
    /// the run again.</summary>
    public IEnumerable<string> ReportLines(string file, OlderBuild older, CancellationToken cancel)
    {
        if (View is not { } view) return ChangedFields.Select(changedField => $"  {changedField}");
        using OlderBuildReply reply = older.StartRun(file, Run, view);
        Task<IReadOnlyList<string>> olderLines = Task.Run(reply.ReadToEnd, cancel);
        ViewStory newer = new CheckpointEmitter(Run).TraceView(view, cancel);
        return newer.DescribeDifferencesFrom(ViewStory.Of(olderLines.GetAwaiter().GetResult()));
    }
}
