using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Records;

/// <summary>The rule for replacing and deleting outputs: a file goes only if it has a hash that FlowSim recorded for
/// it. Any other is first kept under another name.</summary>
/// <remarks>A new hash is recorded before its file arrives, and the old one is forgotten afterwards. So whenever a
/// process is killed, the file that is in place has its hash.</remarks>
internal static class OwnFiles
{
    /// <summary>Whether FlowSim wrote a file, even if it was edited since. An empty or missing one counts, as nothing
    /// can be lost.</summary>
    public static bool IsOwn(string path) => IsOwn(path, File.Exists(path) ? FolderHashes.Read(path) : []);

    /// <summary>Whether an existing file has hashes, but matches none.</summary>
    public static bool IsEdited(string path) => FolderHashes.Read(path) is not [] && FindSource(path) is null;

    /// <summary>What an unedited output was made from; null for any other file, or one that cannot be read.</summary>
    public static string? FindSource(string path)
    {
        try
        {
            if (!HasContent(path)) return null;
            string hash = FolderHashes.HashOf(path);
            return FolderHashes.Read(path).LastOrDefault(recorded => recorded.Hash == hash)?.Source;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // An attempt to replace the file reports the reason.
            return null;
        }
    }

    /// <summary>Records the hash of a file that FlowSim has just created.</summary>
    public static void Record(string path)
    {
        using var hashes = FolderHashes.Lock(FolderHashes.FolderOf(path));
        hashes.Add(path, new RecordedHash(FolderHashes.HashOf(path), Source: ""));
    }

    /// <summary>Renames a temporary file to an output.</summary>
    /// <param name="source">See <see cref="RecordedHash.Source"/>.</param>
    public static void Install(string temporary, string path, string source)
    {
        string hash = FolderHashes.HashOf(temporary);
        Install(temporary, path, hash, [new RecordedHash(hash, source)]);
    }

    /// <summary>Moves a file with its hashes, so that an edited one is still known as edited.</summary>
    public static void Move(string from, string to)
    {
        RecordedHash[] recorded = FolderHashes.Read(from);
        if (recorded is [] && !Path.Exists(to)) File.Move(from, to);
        else Install(from, to, FolderHashes.HashOf(from), recorded);
        if (recorded is []) return;
        using var hashes = FolderHashes.Lock(FolderHashes.FolderOf(from));
        hashes.Retain(from);
    }

    /// <summary>Deletes FlowSim's files among some names. It leaves others' files, and the command's inputs.</summary>
    /// <param name="isCurrent">Selects the sources whose files stay; null for none.</param>
    /// <returns>The names that were deleted.</returns>
    public static string[] Delete(string folder, IEnumerable<string> names, Func<string, bool>? isCurrent = null)
    {
        string[] paths = [.. names.Select(name => Path.Combine(folder, name)).Where(File.Exists)];
        if (paths is []) return [];
        using var hashes = FolderHashes.Lock(folder);
        string[] outdated = [.. paths.Where(IsOutdated)];
        foreach (string path in outdated)
        {
            KeepIfUnknown(path, hashes.Of(path), newHash: null);
            File.Delete(path);
            hashes.Retain(path);
        }

        return [.. outdated.Select(path => Path.GetFileName(path))];

        bool IsOutdated(string path)
        {
            RecordedHash[] recorded = hashes.Of(path);
            if (isCurrent is not null && recorded is not [] && recorded.All(entry => isCurrent(entry.Source)))
                return false;
            return IsOwn(path, recorded) && InputPaths.TryAddOutput(path);
        }
    }

    /// <summary>Removes a folder if it has no files but that of the hashes.</summary>
    public static void RemoveIfEmpty(string folder)
    {
        string hashes = Path.Combine(folder, FolderHashes.FileName);
        if (!Directory.Exists(folder) || Directory.EnumerateFileSystemEntries(folder).Any(path => path != hashes))
            return;
        File.Delete(hashes);
        Directory.Delete(folder);
    }

    private static void Install(string from, string path, string hash, RecordedHash[] recorded)
    {
        using var hashes = FolderHashes.Lock(FolderHashes.FolderOf(path));
        KeepIfUnknown(path, hashes.Of(path), hash);
        hashes.Add(path, recorded);
        BusyFile.Replace(from, path);
        hashes.Retain(path, recorded);
    }

    /// <param name="newHash">The hash of the file that replaces it. An equal file needs no copy.</param>
    private static void KeepIfUnknown(string path, RecordedHash[] recorded, string? newHash)
    {
        if (!HasContent(path)) return;
        string hash = FolderHashes.HashOf(path);
        if (hash == newHash || recorded.Any(entry => entry.Hash == hash)) return;
        KeptFiles.Keep(path, isEdited: recorded is not []);
    }

    private static bool IsOwn(string path, RecordedHash[] recorded) =>
        new FileInfo(path).LinkTarget is null && (recorded is not [] || Signatures.IsOwn(path));

    /// <remarks>Replacing a link leaves its target. A pipe has length 0, and reading it would block.</remarks>
    private static bool HasContent(string path) =>
        new FileInfo(path) is { LinkTarget: null, Exists: true, Length: > 0 };
}
