using System.Security.Cryptography;
using System.Text;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Records;

/// <summary>The scenario, set and seed of cached runs, in one file per build and scenario under <c>.names</c>.
/// </summary>
/// <remarks>Records do not contain these names, and a later build may plan the same scenario file differently. The
/// files are written before the runs are simulated, so they also cover runs that no report lists.</remarks>
/// <param name="resultsFolder">The results folder.</param>
/// <example>A file has the header line "FORMAT SCENARIO", and then one line "ID SEED SET" per run.</example>
internal sealed class NameFiles(string resultsFolder)
{
    private const string Format = "flowsim-names/1";
    private const string Extension = ".names";

    private readonly string folder = Path.Combine(resultsFolder, Extension);

    /// <summary>
    /// Stores the set and seed of each given run. The file's existing entries are kept only if it already lists some of
    /// these runs, all with unchanged ids. Otherwise the scenario may have been edited, and runs of two versions must
    /// not be compared.
    /// </summary>
    /// <exception cref="IOException">The disk failed or is full.</exception>
    public void Write(string scenario, IEnumerable<PlannedRun> runs)
    {
        string path = PathOf(Build.Hash, scenario);
        // Never overwrite a file of a newer release.
        if (StoredFormat.IsNewer(path, Format)) return;
        Dictionary<RunKey, UInt128> idsByKey = [];
        foreach ((UInt128 id, RunKey key) in Read(path)) idsByKey[key] = id;
        (UInt128 Id, RunKey Key)[] planned = [.. runs.Select(run => (RunId.First128Bits(run.Id), run.Key))];
        (UInt128 Id, RunKey Key)[] alreadyListed = [.. planned.Where(run => idsByKey.ContainsKey(run.Key))];
        if (alreadyListed.Length == 0 || alreadyListed.Any(run => idsByKey[run.Key] != run.Id)) idsByKey.Clear();
        else if (alreadyListed.Length == planned.Length) return;
        foreach ((UInt128 id, RunKey key) in planned) idsByKey[key] = id;
        Directory.CreateDirectory(folder);
        NewFile.RemoveLeftovers(folder, SearchOption.TopDirectoryOnly);
        NewFile.Update(path, stream =>
        {
            using StreamWriter text = new(stream, Encoding.ASCII, leaveOpen: true);
            text.Write($"{Format} {Uri.EscapeDataString(scenario)}\n");
            foreach ((RunKey key, UInt128 id) in idsByKey.OrderBy(run => run.Key.Set, StringComparer.Ordinal)
                .ThenBy(run => run.Key.Seed))
                text.Write(FormattableString.Invariant($"{id:x32} {key.Seed} {Uri.EscapeDataString(key.Set)}\n"));
        });
    }

    /// <summary>The scenario, set and seed of each of a build's runs, by <see cref="RunId.First128Bits"/>.</summary>
    public IEnumerable<(UInt128 Id, RunKey Key)> ReadAll(string build) => PathsOf(build).SelectMany(Read);

    /// <summary>Deletes the name files of a build whose runs are gone.</summary>
    public void Delete(string build)
    {
        foreach (string path in PathsOf(build).Where(path => !StoredFormat.IsNewer(path, Format))) File.Delete(path);
    }

    /// <summary>The path of a scenario's name file, which may not exist.</summary>
    public string PathOf(string build, string scenario)
    {
        string hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(scenario)));
        return Path.Combine(folder, $"{Build.ShortOf(build)}-{Build.ShortOf(hash)}{Extension}");
    }

    private string[] PathsOf(string build) => Directory.Exists(folder)
        ? [.. Directory.GetFiles(folder, $"{Build.ShortOf(build)}-*{Extension}").Order(StringComparer.Ordinal)]
        : [];

    private static IEnumerable<(UInt128 Id, RunKey Key)> Read(string path)
    {
        if (!File.Exists(path)) yield break;
        string? scenario = null;
        foreach (string[] words in File.ReadLines(path).Select(line => line.Split(' ')))
        {
            if (words is [Format, var name]) scenario = Uri.UnescapeDataString(name);
            else if (scenario is not null && words is [var id, var seedText, var set]
                && ulong.TryParse(seedText, NumberStyles.None, CultureInfo.InvariantCulture, out ulong seed))
                yield return (RunId.First128Bits(id), new RunKey(scenario, Uri.UnescapeDataString(set), seed));
        }
    }
}
