using System.Diagnostics;
using System.Threading.Tasks;
using FlowSim.Tests.Architecture;

namespace FlowSim.Tests.Additions;

/// <summary>A copy of the product's sources, to be changed, built and run as somebody would who adds to it.</summary>
public sealed class ChangedSources : IDisposable
{
    private const string Output = "bin/changed";

    private static readonly string[] Copied = ["Simulator/", "Analysis/", "Scenarios/"];

    /// <summary>The compiler's path map must cope with the punctuation in this name.</summary>
    private readonly string root = Directory.CreateTempSubdirectory("flowsim copy, a=b ").FullName;

    public ChangedSources()
    {
        foreach (string path in Repository.Files(""))
        {
            bool isAtTheTop = !path.Contains('/', StringComparison.Ordinal);
            if (isAtTheTop || Copied.Any(folder => path.StartsWith(folder, StringComparison.Ordinal)))
                Write(path, File.ReadAllBytes(Path.Combine(Repository.Root, path)));
        }
    }

    /// <summary>The folder of the program.</summary>
    public string Built => PathOf($"Scenarios/{Output}");

    /// <summary>Adds a file.</summary>
    public void Add(string path, string text)
    {
        Assert.That(PathOf(path), Does.Not.Exist);
        Write(path, System.Text.Encoding.UTF8.GetBytes(text));
    }

    /// <summary>Adds the file that has this path under tests/additions. <c>.ci/lint</c> analyzes those files.</summary>
    public void AddSample(string path) => Add(path, Repository.Text($"tests/additions/{path}"));

    /// <summary>Extends a list or an expression. Unlike a whole line, a fragment survives others' additions.</summary>
    public void Extend(string path, string fragment, string addition)
    {
        string[] parts = File.ReadAllText(PathOf(path)).Split(fragment);
        Assert.That(parts, Has.Length.EqualTo(2), $"a sample addition needs this once in {path}: {fragment}");
        File.WriteAllText(PathOf(path), parts[0] + fragment + addition + parts[1]);
    }

    /// <summary>Puts another line in the place of one that stands there once.</summary>
    public void ChangeLine(string path, string line, string other)
    {
        string text = File.ReadAllText(PathOf(path));
        Assert.That(text.Split('\n').Count(each => string.Equals(each.Trim(), line, StringComparison.Ordinal)),
            Is.EqualTo(1), $"{path} has once: {line}");
        File.WriteAllText(PathOf(path), text.Replace($" {line}\n", $" {other}\n", StringComparison.Ordinal));
    }

    /// <summary>Takes back what was changed in a file.</summary>
    public void Restore(string path) => Write(path, File.ReadAllBytes(Path.Combine(Repository.Root, path)));

    /// <summary>Builds the program.</summary>
    /// <param name="isStrict">Whether a warning is an error, as in the repository.</param>
    public void Build(bool isStrict = true)
    {
        (int code, string output) = Start("build", "Scenarios/Scenarios.csproj", "--configuration", "Debug",
            $"-p:OutputPath={Output}/", "--nologo", "--verbosity", "quiet", "-nodeReuse:false",
            "-p:NuGetAudit=false", $"-p:TreatWarningsAsErrors={isStrict}",
            "-p:GenerateDocumentationFile=false", "-p:Features=run-nullable-analysis=never");
        Assert.That(code, Is.Zero, output);
    }

    /// <summary>Runs the program in the folder of the sources.</summary>
    public (int Code, string Output) Run(params string[] arguments) =>
        Start(["exec", Path.Combine(Built, "flowsim.dll"), .. arguments]);

    /// <summary>Starts the program, for the caller to stop.</summary>
    public Process Begin(params string[] arguments) =>
        Launch(["exec", Path.Combine(Built, "flowsim.dll"), .. arguments]);

    public string PathOf(string path) => Path.Combine(root, path);

    public void Dispose() => Directory.Delete(root, recursive: true);

    private void Write(string path, byte[] content)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(PathOf(path))!);
        File.WriteAllBytes(PathOf(path), content);
    }

    private Process Launch(string[] arguments) => Process.Start(new ProcessStartInfo("dotnet", arguments)
    {
        WorkingDirectory = root,
        RedirectStandardOutput = true,
        RedirectStandardError = true,
    })!;

    private (int Code, string Output) Start(params string[] arguments)
    {
        using Process process = Launch(arguments);
        Task<string> error = process.StandardError.ReadToEndAsync();
        string output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return (process.ExitCode, output + error.Result);
    }
}
