using System.Text.Json.Nodes;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios;

/// <summary>
/// Reads first-release records, which have coded metric names, numbered nodes and images, and their own run key.
/// </summary>
internal static class FirstRecord
{
    public static RunRecord Read(JsonObject run)
    {
        RunKey key = new((string)GetMember(run, "scenario")!, (string)GetMember(run, "set")!,
            (ulong)GetMember(run, "seed"));
        run["metrics"] = new JsonObject(GetMember(run, "metrics").AsObject().Select(metric =>
            KeyValuePair.Create(FirstNames.CurrentMetricName(metric.Key) ?? metric.Key, metric.Value?.DeepClone())));
        JsonNode views = GetMember(run, "views");
        views["leader"] = new JsonArray([.. GetMember(views, "leader").AsArray().Select(NumberAsName)]);
        if (run["starts"] is JsonArray starts) run["starts"] = new JsonArray([.. starts.Select(MigrateStart)]);
        RunRecord record = run.Deserialize(RecordJson.Default.RunJson)!.ToRecord(key);
        return record with
        {
            HasStoredKey = true,
            Measurement = WithHalt(record.Measurement, record.EndedAtNanoseconds),
        };
    }

    /// <summary>That release stored no halts, and no value as censored. A run halted if its longest gap between
    /// finalizations is an outage, and nothing was finalized after it.</summary>
    private static Measurement WithHalt(Measurement run, long endNanoseconds)
    {
        if (run[FinalizedChain.LongestGap.Name] is not { } gapSeconds
            || gapSeconds < EndedOutages.Shortest.TotalSeconds) return run;
        SimTime haltStart = new(endNanoseconds - (long)Math.Round(gapSeconds * SimDuration.NanosecondsPerSecond));
        // A row has the time at which the last node finalized its block, so it may be a little later.
        if (run.Views.Rows.Any(row => row.PublishedSeconds + row.FinalitySeconds > haltStart.TotalSeconds
            + gapSeconds / 2))
            return run;

        return run with { Halted = new Halt(haltStart, Timeout: null), Values = [.. run.Values.Select(Censor)] };

        // A halt censors each metric, except those that hold up to the end of a run. The gap itself is still open.
        static MetricValue Censor(MetricValue value)
        {
            if (MetricCatalogue.All.FirstOrDefault(known => known.Name == value.Name) is not { } metric) return value;
            bool coversWholeRun = metric.CensoringPolicy == CensoringPolicy.UpToTheEnd;
            if (coversWholeRun && metric != FinalizedChain.LongestGap) return value;
            return value with { Censoring = metric.Criterion.CensoringIfWorse };
        }
    }

    /// <summary>
    /// Converts a process start to the current row layout. The old layout held at most two detections of a divergence:
    /// one by any detector, and one by the node itself.
    /// </summary>
    private static JsonArray MigrateStart(JsonNode? start)
    {
        JsonNode?[] row = [.. start!.AsArray().Select(cell => cell?.DeepClone())];
        (JsonNode? startClass, JsonNode? node, JsonNode? role, JsonNode? image) = (row[0], row[1], row[2], row[3]);
        JsonNode?[] startTimeToIsNew = row[4..8], exposureToHeirs = row[8..14];
        (JsonNode? detectedAt, JsonNode? detector, JsonNode? selfDetectedAt) = (row[14], row[15], row[16]);
        JsonNode? repairedAt = row[17];

        // A detection is the node's name, which was not stored, the detector and the time.
        JsonNode?[] firstDetection = detectedAt is null ? [] : ["", detector, detectedAt];
        bool hasOwnDetection = selfDetectedAt is not null && (double?)selfDetectedAt != (double?)detectedAt;
        JsonNode?[] ownDetection = hasOwnDetection ? ["", (int)Detector.Checker, selfDetectedAt] : [];
        // Not stored either: when and why the process ended, since when it worked, and its incorrect blocks.
        JsonNode?[] endAndWorksSince = [null, null, null];
        JsonArray incorrectBlocks = [];
        return new JsonArray([NumberAsName(node), NumberAsName(image), startClass, role, .. startTimeToIsNew,
            .. endAndWorksSince,
            .. exposureToHeirs, repairedAt, incorrectBlocks, new JsonArray([.. firstDetection, .. ownDetection])]);
    }

    private static JsonNode NumberAsName(JsonNode? number) => $"{number}";

    private static JsonNode GetMember(JsonNode json, string name) => json[name] ?? throw new KeyNotFoundException(name);
}
