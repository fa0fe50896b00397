using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using CsvHelper;
using Row = System.Collections.Generic.Dictionary<string, string>;

namespace FlowSim.Tests.Released;

/// <summary>Compares a released file with today's, by name. Columns, fields and metrics may be added or move, but no
/// value may change or go.</summary>
internal static class Kept
{
    /// <summary>The columns and fields that tell a row or an element from the others. Those that agree in all of them
    /// are paired in their order.</summary>
    private static readonly string[] Keys =
    [
        "scenario", "condition", "variant", "set", "seed", "metric", "measure", "period", "stage", "view", "node", "x",
        "y", "strategy", "case", "criterion", "assumption", "instead", "code",
    ];

    /// <summary>The released cells that today's CSV text lacks, and its new rows, except those of new metrics.
    /// </summary>
    /// <param name="free">Columns whose cells may differ. They must exist.</param>
    public static IEnumerable<string> CsvChanges(string released, string today, params string[] free)
    {
        (string[] columns, Row[] then) = Table(released);
        (string[] present, Row[] now) = Table(today);
        if (columns.Except(present).ToArray() is [_, ..] missing)
            return missing.Select(column => $"the column {column} is missing");

        string[] keys = [.. Keys.Intersect(columns)];
        HashSet<string> metrics = [.. then.Select(MetricOf)];
        Dictionary<string, Row> before = ByKey(then, KeyOf), after = ByKey(now, KeyOf);
        return
        [
            .. before.SelectMany(row => Changes(row.Key, row.Value, after.GetValueOrDefault(row.Key))),
            .. after.Where(row => !before.ContainsKey(row.Key) && metrics.Contains(MetricOf(row.Value)))
                .Select(row => $"the row {row.Key} is new"),
        ];

        string KeyOf(Row row) => string.Join(',', keys.Select(key => row[key]));

        IEnumerable<string> Changes(string key, Row was, Row? row) => row is null
            ? [$"the row {key} is missing"]
            : columns.Except(free).Where(column => was[column] != row[column])
                .Select(column => $"row {key}, {column}: '{row[column]}' instead of '{was[column]}'");

        static string MetricOf(Row row) => row.GetValueOrDefault("metric", "");
    }

    /// <summary>The released values that today's JSON lacks. Objects may gain members, and arrays elements.</summary>
    /// <remarks>The <c>claims</c> of an answer are its prose, so they only have to exist.</remarks>
    /// <param name="free">Members of the outer object whose value may differ. They must exist.</param>
    public static IEnumerable<string> JsonChanges(JsonNode? released, JsonNode? today, params string[] free)
    {
        return Changes(released, today, "");

        IEnumerable<string> Changes(JsonNode? then, JsonNode? now, string path) => (then, now) switch
        {
            _ when free.Contains(path.TrimStart('.')) => [],
            (JsonArray, JsonArray) when path.EndsWith(".claims", StringComparison.Ordinal) => [],
            (JsonObject was, JsonObject json) => was.SelectMany(member => json.ContainsKey(member.Key)
                ? Changes(member.Value, json[member.Key], $"{path}.{member.Key}")
                : [$"{path}.{member.Key} is missing"]),
            (JsonArray was, JsonArray array) when KeysOf(was) is [_, ..] keys => KeyedChanges(was, array, keys, path),
            (JsonArray was, JsonArray array) when array.Count >= was.Count =>
                was.SelectMany((element, i) => Changes(element, array[i], $"{path}[{i}]")),
            _ when JsonNode.DeepEquals(then, now) => [],
            _ => [$"{path}: {now?.ToJsonString()} instead of {then?.ToJsonString()}"],
        };

        static string[] KeysOf(JsonArray list) =>
            [.. Keys.Where(key => list.All(element => (element as JsonObject)?[key] is JsonValue))];

        IEnumerable<string> KeyedChanges(JsonArray was, JsonArray array, string[] keys, string path)
        {
            Dictionary<string, JsonNode?> after = ByKey(array, KeyOf);
            return ByKey(was, KeyOf).SelectMany((element, i) => after.TryGetValue(element.Key, out JsonNode? now)
                ? Changes(element.Value, now, $"{path}[{i}]")
                : [$"{path}[{i}], {element.Key}, is missing"]);

            string KeyOf(JsonNode? element) => string.Join(',', keys.Select(key => (element as JsonObject)?[key]));
        }
    }

    /// <summary>Whether one of the <see cref="JsonChanges"/> only rewords the prose of a finding or problem, or
    /// the assumptions of a table of limitations.</summary>
    public static bool IsRewording(string change) => Regex.IsMatch(
        change, """^\S*\.(findings\[\d+\]\.message|problems\[\d+\]\.detail): "[^"]""", RegexOptions.NonBacktracking)
        || Regex.IsMatch(change, @"^\S*\.(limitations\.assumptions|claims)\b", RegexOptions.NonBacktracking);

    /// <summary>Whether a path is of a scenario of 0.8.0 with a 0 for a schedule that was not judged.</summary>
    public static bool HasUnjudgedSchedule(string path) =>
        Regex.IsMatch(path, @"(?:nightly.live|studies.halt)\b", RegexOptions.NonBacktracking);

    /// <summary>Whether a heading, row or change names a value of the schedule.</summary>
    public static bool IsOfSchedule(string text) =>
        Regex.IsMatch(text, "off-schedule|schedule-drift", RegexOptions.NonBacktracking);

    /// <summary>The columns and members of a scenario that a correction changed: only one of its nodes can diverge,
    /// but intervals and censoring allowed for all.</summary>
    public static string[] Narrowed(string path) => path.StartsWith("studies/offline", StringComparison.Ordinal)
        ? ["low", "high", "low95", "high95", "qualifiers", "censoring", "censored"]
        : [];

    public static bool IsNarrowed(string path, string change) =>
        Narrowed(path).Any(name => change.Contains($"{name}: "));

    /// <summary>Some columns of each row of a CSV text, joined by commas.</summary>
    public static string[] Cells(string text, params string[] columns) =>
        [.. Table(text).Rows.Select(row => string.Join(',', columns.Select(column => row[column])))];

    /// <summary>The columns of a CSV text, without those that were merged into <c>censored</c>.</summary>
    public static string[] Columns(string text) => Table(text).Columns;

    /// <summary>Numbers the items that share a key.</summary>
    private static Dictionary<string, T> ByKey<T>(IEnumerable<T> items, Func<T, string> keyOf)
    {
        Dictionary<string, int> seen = [];
        return items.ToDictionary(item =>
        {
            string key = keyOf(item);
            return FormattableString.Invariant($"{key} #{seen[key] = seen.GetValueOrDefault(key) + 1}");
        });
    }

    private static (string[] Columns, Row[] Rows) Table(string text)
    {
        using CsvParser csv = new(new StringReader(text), CultureInfo.InvariantCulture);
        csv.Read();
        string[] columns = csv.Record!;
        List<Row> rows = [];
        while (csv.Read()) rows.Add(columns.Zip(csv.Record!).ToDictionary());

        // Only all-runs.csv has both. In other tables, 'censored' is a count.
        if (!columns.Contains("censored") || !columns.Contains("digest")) return (columns, [.. rows]);
        foreach (Row row in rows) row["censored"] = CensoredMetrics(row);
        return ([.. columns.Except(["censored-by-period", "tx-lost-censored"])], [.. rows]);
    }

    /// <summary>A run's censored metrics, sorted. Before 0.13.0, they were spread over three columns.</summary>
    private static string CensoredMetrics(Row run)
    {
        if (run["censored"] is "") return "";
        string lost = run.GetValueOrDefault("tx-lost-censored") is "1" ? "tx-lost" : "";
        return string.Join(' ', $"{run["censored"]} {run.GetValueOrDefault("censored-by-period")} {lost}".Split(' ')
            .Except(["", "none"]).Order(StringComparer.Ordinal).DefaultIfEmpty("none"));
    }
}
