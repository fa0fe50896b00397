using System.Text.Json.Nodes;
using FlowSim.Analysis.Measures;

namespace FlowSim.Scenarios.Records;

/// <summary>Stores a run's process starts and its upgrade timeline in its record. To keep records small, each object is
/// a JSON array of its fields, and lists of small objects are flattened.</summary>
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
            /* 0 */ start.Node, start.Image, (int)start.Class, (int)start.Role, Real(start.StartedAtSeconds),
            /* 5 */ start.Head, start.IsRejoin ? 1 : 0, start.IsNew ? 1 : 0, Real(start.EndedAtSeconds),
            /* 9 */ (int?)start.EndedBy, Real(start.WorksSinceSeconds),
        ];
        // A start is manifest if its process diverged.
        if (start is { IsExposed: false, IsManifest: false, Wrong.Count: 0 }) return new JsonArray(row);
        return new JsonArray(
        [
            .. row,
            /* 11 */ start.ExposedBlocks, start.ExposedChunks, Real(start.ManifestChance), start.ManifestHeight,
            /* 15 */ Real(start.ManifestAtSeconds), start.Heirs, Real(start.RepairedAtSeconds),
            /* 18 */ new JsonArray([.. start.Wrong.SelectMany(wrong => (JsonNode?[])
                [wrong.First, wrong.Last, Real(wrong.FromSeconds), Real(wrong.UntilSeconds)])]),
            /* 19 */ new JsonArray([.. start.Detections.SelectMany(detection => (JsonNode?[])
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
        const int lengthWithoutExposure = 11;
        if (row.Length == lengthWithoutExposure) return start;
        return start with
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

    /// <summary>An object with the rule changes, and one member for each stage with its stalls and outages.</summary>
    public static JsonObject? ToJson(UpgradeTimeline? timeline)
    {
        if (timeline is null) return null;
        JsonObject json = new() { [Changes] = new JsonArray([.. timeline.Changes.Select(ChangeRow)]) };
        foreach (StageTimeline layer in timeline.Layers)
            json.Add(layer.Name, new JsonArray(Times(layer.Standstills), Times(layer.Outages)));
        return json;
    }

    /// <param name="end">When the run ended.</param>
    public static UpgradeTimeline? Course(JsonElement? course, SimTime end)
    {
        if (course is not { } json) return null;
        return new UpgradeTimeline(end, [.. json.GetProperty(Changes).EnumerateArray().Select(ReadChange)],
            [.. json.EnumerateObject().Where(member => !member.NameEquals(Changes)).Select(ReadStage)]);
    }

    private static JsonArray ChangeRow(RuleChange change) => new(change.Image, change.Height,
        change.AnnouncedAt?.Nanoseconds, change.SealedAt?.Nanoseconds, change.PassedAt?.Nanoseconds);

    private static RuleChange ReadChange(JsonElement row) =>
        new(row[0].GetString()!, (ulong?)OptionalInteger(row[1]), Time(row[2]), Time(row[3]), Time(row[4]));

    private static StageTimeline ReadStage(JsonProperty stage) =>
        new(stage.Name, Outages(stage.Value[0]), Outages(stage.Value[1]));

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
