using System.Collections.Concurrent;
using System.Threading;

namespace FlowSim.Scenarios.Reading;

/// <summary>The files that the current command reads, on any of its threads, so that it overwrites none of them.
/// </summary>
/// <remarks>A file's first use decides: a file that the command writes and then reads back is not an input.</remarks>
internal static class InputPaths
{
    /// <summary>Ends a cycle of symbolic links, as Linux does.</summary>
    private const int MaxLinks = 40;

    /// <summary>The files that the command has used, by real path: true for inputs and false for outputs. Null outside
    /// a command.</summary>
    private static readonly AsyncLocal<ConcurrentDictionary<string, bool>?> IsInputByPath = new();

    /// <summary>Runs a command with an empty record of files, and returns its exit code.</summary>
    public static int TrackDuring(Func<int> command)
    {
        ConcurrentDictionary<string, bool>? outer = IsInputByPath.Value;
        IsInputByPath.Value = new ConcurrentDictionary<string, bool>(FileNames.Comparer);
        try
        {
            return command();
        }
        finally
        {
            IsInputByPath.Value = outer;
        }
    }

    /// <summary>Records that the command reads a file, unless that is already an output.</summary>
    public static void Add(string path) => IsInputByPath.Value?.TryAdd(Resolve(path, MaxLinks), true);

    /// <summary>Declares an output; false if the command has read that file.</summary>
    public static bool TryAddOutput(string path) =>
        IsInputByPath.Value?.GetOrAdd(Resolve(path, MaxLinks), false) is not true;

    /// <summary>The full path without symbolic links, which is the same for every spelling.</summary>
    private static string Resolve(string path, int linksLeft)
    {
        string full = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
        if (Path.GetDirectoryName(full) is not { } parent) return full;
        string folder = Resolve(parent, linksLeft);
        string file = Path.Combine(folder, Path.GetFileName(full));
        return linksLeft > 0 && new FileInfo(file).LinkTarget is { } target
            ? Resolve(Path.Combine(folder, target), linksLeft - 1)
            : file;
    }
}
