using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static FlowSim.Scenarios.Watching.EnvironmentEdit;

namespace FlowSim.Scenarios.Watching;

/// <summary>A fault that lasts the whole run, and that a control of the live page adds, changes or removes in all
/// sets.</summary>
/// <remarks>A layer is the YAML of a scenario, set or variant. It has its own <c>faults</c> list, or overrides single
/// values of the scenario's by a path such as <c>faults.crash.share</c>. Such a path counts entries, so it must be
/// updated when one is added or removed.</remarks>
/// <param name="Kind">The fault's key in an entry of <c>faults</c>.</param>
/// <param name="Matches">Whether the control can express a fault, given parsed and as the YAML under that key.</param>
internal sealed record LastingFault(string Kind, Func<WrittenFault, YamlMapping, bool> Matches)
{
    private const string FaultsKey = "faults";

    /// <summary>Random consensus nodes are offline.</summary>
    public static readonly LastingFault Offline = new("crash", (fault, _) => fault is WrittenFault.AtNodes
    {
        Selector: { Role: Role.Consensus, IsDrawn: true, Names: null, Region: null, Operator: null, Except.Count: 0 },
    });

    /// <summary>All links have an added latency.</summary>
    public static readonly LastingFault Delay = new("slow-link", (fault, value) =>
        fault is WrittenFault.Link { From: null, To: null } && value.Entries is [{ Key.Text: "extra" }]);

    /// <summary>This fault's entry in a layer's own list; null for none.</summary>
    public YamlMapping? EntryIn(YamlMapping layer) => FaultsOf(layer).FirstOrDefault(entry =>
    {
        if (entry.Find(Kind) is not YamlMapping value) return false;
        WrittenFault fault = FaultFormat.Shape.Read(entry);
        return fault.During.From == SimTime.Zero && fault.During.Until == SimTime.Never && Matches(fault, value);
    });

    /// <summary>Whether a path leads to this fault's entry in a layer's own list.</summary>
    public bool IsAddressedBy(EntryKey key, YamlMapping layer) =>
        EntryIn(layer) is { } entry && ReferenceEquals(entry, key.EntryIn(layer));

    /// <summary>Whether this fault has different positions among the faults of its kind in different sets. The position
    /// seeds the choice of nodes, so the sets would get different ones.</summary>
    public bool IsDrawnDifferently(YamlMapping scenario) => LiveControl.Entries(scenario.Find("sets"))
        .OfType<YamlMapping>().Where(HasOwnFaults).Append(scenario)
        .Select(layer => FaultsOf(layer).TakeWhile(entry => !ReferenceEquals(entry, EntryIn(layer)))
            .Count(entry => entry.Find(Kind) is not null)).Distinct().Count() > 1;

    /// <summary>Writes this fault into the scenario's list and the sets' own, and updates all paths.</summary>
    /// <param name="value">The value of <see cref="Kind"/>; null removes the fault.</param>
    /// <exception cref="ScenarioException">A set or variant depends on the fault as it is.</exception>
    public YamlMapping Put(YamlMapping scenario, YamlMapping? value)
    {
        YamlMapping edited = PutInList(scenario, value);
        YamlMapping UpdateVariant(YamlMapping variant) => UpdatePaths(variant, scenario, edited, isSet: false);
        YamlMapping UpdateSet(YamlMapping set)
        {
            if (!HasOwnFaults(set)) return UpdatePaths(set, scenario, edited, isSet: true);
            YamlMapping editedSet = PutInList(set, value);
            return UpdatePaths(editedSet, set, editedSet, isSet: true);
        }

        YamlMapping result = ChangeEach(edited, "sets", UpdateSet);
        result = ChangeEach(result, "assumed", assumption => ChangeEach(assumption, "instead", UpdateVariant));
        return ChangeEach(result, "conditions", UpdateVariant).With(FaultsKey, FaultsOf(edited));
    }

    private static bool HasOwnFaults(YamlMapping set) => set.Find(FaultsKey) is { IsNull: false };

    private static List<YamlMapping> FaultsOf(YamlMapping layer) =>
        [.. LiveControl.Entries(layer.Find(FaultsKey)).OfType<YamlMapping>()];

    /// <remarks>The entry keeps its place, which seeds its choice of nodes, so a larger count selects a superset.
    /// </remarks>
    private YamlMapping PutInList(YamlMapping layer, YamlMapping? value)
    {
        List<YamlMapping> faults = FaultsOf(layer);
        int index = faults.FindIndex(entry => ReferenceEquals(entry, EntryIn(layer)));
        if (index >= 0 && value is null) faults.RemoveAt(index);
        else if (index >= 0) faults[index] = faults[index].With(Kind, value);
        else if (value is not null) faults.Add(Yaml.Mapping((Kind, value), ("during", "0s..")));
        return layer.With(FaultsKey, Yaml.List(faults));
    }

    /// <summary>Rewrites a layer's paths so that they lead to the same faults after a list has changed.</summary>
    private YamlMapping UpdatePaths(YamlMapping layer, YamlMapping before, YamlMapping after, bool isSet)
    {
        (EntryKey Key, YamlNode Value)[] edits =
            [.. ListEdits.EditsIn(layer).Where(edit => edit.Key.Root == OverrideLayer.Faults)];
        YamlMapping keys = edits.Aggregate(layer, (rest, edit) => rest.With(edit.Key.Path, null));
        foreach ((EntryKey key, YamlNode value) in edits)
        {
            bool addressesThisFault = IsAddressedBy(key, before);
            // The control replaces a set's value.
            if (addressesThisFault && isSet && (key.IsSelectorSize || key.Leaf.Key is "extra")) continue;
            if (addressesThisFault && (isSet || EntryIn(after) is null))
                throw new ScenarioException($"'{NameOf(layer)}' changes this fault with '{key.Path}'");
            YamlMapping? entry = addressesThisFault ? EntryIn(after) : key.EntryIn(before);
            EntryKey newKey = key.ForEachEntryIn(after)
                .FirstOrDefault(candidate => ReferenceEquals(candidate.EntryIn(after), entry), key);
            keys = keys.With(newKey.Path, value);
        }

        return keys;
    }
}
