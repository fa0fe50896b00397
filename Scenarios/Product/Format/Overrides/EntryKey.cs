using FlowSim.Scenarios.Reading;
using static System.FormattableString;

namespace FlowSim.Scenarios.Format;

/// <summary>One key in the path of an <see cref="EntryKey"/>.</summary>
/// <param name="Entry">The entry in which the path continues, if the key holds a list; otherwise null.</param>
internal sealed record EntryStep(Field Field, EntryAddress? Entry = null)
{
    /// <summary>Whether the step leads to a node selector.</summary>
    public bool IsSelector =>
        (Entry is null ? Field.Shape : Field.Shape.EntryForm!).Forms.Contains(SelectorFormat.Section);

    public IReadOnlyList<YamlNode> ItemsIn(YamlMapping? keys) =>
        keys?.Find(Field.Key) is { } list ? Field.Shape.ListForm!.ItemsOf(list) : [];
}

/// <summary>A key inside a list's entry, such as <c>faults.crash.2.share</c> or <c>upgrade.images.v2.bugs.chance</c>.
/// It reads and replaces that value in a layer, which is the YAML mapping of a scenario, variant or set.</summary>
/// <param name="steps">From a top-level input down to the value.</param>
internal sealed class EntryKey(EntryStep[] steps)
{
    private const string Count = "count", Share = "share";

    /// <summary>The keys whose entries describe what happens to a network, rather than what operators choose.</summary>
    private static readonly string[] EnvironmentKeys =
        ["faults", "liars", "workload", "bugs", "behaviours", "mistakes", "initial", "processing", "never", "wrong"];

    public EntryStep[] Steps => steps;

    public Field Root => steps[0].Field;

    public Field Leaf => steps[^1].Field;

    /// <summary>The outermost list.</summary>
    public InputPath List => field ??= new([.. steps[..(ListDepth + 1)].Select(step => step.Field)]);

    /// <summary>The kind of that list's entry, from its address or from the next key; null if neither tells.</summary>
    public Field? Kind => steps[ListDepth].Entry!.Kind ?? steps[ListDepth].Field.Shape.EntryForm!.Kinds
        .Select(entry => entry.Kind).FirstOrDefault(kind => kind == steps[ListDepth + 1].Field);

    public bool IsFault => InjectedFaults.Lists.Contains(Root);

    public bool DescribesEnvironment => steps.Any(step => EnvironmentKeys.Contains(step.Field.Key));

    /// <summary>Whether it is the count or share of a node selector.</summary>
    public bool IsSelectorSize => Leaf.Key is Count or Share && steps[^2].IsSelector;

    public string Path => field ??= string.Join('.', PathWordsFrom(0));

    /// <summary>Unlike the scenario's own entry, an override may select no node.</summary>
    public YamlShape Shape => IsSelectorSize && Leaf.Key is Count ? Scalars.WholeNumberIn(0, 10_000) : Leaf.Shape;

    /// <summary>The key's name on axes and sliders.</summary>
    public string Label => LabelFrom(PathWordsFrom);

    /// <summary>For a period: its name on an axis that gives only its length.</summary>
    public string LengthLabel => LabelFrom(depth => PathWordsFrom(depth).SkipLast(1).Append(FaultEntry.Length));

    /// <summary>The label if the key says how many nodes take a live change or a rollout; otherwise null.</summary>
    private string? AdoptionLabel
    {
        get
        {
            if (!IsSelectorSize || steps[ListDepth..] is not [{ Field.Key: "set-config" or "rollouts" } list, _, _])
                return null;
            bool isLiveChange = Root == SetConfigFormat.SetKey;
            if (list.Entry!.Text is "") return isLiveChange ? "adoption" : "rollout size";
            return $"{(isLiveChange ? "adoption of change" : "size of rollout")} {list.Entry.Text}";
        }
    }

    /// <summary>The index of the step that holds the outermost list.</summary>
    private int ListDepth => Array.FindIndex(steps, step => step.Entry is not null);

    /// <summary>Whether the two keys set the same value, whichever entries the lists have.</summary>
    public bool Overlaps(EntryKey other) => HasSameKeysAs(other) && steps.Zip(other.Steps).All(pair =>
        pair.First.Entry is null || pair.Second.Entry is null
            || pair.First.Entry.AlwaysMatchesSameEntryAs(pair.Second.Entry));

    /// <summary>Whether this key is a selector's count and the named input its share, or the reverse.</summary>
    public bool IsCountOrShareCounterpart(string name) =>
        IsSelectorSize && InputList.FindByName(name)?.Entry is { IsSelectorSize: true } other && other.Leaf != Leaf
            && Overlaps(other);

    /// <summary>
    /// Whether both paths have the same keys, whichever entries they pick. Count and share are one key.
    /// </summary>
    public bool HasSameKeysAs(EntryKey other) => steps.Zip(other.Steps)
        .All(pair => pair.First.Field == pair.Second.Field
        || (IsSelectorSize && other.IsSelectorSize && (pair.First.Field, pair.Second.Field) == (Leaf, other.Leaf)));

    /// <summary>This key once for each entry of its kind in a layer's top-level list, with that entry's
    /// address.</summary>
    public IEnumerable<EntryKey> ForEachEntryIn(YamlMapping keys) => steps[0].Entry!
        .IndexesOfKind(steps[0].ItemsIn(keys))
        .Select(index => ForEntry(depth: 0, steps[0].ItemsIn(keys), index));

    /// <summary>The value in a layer's own list; null if that lacks the key, or a single such entry.</summary>
    public YamlNode? ValueIn(YamlMapping keys) => steps[..^1].Aggregate((YamlMapping?)keys, Descend)?.Find(Leaf.Key);

    /// <summary>The outermost list's entry; null as for <see cref="ValueIn"/>.</summary>
    public YamlMapping? EntryIn(YamlMapping keys) => steps[..(ListDepth + 1)].Aggregate((YamlMapping?)keys, Descend);

    /// <summary>For each step, the index of its entry in a layer; null where the step has no list.</summary>
    /// <param name="owner">Whose list it is, for messages.</param>
    /// <exception cref="ScenarioException">A list has no such entry, or several.</exception>
    public int?[] EntryIndexesIn(YamlMapping keys, SourcePosition position, string owner)
    {
        int?[] entryIndexes = new int?[steps.Length];
        YamlMapping? section = keys;
        foreach ((int depth, EntryStep step) in steps.Index())
        {
            if (step.Entry?.MatchingIndexes(step.ItemsIn(section)) is { } found)
                entryIndexes[depth] =
                    found is [var only] ? only : throw position.Error(MissingEntryMessage(depth, section, owner));
            section = Descend(section, step);
        }

        return entryIndexes;
    }

    /// <summary>A layer with another value in its own list. A share replaces a count, and the reverse.</summary>
    public YamlMapping Put(YamlMapping keys, YamlNode value, int?[] entryIndexes)
    {
        return PutFrom(0, keys);

        YamlMapping PutFrom(int depth, YamlMapping section)
        {
            string key = steps[depth].Field.Key;
            if (depth == steps.Length - 1)
            {
                if (!IsSelectorSize) return section.With(key, value);
                string counterpart = key is Count ? Share : Count;
                return section.With(key, value).With(counterpart, null) with { At = value.At };
            }

            if (entryIndexes[depth] is not { } entryIndex)
                return section.With(key, PutFrom(depth + 1, section.Find(key) as YamlMapping ?? new(value.At, [])));
            return section.With(key, new YamlList(section.Find(key)!.At, [.. steps[depth].ItemsIn(section)
                .Select((item, index) => index == entryIndex ? PutFrom(depth + 1, (YamlMapping)item) : item)]));
        }
    }

    private static YamlMapping? Descend(YamlMapping? keys, EntryStep step)
    {
        if (step.Entry is not { } address) return keys?.Find(step.Field.Key) as YamlMapping;
        IReadOnlyList<YamlNode> items = step.ItemsIn(keys);
        return address.MatchingIndexes(items) is [var only] ? (YamlMapping)items[only] : null;
    }

    /// <remarks>A kind's key is written once, although it both picks the entry and leads into it.</remarks>
    private IEnumerable<string> PathWordsFrom(int firstDepth)
    {
        for (int depth = firstDepth; depth < steps.Length; depth++)
        {
            (Field key, EntryAddress? entry) = steps[depth];
            EntryAddress? addressAbove = depth > 0 ? steps[depth - 1].Entry : null;
            if (addressAbove?.Kind != key) yield return key.Key;
            // Write the implied 1, or the number of a partition's side would read as the partition's own number.
            else if (addressAbove.Text is "" && entry is { Text: not "" }) yield return "1";
            if (entry?.Kind is { } kind) yield return kind.Key;
            if (entry is { Text: not "" }) yield return entry.Text;
        }
    }

    /// <param name="wordsFrom">The words of the path from a depth on.</param>
    private string LabelFrom(Func<int, IEnumerable<string>> wordsFrom)
    {
        if (steps[0].Entry is not { Kind: { } kind, Text: var number })
            return MetricFormatter.Capitalized(AdoptionLabel ?? string.Join('.', wordsFrom(ListDepth)));
        string label = FaultFormat.EntryFor(kind)?.LabelFor(string.Join(' ', wordsFrom(1)))
            ?? string.Join(' ', wordsFrom(1).Prepend(kind.Key));
        return MetricFormatter.Capitalized(label + (number is "" ? "" : $" of entry {number}"));
    }

    private EntryKey ForEntry(int depth, IReadOnlyList<YamlNode> items, int index) =>
        new([.. steps.Select((step, i) => i == depth
            ? step with { Entry = step.Entry!.SimplestFor(items, index) } : step)]);

    private string MissingEntryMessage(int depth, YamlMapping? section, string owner)
    {
        (string list, EntryAddress address) = (steps[depth].Field.Key, steps[depth].Entry!);
        IReadOnlyList<YamlNode> items = steps[depth].ItemsIn(section);
        int[] found = address.MatchingIndexes(items);
        int[] suggested = found is [] ? address.IndexesOfKind(items) : found;
        string start = $"'{Path}' changes an entry of '{list}', and {owner} has";
        if (suggested is [])
            return $"{start} {(address.Kind is { } kind ? $"no '{kind.Key}'" : "none")} there; "
                + $"add one{ExampleEntry(depth)}";
        string has = (address.Kind, found.Length) switch
        {
            (not null, _) => Invariant($"{suggested.Length} with '{address.Kind.Key}'"),
            (null, 0) => $"no entry '{address.Text}' there",
            _ => Invariant($"{found.Length} that match"),
        };
        return $"{start} {has}; write " + string.Join(" or ", suggested.Take(3)
            .Select(index => Invariant($"'{ForEntry(depth, items, index).Path}' for line {items[index].At.Line}")));
    }

    private string ExampleEntry(int depth)
    {
        if (!IsFault || steps[depth].Entry!.Kind is not { } kind) return "";
        string value = FaultFormat.EntryFor(kind)?.Example
            ?? (kind.Shape == SelectorFormat.Section ? "{ role: consensus, share: 10% }" : "…");
        string period = Root == OverrideLayer.Faults ? ", during: 0s.." : "";
        return $", as in '{Root.Key}: [ {{ {kind.Key}: {value}{period} }} ]'";
    }
}
