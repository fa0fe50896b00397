using System.Text.Json.Nodes;
using FlowSim.Analysis.Measures;

namespace FlowSim.Scenarios.Records;

/// <summary>Stores a run's process starts and its upgrade timeline in its record. To keep records small, each object is
/// a JSON array of its fields, and lists of small objects are flattened.</summary>
internal static class UpgradeJson
{
    private const string Changes = "changes";

    public static JsonArray? ToJson(IReadOnlyList<ProcessStart> starts) =>
        starts.Count == 0 ? null : new JsonArray([.. starts.Select(ToRow)]);

    public static IReadOnlyList<ProcessStart> ReadStarts(JsonElement? rows) => rows is not { } json ? []
        : [.. json.EnumerateArray().Select(row => ReadStart([.. row.EnumerateArray()]))];

    /// <summary>Encodes a process start, without exposure and divergence columns if it had neither.</summary>
    private static JsonArray ToRow(ProcessStart start)
    {
        JsonNode?[] row =
        [
            /* 0 */ start.Node, start.Image, (int)start.Class, (int)start.Role, Real(start.StartedAtSeconds),
            /* 5 */ start.Head, start.IsRejoin ? 1 : 0, start.IsNew ? 1 : 0, Real(start.EndedAtSeconds),
            /* 9 */ (int?)start.EndedBy, Real(start.WorksSinceSeconds),
        ];
        // A start is manifest if its process diverged.
        if (start is { IsExposed: false, HasDiverged: false, IncorrectBlocks.Count: 0 }) return new JsonArray(row);
        return new JsonArray(
        [
            .. row,
            /* 11 */ start.ExposedBlocks, start.ExposedChunks, Real(start.DivergenceChance), start.DivergenceHeight,
            /* 15 */ Real(start.DivergedAtSeconds), start.InheritedResults, Real(start.RepairedAtSeconds),
            /* 18 */ new JsonArray([.. start.IncorrectBlocks.SelectMany(wrong => (JsonNode?[])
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
            DivergenceChance = Real(row[13]),
            DivergenceHeight = (ulong?)OptionalInteger(row[14]),
            DivergedAtSeconds = Real(row[15]),
            InheritedResults = (long)Real(row[16]),
            RepairedAtSeconds = Real(row[17]),
            IncorrectBlocks = [.. row[18].EnumerateArray().Chunk(4).Select(wrong =>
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
        foreach (StageTimeline stage in timeline.Stages)
            json.Add(stage.Name, new JsonArray(ToTimePairs(stage.Stalls), ToTimePairs(stage.DegradedPeriods)));
        return json;
    }

    /// <param name="end">When the run ended.</param>
    public static UpgradeTimeline? ReadTimeline(JsonElement? stored, SimTime end)
    {
        if (stored is not { } json) return null;
        return new UpgradeTimeline(end, [.. json.GetProperty(Changes).EnumerateArray().Select(ReadChange)],
            [.. json.EnumerateObject().Where(member => !member.NameEquals(Changes)).Select(ReadStage)]);
    }

    private static JsonArray ChangeRow(RuleChange change) => new(change.Image, change.Height,
        change.AnnouncedAt?.Nanoseconds, change.SealedAt?.Nanoseconds, change.ActivatedAt?.Nanoseconds);

    private static RuleChange ReadChange(JsonElement row) =>
        new(row[0].GetString()!, (ulong?)OptionalInteger(row[1]), ReadTime(row[2]), ReadTime(row[3]), ReadTime(row[4]));

    private static StageTimeline ReadStage(JsonProperty stage) =>
        new(stage.Name, ReadOutages(stage.Value[0]), ReadOutages(stage.Value[1]));

    private static JsonArray ToTimePairs(IReadOnlyList<Outage> outages) => new([.. outages.SelectMany(outage =>
        (JsonNode?[])[outage.From.Nanoseconds, outage.Until?.Nanoseconds])]);

    private static IReadOnlyList<Outage> ReadOutages(JsonElement times) =>
        [.. times.EnumerateArray().Chunk(2).Select(pair => new Outage(ReadTime(pair[0])!.Value, ReadTime(pair[1])))];

    private static double? Real(double value) => RunJson.Real(value);

    private static double Real(JsonElement value) => RunJson.Real(value);

    private static long? OptionalInteger(JsonElement value) =>
        value.ValueKind == JsonValueKind.Null ? null : value.GetInt64();

    private static SimTime? ReadTime(JsonElement value) => RunJson.Time(OptionalInteger(value));
}
