using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>Parses and lists the paths of keys inside list entries, such as <c>faults.crash.2.share</c>. It uses only
/// the schema, so it does not know whether a scenario has such an entry. A path is an array of steps, one per key.
/// After a list's key, an address picks the entry: by kind (<c>crash</c>), name or number.</summary>
internal static class EntryPaths
{
    private const int MaxWords = 20;

    /// <summary>The keys of each kind of fault and Byzantine behaviour, outside nested lists. They are listed among the
    /// inputs, so that the ends of their paths serve as short names.</summary>
    public static IReadOnlyList<EntryKey> FaultAndLiarKeys => field ??=
    [
        .. InjectedFaults.Lists.SelectMany(list => KeysInside([new(list)]))
            .Where(key => key.Steps.Count(step => step.Entry is not null) == 1),
    ];

    /// <summary>The sections around each list, such as <c>upgrade.</c>, which a short name may leave out.</summary>
    private static string[] Prefixes => field ??=
    [
        .. InputList.All.Where(input => input.Entry is null && input.Field.Shape.EntryForm is not null)
            .SelectMany(list => list.Path.Index().Where(letter => letter.Item is '.'),
                (list, dot) => list.Path[..(dot.Index + 1)]).Distinct(),
    ];

    /// <summary>
    /// The key with this path, which may also begin at its list or its kind of fault, as in <c>crash.share</c>; null
    /// for none.
    /// </summary>
    public static EntryKey? FindByName(string name)
    {
        string[] words = name.Split('.');
        if (words.Length is < 2 or > MaxWords || words.Contains("")) return null;
        IEnumerable<string> faultListKeys = InjectedFaults.Lists
            .Where(list => list.Shape.EntryForm!.Kinds.Any(entry => entry.Kind.Key == words[0]))
            .Select(list => list.Key);
        IEnumerable<string> omittedPrefixes = Prefixes.Prepend("").Concat(faultListKeys.Select(list => $"{list}."));
        return omittedPrefixes.SelectMany(prefix => Parse(OverrideLayer.Inputs, (prefix + name).Split('.')))
            .Where(HasEntry).Select(steps => new EntryKey(steps)).FirstOrDefault();
    }

    /// <summary>The keys inside list entries at or below a path. Entries are addressed by kind, or not at
    /// all.</summary>
    public static IEnumerable<EntryKey> KeysInside(EntryStep[] path) => PathsBelow(path[^1].Field)
        .Select(EntryStep[] (tail) => [.. path[..^1], .. tail]).Where(HasEntry).Select(steps => new EntryKey(steps));

    private static bool HasEntry(EntryStep[] steps) => steps.Any(step => step.Entry is not null);

    /// <summary>The keys that a field accepts when written as a section. The keys of its list entries are left
    /// out.</summary>
    private static IEnumerable<Field> SectionKeysOf(Field section) =>
        section.Shape.Forms.Where(form => form != section.Shape.EntryForm).SelectMany(form => form.Fields);

    /// <summary>Every path that starts at a key: itself, those through its section, and those through its list's
    /// entries.</summary>
    private static IEnumerable<EntryStep[]> PathsBelow(Field key)
    {
        yield return [new(key)];
        foreach (EntryStep[] tail in SectionKeysOf(key).SelectMany(PathsBelow)) yield return [new(key), .. tail];
        if (key.Shape.EntryForm is not { } entry) yield break;
        foreach ((Field kind, IEnumerable<Field> companions) in entry.Kinds)
        {
            foreach (EntryStep[] tail in companions.Prepend(kind).SelectMany(PathsBelow))
                yield return [new(key, new EntryAddress(kind)), .. tail];
        }

        if (entry.Kinds.Any()) yield break;
        foreach (EntryStep[] tail in entry.Fields.SelectMany(PathsBelow))
            yield return [new(key, new EntryAddress(Kind: null)), .. tail];
    }

    /// <summary>All readings of some words, those with the shortest addresses first. A name may contain dots.</summary>
    private static IEnumerable<EntryStep[]> Parse(IEnumerable<Field> keys, string[] words) =>
        keys.Where(key => key.Key == words.FirstOrDefault()).SelectMany(key => ParseBelow(key, words[1..]));

    private static IEnumerable<EntryStep[]> ParseBelow(Field key, string[] words)
    {
        if (words is []) return [[new(key)]];
        IEnumerable<EntryStep[]> throughSection =
            Parse(SectionKeysOf(key), words).Select(EntryStep[] (tail) => [new(key), .. tail]);
        return key.Shape.EntryForm is not { } entry ? throughSection
            : throughSection.Concat(ParseAddressByKind(key, entry, words))
                .Concat(ParseAddressByNameOrNumber(key, entry, words));
    }

    private static IEnumerable<EntryStep[]> ParseAddressByKind(Field list, YamlShape entry, string[] words)
    {
        bool hasNumber = EntryAddress.NumberOf(words.ElementAtOrDefault(1)) is not null;
        (string number, string[] rest) = hasNumber ? (words[1], words[2..]) : ("", words[1..]);
        return from pair in entry.Kinds
               where pair.Kind.Key == words[0]
               from tail in ParseBelow(pair.Kind, rest).Concat(Parse(pair.Beside, rest))
               select (EntryStep[])[new(list, new EntryAddress(pair.Kind, number)), .. tail];
    }

    private static IEnumerable<EntryStep[]> ParseAddressByNameOrNumber(Field list, YamlShape entry, string[] words) =>
        from length in Enumerable.Range(0, words.Length)
        let address = string.Join('.', words[..length])
        // An entry is addressed by nothing, by its number, or by a name if such entries have names.
        where address is "" || EntryAddress.NumberOf(address) is not null || EntryAddress.HasNames(entry)
        from tail in Parse(entry.Fields, words[length..])
        select (EntryStep[])[new(list, new EntryAddress(Kind: null, address)), .. tail];
}
