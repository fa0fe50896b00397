using System.Diagnostics;
using System.Threading.Tasks;

namespace FlowSim.Tests;

/// <summary>The program for tests that need a separate process.</summary>
internal static class TestedProgram
{
    private static readonly string Assembly = typeof(CommandLine).Assembly.Location;

    /// <summary>The installed tool if <c>FLOWSIM_INSTALLED</c> names one, as in <c>.ci/run</c>; else this build.
    /// </summary>
    public static string File { get; } =
        Environment.GetEnvironmentVariable("FLOWSIM_INSTALLED") is { Length: > 0 } installed ? installed : Assembly;

    /// <summary>The command for this build, which spends seconds on just-in-time compilation.</summary>
    public static string[] Portable { get; } = ["dotnet", "exec", Assembly];

    /// <summary>The command for <see cref="File"/>.</summary>
    public static string[] Command { get; } = File == Assembly ? Portable : [File];

    public static string ForShell(string[] command) => string.Join(' ', command.Select(word => $"'{word}'"));

    public static ProcessStartInfo StartInfo(params string[] words) => new(Command[0], [.. Command[1..], .. words]);

    public static (int Code, string Output, string Error) Call(params string[] words)
    {
        ProcessStartInfo start = StartInfo(words);
        start.RedirectStandardOutput = start.RedirectStandardError = true;
        using Process process = Process.Start(start)!;
        Task<string> error = process.StandardError.ReadToEndAsync();
        string output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return (process.ExitCode, output, error.Result);
    }
}
