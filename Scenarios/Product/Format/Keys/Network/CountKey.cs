using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The key by which a set or sweep overrides the number of nodes of a role, such as
/// <c>verification-nodes</c>.</summary>
/// <param name="Synonyms">Other words that users may write for such a node, in the singular.</param>
internal sealed record CountKey(Role Role, Field<long> Field, string[] Synonyms)
{
    public static readonly IReadOnlyList<CountKey> All =
    [
        Of(Role.Consensus, "committee", "validator", "replica", "sn"), Of(Role.Collection, "collector", "ln"),
        Of(Role.Execution, "executor", "en"), Of(Role.Verification, "verifier", "vn"), Of(Role.Access, "an"),
    ];

    public static readonly IReadOnlyList<Field> Fields = [.. All.Select(key => key.Field)];

    /// <summary>The words that a mistaken key may have besides the role, as in <c>number-of-verifiers</c>.</summary>
    private static readonly string[] FillerWords = ["node", "nodes", "count", "size", "number", "num", "n", "of"];

    public string Key => Field.Key;

    public static CountKey For(Role role) => All.First(key => key.Role == role);

    /// <summary>The count that a key such as <c>nodes.verification</c> or <c>verifiers</c> means; null for none.
    /// </summary>
    public static CountKey? FindIntended(string key)
    {
        string[] words = [.. key.Split('.', '-', '_', ' ').Except(FillerWords, StringComparer.OrdinalIgnoreCase)];
        if (words is not [var word]) return null;
        return All.FirstOrDefault(countKey => countKey.Synonyms.Append(NodesFormat.NameOf(countKey.Role))
            .Any(name => Suggestions.IsSame(name, word) || Suggestions.IsSame($"{name}s", word)));
    }

    /// <summary>Selects the node counts among the keys of a set, without those that are empty.</summary>
    public static YamlMapping AllIn(YamlMapping keys) => Yaml.Mapping([.. All.Select(countKey =>
        (countKey.Key, (object?)(keys.Find(countKey.Key) is { IsEmpty: false } count ? count : null)))]);

    /// <summary>The role's count under the <c>nodes</c> of a scenario or variant; null for none.</summary>
    public YamlNode? UnderNodes(YamlMapping keys) =>
        (keys.Find(ModelFormat.Nodes.Key) as YamlMapping)?.Find(NodesFormat.NameOf(Role));

    private static CountKey Of(Role role, params string[] synonyms)
    {
        string name = NodesFormat.NameOf(role);
        Field<long> field = new($"{name}-nodes", Applies.Always,
            Scalars.WholeNumberIn(role is Role.Consensus ? 1 : 0, 10_000),
            $"Overrides the number of {name} nodes. Sets of different sizes are not paired, so the answer says which "
            + "meet the 'limits', and names no winner.")
        { Label = $"{MetricFormatter.Capitalized(name)} nodes" };
        return new CountKey(role, field, synonyms);
    }
}
