using System.Diagnostics;
using System.Runtime.InteropServices;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests;

/// <summary>Compiles and runs a user's program, which sees only FlowSim's public names.</summary>
internal static class UserProgram
{
    private const string ImplicitUsings =
        "using System; using System.Collections.Generic; using System.IO; using System.Linq;";

    private static readonly string Runtime = RuntimeEnvironment.GetRuntimeDirectory();
    private static readonly string Root = Path.GetFullPath(Path.Combine(Runtime, "..", "..", ".."));

    /// <summary>Writes <c>host.dll</c>. Calling the compiler directly saves the restore of <c>dotnet run</c>.</summary>
    public static void Compile(Written files, string source)
    {
        files.With("host.cs",
            string.Join('\n', source.Split('\n').SkipWhile(line => line[0] == '#').Prepend(ImplicitUsings)));
        string compiler = Directory.GetDirectories(Path.Combine(Root, "sdk"), "10.*")
            .Select(sdk => Path.Combine(sdk, "Roslyn", "bincore", "csc.dll")).First(File.Exists);
        string[] product = ["flowsim", "FlowSim.Product", "FlowSim.Analysis", "FlowSim.Simulator", "SimSharp"];
        string[] framework =
            ["System.Private.CoreLib", "System.Runtime", "System.Console", "System.Linq", "netstandard"];
        Dotnet(ExitCode.Ok, files,
        [
            compiler, "-nologo", "-noconfig", "-deterministic", "-debug:embedded", "-out:host.dll", "host.cs",
            .. product.Select(name => $"-r:{Path.Combine(AppContext.BaseDirectory, $"{name}.dll")}"),
            .. framework.Select(name => $"-r:{Path.Combine(Runtime, $"{name}.dll")}"),
        ]);
    }

    /// <returns>The standard output, or after a failure the standard error.</returns>
    public static string Dotnet(int code, Written files, string[] words)
    {
        using Process process = Process.Start(new ProcessStartInfo(Path.Combine(Root, "dotnet"), words)
        {
            WorkingDirectory = files.Root,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        System.Threading.Tasks.Task<string> error = process.StandardError.ReadToEndAsync();
        string output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        Assert.That(process.ExitCode, Is.EqualTo(code), output + error.Result.Trim());
        return code is ExitCode.Ok ? output : error.Result;
    }
}
