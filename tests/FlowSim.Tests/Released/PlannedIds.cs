namespace FlowSim.Tests.Released;

/// <summary>The runs that this build plans for a scenario file, as the lines of an archive's <c>*.ids</c> file.
/// </summary>
internal static class PlannedIds
{
    public static string PathOf(string scenarioFile) => Path.ChangeExtension(scenarioFile, ".ids");

    /// <summary>Each run's scenario, set, seed and hash of its inputs, which does not depend on the build.</summary>
    public static string[] Lines(string scenarioFile) => [.. Plan.Of(ScenarioFile.Load(scenarioFile)).Select(LineOf)];

    /// <summary>The same lines, of which only the first of each set has its hash, which is slow.</summary>
    public static string[] SampledLines(string scenarioFile) =>
    [
        .. from scenario in ScenarioFile.Load(scenarioFile).Scenarios
           from first in Plan.OnePerSet(scenario)
           from seed in scenario.Seeds
           select seed == first.Key.Seed ? LineOf(first) : NameOf(first.Key with { Seed = seed }),
    ];

    /// <summary>Removes the hashes that <see cref="SampledLines"/> leaves out.</summary>
    public static string[] Sampled(string[] lines) =>
    [
        .. lines.GroupBy(line => string.Join(' ', line.Split(' ')[..^2]))
            .SelectMany(set => set.Select((line, i) => i == 0 ? line : line[..(line.LastIndexOf(' ') + 1)])),
    ];

    private static string LineOf(PlannedRun run) => NameOf(run.Key) + Build.ShortOf(run.InputHash);

    private static string NameOf(RunKey key) => FormattableString.Invariant($"{key.Scenario} {key.Set} {key.Seed} ");
}
