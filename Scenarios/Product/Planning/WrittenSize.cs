using FlowSim.Analysis.Comparison;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Counts the sets, arms and runs of a file from the lengths of its lists, before anything is read or planned.
/// </summary>
/// <remarks>The counts are lower bounds: they can be too low for a grid's list without brackets and for screened seeds,
/// so <see cref="RunLimits"/> counts again later. Format errors are left to the parser.</remarks>
internal static class WrittenSize
{
    /// <summary>Counts are capped at this value, so that their products cannot overflow.</summary>
    private const long MaxCount = 1_000_000_000;

    /// <summary>Rejects a file with too many sets, arms or runs.</summary>
    /// <param name="minSeeds">The minimum number of seeds per scenario.</param>
    /// <param name="extraVariants">Additional model variants to load, as <c>SCENARIO@VARIANT</c>.</param>
    /// <param name="reported">What a command that plans every run will report; null for other commands.</param>
    /// <param name="memory">Bytes available; null for what this process may use.</param>
    /// <param name="seedCount">The number of seeds that <c>--seeds</c> gave; null for those that are listed.</param>
    /// <exception cref="ScenarioException">The file exceeds a limit.</exception>
    public static void Validate(YamlNode file, int minSeeds, IReadOnlyList<string> extraVariants,
        Selection? reported = null, long? memory = null, int? seedCount = null)
    {
        ILookup<string, string?> variants = extraVariants.Select(ScenarioVariants.SplitName)
            .Where(other => other.World is not null).ToLookup(other => other.Scenario, other => other.World);
        decimal runs = 0, sets = 0;
        // Cap the count: the parser rejects more scenarios anyway, and YAML aliases can make each large.
        foreach (YamlMapping scenario in ItemsOf(file, "scenarios").Take(ScenarioFormat.MaxScenarios)
            .OfType<YamlMapping>())
        {
            long seeds = Math.Max(minSeeds, seedCount ?? SeedsFormat.Count(scenario.Find("seeds")));
            long setCount = Multiply(CountSets(scenario), CountVariants(scenario,
                variants[Scalars.CanonicalSetName(TextOf(scenario.Find("name")))]));
            runs += (decimal)setCount * Math.Min(seeds, MaxCount);
            if (scenario.Find("grid") is null && scenario.Find("map") is null) sets += setCount;
        }

        RunLimits.ValidateRuns(file.At.File, runs);
        RunLimits.ValidateSets(file.At.File, sets, memory);
        if (reported is not null) RunLimits.ValidateWhole(file.At.File, (long)runs, reported, memory);
    }

    /// <summary>Counts the base case, the conditions and the variants. A variant of an assumption (NAME=VALUE) also
    /// runs combined with each condition that has a chance.</summary>
    private static long CountVariants(YamlMapping scenario, IEnumerable<string?> requested)
    {
        IReadOnlyList<YamlNode> conditions = ItemsOf(scenario, "conditions");
        string[] variantNames = [.. conditions.Select(node => Scalars.CanonicalName(TextOf(Find(node, "name"))))
            .Concat(ItemsOf(scenario, "challenge").Select(TextOf)).Concat(requested.OfType<string>())
            .Distinct()];
        long variants =
            variantNames.Count(name => name.Contains('=') && Scenario.ConditionOf(name) is VariantComparison.BaseCase);
        long combinations = variants * conditions.Count(node => Find(node, "chance") is { IsEmpty: false });
        // A combination may also be named itself.
        return 1 + variantNames.Length + Math.Max(0, combinations - variantNames.Count(name => name.Contains(',')));
    }

    /// <summary>The number of parameter sets in a scenario, including generated ones.</summary>
    private static long CountSets(YamlMapping scenario)
    {
        IReadOnlyList<YamlNode> sets = ItemsOf(scenario, "sets");
        long cells = scenario.Find(SweepFormat.Sweep.Key) is YamlMapping { Entries: { Count: > 0 } factors }
            ? Multiply([.. factors.Select(factor => CountValues(factor.Value))])
            : 0;
        if (scenario.Find(StudyFormat.Key.Key) is YamlMapping study)
        {
            long arms = Multiply(Math.Max(1, cells), sets.DefaultIfEmpty().Sum(set =>
                CountStrategies(Find(set, StudyFormat.InSet.Key), study)));
            bool hasOrderings = OrderingFormat.Key.IsSetIn(study);
            RunLimits.ValidateArms(arms, hasOrderings, study.At);
            return hasOrderings ? arms * OrderingExpansion.Cases.Count : arms;
        }

        if (scenario.Find("grid") is { } grid)
            return Multiply(CountAtLeastOne(grid, "strategies"), CountAtLeastOne(grid, "cases"),
                CountAtLeastOne(grid, "sensitivities"));
        if (scenario.Find("map") is { } map) return Multiply(CountLevels(Find(map, "x")), CountLevels(Find(map, "y")));
        if (SweepFactors.AreCrossed(scenario)) return Multiply(Math.Max(1, sets.Count), Math.Max(1, cells));
        return Math.Max(1, sets.Count + cells);

        static long CountLevels(YamlNode? axis) =>
            ((string[])["sets", "share", "values"]).Max(key => CountAtLeastOne(axis, key));
    }

    /// <summary>The length of a list, whose brackets are optional around words with commas.</summary>
    private static long CountValues(YamlNode list) =>
        list is YamlScalar { Text: var words } ? words.Split(',').Length : list.ItemsOrSelf.Count;

    private static long CountStrategies(YamlNode? setOverrides, YamlMapping study) =>
        (Find(setOverrides, "strategies") ?? study.Find("strategies")) switch
        {
            null when HasRules(setOverrides) || HasRules(study) => ReleaseRules.DefaultStrategies.Count,
            null when HasSwitches(setOverrides) || HasSwitches(study) => 1,
            null => StudyFormat.DefaultStrategies.Count,
            var list => CountValues(list),
        };

    private static bool HasSwitches(YamlNode? study) =>
        ReleaseCosts.SwitchKeys.Any(key => key.IsSetIn(Find(study, "change")));

    private static bool HasRules(YamlNode? study) => Find(Find(study, "change"), ReleaseRules.Key.Key) is not null;

    private static long Multiply(params long[] counts) =>
        counts.Aggregate(1L, (product, count) => Math.Min(MaxCount, product * Math.Min(MaxCount, count)));

    private static long CountAtLeastOne(YamlNode? section, string key) => Math.Max(1, ItemsOf(section, key).Count);

    private static IReadOnlyList<YamlNode> ItemsOf(YamlNode? section, string key) =>
        Find(section, key) is { IsEmpty: false } list ? list.ItemsOrSelf : [];

    private static YamlNode? Find(YamlNode? section, string key) => (section as YamlMapping)?.Find(key);

    private static string TextOf(YamlNode? node) => (node as YamlScalar)?.Text ?? "";
}
