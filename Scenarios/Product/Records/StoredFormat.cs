using System.Text;
using System.Text.RegularExpressions;

namespace FlowSim.Scenarios.Records;

/// <summary>Tells a stored file of a newer format from a damaged one, so that it is never deleted.</summary>
/// <remarks>Only the format's name is read, because a newer format may also have another checksum.</remarks>
internal static partial class StoredFormat
{
    public const string NewerMessage = "written by a newer version of FlowSim";

    private const int HeadBytes = 256;

    /// <summary>Whether a file's first bytes name a later version of one of the formats, such as <c>flowsim-run/6</c>
    /// for <c>flowsim-run/5</c>.</summary>
    public static bool IsNewer(string path, params string[] formats)
    {
        // A pipe has length 0, and reading it would block.
        if (new FileInfo(path) is not { Exists: true, Length: > 0 }) return false;
        try
        {
            using FileStream file = new(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
            byte[] head = new byte[HeadBytes];
            return IsNewer(head[..file.ReadAtLeast(head, HeadBytes, throwOnEndOfStream: false)], formats);
        }
        catch (FileNotFoundException)
        {
            return false;
        }
    }

    public static bool IsNewer(byte[] bytes, params string[] formats)
    {
        string head = Encoding.ASCII.GetString(bytes, 0, int.Min(bytes.Length, HeadBytes));
        if (FindFormat(head) is not { } found) return false;
        return formats.Any(format =>
            FindFormat(format) is { } known && known.Name == found.Name && found.Version > known.Version);
    }

    private static (string Name, int Version)? FindFormat(string text) => Name().Match(text) is { Success: true } format
        ? (format.Groups["name"].Value, int.Parse(format.Groups["version"].Value, CultureInfo.InvariantCulture))
        : null;

    [GeneratedRegex("(?<name>flowsim-[a-z]+)/(?<version>[0-9]{1,9})")]
    private static partial Regex Name();
}
