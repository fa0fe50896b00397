using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Regression;

namespace FlowSim.Scenarios.Storage;

/// <summary>The manifest of a bundle (a zip of a scenario file and its runs), stored as
/// <see cref="ManifestName"/>.</summary>
/// <remarks>It has machine-readable fields, instructions, and every file's hash in <c>sha256sum</c> format, because
/// .NET does not verify a zip's checksums.</remarks>
/// <param name="Scenario">The scenario file, as a path in the bundle.</param>
/// <param name="Runs">The number of cached runs.</param>
/// <param name="Planned">The number of planned runs.</param>
/// <param name="BuildName">The build that packed it.</param>
/// <param name="BuildHash">That build's fingerprint.</param>
internal sealed partial record Bundle(string Scenario, int Runs, int Planned, string BuildName, string BuildHash)
{
    public const string ManifestName = "bundle.txt";

    private const string FormatPrefix = "flowsim-bundle/";
    private const string CurrentFormat = FormatPrefix + "1";

    /// <summary>The date of every zip entry, fixed for reproducible bytes: the earliest that a zip can hold.</summary>
    private static readonly DateTimeOffset FixedEntryDate = new(1980, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>The SHA-256 of each file, by path.</summary>
    public IReadOnlyDictionary<string, string> Checksums { get; init; } =
        new SortedDictionary<string, string>(StringComparer.Ordinal);

    /// <summary>The default results folder, beside the scenario file.</summary>
    public string ResultsPath => Beside(Scenario, ResultsFolder.Default);

    /// <summary>
    /// Whether the bundle includes a baseline file: accepted results, with which any FlowSim build can compare its own.
    /// </summary>
    public bool HasBaseline => Checksums.ContainsKey(Baseline.PathOf(Scenario));

    public string RunsText => FormattableString.Invariant($"{Runs} of {Words.Count(Planned, "run")}");

    /// <summary>Resolves a name relative to a file in the bundle.</summary>
    public static string Beside(string file, string name) =>
        Path.Combine(Path.GetDirectoryName(file)!, name).Replace('\\', '/');

    /// <summary>Writes the zip: the same content gives the same bytes.</summary>
    /// <param name="files">The files, read one at a time.</param>
    public void Write(Stream stream, IEnumerable<(string Path, Func<byte[]> Read)> files)
    {
        SortedDictionary<string, string> checksums = new(StringComparer.Ordinal);
        using ZipArchive zip = new(stream, ZipArchiveMode.Create, leaveOpen: true);
        foreach ((string path, Func<byte[]> read) in files.OrderBy(file => file.Path, StringComparer.Ordinal))
        {
            byte[] bytes = read();
            checksums.Add(path, Convert.ToHexStringLower(SHA256.HashData(bytes)));
            Add(zip, path, bytes);
        }

        Add(zip, ManifestName, Encoding.UTF8.GetBytes((this with { Checksums = checksums }).Text));
    }

    /// <summary>Parses a manifest.</summary>
    /// <returns>Null if the text is not a manifest.</returns>
    public static Bundle? Read(string text)
    {
        // Git may have converted the line ends of an unpacked bundle.
        text = text.ReplaceLineEndings("\n");
        Match header = Facts().Match(text);
        if (!header.Success) return null;
        SortedDictionary<string, string> checksums = new(StringComparer.Ordinal);
        foreach (Match line in Sum().Matches(text)) checksums[line.Groups["path"].Value] = line.Groups["hash"].Value;
        return new Bundle(Field("scenario"), Number("runs"), Number("planned"), Field("program"), Field("sources"))
        {
            Checksums = checksums,
        };

        string Field(string name) => header.Groups[name].Value;

        int Number(string name) => int.Parse(Field(name), CultureInfo.InvariantCulture);
    }

    /// <summary>Whether the text is a manifest in another format version.</summary>
    public static bool HasOtherVersion(string text) =>
        text.StartsWith($"# format: {FormatPrefix}", StringComparison.Ordinal)
        && !text.StartsWith($"# format: {CurrentFormat}\n", StringComparison.Ordinal);

    private string Text => FormattableString.Invariant($"""
        # format: {CurrentFormat}
        # scenario: {Scenario}
        # runs: {Runs} of {Planned}
        # program: {BuildName}
        # sources: {BuildHash}
        #
        # FlowSim simulated these runs. `flowsim unpack` verifies this bundle and prints the next steps. Without
        # FlowSim, unzip it and verify it with `sha256sum -c {ManifestName}`.
        {string.Concat(Checksums.Select(sum => $"{sum.Value}  {sum.Key}\n"))}
        """).ReplaceLineEndings("\n").TrimEnd() + "\n";

    private static void Add(ZipArchive zip, string path, byte[] bytes)
    {
        ZipArchiveEntry entry = zip.CreateEntry(path, CompressionLevel.Optimal);
        entry.LastWriteTime = FixedEntryDate;
        using Stream content = entry.Open();
        content.Write(bytes);
    }

    [GeneratedRegex(@"\A# format: " + CurrentFormat + @"\n# scenario: (?<scenario>.+)\n"
        + @"# runs: (?<runs>\d{1,9}) of (?<planned>\d{1,9})\n"
        + @"# program: (?<program>.+)\n# sources: (?<sources>[0-9a-f]{64})\n")]
    private static partial Regex Facts();

    [GeneratedRegex("^(?<hash>[0-9a-f]{64})  (?<path>.+)$", RegexOptions.Multiline)]
    private static partial Regex Sum();
}
