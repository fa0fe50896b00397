using System.ComponentModel;
using System.Diagnostics;
using System.Threading;
using System.Threading.Tasks;
using FlowSim.Oracles;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Workers;

namespace FlowSim.Scenarios.Replaying;

/// <summary>The verb <c>diff</c>: where runs begin to differ from those of an older program.</summary>
/// <param name="file">The scenario file.</param>
/// <param name="runs">Its runs that are asked for.</param>
/// <param name="older">The older program.</param>
/// <param name="output">Gets the answer.</param>
public sealed class DiffCommand(
    string file, IReadOnlyList<PlannedRun> runs, OlderProgram older, TextWriter output)
{
    /// <summary>Goes through the runs until one differs, and tells of that one.</summary>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    public int Run(CancellationToken cancel) => Run(older.Identified(), cancel);

    private int Run(OlderProgram build, CancellationToken cancel)
    {
        for (int i = 0; i < runs.Count; i++)
        {
            if (Parting.Of(file, runs[i], build, cancel) is not { } parting) continue;
            output.Write($"{runs[i].Name}: {parting}\n");
            foreach (string line in parting.Story(file, build, cancel)) output.Write($"{line}\n");
            if (runs.Count > 1)
                output.Write(FormattableString.Invariant(
                    $"\nThis is the first run that differs; {i + 1} of {runs.Count} were compared.\n"));
            return ExitCode.Ok;
        }

        output.Write($"no difference in {Words.Count(runs.Count, "run")}: " + (build.HasOldDigests
            ? "both builds give the same views and metrics; their trace digests are not comparable\n"
            : "both builds give the same traces and metrics\n"));
        return ExitCode.Ok;
    }
}

/// <summary>An older build of FlowSim, to be asked how it makes a run.</summary>
/// <param name="Name">How its user calls it.</param>
/// <param name="Path">Its executable or its library.</param>
public sealed record OlderProgram(string Name, string Path)
{
    private const string Library = "flowsim.dll";

    /// <summary>The build of release 19dbc6b9.</summary>
    private const string BuildWithOldDigests = "ffec01a75119";

    private static readonly string[] Executables = ["flowsim", "flowsim.exe"];

    /// <summary>Whether its digests also cover timeout objects that change nothing, so that they differ from today's
    /// for the same run.</summary>
    internal bool HasOldDigests { get; init; }

    /// <summary>The same program, after asking it which build it is.</summary>
    internal OlderProgram Identified()
    {
        using OlderAnswer version = new(this, ["--version"]);
        return version.Next()?.Contains(BuildWithOldDigests, StringComparison.Ordinal) == true
            ? this with { HasOldDigests = true }
            : this;
    }

    /// <summary>Finds the program.</summary>
    /// <param name="path">An executable, a library, the folder of one, or a copy of the sources where it was built.
    /// </param>
    /// <exception cref="ScenarioException">There is none.</exception>
    public static OlderProgram At(string path)
    {
        if (File.Exists(path)) return new OlderProgram(path, System.IO.Path.GetFullPath(path));
        if (!Directory.Exists(path)) throw new ScenarioException($"--older: '{path}' not found");
        string built = System.IO.Path.Combine(path, "Scenarios", "bin", "Release");
        return new OlderProgram(path, Directory.Exists(built) && In(built, SearchOption.AllDirectories) is { } own
            ? own
            : In(path, SearchOption.TopDirectoryOnly) ?? Directory.EnumerateDirectories(path)
                .Select(folder => In(folder, SearchOption.TopDirectoryOnly)).FirstOrDefault(own => own is not null)
                ?? Executables.Select(name => System.IO.Path.GetFullPath(name, System.IO.Path.GetFullPath(path)))
                    .FirstOrDefault(own => File.Exists(own) && !IsScript(own))
                ?? throw new ScenarioException($"--older: {path} has no {Library} or native program; build it there "
                    + "with 'dotnet build -c Release Scenarios'"));
    }

    /// <summary>Has it make a run.</summary>
    /// <param name="file">The scenario file.</param>
    /// <param name="run">The run.</param>
    /// <param name="view">The view of which all is wanted; null for the course of the whole run.</param>
    /// <exception cref="ScenarioException">It is too old, or cannot read the file.</exception>
    public OlderAnswer Make(string file, PlannedRun run, View? view)
    {
        string seed = run.Spec.Seed.ToString(CultureInfo.InvariantCulture);
        return new OlderAnswer(this, [Trail.Verb, file, "--scenario", run.Scenario.Name, "--set", run.Set.Name,
            "--seed", seed, .. view is null ? [] : (string[])["--view", $"{view}"]]);
    }

    /// <remarks>A checkout has a script of that name, which builds the program first.</remarks>
    private static bool IsScript(string path) => Directory.Exists(
        System.IO.Path.Combine(System.IO.Path.GetDirectoryName(path)!, "Scenarios"));

    /// <remarks>Only beside its settings is a library a program.</remarks>
    private static string? In(string folder, SearchOption depth) => Directory.EnumerateFiles(folder, Library, depth)
        .Where(path => File.Exists(System.IO.Path.ChangeExtension(path, "runtimeconfig.json")))
        .Order(StringComparer.Ordinal).FirstOrDefault();
}

/// <summary>What a process of an older program writes, line by line.</summary>
public sealed class OlderAnswer : IDisposable
{
    private readonly OlderProgram program;
    private readonly Process process;
    private readonly Task<string> said;

    /// <summary>Starts it.</summary>
    /// <exception cref="WorkFailedException">It cannot be started.</exception>
    public OlderAnswer(OlderProgram program, IReadOnlyList<string> words)
    {
        this.program = program;
        try
        {
            process = Self.Start(program.Path, words);
        }
        catch (Win32Exception failed)
        {
            throw Lost($"could not be started ({failed.Message})", "");
        }

        said = process.StandardError.ReadToEndAsync();
    }

    /// <summary>Waits for the next line; null when it has told all.</summary>
    /// <exception cref="ScenarioException">It does not take the question.</exception>
    /// <exception cref="WorkFailedException">It died.</exception>
    public string? Next()
    {
        if (process.StandardOutput.ReadLine() is { } line) return line;
        process.WaitForExit();
        return process.ExitCode switch
        {
            ExitCode.Ok => null,
            ExitCode.BadInput when said.Result.Contains($"unknown verb '{Trail.Verb}'", StringComparison.Ordinal) =>
                throw new ScenarioException($"--older: {program.Name} is too old to be compared; "
                    + "use a build that has 'flowsim diff'"),
            ExitCode.BadInput => throw new ScenarioException($"--older: {program.Name} failed: {said.Result.Trim()}"),
            int code => throw Lost(FormattableString.Invariant($"ended with exit code {code}"), said.Result),
        };
    }

    /// <summary>All lines that are left.</summary>
    public IReadOnlyList<string> Rest()
    {
        List<string> lines = [];
        while (Next() is { } line) lines.Add(line);
        return lines;
    }

    public void Dispose()
    {
        process.Kill();
        process.WaitForExit();
        process.Dispose();
    }

    private WorkFailedException Lost(string how, string details) => new(new Failure(
        ScenarioException.OneLine($"the older build {program.Name} {how}: {details.Trim()}".TrimEnd(' ', ':')),
        null, details, IsLost: true));
}

/// <summary>How a run differs between an older program and this one.</summary>
/// <param name="Run">The run.</param>
/// <param name="View">The newest view when the two begin to differ; null if they agree in every message.</param>
/// <param name="Figures">If so, the figures that they measure differently.</param>
public sealed record Parting(PlannedRun Run, View? View, IReadOnlyList<ChangedFigure> Figures)
{
    /// <summary>Makes the run in both programs, until they differ.</summary>
    /// <param name="file">The scenario file that has the run.</param>
    /// <param name="run">The run.</param>
    /// <param name="older">The older program.</param>
    /// <param name="cancel">Stops soon.</param>
    /// <returns>Null if both come to the same record.</returns>
    /// <exception cref="ScenarioException">The older program does not take the question.</exception>
    /// <exception cref="WorkFailedException">It was lost.</exception>
    public static Parting? Of(string file, PlannedRun run, OlderProgram older, CancellationToken cancel)
    {
        using OlderAnswer answer = older.Make(file, run, null);
        if (older.HasOldDigests) return ByRecords(run, answer, cancel);
        Waymark? agreed = null;
        bool hasParted = false;
        RunRecord? record = new Trail(run).Views(mark =>
        {
            hasParted = !string.Equals(answer.Next(), mark.ToString(), StringComparison.Ordinal);
            if (!hasParted) agreed = mark;
            return !hasParted;
        }, cancel);
        if (hasParted)
        {
            return new Parting(run, agreed is { Name: var view }
                ? new View(ulong.Parse(view, CultureInfo.InvariantCulture))
                : new NodeDirectory(run.Spec).FirstView, []);
        }

        if (record is null) return null;
        IReadOnlyList<ChangedFigure> figures = ChangedFigure.KnownToBoth(answer.Next()!, RecordText.Write(record));
        return figures.Count == 0 ? null : new Parting(run, null, figures);
    }

    /// <summary>Whether only the records were compared, because the digests of the builds are not comparable.</summary>
    private bool IsByRecords { get; init; }

    /// <summary>Where it is, in a few words.</summary>
    public override string ToString() => View is { } view ? $"the traces first differ in view {view}"
        : IsByRecords ? "these values differ (the builds' trace digests are not comparable)"
        : "the traces are identical, but these values differ";

    /// <remarks>The counts of messages and events changed with the digests, and what the older build does not measure
    /// is no difference.</remarks>
    private static Parting? ByRecords(PlannedRun run, OlderAnswer answer, CancellationToken cancel)
    {
        Task<IReadOnlyList<string>> told = Task.Run(answer.Rest, cancel);
        RunRecord? record = new Trail(run).Views(_ => true, cancel);
        string? before = told.GetAwaiter().GetResult() is [.., ['{', ..] last] ? last : null;
        ChangedFigure[] figures = before is null || record is null
            ? [new("outcome", Outcome(before), Outcome(record))]
            : [.. ChangedFigure.KnownToBoth(before, RecordText.Write(record))
                .Where(figure => figure is { Older: not null, Name: not ("deliveries" or "events") })];
        return figures.Length == 0 || (before is null && record is null)
            ? null
            : new Parting(run, null, figures) { IsByRecords = true };

        static string Outcome(object? record) => record is null ? "invariant violated" : "finished";
    }

    /// <summary>What a reader wants to know of it, line by line.</summary>
    /// <inheritdoc cref="Of"/>
    public IEnumerable<string> Story(string file, OlderProgram older, CancellationToken cancel)
    {
        if (View is not { } view) return Figures.Select(figure => $"  {figure}");
        using OlderAnswer answer = older.Make(file, Run, view);
        Task<IReadOnlyList<string>> told = Task.Run(answer.Rest, cancel);
        ViewStory newer = new Trail(Run).Within(view, cancel);
        return newer.Since(ViewStory.Of(told.GetAwaiter().GetResult()));
    }
}
