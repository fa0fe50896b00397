using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Who writes a layer of keys.</summary>
internal enum KeyWriter { Scenario, Variant, Challenge, Set, Search }

/// <summary>The keys that a scenario, a variant, a set, a search or a grid's row or column writes, for the search for
/// keys that take no effect.</summary>
/// <param name="name">The name of the variant or set; null for the scenario.</param>
/// <param name="keys">The keys, as a scenario would write them.</param>
internal sealed class KeyLayer(KeyWriter writer, string? name, YamlMapping keys)
{
    /// <summary>Keys whose entries are layers of their own.</summary>
    private static readonly string[] KeysWithOwnLayers = ["sets", "sweep", "conditions", "assumed"];

    public KeyWriter Writer => writer;

    public string? Name => name;

    public YamlMapping Keys => keys;

    /// <summary>Whether a sweep gave the set some of its keys.</summary>
    public bool IsSwept { get; private init; }

    /// <summary>A scenario's own keys, without the parts that are layers of their own.</summary>
    public static KeyLayer Of(WrittenScenario scenario)
    {
        YamlMapping mapping = KeysWithOwnLayers.Aggregate(scenario.Source!, (rest, key) => rest.With(key, null));
        if (mapping.Find("grid") is YamlMapping grid)
            mapping = mapping.With("grid", grid.With("strategies", null).With("cases", null));
        if (mapping.Find(ModelFormat.Parameters.Key) is YamlMapping parameters)
            mapping = mapping.With(ModelFormat.Parameters.Key, Flags.Expand(parameters));
        return new KeyLayer(KeyWriter.Scenario, name: null, mapping);
    }

    /// <summary>A set's layer. Its <c>state</c> is left out, as a scenario's snapshot also changes the profile.
    /// </summary>
    public static KeyLayer Of(WrittenSet set) =>
        new(KeyWriter.Set, set.Name, set.Sections.With("state", null)
            .With(ModelFormat.Parameters.Key, set.Parameters.Entries.Count > 0 ? set.Parameters : null))
        {
            IsSwept = set.Levels.Count > 0,
        };

    /// <summary>The two ends of each range of a search, as at most one of them is the default.</summary>
    public static IEnumerable<KeyLayer> OfSearchRanges(WrittenTune? search) =>
        from range in search?.Ranges ?? []
        from value in (string[])[range.Values[0], range.Values[^1]]
        select new KeyLayer(KeyWriter.Search, "the search",
            range.Input.PutInScenario(Yaml.Mapping(), Yaml.Word(value)));

    public static KeyLayer Of(GridLayer rowOrColumn) =>
        new(KeyWriter.Set, rowOrColumn.Name.Text,
            Yaml.Mapping(("upgrade", rowOrColumn.Upgrade), ("protocol", rowOrColumn.Protocol)));

    public static KeyLayer Of(KeyWriter writer, string name, ModelVariant variant) => new(writer, name,
        variant.Keys with { Entries = [.. variant.Keys.Entries, .. variant.Additions] });
}
