using System.Text.Json.Nodes;
using FlowSim.Analysis.Measures;

namespace FlowSim.Scenarios.Records;

/// <summary>Stores a run's overloads, and its sealing lag over time under load steps, in its record. To keep records
/// small, each object is a JSON array of its fields. The readers take them in the order in which the writers list
/// them.</summary>
internal static class LoadJson
{
    public static JsonArray ToJson(Overload overload) => new(overload.Stage.ToString(), overload.Cause.ToString(),
        ToRow(overload.During), overload.Offered, overload.Capacity, overload.Unit.ToString(), overload.BacklogSeconds,
        overload.PerChunk.TickWait, overload.PerChunk.DataWait, overload.PerChunk.Work);

    public static JsonArray ToJson(LoadTimeline load) => new(load.PeakRate, load.Transactions, load.IntervalSeconds,
        new JsonArray([.. load.SealingLags.Select(lag => (JsonNode)lag)]), new JsonArray([.. load.Steps.Select(ToRow)]),
        load.PeakSeconds);

    public static Overload ReadOverload(JsonElement row) => new(Enum.Parse<LoadedStage>(row[0].GetString()!),
        Enum.Parse<StallCause>(row[1].GetString()!), ReadPeriod(row[2]), row[3].GetDouble(), row[4].GetDouble(),
        Enum.Parse<WorkUnit>(row[5].GetString()!))
    {
        BacklogSeconds = row[6].GetDouble(),
        PerChunk = new WorkerTime(row[7].GetDouble(), row[8].GetDouble(), row[9].GetDouble()),
    };

    public static LoadTimeline ReadTimeline(JsonElement row) => new(row[0].GetDouble(), row[1].GetInt64(),
        row[2].GetInt32(),
        [.. row[3].EnumerateArray().Select(lag => lag.GetInt32())], [.. row[4].EnumerateArray().Select(ReadPeriod)])
    {
        PeakSeconds = row[5].GetDouble(),
    };

    private static JsonArray ToRow(Outage period) => new(period.From.Nanoseconds, period.Until?.Nanoseconds);

    private static Outage ReadPeriod(JsonElement row) => new(new SimTime(row[0].GetInt64()),
        row[1].ValueKind is JsonValueKind.Null ? null : new SimTime(row[1].GetInt64()));
}
