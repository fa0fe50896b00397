using System.Security.Cryptography;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Storage;

/// <summary>The scenario files that another build's runs may come from, read as that build planned them. The likeliest
/// are the owners of the results folder; copies that commands wrote, and nearby YAML files, follow.</summary>
internal sealed class StoredScenarioFiles
{
    private readonly string results, hash;

    /// <summary>All candidates except the user's file, the owners first; null where a file cannot be read.</summary>
    private readonly Lazy<ScenarioFile?>[] files;

    /// <param name="given">The scenario file that the user named; null to look beside the results folder too.</param>
    /// <exception cref="ScenarioException">The user's file cannot be read.</exception>
    public StoredScenarioFiles(string results, StoredBuild build, string? given)
    {
        (this.results, hash) = (results, build.Hash);
        Owners = [.. OwnerPaths(results).Prepend(given).OfType<string>().Select(Path.GetFullPath).Distinct()];
        Given = given is null ? null : ScenarioFile.Of(new SourceFiles(given));
        files =
        [
            .. Owners.Concat(CopyPaths(results)).Concat(given is null ? NearbyPaths(results) : [])
                .Distinct().Skip(given is null ? 0 : 1)
                .Select(path => new Lazy<ScenarioFile?>(() => OrNothing(() => ScenarioFile.Of(new SourceFiles(path))))),
        ];
    }

    /// <summary>The file that the user named; null for none.</summary>
    public ScenarioFile? Given { get; }

    /// <summary>
    /// The paths of the scenario files that the user named, that came from an unpacked bundle, or that have reports in
    /// the results folder.
    /// </summary>
    public IReadOnlyList<string> Owners { get; }

    /// <summary>The files that can be read, the likeliest first. Each is read when it is first needed.</summary>
    public IEnumerable<ScenarioFile> All => files.Select(file => file.Value).Prepend(Given).OfType<ScenarioFile>();

    /// <summary>The readable scenario files among <see cref="Owners"/>.</summary>
    public IEnumerable<ScenarioFile> OfOwners => files.Take(Owners.Count - (Given is null ? 0 : 1))
        .Select(file => file.Value).Prepend(Given).OfType<ScenarioFile>();

    /// <summary>
    /// Reads a scenario file again with the given scenario variants added; null if they do not exist.
    /// </summary>
    public ScenarioFile? With(ScenarioFile file, IReadOnlyList<string> others) =>
        OrNothing(() => ScenarioFile.Of(file.Files, others: others));

    /// <summary>
    /// Whether a file is known to be as it was simulated: it has its checksum in the bundle, or it is older than the
    /// scenario's stored names and no other file with reports has that scenario.
    /// </summary>
    public bool IsUnedited(ScenarioFile file, string scenario)
    {
        string checksum = Convert.ToHexStringLower(SHA256.HashData(file.Files.Root.Bytes));
        if (Bundles(results).Any(entry => entry.Bundle.Sums.GetValueOrDefault(entry.Bundle.Scenario) == checksum))
            return true;
        string namesPath = new NameFiles(results).PathOf(hash, scenario);
        if (File.GetLastWriteTimeUtc(file.Name) > File.GetLastWriteTimeUtc(namesPath)) return false;
        ScenarioFile[] owners =
            [.. OfOwners.Where(owner => owner.Scenarios.Any(candidate => candidate.Name == scenario))];
        return owners.Length == 1 && owners[0].Name == file.Name;
    }

    /// <summary>
    /// Returns null if reading fails. A scenario file may be gone or broken by now; the runs are shown without it.
    /// </summary>
    public static T? OrNothing<T>(Func<T> read)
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
    private static IEnumerable<(string Folder, Bundle Bundle)> Bundles(string results)
    {
        string whole = Path.TrimEndingDirectorySeparator(Path.GetFullPath(results));
        for (string? top = Path.GetDirectoryName(whole); top is not null; top = Path.GetDirectoryName(top))
        {
            string path = Path.Combine(top, Bundle.Name);
            if (File.Exists(path) && Bundle.Read(File.ReadAllText(path)) is { } bundle
                && Path.GetFullPath(bundle.Results, top) == whole)
                yield return (top, bundle);
        }
    }

    /// <summary>
    /// The paths of the unpacked bundle's scenario file, and of those with reports in the results folder.
    /// </summary>
    private static IEnumerable<string> OwnerPaths(string results)
    {
        foreach ((string top, Bundle bundle) in Bundles(results)) yield return Path.Combine(top, bundle.Scenario);
        string whole = Path.GetFullPath(results);
        // The first line of a report folder's made.txt is the path of its scenario file.
        foreach (string made in Directory.EnumerateDirectories(whole).Order(StringComparer.Ordinal)
            .Select(folder => Path.Combine(folder, "made.txt")).Where(File.Exists))
        {
            if (File.ReadLines(made).FirstOrDefault() is { Length: > 0 } owner) yield return Path.Combine(whole, owner);
        }
    }

    /// <summary>
    /// The scenario files that commands wrote: the copy that <c>check</c> accepted, and the proposals of <c>tune</c>.
    /// </summary>
    private static IEnumerable<string> CopyPaths(string results) =>
        YamlIn(Directory.EnumerateDirectories(results).Prepend(results));

    /// <summary>
    /// The YAML files beside the results folder and in the current folder. They are tried because shards do not record
    /// their scenario file's path.
    /// </summary>
    private static IEnumerable<string> NearbyPaths(string results) => YamlIn([Path.Combine(results, ".."), "."]);

    private static IEnumerable<string> YamlIn(IEnumerable<string> folders) => folders.Select(Path.GetFullPath)
        .SelectMany(folder => Directory.EnumerateFiles(folder, "*.y*ml", new EnumerationOptions()))
        .Order(StringComparer.Ordinal);
}
