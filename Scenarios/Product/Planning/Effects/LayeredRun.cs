using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Planning;

/// <summary>The runs of one set in one variant, with the layers of keys that they are planned from. It tells whether
/// such a key can take effect in them.</summary>
/// <param name="writtenSet">The set as written; null if it is unknown.</param>
/// <param name="layers">The layers that the user wrote or selected.</param>
internal sealed class LayeredRun(Scenario scenario, ParameterSet set,
    WrittenSet? writtenSet, IReadOnlyList<KeyLayer> layers)
{
    private static readonly KeyNeed NotOverridden = new("the sets override it", "remove it", _ => false);

    public string Set => set.Name;

    public IReadOnlyList<KeyLayer> Layers => layers;

    private PlannedFacts Facts => field ??= FactsOf(Plan.CreateSpecForAnySeed(scenario, set));

    private Scenario Effective => field ??= scenario.WithSet(set);

    private WrittenStudy? Study => field ??= scenario.Inputs!.Text is { Study: not null } text && writtenSet is not null
        ? StudyFormat.Key.Read(Overrides.MergedStudy(text, writtenSet, scenario.VariantLayers.Above))
        : null;

    /// <summary>What can happen in one of these runs.</summary>
    public PlannedFacts FactsOf(RunSpec spec) =>
        new(Effective, spec, Study) { WrittenLayers = layers.Select(layer => layer.Keys) };

    /// <summary>The runs of a scenario's sets.</summary>
    /// <param name="scenarioLayer">The scenario's own layer.</param>
    public static IEnumerable<LayeredRun> AllOf(Scenario scenario, KeyLayer scenarioLayer)
    {
        WrittenInputs inputs = scenario.Inputs!;
        KeyLayer[] shared = [scenarioLayer, .. VariantsOf(scenario), .. KeyLayer.OfSearchRanges(inputs.Text.Tune)];
        // The cells of orderings do not say which set they come from.
        bool areSetsUnknown = scenario.HasOrderings;
        Dictionary<WrittenSet, KeyLayer> layerBySet = new(ReferenceEqualityComparer.Instance);
        foreach (WrittenSet candidate in inputs.Sets) layerBySet.TryAdd(candidate, KeyLayer.Of(candidate));
        KeyLayer[][] gridLayers = CellsOf(inputs.Text.Grid);
        foreach ((int index, ParameterSet set) in scenario.Sets.Index())
        {
            if (areSetsUnknown)
            {
                foreach (KeyLayer layer in layerBySet.Values)
                    yield return new(scenario, set, writtenSet: null, [.. shared, layer]);
                continue;
            }

            // All cells of a grid come from its only set. Consecutive cells differ only in their sensitivity, and so
            // share their layers.
            int writtenIndex = gridLayers.Length > 0 ? 0 : index;
            WrittenSet written = scenario.Map is not null ? set.Written! : inputs.Sets[writtenIndex];
            if (!layerBySet.ContainsKey(written)) layerBySet[written] = KeyLayer.Of(written);
            KeyLayer[] layersOfCell =
                gridLayers.Length > 0 ? gridLayers[index * gridLayers.Length / scenario.Sets.Count] : [];
            yield return new LayeredRun(scenario, set, written, [.. shared, layerBySet[written], .. layersOfCell]);
        }
    }

    /// <summary>The levels of a map's cell; empty without a map.</summary>
    public static IEnumerable<WrittenLevel> LevelsOf(Scenario scenario, ParameterSet cell) =>
        from y in scenario.Map?.Map.Y.Levels ?? []
        from x in scenario.Map!.Map.X.Levels
        where ScenarioMap.CellName(x, y) == cell.Name
        from level in (WrittenLevel[])[x, y]
        select level;

    /// <summary>What keeps a key of one of the layers from taking effect here; null if nothing does.</summary>
    public KeyNeed? FindUnmetNeed(KeyLayer layer, WrittenKey key)
    {
        // A variant that a set overrides has a finding of its own.
        if (layer.Writer == KeyWriter.Scenario
            && layers.Any(upper => upper.Writer == KeyWriter.Set && key.IsReplacedBy(upper.Keys)))
            return NotOverridden;
        return FindUnmetCondition(layer, key);
    }

    /// <summary>The layers of the variants that the scenario defines, or lists under <c>challenge</c>.</summary>
    private static IEnumerable<KeyLayer> VariantsOf(Scenario scenario)
    {
        WrittenScenario written = scenario.Inputs!.Text;
        bool isChallenge = scenario.Challenge.Contains(scenario.Variant);
        foreach (ModelVariant variant in scenario.VariantLayers.Below.Concat(scenario.VariantLayers.Above))
        {
            if (written.Conditions.Concat(written.Assumed.SelectMany(assumption => assumption.Instead))
                .Contains(variant))
                yield return KeyLayer.Of(KeyWriter.Variant, scenario.Variant!, variant);
            else if (isChallenge)
                yield return KeyLayer.Of(KeyWriter.Challenge, scenario.Variant!, variant);
        }
    }

    /// <summary>The layers of each strategy and case of a grid, in the order of its cells.</summary>
    private static KeyLayer[][] CellsOf(WrittenGrid? grid) => grid is null ? [] :
    [
        .. from strategy in grid.Strategies.Select(KeyLayer.Of)
           from layer in grid.Cases.Select(KeyLayer.Of)
           select (KeyLayer[])[strategy, layer],
    ];

    private KeyNeed? FindUnmetCondition(KeyLayer layer, WrittenKey key)
    {
        if (key.Parent is { } parent && FindUnmetCondition(layer, parent) is { } outer) return outer;
        if (key.Needs.Count == 0) return null;
        int? image = Facts.Spec.Upgrade?.Images.Index()
            .Where(entry => entry.Item.Name == key.Image).Select(entry => (int?)entry.Index)
            .FirstOrDefault();
        // If these runs lack the image or the pipeline, the key is not their input, so it does not count as
        // ineffective.
        if ((key.Image is not null && image is null) || (key.Root is "pipeline" && Facts.Spec.Pipeline is null))
            return null;
        KeyUse use = new(Facts, key.Field, key.Value)
        {
            Image = image,
            Row = key.IsTableRow ? key.Name : null,
            BelongsToStudy = key.Root == StudyFormat.Key.Key,
            IsCompared = layer.Writer != KeyWriter.Scenario,
            OtherValues = key.IsInList ? [] : layers.Where(other => other != layer).Select(other => other.Keys)
                .Append(scenario.ProfileSections).Select(key.ValueIn).OfType<YamlNode>(),
        };
        return key.Needs.FirstOrDefault(need => !need.Holds(use));
    }
}
