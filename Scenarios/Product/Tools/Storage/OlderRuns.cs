using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Storage;

/// <summary>Shows, compares and exports runs cached by another FlowSim build. They are attributed to that build and
/// never mixed with other builds' runs.</summary>
/// <param name="output">Receives the tables.</param>
/// <param name="error">Receives warnings about unreadable records.</param>
internal sealed class OlderRuns(string results, TextWriter output, TextWriter error)
{
    /// <summary>The scenario file of the runs; null to look for it.</summary>
    internal string? Source { get; init; }

    /// <summary>Shows a build's runs by scenario, and writes their reports.</summary>
    public int Show(string build, IReadOnlyList<StoredFile> files) => Read(build, files, stored =>
    {
        StoredScenarioFiles sources = new(results, stored, Source);
        OlderNames names = new(results, stored, sources);
        StoredReports reports = new(results, stored, names, output, error);
        output.Write($"{results}: {StoredReports.Count(stored.Records.Count, "cached run")} by {reports.BuildName}\n");
        foreach (StoredVersion version in StoredVersion.All(stored, sources, names))
        {
            reports.Write(version);
            // If the build stored no plans, store the one that was just recovered, unless its runs were matched only by
            // name, which is not certain enough.
            bool storesPlan = OldPlanning.StoredNoPlans && !OldPlanning.HasUnknownRunIds;
            if (storesPlan && version.Scenario?.PlanToStore(names) is { } plan)
                new PlanFiles(results, build).Write(plan);
        }

        reports.WriteRest();
        foreach (Violation broken in stored.Violations)
            output.Write($"\n{broken.Line}\n  to reproduce with that build: {broken.Replay}\n");
        if (stored.Records.Count > 0) output.Write($"\nReports and CSV files: {reports.Folder}\n");
        return reports.HasFailed ? ExitCode.InputOutputFailure : ExitCode.Ok;
    });

    /// <summary>A build's runs whose scenario, set and seed are known, from the likeliest version of each
    /// scenario.</summary>
    internal Measurement[] Named(string build, IReadOnlyList<StoredFile> files) => Read(build, files, stored =>
    {
        StoredScenarioFiles sources = new(results, stored, Source);
        return StoredVersion.All(stored, sources, new OlderNames(results, stored, sources))
            .Where(version => version.Number == 1).SelectMany(version => version.Runs).ToArray();
    });

    /// <summary>Loads a build's runs and passes them to a function, during which scenario files are planned by the
    /// rules of that build's release.</summary>
    private T Read<T>(string build, IReadOnlyList<StoredFile> files, Func<StoredBuild, T> use)
    {
        StoredBuild stored = new(results, build, files, error);
        return StoredReading.ReadAs(build, () => use(stored), stored.Plans.Max(plan => plan.Release));
    }
}
