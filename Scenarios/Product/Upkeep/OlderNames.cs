using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Checking;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Upkeep;

/// <summary>Finds the scenario, set and seed of another build's runs, and how their scenarios are judged.</summary>
/// <remarks>A record has no names. Tables and baseline files have them by digest; scenario files give them by id, as
/// long as that build described a run as this one does.</remarks>
internal sealed class OlderNames
{
    private readonly string results;
    private readonly string build;
    private readonly ScenarioFile[] files;
    private readonly ILookup<string, RunKey> byDigest;
    private readonly List<string> sets;

    /// <param name="results">The results folder.</param>
    /// <param name="build">The fingerprint of the build.</param>
    public OlderNames(string results, string build)
    {
        (this.results, this.build) = (results, build);
        string[] paths = [.. ScenarioPaths(results).Distinct(StringComparer.Ordinal)];
        files = [.. paths.Select(path => OrNothing(() => ScenarioFile.Load(path))).OfType<ScenarioFile>()];
        IEnumerable<string> baselines = Directory.EnumerateFiles(results, "*.baseline", SearchOption.AllDirectories)
            .Order(StringComparer.Ordinal).Concat(paths.Select(Baseline.PathOf).Where(File.Exists));
        // Names become folders, and a bundle may come from anyone.
        (string Digest, RunKey Key)[] known = [.. new RunNames(results).All()
            .Concat(baselines.SelectMany(Nights.RunsOf).Select(run => (run.Digest, run.Key))).Distinct()
            .Where(one => one.Key.Scenario.Trim('.').Length > 0 && !one.Key.Scenario.AsSpan().ContainsAny('/', '\\'))];
        byDigest = known.ToLookup(one => one.Digest, one => one.Key, StringComparer.Ordinal);
        sets = [.. known.Select(one => one.Key.Set).Distinct(StringComparer.Ordinal)];
    }

    private ILookup<string, RunKey> ById => field ??= (
        from file in files
        from run in OrNothing(() => Plan.Of(file)) ?? []
        from asked in run.AskedByAnyRelease.Distinct(StringComparer.Ordinal)
        from isWatched in (bool[])[true, false]
        select (Id: RunId.Recorded(build, asked, isWatched), run.Key))
        .ToLookup(one => one.Id, one => one.Key, StringComparer.Ordinal);

    /// <summary>All names of a run; none if they are unknown.</summary>
    public IEnumerable<RunKey> Of(RunRecord record) => record.IsNamed ? [record.Measurement.Key]
        : byDigest.Contains(record.Digest) ? byDigest[record.Digest]
        : ById[record.Id];

    /// <summary>The position of a set among those of its scenario; the baseline set is first.</summary>
    public (bool IsGone, int Index) PositionOf(RunKey run)
    {
        int position = ScenarioOf(run.Scenario)?.Sets.Select(set => set.Name).ToList().IndexOf(run.Set) ?? -1;
        return position >= 0 ? (false, position) : (true, sets.IndexOf(run.Set));
    }

    /// <summary>The primary metrics and margins of a scenario; null if its file was not found.</summary>
    public Criteria? CriteriaOf(string scenario) => ScenarioOf(scenario)?.Criteria;

    /// <summary>Whether a scenario has a rare cause, by its file or by the reports that it left.</summary>
    public bool IsScreened(string scenario) => ScenarioOf(scenario)?.Strata is not null
        || Directory.EnumerateDirectories(results)
            .Any(folder => File.Exists(Path.Combine(folder, scenario, Analysis.Report.RareCauseCsv.RunsFile)));

    private Format.Scenario? ScenarioOf(string name) => files.SelectMany(file => file.Scenarios)
        .FirstOrDefault(one => one.Name.Equals(OtherWorlds.Parts(name).Scenario, StringComparison.Ordinal));

    /// <summary>The files whose reports are in the folder, and that of the bundle which the folder came with.</summary>
    private static IEnumerable<string> ScenarioPaths(string results)
    {
        string whole = Path.TrimEndingDirectorySeparator(Path.GetFullPath(results));
        foreach (string made in Directory.EnumerateDirectories(whole).Order(StringComparer.Ordinal)
            .Select(folder => Path.Combine(folder, "made.txt")).Where(File.Exists))
        {
            if (File.ReadLines(made).FirstOrDefault() is { Length: > 0 } owner) yield return Path.Combine(whole, owner);
        }

        for (string? top = Path.GetDirectoryName(whole); top is not null; top = Path.GetDirectoryName(top))
        {
            string path = Path.Combine(top, Bundle.Name);
            if (File.Exists(path) && Bundle.Read(File.ReadAllText(path)) is { } bundle
                && Path.GetFullPath(bundle.Results, top).Equals(whole, StringComparison.Ordinal))
                yield return Path.Combine(top, bundle.Scenario);
        }
    }

    /// <remarks>A scenario file may be gone or broken by now; the runs are shown without it.</remarks>
    private static T? OrNothing<T>(Func<T> read)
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
}
