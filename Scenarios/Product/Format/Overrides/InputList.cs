using System.Collections.Concurrent;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The one list of inputs that sets, sweeps, conditions, maps, searches and sliders can vary. An input is
/// found by its path, a declared short name, or an ending of its path that no other input has.</summary>
internal static class InputList
{
    /// <summary>The scenario's keys that no layer can override, each with the reason that users see.</summary>
    public static readonly IReadOnlyList<(string Path, string Because)> Shared =
    [
        ("profile", "it supplies the values that they override"),
        ("seeds", "their runs are compared seed by seed"),
        ("duration", "most metrics depend on the length of a run"),
        ("warmup-views", "their metrics must cover the same views"),
        ("divergence-window", "their divergences must be counted over the same period"),
        ("compressed", "their times must have the same scale"),
        ("nodes.weight", "it is the same for every node, and so moves no quorum"),
    ];

    /// <summary>The parsed paths of entries, as planning asks for each many times.</summary>
    private static readonly ConcurrentDictionary<string, InputPath> EntryPathCache = new();

    /// <summary>Every input with a fixed path, each section before its keys.</summary>
    public static IReadOnlyList<InputPath> All => field ??=
        [.. OverrideLayer.Inputs.SelectMany(root => InputsAtOrBelow([root])),
            .. EntryPaths.FaultAndLiarKeys.Select(InputPath.Of)];

    /// <summary>The inputs of an upgrade study, without those that only override its expansion.</summary>
    public static IReadOnlyList<InputPath> InStudies => field ??= [.. All.Where(path => !path.IsInScriptedUpgrade)];

    /// <summary>Every name of the inputs that take a single value.</summary>
    public static IEnumerable<string> Names =>
        ByDeclaredName.Concat(ByUniqueEnding).Where(pair => pair.Value.WhyNotSweepable is null)
            .Select(pair => pair.Key);

    /// <summary>The names without a dot, as a pattern of JSON Schema that also admits any path.</summary>
    public static string NamePattern => field ??= @"\.|^("
        + string.Join('|', ByDeclaredName.Keys.Concat(ByUniqueEnding.Keys)
        .Where(name => !name.Contains('.')).Order(StringComparer.Ordinal)) + ")$";

    private static OrderedDictionary<string, InputPath> ByDeclaredName => field ??= new(
        All.SelectMany(input => input.Names, (input, name) => KeyValuePair.Create(name, input)));

    /// <summary>The ends of paths that only one input has, such as <c>uplink</c> and <c>crash.share</c>.</summary>
    private static OrderedDictionary<string, InputPath> ByUniqueEnding => field ??= new(
        All.SelectMany(input => input.Endings, (input, name) => (Input: input, Name: name))
            .GroupBy(entry => entry.Name, entry => entry.Input)
            .Select(inputs => (Name: inputs.Key, Meant: PreferOriginals(inputs)))
            .Where(entry => entry.Meant.Length == 1 && !HasOtherMeaning(entry.Name, entry.Meant[0]))
            .Select(entry => KeyValuePair.Create(entry.Name, entry.Meant[0])));

    private static ILookup<string, InputPath> ByLastWord =>
        field ??= All.ToLookup(path => path.Field.Key.Split('-')[^1]);

    /// <summary>The input with exactly this path or short name; null if there is none.</summary>
    public static InputPath? FindByName(string name) => ByDeclaredName.GetValueOrDefault(name) ?? FindRow(name)
        ?? ByUniqueEnding.GetValueOrDefault(name) ?? FindEntry(name);

    /// <summary>The name that a text means, whatever its case and punctuation; null for none.</summary>
    public static string? CanonicalName(string text) => FindByName(text) is not null ? text
        : Suggestions.FindSame(text, [.. ByDeclaredName.Keys]) ?? Suggestions.FindSame(text, [.. ByUniqueEnding.Keys])
            ?? FindEntry(text.ToLowerInvariant())?.Path;

    /// <summary>The name of the input that a sweep, an axis or a search varies by single values.</summary>
    /// <exception cref="FormatException">There is no such input, or it cannot vary so.</exception>
    public static string FactorName(string text)
    {
        if (CanonicalName(text) is { } name && FindByName(name)!.WhyNotSweepable is null) return name;
        throw new FormatException($"'{text}' is not a parameter; {Advice(text)}");
    }

    /// <summary>Why a name cannot be varied by single values, or what it may mean.</summary>
    public static string Advice(string text) => (CanonicalName(text) is { } name ? FindByName(name)!.WhyNotSweepable
        : null)
        ?? KeyHints.InSweep(text) ?? Suggestions.ListAllowed(text, [.. Names], "flowsim schema");

    /// <summary>The only input that axes and sliders call so, such as <c>Min timeout</c>; null for none.</summary>
    public static InputPath? FindByLabel(string text) => InStudies
        .Where(path => path.Field.Label is { } label && Suggestions.IsSame(label, text))
        .ToArray() is [var only] ? only : null;

    /// <summary>Why no layer can override a path of the scenario; null if that is not declared.</summary>
    public static string? WhyShared(string path) => Shared
        .Where(entry => $"{path}.".StartsWith($"{entry.Path}.", StringComparison.Ordinal))
        .Select(entry => $"all sets share '{entry.Path}', as {entry.Because}; write a scenario for each value")
        .FirstOrDefault();

    /// <summary>The inputs without those that repeat another inside a release or a scripted upgrade, unless all
    /// do.</summary>
    private static InputPath[] PreferOriginals(IEnumerable<InputPath> inputs) =>
        inputs.All(input => input.RepeatsOtherInput) ? [.. inputs]
            : [.. inputs.Where(input => !input.RepeatsOtherInput)];

    private static IEnumerable<InputPath> InputsAtOrBelow(Field[] chain)
    {
        InputPath input = new(chain);
        if (OverrideLayer.IsReplacedWhole(input.Root)) return [input];
        IEnumerable<Field> innerKeys = input.Field.Shape.Forms.SelectMany(form => form.Fields);
        return innerKeys.SelectMany(inner => InputsAtOrBelow([.. chain, inner])).Prepend(input);
    }

    private static InputPath? FindEntry(string name) => EntryPathCache.GetValueOrDefault(name)
        ?? (ParseEntry(name) is { } input ? EntryPathCache.GetOrAdd(name, input) : null);

    private static InputPath? ParseEntry(string name)
    {
        if (ConditionValues.KeysOf(name) is [_, ..] keys) return InputPath.InConditions(name, keys);
        return EntryPaths.FindByName(name) is { } key ? InputPath.Of(key) : null;
    }

    /// <summary>The row of a table whose keys the user chooses, such as a region's <c>extra-rtt</c>.</summary>
    private static InputPath? FindRow(string name)
    {
        int dot = name.LastIndexOf('.');
        if (dot <= 0 || dot == name.Length - 1) return null;
        InputPath? table =
            ByDeclaredName.GetValueOrDefault(name[..dot]) ?? ByUniqueEnding.GetValueOrDefault(name[..dot]);
        return table?.Row(name[(dot + 1)..]);
    }

    /// <summary>
    /// Whether users could mean another input by a path's ending. For example, <c>timeout</c> ends the path of a
    /// message size, but users would mean the view timeout.
    /// </summary>
    private static bool HasOtherMeaning(string name, InputPath input)
    {
        if (ByDeclaredName.ContainsKey(name)) return true;
        if (name.Contains('.')) return false;
        if (input.IsInScriptedUpgrade && InStudies.Any(path => path.Field.Synonyms.Contains(name)))
            return true;
        if (CountKey.FindIntended(name) is { } count) return count.Field != input.Field;
        bool isTopLevelKey = ScenarioFormat.Section.Fields.Concat(SetFormat.Section.Fields)
            .Concat(VariantFormat.Section.Fields).Any(key => key.Key == name);
        return isTopLevelKey || ByLastWord[name].Any(other => other.Field.Key.Length > name.Length);
    }
}
