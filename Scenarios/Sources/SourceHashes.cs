using System.IO;
using System.Security.Cryptography;
using System.Text;

namespace FlowSim.Scenarios;

/// <summary>The hashes of the source files, which Sources.csproj embeds.</summary>
internal static class SourceHashes
{
    /// <summary>The resource that lists the sources on which a run's record depends.</summary>
    public const string RecordSourcesResource = "record-sources.txt";

    /// <summary>The resource that lists all sources.</summary>
    public const string AllSourcesResource = "sources.txt";

    /// <summary>Reads an embedded list of source files. Each line begins with the hash of a file's content.</summary>
    public static string[] ReadLines(string resource)
    {
        using StreamReader text = new(typeof(SourceHashes).Assembly.GetManifestResourceStream(resource)!);
        List<string> lines = [];
        while (text.ReadLine() is { } line)
            if (line.Length > 0) lines.Add(line);
        return [.. lines];
    }

    /// <summary>
    /// Hashes the source files that a resource lists. Paths are dropped and hashes sorted, because path syntax and file
    /// order vary by platform.
    /// </summary>
    public static string Fingerprint(string resource)
    {
        string[] contentHashes = Array.ConvertAll(ReadLines(resource), line => line.Split(' ')[0]);
        Array.Sort(contentHashes, StringComparer.Ordinal);
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.ASCII.GetBytes(string.Join('\n', contentHashes))));
    }
}
