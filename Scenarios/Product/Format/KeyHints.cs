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

    /// <summary>Why a <c>sweep</c> cannot vary a key, or the paths that it may mean; null to list near names.</summary>
    public static string? InSweep(string key)
    {
        if (key is "chance") return "changing it needs no new runs; the HTML report has a slider for it";
        if (key is "execution-nodes" || key.Split('.')[0] is "nodes" or "network")
            return "all sets share the nodes and the network, apart from 'consensus-nodes'; write a scenario for each";
        if (key.Split('.')[0] is "outages" or "faults" or "liars") return OfTroubles(key.Split('.')[0]);
        if (OwnProcedureFormat.HintFor(key) is { } setting) return setting;
        key = key.Replace($"{WorldFormat.Parameters.Key}.", "", StringComparison.Ordinal);
        if (InputPath.All.FirstOrDefault(input => input.Refusal is null && input.Root != input.Field
            && input.Root.Key.Equals(key, StringComparison.Ordinal)) is { } part)
            return $"it is a section; name one of its keys, such as {part.Names[^1]}";
        InputPath[] meant = [.. InputPath.All.Where(input =>
            $".{input.Path}".EndsWith($".{key}", StringComparison.Ordinal)
            || input.Field.Synonyms.Contains(key, StringComparer.Ordinal)).OrderBy(input => input.Path.Length)];
        if (meant is [{ Refusal: { } why }, ..]) return why;
        if (meant.Length == 0 && key.Length < 200 && key.Contains('.', StringComparison.Ordinal))
        {
            meant = [InputPath.All.Where(input => input.Refusal is null).MinBy(input =>
                Nearest.Distance(key.Split('.')[^1], input.Field.Key) + int.Min(Nearest.Distance(key, input.Path),
                    Nearest.Distance($"{input.Root.Key}.{key}", input.Path)))!];
        }

        return meant.Length == 0 ? null : "did you mean " + string.Join(" or ",
            meant.Where(input => input.Refusal is null).Take(3).Select(input => $"'{input.Names[^1]}'")) + "?";
    }

    /// <summary>The hint for an empty section whose keys all have defaults.</summary>
    public static string? Empty(YamlNode node) => node.SaysNothing ? "write {} for the defaults" : null;

    public static string? InStudy(YamlEntry entry) => entry.Key.Text is CrashEvery
        ? $"write 'restarts: {{ every: {IntervalOf(entry)} }}' directly under 'upgrade-study'"
        : null;

    public static string? InUpgrade(YamlEntry entry) => entry.Key.Text switch
    {
        "restarts" => $"for random restarts write '{CrashEvery}: {IntervalOf(entry)}' under 'operators'",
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

    private static string OfTroubles(string section) => $"all sets share the '{section}'; write "
        + (section is "outages" ? "a scenario" : "one of 'conditions'") + " for each value" + (section is "liars" ? ""
            : $". In an 'upgrade-study', sweep '{RestartFormat.ForAlias}' with '{RestartFormat.Example}' instead");

    private static string IntervalOf(YamlEntry entry) =>
        ((entry.Value as YamlMapping)?.Find("every") ?? entry.Value) is YamlScalar every
            && RestoreFormat.Interval.Takes(every) ? every.Text : "30m";
}
