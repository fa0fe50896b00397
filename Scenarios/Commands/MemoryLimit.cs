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
    private const long Reserve = 96 << 20;

    /// <summary>RLIMIT_DATA.</summary>
    private const int Data = 2;

    public static void Apply()
    {
        if (!OperatingSystem.IsLinux()) return;
        try
        {
            // The soft and the hard limit; -1 is unlimited.
            nint[] limits = new nint[2];
            if (GetLimit(Data, limits) != 0) return;
            nint softLimit = limits[0];
            if (softLimit < 0) return;
            using var self = Process.GetCurrentProcess();
            long free = softLimit - self.PrivateMemorySize64;
            long heap = Math.Max(free - Reserve, free / 2);
            if (heap <= 0 || heap >= GC.GetGCMemoryInfo().TotalAvailableMemoryBytes) return;
            AppContext.SetData("GCHeapHardLimit", (ulong)heap);
            GC.RefreshMemoryLimit();
        }
        catch (Exception failed) when (failed is TypeLoadException or InvalidOperationException)
        {
            // libc has another name, or the heap is already larger. The runtime's own handling remains.
        }
    }

    [DllImport("libc", EntryPoint = "getrlimit")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int GetLimit(int resource, [Out] nint[] limits);
}
