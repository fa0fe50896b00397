using System.ComponentModel;
using System.Diagnostics;
using System.Text.RegularExpressions;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Records;

/// <summary>What a file among the records holds.</summary>
public enum Stored
{
    /// <summary>A finished run.</summary>
    Run,

    /// <summary>A run that broke an invariant.</summary>
    Violation,

    /// <summary>A damaged record.</summary>
    Damaged,
}

/// <summary>A file of a <see cref="RecordStore"/>, seen from outside.</summary>
/// <param name="Path">Where it lies.</param>
/// <param name="Kind">What it holds.</param>
/// <param name="Build">The program that wrote it; empty if it is damaged.</param>
/// <param name="Bytes">Its size.</param>
/// <param name="UsedAt">When it was written or last read.</param>
public sealed partial record StoredFile(string Path, Stored Kind, string Build, long Bytes, DateTime UsedAt)
{
    /// <summary>How many runs it holds: one, or those of a part of a study.</summary>
    public int Runs => ShortIds.Count();

    /// <summary>The ids of those runs; see <see cref="RunId.Short"/>.</summary>
    internal IEnumerable<UInt128> ShortIds =>
        ShardFile.At(Path)?.Entries(_ => { }).Select(entry => RunId.Short(entry.Words[0]))
        ?? [RunId.Short(System.IO.Path.GetFileName(Path))];

    /// <summary>More than stands before the program's fingerprint, whatever a scenario is called.</summary>
    private const int HeadBytes = 4096;

    /// <summary>Looks at a file.</summary>
    /// <returns>Null if it is none of a store's, or gone.</returns>
    public static StoredFile? Of(string path)
    {
        Match name = Name().Match(System.IO.Path.GetFileName(path));
        FileInfo file = new(path);
        if (!name.Success || !file.Exists) return null;
        string build = name.Groups["aside"].Success ? "" : BuildIn(file);
        return new StoredFile(path, build.Length == 0 ? Stored.Damaged
            : name.Groups["violation"].Success ? Stored.Violation : Stored.Run, build, file.Length,
            file.LastWriteTimeUtc);
    }

    /// <summary>Looks at a file of a part of a study.</summary>
    public static StoredFile Of(ShardFile shard)
    {
        FileInfo file = new(shard.Path);
        return new StoredFile(shard.Path, shard.Build.Length == 0 ? Stored.Damaged : Stored.Run, shard.Build,
            file.Length, file.LastWriteTimeUtc);
    }

    /// <summary>The runs that it holds, called by their names on record if they have none of their own.</summary>
    /// <exception cref="InvalidDataException">It is damaged, or of another format.</exception>
    public IEnumerable<RunRecord> Read() => ShardFile.At(Path) is { } shard
        ? shard.Runs(_ => { }).Select(run => run.Read(Unnamed(run.Id)))
        : [RecordText.Read(File.ReadAllBytes(Path), Unnamed(System.IO.Path.GetFileName(Path)))];

    private static RunKey Unnamed(string id) => new("unnamed", id[..12], 0);

    /// <summary>Deletes it, unless another process has used it since.</summary>
    /// <remarks>Who looks for the file meanwhile does not find it, and makes the run again.</remarks>
    public bool Delete()
    {
        string aside = NewFile.Beside(Path);
        try
        {
            File.Move(Path, aside);
        }
        catch (FileNotFoundException)
        {
            return false;
        }

        if (File.GetLastWriteTimeUtc(aside) == UsedAt)
        {
            File.Delete(aside);
            return true;
        }

        File.Move(aside, Path, overwrite: true);
        return false;
    }

    private static string BuildIn(FileInfo file)
    {
        // A pipe has no length, and to read it would be to wait for its writer.
        if (file.Length == 0) return "";
        byte[] head = new byte[HeadBytes];
        try
        {
            using FileStream stream = file.OpenRead();
            Utf8JsonReader json = new(head.AsSpan(0, stream.ReadAtLeast(head, HeadBytes, throwOnEndOfStream: false)),
                isFinalBlock: false, state: default);
            while (json.Read())
            {
                if (json.TokenType is JsonTokenType.PropertyName && json.ValueTextEquals("build") && json.Read())
                    return json.GetString() is { Length: 64 } build ? build : "";
            }
        }
        catch (Exception damaged) when (damaged is JsonException or InvalidOperationException or FileNotFoundException)
        {
        }

        return "";
    }

    [GeneratedRegex(@"^[0-9a-f]{64}(?<violation>\.violation)?\.json(?<aside>\.(corrupt|other)\.\d+)?$")]
    private static partial Regex Name();
}

/// <summary>A file that is written beside its place, to be moved there when it is whole.</summary>
public static class NewFile
{
    private const string Mark = ".tmp.";

    /// <summary>A name beside a path that no other process uses.</summary>
    public static string Beside(string path) => $"{path}{Mark}{Environment.ProcessId}.{Guid.NewGuid():N}";

    /// <summary>Removes what killed processes left in a folder.</summary>
    public static void RemoveLeftovers(string folder, SearchOption depth)
    {
        if (!Directory.Exists(folder)) return;
        foreach (string path in Directory.EnumerateFiles(folder, $"*{Mark}*", depth))
        {
            if (IsLeftover(path)) File.Delete(path);
        }
    }

    /// <summary>Removes what killed processes left beside one path. The folder may be the user's, so only names that
    /// <see cref="Beside"/> makes are touched.</summary>
    internal static void RemoveLeftoversOf(string path)
    {
        string whole = Path.GetFullPath(path);
        if (Path.GetDirectoryName(whole) is not { } folder || !Directory.Exists(folder)) return;
        foreach (string found in Directory.GetFileSystemEntries(folder, $"*{Mark}*"))
        {
            if (!Regex.IsMatch(found, $@"^{Regex.Escape(whole + Mark)}\d+\.[0-9a-f]{{32}}$") || !IsLeftover(found))
                continue;
            if (Directory.Exists(found)) Directory.Delete(found, recursive: true);
            else File.Delete(found);
        }
    }

    /// <summary>Replaces several files that belong together. None is replaced until all are written.</summary>
    /// <exception cref="IOException">The disk failed or is full; what was there stays.</exception>
    internal static void ReplaceAll(params IReadOnlyList<(string Path, Action<Stream> Write)> files)
    {
        string[] temporary = [.. files.Select(file => Beside(file.Path))];
        try
        {
            foreach ((string path, _) in files) RemoveLeftoversOf(path);
            for (int i = 0; i < files.Count; i++) Write(temporary[i], files[i].Write);
            for (int i = 0; i < files.Count; i++) BusyFile.Replace(temporary[i], files[i].Path);
        }
        catch
        {
            FailedWrites.Note();
            throw;
        }
        finally
        {
            foreach (string path in temporary) File.Delete(path);
        }
    }

    /// <summary>Puts a whole file where nothing is.</summary>
    /// <returns>Whether nothing was there.</returns>
    /// <exception cref="IOException">The disk failed or is full; nothing is left behind.</exception>
    public static bool TryCreate(string path, byte[] bytes)
    {
        string temporary = Beside(path);
        try
        {
            Write(temporary, file => file.Write(bytes));
            if (Path.Exists(path)) return false;
            File.Move(temporary, path, overwrite: false);
            return true;
        }
        catch (FileNotFoundException)
        {
            // A process of another container does not see this one, and took the file for a leftover.
            return false;
        }
        catch (IOException) when (Path.Exists(path))
        {
            return false;
        }
        finally
        {
            File.Delete(temporary);
        }
    }

    /// <summary>Puts a whole file in the place of another, or where none was.</summary>
    /// <exception cref="IOException">The disk failed or is full; what was there stays.</exception>
    public static void Replace(string path, Action<Stream> write)
    {
        string temporary = Beside(path);
        try
        {
            Write(temporary, write);
            BusyFile.Replace(temporary, path);
        }
        catch
        {
            FailedWrites.Note();
            throw;
        }
        finally
        {
            File.Delete(temporary);
        }
    }

    /// <summary>Fails before any work is done if nothing could be written at a path afterwards.</summary>
    /// <exception cref="ScenarioException">The path is no place for a file.</exception>
    public static void EnsureWritable(string option, string path)
    {
        if (path.Length == 0) throw new ScenarioException($"{option} is empty; name a file");
        if (Directory.Exists(path)) throw new ScenarioException($"{option}: '{path}' is a directory; name a file");
        string probe = Beside(path);
        try
        {
            File.WriteAllBytes(probe, []);
            File.Delete(probe);
            RemoveLeftoversOf(path);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new ScenarioException($"{option}: '{path}' cannot be written ({InputFile.Reason(e, probe, path)})");
        }
    }

    /// <summary>Whether the process that began a file is gone; a younger one may have its number.</summary>
    private static bool IsLeftover(string path)
    {
        string number = path[(path.LastIndexOf(Mark, StringComparison.Ordinal) + Mark.Length)..].Split('.')[0];
        if (!int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out int id)) return false;
        try
        {
            using var process = Process.GetProcessById(id);
            return File.GetLastWriteTime(path) < process.StartTime;
        }
        catch (Exception gone) when (gone is ArgumentException or InvalidOperationException)
        {
            return true;
        }
        catch (Win32Exception)
        {
            // Another user's process; it lives.
            return false;
        }
    }

    /// <summary>Writes a file that is not there yet, through to the disk.</summary>
    /// <exception cref="IOException">The disk failed or is full.</exception>
    public static void Write(string path, Action<Stream> write)
    {
        try
        {
            using FileStream file = new(path, FileMode.CreateNew, FileAccess.Write);
            write(file);
            file.Flush(flushToDisk: true);
        }
        catch (ArgumentOutOfRangeException tooLarge) when (tooLarge.ParamName is "value")
        {
            // The platform's name for a file beyond what the file system or a quota allows.
            throw new IOException("The file exceeds the size limit of the file system or the quota", tooLarge);
        }
    }
}
