using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Storage;

/// <summary>Shows, compares and exports runs cached by another FlowSim build. They are attributed to that build and
/// never mixed with other builds' runs.</summary>
/// <param name="output">Receives the tables.</param>
/// <param name="error">Receives warnings about unreadable records.</param>
internal sealed class OlderRuns(string resultsFolder, TextWriter output, TextWriter error)
{
    /// <summary>The scenario file of the runs; null to look for it.</summary>
    internal string? ScenarioPath { get; init; }

    /// <summary>Shows a build's runs by scenario, and writes their reports.</summary>
    public int Show(string buildHash, IReadOnlyList<StoredFile> files) => WithBuild(buildHash, files, stored =>
    {
        StoredScenarioFiles scenarioFiles = new(resultsFolder, stored, ScenarioPath);
        OlderNames names = new(resultsFolder, stored, scenarioFiles);
        StoredReports reports = new(resultsFolder, stored, names, output, error);
        output.Write(
            $"{resultsFolder}: {StoredReports.CountOf(stored.Records.Count, "cached run")} by {reports.BuildName}\n");
        foreach (StoredVersion version in StoredVersion.All(stored, scenarioFiles, names))
        {
            reports.Write(version);
            // If the build stored no plans, store the one that was just recovered, unless its runs were matched only by
            // name, which is not certain enough.
            bool storesPlan = OldPlanning.StoredNoPlans && !OldPlanning.HasUnknownRunIds;
            if (storesPlan && version.Scenario?.PlanToStore(names) is { } plan)
                new PlanFiles(resultsFolder, buildHash).Write(plan);
        }

        reports.WriteRemainingRuns();
        foreach (Violation violation in stored.Violations)
            output.Write($"\n{violation.Line}\n  to reproduce with that build: {violation.Replay}\n");
        if (stored.Records.Count > 0) output.Write($"\nReports and CSV files: {reports.Folder}\n");
        return reports.HasFailed ? ExitCode.InputOutputFailure : ExitCode.Ok;
    });

    /// <summary>A build's runs whose scenario, set and seed are known, from the likeliest version of each
    /// scenario.</summary>
    internal Measurement[] NamedRuns(string buildHash,
        IReadOnlyList<StoredFile> files) => WithBuild(buildHash, files, stored =>
    {
        StoredScenarioFiles scenarioFiles = new(resultsFolder, stored, ScenarioPath);
        return StoredVersion.All(stored, scenarioFiles, new OlderNames(resultsFolder, stored, scenarioFiles))
            .Where(version => version.Number == 1).SelectMany(version => version.Runs).ToArray();
    });

    /// <summary>Loads a build's runs and passes them to a function, during which scenario files are planned by the
    /// rules of that build's release.</summary>
    /// <exception cref="ScenarioException">None of its runs can be opened.</exception>
    private T WithBuild<T>(string buildHash, IReadOnlyList<StoredFile> files, Func<StoredBuild, T> use)
    {
        StoredBuild stored = new(resultsFolder, buildHash, files, error);
        // A build may have stored only violations, but one of them is no substitute for runs that cannot be read.
        bool hasOnlyViolations = stored.Violations.Any() && files.All(file => file.Kind is not CacheFileKind.Run);
        if (stored.Records.Count == 0 && !hasOnlyViolations)
            throw new ScenarioException($"{resultsFolder}: no run of build {Build.ShortOf(buildHash)} can be opened");
        return StoredReading.ReadAs(buildHash, () => use(stored), stored.Plans.Max(plan => plan.Release));
    }
}
