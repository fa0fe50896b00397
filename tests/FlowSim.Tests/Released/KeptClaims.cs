using System.Text.Json.Nodes;

namespace FlowSim.Tests.Released;

/// <summary>A released answer keeps its topics, symptoms, drawbacks, labels and the sets that its conclusion favours.
/// Its other sentences are prose, and may merge or go.</summary>
internal static class KeptClaims
{
    private static readonly string[] Fields = ["topic", "rank", "sentence", "sets"];

    /// <summary>What today's <c>claims</c> lack, in the form of <see cref="Kept.JsonChanges"/>.</summary>
    public static IEnumerable<string> Changes(JsonArray released, JsonArray today, string path)
    {
        string[] missing = [.. Fields.Where(field => today.Any(claim => claim?[field] is null))];
        if (missing.Length > 0) return missing.Select(field => $"{path}[].{field} is missing");
        return FactsOf(released).Except(FactsOf(today)).Select(fact => $"{path}: lost {fact}");
    }

    private static IEnumerable<string> FactsOf(JsonArray answer)
    {
        JsonNode[] claims = [.. answer.OfType<JsonNode>()];
        ILookup<string, JsonNode> ranked = claims.ToLookup(claim => $"{claim["rank"]}");
        return
        [
            .. claims.Select(claim => $"topic {claim["topic"]}"),
            .. ranked["symptom"].SelectMany(claim => WithEachSet($"symptom {claim["code"]}", claim)),
            .. Having("code").SelectMany(claim => WithEachSet($"problem {claim["code"]}", claim)),
            // Only their prose tells drawbacks apart, so they are counted.
            .. ranked["drawback"].Select((_, i) => $"drawback {i + 1}"),
            .. Having("label").Select(claim => $"label {claim["label"]}"),
            .. Conclusion([.. ranked["conclusion"]]),
        ];

        IEnumerable<JsonNode> Having(string field) => claims.Where(claim => claim[field] is not null);
    }

    /// <summary>The sets are one fact, as favouring a further set is another conclusion.</summary>
    private static string[] Conclusion(JsonNode[] sentences)
    {
        if (sentences.Length == 0) return [];
        IEnumerable<string> sets = sentences.SelectMany(SetsOf).Distinct().Order(StringComparer.Ordinal);
        return [$"the conclusion for [{string.Join(", ", sets)}]"];
    }

    private static IEnumerable<string> WithEachSet(string fact, JsonNode claim) =>
        SetsOf(claim).Select(set => $"{fact} of {set}").Prepend(fact);

    private static IEnumerable<string> SetsOf(JsonNode claim) => claim["sets"]!.AsArray().Select(set => $"{set}");
}
