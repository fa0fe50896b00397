using System.Text.Json.Nodes;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Scenarios.Records;

/// <summary>Stores a run's <see cref="RunPeriods"/> in its record: its disturbances, such as faults, and its metrics
/// before, during and after them. To keep records small, each object is a JSON array of its fields.</summary>
internal static class PeriodJson
{
    /// <param name="hasCurves">Whether to include the time series, which shard files omit.</param>
    public static JsonArray? ToJson(RunPeriods? periods, bool hasCurves) => periods is null ? null : new(
        /* 0 */ new JsonArray([.. periods.Disturbances.Select(ToRow)]), periods.End.Nanoseconds, (int)periods.Settling,
        /* 3 */ new JsonArray([.. periods.Values.Select(ToRow)]),
        /* 4 */ periods.AfterFrom?.Nanoseconds, periods.SuggestedEnd?.Nanoseconds,
        /* 6 */ hasCurves && periods.PackedCurves is { } curves ? Convert.ToBase64String(curves) : null,
        /* 7 */ periods.CatchUpSeconds, new JsonArray([.. periods.LastWindow.Select(ToRow)]));

    public static RunPeriods? Read(JsonElement? stored) => stored is not { } row ? null : new(
        Disturbances: [.. row[0].EnumerateArray().Select(ReadDisturbance)],
        End: new SimTime(row[1].GetInt64()),
        Settling: (Settling)row[2].GetByte(),
        Values: [.. row[3].EnumerateArray().Select(ReadValue)])
    {
        MetricsWithOwnWorst = RequestedPeriods.WithOwnWorst,
        AfterFrom = ReadTime(row[4]),
        SuggestedEnd = ReadTime(row[5]),
        PackedCurves = row[6].ValueKind is JsonValueKind.Null ? null : row[6].GetBytesFromBase64(),
        CatchUpSeconds = row[7].ValueKind is JsonValueKind.Null ? null : row[7].GetDouble(),
        LastWindow = [.. row[8].EnumerateArray().Select(ReadValue)],
    };

    private static JsonArray ToRow(Disturbance disturbance) =>
        new((int)disturbance.Kind, disturbance.From.Nanoseconds, disturbance.Until.Nanoseconds,
            disturbance.AffectsConsensus);

    private static JsonArray ToRow(MetricValue value) => new(value.Name, value.Value, (int)value.Censoring);

    private static Disturbance ReadDisturbance(JsonElement row) => new((DisturbanceKind)row[0].GetByte(),
        new SimTime(row[1].GetInt64()), new SimTime(row[2].GetInt64()), row[3].GetBoolean());

    /// <remarks>Uses the metric catalogue's copy of the name, so that thousands of runs in memory share one
    /// string.</remarks>
    private static MetricValue ReadValue(JsonElement row)
    {
        string name = row[0].GetString()!;
        return new(PeriodMetrics.Find(name)?.Metric.Name ?? name, row[1].GetDouble(), (CensoringKind)row[2].GetByte());
    }

    private static SimTime? ReadTime(JsonElement value) =>
        value.ValueKind is JsonValueKind.Null ? null : new SimTime(value.GetInt64());
}
