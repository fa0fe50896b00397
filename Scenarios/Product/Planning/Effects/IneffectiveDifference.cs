namespace FlowSim.Scenarios.Planning;

/// <summary>Judges the keys in which two runs differ by those runs alone. A key may take effect in other sets, or come
/// from a profile, and still be unable to separate these two.</summary>
internal static class IneffectiveDifference
{
    /// <summary>Whether the runs differ in some keys, and none of those can take effect in them.</summary>
    public static bool IsOnlyDifferenceBetween(PlannedRun planned, PlannedRun other)
    {
        if (!NonSetLevelsOf(planned).SequenceEqual(NonSetLevelsOf(other))) return false;
        if (LayersOf(planned) is not var (run, layers) || LayersOf(other) is not var (otherRun, otherLayers))
            return false;
        bool[] areIneffective =
            [.. JudgeDifferingKeys(run, layers, otherLayers), .. JudgeDifferingKeys(otherRun, otherLayers, layers)];
        return areIneffective.Length > 0 && areIneffective.All(isIneffective => isIneffective);
    }

    /// <summary>The levels of a map's cell that are not sets, such as shares of faulty nodes. No layer has them as
    /// keys.</summary>
    private static IEnumerable<string> NonSetLevelsOf(PlannedRun run) =>
        LayeredRun.LevelsOf(run.Scenario, run.Set).Where(level => level.Set is null).Select(level => level.Label);

    /// <summary>For each value of a run's layers that the other run's layers lack, whether it takes no
    /// effect.</summary>
    private static IEnumerable<bool> JudgeDifferingKeys(LayeredRun run, KeyLayer[] layers, KeyLayer[] others) =>
        from layer in layers
        from key in WrittenKey.AllIn(layer.Keys)
        where !key.HasInnerKeys && !others.Any(other => HasSameValueIn(key, other))
        select run.FindUnmetNeed(layer, key) is not null;

    /// <summary>Whether a layer gives the same value to a key, or to a list or section that contains the key.</summary>
    private static bool HasSameValueIn(WrittenKey key, KeyLayer layer) =>
        (!key.IsInList && key.ValueIn(layer.Keys) is { } value && key.HasValue(value))
        || (key.Parent is { } parent && HasSameValueIn(parent, layer));

    /// <summary>The layers of a run's set and variants; null if they are unknown.</summary>
    private static (LayeredRun Run, KeyLayer[] Layers)? LayersOf(PlannedRun run)
    {
        if (run.Scenario is not { Inputs: { } inputs, HasOrderings: false } scenario) return null;
        LayeredRun? layeredRun = LayeredRun.AllOf(scenario, KeyLayer.Of(inputs.Text))
            .FirstOrDefault(candidate => candidate.Set == run.Set.Name);
        if (layeredRun is null) return null;
        IEnumerable<KeyLayer> variants = scenario.VariantLayers.Below.Concat(scenario.VariantLayers.Above)
            .Select(variant => KeyLayer.Of(KeyWriter.Variant, scenario.Variant!, variant));
        return (layeredRun, [.. layeredRun.Layers.Where(layer => layer.Writer == KeyWriter.Set), .. variants]);
    }
}
