namespace FlowSim.Tests.Released;

/// <summary>The runs that this build plans for a scenario file, as the lines of an archive's <c>*.ids</c> file.
/// </summary>
internal static class PlannedIds
{
    public static string PathOf(string scenarioFile) => Path.ChangeExtension(scenarioFile, ".ids");

    /// <summary>Each run's scenario, set, seed and hash of its inputs, which does not depend on the build.</summary>
    public static string[] Lines(string scenarioFile) =>
    [
        .. Plan.Of(ScenarioFile.Load(scenarioFile)).Select(run => FormattableString.Invariant(
            $"{run.Key.Scenario} {run.Key.Set} {run.Key.Seed} {Build.ShortOf(run.Asked)}")),
    ];
}
