using System.Diagnostics.CodeAnalysis;
using System.Runtime.InteropServices;

namespace FlowSim.Scenarios.Commands;

/// <summary>The ANSI escape sequences that colour verdicts and rewrite the progress line.</summary>
/// <remarks>The Windows console prints them literally unless a program enables them.</remarks>
[SuppressMessage("Interoperability", "SYSLIB1054", Justification = "Generated imports need unsafe code.")]
internal static class EscapeSequences
{
    private const int StandardOutput = -11;
    private const uint VirtualTerminalProcessing = 4;

    /// <summary>Enables escape sequences on standard output.</summary>
    /// <returns>Whether the terminal interprets them.</returns>
    public static bool TryEnable()
    {
        if (!OperatingSystem.IsWindows()) return true;
        nint console = GetStdHandle(StandardOutput);
        return GetConsoleMode(console, out uint mode) && SetConsoleMode(console, mode | VirtualTerminalProcessing);
    }

    [DllImport("kernel32")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern nint GetStdHandle(int stream);

    [DllImport("kernel32")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern bool GetConsoleMode(nint console, out uint mode);

    [DllImport("kernel32")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern bool SetConsoleMode(nint console, uint mode);
}
