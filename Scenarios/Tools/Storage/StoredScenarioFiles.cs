using System.Security.Cryptography;
using System.Text;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Storage;

/// <summary>The scenario files that another build's runs may come from, read as that build planned them. The likeliest
/// are the owners of the results folder; copies that commands wrote, and nearby YAML files, follow.</summary>
internal sealed class StoredScenarioFiles
{
    private readonly string resultsFolder, buildHash;

    /// <summary>All candidates except the user's file, the owners first; null where a file cannot be read.</summary>
    private readonly Lazy<ScenarioFile?>[] files;

    /// <param name="usersPath">The scenario file that the user named; null to look beside the results folder
    /// too.</param>
    /// <exception cref="ScenarioException">The user's file cannot be read.</exception>
    public StoredScenarioFiles(string resultsFolder, StoredBuild build, string? usersPath)
    {
        (this.resultsFolder, buildHash) = (resultsFolder, build.Hash);
        OwnerFilePaths =
            [.. FindOwnerPaths(resultsFolder).Prepend(usersPath).OfType<string>().Select(Path.GetFullPath).Distinct()];
        UsersFile = usersPath is null ? null : ScenarioFile.Of(new SourceFiles(usersPath));
        files =
        [
            .. OwnerFilePaths.Concat(CopyPaths(resultsFolder))
                .Concat(usersPath is null ? NearbyPaths(resultsFolder) : [])
                .Distinct().Skip(usersPath is null ? 0 : 1)
                .Select(path => new Lazy<ScenarioFile?>(() => TryRead(() => ScenarioFile.Of(new SourceFiles(path))))),
        ];
    }

    /// <summary>The file that the user named; null for none.</summary>
    public ScenarioFile? UsersFile { get; }

    /// <summary>
    /// The paths of the scenario files that the user named, that came from an unpacked bundle, or that have reports in
    /// the results folder.
    /// </summary>
    public IReadOnlyList<string> OwnerFilePaths { get; }

    /// <summary>The files that can be read, the likeliest first. Each is read when it is first needed.</summary>
    public IEnumerable<ScenarioFile> All => files.Select(file => file.Value).Prepend(UsersFile).OfType<ScenarioFile>();

    /// <summary>The readable scenario files among <see cref="OwnerFilePaths"/>.</summary>
    public IEnumerable<ScenarioFile> OwnerFiles => files.Take(OwnerFilePaths.Count - (UsersFile is null ? 0 : 1))
        .Select(file => file.Value).Prepend(UsersFile).OfType<ScenarioFile>();

    /// <summary>
    /// Reads a scenario file again with the given scenario variants added; null if they do not exist.
    /// </summary>
    public ScenarioFile? WithVariants(ScenarioFile file, IReadOnlyList<string> variants) =>
        TryRead(() => ScenarioFile.Of(file.Files, extraVariants: variants));

    /// <summary>
    /// Whether a file is known to be as it was simulated: it has its checksum in the bundle, or it is older than the
    /// scenario's stored names and no other file with reports has that scenario.
    /// </summary>
    public bool IsUnedited(ScenarioFile file, string scenario)
    {
        // Git may have converted the line ends, in either direction. Latin-1 keeps all other bytes.
        string text = Encoding.Latin1.GetString(file.Files.Root.Bytes), withLf = text.Replace("\r\n", "\n");
        string[] checksums = [.. ((string[])[text, withLf, withLf.Replace("\n", "\r\n")])
            .Select(form => Convert.ToHexStringLower(SHA256.HashData(Encoding.Latin1.GetBytes(form))))];
        if (Bundles(resultsFolder)
            .Any(entry => checksums.Contains(entry.Bundle.Checksums.GetValueOrDefault(entry.Bundle.Scenario))))
            return true;
        string namesPath = new NameFiles(resultsFolder).PathOf(buildHash, scenario);
        if (File.GetLastWriteTimeUtc(file.Name) > File.GetLastWriteTimeUtc(namesPath)) return false;
        ScenarioFile[] owners =
            [.. OwnerFiles.Where(owner => owner.Scenarios.Any(candidate => candidate.Name == scenario))];
        return owners.Length == 1 && owners[0].Name == file.Name;
    }

    /// <summary>
    /// Returns null if reading fails. A scenario file may be gone or broken by now; the runs are shown without it.
    /// </summary>
    public static T? TryRead<T>(Func<T> read)
        where T : class
    {
        try
        {
            return read();
        }
        catch (ScenarioException)
        {
            return null;
        }
    }

    /// <summary>The unpacked bundles that the results folder belongs to.</summary>
    private static IEnumerable<(string Folder, Bundle Bundle)> Bundles(string resultsFolder)
    {
        string fullResultsPath = Path.TrimEndingDirectorySeparator(Path.GetFullPath(resultsFolder));
        for (string? ancestor = Path.GetDirectoryName(fullResultsPath);
            ancestor is not null;
            ancestor = Path.GetDirectoryName(ancestor))
        {
            string path = Path.Combine(ancestor, Bundle.ManifestName);
            if (File.Exists(path) && Bundle.Read(File.ReadAllText(path)) is { } bundle
                && Path.GetFullPath(bundle.ResultsPath, ancestor) == fullResultsPath)
                yield return (ancestor, bundle);
        }
    }

    /// <summary>
    /// The paths of the unpacked bundle's scenario file, and of those with reports in the results folder.
    /// </summary>
    private static IEnumerable<string> FindOwnerPaths(string resultsFolder)
    {
        foreach ((string ancestor, Bundle bundle) in Bundles(resultsFolder)) yield return Path
            .Combine(ancestor, bundle.Scenario);
        string fullResultsPath = Path.GetFullPath(resultsFolder);
        // The first line of a report folder's made.txt is the path of its scenario file.
        foreach (string ownerNote in Directory.EnumerateDirectories(fullResultsPath).Order(StringComparer.Ordinal)
            .Select(folder => Path.Combine(folder, "made.txt")).Where(File.Exists))
        {
            if (File.ReadLines(ownerNote).FirstOrDefault() is { Length: > 0 } owner)
                yield return Path.Combine(fullResultsPath, owner);
        }
    }

    /// <summary>
    /// The scenario files that commands wrote: the copy that <c>check</c> accepted, and the proposals of <c>tune</c>.
    /// </summary>
    private static IEnumerable<string> CopyPaths(string resultsFolder) =>
        YamlIn(Directory.EnumerateDirectories(resultsFolder).Prepend(resultsFolder));

    /// <summary>
    /// The YAML files beside the results folder and in the current folder. They are tried because shards do not record
    /// their scenario file's path.
    /// </summary>
    private static IEnumerable<string> NearbyPaths(string resultsFolder) =>
        YamlIn([Path.Combine(resultsFolder, ".."), "."]);

    private static IEnumerable<string> YamlIn(IEnumerable<string> folders) => folders.Select(Path.GetFullPath)
        .SelectMany(folder => Directory.EnumerateFiles(folder, "*.y*ml", new EnumerationOptions()))
        .Order(StringComparer.Ordinal);
}
