using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>
/// The part of a path that picks a list's entry: a name (<c>v2</c> in <c>images.v2.schema</c>), a kind (<c>crash</c> in
/// <c>faults.crash.share</c>), a number (<c>2</c> in <c>rollouts.2.from</c>), or nothing if the entry is alone. A
/// number after a name or kind counts only such entries: <c>crash.2</c> is the second crash.
/// </summary>
/// <param name="Kind">The key that gives the entry its kind, such as <c>crash</c>; null for any entry.</param>
/// <param name="Text">A name, a number from 1, both with a dot between them, or nothing.</param>
internal sealed record EntryAddress(Field? Kind, string Text = "")
{
    /// <summary>The keys whose value is an entry's name, or its kind.</summary>
    private static readonly string[] NameKeys = ["name", "kind", "act", "when", "image"];

    public static bool HasNames(YamlShape entry) => entry.Fields.Any(field => NameKeys.Contains(field.Key));

    public static int? NumberOf(string? word) =>
        int.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out int number) ? number : null;

    /// <summary>The indexes of the entries that match.</summary>
    public int[] MatchingIndexes(IReadOnlyList<YamlNode> items)
    {
        int[] ofKind = IndexesOfKind(items);
        if (Text is "") return ofKind;
        if (Named(Text) is [_, ..] named) return named;
        int dot = Text.LastIndexOf('.');
        int number = NumberOf(Text[(dot + 1)..]) ?? 0;
        if (number == 0) return [];
        int[] counted = dot >= 0 ? Named(Text[..dot]) : CountedIndexes(items);
        return [.. counted.Skip(number - 1).Take(1).Intersect(ofKind)];

        int[] Named(string name) => [.. ofKind.Where(index =>
            NamesOf(items[index]).Contains(name, StringComparer.OrdinalIgnoreCase))];
    }

    public int[] IndexesOfKind(IReadOnlyList<YamlNode> items) => [.. Enumerable.Range(0, items.Count)
        .Where(index => items[index] is YamlMapping keys && (Kind is null || keys.Find(Kind.Key) is not null))];

    /// <summary>The simplest address of one entry of this kind.</summary>
    public EntryAddress SimplestFor(IReadOnlyList<YamlNode> items, int index)
    {
        string number = FormattableString.Invariant($"{Array.IndexOf(CountedIndexes(items), index) + 1}");
        // Try no text, then each of the entry's names, and fall back on its number.
        return NamesOf(items[index]).Prepend("").Select(text => this with { Text = text })
            .FirstOrDefault(address => address.MatchingIndexes(items).Length == 1, this with { Text = number });
    }

    /// <summary>Whether both mean one entry in every list in which both are valid.</summary>
    public bool AlwaysMatchesSameEntryAs(EntryAddress other) =>
        IsEmpty || other.IsEmpty || (Kind == other.Kind && TextOrFirst == other.TextOrFirst);

    /// <summary>Whether the address says nothing, which is valid only in a list with one entry.</summary>
    private bool IsEmpty => Kind is null && Text is "";

    private string TextOrFirst => Text is "" ? "1" : Text;

    private int[] CountedIndexes(IReadOnlyList<YamlNode> items) =>
        Kind is null ? [.. Enumerable.Range(0, items.Count)] : IndexesOfKind(items);

    /// <summary>An entry's names, both as results spell them and as written.</summary>
    private static IEnumerable<string> NamesOf(YamlNode entry) => NameKeys.Select(((YamlMapping)entry).Find)
        .OfType<YamlScalar>().Where(Scalars.Name.Accepts)
        .SelectMany(scalar => (string[])[Scalars.Name.Read(scalar), scalar.Text]);
}
