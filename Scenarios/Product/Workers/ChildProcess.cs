using System.Diagnostics;
using System.Text;

namespace FlowSim.Scenarios.Workers;

/// <summary>Starts FlowSim child processes.</summary>
internal static class ChildProcess
{
    private const string DotnetCommand = "dotnet";

    /// <summary>Starts this executable as a child with the same environment and redirected streams.</summary>
    /// <remarks>
    /// The executable may have any name and location. The <c>dotnet</c> host is used only if it already hosts this
    /// process or FlowSim is used as a library. A program with custom rules starts another instance of itself.
    /// </remarks>
    /// <param name="isProfiled">Whether to enable profile-guided optimization, unless the environment sets it.</param>
    public static Process Start(IReadOnlyList<string> arguments, bool isProfiled)
    {
        if (RuleRegistry.Host is { } host) return Start(host, arguments, isProfiled);
        bool isOwnExecutable = !IsRunByDotnet && Build.IsFlowSimExecutable;
        string program =
            isOwnExecutable ? Environment.ProcessPath!
                : Path.Combine(AppContext.BaseDirectory, $"{Build.Executable}.dll");
        return Start(program, arguments, isProfiled);
    }

    private static bool IsRunByDotnet => Path.GetFileNameWithoutExtension(Environment.ProcessPath!) is DotnetCommand;

    /// <summary>Starts any FlowSim build.</summary>
    /// <param name="program">The executable or DLL.</param>
    public static Process Start(string program, IReadOnlyList<string> arguments, bool isProfiled = false)
    {
        if (Path.GetExtension(program) is not ".dll")
            return Process.Start(CreateStartInfo(program, arguments, isProfiled))!;
        string dotnet = IsRunByDotnet ? Environment.ProcessPath! : DotnetCommand;
        return Process.Start(CreateStartInfo(dotnet, ["exec", program, .. arguments], isProfiled))!;
    }

    internal static ProcessStartInfo CreateStartInfo(string path, IReadOnlyList<string> arguments, bool isProfiled)
    {
        ProcessStartInfo start = new(path, arguments)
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
