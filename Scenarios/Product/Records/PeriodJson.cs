using System.Text.Json.Nodes;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Scenarios.Records;

/// <summary>JSON form of a run's periods, as positional arrays.</summary>
internal static class PeriodJson
{
    public static JsonArray? ToJson(RunPeriods? periods, bool hasCurves) => periods is null ? null : new(
        new JsonArray([.. periods.Disturbances.Select(Row)]), periods.End.Nanoseconds, (int)periods.Settling,
        new JsonArray([.. periods.Values.Select(Row)]), periods.AfterFrom?.Nanoseconds, periods.NeededEnd?.Nanoseconds,
        hasCurves && periods.Curves is { } curves ? Convert.ToBase64String(curves) : null, periods.CatchUpSeconds,
        new JsonArray([.. periods.LastWindow.Select(Row)]));

    public static RunPeriods? Read(JsonElement? stored) => stored is not { } row ? null : new(
        [.. row[0].EnumerateArray().Select(DisturbanceOf)], new SimTime(row[1].GetInt64()), (Settling)row[2].GetByte(),
        [.. row[3].EnumerateArray().Select(ValueOf)])
    {
        AfterFrom = TimeOf(row[4]),
        NeededEnd = TimeOf(row[5]),
        Curves = row[6].ValueKind is JsonValueKind.Null ? null : row[6].GetBytesFromBase64(),
        CatchUpSeconds = row[7].ValueKind is JsonValueKind.Null ? null : row[7].GetDouble(),
        LastWindow = [.. row[8].EnumerateArray().Select(ValueOf)],
    };

    private static JsonArray Row(Disturbance disturbance) =>
        new((int)disturbance.Kind, disturbance.From.Nanoseconds, disturbance.Until.Nanoseconds,
            disturbance.AffectsConsensus);

    private static JsonArray Row(MetricValue value) => new(value.Name, value.Value, (int)value.Censoring);

    private static Disturbance DisturbanceOf(JsonElement row) => new((DisturbanceKind)row[0].GetByte(),
        new SimTime(row[1].GetInt64()), new SimTime(row[2].GetInt64()), row[3].GetBoolean());

    /// <remarks>The runs of a study share the catalogue's copy of each name.</remarks>
    private static MetricValue ValueOf(JsonElement row)
    {
        string name = row[0].GetString()!;
        return new(PeriodMetrics.Find(name)?.Metric.Name ?? name, row[1].GetDouble(), (CensoringKind)row[2].GetByte());
    }

    private static SimTime? TimeOf(JsonElement value) =>
        value.ValueKind is JsonValueKind.Null ? null : new SimTime(value.GetInt64());
}
