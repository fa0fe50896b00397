using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using System.Threading;

namespace FlowSim.Scenarios.Records;

/// <summary>Keeps files under names such as <c>summary.kept-1.md</c>, and tells the user. No command replaces, moves or
/// deletes a kept file.</summary>
internal static class KeptFiles
{
    private const string Mark = ".kept-";

    /// <summary>The files that the current command has kept, on any of its threads.</summary>
    private static readonly AsyncLocal<ConcurrentQueue<(string Path, string KeptPath, bool IsEdited)>?> Current = new();

    /// <summary>Runs a command, and then names the files that it kept, even if it failed.</summary>
    /// <returns>The command's exit code.</returns>
    public static int TrackDuring(TextWriter error, Func<int> command)
    {
        var outer = Current.Value;
        var kept = Current.Value = new();
        try
        {
            return command();
        }
        finally
        {
            Current.Value = outer;
            foreach ((string path, string keptPath, _) in kept.Where(file => file.IsEdited))
                error.Write($"note: {path} was edited, so it is kept as {Path.GetFileName(keptPath)}\n");
            // After an update, a results folder can have hundreds of these.
            string[] unhashed = [.. kept.Where(file => !file.IsEdited).Select(file => file.KeptPath)];
            if (unhashed is [var only])
                error.Write($"note: a file had no hash that could rule out an edit, so it is kept as {only}\n");
            else if (unhashed is [var first, ..])
                error.Write(FormattableString.Invariant($"note: {unhashed.Length} files had no hash that could rule ")
                    + $"out an edit, so they are kept under names such as {first}. Delete those you do not need\n");
        }
    }

    /// <summary>Renames a file to the first free name.</summary>
    /// <param name="isEdited">Whether it is known to differ from what FlowSim wrote.</param>
    public static void Keep(string path, bool isEdited)
    {
        string extension = Path.GetExtension(path);
        string keptPath = Enumerable.Range(1, int.MaxValue)
            .Select(number => FormattableString.Invariant($"{path[..^extension.Length]}{Mark}{number}{extension}"))
            .First(candidate => !Path.Exists(candidate));
        File.Move(path, keptPath, overwrite: false);
        Current.Value?.Enqueue((path, keptPath, isEdited));
    }

    public static bool IsKept(string path) =>
        Regex.IsMatch(Path.GetFileName(path), $@"{Regex.Escape(Mark)}\d+(\.[^.]*)?\z");
}
