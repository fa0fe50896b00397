using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>Error hints for keys written in the wrong section.</summary>
internal static class KeyHints
{
    private const string CrashEvery = "crash-every";

    /// <summary>
    /// Extends an unknown-key error with the section where the key belongs, if the scenario allows that section.
    /// </summary>
    /// <param name="written">The enclosing file or scenario.</param>
    public static ScenarioException WithHome(ScenarioException wrong, YamlNode written)
    {
        if (wrong is not { Unknown: { } unknown, At: var (_, line, column) }) return wrong;
        YamlMapping? scenario = ((written as YamlMapping)?.Find("scenarios")?.Each ?? [written]).OfType<YamlMapping>()
            .LastOrDefault(one => (one.At.Line, one.At.Column).CompareTo((line, column)) <= 0);
        return Home.Of(ScenarioFormat.Section, unknown.Key,
            (above, key) => scenario is null || StudyConflicts.Allows(scenario, above, key)) is { } home
            ? wrong.Reworded($"{unknown.Said}; it belongs {home}"
                + (unknown.Near is { } near ? $" (or did you mean '{near}'?)" : ""))
            : wrong;
    }

    /// <summary>
    /// The error hint for a key that may differ between sets or scenarios, but not in a <c>sweep</c>.
    /// </summary>
    /// <param name="key">The key under <c>sweep</c>.</param>
    /// <param name="factors">What a sweep can vary.</param>
    public static string? InSweep(string key, IEnumerable<string> factors)
    {
        const string Cannot = "a sweep cannot vary it, so";
        if (key is "strategy" or "strategies") return "list them under 'strategies' in 'upgrade-study'";
        if (factors.Any(factor => factor.EndsWith($"-{key}", StringComparison.Ordinal))) return null;
        if (Nearest.IsSame(key, CompressionFormat.InStudy.Key) || Nearest.IsSame(key, RareCauseFormat.Key.Key)
            || Nearest.IsSame(key, OrderingFormat.Key.Key)) return $"{Cannot} write a scenario for each value";
        return Home.Of(SetFormat.Section, key, (above, inner) => above.Length > 0 ? inner is not "rare-cause"
            : inner is "upgrade-study" or "processing" && !Nearest.IsSame(inner, key)) is { } home
            ? $"{Cannot} write one of 'sets' for each value, with the key {home}"
            : null;
    }

    /// <summary>The hint for an empty section whose keys all have defaults.</summary>
    public static string? Empty(YamlNode node) => node.SaysNothing ? "write {} for the defaults" : null;

    public static string? InStudy(YamlEntry entry) => entry.Key.Text is CrashEvery
        ? $"write 'restarts: {{ every: {IntervalOf(entry)} }}' directly under 'upgrade-study'"
        : null;

    public static string? InOperators(YamlEntry entry) => entry.Key.Text is "restarts"
        ? $"for random restarts write '{CrashEvery}: {IntervalOf(entry)}'"
        : null;

    public static string? InUpgrade(YamlEntry entry) => entry.Key.Text switch
    {
        "restarts" => $"{InOperators(entry)} under 'operators'",
        "restores" => "write it under 'operators'",
        _ => null,
    };

    /// <summary>Hints for <c>nodes</c> or <c>parameters</c> in a set.</summary>
    public static string? InSet(YamlEntry entry)
    {
        if (entry.Key.Text is "nodes") return "a set can vary only the committee size, as in 'consensus-nodes: 50'";
        if (entry is not { Key.Text: "parameters", Value: YamlMapping { Entries.Count: > 0 } written }) return null;
        ILookup<bool, YamlEntry> isConstant = written.Entries.ToLookup(one =>
            ParameterFormat.ConstantSettings.Any(setting => Nearest.IsSame(setting.Field.Key, one.Key.Text)));
        YamlMapping meant = written with { Entries = [.. isConstant[false]] };
        if (isConstant[true].Any())
            meant = meant.With(ParameterFormat.Constants.Key, written with { Entries = [.. isConstant[true]] });
        return "a set lists its flags and 'constants' directly, next to 'name'"
            + (meant.InOneLine is ['\'', '{', ' ', .. var keys, ' ', '}', '\''] ? $"; write '{keys}'" : "");
    }

    private static string IntervalOf(YamlEntry entry) =>
        ((entry.Value as YamlMapping)?.Find("every") ?? entry.Value) is YamlScalar every
            && RestoreFormat.Interval.Takes(every) ? every.Text : "30m";
}
