using System.Diagnostics;
using System.Text;

namespace FlowSim.Scenarios.Workers;

/// <summary>Starts FlowSim child processes.</summary>
internal static class Self
{
    private const string Host = "dotnet";

    /// <summary>Starts this executable as a child with the same environment and redirected streams.</summary>
    /// <remarks>The executable may have any name and location. The <c>dotnet</c> host is used only if it already hosts
    /// this process or FlowSim is used as a library. An application with custom rules starts itself.</remarks>
    public static Process Start(params string[] words)
    {
        if (RuleRegistry.Host is { } host) return Start(host, words);
        string running = Environment.ProcessPath!;
        bool isItself = !IsHosted && Build.IsRunning;
        return Start(isItself
            ? running
            : Path.Combine(AppContext.BaseDirectory, $"{Build.Program}.dll"), words);
    }

    private static bool IsHosted => Path.GetFileNameWithoutExtension(Environment.ProcessPath!) is Host;

    /// <summary>Starts any FlowSim build.</summary>
    /// <param name="program">The executable or DLL.</param>
    /// <param name="words">The arguments.</param>
    public static Process Start(string program, IReadOnlyList<string> words) =>
        Path.GetExtension(program) is ".dll"
            ? Begin(IsHosted ? Environment.ProcessPath! : Host, ["exec", program, .. words])
            : Begin(program, words);

    private static Process Begin(string path, IReadOnlyList<string> words) => Process.Start(
        new ProcessStartInfo(path, words)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardInputEncoding = new UTF8Encoding(false),
            StandardOutputEncoding = Encoding.UTF8,
            StandardErrorEncoding = Encoding.UTF8,
        })!;
}
