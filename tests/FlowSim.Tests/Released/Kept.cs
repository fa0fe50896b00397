using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using CsvHelper;

namespace FlowSim.Tests.Released;

/// <summary>Compares a released file with today's. Appending is allowed; moving, changing and removing are not.
/// </summary>
internal static class Kept
{
    /// <summary>The released cells that today's CSV text lacks, or has at another position.</summary>
    /// <remarks>A table with a row per metric gains rows with each new metric. The build may differ.</remarks>
    /// <param name="corrected">The prefix of metrics whose numbers may differ.</param>
    public static IEnumerable<string> CsvChanges(string released, string today, string? corrected = null)
    {
        (string[][] then, string[][] now) = (Rows(released), Rows(today));
        int metric = Array.IndexOf(then[0], "metric");
        if (metric >= 0)
        {
            HashSet<string> known = new(then.Select(row => row[metric]));
            now = [.. now.Where((row, line) => line == 0 || known.Contains(row.ElementAtOrDefault(metric) ?? ""))];
        }

        // The rows of rollout-impact.csv for further measures and periods follow the released ones.
        if (then[0] is ["scenario", "set", "label", "measure", ..]) now = [.. now.Take(then.Length)];
        then = WithoutUnjudgedSchedules(then);
        now = WithoutNewExpiries(then, now);
        // Before 0.9.0, no recovery from a change or a restart was measured. Such rows come last.
        while (metric >= 0 && now.Length > then.Length && Recovery.Has(PeriodMetrics.Plain(now[^1][metric])))
            now = now[..^1];
        if (now.Length != then.Length) yield return $"{now.Length} rows instead of {then.Length}";
        for (int line = 0; line < Math.Min(then.Length, now.Length); line++)
        {
            for (int column = 0; column < then[line].Length; column++)
            {
                (string was, string? cell) = (then[line][column], now[line].ElementAtOrDefault(column));
                if (line > 0 && then[0][column] is "program") was = Build.Name;
                if (was is "" && Recovery.Has(then[0][column].Split(' ')[0])) continue;
                if (corrected is not null && IsNumber(was) && IsNumber(cell)
                    && (metric >= 0 ? then[line][metric] : then[0][column])
                    .StartsWith(corrected, StringComparison.Ordinal)) continue;
                if (was != cell)
                    yield return $"row {line + 1}, {then[0][column]}: '{cell}' instead of '{was}'";
            }
        }
    }

    /// <summary>The released values that today's JSON lacks. Objects may gain members, and arrays elements at the end.
    /// </summary>
    /// <param name="free">Members of the outer object whose value may differ. They must exist.</param>
    public static IEnumerable<string> JsonChanges(JsonNode? released, JsonNode? today, params string[] free)
    {
        return Changes(released, today, "");

        IEnumerable<string> Changes(JsonNode? then, JsonNode? now, string path) => (then, now) switch
        {
            _ when free.Contains(path.TrimStart('.')) => [],
            (JsonObject was, JsonObject) when IsUnmeasuredRecovery(was) => [],
            (JsonObject was, JsonObject of) => was.SelectMany(member => of.ContainsKey(member.Key)
                ? Changes(member.Value, of[member.Key], $"{path}.{member.Key}")
                : [$"{path}.{member.Key} is missing"]),
            (JsonArray was, JsonArray of) when path.EndsWith(".claims", StringComparison.Ordinal) =>
                KeptClaims.Changes(was, of, path),
            (JsonArray was, JsonArray all) when WithoutNewFindings(was, all) is var of && of.Length >= was.Count =>
                was.SelectMany((element, i) => Changes(element, of[i], $"{path}[{i}]")),
            _ when JsonNode.DeepEquals(then, now) => [],
            _ => [$"{path}: {now?.ToJsonString()} instead of {then?.ToJsonString()}"],
        };
    }

    /// <summary>Whether one of the <see cref="JsonChanges"/> only rewords the prose of a finding or problem, or
    /// the assumptions of a table of limitations.</summary>
    public static bool IsRewording(string change) => Regex.IsMatch(
        change, """^\S*\.(findings\[\d+\]\.message|problems\[\d+\]\.detail): "[^"]""", RegexOptions.NonBacktracking)
        || Regex.IsMatch(change, @"^\S*\.limitations\.assumptions\b", RegexOptions.NonBacktracking);

    /// <summary>Whether a path is of a scenario of 0.8.0 with a 0 for a schedule that was not judged.</summary>
    public static bool HasUnjudgedSchedule(string path) =>
        Regex.IsMatch(path, @"(?:nightly.live|studies.halt)\b", RegexOptions.NonBacktracking);

    /// <summary>Whether a heading, row or change names a value of the schedule.</summary>
    public static bool IsOfSchedule(string text) =>
        Regex.IsMatch(text, "off-schedule|schedule-drift", RegexOptions.NonBacktracking);

    /// <summary>Before 0.9.0, a run without <c>schedule-drift</c> had a row for <c>off-schedule</c>.</summary>
    private static string[][] WithoutUnjudgedSchedules(string[][] rows)
    {
        (int metric, int seed) = (Array.IndexOf(rows[0], "metric"), Array.IndexOf(rows[0], "seed"));
        if (metric < 0 || seed < 0) return rows;
        HashSet<string> judged = [.. rows.Where(row => row[metric] is "schedule-drift").Select(RunOf)];
        return [.. rows.Where(row => row[metric] is not "off-schedule" || judged.Contains(RunOf(row)))];

        string RunOf(string[] row) => $"{string.Join(',', row[..metric])},{row[seed]}";
    }

    /// <summary>Before 0.8.0, only runs with load steps had <c>tx-expired</c>. This removes it from the others.
    /// </summary>
    private static string[][] WithoutNewExpiries(string[][] then, string[][] now)
    {
        const string Expired = "tx-expired";
        if (Array.IndexOf(then[0], "metric") is >= 0 and var metric)
        {
            string[] scenarios = [.. then.Where(row => row[metric] is Expired).Select(row => row[0])];
            return [.. now.Where(row => row.ElementAtOrDefault(metric) is not Expired || scenarios.Contains(row[0]))];
        }

        int value = Array.FindIndex(then[0], heading => heading.Split(' ')[0] is Expired);
        int censored = Array.IndexOf(then[0], "censored");
        return [.. now.Select((row, line) =>
            then.ElementAtOrDefault(line)?.ElementAtOrDefault(value) is null or "" ? [.. row.Select(Without)] : row)];

        string Without(string cell, int column)
        {
            if (column == censored) return string.Join(' ', cell.Split(' ').Where(name => name is not Expired));
            return column == value ? "" : cell;
        }
    }

    private static bool IsUnmeasuredRecovery(JsonObject released) => released.ContainsKey("estimate")
        && released["estimate"] is null && Recovery.Has(released["metric"]?.ToString() ?? "");

    /// <summary>Findings are ordered by severity, so those with a code that came after 0.5.0 can stand anywhere.
    /// </summary>
    private static JsonNode?[] WithoutNewFindings(JsonArray released, JsonArray today)
    {
        (bool has060, bool has070) = (released.Any(IsOf060), released.Any(IsOf070));
        return [.. today.Where(one => (has060 || !IsOf060(one)) && (has070 || !IsOf070(one)))
            .Where(one => !IsOf0110(one) || released.Any(IsOf0110))];

        static bool IsOf0110(JsonNode? one) => CodeOf(one) is LossFindings.Code;

        static bool IsOf060(JsonNode? one) => CodeOf(one) is "unsealed-transactions" or "nodes-behind";

        static bool IsOf070(JsonNode? one) =>
            CodeOf(one) is "no-effect" or "plan-caveat" or "large-operator" or "crash-loop" or "missing-beacon-keys";

        static string? CodeOf(JsonNode? one) => (one as JsonObject)?["code"]?.ToString();
    }

    /// <summary>Some columns of each row of a CSV text, joined by commas.</summary>
    public static string[] Cells(string text, params string[] columns)
    {
        string[][] rows = Rows(text);
        int[] places = [.. columns.Select(column => Array.IndexOf(rows[0], column))];
        return [.. rows.Skip(1).Select(row => string.Join(',', places.Select(place => row[place])))];
    }

    private static bool IsNumber(string? cell) => double.TryParse(cell, CultureInfo.InvariantCulture, out _);

    private static string[][] Rows(string text)
    {
        using CsvParser csv = new(new StringReader(text), CultureInfo.InvariantCulture);
        List<string[]> rows = [];
        while (csv.Read()) rows.Add(csv.Record!);
        return [.. rows];
    }

    /// <summary>The columns and members of a scenario that a correction changed: only one of its nodes can diverge,
    /// but intervals and censoring allowed for all.</summary>
    public static string[] Narrowed(string path) => path.StartsWith("studies/offline", StringComparison.Ordinal)
        ? ["low", "high", "low95", "high95", "qualifiers", "censoring", "censored"]
        : [];

    public static bool IsNarrowed(string path, string change) =>
        Narrowed(path).Any(name => change.Contains($"{name}: "));
}
