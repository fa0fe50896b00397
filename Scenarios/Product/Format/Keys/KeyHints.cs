using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>Hints for the error about an unknown key: where the key belongs, or what was probably meant. Each
/// <c>In…</c> method serves one place in a file, and returns null if it has no hint.</summary>
/// <remarks>An input (<see cref="InputPath"/>) is a key that sets and sweeps may vary, named by its dotted path. Its
/// <c>Refusal</c> says why it cannot be varied by a single value. It <c>IsCopy</c> if it repeats another input inside a
/// release or a scripted upgrade; hints prefer the original.</remarks>
internal static class KeyHints
{
    private const string CrashEvery = "crash-every";

    private static string CountKeyList =>
        Strings.Joined(CountKey.All.Select(countKey => $"'{countKey.Key}'"), "or");

    /// <summary>
    /// Extends an unknown-key error with the section where the key belongs, if the scenario allows that section.
    /// </summary>
    /// <param name="written">The enclosing file or scenario.</param>
    public static ScenarioException WithCorrectSection(ScenarioException error, YamlNode written)
    {
        if (error is not { Unknown: { } unknown, At: var (_, line, column) }) return error;
        // The scenario with the error is the last one that begins before it.
        YamlMapping? scenario = ((written as YamlMapping)?.Find("scenarios")?.ItemsOrSelf ?? [written])
            .OfType<YamlMapping>()
            .LastOrDefault(mapping => (mapping.At.Line, mapping.At.Column).CompareTo((line, column)) <= 0);
        string? home = KeyLocator.Describe(ScenarioFormat.Section, unknown.Key,
            (parentKey, key) => scenario is null || StudyConflicts.Allows(scenario, parentKey, key));
        if (home is null) return error;
        string alternative = unknown.SimilarKey is { } near ? $" (or did you mean '{near}'?)" : "";
        return error.Reworded($"{unknown.Problem}; it belongs {home}{alternative}");
    }

    /// <summary>Why a <c>sweep</c> cannot vary a key, or the paths that it may mean; null to list near names.</summary>
    public static string? InSweep(string key)
    {
        if (key is "chance") return "changing it needs no new runs; the HTML report has a slider for it";
        if (CountKey.FindIntended(key) is { } count) return HintForCount(count, key);
        if (key is "nodes") return $"name the count of a role: {CountKeyList}";
        if (key is "delay" or "latency" or "network.delay" or "network.latency" or "network-delay")
            return "vary 'faults.slow-link.extra' for all links, or 'network.extra-rtt.REGION' for one region";
        if (key is "offline" or "offline-share" or "offline-nodes")
            return "vary 'faults.crash.share' or 'faults.crash.count'";
        if (key is "liars.share" or "faults.share" or "liars.count" or "faults.count")
            return $"name the kind, as in 'faults.crash.{key.Split('.')[1]}', or for the entries that conditions add, "
                + $"write '{ConditionValues.Prefix}{key.Split('.')[1]}'";
        if (key.StartsWith(ConditionValues.Prefix, StringComparison.Ordinal))
            return $"after '{ConditionValues.Prefix}' comes a key of the faults or liars that conditions add, as in "
                + $"'{ConditionValues.Prefix}share'; any other input is varied under all conditions by its own name";
        if (InputList.WhyShared(key) is { } reason) return reason;

        // The path may lead into a list, or into an input that cannot vary.
        if (EnclosingInput(key) is { Field.Shape.EntryForm: not null } list && !list.VariableParts.Any())
            return HintForListEntry(key, list);
        if (EnclosingInput(key) is { WhyNotSweepable: { } outerRefusal } outer && !outer.VariableParts.Any())
            return $"as for '{outer.Path}', {outerRefusal}";
        if (FindInInnerList(key) is { } inner) return $"did you mean '{inner.Path}'?";
        if (OwnProcedureFormat.AdviceOnUnknownParameter(key) is { } setting) return setting;

        // Otherwise it may be the end of an input's path, or a synonym.
        key = key.Replace($"{ModelFormat.Parameters.Key}.", "");
        if (IsNonInputKey(key.Split('.')[0])) return "it changes no run; write a scenario for each value";
        InputPath[] candidates = [.. InputList.All.Where(input =>
            $".{input.Path}".EndsWith($".{key}", StringComparison.Ordinal)
            || input.Field.Synonyms.Contains(key))
            .OrderBy(input => (input.RepeatsOtherInput, input.Path.Length))];
        if (candidates is [{ WhyNotSweepable: { } refusal }, ..]) return refusal;
        IEnumerable<InputPath> withLongerName = InputList.InStudies
            .Where(input => !input.RepeatsOtherInput && input.Path.EndsWith($"-{key}", StringComparison.Ordinal));
        if (candidates.Length > 0) return DidYouMean([.. candidates
            .Where(path => path.RepeatsOtherInput == candidates[0].RepeatsOtherInput), .. withLongerName]);
        return key.Length < 200 && key.Contains('.') ? HintForPath(key.Split('.')) : null;
    }

    /// <summary>Suggests a key of a list's entry that replaces a path's last word, or ends with it.</summary>
    private static string HintForListEntry(string path, InputPath list)
    {
        int dot = path.LastIndexOf('.') + 1;
        (string entry, string last) = (path[..dot], path[dot..]);
        string[] endings = [.. list.EntryKeys.Select(key => key.Path.Split('.'))
            .SelectMany(words => (string[])[words[^1], $"{words[^2]}.{words[^1]}"]).Distinct()
            .Where(ending => !ending.Contains('.') || ending.EndsWith($".{last}", StringComparison.Ordinal))
            .Where(ending => EntryPaths.FindByName(entry + ending) is not null)];
        if ((Array.Find(endings, ending => ending.Contains('.'))
            ?? Suggestions.FindClosest(last, endings)) is { } meant)
            return $"did you mean '{entry}{meant}'?";
        return $"after '{list.Path}' come an entry's name, kind or number, and then one of its keys: "
            + string.Join(", ", list.Field.Shape.EntryForm!.Fields.Select(field => field.Key));
    }

    /// <summary>The key meant by a path that begins inside a script's entry, as <c>bugs.chance</c> does.</summary>
    private static EntryKey? FindInInnerList(string path) => InputList.All
        .Where(list => list.IsInScriptedUpgrade && list.Field.Shape.EntryForm?.Fields.Any(inner =>
            inner.Shape.EntryForm is not null && path.StartsWith($"{inner.Key}.", StringComparison.Ordinal)) is true)
        .Select(list => EntryPaths.FindByName($"{list.Path}.{path}")).OfType<EntryKey>().FirstOrDefault();

    /// <summary>Suggests a node count's key, and any study key of the written name, such as <c>verifiers</c>.</summary>
    private static string HintForCount(CountKey count, string key) => DidYouMean([.. InputList.InStudies.Where(input =>
        input.Field == count.Field || input.Field.Key == key)]);

    /// <summary>The innermost input with which a path begins; null for none.</summary>
    private static InputPath? EnclosingInput(string path) =>
        InputList.All.LastOrDefault(input => path.StartsWith($"{input.Path}.", StringComparison.Ordinal));

    /// <summary>Whether a scenario has a key that holds no input.</summary>
    private static bool IsNonInputKey(string key) => ScenarioFormat.Section.Fields.Select(field => field.Key)
        .Except(OverrideLayer.Inputs.Select(root => OverrideLayer.ScenarioKeyOf(root).Key))
        .Contains(key);

    /// <summary>
    /// Suggests a path that has every step of the written one, apart from typos. A shared last step is not enough.
    /// </summary>
    private static string HintForPath(string[] steps)
    {
        InputPath[] similar = [.. InputList.All.Where(input => input.WhyNotSweepable is null && Resembles(steps, input))
            .OrderBy(input => Suggestions.Distance(steps[^1], input.Field.Key))
            .ThenBy(input => (input.RepeatsOtherInput, input.Path.Length))];
        if (similar.Length > 0) return DidYouMean(similar[..1]);
        InputPath[] siblings = [.. InputList.All.Where(section => Resembles(steps[..^1], section))
            .OrderBy(section => (section.RepeatsOtherInput, section.Path.Length)).Take(1)
            .SelectMany(section => section.VariableParts)];
        return siblings.Length == 0 ? "no parameter has such a path ('flowsim schema' lists all)"
            : Suggestions.ListAllowed(string.Join('.', steps), [.. siblings.Select(input => input.Path)],
                "flowsim schema");
    }

    private static bool Resembles(string[] steps, InputPath input)
    {
        string[] inputSteps = input.Path.Split('.');
        return IsAmong(steps[^1], inputSteps[^1..]) && steps[..^1].All(step => IsAmong(step, inputSteps[..^1]));

        // Accept a step of the path that is one of the keys, or a typo of one. A valid key of another input is no typo.
        static bool IsAmong(string step, string[] keys) => keys.Contains(step)
            || (Suggestions.FindClosest(step, keys) is not null
                && !InputList.All.Any(other => other.Field.Key == step));
    }

    private static string DidYouMean(InputPath[] meant)
    {
        var paths = meant.Where(input => input.WhyNotSweepable is null).Take(3).Select(input => $"'{input.Path}'");
        return $"did you mean {string.Join(" or ", paths)}?";
    }

    /// <summary>The hint for an empty section whose keys all have defaults.</summary>
    public static string? ForEmptySection(YamlNode node) => node.IsEmpty ? "write {} for the defaults" : null;

    public static string? InStudy(YamlEntry entry) => entry.Key.Text switch
    {
        CrashEvery => $"write 'restarts: {{ every: {IntervalOf(entry)} }}' directly under 'upgrade-study'",
        "flips" => "write it beside 'upgrade-study', as 'upgrade.strategy.flips'",
        "habits" => "write it beside 'upgrade-study', as 'upgrade.rollouts.habits'",
        "mistakes" => "write it beside 'upgrade-study', as 'upgrade.mistakes'",
        _ => null,
    };

    public static string? InUpgrade(YamlEntry entry) => entry.Key.Text switch
    {
        "restarts" => $"for random restarts write '{CrashEvery}: {IntervalOf(entry)}' under 'operators'",
        "restores" => "write it under 'operators'",
        "habits" => "write it in an entry of 'rollouts', or beside an 'upgrade-study' as 'upgrade.rollouts.habits'",
        _ => null,
    };

    public const string OneByOneInScript = "to restart one node at a time, write 'one-by-one: { pause: 30s }'";

    public static string? InRollout(YamlEntry entry) => entry.Key.Text switch
    {
        "pause" or "one-at-a-time" => OneByOneInScript,
        "soak" => $"write it in an entry of 'waves'; {OneByOneInScript}",
        _ => null,
    };

    public static string? InImage(YamlEntry entry) => entry.Key.Text is "chunks-affected" or "sensitivity"
        ? "for an intended change, write 'behaviours: [ { name: new-rules, sensitivity: "
            + $"{(entry.Value is YamlScalar { IsEmpty: false } share ? share.Text : "1%")} }} ]'; "
            + "for an unintended one, 'bugs' with a 'chance'"
        : null;

    public static string? InSelector(YamlEntry entry) => entry.Key.Text is "by" or "per"
        ? "'count' and 'share' draw single nodes; select an operator's with 'operator: NAME', or a region's with "
            + "'region: NAME'"
        : null;

    /// <summary>Hints for an unknown key of a set.</summary>
    public static string? InSet(YamlEntry entry)
    {
        if (entry.Key.Text is "nodes")
            return $"all sets share a node list, as their runs are paired node by node; a set can give {CountKeyList}";
        if (CountKey.FindIntended(entry.Key.Text) is { } count && count.Field.Shape.Accepts(entry.Value))
            return $"did you mean '{count.Key}'?";
        return InLayer(entry);
    }

    /// <summary>The input that an unknown key of a set or variant may mean, or why it cannot vary.</summary>
    public static string? InLayer(YamlEntry entry)
    {
        string key = entry.Key.Text;
        if ((InputList.WhyShared(key) ?? InputList.FindByName(key)?.WhyNotSweepable) is { } refusal) return refusal;
        if (InputList.CanonicalName(key) is { } name)
            return InputList.FindByName(name)!.Depth > 1 ? $"write '{name}'" : null;
        bool isAmbiguous = InputList.All.Count(input => input.Endings.Contains(key)) > 1;
        return key.Contains('.') || (isAmbiguous && key is not "chance") ? InSweep(key) : null;
    }

    /// <summary>The interval that the user wrote in a misplaced entry, to repeat it in the hint; 30m if there is
    /// none.</summary>
    private static string IntervalOf(YamlEntry entry) =>
        ((entry.Value as YamlMapping)?.Find("every") ?? entry.Value) is YamlScalar every
            && RestoreFormat.Interval.Accepts(every) ? every.Text : "30m";
}
