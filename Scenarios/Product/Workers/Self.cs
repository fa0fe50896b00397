using System.Diagnostics;
using System.Text;

namespace FlowSim.Scenarios.Workers;

/// <summary>How FlowSim starts FlowSim.</summary>
internal static class Self
{
    private const string Host = "dotnet";

    /// <summary>A process of this very program with the same environment, its streams in our hands.</summary>
    /// <remarks>
    /// The program may have any name and lie anywhere. The <c>dotnet</c> host is asked for it only where it runs the
    /// program already, or another program uses FlowSim. A program with its own rules starts itself.
    /// </remarks>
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

    /// <summary>A process of any build of FlowSim.</summary>
    /// <param name="program">Its executable or its library.</param>
    /// <param name="words">Its command line.</param>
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
