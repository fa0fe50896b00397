using System.Diagnostics.CodeAnalysis;
using System.Runtime.InteropServices;

namespace FlowSim.Scenarios.Commands;

/// <summary>SIGCHLD, by which the runtime learns that a worker has exited.</summary>
/// <remarks>A process inherits ignored and blocked signals. With this one ignored or blocked, as some supervisors leave
/// it, waiting for a worker would never end. All other signals stay as the caller set them.</remarks>
[SuppressMessage("Interoperability", "SYSLIB1054", Justification = "Generated imports need unsafe code.")]
internal static class ChildSignal
{
    /// <summary>Resets and unblocks SIGCHLD. Call before the console's first use, when the runtime installs its
    /// handlers.</summary>
    public static void Restore()
    {
        if (!OperatingSystem.IsLinux() && !OperatingSystem.IsMacOS()) return;
        // The numbers of SIGCHLD and SIG_UNBLOCK.
        (int sigchld, int sigUnblock) = OperatingSystem.IsLinux() ? (17, 1) : (20, 2);
        // A sigset_t has at most 1,024 bits, and the lowest stands for signal 1.
        uint[] signalSet = new uint[32];
        signalSet[0] = 1u << (sigchld - 1);
        try
        {
            // Handler 0 is SIG_DFL, the default action.
            _ = Signal(sigchld, handler: 0);
            _ = Mask(sigUnblock, signalSet, oldSet: 0);
        }
        catch (TypeLoadException)
        {
            // libc has another name on this system. The signal is nearly always in its default state anyway.
        }
    }

    [DllImport("libc", EntryPoint = "signal")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern nint Signal(int signal, nint handler);

    [DllImport("libc", EntryPoint = "sigprocmask")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Mask(int how, [In] uint[] signalSet, nint oldSet);
}
