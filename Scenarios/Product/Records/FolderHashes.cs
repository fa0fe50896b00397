using System.IO.Hashing;
using System.Text;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Records;

/// <summary>What FlowSim wrote under a name.</summary>
/// <param name="Hash">The hash of the content.</param>
/// <param name="Source">Identifies what the content was made from, without spaces; may be empty.</param>
internal sealed record RecordedHash(string Hash, string Source);

/// <summary>The hidden file that has the hashes of FlowSim's outputs in one folder. It is locked while it is open, so
/// processes change the folder's outputs one at a time.</summary>
/// <remarks>After the format's name, each line has a file's name, hash and source. It has no path and no time, so it
/// moves with its folder, and equal outputs give equal bytes. It is rewritten in place, as a rename would leave the
/// lock behind. A damaged line is skipped, which at worst keeps an unedited file.</remarks>
internal sealed class FolderHashes : IDisposable
{
    public const string FileName = ".flowsim-hashes";

    private const string Format = "flowsim-hashes/1";

    private readonly Stream stream;
    private readonly List<(string Name, RecordedHash Recorded)> entries = [];

    private FolderHashes(Stream file)
    {
        byte[] bytes = new byte[file.Length];
        file.ReadExactly(bytes);
        stream = file;
        if (StoredFormat.IsNewer(bytes[..int.Min(bytes.Length, Format.Length + 1)], Format))
        {
            file.Dispose();
            stream = Stream.Null;
            return;
        }

        foreach (string line in Encoding.ASCII.GetString(bytes).Split('\n', StringSplitOptions.TrimEntries))
        {
            if (line.Split(' ') is not [var name, { Length: 32 } hash, .. var source]) continue;
            entries.Add((Uri.UnescapeDataString(name), new RecordedHash(hash, source.FirstOrDefault(""))));
        }
    }

    /// <summary>Opens the hashes of an existing folder for changes.</summary>
    /// <exception cref="IOException">The disk failed, or another process does not release the lock.</exception>
    public static FolderHashes Lock(string folder)
    {
        string path = Path.Combine(folder, FileName);
        // Writing through a link would change a file elsewhere.
        if (new FileInfo(path).LinkTarget is not null) return new FolderHashes(Stream.Null);
        try
        {
            return new FolderHashes(BusyFile.Lock(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None));
        }
        catch (UnauthorizedAccessException)
        {
            // In a shared folder, the file may be another user's. Our outputs then have no hash, and lose nothing.
            return new FolderHashes(Stream.Null);
        }
    }

    /// <summary>What is recorded for a file. There is more than one hash if a process was killed while replacing it.
    /// </summary>
    public static RecordedHash[] Read(string path)
    {
        string hashesPath = Path.Combine(FolderOf(path), FileName);
        try
        {
            if (!File.Exists(hashesPath)) return [];
            using FolderHashes hashes = new(BusyFile.Lock(hashesPath, FileMode.Open, FileAccess.Read, FileShare.Read));
            return hashes.Of(path);
        }
        catch (Exception e) when (e is FileNotFoundException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    public static string FolderOf(string path) => Path.GetDirectoryName(Path.GetFullPath(path))!;

    /// <summary>The hash of a file's content.</summary>
    public static string HashOf(string path)
    {
        using FileStream file = new(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        return HashOf(file);
    }

    /// <summary>A hash without carriage returns, which Git and editors add to line ends.</summary>
    public static string HashOf(Stream content)
    {
        XxHash128 hasher = new();
        byte[] buffer = new byte[32 * 1024];
        for (int length; (length = content.Read(buffer)) > 0;)
        {
            ReadOnlySpan<byte> chunk = buffer.AsSpan(0, length);
            foreach (Range part in chunk.Split((byte)'\r')) hasher.Append(chunk[part]);
        }

        return Convert.ToHexStringLower(hasher.GetCurrentHash());
    }

    /// <summary>What is recorded for a file of this folder.</summary>
    public RecordedHash[] Of(string path) =>
        [.. entries.Where(entry => IsFor(entry.Name, path)).Select(entry => entry.Recorded)];

    /// <summary>Records more hashes for a file. They go last, so a full disk cannot damage the others.</summary>
    public void Add(string path, params IEnumerable<RecordedHash> hashes)
    {
        entries.AddRange(hashes.Except(Of(path)).Select(hash => (Path.GetFileName(path), hash)));
        Save();
    }

    /// <summary>Forgets all hashes of a file except these.</summary>
    public void Retain(string path, params RecordedHash[] hashes)
    {
        entries.RemoveAll(entry => IsFor(entry.Name, path) && !hashes.Contains(entry.Recorded));
        entries.Sort((a, b) => string.CompareOrdinal(a.Name, b.Name));
        Save();
    }

    public void Dispose() => stream.Dispose();

    private static bool IsFor(string name, string path) => FileNames.Comparer.Equals(name, Path.GetFileName(path));

    private void Save()
    {
        IEnumerable<string> lines = entries.Select(entry =>
            $"{Uri.EscapeDataString(entry.Name)} {entry.Recorded.Hash} {entry.Recorded.Source}".TrimEnd());
        byte[] bytes = Encoding.ASCII.GetBytes(string.Join('\n', lines.Prepend(Format)) + "\n");
        stream.Position = 0;
        stream.Write(bytes);
        stream.SetLength(bytes.Length);
    }
}
