using System.Reflection;
using System.Security.Cryptography;
using System.Text;

namespace FlowSim.Scenarios;

/// <summary>The program that computes: its version, and fingerprints of its sources.</summary>
public static class Build
{
    /// <summary>The file that people start, without its ending.</summary>
    public const string Program = "flowsim";

    /// <summary>Whether this process is that program, and no other one that uses FlowSim.</summary>
    public static readonly bool IsRunning = Assembly.GetEntryAssembly()?.GetName().Name is Program;

    /// <summary>The version of the release.</summary>
    public static readonly string Version =
        typeof(Build).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!
            .InformationalVersion;

    /// <summary>SHA-256 over the contents of the sources that make a run's record from its specification, lower-case
    /// hexadecimal. Builds with the same value share their cached runs.</summary>
    /// <remarks>Reading and planning are no part of it: what they decide is in the specification, and so in the run's
    /// id. Folder, compiler and platform do not matter either.</remarks>
    public static readonly string Hash = Fingerprint(RecordSources);

    /// <summary>The same over all sources of the program, for what also depends on planning or evaluation.</summary>
    public static readonly string ProgramHash = Fingerprint("sources.txt");

    /// <summary>What people call the build: six digits of <see cref="Hash"/>, then six of <see cref="ProgramHash"/>.
    /// </summary>
    public static readonly string Id = Hash[..Half] + ProgramHash[..Half];

    /// <summary>How reports name the program.</summary>
    public static readonly string Name = $"flowsim {Version} (build {Id})";

    /// <summary>The resource that lists the sources of <see cref="Hash"/>.</summary>
    internal const string RecordSources = "record-sources.txt";

    private const int Half = 6;

    /// <summary>As much of a program's fingerprint as people are shown.</summary>
    public static string ShortOf(string hash) => hash[..(2 * Half)];

    /// <summary>Whether a text is the <see cref="Id"/> of a build whose records have a fingerprint.</summary>
    internal static bool IsIdOf(string id, string hash) => id.Length == 2 * Half && id.All(char.IsAsciiHexDigitLower)
        && hash.StartsWith(id[..Half], StringComparison.Ordinal);

    /// <summary>The lines of a list that Product.csproj embeds. Each begins with the hash of a file's content.
    /// </summary>
    internal static string[] Listed(string resource)
    {
        using StreamReader text = new(typeof(Build).Assembly.GetManifestResourceStream(resource)!);
        return text.ReadToEnd().Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries);
    }

    /// <remarks>The list is in the order that a disk has the files, and paths are the platform's.</remarks>
    private static string Fingerprint(string resource)
    {
        string[] contents = Array.ConvertAll(Listed(resource), line => line.Split(' ')[0]);
        Array.Sort(contents, StringComparer.Ordinal);
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.ASCII.GetBytes(string.Join('\n', contents))));
    }
}
