using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Counts the arms and runs of a file from the lengths of its lists, before anything is read or planned.
/// </summary>
/// <remarks>The counts are lower bounds: they can be too low for a list without brackets and for screened seeds, so
/// <see cref="RunLimits"/> counts again later. Format errors are left to the parser.</remarks>
internal static class WrittenSize
{
    /// <summary>Counts are capped at this value, so that their products cannot overflow.</summary>
    private const long Enough = 1_000_000_000;

    /// <summary>Rejects a file with too many arms or runs.</summary>
    /// <param name="file">The whole file.</param>
    /// <param name="leastSeeds">See <see cref="ScenarioFile.LeastSeeds"/>.</param>
    /// <param name="others">See <see cref="ScenarioFile.Others"/>.</param>
    /// <exception cref="ScenarioException">The file exceeds a limit.</exception>
    public static void Refuse(YamlNode file, int leastSeeds, IReadOnlyList<string> others)
    {
        ILookup<string, string?> variants = others.Select(OtherWorlds.Parts).Where(other => other.World is not null)
            .ToLookup(other => other.Scenario, other => other.World, StringComparer.Ordinal);
        decimal runs = 0;
        // Cap the count: the parser rejects more scenarios anyway, and YAML aliases can make each large.
        foreach (YamlMapping scenario in Under(file, "scenarios").Take(ScenarioFormat.Most).OfType<YamlMapping>())
        {
            IEnumerable<string?> worlds =
            [
                .. Under(scenario, "conditions").Select(one => Scalars.Called(TextOf(Find(one, "name")))),
                .. Under(scenario, "challenge").Select(TextOf),
                .. variants[Scalars.SetCalled(TextOf(scenario.Find("name")))],
            ];
            long seeds = Math.Max(leastSeeds, SeedsFormat.Count(scenario.Find("seeds")));
            runs += (decimal)Times(SetsOf(scenario), 1 + worlds.Distinct(StringComparer.Ordinal).Count())
                * Math.Min(seeds, Enough);
        }

        RunLimits.RefuseRuns(file.At.File, runs);
    }

    /// <summary>The number of parameter sets in a scenario, including generated ones.</summary>
    private static long SetsOf(YamlMapping scenario)
    {
        IReadOnlyList<YamlNode> sets = Under(scenario, "sets");
        long cells = scenario.Find(SweepFormat.Sweep.Key) is YamlMapping { Entries: { Count: > 0 } factors }
            ? Times([.. factors.Select(factor => (long)factor.Value.Each.Count)])
            : 0;
        if (scenario.Find(StudyFormat.Key.Key) is YamlMapping study)
        {
            long arms = Times(Math.Max(1, cells), sets.DefaultIfEmpty().Sum(set =>
                StrategiesIn(Find(set, StudyFormat.InSet.Key), study)));
            bool hasOrderings = OrderingFormat.Key.IsSetIn(study);
            RunLimits.RefuseArms(arms, hasOrderings, study.At);
            return hasOrderings ? arms * OrderingExpansion.Cases.Count : arms;
        }

        return scenario.Find("grid") is { } grid
            ? Times(Count(grid, "strategies"), Count(grid, "cases"), Count(grid, "sensitivities"))
            : scenario.Find("map") is { } map ? Times(Levels(Find(map, "x")), Levels(Find(map, "y")))
            : Math.Max(1, sets.Count + cells);

        static long Levels(YamlNode? axis) => Math.Max(Count(axis, "sets"), Count(axis, "share"));
    }

    /// <param name="own">The set's overrides of the study.</param>
    private static long StrategiesIn(YamlNode? own, YamlMapping study) =>
        (Find(own, "strategies") ?? study.Find("strategies")) switch
        {
            null when HasRules(own) || HasRules(study) => ReleaseRules.UsualStrategies.Count,
            null => StudyFormat.UsualStrategies.Count,
            YamlScalar { Text: var names } => names.Split(',').Length,
            var list => list.Each.Count,
        };

    private static bool HasRules(YamlNode? study) => Find(Find(study, "change"), ReleaseRules.Key.Key) is not null;

    private static long Times(params long[] counts) =>
        counts.Aggregate(1L, (product, count) => Math.Min(Enough, product * Math.Min(Enough, count)));

    private static long Count(YamlNode? section, string key) => Math.Max(1, Under(section, key).Count);

    private static IReadOnlyList<YamlNode> Under(YamlNode? section, string key) =>
        Find(section, key) is { SaysNothing: false } list ? list.Each : [];

    private static YamlNode? Find(YamlNode? section, string key) => (section as YamlMapping)?.Find(key);

    private static string TextOf(YamlNode? node) => (node as YamlScalar)?.Text ?? "";
}
