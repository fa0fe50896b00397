using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.InteropServices;

namespace FlowSim.Scenarios.Commands;

/// <summary>Tells the garbage collector about Linux's limit on a process's data (<c>ulimit -d</c>).</summary>
/// <remarks>The runtime respects only a container's limit. Under <c>ulimit -d</c> it does not collect sooner, and may
/// fail in its own code, where it exits without an <see cref="OutOfMemoryException"/> or a message.</remarks>
[SuppressMessage("Interoperability", "SYSLIB1054", Justification = "Generated imports need unsafe code.")]
internal static class MemoryLimit
{
    /// <summary>The bytes kept for what the runtime needs later outside the heap: code and thread stacks.</summary>
    private const long ReserveBytes = 96 << 20;

    /// <summary>RLIMIT_DATA.</summary>
    private const int DataResource = 2;

    public static void Apply()
    {
        if (!OperatingSystem.IsLinux()) return;
        try
        {
            // The soft and the hard limit; -1 is unlimited.
            nint[] limits = new nint[2];
            if (GetLimit(DataResource, limits) != 0) return;
            nint softLimit = limits[0];
            if (softLimit < 0) return;
            using var self = Process.GetCurrentProcess();
            long freeBytes = softLimit - self.PrivateMemorySize64;
            long heapLimitBytes = Math.Max(freeBytes - ReserveBytes, freeBytes / 2);
            if (heapLimitBytes <= 0 || heapLimitBytes >= GC.GetGCMemoryInfo().TotalAvailableMemoryBytes) return;
            AppContext.SetData("GCHeapHardLimit", (ulong)heapLimitBytes);
            GC.RefreshMemoryLimit();
        }
        catch (Exception exception) when (exception is TypeLoadException or InvalidOperationException)
        {
            // libc has another name, or the heap is already larger. The runtime's own handling remains.
        }
    }

    [DllImport("libc", EntryPoint = "getrlimit")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int GetLimit(int resource, [Out] nint[] limits);
}
