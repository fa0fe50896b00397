using System.Globalization;

namespace FlowSim.Scenarios.Commands;

/// <summary>Tells the garbage collector about Linux's limit on a process's data (<c>ulimit -d</c>).</summary>
/// <remarks>The runtime knows only a container's limit. At this one it does not collect sooner, and may fail in its own
/// code, where it exits without an <see cref="OutOfMemoryException"/> or a message.</remarks>
internal static class MemoryLimit
{
    /// <summary>The bytes kept for what the runtime needs later outside the heap: code and thread stacks.</summary>
    private const long Reserve = 96 << 20;

    public static void Apply()
    {
        if (!OperatingSystem.IsLinux()) return;
        try
        {
            if (Number("/proc/self/limits", "Max data size") is not { } limit
                || Number("/proc/self/status", "VmData:") is not { } usedKibibytes) return;
            long free = limit - 1024 * usedKibibytes;
            long heap = Math.Max(free - Reserve, free / 2);
            if (heap <= 0 || heap >= GC.GetGCMemoryInfo().TotalAvailableMemoryBytes) return;
            AppContext.SetData("GCHeapHardLimit", (ulong)heap);
            GC.RefreshMemoryLimit();
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException
            or InvalidOperationException)
        {
            // There is no /proc, or the heap is already larger. The runtime's own handling remains.
        }
    }

    /// <summary>The first number after a label; null if it is missing or "unlimited".</summary>
    private static long? Number(string file, string label) => long.TryParse(
        File.ReadLines(file).FirstOrDefault(line => line.StartsWith(label, StringComparison.Ordinal))?[label.Length..]
            .Trim().Split(' ')[0], CultureInfo.InvariantCulture, out long number) ? number : null;
}
