using FlowSim.Analysis.Result;
using FlowSim.Faults;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Adds what was simulated to a sweep's levels: the whole nodes of a share, and the length of a period.
/// </summary>
internal static class SimulatedLevels
{
    /// <summary>Each set's level of each swept factor.</summary>
    public static (string Set, FactorLevel Level)[] Of(Scenario scenario)
    {
        (string Set, FactorLevel Level)[] all = [.. Written(scenario)];
        ILookup<string, ParameterSet> sets = scenario.Sets.ToLookup(set => set.Name);
        HashSet<string> periods = [.. all.Select(one => one.Level).Distinct().GroupBy(level => level.Factor)
            .Where(HasDistinctLengths).Select(factor => factor.Key)];
        return [.. all.Select(one => (one.Set, one.Level with { Simulated = Simulated(one.Set, one.Level) }))];

        FactorLevel? Simulated(string set, FactorLevel level) =>
            periods.Contains(level.Factor) ? AsLength(level) : AsNodes(scenario, sets[set].FirstOrDefault(), level);
    }

    private static IEnumerable<(string, FactorLevel)> Written(Scenario scenario) => scenario.Arms is []
        ? scenario.Sets.SelectMany(SweepFactors.LevelsOf, (set, level) => (set.Name, level))
        : scenario.Arms.SelectMany(arm => arm.Factors, (arm, level) => (arm.Set, level));

    private static bool HasDistinctLengths(IEnumerable<FactorLevel> levels)
    {
        SimDuration?[] lengths = [.. levels.Select(LengthOf)];
        return lengths.Length > 1 && lengths.OfType<SimDuration>().Distinct().Count() == lengths.Length;
    }

    /// <summary>Null unless the level is a period that ends.</summary>
    private static SimDuration? LengthOf(FactorLevel level)
    {
        if (!IsOfKey(level, FaultFormat.During.Key)) return null;
        YamlScalar text = Yaml.Word(level.Text.Trim('"', '\''));
        if (!WindowFormat.Shape.Takes(text)) return null;
        Window period = WindowFormat.Shape.Read(text);
        return period.Until == SimTime.Never ? null : period.Until - period.From;
    }

    private static bool IsOfKey(FactorLevel level, string key) =>
        level.IsOfSurroundings && InputList.Called(level.Factor)!.Path.Split('.')[^1] == key;

    private static FactorLevel AsLength(FactorLevel level)
    {
        double seconds = LengthOf(level)!.Value.TotalSeconds;
        return level with
        {
            Text = FormattableString.Invariant($"{seconds:0.#########}s"),
            Value = seconds,
            Label = level.Label.Replace("Crash during", "Outage length").Replace("during", "length"),
        };
    }

    /// <summary>Null unless the level is a share that selects some nodes.</summary>
    private static FactorLevel? AsNodes(Scenario scenario, ParameterSet? set, FactorLevel level)
    {
        if (!IsOfKey(level, "share") || set?.Troubles is not { } troubles) return null;
        EntryKey? key = InputList.Called(level.Factor)!.Entry;
        WrittenChoice? choice = key is null ? troubles.Outages?.Of : ChoiceOf(key, troubles, level);
        if (choice is null) return null;
        bool isByzantine = key?.List == OverrideLayer.Liars && key.Chain[0] == key.Kind;
        if (NodeSelection.ShareOf(choice, scenario.In(set), isByzantine) is not { } nodes) return null;
        return level with { Text = nodes.Percent, Value = nodes.Value, Nodes = nodes };
    }

    /// <summary>The swept selector. Entries that select nobody have left the list, so it may have moved up.</summary>
    private static WrittenChoice? ChoiceOf(EntryKey key, Troubles troubles, FactorLevel level)
    {
        IEnumerable<YamlMapping> entries = troubles.Keys.Find(key.List.Key)?.Each.OfType<YamlMapping>() ?? [];
        return entries.Where(entry => entry.Find(key.Kind.Key) is not null).Take(key.Number ?? 1)
            .Select(Selector).OfType<YamlMapping>().Select(ChoiceFormat.Section.Read)
            .LastOrDefault(choice => choice.SharePerMillion == Math.Round(1e6 * level.Value ?? 0));

        YamlNode? Selector(YamlNode? entry) =>
            key.Chain.SkipLast(1).Aggregate(entry, (node, field) => (node as YamlMapping)?.Find(field.Key));
    }
}
