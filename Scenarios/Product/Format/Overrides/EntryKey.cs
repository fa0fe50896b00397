using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>A key of one entry of <c>faults</c> or <c>liars</c>. <c>faults.crash.share</c> is that of the only crash,
/// and <c>faults.crash.2.share</c> that of the second.</summary>
/// <param name="Kind">The key that gives the entry its kind.</param>
/// <param name="Chain">The keys from the entry down to the value.</param>
/// <param name="Number">Its position among the entries of its kind, from 1; null if it must be the only one.</param>
internal sealed record EntryKey(Field List, Field Kind, Field[] Chain, int? Number = null)
{
    private const string Count = "count", Share = "share";

    public static IReadOnlyList<EntryKey> All => field ??=
    [
        .. FaultFormat.Kinds.SelectMany(kind =>
            Of(OverrideLayer.Faults, kind.Field, [FaultFormat.During, .. kind.Own])),
        .. LiarFormat.Kinds.SelectMany(kind => Of(OverrideLayer.Liars, kind.Field, kind.Own)),
    ];

    public string Path => string.Join('.', ((string?[])
        [List.Key, Kind.Key, Number?.ToString(CultureInfo.InvariantCulture), .. Steps]).OfType<string>());

    /// <summary>Unlike the scenario's own entry, an override may select no node.</summary>
    public Shape Shape => Chain[^1].Key is Count ? Scalars.Whole(0, 10_000) : Chain[^1].Shape;

    public string Label => (Kind.Key, Steps) switch
    {
        ("crash", [Share]) => Analysis.Result.FactorLevel.OfflineShare,
        ("crash", [Count]) => "Offline nodes",
        ("slow-link", ["extra"]) => "Added link latency",
        ("loss", []) => "Message loss",
        ("packet-loss", []) => "Packet loss",
        _ => Analysis.Report.Digits.Capitalized(string.Join(' ', [Kind.Key, .. Steps])),
    } + (Number is null ? "" : FormattableString.Invariant($" of entry {Number}"));

    private string[] Steps => [.. Chain.SkipWhile(one => one == Kind).Select(one => one.Key)];

    /// <summary>The key whose path has an entry's number; null for any other name.</summary>
    public static EntryKey? Numbered(string name)
    {
        string[] steps = name.Split('.');
        int at = steps[0] is "faults" or "liars" ? 2 : 1;
        if (!int.TryParse(steps.ElementAtOrDefault(at), NumberStyles.None, CultureInfo.InvariantCulture, out int number)
            || number == 0) return null;
        string plain = string.Join('.', steps.Where((_, i) => i != at));
        EntryKey? key = All.FirstOrDefault(one => one.Path == (at == 2 ? plain : $"{one.List.Key}.{plain}"));
        return key is null ? null : key with { Number = number };
    }

    /// <summary>Whether a selector of an entry has a count or share of zero.</summary>
    public static bool SelectsNobody(YamlNode entry) => entry is YamlMapping keys && keys.Entries
        .Select(one => one.Value).OfType<YamlMapping>()
        .Any(nodes => (nodes.Find(Count) ?? nodes.Find(Share)) is { } size && SweepFactors.NumberOf(size) == 0);

    /// <summary>Whether a value of either key would replace that of the other.</summary>
    public bool Overlaps(EntryKey other) => Kind == other.Kind && (Number ?? 1) == (other.Number ?? 1)
        && Chain.Zip(other.Chain).All(pair =>
            pair.First == pair.Second || pair is ({ Key: Count or Share }, { Key: Count or Share }));

    /// <summary>This key of each entry of its kind, with a number only if there are several.</summary>
    public IEnumerable<EntryKey> EachIn(YamlMapping keys) => Places(keys).Length is var count && count == 1 ? [this]
        : Enumerable.Range(1, count).Select(number => this with { Number = number });

    /// <summary>The value in a layer's own list; null if that lacks the key, or a single such entry.</summary>
    public YamlNode? ValueIn(YamlMapping keys) =>
        Chain.Aggregate((YamlNode?)EntryIn(keys), (node, one) => (node as YamlMapping)?.Find(one.Key));

    public YamlMapping? EntryIn(YamlMapping keys) => PlaceIn(keys) is { } place ? Entries(keys)[place] : null;

    /// <summary>A layer with another value in its own list. A share replaces a count, and the reverse.</summary>
    /// <param name="owner">Whose list it is, for messages.</param>
    /// <exception cref="ScenarioException">The list has no such entry, or several.</exception>
    public YamlMapping Put(YamlMapping keys, YamlNode value, string owner)
    {
        int place = PlaceIn(keys) ?? throw value.At.Error(Missing(keys, owner));
        string[] path = [.. Chain.Select(one => one.Key)];
        YamlMapping entry = Entries(keys)[place].Put(value, path);
        if (path is [var selector, Count or Share])
        {
            var nodes = (YamlMapping)entry.Find(selector)!;
            entry = entry.With(selector, nodes.With(path[1] is Count ? Share : Count, null) with { At = value.At });
        }

        return keys.With(List.Key, Entries(keys).Select((one, i) => i == place ? entry : one));
    }

    private static IEnumerable<EntryKey> Of(Field list, Field kind, IEnumerable<Field> others) =>
        others.Prepend(kind).SelectMany(key => Chains([key])).Select(chain => new EntryKey(list, kind, chain));

    private static IEnumerable<Field[]> Chains(Field[] chain) => chain[^1].Shape.Forms.SelectMany(form => form.Fields)
        .SelectMany(inner => Chains([.. chain, inner])).Prepend(chain);

    private YamlMapping[] Entries(YamlMapping keys) => [.. keys.Find(List.Key)?.Each.OfType<YamlMapping>() ?? []];

    private int[] Places(YamlMapping keys) =>
        [.. Entries(keys).Index().Where(one => one.Item.Find(Kind.Key) is not null).Select(one => one.Index)];

    private int? PlaceIn(YamlMapping keys)
    {
        int[] places = Places(keys);
        if (Number is { } number) return number <= places.Length ? places[number - 1] : null;
        return places is [var only] ? only : null;
    }

    private string Missing(YamlMapping keys, string owner)
    {
        int[] places = Places(keys);
        string start = $"'{Path}' changes an entry of '{List.Key}', and {owner} has";
        if (places is []) return $"{start} no '{Kind.Key}' there; add one, as in '{List.Key}: [ {{ {Example} }} ]'";
        IEnumerable<string> choices = EachIn(keys).Zip(places, (key, place) => FormattableString.Invariant(
            $"'{(places is [_] ? key with { Number = null } : key).Path}' for line {Entries(keys)[place].At.Line}"));
        return FormattableString.Invariant($"{start} {places.Length} with '{Kind.Key}'; write ")
            + string.Join(" or ", choices.Take(3));
    }

    private string Example => $"{Kind.Key}: " + Kind.Key switch
    {
        "slow-link" => "{ extra: 50ms }",
        "loss" or "packet-loss" => "1%",
        _ => Kind.Shape == ChoiceFormat.Section ? "{ role: consensus, share: 10% }" : "…",
    } + (List == OverrideLayer.Faults ? ", during: 0s.." : "");
}
