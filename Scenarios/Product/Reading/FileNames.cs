using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;

namespace FlowSim.Scenarios.Reading;

/// <summary>Maps user-chosen names to valid file names.</summary>
internal static class FileNames
{
    private const int MaxNameBytes = 255;

    /// <summary>Compares file names as the OS does by default: ignoring case on Windows and macOS.</summary>
    public static StringComparer Comparer => OperatingSystem.IsWindows() || OperatingSystem.IsMacOS()
        ? StringComparer.OrdinalIgnoreCase
        : StringComparer.Ordinal;

    /// <summary>A scenario's folder name: its own name, unless the file system forbids that.</summary>
    /// <remarks>Scenario names are in lower case and have no underscore, so no two get the same folder.</remarks>
    /// <param name="scenario">The scenario's name, with its model variant.</param>
    /// <param name="isWindows">Whether device names such as <c>aux</c> are reserved; null for this system.</param>
    public static string FolderOf(string scenario, bool? isWindows = null)
    {
        string name = Shorten(scenario, text => Encoding.UTF8.GetByteCount(text) <= MaxNameBytes);
        // Windows reserves device names, also before an extension: "aux.1" becomes "aux_.1".
        return isWindows ?? OperatingSystem.IsWindows()
            ? Regex.Replace(name, @"^(con|prn|aux|nul|com[0-9]|lpt[0-9])(?=\.|\z)", "$1_")
            : name;
    }

    /// <summary>
    /// Shortens a name that does not fit by replacing its middle with a hash, so that it stays unique.
    /// </summary>
    public static string Shorten(string name, Func<string, bool> fits)
    {
        if (fits(name)) return name;
        string hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(name)))[..8];
        return Enumerable.Range(1, name.Length / 2).Reverse()
            .Select(charsAtEachEnd => name[..charsAtEachEnd] + hash + name[^charsAtEachEnd..]).First(fits);
    }
}
