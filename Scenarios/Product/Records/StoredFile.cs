using System.ComponentModel;
using System.Diagnostics;
using System.Text.RegularExpressions;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Records;

/// <summary>The kind of a cache file.</summary>
public enum Stored
{
    /// <summary>A finished run.</summary>
    Run,

    /// <summary>An invariant violation.</summary>
    Violation,

    /// <summary>A damaged record.</summary>
    Damaged,
}

/// <summary>Metadata of a file in a <see cref="RecordStore"/>.</summary>
/// <param name="Build">The writer's build hash; empty if the file is damaged.</param>
/// <param name="Bytes">Its size.</param>
/// <param name="UsedAt">When it was written or last read.</param>
public sealed partial record StoredFile(string Path, Stored Kind, string Build, long Bytes, DateTime UsedAt)
{
    /// <summary>The number of runs in the file; only shard files have several.</summary>
    public int Runs => ShortIds.Count();

    /// <summary>Whether the file has a format that this build cannot read, and must therefore keep.</summary>
    internal bool IsNewer { get; private init; }

    /// <summary>The ids of the file's runs; see <see cref="RunId.Short"/>.</summary>
    internal IEnumerable<UInt128> ShortIds =>
        ShardFile.At(Path)?.Entries(_ => { }).Select(entry => RunId.Short(entry.Words[0]))
        ?? [RunId.Short(System.IO.Path.GetFileName(Path))];

    /// <summary>
    /// How many bytes of a record are read to find its build hash, even behind the longest scenario name.
    /// </summary>
    private const int HeadBytes = 4096;

    /// <summary>Reads a record file's metadata.</summary>
    /// <returns>Null if the file is missing or not a cache file.</returns>
    public static StoredFile? Of(string path)
    {
        Match name = Name().Match(System.IO.Path.GetFileName(path));
        FileInfo file = new(path);
        if (!name.Success || !file.Exists) return null;
        string build = name.Groups["aside"].Success ? "" : BuildIn(file);
        return new StoredFile(path, build.Length == 0 ? Stored.Damaged
            : name.Groups["violation"].Success ? Stored.Violation : Stored.Run, build, file.Length,
            file.LastWriteTimeUtc)
        { IsNewer = StoredFormat.IsNewer(path, RecordText.Format, Violation.Format) };
    }

    public static StoredFile Of(ShardFile shard)
    {
        FileInfo file = new(shard.Path);
        string build = shard.IsNewer ? shard.AnyBuild : shard.Build;
        return new StoredFile(shard.Path, build.Length == 0 ? Stored.Damaged : Stored.Run, build, file.Length,
            file.LastWriteTimeUtc)
        { IsNewer = shard.IsNewer };
    }

    /// <summary>Reads the file's runs, which counts as use. Those without a stored key are labelled by their id.
    /// </summary>
    /// <exception cref="InvalidDataException">The file is damaged or of another format.</exception>
    public IEnumerable<RunRecord> Read()
    {
        Use();
        return ShardFile.At(Path) is { } shard
            ? shard.Runs(_ => { }).Select(run => run.Read(Unnamed(run.Id)))
            : [RecordText.Read(File.ReadAllBytes(Path), Unnamed(System.IO.Path.GetFileName(Path)))];
    }

    /// <summary>Protects the file from pruning, before it is read.</summary>
    /// <exception cref="InvalidDataException">The file is of a newer format.</exception>
    internal void Use()
    {
        if (IsNewer) throw new InvalidDataException(StoredFormat.Newer);
        RecordStore.MarkUsed(Path);
    }

    internal static bool IsHash(string text) => text.Length == 64 && text.All(char.IsAsciiHexDigitLower);

    private static RunKey Unnamed(string id) => new("unnamed", id[..12], 0);

    /// <summary>Deletes the file, unless another process has used it since <see cref="UsedAt"/>.</summary>
    /// <remarks>A concurrent reader sees a cache miss and simulates the run again.</remarks>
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
        // A pipe has length 0, and reading it would block.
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
                    return json.GetString() is { } build && IsHash(build) ? build : "";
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

/// <summary>Atomic file writes: write a temporary file next to the target, then rename it.</summary>
public static class NewFile
{
    private const string Mark = ".tmp.";

    /// <summary>A unique temporary name next to the path.</summary>
    public static string Beside(string path) => $"{path}{Mark}{Environment.ProcessId}.{Guid.NewGuid():N}";

    /// <summary>Removes temporary files that killed processes left in a folder.</summary>
    public static void RemoveLeftovers(string folder, SearchOption depth)
    {
        if (!Directory.Exists(folder)) return;
        foreach (string path in Directory.EnumerateFiles(folder, $"*{Mark}*", depth))
        {
            if (IsLeftover(path)) File.Delete(path);
        }
    }

    /// <summary>
    /// Removes stale temporary files of one path. The folder may be the user's, so only names generated by
    /// <see cref="Beside"/> are touched.
    /// </summary>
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
    /// <exception cref="IOException">The disk failed or is full; existing files are kept.</exception>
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

    /// <summary>Creates a file atomically, unless the path exists.</summary>
    /// <returns>Whether the file was created.</returns>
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
            // A process in another container cannot see our PID, and deleted the temporary file as stale.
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

    /// <summary>Creates or replaces a file atomically.</summary>
    /// <exception cref="IOException">The disk failed or is full; an existing file is kept.</exception>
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

    /// <summary>Checks that an output path is writable, before any work is done.</summary>
    /// <exception cref="ScenarioException">No file can be written there.</exception>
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

    /// <summary>Whether the temporary file's writer has exited, allowing for PID reuse.</summary>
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
            // Access denied: the writer is a live process of another user.
            return false;
        }
    }

    /// <summary>Writes a new file and flushes it to disk.</summary>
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
            // How .NET reports that a file exceeds the file system's or a quota's size limit.
            throw new IOException("The file exceeds the size limit of the file system or the quota", tooLarge);
        }
    }
}
