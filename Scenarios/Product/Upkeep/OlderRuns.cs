using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Upkeep;

/// <summary>What another version of FlowSim has simulated: its runs are shown, compared and exported as its work, and
/// never mixed with others.</summary>
/// <param name="results">The results folder.</param>
/// <param name="output">Gets the tables.</param>
/// <param name="error">Told of records that cannot be read.</param>
public sealed class OlderRuns(string results, TextWriter output, TextWriter error)
{
    /// <summary>The scenario file of the runs; null to look for it.</summary>
    internal string? Source { get; init; }

    /// <summary>Shows the runs of a program, scenario by scenario, and writes their figures as files.</summary>
    /// <param name="build">The program's fingerprint.</param>
    /// <param name="files">What it has left.</param>
    public int Show(string build, IReadOnlyList<StoredFile> files)
    {
        StoredBuild stored = new(build, files, error);
        StoredScenarioFiles sources = new(results, stored, Source);
        OlderNames names = new(results, stored, sources);
        StoredReports reports = new(results, stored, names, output, error);
        output.Write($"{results}: {StoredReports.Count(stored.Records.Count, "cached run")} by {reports.Program}\n");
        foreach ((Measurement[] runs, StoredScenario? scenario) in ByScenario(stored, sources, names))
            reports.Write(runs, scenario);
        reports.WriteRest();
        foreach (Violation broken in stored.Violations)
            output.Write($"\n{broken.Line}\n  to reproduce with that build: {broken.Replay}\n");
        if (stored.Records.Count > 0) output.Write($"\nReports and CSV files: {reports.Folder}\n");
        return reports.HasFailed ? ExitCode.InputOutputFailure : ExitCode.Ok;
    }

    /// <summary>The runs of a program whose names are known.</summary>
    internal IReadOnlyList<Measurement> Named(string build, IReadOnlyList<StoredFile> files)
    {
        StoredBuild stored = new(build, files, error);
        StoredScenarioFiles sources = new(results, stored, Source);
        return [.. ByScenario(stored, sources, new OlderNames(results, stored, sources)).SelectMany(one => one.Runs)];
    }

    /// <summary>The named runs of each scenario and its variants, with their time compression where it is known.
    /// </summary>
    private static IEnumerable<(Measurement[] Runs, StoredScenario? Scenario)> ByScenario(
        StoredBuild stored, StoredScenarioFiles sources, OlderNames names) =>
        from runs in names.Named.GroupBy(run => OtherWorlds.Parts(run.Key.Scenario).Scenario, StringComparer.Ordinal)
            .OrderBy(runs => runs.Key, StringComparer.Ordinal)
        let scenario = StoredScenario.Find(stored, sources, runs.Key, [.. runs.Select(run => run.Key)])
        select (runs.Select(run => scenario?.Planned(run.Key) is { } planned
            ? planned with { CompressionFactor = scenario.Compression?.Factor ?? 1 }
            : run with { CompressionFactor = StoredReports.MayBeCompressed(run) ? null : 1 }).ToArray(), scenario);
}
