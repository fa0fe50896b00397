using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>
/// Parses and lists the paths of keys inside list entries, such as <c>faults.crash.2.share</c>. It uses only the
/// schema, so it does not know whether a scenario has such an entry.
/// </summary>
internal static class EntryPaths
{
    private const int MaxWords = 20;

    /// <summary>The keys of each kind of fault and Byzantine behaviour, whose paths' ends are short names too.
    /// </summary>
    public static IReadOnlyList<EntryKey> OfTroubles => field ??=
    [
        .. InjectedFaults.Lists.SelectMany(list => Inside([new(list)]))
            .Where(key => key.Steps.Count(step => step.Entry is not null) == 1),
    ];

    /// <summary>What a short name may leave out: the sections around a list.</summary>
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
        if (name.Split('.') is not { Length: > 1 and <= MaxWords } words || words.Contains("")) return null;
        IEnumerable<string> lists = InjectedFaults.Lists
            .Where(list => list.Shape.EntryForm!.Kinds.Any(entry => entry.Kind.Key == words[0]))
            .Select(list => list.Key);
        return Prefixes.Prepend("").Concat(lists.Select(list => $"{list}."))
            .SelectMany(prefix => Parse(OverrideLayer.Inputs, (prefix + name).Split('.')))
            .Where(HasEntry).Select(steps => new EntryKey(steps)).FirstOrDefault();
    }

    /// <summary>The keys of entries at or below a path. Those of its lists are addressed by kind, or by nothing.
    /// </summary>
    public static IEnumerable<EntryKey> Inside(EntryStep[] path) => Below(path[^1].Field)
        .Select(EntryStep[] (tail) => [.. path[..^1], .. tail]).Where(HasEntry).Select(steps => new EntryKey(steps));

    private static bool HasEntry(EntryStep[] steps) => steps.Any(step => step.Entry is not null);

    private static IEnumerable<Field> KeysIn(Field section) =>
        section.Shape.Forms.Where(form => form != section.Shape.EntryForm).SelectMany(form => form.Fields);

    private static IEnumerable<EntryStep[]> Below(Field key)
    {
        yield return [new(key)];
        foreach (EntryStep[] tail in KeysIn(key).SelectMany(Below)) yield return [new(key), .. tail];
        if (key.Shape.EntryForm is not { } entry) yield break;
        foreach ((Field kind, IEnumerable<Field> beside) in entry.Kinds)
        {
            foreach (EntryStep[] tail in beside.Prepend(kind).SelectMany(Below))
                yield return [new(key, new(kind)), .. tail];
        }

        if (entry.Kinds.Any()) yield break;
        foreach (EntryStep[] tail in entry.Fields.SelectMany(Below)) yield return [new(key, new(Kind: null)), .. tail];
    }

    /// <summary>All readings of some words, those with the shortest addresses first. A name may contain dots.</summary>
    private static IEnumerable<EntryStep[]> Parse(IEnumerable<Field> keys, string[] words) =>
        keys.Where(key => key.Key == words.FirstOrDefault()).SelectMany(key => ParseBelow(key, words[1..]));

    private static IEnumerable<EntryStep[]> ParseBelow(Field key, string[] words)
    {
        if (words is []) return [[new(key)]];
        IEnumerable<EntryStep[]> plain = Parse(KeysIn(key), words).Select(EntryStep[] (tail) => [new(key), .. tail]);
        return key.Shape.EntryForm is not { } entry ? plain
            : plain.Concat(ParseKind(key, entry, words)).Concat(ParseName(key, entry, words));
    }

    private static IEnumerable<EntryStep[]> ParseKind(Field list, YamlShape entry, string[] words)
    {
        string number = EntryAddress.NumberOf(words.ElementAtOrDefault(1)) is null ? "" : words[1];
        string[] rest = words[(number is "" ? 1 : 2)..];
        return from pair in entry.Kinds
               where pair.Kind.Key == words[0]
               from tail in ParseBelow(pair.Kind, rest).Concat(Parse(pair.Beside, rest))
               select (EntryStep[])[new(list, new(pair.Kind, number)), .. tail];
    }

    private static IEnumerable<EntryStep[]> ParseName(Field list, YamlShape entry, string[] words) =>
        from length in Enumerable.Range(0, words.Length)
        let text = string.Join('.', words[..length])
        where text is "" || EntryAddress.NumberOf(text) is not null || EntryAddress.HasNames(entry)
        from tail in Parse(entry.Fields, words[length..])
        select (EntryStep[])[new(list, new(null, text)), .. tail];
}
