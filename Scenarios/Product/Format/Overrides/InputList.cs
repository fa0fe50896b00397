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
        [.. OverrideLayer.Inputs.SelectMany(root => Below([root])), .. EntryPaths.OfTroubles.Select(InputPath.Of)];

    /// <summary>The inputs of an upgrade study, which derives its <c>upgrade</c>.</summary>
    public static IReadOnlyList<InputPath> InStudies => field ??= [.. All.Where(path => !path.IsScripted)];

    /// <summary>Every name of the inputs that take a single value.</summary>
    public static IEnumerable<string> Names =>
        Declared.Concat(Endings).Where(pair => pair.Value.Refusal is null).Select(pair => pair.Key);

    /// <summary>The names without a dot, as a pattern of JSON Schema that also admits any path.</summary>
    public static string NamePattern => field ??= @"\.|^(" + string.Join('|', Declared.Keys.Concat(Endings.Keys)
        .Where(name => !name.Contains('.')).Order(StringComparer.Ordinal)) + ")$";

    private static OrderedDictionary<string, InputPath> Declared => field ??= new(
        All.SelectMany(input => input.Names, (input, name) => KeyValuePair.Create(name, input)));

    /// <summary>The ends of paths that only one input has, such as <c>uplink</c> and <c>crash.share</c>.</summary>
    private static OrderedDictionary<string, InputPath> Endings => field ??= new(
        All.SelectMany(input => input.Endings, (input, name) => (Input: input, Name: name))
            .GroupBy(entry => entry.Name, entry => entry.Input)
            .Select(same => (Name: same.Key, Meant: PreferOriginals(same)))
            .Where(entry => entry.Meant.Length == 1 && !HasOtherMeaning(entry.Name, entry.Meant[0]))
            .Select(entry => KeyValuePair.Create(entry.Name, entry.Meant[0])));

    private static ILookup<string, InputPath> ByLastWord =>
        field ??= All.ToLookup(path => path.Field.Key.Split('-')[^1]);

    /// <summary>The input with exactly this path or short name; null if there is none.</summary>
    public static InputPath? FindByName(string name) => Declared.GetValueOrDefault(name) ?? FindRow(name)
        ?? Endings.GetValueOrDefault(name) ?? FindEntry(name);

    /// <summary>The name that a text means, whatever its case and punctuation; null for none.</summary>
    public static string? Spelt(string text) => FindByName(text) is not null ? text
        : Suggestions.Same(text, [.. Declared.Keys]) ?? Suggestions.Same(text, [.. Endings.Keys])
            ?? FindEntry(text.ToLowerInvariant())?.Path;

    /// <summary>The name of the input that a sweep, an axis or a search varies by single values.</summary>
    /// <exception cref="FormatException">There is no such input, or it cannot vary so.</exception>
    public static string FactorName(string text)
    {
        if (Spelt(text) is { } name && FindByName(name)!.Refusal is null) return name;
        throw new FormatException($"'{text}' is not a parameter; {Advice(text)}");
    }

    /// <summary>Why a name cannot be varied by single values, or what it may mean.</summary>
    public static string Advice(string text) => (Spelt(text) is { } name ? FindByName(name)!.Refusal : null)
        ?? KeyHints.InSweep(text) ?? Suggestions.Allowed(text, [.. Names], "flowsim schema");

    /// <summary>The only input that axes and sliders call so, such as <c>Min timeout</c>; null for none.</summary>
    public static InputPath? Labelled(string text) => InStudies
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
        inputs.All(input => input.IsCopy) ? [.. inputs] : [.. inputs.Where(input => !input.IsCopy)];

    private static IEnumerable<InputPath> Below(Field[] chain)
    {
        InputPath input = new(chain);
        if (OverrideLayer.IsReplacedWhole(input.Root)) return [input];
        IEnumerable<Field> innerKeys = input.Field.Shape.Forms.SelectMany(form => form.Fields);
        return innerKeys.SelectMany(inner => Below([.. chain, inner])).Prepend(input);
    }

    private static InputPath? FindEntry(string name) => EntryPathCache.GetValueOrDefault(name)
        ?? (EntryPaths.FindByName(name) is { } key ? EntryPathCache.GetOrAdd(name, InputPath.Of(key)) : null);

    /// <summary>The row of a table whose keys the user chooses, such as a region's <c>extra-rtt</c>.</summary>
    private static InputPath? FindRow(string name)
    {
        int dot = name.LastIndexOf('.');
        if (dot <= 0 || dot == name.Length - 1) return null;
        InputPath? table = Declared.GetValueOrDefault(name[..dot]) ?? Endings.GetValueOrDefault(name[..dot]);
        return table?.Row(name[(dot + 1)..]);
    }

    /// <summary>
    /// Whether users could mean another input by a path's ending. For example, <c>timeout</c> ends the path of a
    /// message size, but users would mean the view timeout.
    /// </summary>
    private static bool HasOtherMeaning(string name, InputPath input)
    {
        if (Declared.ContainsKey(name)) return true;
        if (name.Contains('.')) return false;
        if (input.IsScripted && InStudies.Any(path => path.Field.Synonyms.Contains(name)))
            return true;
        if (CountKey.MeantBy(name) is { } count) return count.Field != input.Field;
        bool isTopLevelKey = ScenarioFormat.Section.Fields.Concat(SetFormat.Section.Fields)
            .Concat(VariantFormat.Section.Fields).Any(key => key.Key == name);
        return isTopLevelKey || ByLastWord[name].Any(other => other.Field.Key.Length > name.Length);
    }
}
