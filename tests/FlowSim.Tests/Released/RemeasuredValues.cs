using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace FlowSim.Tests.Released;

/// <summary>The values that move, as the changelog announces, when a run of 0.13.0 is simulated again. Unlike the
/// <see cref="AnnouncedChanges"/>, they excuse nothing in a stored run.</summary>
internal static class RemeasuredValues
{
    /// <summary>The metrics with a new warm-up or a new definition, in any period.</summary>
    private const string Metric =
        @"((tx-(submission|finality|execution|soft-finality|seal)|client-told-(executed|sealed))-p\d+"
        + "|seal-after-execution-p50|tx-(unfinished|refused|slow)|catch-up-time"
        + "|longest-finality-gap|controller-error-(max|min))(:[a-z-]+)*";

    /// <summary>A number other than 0.</summary>
    private const string Number = @"-?[\d.]*[1-9][\d.]*";

    /// <summary>One such number for another. It neither becomes a lower bound nor ceases to be one.</summary>
    private const string Moved = $@"(?<mark>['""]?(>=)?){Number}['""]? instead of \k<mark>{Number}['""]?$";

    /// <summary>The fields of a metric's estimate, contrast or bound that follow from its values.</summary>
    private static readonly string[] ValueFields =
        ["value", "worst", "setValue", "referenceValue", "meanDifference", "seedsNeeded"];

    /// <summary>Each matches a file, a colon and the change, as a failing test prints them.</summary>
    private static readonly string[] Patterns =
    [
        $@"\.csv: row \S+,{Metric} #1, (value|never-share|typical|worst|mean): {Moved}",
        $@"runs\.csv: row \S+ #1, {Metric}( \[\w+\])?: {Moved}",
        $@"^nightly/history/\S+ \S+\.values\.{Metric}: {Moved}",

        // The latency budget has the transactions that the warm-up no longer leaves out.
        $@"\blatency-stages\.csv: row \S+ #1, (mean|transactions|sealed): {Moved}",
        $@"\bresult\.json: \S+\.latencyBudgets\[\d\]\.(meanSeconds|leftOut|stages\.[a-z-]+): {Moved}",

        // In this sweep, the longest gap is the one before the first block, which reverses the order of the levels.
        @"^studies/environment/result\.json: \S+\.estimates\[17\]\.versusBaseline\.(higher: 2|lower: 0) instead",

        // A node has caught up within two blocks, and one that stays offline makes the time a lower bound.
        $@"\bresult\.json: \S+\.nodes\[\d\]\.catchUpSeconds: {Moved}",
        @"^nightly/check\.json: \.bounds\[3\]\.message: ""met: expect catch-up-time ",
        @"^studies/map/runs\.csv: row \S+offline-25,1 #1, catch-up-time \[s\]: '>=0' instead of ''",
        @"^studies/map/all-runs\.csv: row \S+offline-25,1 #1, censored: 'catch-up-time (.+)' instead of '\1'",
    ];

    public static bool Has(string change) => Patterns.Any(pattern => IsMatch(change, pattern));

    /// <summary>Replaces these metrics' values, unless they are 0, by one text. A field's path does not name its
    /// metric, so no pattern could tell them from other values.</summary>
    public static void Mask(JsonNode? json, bool isRemeasured = false)
    {
        foreach (JsonNode? element in json as JsonArray ?? []) Mask(element, isRemeasured);
        if (json is not JsonObject members) return;
        if (members["metric"] is JsonValue metric) isRemeasured = IsMatch(metric.ToString(), $"^{Metric}$");
        foreach ((string name, JsonNode? value) in members.ToArray())
        {
            if (value?.GetValueKind() is not JsonValueKind.Number) Mask(value, isRemeasured);
            else if (isRemeasured && ValueFields.Contains(name) && (double)value != 0) members[name] = "remeasured";
        }
    }

    private static bool IsMatch(string text, string pattern) =>
        Regex.IsMatch(text, pattern, RegexOptions.None, TimeSpan.FromMinutes(1));
}
