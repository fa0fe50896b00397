using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>Error hints for keys written in the wrong section.</summary>
internal static class KeyHints
{
    private const string CrashEvery = "crash-every";

    private static string Counts => Analysis.Report.Strings.Joined(CountKey.All.Select(one => $"'{one.Key}'"), "or");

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
        if (CountKey.MeantBy(key) is { } count) return OfCount(count, key);
        if (key is "nodes") return $"name the count of a role: {Counts}";
        if (key.Split('.')[0] is "nodes" or "network")
            return "all sets share the nodes and the network, apart from counts such as 'consensus-nodes'; write a "
                + "scenario for each value";
        if (key.Split('.')[0] is "outages" or "faults" or "liars") return OfTroubles(key.Split('.')[0]);
        if (OwnProcedureFormat.HintFor(key) is { } setting) return setting;
        key = key.Replace($"{WorldFormat.Parameters.Key}.", "", StringComparison.Ordinal);
        if (OfScenarioKey(key.Split('.')[0]) is { } shared) return shared;
        if (InputPath.All.FirstOrDefault(input => input.Refusal is null && input.Root != input.Field
            && input.Root.Key.Equals(key, StringComparison.Ordinal)) is { } part)
            return $"it is a section; name one of its keys, such as {part.Names[^1]}";
        InputPath[] meant = [.. InputPath.All.Where(input =>
            $".{input.Path}".EndsWith($".{key}", StringComparison.Ordinal)
            || input.Field.Synonyms.Contains(key, StringComparer.Ordinal)).OrderBy(input => input.Path.Length)];
        if (meant is [{ Refusal: { } why }, ..]) return why;
        if (meant.Length > 0) return DidYouMean(meant);
        return key.Length < 200 && key.Contains('.', StringComparison.Ordinal) ? OfPath(key.Split('.')) : null;
    }

    /// <summary>A study has a key 'verifiers', which such a guess may also mean.</summary>
    private static string OfCount(CountKey count, string key) => DidYouMean([.. InputPath.All.Where(input =>
        input.Field == count.Field || input.Field.Key.Equals(key, StringComparison.Ordinal))]);

    /// <summary>Why a sweep cannot vary a key of the scenario; null for any other word, and for a section with inputs.
    /// </summary>
    private static string? OfScenarioKey(string key)
    {
        if (!Has(ScenarioFormat.Section.Fields, key) || Has(InputPath.All.Select(input => input.Root), key))
            return null;
        return Has(SetFormat.Section.Fields, key)
            ? $"a sweep cannot vary '{key}'; write one of 'sets' for each value"
            : $"all sets share '{key}'; write a scenario for each value";

        static bool Has(IEnumerable<Field> fields, string key) =>
            fields.Any(field => field.Key.Equals(key, StringComparison.Ordinal));
    }

    /// <summary>Suggests only a path that has every step of the written one, apart from slips. A shared last step does
    /// not make two keys alike.</summary>
    private static string OfPath(string[] steps)
    {
        InputPath[] alike = [.. InputPath.All.Where(input => input.Refusal is null && Resembles(steps, input))
            .OrderBy(input => Nearest.Distance(steps[^1], input.Field.Key)).ThenBy(input => input.Path.Length)];
        if (alike.Length > 0) return DidYouMean(alike[..1]);
        InputPath[] siblings = [.. InputPath.All.Where(section => Resembles(steps[..^1], section))
            .OrderBy(section => section.Path.Length).Take(1).SelectMany(section => section.Parts)];
        return siblings.Length == 0 ? "no parameter has such a path ('flowsim schema' lists all)"
            : Nearest.Allowed(string.Join('.', steps), [.. siblings.Select(input => input.Path)], "flowsim schema");
    }

    private static bool Resembles(string[] steps, InputPath input)
    {
        string[] own = input.Path.Split('.');
        return IsAmong(steps[^1], own[^1..]) && steps[..^1].All(step => IsAmong(step, own[..^1]));

        // The name of another section is no slip.
        static bool IsAmong(string step, string[] keys) => keys.Contains(step, StringComparer.Ordinal)
            || (Nearest.Closest(step, keys) is not null
                && !InputPath.All.Any(other => other.Field.Key.Equals(step, StringComparison.Ordinal)));
    }

    private static string DidYouMean(InputPath[] meant) => "did you mean " + string.Join(" or ",
        meant.Where(input => input.Refusal is null).Take(3).Select(input => $"'{input.Names[^1]}'")) + "?";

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

    /// <summary>Hints for node counts or <c>parameters</c> in a set.</summary>
    public static string? InSet(YamlEntry entry)
    {
        if (entry.Key.Text is "nodes") return $"a set gives each count by a key of its own: {Counts}";
        if (CountKey.MeantBy(entry.Key.Text) is { } count && count.Field.Shape.Takes(entry.Value))
            return $"did you mean '{count.Key}'?";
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
