using System.Diagnostics;
using System.Text;

namespace FlowSim.Scenarios.Workers;

/// <summary>Starts FlowSim child processes.</summary>
internal static class ChildProcess
{
    private const string Host = "dotnet";

    /// <summary>Starts this executable as a child with the same environment and redirected streams.</summary>
    /// <remarks>
    /// The executable may have any name and location. The <c>dotnet</c> host is used only if it already hosts this
    /// process or FlowSim is used as a library. A program with custom rules starts another instance of itself.
    /// </remarks>
    /// <param name="isProfiled">Whether to enable profile-guided optimization, unless the environment sets it.</param>
    public static Process Start(IReadOnlyList<string> words, bool isProfiled)
    {
        if (RuleRegistry.Host is { } host) return Start(host, words, isProfiled);
        bool isItself = !IsHosted && Build.IsRunning;
        string program =
            isItself ? Environment.ProcessPath! : Path.Combine(AppContext.BaseDirectory, $"{Build.Executable}.dll");
        return Start(program, words, isProfiled);
    }

    private static bool IsHosted => Path.GetFileNameWithoutExtension(Environment.ProcessPath!) is Host;

    /// <summary>Starts any FlowSim build.</summary>
    /// <param name="program">The executable or DLL.</param>
    public static Process Start(string program, IReadOnlyList<string> words, bool isProfiled = false)
    {
        if (Path.GetExtension(program) is not ".dll") return Process.Start(Prepare(program, words, isProfiled))!;
        string dotnet = IsHosted ? Environment.ProcessPath! : Host;
        return Process.Start(Prepare(dotnet, ["exec", program, .. words], isProfiled))!;
    }

    internal static ProcessStartInfo Prepare(string path, IReadOnlyList<string> words, bool isProfiled)
    {
        ProcessStartInfo start = new(path, words)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardInputEncoding = new UTF8Encoding(false),
            StandardOutputEncoding = Encoding.UTF8,
            StandardErrorEncoding = Encoding.UTF8,
        };
        if (isProfiled) start.Environment.TryAdd("DOTNET_TieredPGO", "1");
        // With a profile, this optimization has compiled loops incorrectly (see Scenarios.csproj).
        start.Environment["DOTNET_JitObjectStackAllocationConditionalEscape"] = "0";
        return start;
    }
}
