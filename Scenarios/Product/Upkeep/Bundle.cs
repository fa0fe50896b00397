using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using FlowSim.Scenarios.Checking;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Upkeep;

/// <summary>What a bundle says of itself, in the file that <see cref="Name"/> names.</summary>
/// <remarks>Facts for programs, words for people, and the hash of every file as <c>sha256sum</c> reads it: .NET
/// does not look at a zip's own check values.</remarks>
/// <param name="Scenario">The scenario file, as a path in the bundle.</param>
/// <param name="Runs">How many of its runs are on record.</param>
/// <param name="Planned">How many it has.</param>
/// <param name="Program">The program that packed it.</param>
/// <param name="Sources">That program's fingerprint.</param>
public sealed partial record Bundle(string Scenario, int Runs, int Planned, string Program, string Sources)
{
    /// <summary>The file that says it.</summary>
    public const string Name = "bundle.txt";

    private const string Family = "flowsim-bundle/";
    private const string Format = Family + "1";

    /// <summary>No date is part of the content; this is the first that a zip can hold.</summary>
    private static readonly DateTimeOffset NoDate = new(1980, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>Hashes by the paths of files.</summary>
    public IReadOnlyDictionary<string, string> Sums { get; init; } =
        new SortedDictionary<string, string>(StringComparer.Ordinal);

    /// <summary>The same results folder that a user has beside the file.</summary>
    public string Results => Beside(Scenario, ResultsFolder.Usual);

    /// <summary>Whether it says what the runs should come to, whatever program makes them.</summary>
    public bool HasBaseline => Sums.ContainsKey(Baseline.PathOf(Scenario));

    /// <summary>How many of the runs it has, in words.</summary>
    public string RunsText => FormattableString.Invariant($"{Runs} of {Planned} runs");

    /// <summary>A path in a bundle, seen from a file in it.</summary>
    public static string Beside(string file, string name) =>
        Path.Combine(Path.GetDirectoryName(file)!, name).Replace('\\', '/');

    /// <summary>Writes the zip: the same content gives the same bytes.</summary>
    /// <param name="stream">Gets it.</param>
    /// <param name="files">The files, read one at a time.</param>
    public void Write(Stream stream, IEnumerable<(string Path, Func<byte[]> Read)> files)
    {
        SortedDictionary<string, string> sums = new(StringComparer.Ordinal);
        using ZipArchive zip = new(stream, ZipArchiveMode.Create, leaveOpen: true);
        foreach ((string path, Func<byte[]> read) in files.OrderBy(file => file.Path, StringComparer.Ordinal))
        {
            byte[] bytes = read();
            sums.Add(path, Convert.ToHexStringLower(SHA256.HashData(bytes)));
            Add(zip, path, bytes);
        }

        Add(zip, Name, Encoding.UTF8.GetBytes((this with { Sums = sums }).Text));
    }

    /// <summary>Reads what a bundle says of itself.</summary>
    /// <returns>Null if it says nothing of the kind.</returns>
    public static Bundle? Read(string text)
    {
        Match facts = Facts().Match(text);
        if (!facts.Success) return null;
        SortedDictionary<string, string> sums = new(StringComparer.Ordinal);
        foreach (Match sum in Sum().Matches(text)) sums[sum.Groups[2].Value] = sum.Groups[1].Value;
        return new Bundle(facts.Groups[1].Value, int.Parse(facts.Groups[2].Value, CultureInfo.InvariantCulture),
            int.Parse(facts.Groups[3].Value, CultureInfo.InvariantCulture), facts.Groups[4].Value,
            facts.Groups[5].Value)
        {
            Sums = sums,
        };
    }

    /// <summary>Whether this is what a later version of FlowSim says of a bundle.</summary>
    public static bool IsOfAnotherVersion(string text) =>
        text.StartsWith($"# format: {Family}", StringComparison.Ordinal)
        && !text.StartsWith($"# format: {Format}\n", StringComparison.Ordinal);

    private string Text => FormattableString.Invariant($"""
        # format: {Format}
        # scenario: {Scenario}
        # runs: {Runs} of {Planned}
        # program: {Program}
        # sources: {Sources}
        #
        # FlowSim simulated these runs. `flowsim unpack` verifies this bundle and prints the next steps. Without
        # FlowSim, unzip it and verify it with `sha256sum -c {Name}`.
        {string.Concat(Sums.Select(sum => $"{sum.Value}  {sum.Key}\n"))}
        """).ReplaceLineEndings("\n").TrimEnd() + "\n";

    private static void Add(ZipArchive zip, string path, byte[] bytes)
    {
        ZipArchiveEntry entry = zip.CreateEntry(path, CompressionLevel.Optimal);
        entry.LastWriteTime = NoDate;
        using Stream content = entry.Open();
        content.Write(bytes);
    }

    [GeneratedRegex(@"\A# format: " + Format + @"\n# scenario: (.+)\n# runs: (\d{1,9}) of (\d{1,9})\n"
        + @"# program: (.+)\n# sources: ([0-9a-f]{64})\n")]
    private static partial Regex Facts();

    [GeneratedRegex("^([0-9a-f]{64})  (.+)$", RegexOptions.Multiline)]
    private static partial Regex Sum();
}
