using System.Text.Json.Nodes;
using FlowSim.Analysis.Measures;

namespace FlowSim.Scenarios.Records;

/// <summary>JSON form of process starts and upgrade timelines, as positional arrays.</summary>
internal static class UpgradeJson
{
    private const string Changes = "changes";

    public static JsonArray? ToJson(IReadOnlyList<ProcessStart> starts) =>
        starts.Count == 0 ? null : new JsonArray([.. starts.Select(Row)]);

    public static IReadOnlyList<ProcessStart> Starts(JsonElement? rows) => rows is not { } json ? []
        : [.. json.EnumerateArray().Select(row => ReadStart([.. row.EnumerateArray()]))];

    /// <summary>Encodes a process start, without exposure and divergence columns if it had neither.</summary>
    private static JsonArray Row(ProcessStart start)
    {
        JsonNode?[] row =
        [
            start.Node, start.Image, (int)start.Class, (int)start.Role, Real(start.StartedAtSeconds), start.Head,
            start.IsRejoin ? 1 : 0, start.IsNew ? 1 : 0, Real(start.EndedAtSeconds), (int?)start.EndedBy,
            Real(start.WorksSinceSeconds),
        ];
        return start is { IsExposed: false, IsManifest: false, Wrong.Count: 0 } ? new JsonArray(row) : new JsonArray(
        [
            .. row, start.ExposedBlocks, start.ExposedChunks, Real(start.ManifestChance), start.ManifestHeight,
            Real(start.ManifestAtSeconds), start.Heirs, Real(start.RepairedAtSeconds),
            new JsonArray([.. start.Wrong.SelectMany(wrong => (JsonNode?[])
                [wrong.First, wrong.Last, Real(wrong.FromSeconds), Real(wrong.UntilSeconds)])]),
            new JsonArray([.. start.Detections.SelectMany(detection => (JsonNode?[])
                [detection.Node, (int)detection.By, Real(detection.AtSeconds)])]),
        ]);
    }

    private static ProcessStart ReadStart(JsonElement[] row)
    {
        ProcessStart start = new((RejoinClass)Real(row[2]), row[0].GetString()!, (Role)Real(row[3]),
            row[1].GetString()!, Real(row[4]), (ulong)Real(row[5]), Real(row[6]) != 0)
        {
            IsNew = Real(row[7]) != 0,
            EndedAtSeconds = Real(row[8]),
            EndedBy = (StopCause?)OptionalInteger(row[9]),
            WorksSinceSeconds = Real(row[10]),
        };
        return row.Length == 11 ? start : start with
        {
            ExposedBlocks = (long)Real(row[11]),
            ExposedChunks = (long)Real(row[12]),
            ManifestChance = Real(row[13]),
            ManifestHeight = (ulong?)OptionalInteger(row[14]),
            ManifestAtSeconds = Real(row[15]),
            Heirs = (long)Real(row[16]),
            RepairedAtSeconds = Real(row[17]),
            Wrong = [.. row[18].EnumerateArray().Chunk(4).Select(wrong =>
                new WrongBlocks((ulong)Real(wrong[0]), (ulong)Real(wrong[1]), Real(wrong[2]), Real(wrong[3])))],
            Detections = [.. row[19].EnumerateArray().Chunk(3).Select(detection =>
                new Detection((Detector)Real(detection[1]), detection[0].GetString()!, Real(detection[2])))],
        };
    }

    public static JsonObject? ToJson(UpgradeTimeline? timeline) => timeline is null ? null : new JsonObject(
        timeline.Layers.Select(layer => KeyValuePair.Create(layer.Name,
            (JsonNode?)new JsonArray(Times(layer.Standstills), Times(layer.Outages)))).Prepend(
        KeyValuePair.Create(Changes, (JsonNode?)new JsonArray([.. timeline.Changes.Select(change => new JsonArray(
            change.Image, change.Height, change.AnnouncedAt?.Nanoseconds, change.SealedAt?.Nanoseconds,
            change.PassedAt?.Nanoseconds))]))));

    /// <summary>Decodes an upgrade timeline.</summary>
    /// <param name="course">Rule changes, and stalls and outages per layer.</param>
    /// <param name="end">When the run ended.</param>
    public static UpgradeTimeline? Course(JsonElement? course, SimTime end) => course is not { } json ? null : new(end,
        [.. json.GetProperty(Changes).EnumerateArray().Select(change => new RuleChange(change[0].GetString()!,
            (ulong?)OptionalInteger(change[1]), Time(change[2]), Time(change[3]), Time(change[4])))],
        [.. json.EnumerateObject().Where(part => !part.NameEquals(Changes)).Select(layer =>
            new StageTimeline(layer.Name, Outages(layer.Value[0]), Outages(layer.Value[1])))]);

    private static JsonArray Times(IReadOnlyList<Outage> outages) => new([.. outages.SelectMany(outage =>
        (JsonNode?[])[outage.From.Nanoseconds, outage.Until?.Nanoseconds])]);

    private static IReadOnlyList<Outage> Outages(JsonElement times) =>
        [.. times.EnumerateArray().Chunk(2).Select(pair => new Outage(Time(pair[0])!.Value, Time(pair[1])))];

    private static double? Real(double value) => RunJson.Real(value);

    private static double Real(JsonElement value) => RunJson.Real(value);

    private static long? OptionalInteger(JsonElement value) =>
        value.ValueKind == JsonValueKind.Null ? null : value.GetInt64();

    private static SimTime? Time(JsonElement value) => RunJson.Time(OptionalInteger(value));
}
